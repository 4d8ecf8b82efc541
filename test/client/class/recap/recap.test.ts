/** How a recap is laid out, where its playhead goes, and how its moments get into an agenda. */
import { describe, expect, test } from 'vitest';
import { withDebrief, withMoment } from '#client/class/recap/model/debrief-steps.ts';
import { targetAfter, targetAtTime, targetOfGame } from '#client/class/recap/model/target.ts';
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

describe('including a moment', () => {
  const [first, second] = [4, 9].map((seq) => ({ session: 'a', seq, seat: 'A1' }));
  const steps = ['arrive', 'battles', 'end'].map((kind) => ({ id: kind, kind, minutes: 5 }));
  const include = (before, at, moment, isIn = true) =>
    withDebrief(
      before,
      at,
      (moments) => withMoment(moments, moment, isIn),
      () => 'new',
    );

  test('adds one debrief after the current step, which goes again with its last moment', () => {
    const both = include(include(steps, 1, first), 1, second);
    expect(both).toEqual(steps.toSpliced(2, 0, { id: 'new', kind: 'discuss', minutes: 8, moments: [first, second] }));
    expect(include(include(both, 1, first, false), 1, second, false)).toEqual(steps);
  });

  test('leaves alone a debrief that the class has already had', () => {
    const moments = include(include(steps, 0, first), 2, second).map((step) => step.moments);
    expect(moments).toEqual([undefined, [first], undefined, [second], undefined]);
  });
});
