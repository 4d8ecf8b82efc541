/** The headline of a lesson's ending reports the player's goals, whatever happened in the battle. */
import { beforeEach, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { goalsHeadline } from '#client/ui/words/lesson-result.ts';

beforeEach(() => {
  language.choose('en');
});

function headline(kind, reached, lesson = {}) {
  const { words, won } = goalsHeadline(
    { lesson, goals: [{ goal: { kind }, reached }], acted: true },
    '06:00 was chosen',
  );
  return [words, won];
}

test('reaching every goal is a success, told as the game’s outcome', () => {
  expect(headline('consensus', true)).toEqual(['06:00 was chosen', true]);
});

test.each([
  ['A key decision to revisit', 'decide'],
  ['06:00 was chosen', 'answer'],
  ['You broke a rule', 'clean'],
  ['Goal missed', 'broken'],
] as const)('missing a goal is a failure even after a victory: %s', (words, kind) => {
  expect(headline(kind, false)).toEqual([words, false]);
});

test('a lesson’s custom headline is shown only if every goal is reached', () => {
  const lesson = { headline: { en: 'You broke it' } };
  expect(headline('broken', true, lesson)).toEqual(['You broke it', true]);
  expect(headline('broken', false, lesson)).toEqual(['Goal missed', false]);
  expect(headline('answer', null, lesson)).toEqual(['End of lesson', null]);
});
