/** A student's own work on a phone: the warm-up, the exit ticket and generated homework. */
import type { Page } from '@playwright/test';
import type { StepKind } from '#shared/class/meetings/agenda/agenda.ts';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { PAXOS_QUESTIONS } from '../support/class-state.ts';
import { shortestWin } from '../support/puzzles.ts';
import { LiveInstructor, LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt, confirmOption } from './support/class.ts';
import { LAPTOP, look } from './support/look.ts';
import { laptopPicture } from './support/picture.ts';

const PHONE = { viewport: { width: 390, height: 844 } };
const KINDS = ['arrive', 'warm-up', 'ticket', 'end'] as const;

async function answer(phone: Page): Promise<void> {
  await confirmOption(phone.locator('[data-option][aria-disabled="false"]').first());
  await expect(phone.locator('[data-option].key')).toBeVisible();
}

async function solve(phone: Page, afterFirstMove?: () => Promise<void>): Promise<void> {
  await phone.getByRole('button', { name: 'Attack this plan' }).click();
  for (const [i, move] of shortestWin(PUZZLES['accept-everything']).entries()) {
    await phone.locator(`button[data-move="${moveId(move)}"]`).click();
    if (i === 0) await afterFirstMove?.();
  }
  await expect(phone.getByText('Your instructor has your solution.')).toBeVisible();
}

test('a student does a warm-up, an exit ticket and homework while the instructor follows', async ({
  page,
  browser,
}) => {
  await page.setViewportSize(LAPTOP);
  const instructor = await instructorAt(page);
  const { code } = instructor;
  const steps = KINDS.map((kind) => ({ kind, minutes: 3 }));
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps }));
  const goTo = (kind: StepKind) =>
    besideDesk(page, (live) =>
      live.rule({ type: 'go', from: live.desk.agenda.at, to: steps.findIndex((step) => step.kind === kind) }),
    );
  const { page: phone } = await attend(browser, code, 'Ada', PHONE);
  const wall = await page.context().newPage();
  await wall.setViewportSize(LAPTOP);
  await wall.goto(`/desk/${code}/wall`);

  await goTo('warm-up');
  await expect(wall.getByText('0 of 1 solved it')).toBeVisible();
  await look(wall, 'warm-up-count', 'projector');
  await look(phone, 'warm-up-brief', 'phone');
  await expect(instructor.button('Not begun (1)')).toBeVisible();
  await instructor.button('Project a model solution').click();
  await expect(wall.getByText('A model solution')).toBeVisible();
  await page.getByRole('button', { name: 'Stop projecting', exact: true }).click();
  const tile = page.getByRole('list', { name: 'Students’ boards' }).getByRole('button', { name: 'Ada' });
  const openAttempt = () => tile.click();
  await solve(phone, openAttempt);
  await expect(page.getByRole('dialog').getByText('Move 6 of 6')).toBeVisible();
  await page.keyboard.press('Escape');
  await look(phone, 'warm-up-solved', 'phone');
  await expect(wall.getByText('1 of 1 solved it')).toBeVisible();
  await expect(instructor.button('Solved (1)')).toBeVisible();
  await look(page, 'warm-up-boards', 'laptop');
  await openAttempt();
  await instructor.button('Project without the name').click();
  await expect(wall.getByText('A student’s attempt')).toBeVisible();
  await expect(wall.getByText(/^Move (\d+) of \1/)).toBeVisible();
  await instructor.button(/^Starting position$/).click();
  await expect(instructor.button(/^Next move$/)).toBeEnabled();
  await instructor.button(/^Next move$/).click();
  await expect(wall.getByText(/^Move 1 of/)).toBeVisible();
  await expect(wall.getByText('Ada')).toHaveCount(0);
  await look(wall, 'warm-up-solution', 'projector');

  await goTo('ticket');
  await expect(phone.getByText('Question 1 of 5')).toBeVisible();
  await expect(phone.locator('[data-option].key')).toHaveCount(0);
  await look(phone, 'ticket-open', 'phone');
  await answer(phone);
  await phone.reload();
  await expect(phone.locator('[data-option].picked')).toBeVisible();
  await look(phone, 'ticket-answered', 'phone');
  for (let i = 1; i < 4; i += 1) {
    await phone.getByRole('button', { name: 'Next question' }).click();
    await answer(phone);
  }
  await phone.getByRole('button', { name: 'Next question' }).click();
  await phone.getByRole('button', { name: 'Skip question' }).click();
  await expect(wall.getByText('1 of 1 finished')).toBeVisible();
  await look(phone, 'ticket-skipped', 'phone');
  await phone.getByRole('button', { name: 'Go back to the skipped question' }).click();
  await answer(phone);
  await look(wall, 'ticket', 'projector');
  await expect(page.getByRole('grid').getByRole('button', { name: /^answered$/ })).toHaveCount(5);
  await look(page, 'ticket-progress', 'laptop');

  await instructor.tab('Meetings');
  const task = { kind: 'puzzles', puzzles: ['accept-everything', 'first-order-wins', 'no-report'] } as const;
  await besideDesk(page, (desk) => desk.rule({ type: 'assign', task, title: null, until: null }));
  await expect(page.getByRole('button', { name: '3 puzzles' })).toBeVisible();
  await besideDesk(page, (desk) => desk.rule({ type: 'assign', task: PAXOS_QUESTIONS, title: null, until: null }));
  await goTo('end');
  await expect(wall.getByRole('img', { name: /assignment\/2$/ })).toBeVisible();
  await look(wall, 'homework', 'projector');

  await phone.getByRole('link', { name: '25 questions' }).click();
  await expect(phone.getByText(/^Assignment for class/)).toBeVisible();
  await look(phone, 'homework-start', 'phone');
  await phone.getByRole('button', { name: 'Open homework' }).click();
  await answer(phone);
  await phone.reload();
  await phone.getByRole('button', { name: 'Next question' }).click();
  await expect(phone.getByText('Question 2 of 25')).toBeVisible();

  await phone.goto(`/class/${code}/assignment/1`);
  await phone.getByRole('button', { name: 'Open homework' }).click();
  await phone.getByRole('listitem').getByRole('button').first().click();
  await solve(phone);
  await phone.getByRole('button', { name: 'All puzzles' }).click();
  await expect(phone.getByText('You’ve solved 1 of 3.')).toBeVisible();
  await look(phone, 'homework-puzzles', 'phone');
  const card = await instructor.openHomework('3 puzzles');
  await card.getByRole('button', { name: 'Show results' }).click();
  await expect(page.getByRole('row', { name: /Ada/ })).toContainText('Begun');
  await look(page, 'homework-results', 'laptop');
});

