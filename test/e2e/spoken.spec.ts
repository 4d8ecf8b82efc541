/** Who does not see the page hears what happens on it, without looking for it. */
import type { Locator, Page } from '@playwright/test';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { pressIfThere } from './table/changing-page.ts';
import { optionsOn, startLesson } from './table/lesson.ts';
import { heardOn, listen } from './table/listening.ts';
import { instructorAt, planDiscussion } from './table/class.ts';
import { claim, writeLetter } from './table/officer.ts';
import { Person } from './table/person.ts';

test.use({ locale: 'en-US' });

const VERDICT = /^The game is over\. (A time was chosen|No one made an unsafe move)/;

/** Said since the last time that this was asked. */
class Ear {
  #heard = 0;
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  /** All of these, in any order. */
  async hears(...what: readonly RegExp[]): Promise<void> {
    const from = this.#heard;
    for (const one of what) {
      let all: readonly string[] = [];
      const news = async () => {
        all = await heardOn(this.#page);
        return all.slice(from);
      };
      await expect.poll(news, { message: `says ${one.source}` }).toContainEqual(expect.stringMatching(one));
      const at = from + all.slice(from).findIndex((words) => one.test(words));
      this.#heard = Math.max(this.#heard, at + 1);
    }
  }
}

/** Opens letters as they come, until this is so. */
async function openUntil(next: Locator, done: () => Promise<boolean>): Promise<void> {
  await expect(async () => {
    await pressIfThere(next);
    expect(await done()).toBe(true);
  }).toPass();
}

test('a lesson: what to do next, a warning, a letter that comes, a question, the verdict', async ({ page }) => {
  await listen(page);
  const ear = new Ear(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await startLesson(page, 'one-officer');
  await expect(button('Write it for me')).toBeVisible();

  const officer = new Person(page, 'Player');
  await writeLetter(officer, 'accept', { n: 1, time: '06:00', to: ['A1'] });
  await ear.hears(/^Blocked by the referee: “Get promises from a majority before sending accept letters”/);

  await button('Go back and edit').click();
  await writeLetter(officer, 'prepare', { n: 1, to: ['A1', 'A2', 'A3'] });
  await ear.hears(/^Sealed and sent with 3 messengers/);
  await ear.hears(
    /^general \d has written to you$/,
    /^(A messenger has arrived from general \d|2 messengers have arrived)/,
  );

  const next = page.getByRole('button', { name: /^Open the letter from/ }).last();
  const promises = page.getByRole('listitem').filter({ hasText: 'ok #1' });
  await openUntil(next, async () => (await promises.count()) >= 2);
  await writeLetter(officer, 'accept', { n: 1, time: '06:00', to: ['A1', 'A2', 'A3'] });
  const votes = page.getByRole('list', { name: /^Replies to/ }).getByText(/: accepted #1/);
  await openUntil(next, async () => (await votes.count()) >= 2);
  await claim(officer, 1, '06:00', /accepted #1, 06:00/);
  for (const move of [/^Seal and send/, /^Give the order/]) {
    await page.locator('.desk').getByRole('textbox').fill('06:00');
    await page.locator('.desk').getByRole('button', { name: move }).click();
  }
  await ear.hears(/^→ .*promised your #\d+\?$|^→ How many more oks/);
  await optionsOn(page).first().click();
  await ear.hears(/^(Correct|Not quite)\./);
  await button('Continue').click();
  await ear.hears(VERDICT);
});

test('a class: a place, a game, a question, a vote, the answer', async ({ page, browser, baseURL }) => {
  const origin = baseURL ?? '';
  const instructor = await instructorAt(page);
  const ann = new LiveStudent(origin, 'ann');
  expect(await ann.attend(instructor.code, 'Ann')).toMatchObject({ ok: true });
  const context = await browser.newContext({ locale: 'en-US', baseURL: origin });
  await context.addInitScript(
    ([key, token]) => {
      localStorage.setItem(key, token);
    },
    [`class/${instructor.code}`, ann.token] as const,
  );
  const student = await context.newPage();
  await listen(student);
  const ear = new Ear(student);
  await student.goto(`/class/${instructor.code}`);
  await expect(student.getByRole('heading', { name: 'You’re in' })).toBeVisible();

  await instructor.seatWaiting(1);
  await ear.hears(/officer 1/);
  await instructor.tab('Rooms');
  await instructor
    .button(/^Start$/)
    .first()
    .click();
  await ear.hears(/^→ /);
  await planDiscussion(page);
  await instructor.next('Start discussion').click();
  await ear.hears(/^→ .*\?$/);
  await student.getByRole('list', { name: 'Answers' }).getByRole('button').first().click();
  await ear.hears(/^Your vote for A is in/);
  await instructor.next('Talk it over').click();
  await ear.hears(/^Find a neighbour/);
  await instructor.next('Vote again').click();
  await instructor.next('Reveal the answer').click();
  await ear.hears(/^The answer is [A-D]/);
  ann.close();
});
