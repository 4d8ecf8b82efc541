/** The results of the exit ticket and of votes, on the dashboard. */
import { cleanup, fireEvent, paxos, render, screen, within } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import { answerRowsOf } from '#client/class/evidence/grids/answer-rows.ts';
import Shortlist from '#client/class/meetings/steps/discuss/Shortlist.svelte';
import VoteResults from '#client/class/meetings/steps/discuss/VoteResults.svelte';
import Ticket from '#client/class/meetings/steps/ticket.svelte';
import { withoutKey } from '#shared/class/base/questions.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { cast } from '#client/protocols/paxos/words/cast.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { dashboardView } from '../../support/classes.ts';
import { withPanels } from '../../support/step-panels.ts';

afterEach(() => {
  cleanup();
  setHiddenOnScreen('names', false);
});

const question = generateQuestion(PROTOCOLS, 'choosing', 'seed');
const [wrong] = Object.keys(question.explanation.misconceptions);
const students = ['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name, i) => ({
  student: `s${i + 1}`,
  record: `r${i + 1}`,
  name,
  is: 'here',
  place: null,
  awayFor: 0,
}));

function show(Component, fields, replies, props = {}) {
  const view = dashboardView([], { students, ...fields });
  const request = vi.fn((name) => Promise.resolve({ ok: true, ...replies[name] }));
  const model = {
    view,
    request,
    teach: vi.fn(),
    may: () => true,
    status: { state: 'online' },
    pending: [],
    rooms: new Map(),
    seenAt: 0,
  };
  render(Component, {
    model,
    view,
    protocol: { ...paxos, cast },
    step: {},
    heading: 'Vote',
    onroom: vi.fn(),
    ...props,
  });
  return model;
}

const press = (name) => fireEvent.click(screen.getByRole('button', { name }));
const rowOf = (name: string) => within(screen.getByRole('grid')).getByRole('row', { name: new RegExp(`^${name}`) });
const cellsOf = (name: string) =>
  within(rowOf(name))
    .queryAllByRole('button')
    .map((cell) => cell.getAttribute('aria-label').trim());

async function showTicket() {
  const failedTicket = { right: 1, answered: 3, size: 3 };
  const struggle = {
    weakness: 40,
    failedTicket,
    attempts: [],
    skipped: [],
    concept: null,
    rule: null,
    misconception: null,
  };
  const options = [
    { id: 'a', text: 'Two' },
    { id: 'b', text: 'Three' },
  ];
  const own = {
    concept: null,
    text: 'A majority of five?',
    options,
    key: 'b',
    explanation: { text: '', misconceptions: {} },
  };
  const columns = [
    { concept: 'promising', nth: 1, tally: {} },
    { concept: 'choosing', nth: 1, tally: { 'own-value': 2 } },
    { own: 0, tally: { a: 1 } },
  ];
  const rows = { s1: 'rww', s2: 'rw?', s3: 'rw?', s4: 'w?-', s5: '---' };
  const model = show(
    withPanels(Ticket),
    {
      students: students.with(3, { ...students[3], is: 'away' }).with(0, { ...students[0], struggle }),
      ticket: {
        students: 5,
        finished: 1,
        finishing: 3,
        fixed: true,
        own: [{ question: own, tally: { a: 1 } }],
        revisit: [],
      },
    },
    { ticketAnswers: { columns, rows, asked: { question, answer: wrong } } },
  );
  await screen.findByRole('grid');
  return model;
}

