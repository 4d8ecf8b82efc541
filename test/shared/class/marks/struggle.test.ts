import { expect, test } from 'vitest';
import { compareStruggles, struggleReportOf } from '#shared/class/marks/standings/help-list.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { standingsOfWork } from '#shared/class/evidence/standing.ts';

const VOTE = { concept: 'choosing', right: false, helped: false, source: { kind: 'vote', option: 'a' } };
const MOVE = { ...VOTE, source: { kind: 'move', rule: 'O3', command: { type: 'accept' } } };
const TICKET = { ...VOTE, concept: null, ticket: true, source: { kind: 'own', option: 'a' } };
const RIGHT = { ...VOTE, concept: 'promising', right: true };
const times = (length, attempt) => Array.from({ length }, () => attempt);
const struggle = (evidence, activities = {}, ticket = { size: 0, isDue: false }) =>
  struggleReportOf({ evidence, activities }, standingsOfWork(PROTOCOLS, { meeting: 1 }, evidence), ticket);

test('one miss, or a few among many right attempts, is no cause for concern', () => {
  expect(struggle([VOTE])).toBeNull();
  expect(struggle([], { 'warm-up': false })).toBeNull();
  expect(struggle([VOTE, MOVE, ...times(8, RIGHT)])).toBeNull();
});

test('misses in moves, votes and the exit ticket are counted separately, and a skipped warm-up is listed', () => {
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

test('flags a student who does nothing, relies on hints, or keeps missing one concept', () => {
  expect(struggle([], { 'game a': false, 'game b': false })).toMatchObject({ skipped: ['game'], concept: null });
  expect(struggle(times(2, { ...RIGHT, helped: true }))).toMatchObject({ concept: 'promising' });
  expect(struggle([...times(3, MOVE), ...times(20, RIGHT)])).toMatchObject({ concept: 'choosing' });
});

test('nine misses in ten rank as a greater weakness than two in two', () => {
  expect(struggle([...times(9, VOTE), RIGHT]).weakness).toBeGreaterThan(struggle(times(2, VOTE)).weakness);
});

const answers = (right, wrong) => [...times(right, { ...TICKET, right: true }), ...times(wrong, TICKET)];
const GOOD_GAME = times(60, RIGHT);

test('a failed ticket is listed however well the games went, and the lowest score comes first', () => {
  const after = (game, right) =>
    struggle([...game, ...answers(right, 9 - right)], { ticket: true }, { size: 9, isDue: true });
  const listed = [after(times(20, MOVE), 5), after(times(20, MOVE), 1), after(GOOD_GAME, 4), after(GOOD_GAME, 0)];
  expect(listed.toSorted(compareStruggles).map((one) => one.failedTicket?.right)).toEqual([0, 1, 4, undefined]);
  expect(after(GOOD_GAME, 5)).toBeNull();
});

test.each([
  ['is open and can still be passed', answers(0, 3), { ticket: true }, false, false],
  ['is open and can no longer be passed', answers(0, 4), { ticket: true }, false, true],
  ['was abandoned', answers(2, 0), { ticket: true }, true, true],
  ['was left blank', [], { ticket: false }, true, true],
  ['closed before the student came', [], {}, true, false],
])('decides whether an exit ticket counts as failed when it %s', (_, given, activities, isDue, isFailed) => {
  expect(struggle([...GOOD_GAME, ...given], activities, { size: 8, isDue })?.failedTicket !== undefined).toBe(isFailed);
});
