import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import WayBackIn from '#client/class/people/access/WayBackIn.svelte';
import { readPublicUrl } from '#client/platform/browser/public-url.svelte.ts';
import { addressesFor, chooseAddress, inviteAddress } from '#client/platform/net/invite-address.svelte.ts';
import WhoIsHere from '#client/class/meetings/steps/arrive/WhoIsHere.svelte';
import End, { info as endInfo } from '#client/class/meetings/steps/end.svelte';
import DashboardTabs from '#client/class/whole/dashboard/DashboardTabs.svelte';
import CodePlate from '#client/game/room/joining/CodePlate.svelte';
import { recallOwnClass, rememberOwnClass, useReplacementToken } from '#client/accounts/instructor-credentials.ts';
import OwnLink from '#client/class/people/access/OwnLink.svelte';
import RosterCard from '#client/class/people/roster/RosterCard.svelte';
import WallCode from '#client/class/meetings/projector/WallCode.svelte';
import { withRoster } from '#shared/class/people/roster/identify.ts';
import { rosterEffect } from '#shared/class/people/roster/roster-effect.ts';
import { refused } from '#shared/wire/refusal.ts';
import { dashboardView, fakeModel, STUDENTS, student } from '../../support/dashboard.ts';
import { listed } from '../../../support/listed.ts';
import { withPanels } from '../../support/step-panels.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };
const press = (name: RegExp | string) => fireEvent.click(screen.getByRole('button', { name }));

beforeEach(() => {
  localStorage.clear();
});
afterEach(() => {
  cleanup();
  useReplacementToken(PLACE.code);
  readPublicUrl('');
});

const here = (host: string) => {
  const { hostname, port } = new URL(`http://${host}`);
  return { protocol: 'http:', host, hostname, port };
};

test.each([
  ['armies.school', ['192.168.1.5'], ['armies.school']],
  ['192.168.1.5:3000', ['10.0.0.1'], ['192.168.1.5:3000']],
  ['localhost:3000', ['192.168.1.5', '10.0.0.1'], ['192.168.1.5:3000', '10.0.0.1:3000']],
  ['127.0.0.1:3000', ['fd00::5'], ['[fd00::5]:3000']],
  ['[::1]:3000', ['192.168.1.5'], ['192.168.1.5:3000']],
  ['localhost', ['192.168.1.5'], ['192.168.1.5']],
  ['localhost:3000', [], ['localhost:3000']],
])('a page at %s with the LAN addresses %j invites students to %j', (host, lan, hosts) => {
  expect(addressesFor(lan, here(host))).toEqual(hosts.map((one) => `http://${one}`));
});

test('invitations use the chosen address for as long as the server still has it', () => {
  chooseAddress(`http://10.0.0.1:${location.port}`);
  expect(inviteAddress(['192.168.1.5', '10.0.0.1'])).toBe(`http://10.0.0.1:${location.port}`);
  expect(inviteAddress(['192.168.1.5'])).toBe(`http://192.168.1.5:${location.port}`);
});

test('the public address replaces every other one, with its scheme, as soon as the server names it', async () => {
  render(CodePlate, { code: 'K7Q4MX', of: 'class', share: true, lan: ['192.168.1.5', '10.0.0.1'] });
  readPublicUrl('<html data-public-url="https://paxos.example.org/game" data-base="/game">');
  const link = 'https://paxos.example.org/game/class/K7Q4MX';
  expect(
    (await screen.findByRole('img', { name: new RegExp(link) })).parentElement.parentElement.textContent,
  ).toContain(link);
  expect(screen.queryByRole('combobox')).toBeNull();
});

