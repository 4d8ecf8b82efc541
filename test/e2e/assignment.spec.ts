/** A lesson is handed out at a laptop in English, and played on a phone in Chinese; what came of it is on the desk at once. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import Papa from 'papaparse';
import { expect, test } from './fixtures.ts';
import { optionsOn, questionOn, verdictOn } from './support/lesson.ts';
import { look, lookAround, NARROW } from './support/look.ts';
import { read } from './support/officer.ts';
import { Person } from './support/person.ts';
import { confirmOption, instructorAt, giveNameAndPin } from './support/class.ts';

const PHONE = { viewport: { width: 360, height: 780 }, hasTouch: true, isMobile: true } as const;
const NAME = '=李 2021001';

test('an assignment is handed out, played at home, judged, exported as CSV and closed @ci', async ({
  page,
  browser,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const instructor = await instructorAt(page);
  await instructor.addHomework();
  await page.getByRole('radio', { name: 'Play a game' }).check();
  await page.getByLabel('Lesson', { exact: true }).selectOption({ label: 'One officer' });
  await page.getByLabel('Title (optional)').fill('Week 3');
  const until = page.getByLabel('Deadline (optional)');
  await until.fill('2001-01-01T08:00');
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  await expect(page.getByText('That time has already passed. Choose a later one.')).toBeVisible();
  await until.fill('2099-01-01T08:00');
  await page.getByRole('button', { name: 'Assign', exact: true }).click();
  const card = page.getByRole('dialog', { name: 'Week 3' });
  const link = card.getByRole('textbox', { name: 'Link for students' });
  await expect(link).toBeVisible();
  await expect(card.getByRole('img', { name: /^QR code: http.*\/assignment\/1$/ })).toBeVisible();
  const { pathname } = new URL(await link.inputValue());
  expect(pathname).toBe(`/class/${instructor.code}/assignment/1`);
  await look(page, 'assignment-new', 'laptop-light-en');

  const student = await Person.arrive(browser, NAME, { ...PHONE, locale: 'zh-CN', colorScheme: 'dark' });
  const phone = student.page;
  await phone.goto(pathname);
  await expect(phone.getByRole('heading', { level: 1, name: 'Week 3' })).toBeVisible();
  await expect(phone.getByText(/^请在 2099年1月1日.*之前开始。$/)).toBeVisible();
  await giveNameAndPin(phone, NAME);
  await expect(phone.getByText('出错前不会有提醒')).toBeVisible();
  await look(phone, 'assignment-start', 'phone-dark-zh');
  await phone.getByRole('button', { name: '开始作业' }).tap();
  await phone.waitForURL(/\/room\//);
  await expect(card.getByText('1 attempt · 0 finished')).toBeVisible();
  const right = await play(phone);
  await look(phone, 'assignment-over', 'phone-dark-zh');
  await expect(phone.getByText('本次结果已提交给老师。')).toBeVisible();

  // Live: nobody reloads the desk.
  await expect(card.getByText('1 attempt · 1 finished')).toBeVisible();
  await page.keyboard.press('Escape');
  await instructor.tab('Marks');
  const mark = page.getByRole('row', { name: NAME }).getByRole('gridcell').getByRole('button');
  await mark.click();
  const attempt = page.getByRole('dialog').getByRole('listitem').filter({ hasText: 'Attempt 1' });
  await expect(attempt).toContainText(`${3 + right} of 4 goals reached · One attack time chosen · No mistakes`);
  await look(page, 'assignment-results', 'laptop-light-en');
  await page.keyboard.press('Escape');

  await instructor.openHomework('Week 3');
  const [cells] = await csvOf(page);
  expect(cells).toMatchObject({
    assignment: '1',
    title: 'Week 3',
    lesson: 'one-officer',
    person: 'p1',
    attempt: '1',
    best: 'yes',
    seat: 'P1',
    // A name that a spreadsheet would calculate.
    name: `'${NAME}`,
    state: 'finished',
    outcome: 'consensus',
    agreement: 'yes',
    goals: '4',
    goals_reached: `${3 + right}`,
    ...(right === 1
      ? { reached: 'consensus clean decide answer', missed: '' }
      : { reached: 'consensus clean decide', missed: 'answer' }),
    broken_roots: '',
    questions: '1',
    answers_right: `${right}`,
  });
  await card.getByLabel('Leave out names').check();
  expect(Object.keys((await csvOf(page))[0] ?? {})).not.toContain('name');

  await page.keyboard.press('Escape');
  await instructor.tab('Marks');
  await mark.click();
  await attempt.getByRole('button', { name: /^Replay/ }).click();
  await page.waitForURL(/\/replay\//);
  await page.goBack();

  await instructor.openHomework('Week 3');
  await card.getByRole('button', { name: 'Close now' }).click();
  await page.getByRole('button', { name: 'Close homework' }).click();
  await expect(card.getByText(/ · closed · /)).toBeVisible();
  await phone.getByRole('link', { name: '回到作业' }).tap();
  await expect(phone.getByText(/^这份作业已经截止/)).toBeVisible();
  await card.getByRole('button', { name: 'Delete' }).click();
  await card.getByRole('button', { name: 'Yes, delete its results too' }).click();
  await expect(page.getByText(/Week 3/)).toHaveCount(0);
  await phone.reload();
  await expect(phone.getByRole('heading', { name: '找不到这份作业' })).toBeVisible();
});

test('the homework form and the student’s assignment page pass the visual checks', async ({ browser }) => {
  const { page } = await Person.arrive(browser, 'Ms Wu', NARROW);
  await page.goto('/desk');
  await page.getByRole('button', { name: /^(Start a class|创建课堂)$/ }).click();
  await page.waitForURL(/\/desk\//);
  await page.getByRole('tab', { name: /^(Meetings|课次)$/ }).click();
  await page.getByText(/^(Add homework|添加作业)$/).click();
  await lookAround(page, 'assignment-form');
  await page.getByRole('radio').nth(1).check();
  await page.getByRole('button', { name: /^(Assign|布置)$/ }).click();
  const link = page.getByRole('textbox', { name: /^(Link for students|给学生的链接)$/ });
  await expect(link).toBeVisible();
  await lookAround(page, 'assignment-card');
  await page.goto(new URL(await link.inputValue()).pathname);
  await giveNameAndPin(page, 'Ada');
  await expect(page.getByRole('combobox')).toBeVisible();
  await lookAround(page, 'assignment-page');
});

/** Plays officer 1 without help, and guesses at the question. Returns the number of right answers. */
async function play(phone: Page): Promise<number> {
  const officer = new Person(phone, NAME);
  officer.hands = 'tap';
  await officer.move(officer.stamp('用 #1 请求承诺'));
  await read(officer, 1, 'promised');
  await officer.move(officer.stamp('提议 06:00'));
  await read(officer, 1, 'accepted');
  for (const stamp of ['06:00 已选定', '通告 06:00', '06:00 进攻']) await officer.move(officer.stamp(stamp));
  await confirmOption(optionsOn(phone).first());
  const result = await questionOn(phone)
    .getByText(/^(答对了。|不对，)/)
    .innerText();
  await phone.getByRole('button', { name: '继续' }).tap();
  await expect(verdictOn(phone)).toBeVisible();
  return result.startsWith('答对了') ? 1 : 0;
}

async function csvOf(page: Page): Promise<readonly Record<string, string>[]> {
  const button = page.getByRole('button', { name: /^Results \(CSV\)/ });
  const [download] = await Promise.all([page.waitForEvent('download'), button.click()]);
  const text = await readFile(await download.path(), 'utf8');
  expect(text.startsWith('\uFEFF')).toBe(true);
  return Papa.parse<Record<string, string>>(text.slice(1), { header: true, skipEmptyLines: true }).data;
}