const NAMES = 'Ada Ben Cem Dara Eli Fay Gus Hana Ivo Jun Kai Lea Mei Nia Omar Pia Quinn Ravi'.split(' ');

test('the exit ticket’s grid shows progress, and right answers after one press @picture', async ({ page, baseURL }) => {
  const instructor = new LiveInstructor(baseURL, 'instructor');
  const code = await instructor.openClass();
  await instructor.rule({
    type: 'set-steps',
    steps: (['arrive', 'ticket', 'end'] as const).map((kind) => ({ kind, minutes: 4 })),
  });
  const students = NAMES.map((name) => new LiveStudent(baseURL, name));
  for (const [i, student] of students.entries()) await student.attend(code, NAMES[i]);
  await instructor.rule({ type: 'go', from: 0, to: 1 });
  // Every fourth student is still working, and two in three miss the third question.
  for (const [i, student] of students.entries())
    for (let column = 0; column < (i % 4 === 3 ? 2 + (i % 3) : 6); column += 1) {
      const study = (command) => student.request('study', { id: student.newId(), command });
      await study({ type: 'pose' });
      const { asked } = await instructor.request('ticketAnswers', { cell: { student: student.desk.student, column } });
      const { key, options } = asked.question;
      const errs = column === 2 ? i % 3 !== 2 : (i * 5 + column * 3) % 7 === 6;
      const option = errs ? options.find(({ id }) => id !== key).id : key;
      await study({ type: 'pick', question: `ticket-1-${student.desk.student}-${column + 1}`, option });
    }

  await page.setViewportSize(LAPTOP);
  await page.addInitScript(([key, token]) => localStorage.setItem(key, token), [`desk/${code}`, instructor.token]);
  await page.goto(`/desk/${code}`);
  const grid = page.getByRole('grid');
  await expect(page.getByText('14 of 18 finished')).toBeVisible();
  await expect(grid.getByRole('button', { name: 'working on it' })).toHaveCount(4);
  await expect(grid.getByRole('button', { name: /right|wrong/ })).toHaveCount(0);

  await page.getByRole('button', { name: 'Show answers' }).click();
  await expect(page.getByRole('region', { name: 'Most missed' })).toContainText(/Picking the time\s*6 of 16 right/);
  await look(page, 'ticket-answers', 'laptop');
  await laptopPicture('ticket', page);

  await grid.getByRole('rowheader', { name: 'Ada' }).focus();
  for (const key of ['ArrowDown', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  await expect(page.getByRole('dialog')).toContainText(/Ben chose ., which is wrong/);
  await look(page, 'ticket-cell', 'laptop');
  for (const one of [instructor, ...students]) one.close();
});
