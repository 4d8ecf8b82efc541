/** The preview's tick lists and questions, for a file and for a connected course. */
import { cleanup, fireEvent, render, screen, waitFor, within } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import RosterCard from '#client/class/people/roster/RosterCard.svelte';
import { rosterOf } from '#shared/class/people/records/records.ts';
import { withCorrections, withRoster } from '#shared/class/people/roster/identify.ts';
import { rosterEffect } from '#shared/class/people/roster/roster-effect.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';

const person = (name, email, lmsId?) => ({ name, id: null, email, username: null, ...(lmsId && { lmsId }) });
const ADA = person('Ada Moss', 'amoss@x.edu');
const TESS = person('Tess Teacher', 'tess@x.edu');
const nameOf = () => null;

afterEach(cleanup);

/** Returns a function that presses the button, and gives the roster after it. */
function show(roster, leftOut = [], props = {}) {
  let register = withRoster({ stored: new Map(), numbered: 0 }, nameOf, roster, 'replace', { leftOut });
  const view = dashboardView({ roster });
  const { model, request } = fakeModel(view);
  request.mockImplementation((_, { students, mode, corrections = [], preview, ...unticked }) => {
    const next = withRoster(withCorrections(register, corrections), nameOf, students, mode, unticked);
    const effect = rosterEffect({}, register, next, nameOf);
    if (!preview) register = next;
    return Promise.resolve({ ok: true, effect, digest: 'digest', remembered: register.leftOut });
  });
  render(RosterCard, { model, view, ...props });
  return async () => {
    await waitFor(() => expect(button().getAttribute('aria-disabled')).toBe('false'));
    await fireEvent.click(button());
    await screen.findByText('Roster uploaded.');
    return rosterOf(register);
  };
}

const button = () => screen.getByRole('button', { name: 'Upload roster' });
const paste = (value) => fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value } });
const list = async (name) => within(await screen.findByRole('group', { name }));

test('somebody who was left out is listed first and unticked, and can be ticked again', async () => {
  const upload = show([ADA], [TESS]);
  await paste('Name,Email\nAda Moss,amoss@x.edu\nTess Teacher,tess@x.edu');
  const [first] = (await list('Students (1 of 2 ticked)')).getAllByRole('checkbox');
  expect([first.checked, first.closest('label').textContent]).toEqual([
    false,
    expect.stringMatching(/Tess.*left out before/),
  ]);
  await fireEvent.click(first);
  expect(await upload()).toEqual([ADA, TESS]);
});

test('a changed address is not uploaded until the instructor has said whose it is', async () => {
  const upload = show([ADA]);
  await paste('Name,Email\nAda Moss,ada@x.edu');
  const question = await list(/^Is .*ada@x\.edu.* on the roster already/);
  screen.getByText(/^First say whether/);
  await fireEvent.click(question.getByRole('radio', { name: /^Yes, as .*amoss@x\.edu/ }));
  expect(await upload()).toEqual([person('Ada Moss', 'ada@x.edu')]);
});

test('a course has no text box, and an unticked match stays listed while its account becomes a new student', async () => {
  const onsent = vi.fn();
  const course = [person('Mal Roy', 'amoss@x.edu', 'moodle:7')];
  const upload = show([ADA], [], { course, onsent });
  const match = (await list(/^Whose record/)).getByRole('checkbox', { name: /^Mal Roy.*→ Ada Moss/ });
  expect(screen.queryByRole('textbox')).toBeNull();
  await fireEvent.click(match);
  await screen.findByText('The roster will have 2 students.');
  expect([match.isConnected, match.checked]).toEqual([true, false]);
  expect(await upload()).toEqual([ADA, ...course]);
  expect(onsent).toHaveBeenCalledOnce();
});

test('a course of 401 is one stop for the Tab key, and is uploaded once its teacher has been found and unticked', async () => {
  const students = Array.from({ length: 400 }, (_, i) => person(`Student ${i}`, `s${i}@x.edu`, `moodle:${i}`));
  const upload = show([], [], { course: [...students, { ...TESS, lmsId: 'moodle:t' }] });
  const search = await screen.findByPlaceholderText(/^Find a name/);
  const boxes = () => [...search.closest('fieldset').querySelectorAll('[type=checkbox]')];
  screen.getByText(/at most 400 names/);
  expect(boxes().filter(({ tabIndex }) => tabIndex === 0)).toHaveLength(1);
  await fireEvent.keyDown(boxes()[0], { key: 'End' });
  expect(document.activeElement).toBe(boxes()[400]);
  await fireEvent.input(search, { target: { value: 'tess' } });
  expect(boxes()).toHaveLength(1);
  await fireEvent.click(boxes()[0]);
  expect(await upload()).toEqual(students);
});

test.each([
  ['first', [], true],
  ['later', [ADA], false],
])(
  'the preview of a %s roster warns of zeros for past meetings only if they will be given',
  async (_, roster, warns) => {
    const meetings = [1, 2].map((number) => ({ key: number, number, topic: null, protocol: 'paxos', began: 1 }));
    show(roster, [], { view: dashboardView({ roster, meetings, meeting: 2 }) });
    await paste('Name,Email\nTess Teacher,tess@x.edu');
    await waitFor(() => expect(button().getAttribute('aria-disabled')).toBe('false'));
    expect(screen.queryByText(/get 0 for/) !== null).toBe(warns);
  },
);
