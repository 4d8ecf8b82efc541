import { expect, test } from './fixtures.ts';
import { attend, besideDesk, confirmOption, instructorAt } from './support/class.ts';
import { LAPTOP, PHONE } from './support/look.ts';

test.use({ viewport: LAPTOP });

test('a student who joins in the second week is not marked or counted absent for the first', async ({
  page,
  browser,
}) => {
  const instructor = await instructorAt(page);
  const steps = (['arrive', 'ticket', 'end'] as const).map((kind) => ({ kind, minutes: 3 }));
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps }));
  const { page: phone } = await attend(browser, instructor.code, 'Ana', { viewport: PHONE });
  await instructor.next('Start exit ticket').click();
  await confirmOption(phone.locator('[data-option]').first());
  await expect(phone.getByRole('button', { name: /^Next/ })).toBeVisible();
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
  await instructor.tab('Meetings');
  await expect(page.getByRole('tabpanel')).toContainText('1 of 1 came');
});
