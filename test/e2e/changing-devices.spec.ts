/** A student who changes from her phone to a laptop, with her name and her PIN, is the same student on both. */
import { protocolOfTopic } from '#shared/learning/questions/concepts.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { PIN } from '../support/by-name.ts';
import { CLASS_DEFAULTS } from '../support/class-state.ts';
import { LiveInstructor, QUICK } from '../support/live-class.ts';
import { expect, NO_NETWORK, test as watched } from './fixtures.ts';
import { attend, confirmOption, giveNameAndPin, givePin } from './support/class.ts';
import { optionsOn, verdictOn } from './support/lesson.ts';
import { change, LAPTOP, lookAround } from './support/look.ts';
import { ask, read } from './support/officer.ts';
import { Person } from './support/person.ts';

const PHONE = { width: 390, height: 664 };
const NEW_PIN = '739204';
const QUESTIONS = { kind: 'questions', concepts: ['promising'], count: 3 };

const test = watched.extend({
  instructor: async ({ baseURL }, use) => {
    const instructor = new LiveInstructor(baseURL, 'Ms Wu');
    await instructor.openClass({ ...QUICK, room: { ...CLASS_DEFAULTS.room, pace: [0, 0] } });
    await use(instructor);
    instructor.close();
  },
  /** Opens an address in a browser that has never been here. */
  device: async ({ browser }, use) =>
    use(async (address, viewport = LAPTOP) => {
      const { page } = await Person.arrive(browser, 'Ana', { viewport });
      await page.goto(address);
      return page;
    }),
});

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const heading = (page, name) => page.getByRole('heading', { name, exact: true });
const tokenOf = (page, code) => page.evaluate((key) => sessionStorage.getItem(key), `class/${code}`);
const assign = (instructor, what) => instructor.rule({ type: 'assign', title: 'Week 1', until: null, ...what });
const rowsOf = async (instructor) => (await instructor.request('gradebook', {})).gradebook.rows;

async function plan(instructor, kind) {
  const steps = ['arrive', kind, 'end'].map((one) => ({ kind: one, minutes: 5 }));
  await instructor.rule({ type: 'set-steps', steps });
}

/** Looks around, and then returns to English at the page's own size. */
async function inspect(page, state) {
  const viewport = page.viewportSize();
  await lookAround(page, state);
  await change(page, { viewport, locale: 'en-US', colorScheme: 'light' });
}

async function giveName(page, name) {
  await page.locator('#app').getByLabel('Your name').fill(name);
  await press(page, 'Join class');
}

async function answerAndGoOn(page, option = page.locator('[data-option]').first()) {
  await confirmOption(option);
  await press(page, 'Next question');
}

test('a student who changes devices in a battle keeps her seat, and what she has sent', async ({
  browser,
  instructor,
  device,
}) => {
  await plan(instructor, 'battles');
  const phone = await attend(browser, instructor.code, 'Ana', { viewport: PHONE });
  await instructor.go(1);
  const seat = await phone.page.getByRole('heading', { name: /officer \d/i, level: 1 }).textContent();
  const [, round] = /#(\d+)/.exec(await phone.stamp(/^Ask with/).textContent());
  await ask(phone, Number(round));
  await phone.page.context().close();

  const laptop = new Person(await device(`/class/${instructor.code}`), 'Ana');
  await giveNameAndPin(laptop.page, 'Ana');
  await expect(laptop.page.getByRole('heading', { level: 1 })).toHaveText(seat);
  await expect(laptop.round(Number(round))).toBeVisible();
  await expect.poll(() => instructor.desk.students).toMatchObject([{ name: 'Ana', is: 'here' }]);
  expect(instructor.desk.rooms).toHaveLength(1);
});

test('a student whose phone dies in the exit ticket finishes it on a laptop, as one try', async ({
  browser,
  instructor,
  device,
}) => {
  await plan(instructor, 'ticket');
  const { page: phone } = await attend(browser, instructor.code, 'Ana', { viewport: PHONE });
  await instructor.go(1);
  await answerAndGoOn(phone);
  const second = await phone.getByText(/^Question 2 of/).textContent();
  const question = await phone.getByRole('heading', { level: 2 }).first().textContent();
  await phone.context().close();

  const laptop = await device('/');
  await laptop.getByLabel('Room or class code').fill(instructor.code);
  await laptop.getByLabel('Your name').fill('ana');
  await press(laptop, 'Join');
  await givePin(laptop);
  await expect(laptop.getByText(second)).toBeVisible();
  await expect(heading(laptop, question)).toBeVisible();
  const size = Number(/of (\d+)/.exec(second)[1]);
  for (let number = 2; number < size; number += 1) {
    await expect(laptop.getByText(`Question ${number} of`)).toBeVisible();
    await answerAndGoOn(laptop);
  }
  await expect(laptop.getByText(`Question ${size} of`)).toBeVisible();
  await confirmOption(laptop.locator('[data-option]').first());
  await expect.poll(() => instructor.desk.ticket).toMatchObject({ students: 1, finished: 1 });
});

