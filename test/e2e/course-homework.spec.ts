/** A chapter of the course and the instructor's own question, from the form to the gradebook. */
import { expect, test } from './fixtures.ts';
import { attend, instructorAt, confirmOption } from './support/class.ts';
import { LAPTOP, look } from './support/look.ts';

test('an instructor assigns the workshop, a lesson and a custom question, and a student does them', async ({
  page,
  browser,
}) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { page: phone } = await attend(browser, instructor.code, 'Ada', { viewport: { width: 390, height: 664 } });
  const button = (name) => phone.getByRole('button', { name, exact: true });
  const assign = page.getByRole('button', { name: 'Assign', exact: true });

  await instructor.addHomework();
  await page.getByRole('radio', { name: 'Puzzles and chapters' }).check();
  for (const name of ['The finished Paxos', 'The Paxos exam', 'Failures and delays', 'The ghost letter'])
    await page.getByRole('checkbox', { name }).check();
  await look(page, 'assign-chapters', 'laptop');
  await assign.click();
  await page.getByLabel('Link for students').press('Escape');

  await instructor.addHomework();
  await page.getByRole('radio', { name: 'Your own questions' }).check();
  await page.getByRole('textbox', { name: /^Question/ }).fill('How many of five make a quorum?');
  await page.getByRole('textbox', { name: 'Option A' }).fill('Two');
  await page.getByRole('textbox', { name: 'Option B' }).fill('Three');
  await page.getByRole('radio', { name: 'B is the right answer' }).check();
  await look(page, 'assign-own', 'laptop');
  await assign.click();
  await page.getByLabel('Link for students').press('Escape');

  await phone.getByRole('link', { name: '1 question' }).click();
  await button('Open homework').click();
  await confirmOption(phone.locator('[data-option="b"]'));
  await expect(phone.getByText('You’re done.')).toContainText('closes for everyone');
  await expect(phone.locator('[data-option].key')).toHaveCount(0);
  await look(phone, 'homework-sealed', 'phone');

  await phone.goto(`/class/${instructor.code}/assignment/1`);
  await button('Open homework').click();
  await phone.getByRole('button', { name: 'workshop' }).click();
  for (let line = 0; line < 9; line += 1) await button('Hint').click();
  await look(phone, 'homework-workshop', 'phone');
  await button('Face the red army').click();
  await button('Now cut off a general').click();
  await expect(phone.getByText('Your instructor has your solution.')).toBeVisible();
  await button('All tasks').click();
  await expect(phone.getByText('You’ve finished 1 of 4.')).toBeVisible();
  await look(phone, 'homework-chapters', 'phone');
  await button('The ghost letter').click();
  await expect(phone).toHaveURL(/\/room\//);

  await (
    await instructor.openHomework('2 chapters of the course')
  )
    .getByRole('button', { name: 'Show results' })
    .click();
  await expect(page.getByRole('listitem').filter({ hasText: 'workshop' })).toContainText('Finished');
  await look(page, 'homework-chapter-results', 'laptop');
});
