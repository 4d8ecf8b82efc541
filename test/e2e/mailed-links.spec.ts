/** Links that went through mail, and pages that were left open. */
import { LiveInstructor } from '../support/live-class.ts';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { attend } from './support/class.ts';
import { look } from './support/look.ts';
import { serveSite } from './support/site.ts';

const PHONE = { width: 390, height: 664 };

test('opening a sign-in link that mail has mangled changes nothing until a person presses its button @ci', async ({
  page,
  browser,
  baseURL,
}) => {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass();
  await instructor.request('roster', { names: ['Ann Lee', 'Bo Chen'], only: false });
  await instructor.rule({ type: 'assign', lesson: 'one-officer', own: false, title: null, until: null });
  const { page: phone } = await attend(browser, code, 'Ann Lee', { viewport: PHONE });
  const [ann, bo] = (await instructor.request('links', {})).links.map(({ link }) => link);

  for (const [link, address, name] of [
    [`/class/${code}#${ann}).`, `/class/${code}`, 'Yes, that was me'],
    [`/class/${code}/assignment/1%2523${bo}。`, `/class/${code}/assignment/1`, 'Sign in as Bo Chen'],
    [`/desk/${code}/wall%23${instructor.token}>`, `/desk/${code}/wall`, 'Continue as the instructor'],
    [`/desk/${code}%23${instructor.token}?utm_source=x`, `/desk/${code}?utm_source=x`, 'Continue as the instructor'],
  ]) {
    await page.goto(link);
    await expect(page.getByRole('button', { name })).toBeVisible();
    await expect(page).toHaveURL(address);
  }
  await instructor.enterClass(instructor.token);
  expect(instructor.desk).toMatchObject({ students: [{ name: 'Ann Lee', is: 'here' }], absent: [] });
  await expect(phone.getByRole('heading', { name: 'You’re in' })).toBeVisible();

  await look(page, 'instructor-link', 'phone');
  await page.getByRole('button', { name: 'Continue as the instructor' }).click();
  await expect(page.getByRole('tab', { name: 'Marks' })).toBeVisible();

  await page.goto(`/class/${code}%23${bo}`);
  await expect(page.getByRole('button', { name: 'Sign in as Bo Chen' })).toBeVisible();
  await look(page, 'personal-link', 'phone');
  await page.getByRole('button', { name: 'Sign in as Bo Chen' }).click();
  await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  await page.goto('/lessons/one-officer).');
  await expect(page).toHaveURL('/lessons/one-officer');
  await page.goto(`/class/${code}#${bo}`);
  await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  instructor.close();
});

test('a phone left open joins the next meeting on a press or a manual reload, but not on an app update’s reload', async ({
  browser,
  baseURL,
}) => {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass();
  const { page } = await attend(browser, code, 'Ann', { viewport: PHONE });
  const join = page.getByRole('button', { name: 'Join the meeting' });
  await instructor.rule({ type: 'next-meeting', from: 1 });
  await expect(join).toBeVisible();

  await page.evaluate(() => dispatchEvent(new Event('outdated')));
  await page.reload();
  await expect(join).toBeVisible();
  await instructor.enterClass(instructor.token);
  expect(instructor.desk.students).toEqual([]);
  await look(page, 'join-meeting', 'phone');
  await join.click();
  await instructor.until(() => instructor.desk.students.length === 1, 'Ann');

  await instructor.rule({ type: 'next-meeting', from: 2 });
  await expect(join).toBeVisible();
  await page.reload();
  await expect(page.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  instructor.close();
});

test('the static site opens a link that ends in stray punctuation', async ({ browser, tolerate }, info) => {
  // The host answers with its 404 page, which has to search for the site's root.
  tolerate(/status of 404.*one-officer/, NO_NETWORK);
  const { server, home } = await serveSite(info.outputPath('site'));
  const page = await browser.newPage({ locale: 'en-US' });
  await page.goto(`${home}lessons/one-officer/)。`, { waitUntil: 'commit' });
  await expect(page.getByRole('button', { name: /^Start/ })).toBeVisible();
  await expect(page).toHaveURL(/\/lessons\/one-officer\/?$/);
  server.closeAllConnections();
  server.close();
});
