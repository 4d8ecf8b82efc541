/** The search for a discussion's shortlist, among the games of a very large class. */
import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { CLASS_DEFAULTS, withEvent } from '../../support/class-state.ts';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { sessionStream } from '#shared/host/base/stream-names.ts';
import { highlightedSubject, shortlistOf } from '#shared/host/class/discussion-subject.ts';
import { headerFor } from '../../support/play.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

/** An example's header lacks the settings that a game on a server has. */
function asPlayed(text) {
  const [header, ...events] = text.trim().split('\n');
  return [JSON.stringify({ ...headerFor('seed'), ...JSON.parse(header) }), ...events];
}

/** `padding`: a number of events that change nothing. */
function example(name, padding = 0) {
  const text = readFileSync(`examples/${name}.jsonl`, 'utf8');
  const idle = Array.from({ length: padding }, () => '{"type":"resumed","at":0}');
  return { lines: asPlayed(text).toSpliced(-1, 0, ...idle), ...judgeGame(PROTOCOLS, text) };
}

test('a class’s shortlist of games to discuss starts with one that broke agreement, even the oldest, and is cached', async () => {
  const long = example('order-unproven', 25_000);
  const games = [example('two-to-blame'), ...Array.from({ length: 10 }, () => long)];
  const streams = new Map(games.map((game, i) => [sessionStream(`${i}`), game]));
  const read = vi.fn((stream) => Promise.resolve(streams.has(stream) ? [streams.get(stream)] : []));
  const deps = {
    protocols: PROTOCOLS,
    store: { read },
    clock: { soon: setImmediate },
    log: { error: ({ error }) => expect.fail(error) },
    verdicts: {
      on: (session) => Promise.resolve(games[session].judged),
      isOver: () => Promise.resolve(true),
      finishedRecord: async (session) => `${(await read(sessionStream(session)))[0].lines.join('\n')}\n`,
      summary: (session) => Promise.resolve(games[session].summary),
    },
  };
  const state = [
    { type: 'opened', code: 'CLASS1', link: 'l', passphrase: 'p', settings: CLASS_DEFAULTS },
    { type: 'planned', steps: [{ kind: 'discuss', minutes: 5 }] },
    ...games.map((_, i) => ({ type: 'played', room: `R${i}`, session: `${i}`, scope: { meeting: 1 } })),
  ].reduce(withEvent, NO_CLASS);

  const list = await shortlistOf(deps, state);
  expect(list[0]).toMatchObject({ upset: 'split', origin: { session: '0' }, game: { room: 'R0' } });
  expect(read).not.toHaveBeenCalledWith(sessionStream('1'));

  read.mockClear();
  expect(await shortlistOf(deps, state)).toEqual(list);
  expect(await highlightedSubject(deps, state)).toMatchObject({ origin: { session: '0' }, film: {} });
  expect(read.mock.calls.length).toBeLessThanOrEqual(list.length + 1);
});