test('a lesson that is begun on a phone is finished on a laptop, and the phone shows its result', async ({
  instructor,
  device,
}) => {
  await assign(instructor, { lesson: 'one-officer', own: false });
  const address = `/class/${instructor.code}/assignment/1`;
  const phone = new Person(await device(address, PHONE), 'Ana');
  await inspect(phone.page, 'homework-name');
  await giveNameAndPin(phone.page, 'Ana');
  await press(phone.page, 'Start attempt');
  await ask(phone, 1);
  await phone.page.goto('/');

  const laptop = new Person(await device(address), 'Ana');
  await giveNameAndPin(laptop.page, 'Ana');
  await expect(laptop.button('Continue attempt')).toBeVisible();
  await expect(laptop.button('Start attempt')).toHaveCount(0);
  await inspect(laptop.page, 'homework-unfinished');
  await press(laptop.page, 'Continue attempt');
  await read(laptop, 1, 'promised');
  await laptop.move(laptop.stamp('Propose 06:00'));
  await read(laptop, 1, 'accepted');
  for (const stamp of ['06:00 is chosen', 'Announce 06:00', 'Attack at 06:00']) await laptop.move(laptop.stamp(stamp));
  await confirmOption(optionsOn(laptop.page).first());
  await press(laptop.page, 'Continue');
  await expect(verdictOn(laptop.page)).toBeVisible();

  await phone.page.goto(address);
  await press(phone.page, 'See your last attempt');
  await expect(phone.page.getByText('Your result has been sent to your instructor.')).toBeVisible();
  await expect(phone.page.getByText('Understanding').first()).toBeVisible();
  expect((await instructor.request('results', { assignment: 1 })).attempts).toHaveLength(1);
  expect(instructor.desk.students).toEqual([]);
});

test('a run of right answers in mastery homework goes on in another browser', async ({ instructor, device }) => {
  const { code } = instructor;
  await assign(instructor, { task: { ...QUESTIONS, inARow: 3 } });
  async function answerRightly(page, run) {
    await expect(page.getByText(`${run} of 3 in a row`)).toBeVisible();
    await expect(page.getByRole('button', { name: 'Next question' })).toBeHidden();
    const { worksheet } = await instructor.request('worksheet', {
      code,
      assignment: 1,
      token: await tokenOf(page, code),
    });
    const { question } = worksheet.quiz.current;
    const key = protocolOfTopic(PROTOCOLS, question.concept).questions.solve(question);
    await confirmOption(page.locator(`[data-option="${key}"]`));
  }

  const phone = await device(`/class/${code}/assignment/1`, PHONE);
  await giveNameAndPin(phone, 'Ana');
  await press(phone, 'Open homework');
  for (const run of [0, 1]) {
    await answerRightly(phone, run);
    await press(phone, 'Next question');
  }

  const laptop = await device(`/class/${code}/assignment/1`);
  await giveNameAndPin(laptop, 'Ana');
  await press(laptop, 'Continue');
  await answerRightly(laptop, 2);
  await expect.poll(() => rowsOf(instructor)).toMatchObject([{ name: 'Ana', marks: [{ understanding: 100 }] }]);
  await phone.goto(`/class/${code}`);
  await phone.getByRole('main').getByRole('button', { name: 'My marks' }).click();
  await expect(phone.getByRole('dialog')).toContainText(/Average\s*100/);
});

test('a student who has forgotten her PIN sets a new one on her phone, which signs out her other browsers', async ({
  instructor,
  device,
}) => {
  const address = `/class/${instructor.code}`;
  const phone = await device(address, PHONE);
  await giveName(phone, 'Ana Garcia');
  await expect(phone.getByLabel(/^New PIN/)).toBeFocused();
  await phone.keyboard.type('123456\n');
  await expect(phone.getByRole('alert')).toContainText('too easy to guess');
  await inspect(phone, 'pin-choose');
  await givePin(phone);
  const lab = await device(address);
  await giveNameAndPin(lab, 'Ana Garcia');

  const laptop = await device(address);
  await giveName(laptop, 'Ana Garcia');
  await expect(laptop.getByLabel('PIN', { exact: true })).toBeFocused();
  await laptop.keyboard.type(`${NEW_PIN}\n`);
  await expect(laptop.getByRole('alert')).toHaveText('That isn’t the PIN for this name.');
  await inspect(laptop, 'pin-enter');
  await press(laptop, 'Forgot your PIN?');
  await expect(laptop.getByText(/Set a new PIN there, from the Class menu/)).toBeVisible();
  await inspect(laptop, 'pin-forgotten');

  await press(phone, 'Class');
  await inspect(phone, 'student-menu');
  await press(phone, 'Set a new PIN');
  await expect(phone.getByLabel(/^New PIN/)).toBeFocused();
  await inspect(phone, 'pin-dialog');
  await givePin(phone, NEW_PIN);
  await press(phone, 'Done');
  await press(laptop, 'Back');
  await givePin(laptop, NEW_PIN);
  await expect(heading(laptop, 'You’re in')).toBeVisible();

  await expect(heading(lab, 'You’ve been signed out on this device')).toBeVisible();
  await inspect(lab, 'signed-out-elsewhere');
  await press(lab, 'Sign in again');
  await givePin(lab, NEW_PIN);
  await expect(heading(lab, 'You’re in')).toBeVisible();
  expect(await rowsOf(instructor)).toMatchObject([{ name: 'Ana Garcia' }]);
});

