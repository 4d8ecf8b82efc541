/** From battles to homework: the instructor sees who has understood, and a student practises until they have. */
import { newToken } from '#server/system/random-ids.ts';
import { BATTLE_AGENDAS, presetAgendas, withIds } from '#shared/class/meetings/agenda/agenda.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { SimulatedStudent } from '#shared/simulation/student.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { attend, besideDesk, instructorAt, setSpeed, giveNameAndPin } from './support/class.ts';
import { look, PHONE } from './support/look.ts';
import { laptopPicture } from './support/picture.ts';

const PROJECTOR = { width: 1280, height: 720 };
const HABITS = {
  Ada: 'correct',
  Ben: 'accepting',
  Cem: 'reporting',
  Dara: 'reporting',
  Eli: 'reporting',
  Fay: 'reporting',
  Gus: 'accepting',
  Hana: 'accepting',
  Ivo: 'guesser',
  Jun: 'accepting',
  Kai: 'slips',
  Lea: 'correct',
};

test.use({ viewport: { width: 1280, height: 800 } });

function simulated(origin: string, code: string, name: string, habit: string): () => void {
  const line = new LivePlayer(origin, name);
  const options = { code, name, token: newToken(), habit, seed: name, pace: () => [100, 200] };
  const student = new SimulatedStudent(ALL_PROTOCOLS, line.socket, options);
  const timer = setInterval(() => void student.tick(performance.now()), 100);
  return () => (clearInterval(timer), line.close());
}

async function projectorOf(page) {
  const wall = await page.context().newPage();
  await wall.setViewportSize(PROJECTOR);
  await wall.goto(`${page.url().split('?')[0]}/wall`);
  return wall;
}

test('the dashboard’s table of students keeps each battle’s mistakes, and the projector sums them up without names @picture', async ({
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  const leaving = Object.entries(HABITS).map(([name, habit]) => simulated(baseURL, instructor.code, name, habit));
  const steps = withIds(BATTLE_AGENDAS[50].filter(({ kind }) => kind !== 'brief' && kind !== 'warm-up'));
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps }));
  const wall = await projectorOf(page);
  await expect(wall.getByRole('listitem')).toHaveCount(12);
  await look(wall, 'concepts-arrival', 'projector');
  await instructor.next('Start').click();
  await setSpeed(page, 8);
  await look(page, 'concepts-cards', 'laptop');
  await expect(instructor.card(1)).toContainText('Battle 5', { timeout: 240_000 });

  await instructor.button('Who has understood?').click();
  const grid = page.getByRole('grid', { name: 'Who has understood?' });
  await expect(grid.getByRole('button', { name: /^Ada, .*: Understood/ }).first()).toBeVisible();
  await expect(grid.getByRole('button', { name: /^Ada, .*: Needs work/ })).toHaveCount(0);
  await expect(grid.getByRole('button', { name: /^Ada, What you can know/ })).toBeVisible();
  // The projector names a concept only if two students need work on it. One more may clear their misses before then.
  const mostInNeed = async () => {
    const needing = (concept) => grid.getByRole('button', { name: `, ${concept}: Needs work` }).count();
    return Math.max(...(await Promise.all(['Accepting', 'Reporting', 'Picking the time'].map(needing))));
  };
  await expect.poll(mostInNeed, { timeout: 240_000 }).toBeGreaterThan(2);
  await look(page, 'concepts-grid', 'laptop');
  await laptopPicture('concepts', page);
  await grid
    .getByRole('button', { name: /, (Accepting|Reporting|Picking the time): Needs work/ })
    .first()
    .click();
  await expect(page.getByRole('complementary').getByRole('button', { name: 'Replay this moment' })).toBeVisible();
  await look(page, 'concepts-student', 'laptop');
  await page.getByRole('complementary').getByRole('button', { name: 'Close' }).click();
  await instructor.button('Hide names').click();
  await expect(grid).toContainText('Student 12');
  expect(await grid.evaluate((table) => table.outerHTML)).not.toMatch(/Ada|Ben/);
  await page.setViewportSize(PHONE);
  await look(page, 'concepts-grid', 'phone');

  await instructor.next('Start discussion').click();
  await expect(wall.getByRole('heading', { name: 'What needs the most work' })).toBeVisible();
  await expect(wall.getByRole('heading', { level: 1 })).toHaveText(/^The class \d+, the red army \d+$/);
  await look(wall, 'concepts-finale', 'projector');
  const first = await wall.locator('section b').first().textContent();
  await expect(page.getByRole('radio', { checked: true })).toHaveAccessibleName(new RegExp(`^${first}`));
  for (const leave of leaving) leave();
});

