import { expect, test } from 'vitest';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { studentMarksView } from '#shared/wire/marks-view.ts';
import { withEvent } from '../../../support/class-state.ts';

const MEETING = { meeting: 1 };
const offered = (activity, done, who = ['s1'], scope = MEETING) => ({
  type: 'participated',
  scope,
  who,
  activity,
  done,
});
const EVENTS = [
  offered('warm-up', false),
  { type: 'played', room: 'R', session: 'g', at: 7, scope: MEETING },
  offered('game g', true),
  offered('vote 1', false, ['s1', 's2']),
  offered('ticket', true),
];
const workOf = (events, who = 's1', scope = MEETING) =>
  studentMarksView(PROTOCOLS, events.reduce(withEvent, NO_CLASS), scope, who);
const ended = (marks) => ({ type: 'meeting-ended', meeting: 1, marks, steps: [] });

test('a student’s activity list shows missed and completed activities, and matches the participation mark', () => {
  expect(workOf(EVENTS)).toMatchObject({
    marks: { participation: 50 },
    activities: [
      { kind: 'warm-up', done: false },
      { kind: 'game', done: true, at: 7 },
      { kind: 'vote', done: false },
      { kind: 'ticket', done: true },
    ],
  });
});

test('an absent student has missed everything', () => {
  const { activities } = workOf(EVENTS, 's3');
  expect(activities.map(({ kind, done }) => [kind, done])).toEqual(
    ['warm-up', 'game', 'vote', 'ticket'].map((kind) => [kind, false]),
  );
});

test('a game that was marked after its meeting had ended is left out, as it is from the mark', () => {
  const events = [
    ...EVENTS,
    ended({ s1: { participation: 50, understanding: 0 } }),
    offered('game late', true, ['s1', 's3']),
  ];
  expect(workOf(events).activities).toHaveLength(4);
  expect(workOf(events, 's3').activities.some(({ done }) => done)).toBe(false);
});

test('homework is listed as two activities, starting and finishing, even for a student who never began it', () => {
  const scope = { assignment: 1 };
  const events = [offered('homework', true, ['p1'], scope), offered('homework end', false, ['p1'], scope)];
  expect(workOf(events, 'p1', scope).activities).toEqual([
    { kind: 'homework', done: true },
    { kind: 'homework end', done: false },
  ]);
  expect(workOf(events, 'p2', scope).activities.map(({ done }) => done)).toEqual([false, false]);
});
