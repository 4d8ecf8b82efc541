/** Two sections, from the roster to one column of the gradebook. */
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt } from './table/class.ts';
import { LAPTOP, look } from './table/look.ts';

test('a meeting is held for one section, with a guest from the other', async ({ page, browser }) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const students = Object.entries({ Ann: 'Monday', Al: 'Monday', Bo: 'Thursday' }).map(([name, section]) => ({
    name,
    section,
    id: null,
    email: null,
  }));
  await besideDesk(page, async (desk) => {
    await desk.request('roster', { students, only: false });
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

  await instructor.tab('Students');
  await page.getByRole('heading', { name: /^Sections/ }).click();
  await page.getByRole('checkbox', { name: 'Al', exact: true }).check();
  await instructor.button('Move students').click();
  await instructor.button('Thursday (2)').click();
  await look(page, 'sections-edit', 'laptop');

  await instructor.tab('Teach');
  await section.selectOption('Monday');
  await phone.getByRole('button', { name: 'Sit in' }).click();
  await expect(phone.getByRole('button', { name: 'Sit in' })).toBeHidden();
  await besideDesk(page, (desk) => desk.rule({ type: 'go', from: 0, to: 1 }));
  await phone.locator('[data-option]').first().click();
  await besideDesk(page, (desk) => desk.rule({ type: 'go', from: 1, to: 2 }));

  await instructor.tab('Marks');
  await expect(page.getByRole('row', { name: 'Ann' })).toContainText('Absent');
  await section.selectOption('Thursday');
  await expect(page.getByRole('row', { name: 'Absent' })).toHaveCount(0);
  await page.getByRole('heading', { name: /^Homework 1/ }).click();
  await page.getByLabel('Deadline for this section only').fill('2099-01-01T12:00');
  await instructor.button('Set for this section').click();
  await expect(instructor.button('Use the class’s deadline')).toBeVisible();
  await look(page, 'sections-marks', 'laptop');
  await instructor.button('Start next meeting').click();
  await instructor.button('Yes, start meeting 1').click();
  await expect(page.getByText('Meeting 1 · Thursday')).toBeVisible();
  await look(page, 'sections-teach', 'laptop');
});
