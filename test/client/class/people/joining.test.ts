/** The setting for who may join under a new name, and what the dashboard and the projector say about it. */
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import CourseCard from '#client/class/lms/CourseCard.svelte';
import WallCode from '#client/class/meetings/projector/WallCode.svelte';
import JoiningChoice from '#client/class/people/joining/JoiningChoice.svelte';
import JoiningNotices from '#client/class/people/joining/JoiningNotices.svelte';
import { refused } from '#shared/wire/refusal.ts';
import { listed } from '../../../support/listed.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';

afterEach(cleanup);

const COURSE = { title: 'Distributed Systems', teachers: 0 };
const ADDRESS = 'https://lms.example.edu/mod/lti/view.php?l=4';
const TURNED_AWAY = { joining: 'nobody', turnedAway: 3 };
const ASSISTANT = { id: 't1', role: 'assistant', sections: null };

const press = async (name) => fireEvent.click(await screen.findByRole('button', { name }));
const radio = (name) => screen.getByRole<HTMLInputElement>('radio', { name });

function show(component, fields = {}, props = {}) {
  const view = dashboardView(fields);
  const fake = fakeModel(view);
  const { rerender } = render(component, { model: fake.model, view, ...props });
  return { ...fake, change: (more) => rerender({ view: { ...view, ...more } }) };
}

test.each([
  ['The roster', 'roster'],
  ['Nobody', 'nobody'],
  ['Anybody, without a PIN', 'no-pin'],
])('choosing “%s” sets who may join at once', async (name, joining) => {
  const { taught } = show(JoiningChoice);
  expect(radio('Anybody').checked).toBe(true);
  await fireEvent.click(radio(name));
  expect(taught).toEqual([{ type: 'set-joining', joining }]);
});

test('a choice of who may join is taken back if the server refuses it', async () => {
  const { refusals } = show(JoiningChoice);
  refusals.push(refused('not-permitted'));
  await fireEvent.click(radio('Nobody'));
  await waitFor(() => expect(radio('Anybody').checked).toBe(true));
});

test('a class that takes only the roster’s names is warned until it has a roster', async () => {
  const { change } = show(JoiningChoice, { joining: 'roster' });
  screen.getByText(/has no roster, so nobody new can join/);
  await change({ roster: listed('Ann') });
  expect(screen.queryByRole('alert')).toBeNull();
});

test.each([
  ['Allow the roster’s names', listed('Ann'), 'roster'],
  ['Allow any name', [], 'anybody'],
])('“%s” lets in those who were turned away, and can be taken back', async (button, roster, joining) => {
  const { taught, change } = show(JoiningNotices, { ...TURNED_AWAY, roster });
  screen.getByText('3 people couldn’t join by typing a name.');
  await press(button);
  await change({ joining, turnedAway: undefined });
  await press('Stop allowing');
  expect(taught).toEqual([joining, 'nobody'].map((rule) => ({ type: 'set-joining', joining: rule })));
});

test('an assistant sees that people are turned away, but can’t allow their names', () => {
  show(JoiningNotices, { ...TURNED_AWAY, you: ASSISTANT });
  screen.getByText(/^3 people couldn’t join.*An instructor can allow that/);
  expect(screen.queryByRole('button', { name: /^Allow/ })).toBeNull();
});

test('the notice of people turned away stays closed until there is another, and goes when the meeting ends', async () => {
  const { change } = show(JoiningNotices, TURNED_AWAY);
  await fireEvent.click(screen.getAllByRole('button').at(-1));
  expect(screen.queryByText(/couldn’t join/)).toBeNull();
  await change({ turnedAway: 4 });
  screen.getByText(/^4 people/);
  await change({ turnedAway: 4, recess: { meeting: 1, section: null } });
  expect(screen.queryByText(/couldn’t join/)).toBeNull();
});

test('an assistant lets in everybody who waits at a locked class', async () => {
  const lockedOut = ['s7', 's8'].map((student) => ({ student, name: 'Ann', record: `r${student}` }));
  const { request } = show(JoiningNotices, { lockedOut, you: ASSISTANT });
  await press('Let in');
  expect(request).toHaveBeenCalledWith('records', { command: { type: 'let-in', students: ['s7', 's8'] } });
});

test.each([
  ['Use your name as it is on the roster', { joining: 'roster' }],
  ['First time? Open your personal link instead', { joining: 'nobody' }],
  ['First time? Come through your course', { joining: 'nobody', course: { ...COURSE, lms: 'Canvas' } }],
  ['Then continue with Moodle', { joining: 'nobody', course: { ...COURSE, lms: 'Moodle', address: ADDRESS } }],
])('the projector says “%s” only while not just any name will do', async (words, fields) => {
  const { change } = show(WallCode, fields);
  screen.getByText(words);
  await change({ joining: 'anybody' });
  expect(screen.queryByText(words)).toBeNull();
});

test('the owner pastes the course’s address, and is told if it is refused', async () => {
  const { request } = show(CourseCard, {}, { course: COURSE });
  const field = screen.getByRole('textbox', { description: /^Paste it from your LMS/ });
  request.mockResolvedValueOnce(refused('bad-address'));
  await fireEvent.input(field, { target: { value: 'moodle' } });
  await press('Save address');
  await screen.findByRole('alert');
  await fireEvent.input(field, { target: { value: ` ${ADDRESS} ` } });
  await press('Save address');
  await screen.findByText('Saved');
  expect(request).toHaveBeenLastCalledWith('course', { command: { type: 'set-address', address: ADDRESS } });
});
