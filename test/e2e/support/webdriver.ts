/**
 * Drives the system's WebKit and Firefox, which Playwright can't do without its own builds of them. Both take the same
 * WebDriver commands: WebKit over HTTP, and Firefox over its Marionette socket.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import path from 'node:path';
import { expect } from '@playwright/test';
import { freePort } from '../../../tools/free-port.ts';

/** Each command's HTTP route, and its name in Marionette. */
const COMMANDS = {
  start: ['POST', 'NewSession'],
  open: ['POST /url', 'Navigate'],
  run: ['POST /execute/sync', 'ExecuteScript'],
  click: ['POST /element/:id/click', 'ElementClick'],
  type: ['POST /element/:id/value', 'ElementSendKeys'],
  resize: ['POST /window/rect', 'SetWindowRect'],
  screenshot: ['GET /screenshot', 'TakeScreenshot'],
} as const;

type Send = (
  command: keyof typeof COMMANDS,
  params: { readonly id?: string; [name: string]: unknown },
) => Promise<unknown>;

function overHttp(port: number): Send {
  let session = `http://127.0.0.1:${port}/session`;
  return async (command, params) => {
    const [method = '', route = ''] = COMMANDS[command][0].split(' ');
    const body = method === 'GET' ? null : JSON.stringify(params);
    const response = await fetch(session + route.replace(':id', params.id ?? ''), { method, body });
    const { value } = (await response.json()) as { value: { sessionId: string } };
    if (!response.ok) throw new Error(`${command}: ${JSON.stringify(value)}`);
    if (command === 'start') session += `/${value.sessionId}`;
    return value;
  };
}

/** A Marionette message is its length in bytes, a colon and JSON. Commands are sent one at a time. */
async function overMarionette(port: number): Promise<Send> {
  const socket = connect(port, '127.0.0.1');
  const chunks = socket[Symbol.asyncIterator]() as AsyncIterator<Buffer, undefined>;
  let unread = Buffer.alloc(0);
  const receive = async (): Promise<unknown> => {
    for (;;) {
      const start = unread.indexOf(':') + 1;
      const end = start + Number(unread.toString('latin1', 0, start - 1));
      if (start > 0 && unread.length >= end) {
        const text = unread.toString('utf8', start, end);
        unread = unread.subarray(end);
        return JSON.parse(text);
      }
      const { value } = await chunks.next();
      if (value === undefined) throw new Error('Firefox closed the connection.');
      unread = Buffer.concat([unread, value]);
    }
  };
  // The greeting.
  await receive();
  return async (command, params) => {
    const message = JSON.stringify([0, 1, `WebDriver:${COMMANDS[command][1]}`, params]);
    socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [, , error, result] = (await receive()) as [1, number, { message: string } | null, { value: unknown } | null];
    if (error !== null) throw new Error(`${command}: ${error.message}`);
    return result?.value;
  };
}

interface Engine {
  readonly command: (executable: string, port: number, home: string) => readonly string[];
  readonly connect: (port: number) => Send | Promise<Send>;
}

const ENGINES = {
  WebKit: {
    command: (executable, port) => ['xvfb-run', '-a', executable, `--port=${port}`, '--host=127.0.0.1'],
    connect: overHttp,
  },
  Firefox: {
    command(executable, port, home) {
      writeFileSync(path.join(home, 'user.js'), `user_pref("marionette.port", ${port});`);
      return [executable, '--headless', '--marionette', '--no-remote', '--profile', home];
    },
    connect: overMarionette,
  },
} as const satisfies Record<string, Engine>;

/** Runs in the page. The first visible, enabled match whose label or text matches, once it has come to rest in view. */
async function find(selector: string, pattern: string): Promise<Element | null> {
  const found = [...document.querySelectorAll(selector)].find((element) => {
    const name = element.getAttribute('aria-label') ?? element.textContent.replaceAll(/\s+/g, ' ').trim();
    const isUsable =
      element.checkVisibility() && !element.closest('#first, [inert], [disabled], [aria-disabled="true"]');
    return isUsable && new RegExp(pattern, 'i').test(name);
  });
  if (found === undefined) return null;
  found.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const place = () => JSON.stringify(found.getBoundingClientRect());
  const before = place();
  await new Promise((resolve) => setTimeout(resolve, 200));
  return place() === before ? found : null;
}

export type DrivenBrowser = Awaited<ReturnType<typeof drive>>;

/** Starts a browser whose profile and caches are in the folder `home`. */
export async function drive(name: keyof typeof ENGINES, executable: string, home: string) {
  const port = await freePort();
  mkdirSync(home, { recursive: true });
  const [command = '', ...args] = ENGINES[name].command(executable, port, home);
  const env = { ...process.env, HOME: home, LANGUAGE: 'en_US', LIBGL_ALWAYS_SOFTWARE: '1' };
  // A process group of its own, so that closing also ends the browser's children and the X server.
  const child = spawn(command, args, { env, detached: true, stdio: 'ignore' });
  const exited = once(child, 'exit');
  const kill = (): void => {
    if (child.pid !== undefined && child.exitCode === null) process.kill(-child.pid);
  };
  // An interrupted test never gets to close it.
  process.once('exit', kill);
  const close = async (): Promise<void> => {
    process.off('exit', kill);
    kill();
    await exited;
  };

  let send: Send;
  try {
    await expect(async () => {
      send = await ENGINES[name].connect(port);
      await send('start', { capabilities: {} });
    }, `${name} starts`).toPass();
  } catch (error) {
    await close();
    throw error;
  }

  /** The function is sent as text, so it can use only its arguments. */
  const run = <Args extends unknown[], Result>(script: (...args: Args) => Result, ...args: Args) =>
    send('run', { script: `return (${script.toString()})(...arguments)`, args }) as Promise<Awaited<Result>>;
  const idOf = async (selector: string, text = /(?:)/): Promise<string | undefined> =>
    Object.values((await run(find, selector, text.source)) ?? {})[0] as string | undefined;
  /** Waits for the element, and tries again if the page replaced or covered it meanwhile. */
  const withElement = (selector: string, text: RegExp | undefined, act?: (id: string) => Promise<unknown>) =>
    expect(async () => {
      const id = await idOf(selector, text);
      if (id === undefined)
        throw new Error(`No ${selector} ${text ?? ''} in:\n${await run(() => document.body.innerText)}`);
      await act?.(id);
    }).toPass({ intervals: [100, 250] });

  return {
    name,
    run,
    close,
    open: (url: string) => send('open', { url }),
    resize: (width: number, height: number) => send('resize', { width, height }),
    screenshot: async () => Buffer.from((await send('screenshot', { full: false })) as string, 'base64'),
    see: (selector: string, text?: RegExp) => withElement(selector, text),
    click: (selector: string, text?: RegExp) => withElement(selector, text, (id) => send('click', { id })),
    type: (selector: string, text: string) => withElement(selector, undefined, (id) => send('type', { id, text })),
  };
}
