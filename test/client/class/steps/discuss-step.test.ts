import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { info as discuss } from '../../../../client/class/steps/discuss.svelte';
import VoteNotes from '../../../../client/class/steps/discuss/VoteNotes.svelte';
import { generateQuestion } from '../../../../shared/learning/questions/question.ts';
import { PROTOCOLS } from '../../../../shared/protocols/registry.ts';

afterEach(cleanup);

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

test.each([
  [4, true],
  [3, false],
])('with %i of five students right, suggesting to reveal at once is %s', async (right, isSuggested) => {
  const question = generateQuestion(PROTOCOLS, 'choosing', 'seed');
  const students = ['a', 'b', 'c', 'd', 'e'].map((name) => ({ student: name, name, is: 'here' }));
  const votes = students.slice(0, right).map(({ student }) => ({ student, first: question.key, second: null }));
  const notes = { number: 1, question, origin: null, votes };
  const model = { teach: vi.fn(), request: () => Promise.resolve({ ok: true, notes }) };
  const discussion = { number: 1, stage: 'first-vote', question, film: null, voted: { first: right, second: 0 } };
  render(VoteNotes, { model, view: { students, agenda: { steps: [], at: 0 } }, discussion });
  await screen.findByText(/^The answer is/);
  expect(screen.queryByText(/^Nearly everybody is right/) !== null).toBe(isSuggested);
  await fireEvent.click(screen.getByRole('button', { name: 'Reveal now' }));
  expect(model.teach).toHaveBeenCalledWith({ ...stage('revealed'), skip: true });
});
