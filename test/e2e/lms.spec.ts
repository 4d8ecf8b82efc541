/** LTI 1.3 against a stand-in for Moodle, which is another site and shows the tool in a frame. The server has a base path. */
import type { Page } from '@playwright/test';
import { LiveInstructor } from '../support/live-class.ts';
import { person } from '../support/stand-in-lms.ts';
import { expect } from './fixtures.ts';
import { ADA, BOB, coursePage, CY, openTool, RAVI, test, TOVE } from './support/lms.ts';
import { lookAround, LOOKS } from './support/look.ts';
import { picture } from './support/picture.ts';

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
const look = (page: Page, state: string) => lookAround(page, state, LOOKS.toReversed());

test('a teacher connects a course, its people come in by its link, and the marks go back @picture @ci', async ({
  browser,
  site,
}) => {
  const { lms, origin } = site;
  const launch = async (sub: string) => openTool(await coursePage(browser, lms, sub));
  const tove = await launch(TOVE);

  await test.step('the teacher starts a class, and unticks a colleague in the roster', async () => {
    await expect(tove.getByRole('heading', { name: 'Distributed Systems' })).toBeVisible();
    await look(tove, 'lms-connect');
    await picture('lms-connect', tove.locator('section.narrow'));
    await press(tove, 'Start a class for this course');
    await tove.getByRole('checkbox', { name: /Ravi Naidu/ }).uncheck();
    await expect(tove.getByRole('button', { name: 'Upload roster' })).toHaveAttribute('aria-disabled', 'false');
    await look(tove, 'lms-roster');
    await picture('lms-connect', tove.locator('.card:visible'));
    await press(tove, 'Upload roster');
    await expect(tove.getByRole('button', { name: 'Bob Lee', exact: true })).toBeVisible();
  });
  const [, code] = /\/desk\/(\w{6})/.exec(tove.url());

  await test.step('a student is in the class without typing, and the link takes the teacher to the dashboard', async () => {
    const ada = await launch(ADA);
    await expect(ada).toHaveURL(`${origin}/paxos/class/${code}`);
    await expect(ada.getByText('Ada Byron').filter({ visible: true }).first()).toBeVisible();
    const elsewhere = await launch(TOVE);
    await elsewhere.getByRole('tab', { name: 'Settings' }).click();
    await expect(elsewhere.getByText('so that you can get in without your course')).toBeVisible();
    for (const page of [ada, elsewhere]) await page.context().close();
  });

  await test.step('another teacher waits, through a reload, until the owner approves them', async () => {
    const ravi = await launch(RAVI);
    await expect(ravi.getByRole('heading', { name: 'Waiting for the class’s owner' })).toBeVisible();
    await ravi.reload();
    await expect(ravi.getByRole('heading', { name: 'Waiting for the class’s owner' })).toBeVisible();
    await press(tove, 'Review');
    await tove.getByLabel('Role in the team').selectOption({ index: 1 });
    await look(tove, 'lms-teachers');
    await press(tove, 'Approve');
    await expect(ravi).toHaveURL(new RegExp(`/desk/${code}`));
    await ravi.context().close();
  });

  const owner = new LiveInstructor(origin, 'owner');
  owner.code = code;
  const stored = await tove.evaluate(() => Object.entries(localStorage));
  const [, token] = stored.find(([key]) => key.endsWith(`desk/${code}`));
  expect(await owner.enterClass(token)).toMatchObject({ ok: true });
  const entered = await owner.request('records', {});
  expect(entered).toMatchObject({ records: [{ name: 'Ada Byron' }, { name: 'Bob Lee' }] });
  const ids = entered.records.map(({ record }) => record);
  const marks = [70, 80].map((mark, i) => ({ record: ids[i], mark }));
  const { column } = await owner.request('uploads', { command: { type: 'add', title: 'Lab', marks } });
  const dialog = tove.getByRole('dialog');

  await test.step('the first week’s marks arrive', async () => {
    await tove.getByRole('tab', { name: 'Marks' }).click();
    await press(tove, 'Send grades');
    await expect(dialog).toContainText(': Lab');
    await press(tove, 'Send 2 marks');
    await expect(dialog.getByText('All 2 marks have arrived.')).toBeVisible();
    expect(Object.values(lms.gradebook())).toEqual([{ Ada: 70, Bob: 80 }]);
    await tove.keyboard.press('Escape');
  });

  await test.step('the second week has a changed mark, an excuse that is refused, and a new student who is waiting', async () => {
    for (const [record, adjustment] of [
      [ids[0], { understanding: 75 }],
      [ids[1], { excused: true }],
    ])
      await owner.request('records', { command: { type: 'adjust', record, columns: [column], adjustment } });
    lms.people[CY] = person('Cy', 'Oz');
    lms.columns[0].locked = [BOB];
    const cy = await launch(CY);
    await expect(cy.getByRole('heading', { name: 'Waiting for your instructor' })).toBeVisible();
    await press(tove, 'Send grades');
    await expect(dialog.getByText('70 → 75')).toBeVisible();
    await look(tove, 'lms-preview');
    await picture('lms-send', dialog);
    await press(tove, 'Add to the roster');
    await expect(cy).toHaveURL(`${origin}/paxos/class/${code}`);
    await press(tove, /^Send \d marks$/);
    await expect(dialog.getByText(/If they are locked/)).toBeVisible();
    await expect(dialog.getByText('Bob Lee · 0012')).toBeVisible();
    await look(tove, 'lms-report');
    expect(lms.gradebook()[`Three Armies ${code}: Lab`]).toMatchObject({ Ada: 75, Bob: 80 });
  });
  owner.close();
});

test('a launch that another browser finishes, or that is repeated, is refused', async ({ browser, site: { lms } }) => {
  const course = await coursePage(browser, lms, ADA);
  const stolen = Promise.withResolvers<string>();
  lms.interfere = ({ path: route, originalUrl }, response, next) => {
    if (route !== '/auth') return next();
    lms.interfere = (_request, _response, go) => go();
    stolen.resolve(lms.origin + originalUrl);
    return response.sendStatus(204);
  };
  await openTool(course);
  const other = await (await browser.newContext()).newPage();
  await other.goto(await stolen.promise);
  await expect(other.getByText('or was opened in another browser')).toBeVisible();
  await expect((await openTool(course)).getByText('This link has expired, or was already used.')).toBeVisible();
  await course.reload();
  await expect((await openTool(course)).getByRole('heading', { name: 'This course has no class yet' })).toBeVisible();
});

test.describe('on a server where only staff may start a class', () => {
  test.use({ isForStaff: true });

  test('a teacher who comes from a course can sign in, and then starts its class', async ({ browser, site }) => {
    const tove = await openTool(await coursePage(browser, site.lms, TOVE));
    await press(tove, 'Start a class for this course');
    await press(tove, 'Sign in with your campus account');
    await tove.getByLabel('Campus login').fill('tove');
    await press(tove, 'Log in');
    await press(tove, 'Start a class for this course');
    await expect(tove.getByRole('checkbox', { name: /Ravi Naidu/ })).toBeVisible();
  });
});
