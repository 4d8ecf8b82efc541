/** A term in the browser: two meetings and a homework, from the home page to the gradebook and its export. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, NO_NETWORK, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt, confirmOption, givePin } from './support/class.ts';
import { LAPTOP, look } from './support/look.ts';
import { picture } from './support/picture.ts';

const PHONE = { viewport: { width: 390, height: 844 } };
/** The shortest plan that gives marks. The other tests of a class play its games. */
const STEPS = (['arrive', 'ticket', 'end'] as const).map((kind) => ({ kind, minutes: 3 }));

/** Answers with the first option, and returns once the server has marked it. */
async function answer(phone: Page): Promise<void> {
  await confirmOption(phone.locator('[data-option][aria-disabled="false"]').first());
  await expect(phone.locator('[data-option].key')).toBeVisible();
}

test('two meetings and a homework, from the home page to the gradebook @picture @ci', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  const runMeeting = async (phone: Page) => {
    await besideDesk(page, (desk) => desk.teach({ type: 'set-steps', steps: STEPS }));
    await instructor.next('Start exit ticket').click();
    await answer(phone);
    await instructor.next('Wrap up').click();
    const counts = page.getByRole('checkbox', { name: 'Exit ticket' });
    await counts.click();
    await expect(counts).not.toBeChecked();
    await counts.click();
    await expect(counts).toBeChecked();
  };

  await test.step('the instructor secures a way back in', async () => {
    await expect(page.getByText('Only this browser can open the class.')).toBeVisible();
    await picture('new-class', page);
    await page.getByRole('link', { name: 'Set a passphrase' }).click();
    await look(page, 'term-secure', 'laptop');
    await page.getByLabel(/^New passphrase/).fill('three blue armies');
    await instructor.button('Set passphrase').click();
    await expect(page.getByText(/^Passphrase saved/)).toBeVisible();
    await instructor.tab('Teach');
  });

  const { page: ada } = await attend(browser, code, 'Ada', PHONE);
  const { page: bo } = await attend(browser, code, 'Bo', PHONE);

  await test.step('Ada works in the first meeting and does the homework, and Bo only sits there', async () => {
    await runMeeting(ada);
    await expect(ada.getByText('You have a few more minutes to finish.')).toBeVisible();
    await expect(page.getByText(/^0 of 2 finished the exit ticket, and 2 are still answering/)).toBeVisible();
    for (let i = 2; i <= 5; i += 1) {
      await ada.getByRole('button', { name: 'Next question' }).click();
      await confirmOption(ada.locator('[data-option][aria-disabled="false"]').first());
    }
    await expect(ada.getByText(/÷ 5 /)).toBeVisible();
    await instructor.button('Change').click();
    await expect(page.getByRole('dialog')).toBeVisible();
    await picture('homework', page.getByRole('dialog'));
    await page.keyboard.press('Escape');
    await instructor.button(/^Assign homework/).click();
    await look(page, 'term-end', 'laptop');
    await instructor.next('Show the key points').click();
    await instructor.next('End the meeting').click();
    await expect(page.getByRole('heading', { name: 'Meeting 1 is over' })).toBeFocused();
    await look(page, 'term-summary', 'laptop');
    await expect(ada.getByRole('heading', { name: 'Class is over' })).toBeVisible();
    await ada.getByRole('link', { name: /questions$/ }).click();
    await ada.getByRole('button', { name: 'Open homework' }).click();
    await answer(ada);
    await Promise.all([ada.close(), bo.close()]);
  });

  await test.step('only Bo comes to the second meeting, on a new phone', async () => {
    await instructor.button('Start Meeting 2').press('Enter');
    await expect(page.getByRole('region', { name: 'Teach a meeting' }).getByText('Meeting 2')).toBeVisible();
    await expect(page.locator('main :focus')).toBeVisible();
    const phone = await browser.newPage({ ...PHONE, locale: 'en-US' });
    await phone.goto(new URL(`/class/${code}`, page.url()).href);
    await expect(phone.getByRole('link', { name: /questions$/ })).toBeVisible();
    await phone.getByLabel('Your name').fill('Bo');
    await phone.keyboard.press('Enter');
    await givePin(phone);
    await expect(page.getByRole('heading', { name: '1 of 2 online' })).toBeVisible();
    await look(page, 'term-second', 'laptop');
    await runMeeting(phone);
  });

  await test.step('the gradebook keeps the three apart', async () => {
    await instructor.tab('Settings');
    await page.getByRole('group', { name: 'Grade by' }).getByText('Participation').click();
    await instructor.tab('Marks');
    const cells = (name: string) => page.getByRole('row', { name: new RegExp(`^${name} `) }).getByRole('gridcell');
    await expect(page.getByRole('columnheader')).toContainText(['Average', 'Meeting 1', 'Homework 1', 'Meeting 2']);
    await expect(cells('Ada')).toHaveText(['50', '100', 'Begun', '0 Absent']);
    await expect(cells('Bo')).toHaveText(['50', '0', 'Not begun', '100']);
    await look(page, 'term-gradebook', 'laptop');
  });

  await test.step('the instructor excuses Ada by keyboard, and the export agrees', async () => {
    await page.getByRole('button', { name: '0 Absent', exact: true }).press('Enter');
    await page.locator('summary', { hasText: 'Change or excuse' }).press('Enter');
    await page.getByRole('checkbox', { name: /^Excuse/ }).check();
    await page.setViewportSize(PHONE.viewport);
    await look(page, 'term-cell', 'phone');
    await page.getByLabel('Note', { exact: true }).press('Enter');
    await expect(page.getByRole('button', { name: 'Excused' })).toBeFocused();
    await look(page, 'term-gradebook', 'phone');
    await instructor.button('Export grades').click();
    await expect(page.getByText('Meeting 2 is still running.')).toBeVisible();
    await look(page, 'term-export', 'phone');
    await instructor.button('End the meeting').press('Enter');
    await instructor.button('Yes, end Meeting 2').press('Enter');
    await expect(page.getByText('The meeting has ended, and its marks are final.')).toBeVisible();
    await expect(page.getByRole('dialog').locator(':focus')).toBeVisible();
    const download = page.waitForEvent('download');
    await instructor.button('Download CSV').click();
    expect(await readFile(await (await download).path(), 'utf8')).toContain('\r\nAda,,,,100,100,,,');
    await page.keyboard.press('Escape');
  });

  await test.step('a class of 30 fits on a laptop, in one table', async () => {
    const names = ['Ada', 'Bo', ...Array.from({ length: 28 }, (_, i) => `Student ${i + 1}`)];
    const students = names.map((name, i) => ({ name, id: `S${i + 1}`, email: null, username: null }));
    await besideDesk(page, (desk) => desk.request('roster', { students, only: false, mode: 'replace' }));
    await expect(page.getByRole('rowheader')).toHaveCount(31);
    for (const [width, height] of [
      [1920, 1080],
      [1280, 800],
      [1366, 768],
    ] as const) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => scrollTo(0, 0));
      await expect(page.getByRole('grid')).toHaveCount(1);
      await expect(page.getByRole('rowheader').last()).toBeInViewport({ ratio: 1 });
    }
  });

  await test.step('the roster’s IDs carry the marks to Moodle and Canvas', async () => {
    await instructor.button('Export grades').click();
    for (const [format, row] of [
      ['Moodle', /^S1,.*100,/m],
      ['Canvas', /^Ada,,S1,S1,,100,EX/m],
    ] as const) {
      await page.getByRole('group', { name: 'Format' }).getByText(format).click();
      const download = page.waitForEvent('download');
      await instructor.button('Download CSV').click();
      expect(await readFile(await (await download).path(), 'utf8')).toMatch(row);
    }
  });
});

