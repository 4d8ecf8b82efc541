/** An instructor's own lesson: brought with faults, mended, tried with bots, saved in a class, played by its rooms. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { planOneGame } from './support/class.ts';
import { lookAround, NARROW } from './support/look.ts';
import { laptopPicture } from './support/picture.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

const OWN: Lesson = { ...oneOfficer, id: 'our-own', title: { en: 'Our own lesson', zh: '我们自己的一课' } };
const FAULTY = { ...OWN, minutes: 0, armies: 12, level: 'easy', pace: [5, 1], mood: 'good' };

const fileOf = (name: string, value: unknown) => {
  return { name, mimeType: 'application/json', buffer: Buffer.from(`${JSON.stringify(value, null, 2)}\n`) };
};
const bring = (page: Page, ...files: ReturnType<typeof fileOf>[]) =>
  page
    .getByLabel(/Drop lesson files here|把课程文件拖到这里/)
    .and(page.locator('input'))
    .setInputFiles(files);

async function saved(page: Page, press: () => Promise<unknown>): Promise<{ name: string; text: string }> {
  const [download] = await Promise.all([page.waitForEvent('download'), press()]);
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') };
}

test('a custom lesson is imported with errors, fixed in the editor and played in a class @picture', async ({
  page,
  baseURL,
}) => {
  await page.goto('/lessons/edit');
  const file = fileOf('faulty.lesson.json', FAULTY);
  await bring(page, file);
  const messages = page.getByRole('list', { name: 'Errors: faulty.lesson.json' }).getByRole('listitem');
  await expect(messages).toHaveCount(5);
  await expect(page.getByText('No lessons yet.')).toBeVisible();

  await page.getByRole('button', { name: /^Fix in editor/ }).click();
  const faults = page.getByRole('region', { name: 'Errors' }).getByRole('listitem');
  await expect(faults).toHaveCount(5);
  await page.getByRole('button', { name: 'Go to minutes' }).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('4');
  await page.getByRole('radio', { name: '3 armies' }).check({ force: true });
  await page.getByRole('radio', { name: 'Warns' }).check({ force: true });
  await page.getByRole('button', { name: 'Go to pace' }).click();
  await page.keyboard.type('"pace": [600, 1200]');
  // Nothing typed is lost, sound or not.
  await page.reload();
  await expect(faults).toHaveCount(1);
  await page.getByRole('button', { name: 'Go to mood' }).click();
  const json = page.getByRole('textbox', { name: 'Full lesson as JSON' });
  await json.fill((await json.inputValue()).replace(/,\s*"mood": "good"/, ''));
  await expect(page.getByText('Ready to play.')).toBeVisible();
  await laptopPicture('lesson-editor', page);

  const exported = await saved(page, () => page.getByRole('button', { name: 'Export' }).click());
  expect(exported.name).toBe('our-own.lesson.json');
  expect(parseLesson(exported.text)).toMatchObject({
    ok: true,
    lesson: { id: 'our-own', minutes: 4, pace: [600, 1200] },
  });

  await page.getByRole('button', { name: 'Try it with bots' }).click();
  await page.waitForURL(/\/room\//);
  await expect(page.getByRole('heading', { name: /^(officer|general) \d$/i, level: 1 })).toBeVisible();

  await page.goto('/desk');
  await page.getByRole('button', { name: 'Start a class', exact: true }).click();
  await page.waitForURL(/\/desk\//);
  const code = new URL(page.url()).pathname.slice('/desk/'.length);
  await planOneGame(page);
  await page.getByRole('button', { name: 'Edit agenda', exact: true }).click();
  await page.getByRole('button', { name: /^2\. Everyone plays/ }).click();
  await page.getByRole('heading', { name: 'Lessons saved in this class' }).click();
  await page.getByRole('button', { name: 'Save to class: Our own lesson' }).click();
  await page.getByLabel('What everyone plays').selectOption({ label: 'Our own lesson' });
  await page.getByRole('button', { name: 'Save agenda' }).click();

  const student = new LiveStudent(baseURL ?? '', 'Ann');
  expect(await student.attend(code, 'Ann')).toMatchObject({ ok: true });
  await page.getByRole('button', { name: /^Next: Start games.*Our own lesson/ }).click();
  await student.enterRoom();
  expect(student.room?.lesson).toMatchObject({ id: 'our-own', own: { title: OWN.title } });
  student.close();
});

test('a copy of a lesson is edited in the form, and trying it with bots plays the edited version', async ({ page }) => {
  await page.goto('/lessons/edit');
  await page.getByLabel('Start from a copy of').selectOption('retry');
  await page.getByRole('button', { name: 'Copy lesson' }).click();
  const step = page.getByRole('group', { name: 'Step 1', exact: true });
  await step.getByRole('combobox', { name: 'Step 1' }).selectOption('recover');
  await page.getByRole('button', { name: 'Go to scene.steps.0.on' }).click();
  await expect(step.getByRole('combobox', { name: 'Seat' })).toBeFocused();
  await expect(step).toContainText('P1 has nothing to recover from.');
  await step.getByRole('combobox', { name: 'Step 1' }).selectOption('prepare');
  await step.getByRole('textbox', { name: /English/ }).fill('Our own narration.');
  await expect(page.getByText('Ready to play.')).toBeVisible();
  await page.getByRole('button', { name: 'Try it with bots' }).click();
  await expect(page.getByText('Our own narration.').first()).toBeVisible();
  await expect(page).toHaveURL(/\/room\//);
});

test('a lesson is exported exactly as imported, and a duplicate id is replaced or kept beside it', async ({ page }) => {
  await page.goto('/lessons/edit');
  const file = fileOf('mine.json', OWN);
  await bring(page, file);
  const save = page.getByRole('button', { name: 'Export: Our own lesson' });
  expect(await saved(page, () => save.click())).toEqual({ name: 'our-own.lesson.json', text: file.buffer.toString() });
  const other = fileOf('other.json', { ...OWN, minutes: 7 });
  await bring(page, other, fileOf('twin.json', { ...OWN, minutes: 8 }));
  await page.getByRole('button', { name: 'Keep both: twin.json' }).click();
  await page.getByRole('button', { name: 'Replace: other.json' }).click();
  await expect(page.getByRole('heading', { name: 'Our own lesson' })).toHaveCount(2);
  const names: string[] = [];
  for (let i = 0; i < 2; i += 1) {
    const one = await saved(page, () => save.nth(i).click());
    names.push(one.name);
    if (one.name === 'our-own.lesson.json') expect(one.text).toBe(other.buffer.toString());
  }
  expect(names.sort()).toEqual(['our-own-2.lesson.json', 'our-own.lesson.json']);
});

test.describe('visual checks', () => {
  test.use(NARROW);

  test('pass for the list of custom lessons, the editor and the dashboard’s choice of lesson', async ({ page }) => {
    await page.goto('/lessons/edit');
    await bring(page, fileOf('mine.json', OWN), fileOf('faulty.json', FAULTY));
    await expect(page.getByRole('heading', { level: 3 })).toHaveCount(1);
    await bring(page, fileOf('faulty.json', FAULTY), fileOf('other.json', { ...OWN, minutes: 7 }));
    await expect(page.getByRole('button', { name: /other\.json$/ })).toHaveCount(2);
    await lookAround(page, 'lessons-own');
    await page.getByRole('button', { name: /faulty\.json$/ }).click();
    await expect(page.getByRole('textbox').first()).toBeVisible();
    await lookAround(page, 'lesson-editor');
    await page.goto('/desk');
    await page
      .getByRole('button', { name: /^(Start a class|创建课堂)$/ })
      .first()
      .click();
    await page.waitForURL(/\/desk\//);
    await page.getByRole('tab', { name: /^(Settings|设置)$/ }).click();
    await page
      .getByRole('button', { name: /^(Save to class|保存到课堂)/ })
      .first()
      .click();
    await expect(
      page
        .getByRole('listitem')
        .filter({ hasText: /Our own|我们自己/ })
        .first(),
    ).toBeVisible();
    await lookAround(page, 'class-lesson');
  });
});
