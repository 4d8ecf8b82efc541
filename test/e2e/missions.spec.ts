/** Missions as six friends and as a class see them. */
import { CLASS_DEFAULTS } from '../../shared/class/state.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend } from './table/class.ts';
import { look, PHONE } from './table/look.ts';
import { Person } from './table/person.ts';

test('friends get the rules, each other’s names and the next mission @long', async ({ browser }) => {
  const [host, guest] = [
    await Person.arrive(browser, 'Ada', { viewport: PHONE }),
    await Person.arrive(browser, 'Bob', { viewport: PHONE }),
  ];
  await guest.join(await host.open());
  await expect(guest.page.getByRole('heading', { name: 'How to play' })).toBeVisible();
  await expect(host.page.getByRole('img', { name: /^QR code/ })).toBeVisible();
  await host.sit('P1');
  await guest.sit('A1');
  await host.button('Put bots in the 4 empty seats').click();
  await host.button('Start game').click();
  await expect(host.page.getByText('Your first number is 1.')).toBeVisible();
  await expect(guest.page.locator('[data-seat=P1]')).toContainText('Ada');

  await host.button('Menu').click();
  await host.button('End now').click();
  await host.button('Yes, end it now').click();
  await expect(guest.page.getByText('You’ll be officer 2.')).toBeVisible();
  await host.button('Start now').click();
  await guest.atTable('P2');
  await expect(guest.page.getByText('Mission 2: The lost proposal')).toBeVisible();
  for (const { page } of [host, guest]) await page.context().close();
});

test('a class sees each room’s mission, and a latecomer joins people @long', async ({
  browser,
  page,
  baseURL: origin,
}) => {
  const baseURL = origin ?? '';
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass(CLASS_DEFAULTS);
  for (let i = 1; i <= 11; i += 1) await new LiveStudent(baseURL, `student ${i}`).attend(code, `Student ${i}`);
  const student = await attend(browser, code, 'Ann', { baseURL, viewport: PHONE });
  const steps = (['arrive', 'missions', 'end'] as const).map((kind) => ({ kind, minutes: 10 }));
  for (const command of [
    { type: 'plan', steps },
    { type: 'step', from: 0, to: 1 },
  ] as const) {
    await instructor.request('teach', { id: instructor.newId(), command });
  }
  await expect(student.page.getByText('Mission 1: Rival plans')).toBeVisible();
  await look(student.page, 'mission', 'student');
  const late = await Person.arrive(browser, 'Lee', { viewport: PHONE });
  await late.page.goto('/');
  await late.page.getByLabel('Room or class code').fill(code);
  await late.page.getByLabel('Your name').fill(late.name);
  await late.button('Join').click();
  await expect(late.page.getByText('You’ll get a seat of your own in the next mission.')).toBeVisible();
  await look(late.page, 'mission', 'latecomer');

  await page.goto(`/desk/${code}#${instructor.token}`);
  await expect(page.getByText('Let them play.')).toBeVisible();
  await expect(page.getByText('Mission 1 · 0 finished')).toHaveCount(2);
  await look(page, 'mission', 'dashboard');
  await page.goto(`/desk/${code}/wall`);
  await expect(page.getByRole('listitem').filter({ hasText: /^Room/ })).toHaveText([
    'Room 1 mission 1',
    'Room 2 mission 1',
  ]);
  await look(page, 'mission', 'projector');
  for (const one of [student, late]) await one.page.context().close();
});
