/** The term on one screen: the unit with dates for two sections, a meeting with its homework, and next term's copy. */
import type { Page } from '@playwright/test';
import { newToken } from '#server/system/random-ids.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { besideDesk, instructorAt } from './support/class.ts';
import { change, LAPTOP, look, lookAround } from './support/look.ts';
import { picture } from './support/picture.ts';

const NAMES = 'Ada Ben Cem Dara Eli Fay Gus Hana'.split(' ');
const LIGHT = { viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' } as const;

const termOf = (page: Page) => page.getByRole('table', { name: 'This term' });

test('a term’s meetings are planned, started from the Meetings table and copied @picture', async ({
  page,
  browser,
  baseURL,
}) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const row = (meeting: number) => termOf(page).getByRole('row').nth(meeting);
  const day = (days: number) => new Date(Date.now() + days * 86_400_000).toLocaleDateString('sv');
  const students = NAMES.map((name, i) => ({ name, id: null, email: null, section: i < 4 ? 'Lab Mon' : 'Lab Thu' }));
  await besideDesk(page, (desk) => desk.request('roster', { students, only: false }));

  await instructor.tab('Meetings');
  await instructor.button('Add the five-week unit').click();
  await expect(page.getByRole('rowheader')).toHaveCount(5);
  await instructor.button('Set dates').click();
  await page.getByLabel(/^Meeting 1 .* Lab Mon$/).fill(day(0));
  await page.getByLabel(/^Meeting 1 .* Lab Thu$/).fill(day(3));
  await expect(page.getByLabel(/^Meeting 5 .* Lab Thu$/)).toHaveValue(day(31));
  await lookAround(page, 'meetings-dates');
  await change(page, LIGHT);
  await instructor.button('Save dates').click();

  await test.step('Monday’s section meets, and its wrap-up assigns the homework', async () => {
    await instructor.button('Start Meeting 1 · Lab Mon').click();
    await expect(page.getByRole('region', { name: 'Teach a meeting' })).toBeVisible();
    await besideDesk(page, async (desk) => {
      const slides = [`Homework: ${baseURL}/class/${instructor.code}/assignment/1`];
      const steps = [{ kind: 'arrive' }, { kind: 'ticket' }, { kind: 'end' }, { kind: 'slides', slides }];
      await desk.rule({ type: 'set-steps', steps: steps.map((step) => ({ ...step, id: step.kind, minutes: 3 })) });
      await desk.rule({ type: 'go', from: 0, to: 1 });
      for (const [i, name] of NAMES.slice(0, 3).entries()) {
        const phone = new LiveStudent(baseURL, name);
        const { token } = await phone.attend(instructor.code, name);
        for (let asked = 0; asked < 5; asked += 1) {
          await phone.enterClass(instructor.code, token);
          await phone.request('study', { id: newToken(), command: { type: 'pose' } });
          await phone.enterClass(instructor.code, token);
          const { id, question } = phone.desk.quiz.current;
          const option = question.options.find((one) => (one.id === paxos.questions.solve(question)) === asked >= i).id;
          await phone.request('study', { id: newToken(), command: { type: 'pick', question: id, option } });
        }
        phone.close();
      }
      await desk.rule({ type: 'go', from: 1, to: 2 });
    });
    await expect(page.getByText(/yet to meet: Lab Thu/)).toBeVisible();
    await look(page, 'meetings-wrap-up', 'laptop');
    await instructor.button(/^Assign homework/).click();
    await expect(page.getByText('Assigned', { exact: true })).toBeVisible();
  });

  await instructor.tab('Meetings');
  await expect(row(1)).toContainText(/3 of 4 came.*Start.*3 students, mean\s\d+.*0 of 8 done · due /s);
  await expect(page.getByRole('button', { name: '1 missed meeting 1' })).toBeInViewport({ ratio: 1 });
  await picture('term', page);
  await lookAround(page, 'meetings-term');
  await change(page, LIGHT);
  await instructor.button('Start Meeting 1 · Lab Thu').click();
  await expect(page.getByRole('dialog')).toContainText('This ends “Meeting 1 · Lab Mon”');
  await look(page, 'meetings-start', 'laptop');
  await page.keyboard.press('Escape');

  await test.step('the copy has moved dates and a passphrase, and opens in another browser', async () => {
    await instructor.tab('Settings');
    await instructor.button('Copy for next term').click();
    await expect(page.getByRole('group', { name: /^This link still leads/ })).toContainText('Meeting 1, step 4');
    await page.getByLabel('Date of the first meeting').fill('2099-09-07');
    await page.getByLabel(/^Passphrase for the new class/).fill('three blue armies');
    await lookAround(page, 'meetings-copy');
    await change(page, LIGHT);
    await instructor.button('Create class').click();
    await page.waitForURL((url) => !url.pathname.endsWith(instructor.code));
    const other = await browser.newPage(LIGHT);
    await other.goto(`${page.url()}?tab=meetings`);
    await other.getByLabel('Class passphrase').fill('three blue armies');
    await other.keyboard.press('Enter');
    await other.getByRole('tab', { name: 'Meetings' }).click();
    await expect(termOf(other).getByRole('row').nth(1)).toContainText(/Sep 7.*Draft · due Sep 17/s);
    await expect(termOf(other).getByRole('row').nth(5)).toContainText('Oct 5');
  });
});