test('the table of students shows a mistake while its battle is on, unless outcomes are hidden', async ({
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  const leaving = ['Ada', 'Ben', 'Cem'].map((name) => simulated(baseURL, instructor.code, name, 'guesser'));
  await expect(page.getByText('Cem')).toBeVisible();
  await instructor.button('Start a battle').click();
  await instructor.button('Who has understood?').click();
  const grid = page.getByRole('grid', { name: 'Who has understood?' });
  await expect(grid.getByRole('rowheader', { name: /Ada|Ben|Cem/ })).toHaveCount(3);
  const slip = grid.getByRole('button', { name: /a mistake in the game that is on/ }).first();
  await slip.click();
  await expect(page.getByRole('complementary')).toContainText('In the game that is on');
  await look(page, 'concepts-live', 'laptop');
  await instructor.button('Hide outcomes').click();
  await expect(grid.locator('td button')).toHaveCount(0);
  for (const leave of leaving) leave();
});

test('a pause covers a student’s controls, and the instructor sees her warning and hint', async ({
  browser,
  page,
  baseURL,
}) => {
  const instructor = await instructorAt(page);
  const leave = simulated(baseURL, instructor.code, 'Ada', 'correct');
  await expect(page.getByText('Ada')).toBeVisible();
  const ben = await attend(browser, instructor.code, 'Ben', { viewport: PHONE });
  await instructor.button('Start a battle').click();
  await ben.page.locator('.desk .stamp', { hasText: /Refuse/ }).click();
  const warning = await ben.page.locator('.desk [role=alert]').textContent();
  await instructor.card(1).getByRole('button', { name: 'Ben' }).click();
  const mirror = page.getByRole('group', { name: 'What Ben sees' });
  await expect(mirror).toContainText(warning);
  await look(page, 'concepts-mirror', 'laptop');
  await page.getByRole('textbox').fill('What have you promised?');
  await instructor.button('Send a hint').click();
  await expect(mirror).toContainText('What have you promised?');
  await page.keyboard.press('Escape');
  await instructor.button('Pause all').click();
  await expect(ben.page.locator('.desk').getByText('The game is paused.')).toBeVisible();
  await look(ben.page, 'concepts-paused', 'phone');
  leave();
  await ben.page.context().close();
});

test('the default homework explains a wrong answer and continues, and the instructor sees the attempts', async ({
  browser,
  page,
}) => {
  const instructor = await instructorAt(page);
  await instructor.addHomework();
  await expect(page.getByRole('radio', { name: 'Until mastered' })).toBeChecked();
  await look(page, 'mastery-form', 'laptop');
  await page.getByRole('dialog').getByRole('button', { name: 'Assign', exact: true }).click();
  await expect(page.getByRole('dialog').getByRole('button', { name: 'Copy link' })).toBeVisible();

  const phone = await (await browser.newContext({ viewport: PHONE })).newPage();
  await phone.goto(`/class/${instructor.code}/assignment/1`);
  await giveNameAndPin(phone, 'Ada');
  await look(phone, 'mastery-start', 'phone');
  await phone.getByRole('button', { name: 'Open homework' }).click();
  await expect(phone.getByText(/: 0 of \d in a row/)).toBeVisible();
  await look(phone, 'mastery-question', 'phone');
  const next = phone.getByRole('button', { name: /^Next question/ });
  for (let hasWaited = false; !hasWaited;) {
    await phone.locator('.stamp').first().click();
    await phone.locator('.button.primary').click();
    hasWaited = /\d s/.test(await next.textContent());
    if (hasWaited) await look(phone, 'mastery-wait', 'phone');
    await next.click();
    await expect(next).toBeHidden();
  }
  await page.goto(`/desk/${instructor.code}?tab=marks&column=homework_1`);
  await expect(page.getByRole('button', { name: /^Ada, .*(Too little evidence|Needs work)/ }).first()).toBeVisible();
  await look(page, 'mastery-marks', 'laptop');
  await phone.context().close();
});

test('every slide of both briefings fits the projector', async ({ page }) => {
  await instructorAt(page);
  const march = presetAgendas(outline, 1)[1].find(({ kind }) => kind === 'brief');
  const steps = withIds([{ kind: 'arrive', minutes: 1 }, { kind: 'brief', minutes: 1 }, march]);
  await besideDesk(page, (desk) => desk.rule({ type: 'set-steps', steps }));
  const wall = await projectorOf(page);
  for (const [to, slides] of [
    [1, 6],
    [2, 3],
  ]) {
    await besideDesk(page, (desk) => desk.rule({ type: 'go', from: to - 1, to }));
    for (let slide = 0; slide < slides; slide += 1) {
      await besideDesk(page, (desk) => desk.rule({ type: 'slide', slide }));
      await expect(wall.locator('.slide h1')).toHaveText(await page.locator('.main .slide h1').textContent());
      await look(wall, `briefing-${to}-${slide}`, 'projector');
      const overflow = await wall.locator('.slide').evaluate((box) => {
        const bottoms = [...box.querySelectorAll('li, p, svg, .picture')].map(
          (one) => one.getBoundingClientRect().bottom,
        );
        return Math.max(...bottoms) - box.getBoundingClientRect().bottom;
      });
      expect(overflow, `slide ${slide + 1} of step ${to}`).toBeLessThanOrEqual(0);
    }
  }
  await expect(wall.getByRole('heading', { name: 'Your room is one team' })).toBeVisible();
});
