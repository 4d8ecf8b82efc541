/** How a recap is laid out, where its playhead goes, and what its address holds. */
import { describe, expect, test } from 'vitest';
import { choicesIn, fieldsOf } from '#client/class/recap/model/choices.ts';
import { hasGame, targetAfter, targetAtTime, targetOfGame } from '#client/class/recap/model/target.ts';
import { columnsOf, lanesOf, marksOverTime, playerLanesOf } from '#client/class/recap/model/timeline.ts';
import { headlineWords, stepResultWords } from '#client/class/recap/model/words.ts';

const MINUTE = 60_000;
const mark = (at, more = {}) => ({ seq: at, at, seat: 'A1', rule: 'G3', kind: 'made', student: 'r1', ...more });
const game = (session, room, at, more = {}) => ({
  session,
  room,
  at,
  lasted: MINUTE,
  result: 'agreed',
  seats: {},
  marks: [],
  ...more,
});
const marksOf = ({ marks }) => marks;

describe('the timeline', () => {
  test('each game lies in the step in which it began, and a step that was only passed through is left out', () => {
    const steps = [
      { kind: 'brief', at: 0, lasted: 1000 },
      { kind: 'battles', at: 1000, lasted: 5 * MINUTE },
      { kind: 'discuss', at: 6 * MINUTE, lasted: MINUTE },
      { kind: 'missions', at: 7 * MINUTE, lasted: MINUTE },
      { kind: 'end', at: 8 * MINUTE, lasted: null },
    ];
    const games = [game('a', 1, 1000), game('b', 1, 2 * MINUTE), game('c', 1, 7 * MINUTE)];
    expect(columnsOf({ steps, games }).map(({ step, bars }) => [step.kind, bars.length])).toEqual([
      ['battles', 2],
      ['discuss', 0],
      ['missions', 1],
    ]);
  });

  test('games without times or steps follow one another in their rooms', () => {
    const [column] = columnsOf({ steps: [], games: [game('a', 1, null), game('b', 2, null), game('c', 1, null)] });
    expect([column.step, column.bars.map(({ from }) => from), column.to]).toEqual([null, [0, 0, MINUTE], 2 * MINUTE]);
  });

  test('of 67 rooms, those with the gravest mistakes have a lane, after those that are pinned', () => {
    const marksIn = (room) => (room % 10 === 0 ? [mark(1, { kind: room > 10 ? 'decisive' : 'made' })] : []);
    const games = Array.from({ length: 67 }, (_, i) => game(`g${i}`, i + 1, 0, { marks: marksIn(i + 1) }));
    const roomsWith = (pinned) => lanesOf(games, marksOf, pinned).map(({ room }) => room);
    expect(roomsWith([33])).toEqual([20, 30, 33, 40, 50, 60]);
    expect(roomsWith([1, 2, 3, 4])).toEqual([1, 2, 3, 4, 20, 30]);
    expect(marksOverTime(columnsOf({ steps: [], games })[0], marksOf, 3)).toEqual([6, 0, 0]);
  });

  test('one room has a lane for each player, and one for a bot’s mistake', () => {
    const games = [game('a', 1, 0, { seats: { A1: ['r1'], P1: ['r2', 'r1'] }, marks: [mark(1, { student: null })] })];
    expect(playerLanesOf(games).map(({ student }) => student)).toEqual(['r1', 'r2', null]);
  });

  test('a small class’s votes are counts, and a large one’s are percentages', () => {
    const rounds = [1, 3].map((count) => ({ count, all: 4 }));
    const figures = [true, false].map((isSmall) => stepResultWords({ of: 'votes', rounds }, isSmall)[0]);
    expect(figures).toEqual(['1/4 → 3/4', '25% → 75%']);
  });

  test('the headline counts the games that broke agreement, unless outcomes are hidden', () => {
    const games = [game('a', 1, 0, { battle: 1, result: 'broken' }), game('b', 2, 0, { battle: 1 })];
    expect(headlineWords({ games }, false)).toBe('Agreement broke in 1 of 2 battles');
    expect(headlineWords({ games: games.slice(1) }, false)).toBe('Agreement held in the only game');
    expect(headlineWords({ games }, true)).toBe('2 battles in 2 rooms');
  });
});

describe('the playhead', () => {
  const instances = [
    [1, 100],
    [3, 500],
  ];
  const games = [game('night', 1, 0, { instances }), game('other', 2, 0), game('next', 1, MINUTE, { instances })];

  test('runs on into the next fort, and then into the room’s next game', () => {
    const after = ['night.1', 'night.3', 'next.3', 'other'].map((id) => targetAfter({ games }, id)?.session);
    expect(after).toEqual(['night.3', 'next.1', undefined, undefined]);
  });

  test('at a time within a night, is in the fort that began last', () => {
    expect([0, 499, 500].map((at) => targetAtTime(games[0], at).session)).toEqual(['night.1', 'night.1', 'night.3']);
  });

  test('opens a game at the move that lost it', () => {
    expect(targetOfGame(games[1], [mark(3), mark(8, { kind: 'decisive' })])).toEqual({ session: 'other', seq: 8 });
  });
});

describe('the address', () => {
  const stopped = mark(7, { kind: 'stopped', instance: 3 });
  const recap = {
    games: [game('battle', 1, 0), game('night', 1, 0, { instances: [[3, 0]], marks: [stopped] })],
    names: { r1: 'Ana' },
  };
  const read = (fields) => choicesIn((name) => fields[name] ?? null, recap, ['accepting']);

  test.each([
    [{ session: 'battle', seq: 0, isVeiled: true }],
    [{ session: 'night.3', seq: 7 }],
    [{ session: 'night.3', seq: 7, stopped: { seat: 'A1', rule: 'G3', student: 'r1' } }],
  ])('gives back the choices with the target %j, and has no name', (target) => {
    const choices = { student: 'r1', concept: 'accepting', showsStopped: true, picture: 'diagram', target };
    expect(read(fieldsOf(choices))).toEqual(choices);
    expect(JSON.stringify(fieldsOf(choices))).not.toContain('Ana');
  });

  test('opens on the board, and ignores whatever the recap lacks', () => {
    const fields = { student: 'constructor', concept: 'x', picture: 'both', game: 'battle', at: '-1', stopped: 'A1' };
    expect(read(fields)).toEqual({ ...read({}), picture: 'board', target: { session: 'battle' } });
  });

  test('may name a game or a fort that is gone', () => {
    const ids = ['battle', 'night.3', 'deleted', 'battle.1', 'night', 'night.4'];
    expect(ids.filter((id) => hasGame(recap, id))).toEqual(['battle', 'night.3']);
  });
});
