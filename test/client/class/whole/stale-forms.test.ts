/** Dashboard forms that stay open while a colleague changes the same thing, and the tools beside a mark. */
import { fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import OwnMarks from '#client/class/marks/student/OwnMarks.svelte';
import AssignmentDialog from '#client/class/homework/assign/AssignmentDialog.svelte';
import MarksTab from '#client/class/whole/dashboard/MarksTab.svelte';
import { marksOf } from '#shared/class/evidence/work-marks.ts';
import { changeAdjustment, conflictsOf } from '#shared/class/people/records/adjustments.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { refused } from '#shared/wire/refusal.ts';
import { PAXOS_QUESTIONS } from '../../../support/class-state.ts';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { dashboardView, fakeAddress, fakeModel } from '../../support/dashboard.ts';
import { bookOf, homework, pair, row } from '../../support/gradebook.ts';
import { begin, end, press } from '../../support/sessions-board.ts';
import { openStudents } from '../../support/students-tab.ts';

afterEach(end);

const ASSIGNMENT = {
  assignment: 1,
  title: null,
  until: null,
  open: true,
  attempts: 1,
  scored: 0,
  task: PAXOS_QUESTIONS,
};
const WORK = {
  marks: {
    ...marksOf(PROTOCOLS, { evidence: [], activities: { 'warm-up': true, 'vote 1': false, ticket: false } }),
    weakest: [],
  },
  evidence: [],
  activities: [
    { kind: 'warm-up', done: true },
    { kind: 'vote', done: false, question: null },
    { kind: 'ticket', done: false },
  ],
};

const field = (label) => screen.getByLabelText<HTMLInputElement>(label);
const type = (label, value) => fireEvent.input(field(label), { target: { value } });
const UNDERSTANDING = /^Override.*Understanding/;

describe('a mark’s dialog', () => {
  /** Opens Ann's cell. `server` holds what is stored, and `tell` lets the page know that it has changed. */
  async function open() {
    begin();
    const view = dashboardView();
    const { model, request } = fakeModel(view);
    const server = { adjustment: {}, rows: (ann) => [ann], commands: [] };
    const answer = (name, { command }) => {
      if (name === 'evidence') return { ok: true, ...WORK };
      if (name === 'marks') return { ok: true, marks: {}, counted: {}, sessions: [] };
      if (name === 'standings') return { ok: true, standings: {} };
      if (command !== undefined) server.commands.push(command);
      for (const cell of command?.cells ?? []) {
        if (conflictsOf(server.adjustment, cell).length > 0) return refused('changed-meanwhile');
        server.adjustment = changeAdjustment(server.adjustment, cell.changes);
      }
      const ann = row('Ann', { adjusted: { homework_1: { adjustment: server.adjustment, computed: pair(50) } } });
      return { ok: true, records: [], gradebook: bookOf(server.rows(ann), [homework(1)]) };
    };
    request.mockImplementation((name, payload) => Promise.resolve(answer(name, payload)));
    const { rerender } = render(MarksTab, { address: fakeAddress(), model, view });
    await fireEvent.click((await screen.findByRole('grid')).querySelector('tbody td:last-child button'));
    const tell = () => rerender({ view: { ...view, records: { ...view.records, changes: 1 } } });
    return { server, tell };
  }

  test('saves a note without erasing an override that was made after the dialog opened', async () => {
    const { server } = await open();
    await type(/^Note/, 'Was ill');
    server.adjustment = { understanding: 85 };
    await press('Save');
    await waitFor(() => expect(server.adjustment).toEqual({ understanding: 85, note: 'Was ill' }));
  });

  test.each([true, false])(
    'shows a colleague’s conflicting override, and replaces it only on a second save (already received: %s)',
    async (hasArrived) => {
      const { server, tell } = await open();
      await type(UNDERSTANDING, '70');
      server.adjustment = { understanding: 85, note: 'Regraded' };
      if (hasArrived)
        await tell().then(() => vi.waitFor(() => expect(field(/^Note/).value).toBe('Regraded'), PATIENCE_MS));
      await press('Save');
      await screen.findByText('Understanding set to 85');
      expect([field(UNDERSTANDING).value, server.adjustment.understanding]).toEqual(['70', 85]);
      await press('Save');
      await waitFor(() => expect(server.adjustment).toEqual({ understanding: 70, note: 'Regraded' }));
    },
  );

  test('saves what was typed to the merged record if the student is merged meanwhile', async () => {
    const { server, tell } = await open();
    await type(/^Note/, 'Was ill');
    server.rows = (ann) => [{ ...ann, record: 'r1', name: 'Ann Wu', merged: [{ record: ann.record, name: 'Ann' }] }];
    await tell();
    await vi.waitFor(() => screen.getByText(/^Ann has just been merged with Ann Wu/), PATIENCE_MS);
    await press('Save');
    expect(server.commands).toMatchObject([{ record: 'r1', cells: [{ changes: { note: 'Was ill' } }] }]);
  });

  test('keeps what was typed on the screen when the student is deleted', async () => {
    const { server, tell } = await open();
    await type(/^Note/, 'Was ill');
    server.rows = () => [];
    await tell();
    await vi.waitFor(() => screen.getByText(/has been removed, so nothing can be saved/), PATIENCE_MS);
    await press('Save');
    expect([field(/^Note/).value, server.commands]).toEqual(['Was ill', []]);
  });

  test('lists what was missed, and restarts the homework after a confirmation', async () => {
    const { server } = await open();
    const list = await screen.findByRole('list', { name: 'Activities' });
    expect(list.textContent).toMatch(/Warm-up\s+Done\s*Vote 1\s+Missed\s*Exit ticket\s+Missed/);
    await unfold('Restart homework');
    await press('Restart homework 1');
    expect(server.commands).toEqual([]);
    await press('Yes, delete the work of Ann');
    await screen.findByText(/start afresh/);
    expect(server.commands).toEqual([{ type: 'restart', record: 'r-Ann', assignment: 1 }]);
  });
});

async function unfold(heading: string) {
  const fold = screen.getByText(heading).closest('details');
  fold.open = true;
  await fireEvent(fold, new Event('toggle'));
}

test('a student’s own marks list their missed work under “What you missed”', async () => {
  render(OwnMarks, { work: WORK });
  await unfold('What you missed');
  expect(screen.getAllByText('Missed')).toHaveLength(2);
});

test('a student’s panel can restart their homework', async () => {
  const records = [row('Leo D', { key: undefined, unlisted: 'p1', aliases: [{ who: 'p1', name: 'Leo D' }] })];
  const view = { assignments: [ASSIGNMENT] };
  const { sent } = await openStudents({ book: bookOf(records), view, at: { student: 'r-Leo D' } });
  const fold = (await screen.findByText('Student record')).closest('details');
  fold.open = true;
  await fireEvent(fold, new Event('toggle'));
  await fireEvent.change(field('Restart homework'), { target: { value: '1' } });
  await press('Restart homework 1');
  await press('Yes, delete the work of Leo D');
  expect(sent('records')).toContainEqual({ command: { type: 'restart', record: 'r-Leo D', assignment: 1 } });
});

test('the deadline field shows a colleague’s change until edited, and overwrites it only on a second save', async () => {
  const view = dashboardView();
  const { model, taught, refusals } = fakeModel(view);
  const props = { model, view, assignment: ASSIGNMENT, onresults: vi.fn(), onclose: vi.fn() };
  const { rerender } = render(AssignmentDialog, props);
  const [first, second, own] = ['2097', '2098', '2099'].map((year) => `${year}-01-01T08:00`);
  const setBy = (text) => rerender({ assignment: { ...ASSIGNMENT, until: Date.parse(text) } });
  await setBy(first);
  expect(field(/^Deadline/).value).toBe(first);
  await type(/^Deadline/, own);
  await setBy(second);
  refusals.push(refused('changed-meanwhile'));
  await press('Save deadline');
  await screen.findByText(/Someone else has changed the deadline to .*2098/);
  await press('Save deadline');
  expect(taught).toMatchObject(
    [first, second].map((seen) => ({ until: Date.parse(own), seen: { until: Date.parse(seen) } })),
  );
});

test.each([true, false])('closing homework asks first, and says whether it shows the answers: %s', async (sealed) => {
  const view = dashboardView();
  const { model, taught } = fakeModel(view);
  const assignment = { ...ASSIGNMENT, task: { kind: 'own', count: 2, sealed } };
  render(AssignmentDialog, { model, view, assignment, onresults: vi.fn(), onclose: vi.fn() });
  await press('Close now');
  screen.getByText(/counts as 0/);
  expect(screen.queryByText(/^Students see the answers/) !== null).toBe(sealed);
  await press('Keep it open');
  expect(taught).toEqual([]);
  await press('Close now');
  await press('Close homework');
  expect(taught).toMatchObject([{ type: 'set-assignment', open: false }]);
});
