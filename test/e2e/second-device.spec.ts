/** One name on a phone and on a laptop: the same student's, or a classmate's. */
import { LiveInstructor } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, confirmOption, instructorAt } from './support/class.ts';
import { LAPTOP, look } from './support/look.ts';

const PHONE = { width: 390, height: 664 };
const HOMEWORK = {
  type: 'assign',
  title: 'Week 1',
  until: null,
  task: { kind: 'questions', concepts: ['promising'], count: 2 },
};

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

async function laptopAt(browser, address) {
  const page = await (await browser.newContext({ viewport: LAPTOP })).newPage();
  await page.goto(address);
  return page;
}

async function answerOne(page) {
  await confirmOption(page.locator('[data-option]').first());
  await expect(page.getByRole('button', { name: /^Next/ })).toBeVisible();
}

test('a student adds her laptop with a code from her phone, and the code works only once', async ({
  browser,
  baseURL,
}) => {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  await instructor.rule(HOMEWORK);
  const { page: phone } = await attend(browser, code, 'Ana', { viewport: PHONE });

  const laptop = await laptopAt(browser, `/class/${code}/assignment/1`);
  await laptop.getByLabel('Your name or student number').fill('ana');
  await press(laptop, 'Open homework');
  await expect(laptop.getByText('This name is in use on another device.')).toBeVisible();
  await look(laptop, 'device-name-in-use', 'laptop');

  await press(phone, 'Class');
  await press(phone, 'Add a device');
  const pin = await phone
    .getByRole('dialog')
    .getByText(/^\d{4} \d{4}$/)
    .innerText();
  await look(phone, 'device-add', 'phone');
  await press(laptop, 'Use a code from my other device');
  await laptop.getByLabel('8-digit code').fill(pin);
  await look(laptop, 'device-enter', 'laptop');
  await press(laptop, 'Connect this device');
  await expect(laptop.getByText('Continue as Ana')).toBeVisible();
  await look(laptop, 'device-paired', 'laptop');

  const stranger = await laptopAt(browser, `/class/${code}#pin-${pin.replace(' ', '')}`);
  await press(stranger, 'Connect this device');
  await expect(stranger.getByRole('alert')).toContainText('has been used');
  expect(instructor.desk.claims).toEqual([]);
  instructor.close();
});

test('a second device does homework at once, and the instructor settles whose it is', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  await besideDesk(page, (desk) => desk.rule(HOMEWORK));
  const { page: phone } = await attend(browser, code, 'Ana', { viewport: PHONE });
  await phone.getByRole('link', { name: 'Week 1' }).click();
  await press(phone, 'Open homework');
  await answerOne(phone);

  const { page: other } = await attend(browser, code, 'Ana', { viewport: PHONE });
  await expect(other.getByText('Your work here is saved separately')).toBeVisible();
  await look(other, 'device-apart', 'phone');
  await press(other, 'Use a code from my other device');
  await look(other, 'device-apart-dialog', 'phone');
  await other.keyboard.press('Escape');
  await other.getByRole('link', { name: 'Week 1' }).click();
  await press(other, 'Open homework');
  await answerOne(other);
  await look(other, 'device-apart-homework', 'phone');

  await instructor.tab('Marks');
  await expect(page.getByRole('button', { name: /second device/ }).first()).toBeVisible();
  await look(page, 'device-gradebook', 'laptop');
  await press(page, 'Compare them');
  await expect(page.getByRole('dialog')).toContainText('Each device has made its own try at this work.');
  await look(page, 'device-claims', 'laptop');
  await press(page, 'Two students: the second is Ana');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByRole('button', { name: /second device/ })).toHaveCount(0);
  await other.reload();
  await expect(other.getByText('Week 1').first()).toBeVisible();
  await expect(other.getByText('Your work here is saved separately')).toHaveCount(0);
});

test('a note reaches a typed name only after the instructor has approved its device', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  await besideDesk(page, (desk) => desk.rule(HOMEWORK));
  const { page: phone } = await attend(browser, instructor.code, 'Ana', { viewport: PHONE });
  await phone.getByRole('link', { name: 'Week 1' }).click();
  await press(phone, 'Open homework');
  await answerOne(phone);
  await phone.goto(`/class/${instructor.code}`);

  await instructor.tab('Marks');
  await page.getByRole('row', { name: /Ana/ }).getByRole('button').last().click();
  await page.getByText('Change or excuse').click();
  await page
    .getByLabel(/^Override/)
    .first()
    .fill('77');
  await page.getByLabel(/^Note/).fill('In hospital');
  await press(page, 'Save');
  await expect(page.getByText('Ana can’t see this yet')).toBeVisible();
  await look(page, 'device-approve', 'laptop');

  await phone.getByRole('main').getByRole('button', { name: 'My marks' }).click();
  await expect(phone.getByRole('dialog')).toContainText('Not shown on this device');
  await expect(phone.getByRole('dialog')).not.toContainText('In hospital');
  await look(phone, 'device-partial', 'phone');
  await press(page, 'Approve Ana’s device');
  await expect(phone.getByRole('dialog')).toContainText('In hospital');
});

test('the owner of a personal link is asked about the work under her typed name', async ({ browser, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  await instructor.request('roster', { students: [{ name: 'Ana García', id: '7', email: null }], only: false });
  await instructor.rule(HOMEWORK);
  const { links } = await instructor.request('links', {});
  const impostor = await laptopAt(browser, `/class/${code}/assignment/1`);
  await impostor.getByLabel('Your name or student number').fill('ana garcia');
  await press(impostor, 'Open homework');
  await answerOne(impostor);

  const ana = await laptopAt(browser, `/class/${code}/assignment/1#${links[0].link}`);
  await ana.setViewportSize(PHONE);
  await expect(ana.getByRole('main')).toContainText('They took part in Week 1.');
  await look(ana, 'device-was-this-you', 'phone');
  await press(ana, 'No, that wasn’t me');
  await press(ana, 'Open homework');
  await expect(ana.getByText('Question 1 of')).toBeVisible();
  expect(instructor.desk.claims).toMatchObject([{ proven: true }]);
  instructor.close();
});
