import { expect, test } from 'vitest';
import { bestGuessers, ladderOf, NEW_MATCH, withTurn } from '#shared/engine/room/match.ts';

const turn = (commander, seconds, more = {}) => ({
  commander,
  seconds,
  session: commander,
  wasted: 0,
  movesLeft: 0,
  chosen: '06:00',
  ...more,
});
const matchOf = (...turns) =>
  turns.reduce((match, { guesses = [], ...one }) => withTurn(match, one, guesses), NEW_MATCH);
const placesIn = (match) => ladderOf(match, () => true).map(({ member, place }) => `${place} ${member}`);

test('equal times are ranked by the moves left, and share a place if those are equal too', () => {
  const match = matchOf(turn('m1', 90), turn('m2', 150), turn('m3', 150, { movesLeft: 1 }), turn('m4', 150));
  expect(placesIn(match)).toEqual(['1 m3', '2 m2', '2 m4', '4 m1']);
});

test('a second turn by the same commander doesn’t replace the first', () => {
  expect(ladderOf(matchOf(turn('m1', 60), turn('m1', 150)), () => true)).toMatchObject([{ seconds: 60 }]);
});

test('a foul costs no place if the defender would have finished lower anyway', () => {
  const match = matchOf(turn('m1', 60), turn('m2', 5, { foul: { by: 'm1', kind: 'rule' } }), turn('m2', 90));
  expect(ladderOf(match, () => true).map(({ member, below }) => [member, below])).toEqual([
    ['m2', undefined],
    ['m1', undefined],
  ]);
});

test('a spoilt turn stands once the host ends the match, but not in a log that doesn’t name the host', () => {
  const match = {
    ...matchOf(turn('m1', 90), turn('m2', 50), turn('m3', 20, { foul: { by: 'm1', kind: 'rule' } })),
    isOver: true,
  };
  expect(placesIn({ ...match, endedBy: 'm1' })).toEqual(['1 m2', '2 m3', '3 m1']);
  expect(placesIn(match)).toEqual(['1 m1', '2 m2']);
});

test('a host who stops their own turn and ends the match has spoilt nobody’s', () => {
  const match = { ...matchOf(turn('m2', 20), turn('m1', 50, { stopped: true })), isOver: true, endedBy: 'm1' };
  expect(ladderOf(match, () => true).map(({ below }) => below)).toEqual([undefined, undefined]);
});

test('stopping or spoiling a turn again and again doesn’t make the match grow', () => {
  const spoilt = turn('m1', 5, { foul: { by: 'm2', kind: 'rule' } });
  const again = Array.from({ length: 50 }, () => [turn('m1', 5, { stopped: true }), spoilt]).flat();
  expect(matchOf(...again).turns).toHaveLength(1);
});

test('the best guessers have the most right guesses and then the fewest wrong ones, in turns that count', () => {
  const guess = (member, stands) => ({ member, value: '06:00', stands });
  const match = matchOf(
    turn('m1', 60, { guesses: [guess('m2', true), guess('m3', true), guess('m4', true)] }),
    turn('m2', 10, { stopped: true, guesses: [guess('m3', true)] }),
    turn('m2', 60, { guesses: [guess('m4', false)] }),
  );
  expect(bestGuessers(match, () => true)).toEqual({ members: ['m2', 'm3'], right: 1, made: 1 });
});