test('the ticket shows only progress until the instructor asks for the answers', async () => {
  await showTicket();
  expect([cellsOf('Ada'), cellsOf('Di'), cellsOf('Ed')]).toEqual([
    ['answered', 'answered', 'answered'],
    ['answered', 'offline working on it'],
    [],
  ]);
  expect(rowOf('Di').textContent).toContain('offline');
  expect(screen.getByRole('grid').outerHTML).not.toMatch(/right|wrong/i);
  screen.getByText('1 of 5 finished');
  screen.getByText('1 not begun');
  const help = screen.getByRole('region', { name: 'Go and see' });
  expect(help.textContent).not.toContain('Ada');

  await press('Show answers to me');
  expect(help.textContent).toContain('Ada');
  expect(cellsOf('Ada')).toEqual(['right', 'wrong', 'wrong']);
  expect(screen.getByRole('columnheader', { name: /^Promising/ }).textContent).toContain('75%');
  expect(screen.getByRole('region', { name: 'Most missed' }).textContent).toMatch(
    /Picking the time\s*0 of 3 right.*Right answer\s*0.*May think that .+2.*Other wrong answers\s*1.*Assign practice/s,
  );
});

test('the heading of an instructor’s question shows its options, and lets them correct its key', async () => {
  const model = await showTicket();
  await press('Show answers to me');
  await press(/^Your question 1/);
  expect(screen.getByRole('region', { name: 'Selected question' }).textContent).toMatch(
    /A majority of five\?.*Two\s*1.*Three\s*\(right answer\)\s*0/s,
  );
  await fireEvent.click(screen.getByRole('radio', { name: 'Two', hidden: true }));
  await fireEvent.click(screen.getByText('Correct the answer key').parentElement.querySelector('button'));
  expect(model.teach).toHaveBeenCalledWith(expect.objectContaining({ type: 'correct-key', question: 0, key: 'a' }));
});

test('a cell opens the student’s question, and keeps their answer hidden like the grid', async () => {
  const model = await showTicket();
  await fireEvent.click(within(rowOf('Bo')).getAllByRole('button')[1]);
  expect(model.request).toHaveBeenCalledWith('ticketAnswers', { cell: { student: 's2', column: 1 } });
  const dialog = (await screen.findByText('Bo has answered.')).closest('dialog');
  expect(dialog.innerHTML).not.toMatch(/right answer|The answer is/);
  await fireEvent.click(within(dialog).getByText('Show answers to me'));
  expect(dialog.textContent).toMatch(/Bo chose ., which is wrong\. This suggests.*The answer is/s);
});

test('the grid is one tab stop, within which the arrow keys move', async () => {
  await showTicket();
  const stops = () =>
    [...screen.getByRole('grid').querySelectorAll('button, [tabindex]')].filter(({ tabIndex }) => tabIndex === 0);
  expect(stops()).toHaveLength(1);
  stops()[0].focus();
  for (const key of ['ArrowUp', 'ArrowDown', 'ArrowDown', 'End', 'ArrowRight', 'ArrowLeft'])
    await fireEvent.keyDown(document.activeElement, { key });
  expect(document.activeElement).toBe(within(rowOf('Bo')).getByRole('button', { name: 'working on it' }));
  expect(stops()).toEqual([document.activeElement]);
});

test('sorting by total puts students with the fewest answers first, or the most mistakes once answers are shown', async () => {
  await showTicket();
  const order = () => screen.getAllByRole('rowheader').map((name) => name.querySelector('bdi').textContent);
  await press('Done');
  expect(order()).toEqual(['Ed', 'Di', 'Bo', 'Cy', 'Ada']);
  await press('Show answers to me');
  expect(order()).toEqual(['Ada', 'Di', 'Bo', 'Cy', 'Ed']);
});

test('“Hide names” replaces the names in the grid with numbered students', async () => {
  await showTicket();
  await press('Hide names');
  expect(screen.getByRole('grid').outerHTML).not.toMatch(/\b(Ada|Bo|Cy|Di|Ed)\b/);
  expect(screen.getAllByRole('rowheader', { name: /^Student \d/ })).toHaveLength(5);
});

test('with names hidden, rows are shuffled regardless of name and order of arrival', () => {
  const order = (shuffle: string, all = students) =>
    answerRowsOf(all, () => [], { showsAnswers: true, shuffle }).map(({ student }) => student);
  const places = Array.from({ length: 40 }, (_, i) => order(`seed ${i}`).indexOf('s1'));
  expect(new Set(places).size).toBe(5);
  expect(order('seed', students.toReversed())).toEqual(order('seed'));
});

