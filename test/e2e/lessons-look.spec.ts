/** The pages of the lessons, each size and language in one of the themes; and the lesson without a seat. */
import { expect, test } from './fixtures.ts';
import { lookAround, NARROW } from './support/look.ts';
import { laptopPicture } from './support/picture.ts';

test.use(NARROW);

test('the lesson screens pass the visual checks @picture', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: /Chapters|全部章节/ }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^(Course|课程)$/);
  await laptopPicture('course', page);
  await lookAround(page, 'lessons');
  await page
    .getByRole('group')
    .getByText(/Failures and delays|故障与拖延/)
    .click();
  await page.getByRole('link', { name: /The lost notebook|丢失的记录本/ }).click();
  await expect(page.getByRole('button', { name: /^(Start|开始)$/ })).toBeVisible();
  await lookAround(page, 'lesson');
  await page.getByRole('button', { name: /^(Start|开始)$/ }).click();
  const goal = page.getByRole('button', { name: /^(Goal|目标)$/ });
  await expect(goal).toBeVisible();
  await lookAround(page, 'lesson-general');
  await goal.click();
  await lookAround(page, 'lesson-story');
  await page.getByRole('button', { name: /^(Close|关闭)$/ }).click();
  await page.getByRole('button', { name: /^(Rules|规则)/ }).click();
  await lookAround(page, 'lesson-rules');

  await page.goto('/glossary#G4');
  await expect(page.locator('#G4')).toBeFocused();
  await lookAround(page, 'glossary');

  await page.goto('/lessons/red-army');
  await page.getByRole('button', { name: /^(Start|开始)$/ }).click();
  await expect(page.getByRole('region', { name: /In the valley|山谷里/ })).toBeVisible();
  await lookAround(page, 'lesson-red');
  await page.goto('/lessons/none-such');
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/Lesson not found|找不到这一课/);
});
