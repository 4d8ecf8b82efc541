import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import DamagedRecords from '#client/class/people/records/DamagedRecords.svelte';
import PersonalLinks from '#client/class/people/records/PersonalLinks.svelte';
import RecordNotices from '#client/class/people/records/RecordNotices.svelte';
import { likelyMatches } from '#client/class/people/search.ts';
import { roomWithNames, rosterNames, withRosterNames } from '#client/class/people/roster-names.ts';
import type { RecordView } from '#shared/class/people/records/records.ts';
import { refused } from '#shared/wire/refusal.ts';
import { listed } from '../../../support/listed.ts';
import { dashboardView, fakeModel, student } from '../../support/dashboard.ts';
import { settled } from '../../support/fake-socket.ts';
import { bookOf } from '../../support/gradebook.ts';
import { bodyRows, openStudents, panelOf, wordsOf } from '../../support/students-tab.ts';
import * as files from '#client/platform/browser/save-file.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.restoreAllMocks();
});

const record = (id: string, name: string, rest: Partial<RecordView> = {}): RecordView => ({
  record: id,
  name,
  id: null,
  email: null,
  username: null,
  aliases: [],
  merged: [],
  ...rest,
});
const ANN = record('r1', '=Ann Ray', { key: 'id:1', id: '1', email: 'ann@example.edu' });
const ROBERT = record('r2', 'Robert Lee', { key: 'id:2', id: '2', aliases: [{ who: 'p4', name: 'Lee Robert' }] });
const ROB = record('rs3', 'Rob', { unlisted: 's3', aliases: [{ who: 's3', name: 'Rob' }] });
const ZOE = record('rs4', 'Zoe', { unlisted: 's4', asksDeletion: true });
const ALL = [ANN, ROBERT, ROB, ZOE];

function dashboard() {
  const view = dashboardView({ students: [], rooms: [], roster: listed('=Ann Ray', 'Robert Lee'), lan: ['10.0.0.1'] });
  const fake = fakeModel(view);
  const links = [ANN, ROBERT].map((one) => ({ record: one.record, link: `secret-${one.record}` }));
  fake.request.mockResolvedValue({ ok: true, records: ALL, links });
  return { ...fake, view };
}

const press = async (name: RegExp | string) => fireEvent.click(await screen.findByRole('button', { name }));

const rowsOf = (records: readonly RecordView[]) => records.map((one) => ({ ...one, marks: [] }));
const openRecords = (at: object) =>
  openStudents({ book: bookOf(rowsOf(ALL), []), standings: {}, at, answers: { mergeTries: { tries: {} } } });

async function unfoldRecord() {
  const fold = screen.getByText('Student record').closest('details');
  fold.open = true;
  await fireEvent(fold, new Event('toggle'));
}

test.each([
  ['Rob', ['Robert Lee']],
  ['lee, r.', ['Robert Lee', 'Ann Lee']],
  ['小伟', ['王伟']],
  ['Zoe Muller', ['Zoë Müller']],
  ['2024002', ['王伟']],
  ['x@example.edu', []],
])('the likely matches for the name %s are %j', (name, expected) => {
  const others = ['Ann Lee', 'Robert Lee', '王伟', 'Zoë Müller'].map((one, i) =>
    record(`r${i}`, one, { id: `202400${i}`, email: `u${i}@example.edu` }),
  );
  expect(likelyMatches(record('rs1', name), others).map((one) => one.name)).toEqual(expected);
});

test('a record is merged into the roster entry, the panel follows it there, and the merge can be undone', async () => {
  const { replies, sent, change } = await openRecords({ student: ROB.record });
  await unfoldRecord();
  await press('Merge with…');
  await press('Robert Lee · 2');
  await settled();
  const records = [ANN, { ...ROBERT, merged: [{ record: 'rs3', name: 'Rob' }] }];
  replies.records = { records };
  await press('Merge');
  expect(sent('records')).toContainEqual({ command: { type: 'merge', from: 'rs3', into: 'r2', counts: [] } });
  await change({ rows: rowsOf(records) });
  panelOf('Robert Lee');
  expect(document.activeElement?.textContent).toMatch(/^Merged\./);
  await press('Undo merge');
  expect(sent('records')).toContainEqual({ command: { type: 'unmerge', record: 'rs3' } });
  await change({ rows: rowsOf(ALL) });
  panelOf('Rob').getByText('The records are separate again.');
});

test('another roster entry is not offered for merging, and a refusal is shown', async () => {
  const { replies } = await openRecords({ student: ROBERT.record });
  await unfoldRecord();
  await press('Merge with…');
  const dialog = await screen.findByRole('dialog', { name: 'Merge Robert Lee' });
  await waitFor(() => expect(dialog.textContent).toMatch(/Zoe/));
  expect(dialog.textContent).not.toMatch(/Ann/);
  await fireEvent(dialog, new Event('close'));
  replies.records = refused('bad-token');
  await press('Delete student');
  await press('Yes, delete Robert Lee permanently');
  await panelOf('Robert Lee').findByText(/Your access has expired/);
  expect(screen.queryByText(/have been deleted/)).toBeNull();
});

