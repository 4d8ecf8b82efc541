/** Students who share a name or a computer, on a phone. */
import type { Page } from '@playwright/test';
import { LiveInstructor } from '../support/live-class.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { look } from './support/look.ts';

test.use({ viewport: { width: 390, height: 844 } });

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Closes the tab and opens the same link in a new one. */
async function reopen(page: Page, link: string): Promise<Page> {
  const next = await page.context().newPage();
  await page.close();
  await next.goto(link);
  return next;
}

test('namesakes on the roster share a computer, in a class and in an assignment', async ({ page, baseURL }) => {
  const instructor = new LiveInstructor(baseURL ?? '', 'Ms Wu');
  const code = await instructor.openClass();
  const students = ['0012', '0013'].map((id) => ({ name: 'Wang Wei', id, email: null }));
  await instructor.request('roster', { students, only: true });
  async function joinWith(tab: Page, id: string): Promise<void> {
    await tab.getByLabel('Your name').fill('Wang Wei');
    await press(tab, 'Join class');
    if (tab !== page) await press(tab, 'No, I’m someone else with this name');
    await tab.getByLabel(/^Student ID/).fill(id);
    await tab.keyboard.press('Enter');
  }

  await page.goto(`/class/${code}`);
  await joinWith(page, '0099');
  await expect(page.getByRole('alert')).toContainText('matches nobody');
  await look(page, 'door-which-student', 'phone-light-en');
  await page.getByLabel(/^Student ID/).fill('0013');
  await press(page, 'Join class');
  await expect(page.getByRole('main').getByText('You’ve joined as Wang Wei')).toBeVisible();

  // The first tab stays open, because a name that is left with nothing done under it is forgotten.
  let tab = await reopen(await page.context().newPage(), `/class/${code}`);
  await press(tab, 'Not you? Switch');
  await joinWith(tab, '0012');
  await expect(tab.getByRole('main').getByText('You’ve joined as Wang Wei (2)')).toBeVisible();
  tab = await reopen(tab, `/class/${code}`);
  await expect(tab.getByRole('status').getByText('You’ve joined as Wang Wei (2)')).toBeVisible();
  const keys = () => instructor.desk.students.map(({ key }) => key);
  expect(keys()).toEqual(['id:0013', 'id:0012']);
  await look(tab, 'door-resumed', 'phone-light-en');
  await press(tab, 'Not you? Switch');
  await tab.getByLabel('Your name').fill('Wang Wei');
  await press(tab, 'Join class');
  await press(tab, 'I’m Wang Wei');
  await expect(tab.getByRole('main').getByText(/^You’ve joined as Wang Wei$/)).toBeVisible();
  await expect.poll(keys).toEqual(['id:0013']);

  await instructor.request('roster', { students, only: false });
  await instructor.rule({ type: 'assign', lesson: 'one-officer', own: false, title: null, until: null });
  await tab.goto(`/class/${code}/assignment/1`);
  await expect(tab.getByText('Continue as Wang Wei')).toBeVisible();
  await press(tab, 'Not you? Switch');
  await tab.getByLabel('Your name or student number').fill('Ann');
  await tab.keyboard.press('Enter');
  await tab.waitForURL(/\/room\//);
  tab = await reopen(tab, `/class/${code}/assignment/1`);
  await expect(tab.getByText('Continue as Ann')).toBeVisible();
  await look(tab, 'door-assignment-last', 'phone-light-en');
  await press(tab, 'Not you? Switch');
  await tab.getByLabel('Your name or student number').fill('Ann');
  await tab.keyboard.press('Enter');
  await expect(tab.getByText('Have you used this name here before?')).toBeVisible();
  await look(tab, 'door-assignment', 'phone-light-en');
  await press(tab, 'No, I’m someone else with this name');
  await tab.waitForURL(/\/room\//);
  expect(await instructor.request('results', { assignment: 1 })).toMatchObject({
    attempts: [{ name: 'Ann' }, { name: 'Ann (2)' }],
  });
  instructor.close();
});

test('namesakes share a computer in a plain room', async ({ page, baseURL }) => {
  const host = await new LivePlayer(baseURL ?? '', 'Ada').open();
  await page.goto('/');
  await page.getByLabel('Room or class code').fill(host.code);
  await page.getByLabel('Your name').fill('Ada');
  await press(page, 'Join');
  await press(page, 'No, I’m someone else with this name');
  await page.waitForURL(/\/room\//);

  let tab = await reopen(page, `/room/${host.code}`);
  await press(tab, 'Not you? Switch');
  await tab.getByLabel('Your name').fill('Ada');
  await press(tab, 'Join room');
  await expect(tab.getByRole('button', { name: 'I’m Ada (2)' })).toBeVisible();
  await look(tab, 'door-name-taken', 'phone-light-en');
  await press(tab, 'No, I’m someone else with this name');
  await expect(tab.getByRole('region', { name: 'Seats' })).toBeVisible();
  tab = await reopen(tab, `/room/${host.code}`);
  await expect(tab.getByText('You’ve joined as Ada (3)')).toBeVisible();
  await press(tab, 'Not you? Switch');
  await press(tab, 'Continue as Ada (2)');
  await expect(tab.getByRole('region', { name: 'Seats' })).toBeVisible();
  await tab.reload();
  await expect(tab.getByText('You’ve joined as Ada (2)')).toBeVisible();
  host.close();
});
