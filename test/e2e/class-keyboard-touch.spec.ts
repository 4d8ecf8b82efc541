/** The instructor's essential controls, with a keyboard alone and with a thumb alone. */
import type { Locator, Page } from '@playwright/test';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { instructorAt, planOneGame, type Instructor } from './support/class.ts';

async function fill(instructor: Instructor, origin: string, count: number): Promise<readonly LiveStudent[]> {
  const students = Array.from({ length: count }, (_, i) => new LiveStudent(origin, `student ${i + 1}`));
  // One after the other: who comes first is seated first.
  for (const [i, student] of students.entries()) {
    expect(await student.attend(instructor.code, `Student ${i + 1}`)).toMatchObject({ ok: true });
  }
  return students;
}

/** Goes there with the Tab key, as far as it takes, and presses Enter. */
async function byKeyboard(page: Page, control: Locator, key = 'Enter'): Promise<void> {
  await expect(control).toBeEnabled();
  for (let steps = 0; steps < 120; steps += 1) {
    if (await control.evaluate((element) => element === document.activeElement)) {
      await page.keyboard.press(key);
      return;
    }
    await page.keyboard.press('Tab');
  }
  throw new Error(`the Tab key never comes to ${control.toString()}`);
}

test('an instructor seats and moves students, and starts, opens, ends and restarts games by keyboard', async ({
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  const students = await fill(instructor, baseURL ?? '', 7);
  const [first] = students;
  const tab = (name: string) => page.getByRole('tab', { name });
  await byKeyboard(page, tab('Teach'), 'ArrowRight');
  await byKeyboard(page, tab('Meetings'), 'Home');
  await byKeyboard(page, instructor.seating);
  await byKeyboard(page, instructor.button('Seat waiting students (7)'));
  await first?.enterRoom();
  const { room = '', seat } = first?.desk.place ?? {};
  expect(seat).toBe('P1');

  await byKeyboard(page, page.getByRole('button', { name: /^Student 1\b/ }));
  await byKeyboard(page, instructor.button('Send to waiting room'));
  await first?.until(() => first.desk.place === null, 'the waiting room');
  await byKeyboard(page, instructor.button('Seat waiting students (1)'));
  await first?.until(() => first.desk.place !== null, 'a seat');
  expect(room).not.toBe('');
  // A student who hasn't entered their room is soon listed as offline.
  for (const student of students) await student.enterRoom();

  await byKeyboard(page, instructor.button('Back to the class'));
  await planOneGame(page);
  await byKeyboard(page, instructor.next('Start games'));
  await expect(instructor.card(2)).toContainText('Nothing chosen');
  await expect(instructor.opener(2)).toHaveAccessibleName('Open room 2, nothing chosen');
  await expect(page.getByText('No one needs help right now')).toBeVisible();
  await byKeyboard(page, instructor.opener(2));
  await expect(page.getByRole('region', { name: 'Room 2' })).toBeVisible();
  await page.keyboard.press('Escape');
  await byKeyboard(page, instructor.button('More controls'));
  await byKeyboard(page, instructor.button('End now'));
  await byKeyboard(page, instructor.button('Yes, end 2 games'));
  await byKeyboard(page, instructor.button('Play again'));
  await expect(page.getByText('2 playing')).toBeVisible();
});

/** From one step of the plan to the next; `press` is how the button is pressed. What it does, a student sees. */
async function leadOn(instructor: Instructor, first: LiveStudent, press: (next: Locator) => Promise<void>) {
  await press(instructor.next('Start games'));
  await first.enterRoom();
  await first.until(() => first.room?.game?.running === true, 'the game');
  await press(instructor.next('Wrap up'));
  await first.until(() => first.room?.phase === 'over', 'the end of the game');
  await press(instructor.next('End the meeting'));
  await expect(instructor.page.getByRole('heading', { name: 'Meeting 1 is over' })).toBeFocused();
}

test('an instructor picks the plan’s length and goes through each step by keyboard', async ({ page, baseURL }) => {
  const instructor = await instructorAt(page);
  const [first] = await fill(instructor, baseURL ?? '', 2);
  if (!first) throw new Error('nobody came');
  await byKeyboard(page, instructor.button('20 min'));
  await expect(instructor.next('Start briefing')).toBeFocused();
  await planOneGame(page);
  await leadOn(instructor, first, async (next) => byKeyboard(page, next));
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the Next button is large enough and in the lower half of the screen at each step', async ({
    page,
    baseURL,
  }) => {
    const instructor = await instructorAt(page);
    const [first] = await fill(instructor, baseURL ?? '', 6);
    if (!first) throw new Error('nobody came');
    await planOneGame(page);
    const strip = instructor.plan.getByRole('button', { name: /Agenda$/ });
    await strip.tap();
    await expect(instructor.plan.getByRole('listitem')).toHaveCount(3);
    await strip.tap();
    await expect(instructor.plan.getByRole('listitem')).toHaveCount(0);
    await leadOn(instructor, first, async (next) => {
      await expect(next).toBeVisible();
      await page.evaluate(() => window.scrollTo(0, 0));
      const box = await next.boundingBox();
      const name = await next.innerText();
      expect(box?.y ?? 0, name).toBeGreaterThan(844 / 2);
      expect((box?.y ?? 0) + (box?.height ?? 0), name).toBeLessThanOrEqual(844);
      expect(box?.height ?? 0, name).toBeGreaterThanOrEqual(44);
      await next.tap();
    });
  });

  test('rooms can be paused, opened and ended by touch', async ({ page, baseURL }) => {
    const instructor = await instructorAt(page);
    const [first] = await fill(instructor, baseURL ?? '', 6);
    await instructor.startGames();
    await first?.enterRoom();
    await expect(instructor.card(1)).toContainText('Nothing chosen');
    for (const name of ['Pause all', 'More controls']) {
      const box = await page.getByRole('button', { name, exact: true }).boundingBox();
      expect(box?.height ?? 0, name).toBeGreaterThanOrEqual(44);
    }
    await instructor.button('Pause all').tap();
    await first?.until(() => first.room?.game?.running === false, 'time to stand still');
    // A second tap on the same spot this soon would be a double tap, which is ignored.
    await instructor.button('Resume all').click();
    await first?.until(() => first.room?.game?.running === true, 'time to go on');
    await instructor.opener(1).tap();
    await expect(page.getByRole('region', { name: 'In the valley' })).toBeVisible();
    await instructor.button('All rooms').tap();
    await instructor.button('More controls').tap();
    await instructor.button('End now').tap();
    // Tapped as fast as a program can it would be a double tap, which is one answer, not two.
    await instructor.button(/Yes, end/).click();
    await first?.until(() => first.room?.phase === 'over', 'the end');
  });
});
