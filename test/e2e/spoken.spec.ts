/** Who does not see the page hears what happens on it, without looking for it. */
import type { Page } from '@playwright/test';
import { LiveStudent } from '../support/live-class.ts';
import { expect, test } from './fixtures.ts';
import { promise } from './support/general.ts';
import { optionsOn, startLesson } from './support/lesson.ts';
import { heardOn, listen } from './support/listening.ts';
import { attend, besideDesk, instructorAt, planDiscussion, startVote } from './support/class.ts';
import { check, PHONE } from './support/look.ts';
import { announce, ask, propose } from './support/officer.ts';
import { Person } from './support/person.ts';

test.use({ locale: 'en-US' });

const VERDICT = /^The game is over\. \S/;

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

test('in a lesson, a screen reader hears each prompt, each letter, the verdict and an answer’s result', async ({
  page,
}) => {
  await listen(page);
  const ear = new Ear(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await startLesson(page, 'one-officer');
  const officer = new Person(page, 'Player');
  await ask(officer, 1);
  await ear.hears(
    /^Letter from general 1: promise #1\.$/,
    /^Letter from general 2: promise #1\.$/,
    /A majority has promised #1/,
  );
  await propose(officer, 1, '06:00');
  await ear.hears(/^Letter from general 2: accepted #1, 06:00\.$/, /^Letter from general 3: accepted #1, 06:00\.$/);
  await announce(officer, 1, '06:00');
  await ear.hears(/Announce it\./);
  await officer.move(officer.stamp('Announce 06:00'));
  await ear.hears(/Order your army to attack at 06:00/);
  await officer.move(officer.stamp('Attack at 06:00'));
  await ear.hears(VERDICT);
  await optionsOn(page).first().click();
  await ear.hears(/^Correct\.|Not quite\./);
  await button('Continue').click();
  await expect(page.getByRole('heading', { name: /goals? reached$/ })).toBeVisible();
});

test('a general’s screen reader hears the letter, who is asking, and the referee’s objection @ci', async ({ page }) => {
  await listen(page);
  const ear = new Ear(page);
  await startLesson(page, 'one-general');
  const general = new Person(page, 'Player');
  await general.press(general.stamp('Promise'));
  await ear.hears(/^You’re promising #1 without writing it/);
  await general.press(general.button('Let me fix it'));
  await promise(general, 1);
  await ear.hears(/^Letter from officer 2: prepare #2\.$/, /^(→ )?Another officer is writing/);
});

test('in a class, a screen reader hears the seat, the game, the question, the vote and the answer', async ({
  page,
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = await instructorAt(page);
  const ann = new LiveStudent(origin, 'ann');
  expect(await ann.attend(instructor.code, 'Ann')).toMatchObject({ ok: true });
  const context = await browser.newContext({ locale: 'en-US', baseURL: origin });
  const student = await context.newPage();
  await student.addInitScript(
    ([key, token]) => {
      localStorage.setItem(key, token);
    },
    [`class/${instructor.code}`, ann.token] as const,
  );
  await listen(student);
  const ear = new Ear(student);
  await student.goto(`/class/${instructor.code}`);
  await expect(student.getByRole('heading', { name: 'You’re in' })).toBeVisible();

  await instructor.seatWaiting(1);
  await ear.hears(/officer 1/);
  await instructor.startGames();
  await ear.hears(/^→ /);
  await planDiscussion(page);
  await instructor.next('Start discussion').click();
  await ear.hears(/^→ .*Watch the projector/);
  await startVote(page);
  await ear.hears(/^→ .*\?$/);
  await student.getByRole('list', { name: 'Answers' }).getByRole('button').first().click();
  await ear.hears(/^Your vote for A is in/);
  await instructor.next('Talk it over').click();
  await ear.hears(/^Find a neighbour/);
  await instructor.next('Vote again').click();
  await instructor.next('Reveal to the class').click();
  await ear.hears(/^The answer is [A-D]/);
  ann.close();
});

test('a phone’s screen reader hears each slide and each animation step, and is sent no notes or later slides', async ({
  page,
  browser,
}) => {
  const { code } = await instructorAt(page);
  const teach = (command) => besideDesk(page, (instructor) => instructor.rule(command));
  const steps = [
    { kind: 'arrive', minutes: null },
    { kind: 'brief', minutes: null, slideNotes: { problem: 'SECRET' } },
    { kind: 'slides', minutes: null, notes: 'SECRET', slides: ['Quorums overlap', 'SECRET'] },
  ];
  await teach({ type: 'set-steps', steps });
  const { page: phone } = await attend(browser, code, 'Ada', { viewport: PHONE });
  let received = '';
  phone.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => (received += String(payload))));
  await listen(phone);
  await phone.reload();
  await expect(phone.getByRole('heading', { name: 'You’re in' })).toBeVisible();
  const ear = new Ear(phone);

  await teach({ type: 'go', from: 0, to: 1 });
  await ear.hears(/^The problem: .*This is consensus: .* \(progress\)\.$/);
  await teach({ type: 'slide', slide: 2 });
  await ear.hears(/^Phase 1: prepare and promise/);
  await teach({ type: 'slide', slide: 2, beat: 1 });
  await ear.hears(/^Officer 1/);
  await check(phone, 'briefing');
  await teach({ type: 'go', from: 1, to: 2 });
  await ear.hears(/^Quorums overlap$/);
  expect(received).toContain('Quorums overlap');
  expect(received).not.toContain('SECRET');
});
