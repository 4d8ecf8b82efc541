/** Where an instructor is on the dashboard: other tabs, going back and a reload lose nothing of it. */
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { instructorAt } from './support/class.ts';

test('the dashboard remembers its tab, open room and hidden outcomes, and Back leaves a room @ci', async ({
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  const students = await Promise.all(
    Array.from({ length: 12 }, async (_, i) => {
      const student = new LiveStudent(baseURL ?? '', `student ${i + 1}`);
      expect(await student.attend(instructor.code, `Student ${i + 1}`)).toMatchObject({ ok: true });
      return student;
    }),
  );
  await instructor.startGames();
  const tab = (name: string) => page.getByRole('tab', { name });
  const room = (number: number) => page.getByRole('region', { name: `Room ${number}` });

  await test.step('what was chosen on the board is there after another tab', async () => {
    await instructor.moreControls();
    await instructor.button('Hide outcomes').click();
    await instructor.tab('Marks');
    await expect(tab('Marks')).toHaveAttribute('aria-selected', 'true');
    await instructor.tab('Teach');
    await instructor.moreControls();
    await instructor.button('Show outcomes').click();
  });

  await test.step('a room stays open through tabs and a reload', async () => {
    await instructor.opener(1).click();
    await expect(instructor.button('All rooms')).toBeFocused();
    await instructor.button('Next room').click();
    await expect(room(2)).toBeVisible();
    await instructor.tab('Students');
    await instructor.tab('Teach');
    await expect(room(2)).toBeVisible();
    await expect(tab('Teach')).toBeFocused();
    // The address follows the tab a moment later.
    await expect(page).not.toHaveURL(/tab=(students|marks)/);
    await page.reload();
    await expect(tab('Teach')).toHaveAttribute('aria-selected', 'true');
    await expect(room(2)).toBeVisible();
  });

  await test.step('back leads to the board, to the card of the room; forward into it again', async () => {
    await page.goBack();
    await expect(instructor.opener(2)).toBeFocused();
    await page.goForward();
    await expect(room(2)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(instructor.opener(2)).toBeFocused();
  });

  await test.step('the button back leaves nothing behind to go back to', async () => {
    await page.goto(`/desk/${instructor.code}?tab=rooms`);
    const before = await page.evaluate(() => history.length);
    await instructor.opener(1).click();
    await expect(room(1)).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(instructor.opener(1)).toBeFocused();
    await instructor.opener(2).click();
    await expect(room(2)).toBeVisible();
    expect(await page.evaluate(() => history.length)).toBe(before + 1);
  });

  await test.step('the token of a link leaves the address, and what else stands there does not', async () => {
    const token = await page.evaluate((code) => localStorage.getItem(`desk/${code}`) ?? '', instructor.code);
    expect(token).not.toBe('');
    await page.goto('/judge');
    await page.goto(`/desk/${instructor.code}?tab=sessions#${token}`);
    await expect(tab('Meetings')).toHaveAttribute('aria-selected', 'true');
    expect(new URL(page.url()).search).toBe('?tab=sessions');
    expect(page.url()).not.toContain(token);
    await instructor.tab('Teach');
    await expect(tab('Teach')).toHaveAttribute('aria-selected', 'true');
    expect(page.url()).not.toContain(token);
  });
  for (const student of students) student.close();
});
