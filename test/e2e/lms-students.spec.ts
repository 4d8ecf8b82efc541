/** How students come into a class that is connected to a course, and what a launch does on a shared computer. */
import { CLAIM } from '#server/lms/names.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { person } from '../support/stand-in-lms.ts';
import { expect } from './fixtures.ts';
import { giveNameAndPin, givePin } from './support/class.ts';
import { ADA, BOB, coursePage, CY, openTool, test as registered, TOVE } from './support/lms.ts';
import { change, lookAround } from './support/look.ts';
import { purge, savedKeyring, untilSaved } from './support/purge.ts';

const PHONE = { viewport: { width: 390, height: 664 }, locale: 'en-US', colorScheme: 'light' } as const;
const MOODLE = { [CLAIM.platform]: { product_family_code: 'moodle' }, [CLAIM.link]: { id: '5' } };

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const stored = (page, key) => page.evaluate((name) => localStorage.getItem(`/paxos${name}`), key);

const test = registered.extend({
  /** The class that Tove has started from her course, in the browser of `desk`, with the course's roster. */
  taught: async ({ browser, site: { lms, origin } }, use) => {
    const desk = await openTool(await coursePage(browser, lms, TOVE));
    await press(desk, 'Start a class for this course');
    await press(desk, 'Upload roster');
    await expect(desk.getByRole('button', { name: 'Bob Lee', exact: true })).toBeVisible();
    const [, code] = /\/desk\/(\w{6})/.exec(desk.url());
    const owner = new LiveInstructor(origin, 'owner');
    owner.code = code;
    await owner.enterClass(await stored(desk, `desk/${code}`));
    await use({ desk, owner, code, home: `${origin}/paxos` });
    owner.close();
  },
});

/** Somebody comes from the course in a browser that others have used. */
async function launchIn(context, lms, sub) {
  const course = await context.newPage();
  await course.goto(`${lms.origin}/course?as=${sub}`);
  return openTool(course);
}

async function inspect(page, state) {
  await lookAround(page, state);
  await change(page, PHONE);
}

test('the class’s code names its course, and after one launch leads a new phone through Moodle into the meeting', async ({
  browser,
  site: { lms },
  taught: { owner, code, home },
}) => {
  await owner.request('course', { command: { type: 'set-address', address: null } });
  const phone = await (await browser.newContext(PHONE)).newPage();
  await phone.goto(`${home}/class/${code}`);
  await expect(phone.getByText('Open this class from your course “Distributed Systems” in Moodle.')).toBeVisible();
  await phone.getByLabel('Your name').fill('Ada Byron');
  await press(phone, 'Join class');
  await expect(phone.getByRole('alert')).toContainText('takes no new names');
  await inspect(phone, 'join-course');

  lms.claims = MOODLE;
  await expect((await openTool(await coursePage(browser, lms, BOB))).getByText('You’re in')).toBeVisible();
  await owner.rule({ type: 'set-steps', steps: ['arrive', 'ticket', 'end'].map((kind) => ({ kind, minutes: 5 })) });
  await owner.go(1);

  await phone.goto(`${home}/`);
  await phone.getByLabel('Room or class code').fill(code);
  await press(phone, 'Join');
  const moodle = phone.getByRole('link', { name: 'Continue with Moodle' });
  await expect(moodle).toHaveAttribute('href', `${lms.origin}/mod/lti/view.php?l=5`);
  await expect(phone.locator('main .primary')).toHaveCount(1);
  await inspect(phone, 'join-moodle');
  await moodle.click();
  await phone.getByLabel('Username').fill(ADA);
  await press(phone, 'Log in');
  const ada = await openTool(phone);
  await expect(ada.getByText(/^Question 1 of/)).toBeVisible();
  await expect(ada.getByRole('button', { name: 'That’s me' })).toHaveCount(0);

  for (const name of ['Class', 'Set a PIN']) await press(ada, name);
  await givePin(ada);
  const other = await (await browser.newContext()).newPage();
  await other.goto(`${home}/class/${code}`);
  await giveNameAndPin(other, 'Ada Byron');
  await expect(other.getByText(/^Question 1 of/)).toBeVisible();
});

test('a student’s first launch asks about the work under her name, through a reload', async ({
  browser,
  site: { lms, origin },
  taught: { owner, code },
}) => {
  await owner.rule({ type: 'set-joining', joining: 'roster' });
  await owner.rule({ type: 'assign', lesson: 'one-officer', own: false, title: 'Week 1', until: null });
  const impostor = new LiveStudent(origin, 'impostor');
  await impostor.attend(code, 'Ada Byron');
  await impostor.request('attempt', { code, token: impostor.token, assignment: 1, role: 'P1' });
  impostor.close();
  const ada = await openTool(await coursePage(browser, lms, ADA));
  await expect(ada.getByRole('heading', { name: 'Ada Byron, was this you?' })).toBeVisible();
  await ada.reload();
  await press(ada, 'No, that wasn’t me');
  await expect(ada.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  expect((await owner.request('results', { assignment: 1 })).attempts).toMatchObject([{ name: 'Ada Byron (2)' }]);
});

test('a launch ends the access that somebody else’s launch gave the browser, even if it then has to wait', async ({
  browser,
  site: { lms, origin },
  taught: { code, home },
}) => {
  const probe = new LiveStudent(origin, 'probe');
  const opens = async (token) => (await probe.request('enterClass', { code, token, attended: 0 })).ok;
  const lab = await browser.newContext();
  const tove = await launchIn(lab, lms, TOVE);
  await expect(tove.getByRole('tab', { name: 'Marks' })).toBeVisible();
  const teachers = await stored(tove, `desk/${code}`);
  await untilSaved(lab, home, teachers);
  // Only the cookie now has her token.
  await purge(lab, home);

  const ada = await launchIn(lab, lms, ADA);
  await expect(ada.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  const students = await stored(ada, `link/${code}`);
  await untilSaved(lab, home, students);
  expect([await opens(teachers), await opens(students)]).toEqual([false, true]);
  expect(await savedKeyring(lab, home)).not.toContain(teachers);
  const again = await launchIn(lab, lms, ADA);
  await expect(again.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  expect(await stored(again, `link/${code}`)).toBe(students);
  await again.goto(`${home}/desk/${code}`);
  await expect(again.getByRole('heading', { name: 'You need the instructor link' })).toBeVisible();

  lms.people[CY] = person('Cy', 'Oz');
  const cy = await launchIn(lab, lms, CY);
  await expect(cy.getByRole('heading', { name: 'Waiting for your instructor' })).toBeVisible();
  expect([await opens(students), await stored(cy, `class/${code}`)]).toEqual([false, null]);
  expect(await savedKeyring(lab, home)).toBe('{}');
  await expect(ada.getByRole('link', { name: /^Continue with/ }).or(ada.getByLabel('Your name'))).toBeVisible();
  probe.close();
});

test('a class that a teacher has started from her course leaves the browser at a student’s launch, and comes back with hers', async ({
  site: { lms },
  taught: { desk, code },
}) => {
  const ada = await launchIn(desk.context(), lms, ADA);
  await expect(ada.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  await expect(desk.getByRole('heading', { name: 'You need the instructor link' })).toBeVisible();
  expect(await stored(ada, `desk/${code}`)).toBeNull();
  const tove = await launchIn(desk.context(), lms, TOVE);
  await expect(tove.getByRole('tab', { name: 'Marks' })).toBeVisible();
});
