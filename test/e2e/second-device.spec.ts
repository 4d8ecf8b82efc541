/** One name on a phone and on a laptop: the same student's, or a classmate's. */
import { newToken } from '#server/system/random-ids.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, confirmOption, goOnWithoutCode, instructorAt } from './support/class.ts';
import { change, LAPTOP, look, lookAround, LOOKS } from './support/look.ts';

const PHONE = { width: 390, height: 664 };
/** A phone's sheet is a panel on a laptop, so what is open in it stays open only in these looks. */
const PHONE_LOOKS = LOOKS.filter(({ name }) => name.startsWith('phone'));
const HOMEWORK = {
  type: 'assign',
  title: 'Week 1',
  until: null,
  task: { kind: 'questions', concepts: ['promising'], count: 3 },
};
const TICKET = ['arrive', 'ticket', 'end'].map((kind) => ({ kind, minutes: 3 }));
const QUESTION = 'Have you used this name here before?';
const EARLIER_TRY = 'that try counts instead';

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

/** Looks around, and then returns to English at the page's own size. */
async function inspect(page, state, looks = LOOKS) {
  const viewport = page.viewportSize();
  await lookAround(page, state, looks);
  await change(page, { viewport, locale: 'en-US', colorScheme: 'light' });
}

async function laptopAt(browser, address) {
  const page = await (await browser.newContext({ viewport: LAPTOP, locale: 'en-US' })).newPage();
  await page.goto(address);
  return page;
}

async function answerOne(page) {
  await confirmOption(page.locator('[data-option]').first());
  await expect(page.getByRole('button', { name: /^Next/ })).toBeVisible();
}

/** Types a name into the homework's form on a new device. */
async function homeworkAs(browser, code, name) {
  const page = await laptopAt(browser, `/class/${code}/assignment/1`);
  await page.getByLabel('Your name or student number').fill(name);
  await press(page, 'Open homework');
  return page;
}

/** Types a name into the home page's form on a new device. */
async function joinAs(browser, code, name) {
  const page = await laptopAt(browser, '/');
  await page.getByLabel('Room or class code').fill(code);
  await page.getByLabel('Your name').fill(name);
  await press(page, 'Join');
  return page;
}

async function showPin(page) {
  await press(page, 'Add a device');
  return page
    .getByRole('dialog')
    .getByText(/^\d{4} \d{4}$/)
    .innerText();
}

async function enterPin(page, pin) {
  await page.getByLabel('8-digit code').fill(pin);
  await press(page, 'Connect this device');
}

/** Ana, and then somebody on another device under her name, each answer one question of the homework. */
async function twoTries(page, browser) {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  await besideDesk(page, (desk) => desk.rule(HOMEWORK));
  const first = await homeworkAs(browser, instructor.code, 'Ana');
  await answerOne(first);
  const second = await homeworkAs(browser, instructor.code, 'Ana');
  await goOnWithoutCode(second);
  await expect(second.getByText(EARLIER_TRY)).toBeVisible();
  await answerOne(second);
  return { instructor, first, second };
}

/** How many devices each student has, by name. */
async function deviceCounts(page) {
  let records;
  await besideDesk(page, async (desk) => ({ records } = await desk.request('records', {})));
  return Object.fromEntries(records.map(({ name, devices }) => [name, devices?.length ?? 0]));
}

test('a student continues her homework on a laptop with a code from her phone, which works only once', async ({
  browser,
  baseURL,
}) => {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  await instructor.rule(HOMEWORK);
  const { page: phone } = await attend(browser, code, 'Ana', { viewport: PHONE });
  await phone.getByRole('link', { name: 'Week 1' }).click();
  await press(phone, 'Open homework');
  await answerOne(phone);
  await press(phone, 'Next question');
  await expect(phone.getByText('Question 2 of 3')).toBeVisible();

  const laptop = await homeworkAs(browser, code, 'ana');
  await expect(laptop.getByText(QUESTION)).toBeVisible();
  await inspect(laptop, 'device-homework-question');

  await phone.goto(`/class/${code}`);
  await press(phone, 'Class');
  const pin = await showPin(phone);
  await look(phone, 'device-add', 'phone');
  await press(laptop, 'Yes, connect my other device');
  await enterPin(laptop, pin);
  await expect(laptop.getByText('Continue as Ana')).toBeVisible();
  await expect(phone.getByRole('dialog')).toContainText('Your other device is connected');
  await expect(phone.getByText(pin)).toBeHidden();
  await look(phone, 'device-added', 'phone');
  await press(laptop, 'Open homework');
  await expect(laptop.getByText('Question 2 of 3')).toBeVisible();
  await answerOne(laptop);

  const stranger = await laptopAt(browser, `/class/${code}#pin-${pin.replace(' ', '')}`);
  await press(stranger, 'Connect this device');
  await expect(stranger.getByRole('alert')).toContainText('has been used');
  expect(instructor.desk.flagged).toBeUndefined();
  instructor.close();
});

