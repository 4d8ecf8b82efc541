/** An instructor sorts out who is who: an impostor, students under other names, and people who are turned away. */
import type { Page } from '@playwright/test';
import { newToken } from '#server/system/random-ids.ts';
import { attendByName } from '../support/by-name.ts';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { besideDesk, instructorAt } from './support/class.ts';
import { LAPTOP, lookAround, LOOKS } from './support/look.ts';

const ROSTER = ['Ana Garcia', 'Bob Lee', 'Cy Ozturk', 'Dana Kowalski', '王小明'].map((name, i) => ({
  name,
  id: `70${i}`,
  email: null,
}));

test.use({ viewport: LAPTOP, permissions: ['clipboard-read', 'clipboard-write'] });

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();
const look = (page: Page, state: string) => lookAround(page, state, LOOKS.toReversed());

/** A class with a roster and one homework. */
async function classAt(page: Page) {
  const instructor = await instructorAt(page);
  await besideDesk(page, async (desk) => {
    await desk.request('roster', { students: ROSTER, only: false });
    const task = { kind: 'questions', concepts: ['promising'], count: 3 } as const;
    await desk.rule({ type: 'assign', task, title: null, until: null });
  });
  const { code } = instructor;
  const line = new LiveStudent(new URL(page.url()).origin, 'students');

  /** Joins under a name, and answers some of the homework's questions. Returns the token, or null if it is refused. */
  async function work(name: string, answers: number): Promise<string | null> {
    const token = newToken();
    const joined = await attendByName((request) => line.request('attend', request), { code, token, name });
    if (!joined.ok) return null;
    const sheet = { code, assignment: 1, token };
    await line.request('beginWorksheet', sheet);
    for (let i = 0; i < answers; i += 1) {
      const { worksheet } = await line.request('worksheet', { ...sheet, command: { type: 'pose' } });
      const { id, question } = worksheet.quiz.current;
      await line.request('worksheet', {
        ...sheet,
        command: { type: 'pick', question: id, option: question.options[0].id },
      });
    }
    return token;
  }
  return { instructor, code, line, work };
}

test('a student whose name was taken scans her link, and the impostor’s work goes on the list', async ({
  page,
  browser,
}) => {
  const { instructor, line, work } = await classAt(page);
  await work('Ana Garcia', 3);
  await instructor.seating.click();
  await look(page, 'seating-with-roster');
  await press(page, /^Ana Garcia/);
  await look(page, 'seat-dialog');
  await press(page, 'Show personal link');
  await expect(page.getByRole('img', { name: 'QR code that signs in as Ana Garcia' })).toBeVisible();
  await look(page, 'personal-link');
  await press(page, 'Copy link');
  await expect(page.getByText(/^Link copied/)).toBeVisible();

  const phone = await (await browser.newContext({ viewport: { width: 390, height: 664 } })).newPage();
  await phone.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await phone.getByRole('button', { name: /^No,/ }).click();
  await expect(page.getByText('Ana Garcia has signed in.')).toBeVisible();
  await expect(page.getByRole('img', { name: /^QR code that signs in/ })).toBeHidden();
  await look(page, 'personal-link-used');
  await press(page, 'Done');

  await press(page, 'Review');
  const entry = page.getByRole('region', { name: 'Ana Garcia (2)' });
  await expect(entry).toContainText('Ana Garcia says that this work isn’t theirs');
  await look(page, 'list-disowned');
  await entry.getByRole('button', { name: 'Keep apart' }).click();
  await press(page, 'Done');
  await expect(page.getByText('may be somebody else')).toBeHidden();
  line.close();
});

test('an export stops at the list, and goes on once the students are merged or kept apart', async ({ page }) => {
  const { instructor, line, work } = await classAt(page);
  for (const name of ['Ana Gracia', 'Cy Oztruk', 'Bob Lee', 'Xiaoming Wang', 'A Guest']) await work(name, 2);
  await work('Bob L', 3);
  await instructor.tab('Marks');
  await press(page, 'Export grades');
  await press(page, 'Download CSV');
  const list = page.getByRole('dialog', { name: 'Students who may be somebody else' });
  await expect(list.getByRole('heading', { level: 3 })).toHaveCount(5);
  await look(page, 'list');
  await press(page, 'Merge all');
  await expect(list.getByRole('heading', { level: 3 })).toHaveText(['A Guest', 'Xiaoming Wang', 'Bob L']);

  await test.step('the keyboard finds a student under another name', async () => {
    await list
      .getByRole('region', { name: 'Xiaoming Wang' })
      .getByRole('button', { name: 'Merge with…' })
      .press('Enter');
    await expect(page.getByRole('searchbox', { name: 'Who is the same student?' })).toBeFocused();
    await look(page, 'merge-search');
    await page.keyboard.type('704');
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await expect(page.getByRole('button', { name: 'Merge', exact: true })).toBeEnabled();
    for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
    await expect(list.getByRole('status').filter({ hasText: 'is now merged with 王小明' })).toBeFocused();
  });

  await press(page, 'Merge with Bob Lee');
  await page.getByRole('radio', { name: /^Bob L ·/ }).waitFor();
  await look(page, 'merge-tries');
  await page.getByRole('radio', { name: /^Bob L ·/ }).check();
  await press(page, 'Merge');
  await expect(list.getByRole('heading', { level: 3 })).toHaveText(['A Guest']);
  await press(page, 'Keep apart');
  await list.getByRole('button', { name: 'Continue the export' }).waitFor();
  await look(page, 'list-done');
  const download = page.waitForEvent('download');
  await press(page, 'Continue the export');
  expect((await download).suggestedFilename()).toMatch(/term-grades/);
  await expect(page.getByRole('dialog')).toHaveCount(1);
  await page.keyboard.press('Escape');

  await test.step('the chosen try is changed in its cell', async () => {
    await page
      .getByRole('row', { name: /Bob Lee/ })
      .getByRole('button')
      .last()
      .click();
    const tries = page.getByRole('region', { name: 'Which work counts' }).getByRole('listitem');
    await expect(tries).toHaveText([/2 of 3 done(?!.*Counts)/s, /3 of 3 done.*Counts/s]);
    await look(page, 'cell-tries');
    await press(page, 'Count this try instead');
    await expect(tries.first()).toContainText('Counts');
  });
  line.close();
});

test('a class that takes no new names says who is turned away, and one press allows the roster’s', async ({ page }) => {
  const { instructor, code, line, work } = await classAt(page);
  await instructor.tab('Settings');
  await page.getByRole('radio', { name: 'Nobody' }).check();
  const wall = await page.context().newPage();
  await wall.goto(`/desk/${code}/wall`);
  await expect(wall.getByText('Open your personal link instead')).toBeInViewport({ ratio: 1 });
  await wall.close();
  expect(await work('Bob Lee', 0)).toBeNull();
  await expect(page.getByText('1 person couldn’t join')).toBeVisible();
  await look(page, 'joining-setting');
  await press(page, 'Allow the roster’s names');
  await expect(page.getByRole('radio', { name: 'The roster' })).toBeChecked();
  expect([await work('Bob Lee', 0), await work('A Guest', 0)]).toEqual([expect.any(String), null]);
  line.close();
});
