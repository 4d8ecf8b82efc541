import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import * as v from 'valibot';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import HomeworkOffer from '#client/class/homework/HomeworkOffer.svelte';
import { deadlineInAWeek } from '#client/class/base/dates.ts';
import AddUnit from '#client/class/material/AddUnit.svelte';
import LoadClass from '#client/class/material/LoadClass.svelte';
import { noteClass } from '#client/accounts/class-notes.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';
import { MULTI_PAXOS_NIGHT } from '#client/protocols/paxos/march/cast.ts';
import { materialSchema } from '#shared/class/material/schema.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { refused } from '#shared/wire/refusal.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';
import { begin, end, press } from '../../support/sessions-board.ts';

beforeEach(() => void begin());
afterEach(end);

const terms = { title: 'Week 2', until: Date.parse('2099-01-01T23:59'), leftOut: true };
const task = { kind: 'questions', concepts: ['promising'], count: 11 };

function offerDraft(homework) {
  const view = { ...dashboardView(), drafts: [{ id: 7, ...terms, task }] };
  const fake = fakeModel(view);
  fake.request.mockResolvedValue({ ok: true, homework });
  render(HomeworkOffer, { model: fake.model, view, meeting: 1 });
  return fake;
}

async function openDraft(homework) {
  const fake = offerDraft(homework);
  await press('Change');
  await screen.findByRole('dialog');
  return fake;
}

test.each([
  { task },
  { task: { kind: 'course', items: ['figure-8'], concepts: ['promising'] } },
  { task: { kind: 'puzzles', puzzles: ['no-report'] } },
  { task: { kind: 'own', questions: [{ text: 'Is it?', options: ['Yes', 'No'], answer: 1 }], sealed: false } },
  { lesson: 'crossing', own: false },
])('a homework draft is assigned as it was saved, in one press or from its form: %j', async (work) => {
  const { taught } = await openDraft({ ...terms, ...work });
  await press('Assign');
  await press('Assign homework: Week 2');
  await waitFor(() =>
    expect(taught).toMatchObject(
      [null, 1].map((meeting) => ({ type: 'assign', draft: 7, meeting, ...terms, ...work })),
    ),
  );
});

const inAWeek = () => new Date(deadlineInAWeek(Date.now())).getTime();

test.each([null, 60_000])('a draft whose deadline is missing or past (%s) is due in a week', async (until) => {
  const { taught } = await openDraft({ ...terms, task, until });
  await press('Assign');
  await press('Assign homework: Week 2');
  await waitFor(() => expect(taught.map((one) => one.until)).toEqual([inAWeek(), inAWeek()]));
});

test.each([
  [{}, ['majorities', 'promising', 'accepting', 'reporting', 'choosing']],
  [{ concepts: ['chosen', 'knowing'] }, ['chosen', 'knowing']],
])('homework on the concepts of the ticket %j is assigned once, even after two presses', async (ticket, concepts) => {
  const view = dashboardView({ agenda: agenda({}, [{ kind: 'ticket', minutes: 6, ...ticket }]) });
  const { model, taught } = fakeModel(view);
  render(HomeworkOffer, { model, view, meeting: 1 });
  await press(/^Assign homework/);
  await press(/^Assign homework/);
  await waitFor(() => expect(taught).toMatchObject([{ task: { concepts }, until: inAWeek(), meeting: 1, after: 0 }]));
});

test('the error from assigning a draft that no longer exists is cleared once new homework appears', async () => {
  const { model, request, taught } = offerDraft(null);
  request.mockResolvedValue(refused('changed-meanwhile'));
  const withdrawal = vi.spyOn(model, 'withdrawRefusalIf');
  await press('Assign homework: Week 2');
  await waitFor(() => expect(withdrawal).toHaveBeenCalledOnce());
  const [[isDone]] = withdrawal.mock.calls;
  expect([isDone(dashboardView()), isDone({ assignments: [{ assignment: 1 }] }), taught]).toEqual([false, true, []]);
});

test('a form that was closed reopens with its kind and title, until it is saved', async () => {
  const reopen = () => {
    cleanup();
    return openDraft({ ...terms, task });
  };
  await reopen();
  await fireEvent.click(screen.getByLabelText('Play a game'));
  await fireEvent.input(screen.getByDisplayValue('Week 2'), { target: { value: 'Quorums' } });
  const { taught } = await reopen();
  await press('Save as draft');
  expect(taught).toMatchObject([{ homework: { title: 'Quorums', own: false } }]);
  await reopen();
  expect(screen.queryByDisplayValue('Quorums')).toBeNull();
});