test('after too many wrong codes, each device says what has happened', async ({ browser, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  const { page: phone } = await attend(browser, code, 'Ana', { viewport: PHONE });
  await press(phone, 'Class');
  const pin = await showPin(phone);
  const wrong = pin.startsWith('0') ? '11111111' : '00000000';

  const classmate = new LiveStudent(baseURL, 'classmate');
  const guess = () => classmate.request('pair', { code, token: newToken(), pin: wrong, name: 'Ana' });
  await expect.poll(async () => (await guess()).code, { intervals: [20] }).toBe('too-many');
  await expect.soft(phone.getByRole('alert')).toContainText('cancelled');

  const laptop = await laptopAt(browser, `/class/${code}#pin-${wrong}`);
  await press(laptop, 'Connect this device');
  await expect(laptop.getByRole('alert')).toContainText(/Too many attempts. Try again in \d+ seconds/);

  await press(phone, 'Get a new code');
  await expect(phone.getByText(/^\d{4} \d{4}$/)).toBeVisible();
  classmate.close();
  instructor.close();
});

test('a student who changes devices during a meeting is one student, with a code or without', async ({
  page,
  browser,
}) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps: TICKET }));
  const { page: phone } = await attend(browser, code, 'Ana', { viewport: PHONE });

  const laptop = await joinAs(browser, code, 'Ana');
  await test.step('without a code, she is listed once', async () => {
    await expect(laptop.getByText(QUESTION)).toBeVisible();
    await inspect(laptop, 'device-class-question');
    await goOnWithoutCode(laptop);
    await expect(laptop.getByRole('heading', { name: 'You’re in' })).toBeVisible();
    await expect(page.getByRole('region', { name: '1 student is online' }).getByRole('listitem')).toHaveText(['Ana']);
    await instructor.tab('Students');
    await expect(page.getByRole('rowheader', { name: /^Ana/ })).toHaveCount(1);
    await inspect(page, 'device-students');
    const wall = await page.context().newPage();
    await wall.goto(`/desk/${code}/wall`);
    await expect(wall.getByRole('listitem')).toHaveText(['Ana']);
    await wall.close();
  });

  await test.step('the exit ticket that she begins on the laptop is hers', async () => {
    await instructor.tab('Teach');
    await instructor.next('Start exit ticket').click();
    await expect(laptop.getByText(EARLIER_TRY)).toBeVisible();
    await inspect(laptop, 'device-ticket');
    await answerOne(laptop);
    await expect(page.getByText('0 of 1 finished').first()).toBeVisible();
    await expect(page.getByRole('row', { name: /Ana/ })).toHaveCount(1);
    await look(page, 'device-ticket-dashboard', 'laptop');
  });

  await test.step('once it is paired with her phone, a third device continues that ticket with a code', async () => {
    await press(laptop, 'Next question');
    await press(laptop, 'Class');
    await press(laptop, 'Use a code from my other device');
    await inspect(laptop, 'device-unknown-dialog');
    await press(phone, 'Class');
    await enterPin(laptop, await showPin(phone));
    await expect(laptop.getByRole('dialog')).toHaveCount(0);
    await laptop.close();
    await phone.reload();
    await press(phone, 'Class');
    const tablet = await joinAs(browser, code, 'Ana');
    await press(tablet, 'Yes, connect my other device');
    await enterPin(tablet, await showPin(phone));
    await expect(tablet.getByText(/Question 2 of/)).toBeVisible();
    await answerOne(tablet);
    await expect(page.getByRole('row', { name: /Ana/ })).toHaveCount(1);
    await expect(instructor.button('Review')).toHaveCount(0);
  });
});

