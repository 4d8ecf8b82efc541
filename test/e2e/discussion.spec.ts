/** A discussion after a game with a mistake, led by the clicker and the Next button. */
import type { Page } from '@playwright/test';
import { LiveInstructor, QUICK, studentsAt } from '../support/live-class.ts';
import { promise } from '../support/live-round.ts';
import { expect, test } from './fixtures.ts';
import { look } from './table/look.ts';

/** The explanation, the rule, the verdict, the tallies and the names. The key is "Only 06:00". */
const GIVEAWAYS =
  /answer is|right answer|highest|reported time|rule|broke|mistake|Verdict|O3|1st vote|Student [2-6]|(?<!playing officer 1 in )room \d(?!\s+·\s+Round)/i;

/** Hidden and screen-reader text counts too. */
const textOf = async (page: Page) => `${await page.title()} ${await page.locator('body').textContent()}`;

test('nothing on the projector or a phone gives the answer away before the instructor does', async ({
  browser,
  baseURL,
}) => {
  const origin = baseURL ?? '';
  const instructor = new LiveInstructor(origin, 'instructor');
  const code = await instructor.openClass({ ...QUICK, room: { ...QUICK.room, level: 'exam' } });
  const students = await studentsAt({ origin }, code, 6);
  const kinds = ['arrive', 'play', 'discuss', 'end'] as const;
  await instructor.rule({ type: 'plan', steps: kinds.map((kind) => ({ kind, minutes: null })) });
  await instructor.rule({ type: 'step', from: 0, to: 1 });
  for (const student of students) await student.enterRoom();
  const at = (seat: string) => {
    const found = students.find(({ desk }) => desk.place?.seat === seat);
    if (found === undefined) throw new Error(`nobody at ${seat}`);
    return found;
  };
  await at('P1').until(() => at('P1').room?.phase === 'playing', 'the game');

  // Officer 2 hears that general 1 has accepted 06:00, and proposes 07:00 all the same.
  for (const [officer, n, value] of [
    ['P1', 1, '06:00'],
    ['P2', 2, '07:00'],
  ] as const) {
    await at(officer).do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n });
    for (const general of ['A1', 'A2'] as const) {
      await promise({ at }, general, officer, n);
      await at(officer).letter('promise', general, n);
    }
    await at(officer).do({ type: 'accept', to: ['A1'], n, value });
    const re = await at('A1').letter('accept', officer, n);
    await at('A1').do({ type: 'answer', re, entry: { accepted: { n, value } }, reply: { kind: 'accepted' } });
  }

  const open = async (path: string, width: number, height: number, token: string) => {
    const page = await browser.newPage({ locale: 'en-US', viewport: { width, height }, baseURL: origin });
    const key = `${path.split('/')[1]}/${code}`;
    await page.addInitScript(([name = '', value = '']) => localStorage.setItem(name, value), [key, token]);
    await page.goto(path);
    return page;
  };
  const wall = await open(`/desk/${code}/wall`, 1280, 800, instructor.token);
  const desk = await open(`/desk/${code}`, 390, 844, instructor.token);
  const phone = await open(`/class/${code}`, 390, 844, at('P1').token);
  const next = desk.locator('.next').getByRole('button').last();
  const option = (text: string) => phone.getByRole('button', { name: text });
  const expectSecret = async (stage: string) => {
    for (const page of [wall, phone]) {
      await expect(page.getByText(stage)).toBeVisible();
      await expect(page.getByRole('heading', { level: 1 })).toHaveText('Which times may you now send in accept #2?');
      expect(await textOf(page)).not.toMatch(GIVEAWAYS);
    }
  };

  await expect(wall.getByText('Agree on one attack time.')).toBeVisible();
  await wall.keyboard.press('PageDown');
  await option('Only 07:00').click();
  await expect(wall.getByText('1 of 6 voted')).toBeVisible();
  await expectSecret('Vote on your own');
  await expect(desk.getByRole('listitem').filter({ hasText: 'Only 07:00' })).toContainText('1st vote (1) Student 1');
  await expect(desk.getByText(/The move was made by Student \d/)).toBeVisible();
  for (const [name, page] of Object.entries({ wall, desk, phone })) await look(page, 'discussion-vote', name);

  await next.click();
  await expectSecret('Find a neighbour');
  await wall.keyboard.press('PageDown');
  await option('Only 06:00').click();
  await expect(phone.getByText(/^Your vote for . is in/)).toBeVisible();
  await expectSecret('Vote again');

  await wall.keyboard.press('PageDown');
  for (const page of [wall, phone]) {
    const key = page.getByRole('listitem').filter({ has: page.getByRole('button', { name: 'right answer' }) });
    await expect(key).toContainText(/Only 06:00.*1st vote\s*0\s*2nd vote\s*1/s);
    await expect(page.getByText('Use a reported time, not your own')).toBeVisible();
    expect(await textOf(page)).not.toMatch(/Student [2-6]/);
  }
  for (const [name, page] of Object.entries({ wall, phone })) await look(page, 'discussion-answer', name);

  await expect(next).toContainText('Show the replay');
  await next.click();
  await expect(wall.getByText(/^Event \d+ of \d+$/)).toBeVisible();
  await expect(phone.getByText('You’re following along.').first()).toBeVisible();
  await desk.getByRole('button', { name: 'End debrief' }).click();
  await desk.getByRole('button', { name: 'Another moment' }).click();
  for (const page of [wall, phone]) await expect(page.getByText('Vote on your own')).toBeVisible();
  await expect(phone.getByRole('heading', { level: 1 })).not.toContainText('accept #2');
  for (const one of [instructor, ...students]) one.close();
});
