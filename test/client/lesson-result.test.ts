/** The headline of a lesson's ending reports the player's goals, whatever happened in the battle. */
import { beforeEach, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { lessonHeadline, type Played } from '../../client/paxos/lessons/headline.ts';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { judge } from '../../shared/judge/judge.ts';
import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
import type { Goal } from '../../shared/lessons/lesson.ts';
import { PROTOCOLS } from '../../shared/registry.ts';
import { exampleText } from '../support/example-text.ts';

beforeEach(() => {
  language.choose('en');
});

function verdictOf(example: string): Verdict {
  const judged = judge(PROTOCOLS, readRecord(exampleText(example)));
  if (!judged.ok) throw new Error(judged.flaw.code);
  return judged.verdict;
}

const WON = verdictOf('majority-enough');
const BROKEN = verdictOf('story-stubborn');
const NOBODY = Object.fromEntries(Object.keys(WON.knows).map((seat) => [seat, null])) as Verdict['knows'];
const UNTOLD: Verdict = { ...WON, knows: NOBODY, told: NOBODY, battle: BROKEN.battle };
const UNDECIDED: Verdict = { ...UNTOLD, outcome: 'undecided', chosen: [] };
const VALUE = WON.chosen[0]?.value;
const MINUTE: Goal = { kind: 'delay', for: 60_000 };

function headline(verdict: Verdict, goal: Goal, reached: boolean | null, rest: Partial<Played> = {}) {
  const played = { lesson: {}, role: 'P1', verdict, goals: [{ goal, reached }], acted: true, chosenAt: null } as const;
  const { words, won } = lessonHeadline({ ...played, overBudget: false, ...rest });
  return [words, won];
}

test.each([
  [`The generals agreed on ${VALUE}`, WON, { kind: 'consensus' }],
  [`The generals agreed on ${VALUE}`, UNTOLD, { kind: 'consensus' }],
  ['Agreement broke, as planned', BROKEN, { kind: 'broken' }],
  ['No time was chosen, as planned', UNDECIDED, { kind: 'undecided' }],
  ['Lesson complete', UNDECIDED, { kind: 'answer' }],
] as const)('reaching every goal is a success: %s', (words, verdict, goal) => {
  expect(headline(verdict, goal, true)).toEqual([words, true]);
});

test.each([
  ['A key decision to revisit', 'decide'],
  ['A question to revisit', 'answer'],
  ['You broke a rule', 'clean'],
  ['Not this time', 'broken'],
] as const)('missing a goal is a failure even after a victory: %s', (words, kind) => {
  expect(headline(WON, { kind }, false)).toEqual([words, false]);
});

test('the lesson’s own headline needs every goal', () => {
  const lesson = { headline: { en: 'You broke it' } };
  expect(headline(BROKEN, { kind: 'broken' }, true, { lesson })).toEqual(['You broke it', true]);
  expect(headline(WON, { kind: 'broken' }, false, { lesson })).toEqual(['Not this time', false]);
  expect(headline(WON, { kind: 'answer' }, null, { lesson })).toEqual(['End of lesson', null]);
});

test('the red army reads how long it held out', () => {
  const role = 'red';
  expect(headline(WON, MINUTE, true, { role })).toEqual(['You held them off for 60 seconds', true]);
  expect(headline(WON, MINUTE, false, { role, chosenAt: 59_900 })).toEqual(['They agreed after 59 seconds', false]);
  expect(headline(UNDECIDED, MINUTE, false, { role })).toEqual(['The game ended before time was up', false]);
  expect(headline(UNDECIDED, MINUTE, false, { role, overBudget: true })).toEqual([
    'You stopped too many messengers',
    false,
  ]);
});
