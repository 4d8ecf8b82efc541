import { expect, test } from 'vitest';
import { info as discuss } from '../../../../client/class/steps/discuss.svelte';

const shot = (index: number | null) => ({ type: 'show-shot', discussion: 1, shot: index });
const stage = (name: string) => ({ type: 'advance-discussion', discussion: 1, stage: name });
const film = (index: number | null) => ({ shots: [0, 1], shot: index });
const SHORTLIST = { type: 'show-shortlist', after: 1 };

test.each([
  ['the first scene', { stage: 'first-vote', film: film(0) }, SHORTLIST, shot(1)],
  ['the scene before the move', { stage: 'first-vote', film: film(1) }, shot(0), shot(null)],
  ['the first vote', { stage: 'first-vote', film: film(null) }, shot(1), stage('talk')],
  ['a first vote without a film', { stage: 'first-vote', film: null }, SHORTLIST, stage('talk')],
  ['the talk', { stage: 'talk', previous: 'first-vote', film: null }, stage('first-vote'), stage('second-vote')],
  ['the answer', { stage: 'revealed', previous: 'second-vote', film: film(null) }, stage('second-vote'), shot(0)],
  ['the move', { stage: 'revealed', film: film(0) }, shot(null), shot(1)],
  ['the charge', { stage: 'revealed', film: film(1) }, shot(0), undefined],
])('Back and Next lead to the neighbours of %s', (_name, discussion, back, next) => {
  const at = { view: { discussion: { number: 1, ...discussion } } } as never;
  expect([discuss.back?.(at)?.command, discuss.next?.(at)?.command]).toEqual([back, next]);
});

test('Back from the answer says that students have seen it', () => {
  const at = { view: { discussion: { number: 1, stage: 'revealed', previous: 'second-vote', film: null } } } as never;
  expect(discuss.back?.(at)?.warning).toContain('Students have seen the answer');
});
