/**
 * npm run --silent bench -- replay-diagram
 *
 * Measures a replay's diagram without a browser: folding a game, and laying out all of it and one minute of it. Prints
 * a table, then one line of JSON.
 */
import { performance } from 'node:perf_hooks';
import { pictureOf } from '#shared/engine/diagram/picture.ts';
import type { PictureWords } from '#shared/engine/diagram/picture-labels.ts';
import { drawEvent, newSpaceTime, ballotNumberOf, type SpaceTime } from '#shared/engine/diagram/space-time.ts';
import { VIEWPORT_MS, wholeViewport } from '#shared/engine/diagram/viewport.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import type { GameEvent } from '#shared/engine/game/events.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { notation } from '#shared/protocols/paxos/notation.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { longRecord } from './support/long-record.ts';

const WORDS: PictureWords = {
  letter: (letter) => [`${letter.kind} ${ballotNumberOf(letter) ?? ''}`],
  inFull: () => [],
  captured: 'captured',
  mishap: () => 'mishap',
  doubt: 'in doubt',
  rule: (id) => `Rule broken: ${id}`,
  mark: ({ type, value }) => `${type} ${value ?? ''}`,
};

/** The median of several rounds after two warm ones, in milliseconds. */
function milliseconds(work: () => void): number {
  work();
  work();
  const times = Array.from({ length: 9 }, () => {
    const start = performance.now();
    work();
    return performance.now() - start;
  }).sort((a, b) => a - b);
  return Math.round((times[4] ?? Number.NaN) * 100) / 100;
}

const rows = [500, 5000, 30_000].map((length) => {
  const { header, events } = longRecord(length);
  const game = newWatchedGame(protocolIn(PROTOCOLS, header), header);
  const seen = events.map((event) => watchEvent(game, event as GameEvent));
  const fold = (): SpaceTime => {
    const state = newSpaceTime(paxos.outline, notation, header);
    for (const each of seen) drawEvent(state, each);
    return state;
  };
  const state = fold();
  const look = { moment: state.at, turned: false };
  const whole = { ...look, viewport: wholeViewport(state.time) };
  const minute = { ...look, viewport: { start: state.time / 2, length: VIEWPORT_MS } };
  const { letters, detail } = pictureOf(state, whole, WORDS);
  const folding = milliseconds(() => void fold());
  return {
    events: seen.length,
    letters: letters.length,
    detail,
    folding,
    whole: milliseconds(() => void pictureOf(state, whole, WORDS)),
    minute: milliseconds(() => void pictureOf(state, minute, WORDS)),
    // The whole game at the usual scale, as in an exported file.
    paper: milliseconds(() => void pictureOf(state, { ...whole, units: state.time / 68 }, WORDS)),
  };
});

console.table(rows);
console.log(JSON.stringify(rows));
