/** Side lines of every kind of game, checked as the judge reads them from their files. */
import { describe, expect, test } from 'vitest';
import { playBattle } from '../../../../../tools/bench/support/battle-table.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { isProposer, seatsOf } from '#shared/engine/game/seats.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { readRecord as readAny } from '#shared/engine/judge/judge.ts';
import { recordOfLine, sideLineOf } from '#shared/engine/replay/side-line.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import { protocol as march } from '#shared/protocols/paxos/march/protocol.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { boardAfter } from '#shared/protocols/paxos/replay/analysis-board.ts';
import { moveAction, applyReaderAction } from '#shared/protocols/paxos/replay/play-on.ts';
import { answersTo, officerMoves, previewOf } from '#shared/protocols/paxos/replay/candidate-moves.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { exampleText } from '../../../../support/example-text.ts';
import { playedNight } from '../../../../support/played-night.ts';
import { prngOf } from '../../../../support/prng.ts';
import { randomGame } from '../../../../support/random-game.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

const CROSSING = readRecord(exampleText('story-crossing')).record;
const BATTLES = [];
for (const armies of [3, 3, 5])
  BATTLES.push(await playBattle({ seed: `line ${BATTLES.length}`, seats: ['P1', 'A2'], settings: { armies } }));
const FORTS = ['road', 'storm', 'raids'].flatMap((id) =>
  march.instances(readAny([march], playedNight(id).text).record),
);

const GAMES = {
  'an empty board': (seed) => ({ header: { ...CROSSING.header, armies: 2 + (seed % 4) }, events: [] }),
  'a record without messengers': (seed, slips) => {
    const { header, events } = randomGame(seed, { slips, armies: 3 });
    return { header: { format: RECORD_FORMAT, ...header }, events };
  },
  'a battle': (seed) => BATTLES[seed % BATTLES.length],
  'a fort': (seed) => FORTS[seed % FORTS.length],
};

function after(record, seq, action) {
  const events = applyReaderAction(record, seq, action);
  expect(events.code, JSON.stringify(action)).toBeUndefined();
  return { header: record.header, events };
}

const finished = (line, played) =>
  after(line, Infinity, {
    type: 'finish',
    like: { events: played.events, from: sideLineOf(played, line.events).from },
  });

/** Correct moves are those that the board doesn't mark as breaking a rule. */
function randomAction(board, chance, mayErr) {
  const { messengers, header } = board.state;
  const seats = seatsOf(header.armies);
  const fates = [...messengers.values()].map(({ letter }) => ({
    type: chance.pick(['deliver', 'deliver', 'deliver', 'capture', 'copy']),
    letter,
  }));
  const moves = seats.flatMap((seat) => {
    const { down, received } = board.views.get(seat);
    if (down) return [{ type: 'recover', seat }];
    if (chance.chance(0.02)) return [{ type: mayErr && !isProposer(seat) ? 'rain' : 'raid', seat }];
    const open = [...received.values()].filter(
      ({ letter, answered }) => isRequest(letter) && (!answered || chance.chance(0.1)),
    );
    return (isProposer(seat) ? officerMoves(board, seat) : open.flatMap(({ letter }) => answersTo(board, letter)))
      .filter((move) => move.type !== 'prepare' || chance.chance(0.15))
      .filter((move) => mayErr || previewOf(board, seat, move).breaks === null)
      .map((move) => moveAction(seat, move));
  });
  return chance.pick([{ type: 'deliver-all' }, ...fates, ...moves]);
}

function randomLine(played, seed, mayErr) {
  const chance = prngOf(seed);
  let record = { ...played, events: played.events.slice(0, chance.between(0, played.events.length)) };
  for (let i = chance.between(1, 50); i > 0; i -= 1)
    record = after(record, Infinity, randomAction(boardAfter(record, Infinity), chance, mayErr));
  return record;
}

describe.each(Object.entries(GAMES))('what-if moves on a replay, starting from %s', (_, gameOf) => {
  test.each(seedsFrom(1, 150))(
    'any sequence of moves exports with the same verdict, and leaves the original game unchanged: seed %i',
    (seed) => {
      const played = gameOf(seed, 0.1);
      const text = writeRecord(played);
      const open = randomLine(played, seed, true);
      for (const game of [open, finished(open, played)]) {
        const record = recordOfLine(played, sideLineOf(played, game.events));
        const read = readRecord(writeRecord(record));
        expect(read.flaw).toBeUndefined();
        expect(judgeRecord(read.record)).toEqual({ ...judgeRecord(game), record: record.header.id });
        expect(record.header.id).not.toBe(played.header.id);
        // The replay draws the letters that the engine has under way.
        const { messengers } = boardAfter(game, Infinity).state;
        expect(sessionIndexOf(read.record).drawing.flights.open.size).toBe(messengers.size);
      }
      expect(writeRecord(played)).toBe(text);
    },
  );

  test.each(seedsFrom(1000, 250))('correct moves keep agreement, and correct players reach it: seed %i', (seed) => {
    const played = gameOf(seed, 0);
    const game = finished(randomLine(played, seed, false), played);
    const { outcome, violations } = judgeRecord(game);
    expect(violations.filter(isMistake)).toEqual([]);
    expect(outcome).toBe('consensus');
    expect(boardAfter(game, Infinity).state.referee.orders.size).toBe(game.header.armies);
  });
});

test('the board offers a proposal that ignores the highest report (O4), and playing it breaks agreement', () => {
  const board = boardAfter(CROSSING, 47);
  const results = officerMoves(board, 'P1').map((move) => [
    previewOf(board, 'P1', move).breaks,
    judgeRecord(after(after(CROSSING, 47, moveAction('P1', move)), Infinity, { type: 'finish' })).outcome,
  ]);
  expect(results).toEqual([
    [null, 'consensus'],
    ['O4', 'broken'],
  ]);
});

test('losing a letter that has arrived undoes only the moves that depended on it', () => {
  const movers = (seq, letter) =>
    after(CROSSING, seq, { type: 'capture', letter })
      .events.flatMap((one) => one.by ?? one.letter.from ?? [])
      .join(' ');
  expect(movers(7, 'L2')).toBe('P1 P1 P1 A1');
  expect(movers(20, 'L2')).toBe('P1 P1 P1 A1 P2 P2 P2 A3');
});

test('any letter that arrived in a battle can be lost afterwards, without a mistake by anybody', () => {
  const [played] = BATTLES;
  for (const { seq, letter } of played.events.filter(({ type }) => type === 'delivered')) {
    const game = after(after(played, seq + 15, { type: 'capture', letter }), Infinity, { type: 'answer-all' });
    expect(judgeRecord(readRecord(writeRecord(game)).record).violations.filter(isMistake)).toEqual([]);
  }
});

test('playing a game out automatically from any point, with no changes, chooses the same times as the original', () => {
  const choices = (record) => judgeRecord(record).chosen.map(({ n, value }) => `${n} ${value}`);
  for (const played of [CROSSING, ...BATTLES])
    for (const { seq } of [{ seq: 0 }, ...played.events.filter(({ type }) => type === 'answered')])
      expect(choices(finished({ ...played, events: played.events.slice(0, seq) }, played))).toEqual(choices(played));
});

test('an impossible action is refused', () => {
  expect(applyReaderAction(CROSSING, 0, { type: 'deliver', letter: 'L2' }).code).toBe('no-messenger');
  expect(applyReaderAction(CROSSING, 3, moveAction('A1', { type: 'prepare', to: ['A2'], n: 1 })).code).toBe(
    'not-your-act',
  );
});
