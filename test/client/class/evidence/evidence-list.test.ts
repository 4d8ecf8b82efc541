import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { cleanup, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import EvidenceList from '#client/class/evidence/EvidenceList.svelte';
import OwnMarks from '#client/class/marks/student/OwnMarks.svelte';
import { NO_WORK } from '#shared/class/evidence/evidence.ts';
import { ticketMarks } from '#shared/class/evidence/work-marks.ts';
import { keyOwnQuestion } from '#shared/class/base/questions.ts';
import { allConcepts } from '#shared/learning/questions/concepts.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { studentMarksView } from '#shared/wire/marks-view.ts';

afterEach(cleanup);

const item = (concept: string, source: object) => ({
  concept,
  outcome: 'wrong',
  graded: false,
  misconception: null,
  source: { kind: 'move', session: 'g', seq: 9, decision: 'move 3', stopped: false, ...source },
});
const held = {
  armies: 3,
  notebook: {},
  letters: [{ kind: 'promise', from: 'A2', n: 4, accepted: { n: 2, value: '07:00' } }],
};
const PROPOSAL = { seat: 'P1', rule: 'O3', command: { type: 'accept', to: ['A1'], n: 4, value: '06:00' }, held };

test.each([
  [{ warned: true }, 'despite the referee’s warning', 'Then sent'],
  [{ stopped: true }, 'this move wasn’t made', 'Not sent'],
  [{}, 'This move broke rule O3 “Use a reported time, not your own”', 'Then sent'],
])(
  'a move with %o shows the letters that the student had, and whether the move was sent',
  async (fate, words, caption) => {
    const { container } = render(EvidenceList, {
      evidence: [item('choosing', { ...PROPOSAL, ...fate })],
      isBare: true,
    });
    expect(await screen.findByText(caption)).toBeTruthy();
    for (const text of [words, '07:00']) expect(container.textContent).toContain(text);
    expect(screen.queryByRole('button', { name: 'Replay this moment' })).toBeNull();
  },
);

test('moves that aren’t graded are folded, under their score', () => {
  const { container } = render(EvidenceList, { evidence: [item('choosing', PROPOSAL), item('choosing', PROPOSAL)] });
  expect(container.textContent.trim()).toMatch(/^Not graded.*0 of 2 right$/s);
});

const answer = (concept, source) => ({ concept, outcome: 'wrong', graded: true, misconception: null, source });
const said = (element) => [...element.querySelectorAll('summary b')].map((one) => one.textContent.trim());

test.each(allConcepts(ALL_PROTOCOLS))(
  'a question on %s shows the wrong answer and the right one, folded',
  async (concept) => {
    const question = generateQuestion(ALL_PROTOCOLS, concept, 'seed');
    const { id: option } = question.options.find(({ id }) => id !== question.key);
    const { container } = render(EvidenceList, {
      evidence: [answer(concept, { kind: 'question', answered: { question, option } })],
    });
    await waitFor(() => expect(new Set(said(container).filter((words) => !/^(Option \d)?$/.test(words))).size).toBe(2));
  },
);

test('votes and instructor’s questions show the given and right answers, and an option without text is numbered', () => {
  const question = keyOwnQuestion(PROTOCOLS[0].outline, {
    text: 'How many?',
    options: ['<b>one', 'two', ''],
    answer: 1,
  });
  const evidence = [
    answer(null, { kind: 'vote', answered: { question, option: 'a' } }),
    ...['b', 'c'].map((option) => answer(null, { kind: 'question', answered: { question, option }, own: 0 })),
  ];
  const { container } = render(EvidenceList, { evidence });
  expect([...container.querySelectorAll('details')].map(said)).toEqual([
    ['<b>one', 'two'],
    ['two'],
    ['Option 3', 'two'],
  ]);
});

test.each([
  ['is-chosen', 'unknown', /chosen.*Answered: .*tell/is],
  ['is-open', 'yes', /Answered: Certainly still in the running/],
  ['two-generals', 'never', /Answered: .*n/],
])(
  'the evidence for a question about the student’s own game (%s) shows the answer that they gave',
  async (topic, option, words) => {
    const source = { kind: 'question', topic, seed: 'g 1', option };
    const work = { activities: {}, evidence: [{ concept: 'knowing', right: false, helped: false, source }] };
    const portfolio = new Map([['assignment 1', new Map([['p1', work]])]]);
    const state = { portfolio, assignments: [], worksheets: new Map(), games: [] };
    const { evidence } = studentMarksView(PROTOCOLS, state, { assignment: 1 }, 'p1');
    const { container } = render(EvidenceList, { evidence });
    await waitFor(() => expect(container.textContent).toMatch(words));
  },
);

test('a move that an earlier release stored as stopped is described as “objected to”', () => {
  render(EvidenceList, {
    evidence: [item('choosing', { ...PROPOSAL, stopped: true, held: undefined })],
    isBare: true,
  });
  expect(screen.getByText(/The referee objected to this move/)).toBeTruthy();
});

test('a move of two-phase commit shows the letter that it answered, and the notebook', async () => {
  const source = {
    seat: 'A1',
    rule: 'T6',
    letter: { id: 'L1', from: 'P1', to: 'A1', kind: 'prepare' },
    command: { type: 'answer', re: 'L1', entry: {}, reply: { kind: 'yes' } },
    held: { armies: 2, notebook: { state: 'working' }, letters: [] },
  };
  const { container } = render(EvidenceList, { evidence: [item('recovery', source)], isBare: true });
  await screen.findByText('Then sent');
  expect(container.querySelector('.position')?.textContent).toMatch(/prepare.*working.*yes/s);
});

test.each([
  [0, /you haven’t finished one/],
  [8, /^Incomplete/],
])('a student without answers in a ticket of %i questions is told why they have no mark', (size, words) => {
  render(OwnMarks, {
    work: { marks: { ...ticketMarks(PROTOCOLS, NO_WORK, size), weakest: [] }, evidence: [], activities: [], sums: [] },
  });
  expect(screen.getByText(words)).toBeTruthy();
});

test.each([
  ['unfinished', /cut short before you finished it/],
  ['unticked', /chose not to count/],
])('a student whose ticket is %s is told why it gives no mark', (uncounted, words) => {
  render(OwnMarks, {
    work: {
      marks: { ...ticketMarks(PROTOCOLS, NO_WORK, 0), weakest: [], uncounted },
      evidence: [],
      activities: [],
      sums: [],
    },
  });
  expect(screen.getByText(words)).toBeTruthy();
});
