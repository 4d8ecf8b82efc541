/** Showing a student their personal link as a QR code. */
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { setHiddenOnScreen } from '#client/class/base/hidden.svelte.ts';
import Seating from '#client/class/meetings/rooms/Seating.svelte';
import QrCode from '#client/ui/parts/QrCode.svelte';
import { dashboardView, fakeModel, student } from '../../support/dashboard.ts';
import { settled } from '../../support/fake-socket.ts';
import { row } from '../../support/gradebook.ts';

afterEach(() => {
  cleanup();
  setHiddenOnScreen('names', false);
});

const ANA = row('Ana Garcia', { record: 'rs1', aliases: [{ who: 's1', name: 'Ana Garcia' }] });
const NAMESAKE = row('Ana Garcia (2)', { record: 'rs2', key: undefined });
const BOB = row('Bob Lee', { record: 'rs3', needsLink: true });

const press = async (name) => fireEvent.click(await screen.findByRole('button', { name }));
const shownCode = async (name) =>
  (await screen.findByRole('img', { name: `QR code that signs in as ${name}` })).innerHTML;

function codeOf(secret) {
  const text = `http://10.0.0.1:${location.port}/class/K7Q4MX#${secret}`;
  const { container, unmount } = render(QrCode, { text, label: '' });
  const drawn = container.querySelector('svg').innerHTML;
  unmount();
  return drawn;
}

async function seating(fields = {}) {
  const students = [student('s1', 'Ana Garcia'), student('s2', 'Ana Garcia (2)')];
  const view = dashboardView({ students, rooms: [], lan: ['10.0.0.1'], ...fields });
  const { model, request } = fakeModel(view);
  const server = { records: [ANA, NAMESAKE, BOB], secret: 'old' };
  request.mockImplementation((_, { command }) => {
    if (command?.type === 'replace-link') server.secret = 'new';
    const links = server.records.map(({ record }) => ({ record, link: `${server.secret}-${record}` }));
    return Promise.resolve({ ok: true, records: server.records, links });
  });
  render(Seating, { model, view });
  await settled();
  return request;
}

test('a student’s seat leads to their own link, which says what it does to an impostor', async () => {
  await seating();
  await press(/^Ana Garcia(?! \()/);
  await press('Show personal link');
  expect(await shownCode('Ana Garcia')).toBe(codeOf('old-rs1'));
  screen.getByText(/signs out anybody else who uses the name/);
});

test('a student who needs their link gets it in one press from their row', async () => {
  await seating();
  await fireEvent.click(screen.getByRole('button', { name: 'Show link', description: /^Bob Lee.*needs their link/ }));
  expect(await shownCode('Bob Lee')).toBe(codeOf('old-rs3'));
});

test('a numbered namesake’s link leads on to that of the student whose name it is', async () => {
  await seating();
  await press(/^Ana Garcia \(2\)/);
  await press('Show personal link');
  await press('Show the link of Ana Garcia');
  expect(await shownCode('Ana Garcia')).toBe(codeOf('old-rs1'));
});

test('replacing a link says what that does, needs a second press, and then shows the new link', async () => {
  const request = await seating();
  await press('Show link');
  await fireEvent.click(await screen.findByRole('button', { description: /signs out all their browsers.*their PIN/ }));
  const replacement = ['records', { command: { type: 'replace-link', record: 'rs3' } }];
  expect(request.mock.calls).not.toContainEqual(replacement);
  await press('Yes, sign them out everywhere');
  await waitFor(async () => expect(await shownCode('Bob Lee')).toBe(codeOf('new-rs3')));
});

test('no link is shown while names are hidden', async () => {
  setHiddenOnScreen('names', true);
  await seating();
  await press('Show link');
  await screen.findByText(/^The link stays hidden/);
  await settled();
  expect(document.body.innerHTML).not.toMatch(/Bob|QR code/);
});

test('an assistant isn’t offered a student’s link', async () => {
  await seating({ you: { id: 't1', role: 'marker', sections: null } });
  await press(/^Bob Lee/);
  expect(screen.queryByRole('button', { name: /^Show .*link/ })).toBeNull();
});