test('somebody whose name is taken joins as a separate student, and comes back with their own PIN', async ({
  browser,
  instructor,
  device,
}) => {
  await attend(browser, instructor.code, 'Ana');
  const other = await device(`/class/${instructor.code}`, PHONE);
  await giveName(other, 'Ana');
  await press(other, 'I’m someone else with this name');
  await expect(heading(other, 'Choose a PIN')).toBeVisible();
  await givePin(other, NEW_PIN);
  const laptop = await device(`/class/${instructor.code}`);
  await giveNameAndPin(laptop, 'Ana', NEW_PIN);
  for (const page of [other, laptop]) await expect(page.getByRole('main')).toContainText('You’ve joined as Ana (2)');
});

test('signing out ends the token on the server, and offline it still leaves nothing in the browser', async ({
  browser,
  instructor,
  tolerate,
}) => {
  tolerate(NO_NETWORK);
  const { code } = instructor;
  await assign(instructor, { task: QUESTIONS });
  for (const isOffline of [false, true]) {
    const { page } = await attend(browser, code, 'Ana');
    const token = await tokenOf(page, code);
    const isValid = async () =>
      'yours' in (await instructor.request('assignment', { code, assignment: 1, as: token })).assignment;
    expect(await isValid()).toBe(true);
    await page.context().setOffline(isOffline);
    for (const name of ['Class', 'Sign out', 'Yes, sign out']) await press(page, name);
    await expect(heading(page, 'You’re in')).toBeHidden();
    expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(token);
    if (!isOffline) await expect.poll(isValid).toBe(false);
  }
});

test('a student without a PIN is asked for one once the class wants PINs, but not in the middle of the exit ticket', async ({
  instructor,
  device,
}) => {
  const { code } = instructor;
  await plan(instructor, 'ticket');
  await assign(instructor, { task: QUESTIONS });
  await instructor.rule({ type: 'set-joining', joining: 'no-pin' });
  const phone = await device(`/class/${code}`, PHONE);
  await giveName(phone, 'Ana');
  await expect(heading(phone, 'You’re in')).toBeVisible();
  await instructor.go(1);
  await instructor.rule({ type: 'set-joining', joining: 'anybody' });
  await answerAndGoOn(phone);
  await expect(phone.getByText(/^Question 2 of/)).toBeVisible();

  const laptop = await device(`/class/${code}`);
  await giveName(laptop, 'Ana');
  await expect(heading(laptop, 'Ana has joined without a PIN')).toBeVisible();
  await inspect(laptop, 'pin-none');

  await phone.goto(`/class/${code}/assignment/1`);
  await expect(heading(phone, 'Choose a PIN')).toBeVisible();
  await inspect(phone, 'pin-first');
  await givePin(phone);
  await expect(phone.getByRole('button', { name: 'Open homework' })).toBeVisible();
  await press(laptop, 'Back');
  await press(laptop, 'Join class');
  await givePin(laptop, PIN);
  await expect(laptop.getByText(/^Question 2 of/)).toBeVisible();
});

test('a student sees her uploaded mark and her average once she has opened her link, which no browser keeps', async ({
  instructor,
  device,
}) => {
  const { code } = instructor;
  await instructor.request('roster', { students: [{ name: 'Ana García', id: '7', email: null }], only: false });
  await assign(instructor, { task: QUESTIONS });
  const [{ record, link }] = (await instructor.request('links', {})).links;
  await instructor.request('uploads', { command: { type: 'add', title: 'Lab', marks: [{ record, mark: 70 }] } });
  const phone = await device(`/class/${code}/assignment/1`, PHONE);
  await giveNameAndPin(phone, 'ana garcia');
  await press(phone, 'Open homework');
  await answerAndGoOn(phone);
  const marks = phone.getByRole('dialog');
  await phone.goto(`/class/${code}`);
  await phone.getByRole('main').getByRole('button', { name: 'My marks' }).click();
  await expect(marks).toContainText('Uploaded marks, notes and your average appear once');
  await expect(marks).not.toContainText(/Lab|Average/);
  await inspect(phone, 'own-marks-unverified');

  await phone.goto(`/class/${code}#${link}`);
  await expect(phone.getByRole('main')).toContainText('Week 1.');
  await inspect(phone, 'was-this-you');
  await press(phone, 'Yes, that was me');
  await phone.getByRole('main').getByRole('button', { name: 'My marks' }).click();
  await expect(marks).toContainText(/Average.*Lab/s);
  expect(await phone.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(link);
});
