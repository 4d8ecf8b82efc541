/** Every question lists what its seat has seen, and its options are stamps. */
import { cleanup, render, screen } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
import { allConcepts } from '#shared/learning/questions/concepts.ts';
import { generateQuestion, type Question } from '#shared/learning/questions/question.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import InCast from '../../support/InCast.svelte';

afterEach(cleanup);

const QUESTIONS = allConcepts(PROTOCOLS).flatMap((concept) =>
  Array.from({ length: 60 }, (_, seed) => generateQuestion(PROTOCOLS, concept, String(seed))),
);
const formOf = ({ position, prompt }: Question): string => `${'history' in position ? '2PC' : 'Paxos'} ${prompt.form}`;
const FORMS = new Map(
  [...new Set(QUESTIONS.map(formOf))].map((form) => [form, QUESTIONS.filter((one) => formOf(one) === form)]),
);

const all = (selector: string, root: ParentNode = document): readonly Element[] => [...root.querySelectorAll(selector)];
const textOf = (element: Element): string => element.textContent.replaceAll(/\s+/g, ' ').trim();
const show = (question: Question) => render(QuestionCard, { question, answer: null, onanswer: () => undefined });

function received({ position }: Question): readonly { from: string; kind: string; n?: number }[] {
  if ('history' in position) return position.history.filter(({ type }) => type === 'received');
  return position.letters.filter(({ to }) => to === position.seat);
}

test('the sample covers all 30 forms of question that need no game', () => {
  expect(FORMS.size).toBe(30);
});

test.each([...FORMS])('%s: everyone sees every received letter in order, and no table yet', (_form, questions) => {
  for (const question of questions.slice(0, 3)) {
    show(question);
    const letters = received(question).map(({ kind, n }) => expect.stringContaining(n ? `#${n}` : kind));
    expect(all('.position li.received, .papers article').map(textOf)).toEqual(letters);
    expect(all('table, .position .hidden li, .position ol.hidden')).toEqual([]);
    expect(all('.papers section')).toHaveLength(question.position.notebook === null ? 0 : 1);
    expect(all('.stamp').map((stamp) => stamp.getAttribute('data-option'))).toEqual(
      question.options.map(({ id }) => id),
    );
    cleanup();
  }
});

test('the table of rounds appears once a question is answered', async () => {
  const [question] = FORMS.get('Paxos promises-needed');
  render(QuestionCard, { question, answer: question.key, onanswer: () => undefined });
  expect(await screen.findAllByRole('table')).toHaveLength(1);
});

test('a general’s question shows the open letter, and each option as a button with the resulting notebook', () => {
  const [question] = FORMS.get('Paxos answer-accept');
  show(question);
  const [{ n, value }] = question.position.letters;
  expect(all('.papers article').map(textOf)).toEqual([expect.stringContaining(`accept #${n}: attack at ${value}?`)]);
  expect(all('.stamp .words b').map(textOf).toSorted()).toEqual(['Accept', 'Accept', 'Refuse', 'Refuse']);
  expect(all('.stamp dl')).toHaveLength(4);
  const name = new RegExp(
    `^Accept Your notebook.* promised #${question.position.notebook.promised} accepted .*#${n}\\s${value}$`,
  );
  expect(screen.getByRole('button', { name })).toBeTruthy();
});

test('a raid is listed in the question’s history, and the letters before it are struck out', () => {
  const question = FORMS.get('2PC officer-may').find(({ position: { history } }) => {
    return history.some(({ type }) => type === 'raid') && history.at(-1).type === 'received';
  });
  show(question);
  const raid = question.position.history.findIndex(({ type }) => type === 'raid');
  expect(textOf(all('.position ol .face')[raid])).toBe('You are raided and forget all this');
  expect(all('.position ol .struck')).toHaveLength(raid - 1);
});

test.each([true, false])(
  'a question shows players’ names only if it comes from their own game (own game: %s)',
  (own) => {
    const [question] = FORMS.get('Paxos promises-needed');
    const props = { question, own, answer: null, onanswer: () => undefined };
    render(InCast, { names: new Map([['A1', 'Ann']]), Component: QuestionCard, props });
    expect(document.body.textContent.includes('Ann')).toBe(own);
  },
);
