import { expect, test } from 'vitest';
import { digestOf, mergeSteps } from '#shared/class/meetings/agenda/concurrent-edits.ts';

/** `b5` is the step `b` with 5 minutes, and `b!` is that step with a title. */
const plan = (text: string) =>
  text.split(' ').map((word) => ({
    kind: 'missions' as const,
    id: word.charAt(0),
    minutes: Number(/\d/.exec(word)?.[0] ?? 1),
    ...(word.includes('!') && { title: 'Mine' }),
  }));

test.each([
  ['different fields of a step', 'a b5 c', 'a b! c', 'a b5! c', ''],
  ['the same change twice', 'a b5 c x', 'a b5 c x', 'a b5 c x', ''],
  ['two new steps', 'a x b c', 'a b y c', 'a x b y c', ''],
  ['a move and a new step', 'c a b', 'a y b c', 'c a y b', ''],
  ['a new step and a move', 'x a b c', 'b a c5', 'x b a c5', ''],
  ['two removals', 'a c', 'a b', 'a', ''],
  ['one field twice', 'a b5 c', 'a! b6 c', 'a! b5 c', 'b'],
  ['an edit of a removed step', 'a b5 c', 'a c', 'a b5 c', 'b'],
  ['the removal of an edited step', 'a c', 'a b5 c', 'a c', 'b'],
  ['two different moves', 'b a c', 'b c a', 'b a c', 'ac'],
])('merging two edits gives the expected steps and conflicts: %s', (_, first, second, merged, conflicting) => {
  const { steps, conflicts } = mergeSteps(plan('a b c'), plan(first), plan(second));
  expect(steps).toEqual(plan(merged));
  expect(conflicts.map(({ id }) => id).join('')).toBe(conflicting);
});

test('the digest depends on the steps, but not on the order of their fields', () => {
  expect(digestOf([{ minutes: 1, id: 'a', kind: 'missions' }])).toBe(digestOf(plan('a')));
  expect(digestOf(plan('a5'))).not.toBe(digestOf(plan('a')));
});
