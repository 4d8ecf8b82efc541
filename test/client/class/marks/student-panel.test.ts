/** The panel beside the table of students: what one student believes, their marks, and what changes while it is open. */
import { cleanup, fireEvent, OFFERED_PROTOCOLS, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, describe, expect, test } from 'vitest';
import { optionSummary } from '#client/learning/questions/words.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { refused } from '#shared/wire/refusal.ts';
import { bookOf, meeting, pair, row } from '../../support/gradebook.ts';
import { press } from '../../support/sessions-board.ts';
import { CLASS, listedNames, openStudents, panelOf, STANDINGS, weak, wordsOf } from '../../support/students-tab.ts';

afterEach(cleanup);

const miss = (concept: string, source: object, misconception = null) => ({
  concept,
  outcome: 'wrong',
  graded: false,
  misconception,
  source,
});
const PROPOSAL = miss('choosing', {
  kind: 'move',
  session: 'g',
  seq: 9,
  decision: 'move 3',
  stopped: false,
  seat: 'P1',
  rule: 'O3',
  command: { type: 'accept', to: ['A1'], n: 4, value: '06:00' },
  held: {
    armies: 3,
    notebook: {},
    letters: [{ kind: 'promise', from: 'A2', n: 4, accepted: { n: 2, value: '07:00' } }],
  },
});
const question = generateQuestion(PROTOCOLS, 'promising', 'seed');
const option = question.options.find(({ id }) => id !== question.key).id;
const ANSWER = miss('promising', { kind: 'question', answered: { question, option } }, 'promise-is-final');

const studentWork = {
  week: 2,
  standings: STANDINGS['r-7002'],
  work: [{ scope: { meeting: 2 }, evidence: [PROPOSAL, ANSWER] }],
  history: [
    { meeting: 1, scope: { meeting: 1 }, outcomes: { choosing: [true, false], promising: [false] } },
    { meeting: 2, scope: { meeting: 2 }, outcomes: { choosing: [false] } },
  ],
};

const weeks = () => screen.getAllByRole('button', { name: /^Week/ }).map(wordsOf);

test('each need has its sentence, and the greatest has its weeks and a picture of the student’s move', async () => {
  await openStudents({ answers: { studentWork } });
  const panel = panelOf('Bob Lee');
  panel.getByText('Broke the rule “Use a reported time, not your own”.');
  panel.getByText(/^Seems to believe that .*promise/);
  await panel.findByText('Then sent');
  expect(weeks()).toEqual(['Week 1 ✓✕ 1 of 2 right', 'Week 2 ✕ 0 of 1 right']);
  expect(panel.queryByText('Answered:')).toBeNull();
});

