import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import * as v from 'valibot';
import { afterEach, expect, test } from 'vitest';
import EvidenceList from '#client/class/evidence/EvidenceList.svelte';
import OwnMarks from '#client/class/marks/student/OwnMarks.svelte';
import OwnResults from '#client/class/marks/results/OwnResults.svelte';
import { BLANK_QUESTION } from '#client/learning/questions/question-draft.ts';
import QuestionForm from '#client/learning/questions/QuestionForm.svelte';
import { splitText } from '#client/learning/questions/words.ts';
import { agendaFormFaultWords, agendaFaultWords } from '#client/ui/words/agenda-faults.ts';
import { faultInAgenda } from '#shared/class/material/agenda-file.ts';
import { keyOwnQuestion, type OwnQuestion } from '#shared/class/base/questions.ts';
import { NO_WORK } from '#shared/class/evidence/evidence.ts';
import { ticketMarks } from '#shared/class/evidence/work-marks.ts';
import { ownQuestionSchema } from '#shared/class/meetings/steps/step-rules.ts';

afterEach(cleanup);

const QUESTION: OwnQuestion = { text: 'How many?', options: ['one', 'two', 'three', 'four'], answer: 2 };

function formFor(question: OwnQuestion): { question: OwnQuestion } {
  const draft = { question };
  const onchange = (changed: OwnQuestion): void => {
    draft.question = changed;
    void rerender({ question: changed });
  };
  const { rerender } = render(QuestionForm, { question, of: {}, onchange });
  return draft;
}

const type = (label: string | RegExp, value: string) =>
  fireEvent.input(screen.getByLabelText(label), { target: { value } });
const press = (label: string) => fireEvent.click(screen.getByLabelText(label));
const faults = () => screen.queryAllByRole('alert').map(({ textContent }) => textContent);

test('a new question shows validation errors once the form loses focus, and passes the schema when they are fixed', async () => {
  const draft = formFor(BLANK_QUESTION);
  expect(faults()).toEqual([]);
  await fireEvent.focusOut(screen.getByLabelText(/^Question/), { relatedTarget: document.body });
  expect(faults()).toHaveLength(4);
  await type(/^Question/, 'Is it safe?');
  await type('Option A', 'Yes');
  await type('Option B', ' Yes ');
  expect(faults()).toEqual(['This option repeats an earlier one.', 'Select the right answer.']);
  await type('Option B', 'n'.repeat(201));
  expect(faults()[0]).toContain('200');
  await type('Option B', 'No');
  expect(v.is(ownQuestionSchema(PROTOCOLS), draft.question)).toBe(false);
  await press('B is the right answer');
  for (const value of ['majorities', '']) await fireEvent.change(screen.getByRole('combobox'), { target: { value } });
  expect(faults()).toEqual([]);
  expect(v.parse(ownQuestionSchema(PROTOCOLS), draft.question)).toEqual({
    rich: true,
    text: 'Is it safe?',
    options: ['Yes', 'No'],
    answer: 1,
  });
});

test('a missing right answer is flagged in the form, and only the error for a file explains how options are numbered', () => {
  const question = { ...QUESTION, answer: BLANK_QUESTION.answer };
  formFor(question);
  expect(screen.getByRole('radiogroup').getAttribute('aria-invalid')).toBe('true');
  const fault = faultInAgenda(PROTOCOLS, [{ kind: 'ticket', minutes: 5, questions: [question] }], 'paxos', []);
  expect(agendaFormFaultWords(fault)).toBe('Step 1 › question 1: Select the right answer.');
  expect(agendaFaultWords(fault)).toMatch(/“answer”.*counting from 0/);
});

test('removing a wrong option keeps the right answer selected, and removing the right one leaves none selected', async () => {
  const draft = formFor(QUESTION);
  await press('Remove option A');
  expect(draft.question.options[draft.question.answer]).toBe('three');
  await press('Remove option B');
  expect(screen.queryByRole('radio', { checked: true })).toBeNull();
  expect(faults()).toEqual(['Select the right answer.']);
});

test.each([
  ['Is 3 > 2?', 'Is 3 > 2?', ''],
  ['What is printed?\n```\nx\n```', 'What is printed?', '```\nx\n```'],
  ['Read this.\n\n- one', 'Read this.', '- one'],
  ['Is `n` new?', '', 'Is `n` new?'],
  ['1. one', '', '1. one'],
  ['Title\n=====', '', 'Title\n====='],
])('a question’s first paragraph becomes its heading only if it is plain text: %j', (text, lead, rest) => {
  expect(splitText({ text })).toEqual({ lead, rest });
});

test('evidence shows what was asked and answered, with markup as text', async () => {
  const markup = '<img src=x>';
  const question = keyOwnQuestion(paxos.outline, {
    text: `${markup} \`n\``,
    options: [markup, 'no'],
    answer: 1,
    explanation: markup,
  });
  const source = { kind: 'question', answered: { question, option: 'a' } };
  const evidence = [{ concept: null, outcome: 'wrong', graded: true, misconception: null, source }];
  const { container } = render(EvidenceList, { evidence });
  expect((await screen.findByText('n')).tagName).toBe('CODE');
  expect(screen.getByRole('button', { name: `A ${markup} (your answer)` })).toBeTruthy();
  expect(screen.getByRole('button', { name: 'B no (right answer)' })).toBeTruthy();
  expect(container.querySelector('img')).toBeNull();
});

test('a student’s graded questions add up to their mark, and the rest of their answers are listed apart', () => {
  const one = (concept: string | null, outcome: string, graded: boolean) => ({ concept, outcome, graded, source: {} });
  const rows = (evidence: readonly object[], answered: number) => {
    cleanup();
    const marks = {
      ...ticketMarks(PROTOCOLS, NO_WORK, 4),
      weakest: [],
      graded: { size: 4, answered, right: Math.min(answered, 2) },
    };
    const { container } = render(OwnMarks, { work: { marks, evidence, activities: [], sums: [] } });
    return [...container.querySelectorAll('h2, summary')].slice(1).map(({ textContent }) => textContent.trim());
  };
  const ticket = [one(null, 'right', true), one('promising', 'right', true), one('promising', 'wrong', true)];
  const skipped = one('promising', 'unanswered', false);
  expect(rows([...ticket, skipped, one('promising', 'right', false), one(null, 'wrong', false)], 3)).toEqual([
    'Graded questions 2 of 4 right, 1 not answered',
    'Not graded 1 of 2 right',
  ]);
  expect(rows([skipped, one('promising', 'unanswered', true)], 0)).toEqual([]);
});

test('the results count the right answers to each question', () => {
  const own = [{ question: keyOwnQuestion(paxos.outline, QUESTION), tally: { a: 1, c: 3 } }];
  render(OwnResults, {
    model: { may: () => true },
    ticket: { students: 5, finished: 4, fixed: true, own, revisit: [] },
  });
  expect(screen.getByText('3 of 4 right')).toBeTruthy();
});
