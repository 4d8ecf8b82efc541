import { paxos } from '#shared/protocols/paxos/index.ts';
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import OwnTerm from '#client/class/marks/student/OwnTerm.svelte';
import { keyOwnQuestion } from '#shared/class/base/questions.ts';
import type { Gradebook } from '#shared/class/marks/gradebook.ts';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import type { StudentView } from '#shared/wire/class-view.ts';
import { studentDiscussion, studentView } from '../../support/classes.ts';
import { inView } from '../../support/stand-ins.ts';
import { answersSum } from '#shared/class/evidence/mark-sums.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const task = { kind: 'puzzles', puzzles: [] } as const;
const computed = { understanding: 40, participation: 100 };
const gradebook: Gradebook = {
  gradeBy: 'understanding',
  staleIn: null,
  columns: [
    { kind: 'meeting', id: 'meeting_1', meeting: 1, began: null },
    { kind: 'meeting', id: 'meeting_2', meeting: 2, began: null },
    { kind: 'homework', id: 'homework_1', assignment: 1, title: 'Week 1', what: { task }, until: 0 },
  ],
  rows: [
    {
      record: 'r1',
      name: 'Ann',
      id: null,
      email: null,
      username: null,
      aliases: [],
      merged: [],
      marks: [{ ...computed, understanding: 80 }, null, null],
      adjusted: {
        meeting_1: { adjustment: { understanding: 80, note: 'Your phone died' }, computed },
        homework_1: { adjustment: { until: Date.UTC(2040, 5, 15) }, computed: null },
      },
      pending: ['homework_1'],
    },
  ],
};

const FINE = { ok: true, standings: {}, mistakes: {} };

async function show(rest: Partial<StudentView> = {}, book = gradebook) {
  const request = vi.fn().mockResolvedValue({ ...FINE, gradebook: book, evidence: [] });
  const view = studentView({ homework: [{ assignment: 1, title: 'Week 1', until: null, task }], ...rest });
  const { rerender } = render(OwnTerm, { model: { request }, view });
  const entries = await screen.findAllByRole('listitem');
  const [fold] = screen.getAllByRole<HTMLDetailsElement>('group');
  fold.open = true;
  await fireEvent(fold, new Event('toggle'));
  return { request, entries, view, rerender };
}

test('a student sees overrides beside the computed mark, absences, their own deadline and the average', async () => {
  const { request, entries } = await show();
  expect(screen.getByText('Average').parentElement?.textContent).toMatch(/40\s*\/ 100/);
  expect(entries.map((one) => one.textContent)).toEqual([
    expect.stringMatching(/80.*changed it from 40 to 80.*Your phone died/s),
    expect.stringMatching(/Absent.*counts as 0/s),
    expect.stringMatching(/Your extended deadline: .*2040/),
  ]);
  expect(within(entries[2] ?? document.body).getByRole('link')).toHaveProperty('text', 'Open homework');
  expect(request).toHaveBeenCalledWith('evidence', { scope: { meeting: 1 }, who: 'r1' });
});

test('a mark comes with its sum as soon as it is in view, and the work of those further down isn’t fetched', async () => {
  inView(1);
  const sums = [answersSum({ asked: 5, right: 2, wrong: 0 }, false)];
  const request = vi.fn().mockResolvedValue({ ...FINE, gradebook, evidence: [], sums });
  render(OwnTerm, { model: { request }, view: studentView() });
  await screen.findByText('2 ÷ 5 = 40%');
  expect(request.mock.calls.map(([name]) => name)).toEqual(['ownTerm', 'evidence']);
});

test('explanations stay hidden while the class is being asked a question', async () => {
  await show({ discussion: studentDiscussion(generateQuestion('progress', 'a seed')) });
  expect(screen.getByText(/once the class has finished/)).toBeTruthy();
  expect(screen.queryByText('There are no answers or moves to show.')).toBeNull();
});

test('a corrected answer key is announced to the student, and refreshes their marks and the answers on screen', async () => {
  const { request, view, rerender } = await show();
  expect(screen.queryByText(/corrected/)).toBeNull();
  const question = {
    ...keyOwnQuestion(paxos.outline, { text: 'How many?', options: ['one', 'two'], answer: 1 }),
    corrections: 1,
  };
  const source = { kind: 'question', answered: { question, option: 'b' }, own: 0 };
  request.mockResolvedValue({
    ...FINE,
    gradebook: {
      ...gradebook,
      rows: gradebook.rows.map((row) => ({
        ...row,
        adjusted: {},
        marks: [{ ...computed, understanding: 57 }, null, null],
      })),
    },
    evidence: [{ concept: null, outcome: 'right', graded: true, misconception: null, source }],
  });
  await rerender({ view: { ...view, corrections: { 1: 1 } } });
  await screen.findByText('The answer key to this question has been corrected.');
  expect(screen.getAllByRole('listitem')[0]?.textContent).toMatch(/57.*Your instructor corrected an answer key/s);
});

const withRow = (changes) => ({ ...gradebook, rows: [{ ...gradebook.rows[0], ...changes }] });

