/** A class's campaign on the students' phones, the dashboard and the projector. */
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend, openInstructorLink } from './table/class.ts';
import { look, PHONE } from './table/look.ts';
import { Person } from './table/person.ts';

const steps = (['arrive', 'missions', 'end'] as const).map((kind) => ({ kind, minutes: 10 }));
const TO_MISSIONS = { type: 'go', from: 0, to: 1 } as const;

test('each meeting opens with the first night of its own protocol', async ({ browser, baseURL: origin }) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const { page } = await attend(browser, code, 'Ann', { baseURL, viewport: PHONE });
  const [paxos, commit] = [page.getByText(/Rival plans/), page.getByText(/All or none/)];
  for (const [i, protocol] of ['paxos', 'two-phase-commit', 'paxos'].entries()) {
    if (i > 0) await instructor.rule({ type: 'next-meeting', from: i });
    await instructor.rule({ type: 'set-steps', steps, protocol });
    // A fresh page has loaded nothing of the protocol yet.
    await page.reload();
    await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
    await instructor.rule(TO_MISSIONS);
    const [own, other] = protocol === 'paxos' ? [paxos, commit] : [commit, paxos];
    await expect(own.or(other).first()).toBeVisible();
    expect(await other.count()).toBe(0);
  }
  instructor.close();
  await page.context().close();
});

test('a class sees each room’s night and stars, and a latecomer joins people', async ({
  browser,
  page,
  baseURL: origin,
}) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const student = await attend(browser, code, 'Ann', { baseURL, viewport: PHONE });
  const others = Array.from({ length: 11 }, (_, i) => new LiveStudent(baseURL, `student ${i}`));
  for (const [i, other] of others.entries()) await other.attend(code, `Student ${i}`);
  await instructor.rule({ type: 'set-steps', steps });
  await instructor.rule(TO_MISSIONS);
  await expect(student.page.getByText('Night 1: Rival plans')).toBeVisible();
  await look(student.page, 'mission', 'student');
  const late = await Person.arrive(browser, 'Lee', { viewport: PHONE });
  await late.page.goto('/');
  await late.page.getByLabel('Room or class code').fill(code);
  await late.page.getByLabel('Your name').fill(late.name);
  await late.button('Join').click();
  await expect(late.page.getByText('You’ll get a seat of your own in the next game.')).toBeVisible();
  await look(late.page, 'mission', 'latecomer');

  const [room = ''] = instructor.desk.rooms;
  await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0 });
  await instructor.request('act', { id: instructor.newId(), room, command: { type: 'end' } });
  await student.button('Ready').click();
  await late.button('Ready').click();
  await expect(late.page.getByText('Night 2: The lost proposal')).toBeVisible();
  await expect(late.page.locator('.desk')).toBeVisible();

  await openInstructorLink(page, `/desk/${code}#${instructor.token}`);
  await expect(page.getByText('Let them play.')).toBeVisible();
  const card = page.getByRole('listitem', { name: 'Room 1' });
  await expect(card).toContainText('Night 2: The lost proposal');
  await expect(card.getByRole('img', { name: '1 of 3 stars so far' })).toBeVisible();
  await look(page, 'mission', 'dashboard');
  await page.goto(`/desk/${code}/wall`);
  await expect(page.getByRole('listitem').filter({ hasText: /^Room/ })).toHaveText([
    /^Room 1 ★\s1\/3 ★☆☆ .*Lee/s,
    /^Room 2\s+Night 1\/5/,
  ]);
  await look(page, 'mission', 'projector');
  for (const one of [instructor, ...others]) one.close();
  for (const one of [student, late]) await one.page.context().close();
});
