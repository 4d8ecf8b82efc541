import { expect, test } from 'vitest';
import { struggleIn } from '../../../shared/class/marks/diagnosis.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';

const VOTE = { concept: 'choosing', right: false, helped: false, source: { kind: 'vote', option: 'a' } };
const MOVE = { ...VOTE, source: { kind: 'move', rule: 'O3' } };
const TICKET = { ...VOTE, concept: null, ticket: true, source: { kind: 'own', option: 'a' } };
const RIGHT = { ...VOTE, concept: 'promising', right: true };
const times = (length, attempt) => Array.from({ length }, () => attempt);
const struggle = (evidence, activities = {}) => struggleIn(PROTOCOLS, { evidence, activities });

test('one miss, or a few among many right attempts, is no cause for concern', () => {
  expect(struggle([VOTE])).toBeNull();
  expect(struggle([], { 'warm-up': false })).toBeNull();
  expect(struggle([VOTE, MOVE, ...times(8, RIGHT)])).toBeNull();
});

test('moves, votes, the ticket and the warm-up all count, and each is told apart', () => {
  expect(struggle([MOVE, VOTE, RIGHT, TICKET], { 'warm-up': false, 'vote 1': true })).toMatchObject({
    attempts: [
      { kind: 'move', missed: 1, made: 1 },
      { kind: 'vote', missed: 1, made: 2 },
      { kind: 'ticket', missed: 1, made: 1 },
    ],
    skipped: ['warm-up'],
    concept: 'choosing',
    rule: 'O3',
  });
});

test('a student is found who does nothing, relies on hints, or keeps missing one concept', () => {
  expect(struggle([], { 'game a': false, 'game b': false })).toMatchObject({ skipped: ['game'], concept: null });
  expect(struggle(times(2, { ...RIGHT, helped: true }))).toMatchObject({ concept: 'promising' });
  expect(struggle([...times(3, MOVE), ...times(20, RIGHT)])).toMatchObject({ concept: 'choosing' });
});

test('nine misses in ten are weaker than two in two', () => {
  expect(struggle([...times(9, VOTE), RIGHT]).weakness).toBeGreaterThan(struggle(times(2, VOTE)).weakness);
});
