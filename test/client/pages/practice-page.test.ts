/** The Practice page, and the card that asks a question. */
import { cleanup, fireEvent, render, screen, within, paxos } from '../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { startRouter } from '#client/platform/browser/navigation.ts';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { PAGES } from '#client/pages/pages.ts';
import PracticePage from '#client/pages/PracticePage.svelte';
import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
import { nextSet, masteryByConcept } from '#client/learning/practice/standing.ts';
import type { Concept } from '#shared/protocols/paxos/questions/concepts.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import type { Question } from '#shared/protocols/paxos/questions/question.ts';
import { protocolOfTopic } from '#shared/learning/questions/concepts.ts';
import { ALL_PROTOCOLS as PROTOCOLS } from '#shared/protocols/registry.ts';

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
  progress.clear();
});
afterEach(() => {
  cleanup();
  history.replaceState(null, '', '/');
});

const options = (): readonly HTMLElement[] =>
  within(screen.getByRole('list', { name: 'Answers' })).getAllByRole('button');
const press = (name: string | RegExp): Promise<boolean> => fireEvent.click(screen.getByRole('button', { name }));

function firstQuestion(concept: Concept, fits: (question: Question) => boolean): Question {
  for (let seed = 0; ; seed += 1) {
    const question = generateQuestion(concept, String(seed));
    if (fits(question)) return question;
  }
}