test('late work on an unknown device counts once its student has an extension', async ({ browser, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'Ms Wu');
  const code = await instructor.openClass();
  await instructor.rule(HOMEWORK);
  await attend(browser, code, 'Ana', { viewport: PHONE });
  const laptop = await joinAs(browser, code, 'Ana');
  await goOnWithoutCode(laptop);
  await expect(laptop.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  await instructor.rule({ type: 'set-assignment', assignment: 1, open: false, until: null });

  await laptop.goto(`/class/${code}/assignment/1`);
  await expect(laptop.getByText(/counts only .*extension/)).toBeVisible();
  await inspect(laptop, 'device-late');
  await press(laptop, 'Open homework');
  await answerOne(laptop);
  await inspect(laptop, 'device-late-question');

  const row = async () => (await instructor.request('gradebook', {})).gradebook.rows[0];
  const { record, marks } = await row();
  expect(marks.at(-1)).toBeNull();
  const adjustment = { until: Date.now() + 3_600_000 };
  await instructor.request('records', { command: { type: 'adjust', record, columns: ['homework_1'], adjustment } });
  expect((await row()).marks.at(-1)).toMatchObject({ participation: 50 });
  instructor.close();
});

test('in a locked class, a new device waits until the instructor lets it in', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  await attend(browser, instructor.code, 'Ana', { viewport: PHONE });
  await besideDesk(page, (desk) => desk.rule({ type: 'lock', on: true }));

  const laptop = await joinAs(browser, instructor.code, 'Ana');
  await goOnWithoutCode(laptop);
  await expect(laptop.getByText('Your instructor has been asked to let this device in.')).toBeVisible();
  await inspect(laptop, 'device-locked-out');
  await expect(page.getByText('Ana is waiting on a new device')).toBeVisible();
  await inspect(page, 'device-let-in');
  await press(page, 'Let in');
  await expect(laptop.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  await expect(instructor.button('Let in')).toHaveCount(0);
});

test('from the notice, the instructor chooses one of two tries, and can change that in the gradebook', async ({
  page,
  browser,
}) => {
  const { instructor } = await twoTries(page, browser);
  const tries = page.getByRole('dialog').getByRole('listitem').filter({ hasText: '1 of 3 done' });
  await instructor.tab('Marks');
  await expect(instructor.button(/flagged/)).toBeVisible();
  await inspect(page, 'device-gradebook');

  await press(page, 'Review');
  await expect(tries).toContainText(['Counts', 'Count this try instead']);
  await inspect(page, 'device-flagged');
  await press(page, 'Count this try instead');
  await expect(page.getByText('No mark is flagged.')).toBeVisible();
  await expect(tries).toContainText(['Count this try instead', 'Counts']);
  await page.keyboard.press('Escape');
  await expect(instructor.button(/flagged|^Review$/)).toHaveCount(0);

  await page.getByRole('row', { name: /Ana/ }).getByRole('button').last().click();
  await expect(tries).toContainText(['Count this try instead', 'Counts']);
  await inspect(page, 'device-cell');
  await press(page, 'Count this try instead');
  await expect(tries).toContainText(['Counts', 'Count this try instead']);
});

test('from the notice, the instructor deletes an impostor’s work', async ({ page, browser }) => {
  const { instructor, second } = await twoTries(page, browser);
  await press(page, 'Review');
  await instructor.button('Not Ana’s…').last().click();
  await expect(page.getByText(/all the device’s work: Homework 1/)).toBeVisible();
  await press(page, 'Delete its work');
  await press(page, 'Yes, delete it for good');
  await expect(page.getByText('its work is deleted')).toBeVisible();
  await expect(page.getByText('No mark is flagged.')).toBeVisible();
  expect(await deviceCounts(page)).toEqual({ Ana: 1 });
  await second.reload();
  await expect(second.getByLabel('Your name or student number')).toBeVisible();
});

test('a namesake says so after answering, and from the gradebook’s cell becomes a new student', async ({
  page,
  browser,
}) => {
  const { instructor, second } = await twoTries(page, browser);
  await second.goto(`/class/${instructor.code}`);
  await press(second, 'Class');
  await press(second, 'Use a code from my other device');
  await press(second, 'I’m another student with this name');
  await expect(second.getByText('your instructor has been asked to move it')).toBeVisible();

  await instructor.tab('Marks');
  await instructor.button(/flagged/).click();
  await expect(page.getByRole('dialog')).toContainText('Says it’s another student with this name');
  await instructor.button('Not Ana’s…').last().click();
  await press(page, 'Make it a new student');
  await press(page, 'Yes, take its work from Ana');
  await expect(page.getByRole('dialog')).toContainText('That device is now a student of its own');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('row', { name: /Ana \(2\)/ })).toBeVisible();
  await expect(instructor.button(/flagged/)).toHaveCount(0);

  await instructor.tab('Students');
  await page.getByRole('rowheader', { name: 'Ana (2)' }).click();
  await page.locator('summary', { hasText: 'Student record' }).click();
  await page.getByLabel('Another record of the same student').selectOption('Ana');
  await instructor.button(/^Merge$/).click();
  await expect(page.getByRole('complementary', { name: 'Ana', exact: true })).toContainText('Merged.');
  await expect(page.getByText('More than one device has worked under the name Ana.')).toBeVisible();
});

