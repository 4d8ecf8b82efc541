/** An instructor adds their own material, goes back from every step, and passes the plan on to another class. */
import type { Locator, Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt, confirmOption } from './support/class.ts';
import { LAPTOP, lookAround, LOOKS, PHONE } from './support/look.ts';

const SLIDE = '# Quorums <b>overlap</b>\n\n```\nif (n < promised && x) reject<T>();\n```';
const STEPS = [
  'Arrival',
  'Your slides',
  'Vote',
  'Briefing',
  'Warm-up',
  'Battles',
  'Discussion',
  'Exit ticket',
  'Wrap-up',
];

async function writeQuestion(form: Locator, text: string, right: string, wrong: string): Promise<void> {
  await form.getByRole('textbox', { name: /^Question/ }).fill(text);
  await form.getByRole('textbox', { name: 'Option A' }).fill(wrong);
  await form.getByRole('textbox', { name: 'Option B' }).fill(right);
  await form.getByRole('radio', { name: 'B is the right answer' }).check();
}

async function addMaterial(editor: Locator): Promise<void> {
  const button = (name: string | RegExp) => editor.getByRole('button', { name });
  await button('Add a step').click();
  await editor.getByLabel('Where to add it').selectOption({ label: 'After 1. Arrival' });
  await button(/^Your slides/).click();
  await editor.getByRole('textbox', { name: 'Slide 1' }).fill(SLIDE);
  await editor.getByRole('textbox', { name: /^Notes/ }).fill('Draw two circles.');
  await button('Add a step').click();
  await button(/^Vote/).click();
  await writeQuestion(editor, 'How many of five make a majority?', 'Three', '=2');
  await button(/^8\. Exit ticket/).click();
  await button('Add a question').click();
  await writeQuestion(editor, 'May a promise be taken back?', 'Never', 'Sometimes');
}

async function marksOf(desk: Page): Promise<unknown> {
  let marks;
  await besideDesk(desk, async (live) => (marks = await live.request('marks', { scope: { meeting: 1 } })));
  return marks;
}

test('custom slides and questions are taught, Back works at every step, and a new class loads the plan', async ({
  page,
  browser,
}) => {
  test.slow();
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const editor = page.getByRole('dialog', { name: 'Edit agenda' });
  await instructor.editPlan();
  await addMaterial(editor);
  const saved = page.waitForEvent('download');
  await instructor.button('Save to a file').click();
  const file = await (await saved).path();
  await instructor.button('Save agenda').click();
  await expect(editor).toBeHidden();

  const { page: phone } = await attend(browser, instructor.code, 'Ada', { viewport: PHONE });
  const wall = await page.context().newPage();
  await wall.goto(`/desk/${instructor.code}/wall`);
  const expectStep = (name = '') => expect(instructor.plan.locator('[aria-current=step]')).toContainText(name);
  const back = instructor.plan.getByRole('button', { name: /^Back/ });
  /** Goes on to this step, back from it, and on again. */
  async function reach(name: string, expectKept = () => Promise.resolve()): Promise<void> {
    await instructor.next('').click();
    await expectStep(name);
    await back.click();
    await expectStep(STEPS[STEPS.indexOf(name) - 1]);
    await expectKept();
    await instructor.next('').click();
    await expectStep(name);
  }
  async function vote(option: Locator): Promise<void> {
    await option.click();
    await expect(wall.getByText('1 of 1 voted')).toBeVisible();
    for (const stage of ['Talk it over', 'Vote again', 'Reveal to the class']) await instructor.next(stage).click();
  }
  const expectTally = () => expect(wall.getByRole('main')).toContainText(/1st vote\s*1/);

  await expect(back).toBeDisabled();
  await reach('Your slides');
  await expect(page.getByRole('note').getByText('Draw two circles.')).toBeVisible();
  for (const screen of [wall, phone]) {
    await expect(screen.getByText('Quorums <b>overlap</b>')).toBeVisible();
    await expect(screen.locator('pre')).toHaveText('if (n < promised && x) reject<T>();');
    await expect(screen.getByText('Draw two circles.')).toHaveCount(0);
  }

  await reach('Vote');
  await vote(phone.getByRole('button', { name: '=2' }));
  await reach('Briefing', expectTally);
  await page.getByRole('button', { name: /^Slide 6 / }).click();
  await expect(instructor.next('Start warm-up')).toBeVisible();
  await reach('Warm-up');
  await reach('Battles');
  await reach('Discussion', () => expect(instructor.button('Play on')).toBeVisible());
  await expect(back).toHaveAccessibleDescription('Back can’t resume the games that have ended.');
  await instructor.next('Discuss this one').click();
  await vote(phone.locator('[data-option]').first());
  await expectTally();
  await instructor.jumpTo('Exit ticket');
  await expectStep('Exit ticket');

  const answer = async (option: Locator): Promise<void> => {
    await confirmOption(option);
    await expect(phone.locator('[data-option].key')).toBeVisible();
  };
  const open = phone.locator('[data-option][aria-disabled="false"]');
  for (let question = 1; question <= 8; question += 1) {
    await answer(open.first());
    if (question === 2) {
      await back.click();
      await expectTally();
      await instructor.jumpTo('Exit ticket');
      await expect(phone.getByText('Question 2 of 9')).toBeVisible();
    }
    await phone.getByRole('button', { name: 'Next question' }).click();
  }
  await expect(phone.getByText('May a promise be taken back?')).toBeVisible();
  await confirmOption(open.filter({ hasText: 'Never' }));
  await expect(phone.getByText('You’re done.')).toContainText('once this meeting has ended');
  await expect(phone.locator('[data-option].key')).toHaveCount(0);
  await expect(wall.getByText('1 of 1 finished')).toBeVisible();
  const marks = await marksOf(page);
  expect(marks).toMatchObject({ marks: { s1: { graded: { size: 9, answered: 9 } } } });
  await reach('Wrap-up');
  expect(await marksOf(page)).toEqual(marks);

  const ownMarks = phone.getByRole('region', { name: 'Your marks' });
  await expect(ownMarks).toContainText('once this meeting has ended');
  await lookAround(phone, 'marks-sealed', LOOKS.toReversed());
  await lookAround(page, 'release-keys', LOOKS.toReversed());
  await instructor.button('Release the answers now').click();
  await instructor.button('Release them for good?').click();
  await expect(ownMarks).toContainText('May a promise be taken back?');

  await instructor.openClass();
  await instructor.editPlan();
  await editor.locator('input[type=file]').setInputFiles(file);
  await expect(editor).toContainText('This is the file’s agenda');
  await instructor.button('Save agenda').click();
  await expect(instructor.plan.getByRole('listitem')).toContainText(STEPS);
  await instructor.next('Show your slides').click();
  await expect(page.getByRole('note').getByText('Draw two circles.')).toBeVisible();
  await instructor.next('Ask your question').click();
  await expect(page.getByText('How many of five make a majority?').first()).toBeVisible();
});