test('a move is the picture of a belief only if it follows from that belief', async () => {
  const pictureFor = async (misconception) => {
    cleanup();
    await openStudents({
      answers: { studentWork },
      standings: { 'r-7002': { choosing: weak(3, { rule: 'O3', misconception }) } },
    });
    await screen.findAllByRole('button', { name: /^Week/ });
    return screen.queryByText(/wrote “accept #4/) !== null;
  };
  expect([await pictureFor('own-value'), await pictureFor('last-delivered')]).toEqual([true, false]);
});

test('a message to a student begins with what they believe and what they missed', async () => {
  const standings = { 'r-7004': { promising: weak(2, { misconception: 'promise-is-final' }) } };
  await openStudents({ standings });
  const body = () => new URL(panelOf('Di Ma').getByRole('link').getAttribute('href')).searchParams.get('body');
  await waitFor(() => expect(body()).toMatch(/“Promising”.*one promise rules out.*\r\nYou missed Meeting 1\./));
});

test('Assign practice says when the student already has some that is open', async () => {
  const practice = { assignment: 3, open: true, until: null, records: ['r-7002'], task: { kind: 'questions' } };
  await openStudents({ view: { assignments: [practice] } });
  panelOf('Bob Lee').getByText('Homework 3 is already open for 1 student.');
  await press(/^Cy Oz, Picking/);
  expect(screen.queryByText(/already open/)).toBeNull();
});

test('a cell opens its own concept, with a wrong answer beside the right one if there is no move', async () => {
  const { address } = await openStudents({ answers: { studentWork } });
  await press(/^Bob Lee, Promising/);
  const panel = panelOf('Bob Lee');
  const answers = (await panel.findByText('Answered:')).parentElement.querySelectorAll('dd');
  const expected = [option, question.key].map((id) => optionSummary(OFFERED_PROTOCOLS, question, id));
  expect([...answers].map(wordsOf)).toEqual(expected);
  expect([weeks(), address.student]).toEqual([['Week 1 ✕ 0 of 1 right'], 'r-7002']);
});

test('a week opens that week’s moves and answers on the concept', async () => {
  const { sent } = await openStudents({ answers: { studentWork } });
  await press(/^Week 1/);
  const dialog = screen.getByRole('dialog', { name: 'Bob Lee · Picking the time' });
  await within(dialog).findByText(/wrote “accept #4, 06:00”/);
  expect(sent('studentWork').at(-1)).toEqual({ record: 'r-7002', scope: { meeting: 1 } });
});

test.each([
  ['Ann Ray', 'r-7001', 'No concept needs work.'],
  ['Ed Ng', 'r-7005', /^There are no moves or answers yet/],
])('a link to %s, who has no need, says why and offers no practice', async (name, student, words) => {
  await openStudents({ at: { student } });
  panelOf(name).getByText(words);
  expect(screen.queryByRole('button', { name: 'Assign practice' })).toBeNull();
});

describe('“Assign practice”', () => {
  async function assign(standings, at = {}) {
    const { taught, sent } = await openStudents({ standings, at });
    await press('Assign practice');
    await fireEvent.click(await screen.findByRole('button', { name: 'Assign' }));
    await screen.findByText(/^Assigned/);
    expect(sent('standings').at(-1)).toEqual({ forPractice: true });
    return taught;
  }

  test('sets one student the concepts that they need, in the latest week and outside the average', async () => {
    const practice = ['choosing', 'promising'].map((concept) => ({ concept, records: ['r-7002'] }));
    expect(await assign(STANDINGS)).toMatchObject([{ type: 'assign', practice, meeting: 2, leftOut: true }]);
  });

  test('keeps to the protocol that the table shows', async () => {
    const taught = await assign({ 'r-7001': { choosing: weak(4), doubt: weak(2) } }, { filter: 'doubt' });
    expect(taught).toMatchObject([{ practice: [{ concept: 'doubt', records: ['r-7001'] }] }]);
  });

  test.each([
    [{ ok: true, standings: {}, week: 2 }, /^Practice would give away answers/],
    [refused('bad-token'), /Your access has expired/],
  ])('says why it can’t be done: %#', async (reply, words) => {
    const { request } = await openStudents();
    request.mockResolvedValueOnce(reply);
    await press('Assign practice');
    await screen.findByText(words);
    expect(screen.queryByRole('dialog')).toBeNull();
  });
});

test('the panel gives the average’s arithmetic, and attendance at the meetings of the student’s section', async () => {
  const lab = { kind: 'upload', id: 'upload_1', title: 'Lab', weight: 2.5 };
  const rows = [row('Ann', { section: 'A', id: '12', email: 'ann@x.edu', marks: [pair(60), null, pair(90.5)] })];
  const sittings = [
    [1, 'A'],
    [1, 'B'],
    [2, 'A'],
    [3, 'B'],
    [4, 'A'],
  ].map(([number, section]) => ({ meeting: number, section, began: 1, held: number < 4 }));
  await openStudents({ book: bookOf(rows, [meeting(1), meeting(2), lab]), view: { sittings, meeting: 4 } });
  const panel = panelOf('Ann');
  panel.getByText('A · 12');
  panel.getByText('Came to 1 of 2 · Average 64 (286.25 ÷ 4.5)');
  expect(panel.getByRole('link').getAttribute('href')).toMatch(/^mailto:ann@x.edu\?subject=/);
});

test('a student’s missed work can be excused all at once', async () => {
  const book = bookOf([row('Late', { marks: [null, null] })], [meeting(1), meeting(2)]);
  const { sent } = await openStudents({ book });
  await press('Excuse missed work');
  await press('Yes, leave these 2 out of the average');
  const cells = ['meeting_1', 'meeting_2'].map((column) => ({ column, seen: {}, changes: { excused: true } }));
  expect(sent('records')).toContainEqual({ command: { type: 'edit', record: 'r-Late', cells } });
});

describe('while the instructor is using the panel', () => {
  const [ann, bob, ...others] = CLASS.rows;
  const note = () => screen.getByLabelText<HTMLTextAreaElement>(/^Note/);

  async function typeNote() {
    await press('Meeting 1');
    await fireEvent.input(note(), { target: { value: 'Was ill' } });
  }

  test('it stays with its student, even if another becomes the most in need', async () => {
    const { change } = await openStudents();
    await typeNote();
    await change({ standings: { ...STANDINGS, 'r-7002': {} } });
    expect([listedNames()[0], note().value]).toEqual(['Cy Oz', 'Was ill']);
    panelOf('Bob Lee');
  });

  test('it follows a colleague’s merge, and keeps what was typed', async () => {
    const { change } = await openStudents({ at: { student: bob.record } });
    await typeNote();
    await change({ rows: [{ ...ann, merged: [{ record: bob.record, name: bob.name }] }, ...others] });
    panelOf('Ann Ray');
    expect(note().value).toBe('Was ill');
  });

  test('a colleague’s deletion of the student is reported, and no other student takes their place', async () => {
    const { change } = await openStudents({ at: { student: bob.record } });
    await change({ rows: [ann, ...others] });
    screen.getByText('This record no longer exists.');
    expect(screen.queryByRole('complementary')).toBeNull();
    await press('Cy Oz');
    await waitFor(() => expect(screen.queryByText('This record no longer exists.')).toBeNull());
  });
});
