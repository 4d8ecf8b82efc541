/**
 * What a page reaches beyond itself, played by the test: lines to the server, other addresses, the judge, and what the
 * system asks for. Files of a worker share their modules, and so `newcomer.ts` puts back all of it after each test.
 */
import { createBirpc } from 'birpc';
import { prefersReducedMotion } from 'svelte/motion';
import { beforeEach, vi, type Mock } from 'vitest';
import * as navigation from '#client/platform/browser/navigation.ts';
import * as socket from '#client/platform/net/socket-interface.ts';
import { judge, readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { FakeLine } from './fake-socket.ts';

/** Each connection of the page has a line of its own: the newest is the last. */
export function fakeLines(): readonly FakeLine[] {
  const lines: FakeLine[] = [];
  beforeEach(() => {
    // Closes the connections that the last test's page has kept.
    dispatchEvent(new Event('pagehide'));
    lines.length = 0;
    vi.spyOn(socket, 'connectSocket').mockImplementation(() => {
      const line = new FakeLine();
      lines.push(line);
      return line;
    });
  });
  return lines;
}

type WayTo = Exclude<keyof typeof navigation, 'route' | 'queryParam' | 'startRouter'>;

const isWay = (name: string): name is WayTo => /^(go|show)/.test(name);

/** The page stays where it is, and these say where it was to go. `params` is what its own address names. */
export function fakeWays(params: Readonly<Record<string, string>> = {}): Readonly<Record<WayTo, Mock>> {
  const names = Object.keys(navigation).filter(isWay);
  const ways = Object.fromEntries(names.map((name) => [name, vi.fn()])) as Record<WayTo, Mock>;
  beforeEach(() => {
    vi.spyOn(navigation.route, 'params', 'get').mockReturnValue(params);
    vi.spyOn(navigation, 'queryParam').mockImplementation((name) => new URLSearchParams(location.search).get(name));
    for (const name of names)
      vi.spyOn(navigation, name).mockImplementation(ways[name].mockReset().mockResolvedValue(null));
  });
  return ways;
}

/** Whether the system asks for less motion: not at first. */
export function fakeMotion(): { isReduced: boolean } {
  const motion = { isReduced: false };
  beforeEach(() => {
    motion.isReduced = false;
    vi.spyOn(prefersReducedMotion, 'current', 'get').mockImplementation(() => motion.isReduced);
  });
  return motion;
}

let judgeAnswers = false;
let judgeProtocols = PROTOCOLS;

/** The judge of the page, which keeps the worker that it hired first. */
class JudgeWorker extends EventTarget {
  postMessage: (message: unknown) => void = () => undefined;

  constructor() {
    super();
    const judgeFile = (content: Blob | string) =>
      judgeAnswers && typeof content === 'string'
        ? judge(judgeProtocols, readRecord(judgeProtocols, content))
        : new Promise(() => undefined);
    createBirpc(
      { judgeFile },
      {
        post: (data: unknown) => this.dispatchEvent(new MessageEvent('message', { data })),
        on: (listener) => void (this.postMessage = listener),
      },
    );
  }

  terminate(): void {
    // It works in the page.
  }
}

/** The judge answers at once, or it never does. */
export function fakeJudge(answers: 'at once' | 'never', protocols = PROTOCOLS): void {
  beforeEach(() => {
    judgeAnswers = answers === 'at once';
    judgeProtocols = protocols;
    Object.assign(globalThis, { Worker: JudgeWorker });
  });
}

/** The first `count` elements that are watched come into view. */
export function inView(count = Infinity): void {
  let left = count;
  vi.spyOn(globalThis, 'IntersectionObserver').mockImplementation(function (onseen) {
    const observe = (): void => queueMicrotask(() => onseen([{ isIntersecting: (left -= 1) >= 0 }]));
    return { observe, disconnect: () => undefined };
  });
}