test('the address to type and the QR code lead to the same place, which phones can reach', () => {
  render(CodePlate, { code: 'K7Q4MX', of: 'class', share: true, lan: ['192.168.1.5'] });
  const link = `http://192.168.1.5:${location.port}/class/K7Q4MX`;
  expect(screen.getByRole('img', { name: `QR code: ${link}` })).toBeTruthy();
  expect(screen.getByText(link.replace(/^https?:\/\//, ''))).toBeTruthy();
});

test('those who have arrived are listed in natural order', () => {
  const students = [10, 2, 11, 1].map((n) => ({
    ...STUDENTS[0],
    student: `s${n}`,
    record: `r${n}`,
    name: `Student ${n}`,
  }));
  render(WhoIsHere, { model: { may: () => true }, view: dashboardView({ students }) });
  expect(document.body.textContent.match(/(?<=Student )\d+/g)).toEqual(['1', '2', '10', '11']);
});

test('a room opened on localhost is shared by a link with a LAN address, which its host can choose', async () => {
  expect(location.hostname).toBe('localhost');
  render(CodePlate, { code: 'K7Q4MX', share: true, lan: ['192.168.1.5', '10.0.0.1'] });
  const link = () => screen.getByRole<HTMLInputElement>('textbox', { name: 'Link to this room' }).value;
  expect(link()).toMatch(/^http:\/\/192\.168\.1\.5(:\d+)?\/room\/K7Q4MX$/);
  const networks = screen.getByRole<HTMLSelectElement>('combobox');
  await fireEvent.change(networks, { target: { value: networks.options[1]?.value } });
  expect(link()).toMatch(/^http:\/\/10\.0\.0\.1/);
  const copied = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  await press(/^Copy/);
  expect(copied).toHaveBeenCalledWith(link());
});

test('the arrow keys, Home and End move between tabs, and wrap around', async () => {
  render(DashboardTabs, { tab: 'teach', panel: 'panel' });
  const tab = (name: string) => screen.getByRole('tab', { name });
  const chosen = () => screen.getAllByRole('tab').filter((one) => one.getAttribute('aria-selected') === 'true');
  tab('Teach').focus();
  for (const [key, name] of [
    ['ArrowRight', 'Meetings'],
    ['End', 'Settings'],
    ['ArrowRight', 'Teach'],
    ['ArrowLeft', 'Settings'],
    ['Home', 'Teach'],
  ] as const) {
    await fireEvent.keyDown(document.activeElement ?? document.body, { key });
    expect(chosen()).toEqual([tab(name)]);
    expect(document.activeElement).toBe(tab(name));
    expect(tab(name).tabIndex).toBe(0);
  }
});

/** A model that answers previews of a roster. */
function previewing(view) {
  const fake = fakeModel(view);
  const nameOf = () => null;
  const before = withRoster({ stored: new Map(), numbered: 0 }, nameOf, view.roster, 'replace');
  fake.request.mockImplementation((_, { students, mode }) => {
    const effect = rosterEffect({}, before, withRoster(before, nameOf, students, mode), nameOf);
    return Promise.resolve({ ok: true, effect, digest: 'digest' });
  });
  return fake;
}

async function upload() {
  await screen.findByText(/^The roster will have/);
  await press('Upload roster');
}

test.each([
  ['anybody', false],
  ['roster', true],
])(
  'a roster is uploaded without the empty line that it warned about, and leaves joining at “%s”',
  async (joining, only) => {
    const view = dashboardView({
      roster: listed('Ann', 'Zoe'),
      joining,
    });
    const { model, request } = previewing(view);
    render(RosterCard, { view, model });
    await fireEvent.input(screen.getByLabelText(/^Paste names, one per line/), { target: { value: 'Ann\n\nBob' } });
    expect(screen.getByText('Line 2 is empty')).toBeTruthy();
    await upload();
    expect(request).toHaveBeenCalledWith('roster', {
      students: listed('Ann', 'Bob'),
      only,
      seen: 'digest',
      mode: 'add',
    });
  },
);

test('an upload names who will be added and changed, and who will be removed if it replaces the roster', async () => {
  const view = dashboardView({ roster: listed('Ann', 'Zoe') });
  const { model, request } = previewing(view);
  render(RosterCard, { view, model });
  await fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value: 'Name,ID\nAnn,1001\nBob,1002' } });
  const changes = () => screen.getAllByRole('list', { name: /will/ }).map((list) => list.textContent);
  await waitFor(() => expect(changes()).toEqual(['Ann → Ann · 1001', 'Bob · 1002']));
  await fireEvent.click(screen.getByRole('radio', { name: 'Replace it' }));
  await waitFor(() => expect(changes()).toEqual(['Zoe', 'Ann → Ann · 1001', 'Bob · 1002']));
  await upload();
  expect(request).toHaveBeenCalledWith('roster', expect.objectContaining({ mode: 'replace', seen: 'digest' }));
});

