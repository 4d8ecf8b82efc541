import { expect, test } from 'vitest';
import { info as discuss } from '#client/class/meetings/steps/discuss.svelte';
import { titleOf } from '#client/class/meetings/steps/table.ts';
import { conceptWords } from '#client/ui/words/by-id.ts';

const shot = (index: number | null) => ({ type: 'show-shot', discussion: 1, shot: index });
const stage = (name: string) => ({ type: 'advance-discussion', discussion: 1, stage: name });
const film = (index: number | null, shots = ['opening', 0, 'pause']) => ({ shots, shot: index });
const AFTER = ['move', 'charge'];
const SHORTLIST = { type: 'show-shortlist', after: 1 };

test.each([
  ['the first vote', { stage: 'first-vote', film: film(null) }, SHORTLIST, stage('talk')],
  ['the first scene', { stage: 'first-vote', film: film(1) }, shot(null), shot(2)],
  ['the scene before the move', { stage: 'first-vote', film: film(2) }, shot(1), shot(null)],
  ['a first vote without a film', { stage: 'first-vote', film: null }, SHORTLIST, stage('talk')],
  ['the talk', { stage: 'talk', previous: 'first-vote', film: null }, stage('first-vote'), stage('second-vote')],
  [
    'the answer',
    { stage: 'revealed', previous: 'second-vote', film: film(null, AFTER) },
    stage('second-vote'),
    undefined,
  ],
  ['the move', { stage: 'revealed', film: film(0, AFTER) }, shot(null), shot(1)],
  ['the charge', { stage: 'revealed', film: film(1, AFTER) }, shot(0), shot(null)],
])('Back and Next go to the discussion’s stages before and after %s', (_name, discussion, back, next) => {
  const at = { step: {}, view: { discussion: { number: 1, ...discussion } } } as never;
  expect([discuss.back?.(at)?.command, discuss.next?.(at)?.command]).toEqual([back, next]);
});

test('going Back from the revealed answer warns that students have already seen it', () => {
  const at = {
    step: {},
    view: { discussion: { number: 1, stage: 'revealed', previous: 'second-vote', film: null } },
  } as never;
  expect(discuss.back?.(at)?.warning).toContain('Students have seen the answer');
});

test('a discussion of a concept is named after it, and has no shortlist to go Back to', () => {
  const step = { kind: 'discuss', minutes: 5, concept: 'choosing' };
  expect(titleOf(step)).toBe(`Discussion: ${conceptWords('choosing')}`);
  expect(discuss.back({ step, view: { discussion: { number: 1, stage: 'first-vote', film: null } } })).toBeNull();
});
