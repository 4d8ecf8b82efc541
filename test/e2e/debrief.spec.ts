import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { skipDawn } from './support/dawn.ts';
import { look } from './support/look.ts';
import { Person } from './support/person.ts';
import { attend, instructorAt, setSpeed, useClicker, type Instructor } from './support/class.ts';
import { fromMenu } from './support/replay.ts';

const PHONE = { viewport: { width: 360, height: 780 }, hasTouch: true } as const;

const bar = (page: Page) => page.getByRole('region', { name: 'Debrief' });
const stands = (page: Page, seq: number) =>
  expect(page.getByText(`move ${seq} of `).filter({ visible: true })).toBeVisible();

async function moveTo(instructor: Instructor, key: string): Promise<number> {
  await instructor.page.keyboard.press(key);
  const words = await instructor.page.getByText(/^Move \d+ of \d+$/).textContent();
  return Number(/\d+/.exec(words ?? '')?.[0]);
}

test('three students follow an instructor’s debrief; one explores and returns, one reloads, and it ends for all', async ({
  browser,
  page,
}) => {
  const instructor = await instructorAt(page);
  const ann = await attend(browser, instructor.code, 'Ann');
  const bo = await attend(browser, instructor.code, 'Bo', PHONE);
  const cem = await attend(browser, instructor.code, '王小明', { ...PHONE, colorScheme: 'dark' });
  await cem.page.getByRole('button', { name: '中文' }).click();
  const students = [ann, bo];
  await instructor.startGames();
  await ann.atTable('P1');

  await test.step('the game ends', async () => {
    await instructor.endGames();
    await expect(ann.page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
  });

  await test.step('the debrief begins: everyone sees the replay, where the instructor is', async () => {
    await instructor.pastGames();
    await instructor.button(/^Lead the debrief: Meeting 1/).click();
    await expect(page).toHaveURL(/debrief=/);
    // Four pages open a replay at once.
    await expect(page.getByText('3 following, 0 exploring on their own')).toBeVisible();
    const seq = await moveTo(instructor, 'End');
    expect(seq).toBeGreaterThan(0);
    for (const { page: theirs } of students) {
      await expect(bar(theirs)).toContainText('You’re following along.');
      await stands(theirs, seq);
    }
    await expect(cem.page.getByText(`第 ${seq} 步，`).filter({ visible: true })).toBeVisible();
    await look(page, 'debrief-lead', 'laptop-light-en');
    await look(cem.page, 'debrief-follow', 'phone-dark-zh');
  });

  await test.step('one looks elsewhere: the bar says where the others are, until the student comes back', async () => {
    await ann.page.keyboard.press('Home');
    await expect(bar(ann.page)).toContainText('You’re exploring on your own.');
    await expect(page.getByText('2 following, 1 exploring on their own')).toBeVisible();
    const seq = await moveTo(instructor, '5');
    await stands(bo.page, seq);
    await stands(ann.page, 0);
    await expect(bar(ann.page)).toContainText(`move ${seq}.`);
    await look(ann.page, 'debrief-wander', 'laptop-light-en');
    await ann.page.keyboard.press('b');
    await stands(ann.page, seq);
    await expect(page.getByText('3 following, 0 exploring on their own')).toBeVisible();
    // A thumb on the left end of the line.
    await bo.page.getByRole('slider', { name: 'Position in the game' }).click({ position: { x: 12, y: 22 } });
    await expect(bar(bo.page)).toContainText('You’re exploring on your own.');
    await look(bo.page, 'debrief-wander', 'phone-light-en');
    await bo.button('Rejoin the group').click();
    await stands(bo.page, seq);
  });

  await test.step('with other eyes, they follow as well', async () => {
    for (const as of ['A3', 'all']) {
      await page.getByLabel('View as').selectOption(as);
      await expect(ann.page.getByLabel('View as')).toHaveValue(as);
    }
  });

  await test.step('at the end, a follower has the verdict', async () => {
    await moveTo(instructor, 'End');
    await expect(ann.page.locator('.result h2')).toBeVisible();
    await fromMenu(ann.page, 'Verdict');
    await expect(ann.page.getByRole('heading', { name: /mistake/ })).toBeVisible();
    await ann.page.keyboard.press('Escape');
  });

  await test.step('a student who reloads still follows; so does everyone when the instructor reloads', async () => {
    await bo.page.reload();
    await expect(bar(bo.page)).toContainText('You’re following along.');
    await expect(page.getByText('3 following, 0 exploring on their own')).toBeVisible();
    const seq = await moveTo(instructor, '9');
    await stands(bo.page, seq);
    await page.reload();
    await expect(bar(page)).toContainText('You’re leading.');
    await stands(page, seq);
    const next = await moveTo(instructor, 'Home');
    for (const { page: theirs } of students) await stands(theirs, next);
  });

  await test.step('the end', async () => {
    await instructor.button(/^End debrief$/).click();
    await expect(page.getByRole('tab', { name: 'Meetings' })).toHaveAttribute('aria-selected', 'true');
    for (const { page: theirs } of students) {
      await expect(bar(theirs)).toBeHidden();
      await expect(theirs.getByText('The debrief has ended.')).toBeAttached();
      await expect(theirs.getByRole('heading', { name: 'Verdict' })).toBeVisible();
    }
  });

  await test.step('nobody is torn out of a game: it is offered, and the seat’s board is kept', async () => {
    await instructor.tab('Teach');
    await instructor.button('Play again').click();
    await ann.atTable('A1');
    const board = await ann.page.locator('.board').elementHandle();
    await instructor.pastGames();
    await instructor.button(/^Lead the debrief: Meeting 1/).click();
    await expect(ann.page.getByText('Your instructor is leading the debrief.')).toBeVisible();
    await board.waitForElementState('visible');
    await ann.button('Follow').click();
    await expect(bar(ann.page)).toContainText('You’re following along.');
    await ann.button('Leave').click();
    await board.waitForElementState('visible');
    await expect(page.getByText('0 following, 0 exploring on their own')).toBeVisible();
  });
});

test('the projector and a phone show the presenter’s side line, picture and viewpoint', async ({ browser, page }) => {
  const instructor = await instructorAt(page);
  const ann = await attend(browser, instructor.code, 'Ann', { ...PHONE, viewport: { width: 375, height: 548 } });
  await instructor.startGames();
  await ann.atTable('P1');
  await setSpeed(page, 8);
  await expect(instructor.card(1).locator('use[href="#lozenge"]').first()).toBeAttached({ timeout: 60_000 });
  await instructor.endGames();
  await expect(ann.page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
  await instructor.pastGames();
  await instructor.button(/^Lead the debrief: Meeting 1/).click();
  const wall = await page.context().newPage();
  await wall.goto(`/desk/${instructor.code}/wall`);
  await expect(page.getByText('1 following')).toBeVisible();
  await expect(instructor.plan).toBeHidden();

  async function expectSame(state: string): Promise<void> {
    for (const theirs of [wall, ann.page]) {
      await expect(theirs.locator('.caption .words')).toHaveText(await page.locator('.caption .words').textContent());
      await expect(
        theirs
          .getByText(/^What if/)
          .filter({ visible: true })
          .first(),
      ).toBeVisible();
    }
    await expect(ann.page.locator('.tabs')).toBeInViewport({ ratio: 0.99 });
    await look(wall, `debrief-${state}`, 'projector');
    await look(ann.page, `debrief-${state}`, 'phone');
  }

  await instructor.button('First move').click();
  await instructor.button('Next move').click();
  await page.locator('.lanes .slip').first().click();
  await page.locator('.question').nth(1).click();
  await expect(instructor.button('Back to the game as played')).toBeVisible();
  await moveTo(instructor, '6');
  await expectSame('line');
  await look(page, 'debrief-line', 'presenter');
  await instructor.button(/^Diagram$/).click();
  for (const theirs of [wall, ann.page]) await expect(theirs.locator('.diagram')).toBeVisible();
  await expectSame('diagram');
  await instructor.button(/^Both$/).click();
  await useClicker(wall);
  await expect(bar(page)).toContainText('another screen');
  await expectSame('both');
  await page.getByLabel('View as').selectOption('A2');
  await expect(wall.getByRole('heading', { name: /^Room 1.*as general 2 saw it/ })).toBeVisible();
  await expectSame('seat');
  for (const time of await wall.locator('[data-round] th b').all())
    expect(await time.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await expect(wall.getByRole('main')).not.toContainText('Ann');
});

test('the host of a room outside any class can lead a debrief, which the guest follows @ci', async ({
  browser,
  page,
}) => {
  const host = new Person(page, 'Ms Wu');
  const code = await host.open();
  const guest = await Person.arrive(browser, 'Ann', {});
  await guest.join(code);
  await guest.sit('A1');
  await host.button('Start the battle').click();
  await guest.atTable('A1');
  await host.button('End now').click();
  await host.button(/^Yes/).click();
  for (const person of [host, guest]) await skipDawn(person.page);
  await host.button('Lead the debrief').click();
  await expect(bar(guest.page)).toContainText('You’re following along.');
  await expect(page.getByText('1 following, 0 exploring on their own')).toBeVisible();
  await page.goBack();
  await expect(bar(guest.page)).toBeHidden();
  await expect(guest.page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
});