test('a student whose phone has died goes on without a code, and then pairs a third device with her laptop', async ({
  page,
  browser,
}) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  await besideDesk(page, (desk) => desk.rule(HOMEWORK));
  const { page: phone } = await attend(browser, code, 'Ana Silva', { viewport: PHONE });
  await phone.close();

  const laptop = await homeworkAs(browser, code, 'Ana Silva');
  await press(laptop, 'Yes, connect my other device');
  await expect(laptop.getByRole('dialog')).toContainText('anything unfinished starts again');
  await inspect(laptop, 'device-no-code');
  await press(laptop, 'Continue without a code');
  await answerOne(laptop);
  await laptop.goto(`/class/${code}`);
  await laptop.getByRole('main').getByRole('button', { name: 'My marks' }).click();
  await expect(laptop.getByRole('dialog')).toContainText('Understanding on this device');
  await expect(laptop.getByRole('dialog')).not.toContainText('Average');
  await inspect(laptop, 'device-own-marks');
  await laptop.keyboard.press('Escape');

  // She first gives only part of her name.
  const third = await homeworkAs(browser, code, 'Ana');
  await third.getByText('Back to the assignment').click();
  await press(third, 'Not you? Switch');
  await third.getByLabel('Your name or student number').fill('Ana Silva');
  await press(third, 'Open homework');
  await press(third, 'Yes, connect my other device');
  await press(laptop, 'Class');
  await enterPin(third, await showPin(laptop));
  await press(third, 'Open homework');
  await expect(third.getByText(/^Question [12] of 3/)).toBeVisible();
  await expect(third.getByText(EARLIER_TRY)).toHaveCount(0);
  await expect.poll(() => deviceCounts(page)).toEqual({ 'Ana Silva': 2 });
});

test('from a student’s devices, the instructor gives one to a classmate', async ({ page, browser }) => {
  const { instructor } = await twoTries(page, browser);
  await attend(browser, instructor.code, 'Bo', { viewport: PHONE });
  await instructor.tab('Students');
  const devices = page.locator('summary', { hasText: 'Devices' });
  await page.getByRole('rowheader', { name: 'Ana' }).click();
  await devices.click();
  await look(page, 'device-list', 'laptop');
  await page.setViewportSize(PHONE);
  await page.getByRole('dialog').locator(devices).click();
  await instructor.button('Not Ana’s…').last().click();
  await expect(instructor.button(/^Give$/)).toBeInViewport();
  await page.getByLabel('Or give it to another student').selectOption('Bo');
  await inspect(page, 'device-not-theirs', PHONE_LOOKS);
  await press(page, 'Give');
  await expect(page.getByText('That device’s work now belongs to Bo.')).toBeVisible();
  expect(await deviceCounts(page)).toEqual({ Ana: 1, Bo: 2 });
});

test('a student who joins in the second week is not marked or counted absent for the first', async ({
  page,
  browser,
}) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps: TICKET }));
  const { page: phone } = await attend(browser, instructor.code, 'Ana', { viewport: PHONE });
  await instructor.next('Start exit ticket').click();
  await answerOne(phone);
  await instructor.next('Wrap up').click();
  // A ticket that was open so briefly counts only if the instructor says so.
  const counts = page.getByRole('checkbox', { name: 'Exit ticket' });
  await counts.click();
  await expect(counts).not.toBeChecked();
  await counts.click();
  await expect(counts).toBeChecked();
  await instructor.next('Show the key points').click();
  await instructor.next('End the meeting').click();
  await instructor.button('Start Meeting 2').click();
  await attend(browser, instructor.code, 'Bo', { viewport: PHONE });

  await instructor.tab('Marks');
  await expect(page.getByRole('row', { name: /Bo/ })).toContainText('Not assigned');
  await inspect(page, 'late-joiner');
  await instructor.tab('Meetings');
  await expect(page.getByRole('tabpanel')).toContainText('1 of 1 came');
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
  await answerOne(await homeworkAs(browser, code, 'ana garcia'));

  const ana = await laptopAt(browser, `/class/${code}/assignment/1#${links[0].link}`);
  await ana.setViewportSize(PHONE);
  await expect(ana.getByRole('main')).toContainText('They took part in Week 1.');
  await look(ana, 'device-was-this-you', 'phone');
  await press(ana, 'No, that wasn’t me');
  await expect(ana.getByText('your own try counts instead')).toBeVisible();
  await inspect(ana, 'device-tried-elsewhere');
  await press(ana, 'Open homework');
  await expect(ana.getByText('Question 1 of')).toBeVisible();
  expect(instructor.desk.flagged).toMatchObject([{ column: 'homework_1' }]);
  instructor.close();
});
