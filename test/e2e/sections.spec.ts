/** Two sections, from the roster to one column of the gradebook. */
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt, useClicker, confirmOption } from './support/class.ts';
import { change, LAPTOP, look, lookAround } from './support/look.ts';
import { picture } from './support/picture.ts';

test('a meeting is held for one section, with a guest from the other @picture', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  await instructor.tab('Students');
  await instructor.button('Add students').click();
  await page
    .getByLabel(/^Paste names/)
    .fill(
      'Name,ID,Section\nAnn,5001,CS425 and Monday\nAl,5002,"CS425, Monday, and Thursday"\nBo,5003,CS425\nBo,5003,Thursday',
    );
  await expect(instructor.button('Upload roster')).toBeDisabled();
  for (const name of ['Monday (2)', 'Thursday (2)']) await page.getByRole('checkbox', { name }).check();
  await page.getByRole('combobox', { name: 'Al · 5002' }).selectOption('Monday');
  await expect(page.getByRole('list', { name: '3 students will be added' })).toBeVisible();
  const students = [{ name: 'Bo', id: '5003', email: null, section: 'Friday' }];
  await besideDesk(page, (desk) => desk.request('roster', { students, only: false }));
  await expect(page.getByRole('list', { name: 'will change section' })).toHaveText('Bo · 5003 · Friday → Thursday');
  await lookAround(page, 'sections-roster');
  await change(page, { viewport: LAPTOP, locale: 'en-US', colorScheme: 'light' });
  await picture('roster', page.locator('.card', { has: instructor.button('Upload roster') }));
  await instructor.button('Upload roster').click();
  await expect(page.getByText('Roster uploaded.')).toBeVisible();
  await besideDesk(page, async (desk) => {
    await desk.rule({ type: 'set-steps', steps: ['arrive', 'ticket', 'end'].map((kind) => ({ kind, minutes: 3 })) });
    await desk.rule({
      type: 'assign',
      task: { kind: 'questions', concepts: ['promising'], count: 3 },
      title: null,
      until: null,
    });
  });
  const { page: phone } = await attend(browser, instructor.code, 'Bo');
  const section = page.getByRole('combobox', { name: 'Section', exact: true }).first();

  for (const name of ['Back to the students', 'More about students', 'Sections']) await instructor.button(name).click();
  await page.getByRole('checkbox', { name: 'Al · 5002' }).check();
  await instructor.button('Move students').click();
  await page.getByText('Thursday (2)', { exact: true }).click();
  await look(page, 'sections-edit', 'laptop');

  await instructor.tab('Teach');
  await look(page, 'sections-unchosen', 'laptop');
  await instructor.next('').click();
  await expect(page.getByRole('dialog', { name: 'Who is meeting?' })).toBeVisible();
  await look(page, 'sections-ask', 'laptop');
  await picture('sections', page.getByRole('dialog'));
  await page.keyboard.press('Escape');
  const wall = await page.context().newPage();
  await wall.goto(`/desk/${instructor.code}/wall`);
  await expect(wall.getByRole('img', { name: /^QR code/ })).toBeVisible();
  await useClicker(wall);
  await look(wall, 'sections-ask', 'wall');
  await wall.getByRole('dialog').getByRole('button', { name: 'Monday' }).press('Space');
  await phone.getByRole('button', { name: 'Sit in' }).click();
  await expect(phone.getByRole('button', { name: 'Sit in' })).toBeHidden();
  await confirmOption(phone.locator('[data-option]').first());
  await besideDesk(page, (desk) => desk.rule({ type: 'count-activity', activity: 'ticket', on: true }));
  await besideDesk(page, (desk) => desk.rule({ type: 'go', from: 1, to: 2 }));

  await instructor.tab('Marks');
  await expect(page.getByRole('row', { name: 'Ann' })).toContainText('Absent');
  await section.selectOption('Thursday');
  await expect(page.getByRole('row', { name: 'Absent' })).toHaveCount(0);
  await instructor.openHomework('3 questions');
  await page.getByLabel('Deadline for this section only').fill('2099-01-01T12:00');
  await instructor.button('Set for this section').click();
  await expect(instructor.button('Use the class’s deadline')).toBeVisible();
  await look(page, 'sections-marks', 'laptop');
  await page.keyboard.press('Escape');
  await instructor.button('Start Meeting 1 · Thursday').click();
  await instructor.button('Yes, start meeting 1').click();
  await expect(page.getByText('Meeting 1 · Thursday')).toBeVisible();
  await look(page, 'sections-teach', 'laptop');
});