test('a new stamp refreshes the marks and an open detail, which stays on screen meanwhile', async () => {
  const { request, view, rerender } = await show();
  const detail = await screen.findByText('There are no answers or moves to show.');
  request.mockClear();
  await rerender({ view: { ...view, waiting: 5 } });
  expect(request).not.toHaveBeenCalled();

  const adjusted = { meeting_1: { adjustment: { understanding: 93 }, computed } };
  request.mockResolvedValue({ ...FINE, gradebook: withRow({ adjusted }), evidence: [] });
  await rerender({ view: { ...view, termStamp: 'new' } });
  await screen.findByText('93');
  expect(request.mock.calls.map(([name]) => name)).toEqual(['ownTerm', 'evidence']);
  expect(detail.isConnected).toBe(true);
});

test('homework turns missing, and loses its button, when its deadline passes', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  const { request, entries } = await show({}, { ...gradebook, staleIn: 3_600_000 });
  request.mockResolvedValue({ ...FINE, gradebook: withRow({ pending: [] }), evidence: [] });
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect(entries[2].textContent).toMatch('Missing');
  expect(screen.queryByRole('link')).toBeNull();
});

const EXTENDED = Date.UTC(2040, 5, 15);
const LATER = Date.UTC(2041, 5, 15);

test.each([
  ['is due later for the class', { until: LATER, open: true }, LATER, /Deadline: .*2041/],
  ['was closed by hand before a later deadline', { until: LATER }, EXTENDED, /Your extended deadline: .*2040/],
  ['is open without a deadline', { until: null, open: true }, null, /^(?!.*deadline)/is],
])('a student with an extension sees the deadline that applies if the homework %s', async (_, terms, until, words) => {
  const columns = gradebook.columns.with(2, { ...gradebook.columns[2], ...terms });
  const { entries } = await show(
    { homework: [{ assignment: 1, title: null, until, task }] },
    { ...gradebook, columns },
  );
  expect(entries[2].textContent).toMatch(words);
});

const question = generateQuestion('accepting', 'a seed');
const [[option, misconception]] = Object.entries(question.explanation.misconceptions);
const STANDINGS = {
  standings: {
    promising: { standing: 'understood', right: 3, missed: 15, uncleared: 0, mastered: true },
    choosing: { standing: 'too-little', right: 1, missed: 0, uncleared: 0 },
    reporting: { standing: 'needs-work', uncleared: 2, rule: 'G4', missedIn: { meeting: 1 } },
    accepting: { standing: 'needs-work', uncleared: 5, misconception, missedIn: { assignment: 1 } },
  },
  mistakes: {
    accepting: { concept: 'accepting', outcome: 'wrong', source: { kind: 'question', answered: { question, option } } },
  },
};

async function showStandings(rest: Partial<StudentView> = {}) {
  const request = vi.fn().mockResolvedValue({ ...FINE, ...STANDINGS, gradebook, evidence: [] });
  render(OwnTerm, { model: { request }, view: studentView(rest) });
  return within(await screen.findByRole('region', { name: 'Where you stand' }));
}

test('a student sees each concept that they have met, the worst first, with what they got wrong and no count', async () => {
  const region = await showStandings();
  const under = (name: string) =>
    within(region.getByRole('list', { name }))
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent.trim());
  expect(under('Needs work')).toEqual([
    expect.stringMatching(/^Accepting.*You seem to believe that .*Your answer · Homework 1$/s),
    expect.stringMatching(/^Reporting.*You broke the rule/s),
  ]);
  expect(under('Too little evidence')).toEqual([expect.stringContaining('Picking the time')]);
  expect(under('Understood')).toEqual(['Promising']);

  const mistake = region.getByRole<HTMLDetailsElement>('group');
  mistake.open = true;
  await fireEvent(mistake, new Event('toggle'));
  expect(await region.findByRole('button', { name: /\(your answer\)/ })).toBeTruthy();
});

test('one press practises a concept, in unfinished homework if there is some', async () => {
  const on = (assignment: number, concept: string) => ({
    assignment,
    task: { kind: 'questions', concepts: [concept] },
  });
  const region = await showStandings({ homework: [{ ...on(1, 'accepting'), finished: true }, on(2, 'reporting')] });
  expect(region.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual([
    '/practice?concept=accepting',
    expect.stringMatching(/^\/class\/\w+\/assignment\/2$/),
    '/practice?concept=choosing',
  ]);
});

test('a student’s mistakes and practice stay hidden while the class is being asked a question', async () => {
  const region = await showStandings({ discussion: studentDiscussion(question) });
  expect(region.getByText('Accepting')).toBeTruthy();
  expect(region.queryByText(/You seem to believe|Your answer|Practise/)).toBeNull();
});

test('a past meeting shows where the student stood then, on the concepts that it asked about', async () => {
  const { request, view, rerender } = await show();
  const source = { kind: 'question', answered: null };
  const evidence = [{ concept: 'reporting', outcome: 'wrong', graded: true, misconception: null, source }];
  const answers = { ownTerm: { ...FINE, gradebook: withRow({}) }, evidence: { ...FINE, ...STANDINGS, evidence } };
  request.mockImplementation((name) => Promise.resolve(answers[name]));
  await rerender({ view: { ...view, termStamp: 'new' } });
  const heading = await screen.findByText('Where you stood at the end of that week');
  expect(heading.nextElementSibling.textContent.trim()).toBe('Reporting · needs work');
});

test('a student whose uploaded marks are left out is told why, and sees no average', async () => {
  await show({}, { ...gradebook, partial: true });
  expect(screen.getByText(/^Uploaded marks, notes and your average appear once/)).toBeTruthy();
  expect(screen.queryByText('Average')).toBeNull();
});