test('a student who has dropped is left out, and comes off the roster only on request', async () => {
  const view = dashboardView({ roster: listed('Ann', 'Bob', 'Zoe') });
  const { model, request } = previewing(view);
  render(RosterCard, { view, model });
  const value = 'Name,Status\nAnn,Enrolled\nBob,Dropped\nCem,Dropped\nDua,Audit';
  await fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value } });
  const boxes = screen.getAllByRole<HTMLInputElement>('checkbox', { name: /^Leave out|^Also remove/ });
  expect(boxes.map((box) => [box.checked, box.closest('div').textContent.trim()])).toEqual([
    [true, 'Leave out 2 students marked “Status: Dropped” Bob, Cem'],
    [false, 'Leave out 1 student marked “Status: Audit” Dua'],
    [false, 'Also remove the student who is already on the roster Bob'],
  ]);
  await screen.findByText('The roster will have 4 students.');
  await fireEvent.click(boxes[2]);
  expect((await screen.findByRole('list', { name: /taken off/ })).textContent).toBe('Bob');
  await upload();
  const students = listed('Ann', 'Zoe', 'Dua');
  expect(request).toHaveBeenLastCalledWith('roster', { students, only: false, seen: 'digest', mode: 'replace' });
});

test('staff are listed as left out, and an entry that was misread earlier is corrected in the same upload', async () => {
  const view = dashboardView({ roster: [{ name: 'Ann Wu', id: 'awu', email: null, username: null }] });
  const { model, request } = previewing(view);
  render(RosterCard, { view, model });
  const value = '# Fields: student_id,name,user_id,role\n7001,Ann Wu,awu,Student\n7002,Bo Lee,blee,TA';
  await fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value } });
  expect(screen.getByRole('checkbox', { name: 'Leave out 1 person marked “role: TA”' }).checked).toBe(true);
  await upload();
  const ann = { name: 'Ann Wu', id: '7001', username: 'awu' };
  expect(request).toHaveBeenLastCalledWith(
    'roster',
    expect.objectContaining({ students: [{ ...ann, email: null }], corrections: [{ ...ann, key: 'id:awu' }] }),
  );
});

test('a roster file’s columns show their detected roles, which the instructor can change', async () => {
  const { model, request } = previewing(dashboardView());
  render(RosterCard, { view: dashboardView(), model });
  // In GBK, and too short for the library to put that first.
  const bytes = [0xd0, 0xd5, 0xc3, 0xfb, 44, 65, 10, 0xc0, 0xee, 0xc4, 0xc8, 44, 49, 50, 51, 52];
  const input = screen.getByLabelText<HTMLInputElement>(/^Choose a file/);
  Object.defineProperty(input, 'files', { value: [new File([new Uint8Array(bytes)], 'list.csv')] });
  await fireEvent.change(input);
  await fireEvent.click(await screen.findByRole('button', { name: /^李娜/ }));
  expect((await screen.findByRole<HTMLSelectElement>('combobox', { name: 'Column 1: 姓名' })).value).toBe('name');
  const column = screen.getByRole<HTMLSelectElement>('combobox', { name: 'Column 2: A' });
  expect(column.value).toBe('id');
  await fireEvent.change(column, { target: { value: 'none' } });
  await upload();
  expect(request).toHaveBeenLastCalledWith('roster', {
    students: listed('李娜'),
    only: false,
    seen: 'digest',
    mode: 'replace',
  });
});

test('an unsupported file is named, and rounded ids get a warning with the cause', async () => {
  render(RosterCard, { view: dashboardView(), model: fakeModel(dashboardView()).model });
  const input = screen.getByLabelText<HTMLInputElement>(/^Choose a file/);
  Object.defineProperty(input, 'files', { value: [new File(['%PDF-1.7'], 'list.csv')] });
  await fireEvent.change(input);
  await screen.findByText(/format, PDF, can’t be read here\. Save it as xlsx or CSV/);
  await fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value: 'Name,ID\nAnn,2.02601E+11' } });
  expect(screen.getByRole('status').textContent).toMatch(/Found 1 name: Ann.*spreadsheet has rounded.*Ann \(line 2\)/s);
});

test('an empty roster is not uploaded, and removing the roster needs a confirmation', async () => {
  const view = dashboardView({ roster: listed('Ann') });
  const { model, request } = fakeModel(view);
  render(RosterCard, { view, model });
  await press('Upload roster');
  await press('Remove roster');
  expect(request).not.toHaveBeenCalled();
  await press(/^Remove the roster\?/);
  expect(request).toHaveBeenCalledWith('roster', { students: [], only: false, mode: 'replace' });
});