test('homework assigned from two dashboards is created once, and opens by class code after the instructor has left', async ({
  page,
  browser,
  tolerate,
}) => {
  tolerate(NO_NETWORK);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  const { page: ada } = await attend(browser, code, 'Ada', PHONE);
  await besideDesk(page, async (desk) => {
    await desk.teach({ type: 'set-steps', steps: STEPS });
    await desk.rule({ type: 'go', from: 0, to: 2 });
  });
  const elsewhere = await browser.newContext({ storageState: await page.context().storageState(), locale: 'en-US' });
  const other = await elsewhere.newPage();
  await other.goto(page.url());

  await test.step('a press that was made offline adds nothing, and shows no error', async () => {
    const assign = other.getByRole('button', { name: /^Assign homework/ });
    await expect(assign).toBeVisible();
    await elsewhere.setOffline(true);
    await assign.click();
    await instructor.button(/^Assign homework/).click();
    await expect(instructor.button(/^Assign homework/)).toBeHidden();
    await elsewhere.setOffline(false);
    await expect(assign).toBeHidden();
    await expect.poll(() => other.evaluate(() => Object.keys(localStorage).join())).not.toContain('outbox/');
    await expect(other.getByText(/Someone else/)).toBeHidden();
  });

  await test.step('closing the tab during the countdown asks first, and ends the meeting', async () => {
    await instructor.next('End the meeting').click();
    const asked = page.waitForEvent('dialog');
    await page.close({ runBeforeUnload: true });
    await (await asked).accept();
    await expect(ada.getByRole('heading', { name: 'Class is over' })).toBeVisible();
  });

  await test.step('Ada enters the code and her PIN on a second device', async () => {
    const phone = await browser.newPage({ ...PHONE, locale: 'en-US' });
    await phone.goto(new URL('/', other.url()).href);
    await phone.getByLabel('Room or class code').fill(code);
    await phone.getByLabel('Your name').fill('Ada');
    await phone.keyboard.press('Enter');
    await givePin(phone);
    await expect(phone.getByRole('link', { name: /questions$/ })).toHaveCount(1);
    await look(phone, 'term-second-device', 'phone');
    await phone.getByRole('link', { name: /questions$/ }).click();
    await phone.getByRole('button', { name: 'Open homework' }).click();
    await answer(phone);
  });
});