test('deleting needs a second press, and is still reported once the student’s row has gone', async () => {
  const { replies, sent, change } = await openRecords({ student: ZOE.record });
  const deletion = { command: { type: 'delete', record: 'rs4' } };
  await press('Delete student');
  expect(sent('records')).not.toContainEqual(deletion);
  replies.records = { records: [ANN] };
  await press('Yes, delete Zoe permanently');
  expect(sent('records')).toContainEqual(deletion);
  await change({ rows: rowsOf([ANN]) });
  screen.getByText('The student and their data have been deleted.');
});

test('the students to review are those who ask for deletion, which says if they are verified and can be declined', async () => {
  const { sent } = await openRecords({ filter: 'review' });
  expect(bodyRows().map((row) => wordsOf(row.children[0]))).toEqual(['Zoe not on the roster · asked for deletion']);
  await press(/^Zoe/);
  screen.getByText(/asked you to delete their data. They aren’t verified/);
  await press('Decline request');
  expect(sent('records')).toContainEqual({ command: { type: 'keep', record: 'rs4' } });
});

test('the notice of a request for deletion names nobody, and leads to it', async () => {
  const onreview = vi.fn();
  render(RecordNotices, { view: dashboardView({ records: { changes: 0, requests: 1 } }), onreview });
  screen.getByText('1 student has asked you to delete their data.');
  await press('Review');
  expect(onreview).toHaveBeenCalledOnce();
});

test.each([
  ['Verified by personal link or account', { verified: true }],
  ['Not verified: has only typed a name', {}],
  ['They can’t sign in without their link.', { needsLink: true }],
])('a student’s panel says “%s” where that is so', async (words, fields) => {
  await openStudents({ book: bookOf(rowsOf([{ ...ROBERT, ...fields }]), []), at: { student: ROBERT.record } });
  expect(panelOf('Robert Lee').getByText(words)).toBeTruthy();
});

test('the dashboard and its rooms call each student by the name on their record', () => {
  const view = dashboardView({
    roster: listed('Eva García López'),
    students: [student('s1', 'eva', null, { key: 'name:EVA GARCÍA LÓPEZ' }), student('s2', 'Guest')],
    absent: [student('s3', 'Robert', null, { recordName: 'Rob' })],
  });
  const { students, absent } = withRosterNames(view);
  expect([...students, ...absent].map(({ name }) => name)).toEqual(['Eva García López', 'Guest', 'Rob']);
  const room = { seats: [{ name: 'eva', partners: [] }], red: { name: 'Robert' }, watchers: [] };
  expect(roomWithNames(room, rosterNames(view))).toMatchObject({
    seats: [{ name: 'Eva García López' }],
    red: { name: 'Rob' },
  });
});

test('exported links keep the roster’s order', async () => {
  const save = vi.spyOn(files, 'saveFile').mockReturnValue();
  const { model, view, request } = dashboard();
  const links = [ANN, ROBERT].map((one) => ({ record: one.record, link: `secret-${one.record}` }));
  request.mockResolvedValue({ ok: true, records: [ROBERT, ANN], links });
  render(PersonalLinks, { model, view });
  await press(/^Export for a mail merge/);
  await waitFor(() => expect(save).toHaveBeenCalled());
  expect(save.mock.calls[0]?.[1].match(/secret-\w+/g)).toEqual(['secret-r2', 'secret-r1']);
});

test('exported links have an address that students can reach, and names are never formulas', async () => {
  const save = vi.spyOn(files, 'saveFile').mockReturnValue();
  const { model, view } = dashboard();
  render(PersonalLinks, { model, view });
  await press(/^Export for a mail merge/);
  await waitFor(() => expect(save).toHaveBeenCalled());
  const address = `http://10.0.0.1:${location.port}/class/K7Q4MX`;
  const text = save.mock.calls[0]?.[1] as string;
  expect(text.split('\r\n')).toEqual([
    '\uFEFFname,email,id,link',
    `"'=Ann Ray",ann@example.edu,1,${address}#secret-r1`,
    `Robert Lee,,2,${address}#secret-r2`,
  ]);
});

test('a damaged record’s notice names the student, and shows how to restore it and the remaining data', async () => {
  const { model, request } = dashboard();
  render(DamagedRecords, { model, damaged: [{ record: 'r2', name: 'Robert Lee', remains: '"understanding":90' }] });
  expect(screen.getByRole('status').textContent).toContain('The stored record of Robert Lee is damaged');
  await press('How to restore it');
  expect(screen.getByText(/Upload the roster again/)).toBeTruthy();
  expect(screen.getByText('"understanding":90')).toBeTruthy();
  await press('I’ve restored it');
  expect(request).toHaveBeenCalledWith('records', { command: { type: 'restored', record: 'r2' } });
});