async function showVote(stage: string, picks: readonly (readonly [string, string?])[], others = []) {
  const votes = picks.map(([first, second = null], i) => ({ student: `s${i + 1}`, first, second }));
  const voted = { first: votes.length, second: votes.filter(({ second }) => second !== null).length };
  const discussion = { number: 2, stage, question: withoutKey(question), film: null, outcome: null, voted };
  const notes = { number: 2, question, origin: null, votes };
  const model = show(VoteResults, { discussion }, { discussion: { notes, others } }, { discussion });
  await screen.findByRole('grid');
  return model;
}

/** The numbers beside each option's bars. */
const bars = () =>
  Object.fromEntries(
    [...screen.getByRole('table').querySelectorAll('tbody tr')].map((row, i) => [
      question.options[i].id,
      [...row.querySelectorAll('.bar')].map(({ textContent }) => Number(textContent)),
    ]),
  );

test('an open vote shows only its progress, until “Show answers to me” reveals both rounds and the right answer', async () => {
  await showVote('second-vote', [[wrong, question.key], [wrong], [question.key]]);
  expect(Object.values(bars()).flat()).toEqual([]);
  expect([cellsOf('Ada'), cellsOf('Bo')]).toEqual([
    ['answered', 'answered'],
    ['answered', 'working on it'],
  ]);
  expect(document.body.textContent).not.toMatch(/Right answer|The answer is|May think/);
  await press('Show answers to me');
  expect(bars()).toMatchObject({ [wrong]: [2, 0], [question.key]: [1, 1] });
  expect(cellsOf('Ada').join()).toMatch(/^. wrong,. right$/);
  screen.getByText(/^The answer is/);
});

test('during peer discussion, the chart shows the first vote’s results without the right answer', async () => {
  await showVote('talk', [[wrong], [wrong], [question.key]]);
  expect(bars()).toMatchObject({ [wrong]: [2], [question.key]: [1] });
  expect(document.body.textContent).not.toMatch(/Right answer|The answer is|May think/);
});

test('the grid has the meeting’s earlier votes too', async () => {
  const earlier = { number: 1, question, origin: null, votes: [{ student: 's1', first: wrong, second: null }] };
  await showVote('first-vote', [[question.key]], [earlier]);
  await screen.findByRole('columnheader', { name: /^Q1 · 1st vote/ });
  await press('Show answers to me');
  expect(cellsOf('Ada').join()).toMatch(/^. wrong,. right$/);
});

test.each([
  [4, true],
  [3, false],
])(
  'with %i of five students right, the suggestion to reveal the answer at once is shown: %s',
  async (right, isSuggested) => {
    const model = await showVote('first-vote', Array(right).fill([question.key]));
    expect(screen.queryByText(/^Nearly everybody is right/) !== null).toBe(isSuggested);
    await press('Reveal to the class');
    expect(model.teach).toHaveBeenCalledWith({
      type: 'advance-discussion',
      discussion: 2,
      stage: 'revealed',
      skip: true,
    });
  },
);

test('the list of game moments to discuss labels each with its room, battle and seat', async () => {
  const origin = { session: 'game', seat: 'A2', what: 'correct', rule: null, students: [] };
  const generated = { id: 'first', question, origin: null, upset: null, erring: 0, game: null, asked: null };
  const moment = { ...generated, id: 'second', origin, game: { room: 'C', night: null } };
  const played = [{ session: 'game', room: 'C', roomNumber: 3, battle: 2 }];
  show(Shortlist, { rooms: ['A', 'B', 'C'], played }, { shortlist: { moments: [generated, moment] } });
  expect(await screen.findByRole('radio', { name: /Room 3, battle 2, general 2/ })).toBeTruthy();
  expect(screen.queryByText(/^The answer is/)).toBeNull();
});