describe('a question card', () => {
  const question = firstQuestion('knowing', ({ prompt, key }) => prompt.form === 'has-accepted' && key === 'unknown');

  test('styles all options alike, and explains nothing before an answer', async () => {
    const onanswer = vi.fn<(id: string) => void>();
    render(QuestionCard, { question, answer: null, onanswer });
    expect(new Set(options().map(({ className }) => className)).size).toBe(1);
    expect(screen.getByRole('status').textContent).toBe('');
    expect(screen.queryByRole('table')).toBeNull();
    await press('No');
    expect(onanswer.mock.calls).toEqual([['no']]);
  });

  test('after a wrong answer, shows the right one and the two games that look the same, and locks the options', async () => {
    const onanswer = vi.fn<(id: string) => void>();
    render(QuestionCard, { question, answer: 'no', onanswer });
    const { textContent } = screen.getByRole('status');
    expect(textContent).toMatch(/^Not quite\. The right answer is ticked\. I can’t tell/);
    expect(await screen.findAllByRole('table')).toHaveLength(2);
    await press('Yes');
    expect(onanswer).not.toHaveBeenCalled();
  });

  test('after “I can’t tell”, shows a game for each possibility', async () => {
    render(QuestionCard, { question, answer: 'unknown', onanswer: () => undefined });
    expect(await screen.findAllByRole('table')).toHaveLength(2);
  });

  test('lists a letter that arrived twice both times', () => {
    const copied = firstQuestion('unreliable', ({ position: { letters } }) => new Set(letters).size < letters.length);
    render(QuestionCard, { question: copied, answer: null, onanswer: () => undefined });
    const promises = copied.position.letters.filter(({ kind }) => kind === 'promise');
    expect(screen.getAllByText(/^promise #/, { selector: 'b' })).toHaveLength(promises.length);
  });
});

describe('the next set of practice questions', () => {
  const next = (): readonly Concept[] => nextSet(masteryByConcept(paxos.outline, progress.kept));

  test('starts with broken rules and wrong answers, and goes on to untried concepts', () => {
    progress.answered('majorities', true);
    progress.answered('knowing', false);
    progress.note({ lesson: 'duel', session: 'g1', reached: 0, goals: 1, broken: ['G4', 'G5'], stopped: null });
    expect(next()).toEqual(['reporting', 'knowing', 'reporting', 'knowing', 'promising']);
  });

  test('leaves out a weak concept after three right answers in a row', () => {
    for (const right of [false, true, true]) progress.answered('majorities', right);
    expect(next()).toContain('majorities');
    progress.answered('majorities', true);
    expect(next()).not.toContain('majorities');
  });
});

describe('the Practice page', () => {
  function open(address: string): void {
    history.replaceState(null, '', address);
    startRouter(PAGES);
    render(PracticePage);
  }

  test('asks five questions on the concept in the URL, and then shows the score and the concept’s recent results', async () => {
    open('/practice?concept=chosen');
    await screen.findByRole('list', { name: 'Answers' });
    let right = 0;
    for (const number of [1, 2, 3, 4, 5]) {
      expect(screen.getByText(`Question ${number} of 5 · When a time is chosen`)).toBeTruthy();
      expect(document.activeElement).toBe(screen.getByRole('heading', { level: 1 }));
      await fireEvent.click(options()[0] ?? document.body);
      if (screen.queryByText('Correct.') !== null) right += 1;
      await press(number < 5 ? 'Next question' : 'See results');
    }
    expect(screen.getByText(`You got ${right} of 5 right.`)).toBeTruthy();
    expect(screen.getByRole('button', { name: /When a time is chosen/ }).textContent).toContain(
      `${right} of the last 5`,
    );
  });

  /** A reload destroys no component, so the tab's storage stays as it was. */
  function reload(): void {
    const stored = Object.entries(sessionStorage);
    cleanup();
    for (const [key, value] of stored) sessionStorage.setItem(key, value);
    render(PracticePage);
  }

  test.each(['/practice', '/practice?concept=chosen', '/practice?track=raft'])(
    'at %s, a reload keeps the question, its answer and the score, and counts no answer twice',
    async (address) => {
      const shown = async (): Promise<unknown> => {
        await screen.findByRole('list', { name: 'Answers' });
        const position = screen.getByText(/^Question \d of 5/);
        const next = screen.queryByRole('button', { name: /^(Next question|See results)$/ });
        return [position, ...options(), next].map((element) => element?.textContent);
      };
      open(address);
      if (!address.includes('concept')) await press('Start 5 questions');
      for (const number of [1, 2, 3, 4, 5]) {
        const asked = await shown();
        reload();
        expect(await shown()).toEqual(asked);
        await fireEvent.click(options()[0]);
        const answered = await shown();
        reload();
        expect(await shown()).toEqual(answered);
        await press(number < 5 ? 'Next question' : 'See results');
      }
      const { textContent: score } = screen.getByText(/^You got \d of 5 right/);
      reload();
      await screen.findByText(score);
      expect(Object.values(progress.kept.concepts).reduce((sum, { asked }) => sum + asked, 0)).toBe(5);
    },
  );

  test('a link to another concept begins a new set, although one is unfinished', async () => {
    open('/practice?concept=chosen');
    await screen.findByRole('list', { name: 'Answers' });
    cleanup();
    open('/practice?concept=promising');
    await screen.findByText('Question 1 of 5 · Promising');
  });

  test.each(['{', '{"set":7}', '{"set":{"search":"","protocol":"paxos","drawn":[{"concept":"gone"}]}}'])(
    'opens as usual if the stored set is damaged: %s',
    async (stored) => {
      sessionStorage.setItem('place:practice', stored);
      open('/practice');
      await press('Start 5 questions');
      await screen.findByText(/^Question 1 of 5/);
    },
  );

  test('names the track that the address asks for, and lists it first', () => {
    open('/practice?track=raft');
    expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Practice: Raft');
    expect(screen.getAllByRole('heading', { level: 3 })[0].textContent).toBe('Raft');
  });

  test('ignores an unknown concept, and records nothing for a set that is stopped at once', async () => {
    open('/practice?concept=nonsense');
    await press(/Promising/);
    expect(await screen.findByText('Question 1 of 5 · Promising')).toBeTruthy();
    await press('Stop');
    expect(screen.getAllByText('not tried')).toHaveLength(19);
  });

  test.each([
    ['Start 5 questions', 'paxos'],
    ['Two-phase commit: 5 mixed questions', 'two-phase-commit'],
  ])('“%s” asks only about %s, and so does the next set', async (name, protocol) => {
    progress.answered('chosen', false);
    progress.answered('blocking', false);
    const answered = vi.spyOn(progress, 'answered');
    open('/practice');
    for (const start of [name, '5 more questions']) {
      await press(start);
      await screen.findByRole('list', { name: 'Answers' });
      for (const number of [1, 2, 3, 4, 5]) {
        await fireEvent.click(options()[0] ?? document.body);
        await press(number < 5 ? 'Next question' : 'See results');
      }
    }
    expect(answered.mock.calls.map(([concept]) => protocolOfTopic(PROTOCOLS, concept).outline.id)).toEqual(
      Array(10).fill(protocol),
    );
  });
});