test('the class shows “Not secured yet” until its current instructor link has been downloaded', async () => {
  vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:link');
  // A real click would take the page, which later test files share, to the blob's address.
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  const view = dashboardView({ recoverable: false });
  const { model } = fakeModel(view);
  const isAtRisk = (credential: typeof PLACE) => {
    cleanup();
    render(OwnLink, { credential, view, model, oncredential: vi.fn() });
    return screen.queryByText('Not secured yet') !== null;
  };
  expect(isAtRisk(PLACE)).toBe(true);
  await press('Download link');
  expect(screen.getByText('Secured')).toBeTruthy();
  expect(isAtRisk(PLACE)).toBe(false);
  expect(isAtRisk({ ...PLACE, token: 'replaced' })).toBe(true);
});

test('a passphrase is sent only once it is long enough', async () => {
  const view = dashboardView({ recoverable: false });
  const { model, request } = fakeModel(view);
  render(OwnLink, { credential: PLACE, view, model, oncredential: vi.fn() });
  const field = screen.getByLabelText(/^New passphrase/);
  await fireEvent.input(field, { target: { value: '1234567' } });
  await press('Set passphrase');
  expect(screen.getByRole('alert').textContent).toMatch(/^The passphrase needs at least 8 characters/);
  expect(request).not.toHaveBeenCalled();
  await fireEvent.input(field, { target: { value: 'three blue armies' } });
  await press('Set passphrase');
  expect(request).toHaveBeenCalledWith('passphrase', { passphrase: 'three blue armies' });
  expect(await screen.findByText(/^Passphrase saved/)).toBeTruthy();
});

test('the instructor link is replaced after a confirmation, and the browser stores the new one', async () => {
  rememberOwnClass(PLACE);
  const view = dashboardView();
  const { model, request } = fakeModel(view);
  const oncredential = vi.fn();
  render(OwnLink, { credential: PLACE, view, model, oncredential });
  await press('Replace link');
  expect(request).not.toHaveBeenCalled();
  await press(/^Replace it\?/);
  await waitFor(() => {
    expect(oncredential).toHaveBeenCalledOnce();
  });
  const [[, asked] = []] = request.mock.calls as [string, { token: string }][];
  expect(oncredential).toHaveBeenCalledWith({ code: PLACE.code, token: asked?.token });
  expect(recallOwnClass(PLACE.code)?.token).toBe(asked?.token);
});

test('a refused replacement keeps the old instructor link, and the retry sends the same new token', async () => {
  rememberOwnClass(PLACE);
  const view = dashboardView();
  const { model, request } = fakeModel(view);
  request.mockResolvedValueOnce(refused('too-fast', { seconds: 1 }));
  const oncredential = vi.fn();
  render(OwnLink, { credential: PLACE, view, model, oncredential });
  await press('Replace link');
  await press(/^Replace it\?/);
  await Promise.resolve();
  expect(oncredential).not.toHaveBeenCalled();
  expect(recallOwnClass(PLACE.code)).toEqual(PLACE);
  await press('Replace link');
  await press(/^Replace it\?/);
  expect(request.mock.calls[1]).toEqual(request.mock.calls[0]);
});

test('the projector shows how many students are online, and lists them', () => {
  render(WallCode, { view: dashboardView() });
  expect(screen.getByText(`${STUDENTS.length} students are online`)).toBeTruthy();
  expect(screen.getAllByRole('listitem')).toHaveLength(STUDENTS.length);
});

const access = createRawSnippet(() => ({ render: () => '<p></p>' }));

test('the wrap-up counts students who finished the exit ticket apart from those still answering', () => {
  const view = dashboardView({ ticket: { ...dashboardView().ticket, students: 3, finished: 1, finishing: 1 } });
  const { model, request } = fakeModel(view);
  request.mockResolvedValue({ ok: true, marks: {}, standings: {} });
  render(withPanels(End), { model, view, step: { kind: 'end' }, access });
  screen.getByText(/^1 of 3 finished the exit ticket, and 1 is still answering/);
  expect(endInfo.next({ view }).warning).toBe('Ends the exit ticket for 1 student who is still answering.');
});

test.each([
  ['a new class is reminded', { students: [] }, /^Only this browser can open the class/],
  ['a class with marks is urged', { meeting: 2, students: [student('s1', 'Ann')] }, /this class and its marks/],
  [
    'a class with a passphrase isn’t asked',
    { meeting: 2, students: [student('s1', 'Ann')], recoverable: true },
    /^\s*$/,
  ],
])('%s to set a passphrase', (_, fields, words) => {
  const view = dashboardView({ recoverable: false, ...fields });
  const credential = { code: 'W4YB4K', token: 'unsaved' };
  expect(render(WayBackIn, { model: fakeModel(view).model, view, credential }).container.textContent).toMatch(words);
});