test('when a colleague has changed a homework draft, saving a second time stores a separate draft', async () => {
  const { taught, refusals } = await openDraft({ ...terms, task });
  refusals.push(refused('changed-meanwhile'));
  await press('Save as draft');
  await screen.findByText(/Someone else/);
  await press('Save as draft');
  expect(taught.map(({ replaces }) => replaces)).toEqual([7, undefined]);
});

test('one press adds the five-week unit, whose third meeting starts at the march’s Multi-Paxos night', async () => {
  const { model, taught } = fakeModel(dashboardView());
  render(AddUnit, { model, view: dashboardView(), isSpare: true });
  await press('Add the five-week unit');
  const { meetings, homework } = v.parse(materialSchema(ALL_PROTOCOLS, v.number()), taught[0].material);
  expect(meetings.map(({ protocol }) => protocol)).toEqual(['paxos', 'paxos', 'paxos', 'raft', 'two-phase-commit']);
  expect(meetings[2].steps).toContainEqual(expect.objectContaining({ firstNight: MULTI_PAXOS_NIGHT }));
  expect(homework.map(({ meeting }) => meeting)).toEqual([1, 2, 3, 4, 5]);
});

test('the five-week unit can start at a later week, and then adds only the remaining meetings and their homework', async () => {
  const { model, taught } = fakeModel(dashboardView());
  render(AddUnit, { model, view: dashboardView(), isSpare: true });
  await fireEvent.change(screen.getByLabelText('Week to begin at'), { target: { value: '4' } });
  await press('Add the five-week unit');
  expect(taught[0].material).toMatchObject({
    meetings: [{ protocol: 'raft' }, { protocol: 'two-phase-commit' }],
    homework: [{ title: 'Raft’s puzzles', meeting: 1 }, { meeting: 2 }],
  });
});

function load(kind) {
  const meetings = [{ topic: null, protocol: 'raft', steps: [{ kind, minutes: 3 }] }];
  const homework = [{ title: 'Week 1', until: '2026-09-13T23:59', task }];
  const text = JSON.stringify({
    format: 'three-armies-class',
    version: 1,
    name: 'CS 425',
    start: '2026-09-07T10:00',
    meetings,
    homework,
  });
  render(LoadClass, { file: new File([text], 'ours.json'), onclose: vi.fn() });
}

test('an imported class file’s deadlines shift with the date entered for the first meeting', async () => {
  load('arrive');
  await fireEvent.input(await screen.findByLabelText('Date of the first meeting'), { target: { value: '2030-03-11' } });
  await waitFor(() => expect(screen.getByRole('listitem').textContent).toMatch(/17 Mar|Mar 17/));
  expect(screen.queryByText(/is in the past/)).toBeNull();
  await fireEvent.input(screen.getByLabelText('Date of the first meeting'), { target: { value: '2020-03-09' } });
  await screen.findByText(/2020 is in the past/);
});

test('a new class asks for a passphrase, and says what going without one risks', async () => {
  load('arrive');
  await fireEvent.submit((await screen.findByLabelText(/^Passphrase for the new class/)).form);
  expect((await screen.findByRole('alert')).textContent).toContain('only this browser');
  screen.getByRole('button', { name: 'Create without a passphrase' });
});

test('a meeting’s wrap-up offers the homework draft for that meeting, and not another meeting’s', () => {
  const meetings = [1, 'next'].map((key) => ({ key, number: key === 1 ? 1 : null, topic: null, began: null }));
  const drafts = [{ title: 'Later', meeting: 'next' }, { title: 'Spare' }, { title: 'Today', meeting: 1 }];
  const view = { ...dashboardView(), meetings, drafts: drafts.map((one, id) => ({ id, until: null, task, ...one })) };
  render(HomeworkOffer, { model: fakeModel(view).model, view, meeting: 1 });
  expect(screen.getByRole('button', { name: /^Assign/ }).getAttribute('aria-label')).toBe('Assign homework: Today');
});

test('a new class gets “(copy)” added to its name if this browser already has a class of that name', async () => {
  rememberOwnClass({ code: 'ABC234', token: 'token' });
  noteClass('ABC234', 'CS 425', 180);
  load('arrive');
  expect((await screen.findByLabelText('Name of the new class')).value).toBe('CS 425 (copy)');
});

test('a damaged file is refused with the place of its fault', async () => {
  load('dance');
  expect((await screen.findByRole('alert')).textContent).toContain('Meeting 1 › Step 1');
  expect(screen.queryByRole('dialog')).toBeNull();
});
