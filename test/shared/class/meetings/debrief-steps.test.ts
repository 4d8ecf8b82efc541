/** How moments get into an agenda's debrief, and where its time comes from. */
import { expect, test } from 'vitest';
import { AGENDAS, BATTLE_AGENDAS, minutesOf, withIds } from '#shared/class/meetings/agenda/agenda.ts';
import { withoutDebriefs } from '#shared/class/meetings/agenda/borrowed-time.ts';
import { suggestedAgenda } from '#shared/class/meetings/agenda/suggested-agenda.ts';
import { withDebrief, withMoment } from '#shared/class/meetings/discussion/debrief-steps.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';

const MOMENTS = Array.from({ length: 10 }, (_, seq) => ({ session: 'a', seq, seat: 'A1' }));
const [first, second] = MOMENTS;
const fifty = withIds(BATTLE_AGENDAS[50]);

function include(before, moment, { at = 0, finished = [], isIn = true } = {}) {
  const change = (moments) => withMoment(moments, moment, isIn);
  return withDebrief(before, { at, finished }, change, () => `new${before.length}`);
}
const lengthsOf = (steps) => steps.map(({ minutes }) => minutes);

test('a debrief comes after the current step, and takes its time from the longest steps still to come', () => {
  expect(lengthsOf(include(include(fifty, first), second))).toEqual([3, 8, 7, 5, 10, 8, 6, 3]);
  expect(lengthsOf(include(fifty, first, { at: 3 }))).toEqual([3, 7, 5, 18, 4, 4, 6, 3]);
});

test.each(Object.keys(AGENDAS))(
  'the agenda “%s” keeps its length with any number of moments, and is as before without them',
  (name) => {
    const before = withIds(AGENDAS[name]);
    let steps = before;
    for (const moment of MOMENTS) {
      steps = include(steps, moment);
      expect([minutesOf(steps), lengthsOf(steps).includes(0)]).toEqual([minutesOf(before), false]);
      expect(steps).toContainEqual(before.find(({ kind }) => kind === 'ticket'));
      expect([withoutDebriefs(steps), suggestedAgenda(outline, steps)]).toEqual([
        before,
        suggestedAgenda(outline, before),
      ]);
    }
    for (const moment of MOMENTS) steps = include(steps, moment, { isIn: false });
    expect(steps).toEqual(before);
  },
);

test('the time of a lender that has been removed goes to the longest step', () => {
  const edited = include(fifty, first).filter(({ kind }) => kind !== 'battles');
  expect(lengthsOf(withoutDebriefs(edited))).toEqual([3, 7, 5, 12, 6, 3]);
});

test('a debrief that an earlier release added on top of the meeting gives no time back', () => {
  const stored = fifty.toSpliced(1, 0, { id: 'old', kind: 'discuss', minutes: 4, moments: [first] });
  expect(include(stored, first, { isIn: false })).toEqual(fifty);
});

test.each([
  ['is past it', { at: 2 }, [[first], [second]]],
  ['has gone back before it', { at: 0, finished: ['new7'] }, [[second], [first]]],
  ['is at it', { at: 1 }, [[first, second]]],
])('a moment joins only a debrief that isn’t over, when the class %s', (_, progress, debriefs) => {
  const steps = include(include(fifty, first), second, progress);
  expect(steps.map(({ moments }) => moments).filter(Boolean)).toEqual(debriefs);
});
