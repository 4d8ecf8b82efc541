/** An instructor's Friday in the demonstration: whom to write to, and about what. */
import { expect, test } from './fixtures.ts';
import { change, LAPTOP, look, lookAround, LOOKS } from './support/look.ts';
import { laptopPicture } from './support/picture.ts';

const [ON_LAPTOP, ...OTHER_LOOKS] = LOOKS;

test.use({ viewport: LAPTOP, permissions: ['clipboard-read', 'clipboard-write'] });

test('an instructor finds who needs help, assigns them practice, and copies who hasn’t done the homework @picture', async ({
  page,
}) => {
  const press = (name: RegExp | string) => page.getByRole('button', { name }).first().click();
  const tab = (name: string) => page.getByRole('tab', { name }).click();
  const grid = page.getByRole('grid', { name: 'Students' });
  const names = grid.locator('tbody th button');
  const panel = page.getByRole('tabpanel').getByRole('complementary');
  await page.goto('/');
  await press('See a live dashboard');
  await expect(page.getByRole('list', { name: 'Rooms' }).getByRole('heading')).toHaveCount(4);
  await tab('Marks');
  await expect(page.getByRole('columnheader', { name: /Meeting 2/ })).toBeVisible();
  await laptopPicture('gradebook', page);
  await tab('Students');

  await test.step('the whole class fits the screen, beside what the student most in need believes', async () => {
    await expect(names).toHaveCount(24);
    await expect(panel.getByRole('heading', { level: 2 })).toHaveText(await names.first().innerText());
    await expect(panel).toContainText(/Seems to believe that|Broke the rule/);
    await expect(panel.locator('.miss')).toBeVisible();
    await expect(names.last()).toBeInViewport({ ratio: 1 });
    await laptopPicture('students', page);
    await look(page, 'students', ON_LAPTOP.name);
    await lookAround(page, 'students', OTHER_LOOKS);
    await change(page, ON_LAPTOP);
  });

  await test.step('the keyboard picks another student, who is still there after a reload, and gets practice', async () => {
    await names.first().focus();
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect(page).toHaveURL(/student=/);
    const name = await panel.getByRole('heading', { level: 2 }).innerText();
    await page.reload();
    await expect(panel).toHaveAccessibleName(name);
    await press('Assign practice');
    await page.getByRole('dialog').getByRole('button', { name: 'Assign', exact: true }).click();
    await expect(panel).toContainText('Assigned.');
  });

  await test.step('a count on the Meetings tab leads to as many students, who can be copied', async () => {
    await tab('Meetings');
    const followUp = page.getByRole('button', { name: /^\d+ .*finish(ed)? homework 2/ });
    const count = Number.parseInt(await followUp.innerText());
    await followUp.click();
    await expect(page.getByRole('button', { pressed: true })).toHaveText(`${count} haven’t finished homework 2`);
    await expect(names).toHaveCount(count);
    await expect(page.getByRole('link', { name: `Write to these ${count}` })).toHaveAttribute('href', /^mailto:\?bcc=/);
    await press('Copy addresses');
    await expect(page.getByText('Copied.')).toBeVisible();
    expect((await page.evaluate(() => navigator.clipboard.readText())).split(', ')).toHaveLength(count);
  });

  await test.step('a phone has a list, and a student’s panel as a sheet', async () => {
    await change(page, LOOKS[1]);
    await press('All 24');
    const first = page.getByRole('list', { name: 'Students' }).getByRole('button').first();
    await first.click();
    await expect(page.getByRole('dialog').locator('.miss')).toBeVisible();
    await look(page, 'students-sheet', LOOKS[1].name);
    await page.keyboard.press('Escape');
    await expect(first).toBeFocused();
  });
});
