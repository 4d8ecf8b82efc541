/** Two-phase commit by hand: in a room of four browsers, and alone. */
import { readFileSync } from 'node:fs';
import { settingsWith } from '../support/live-table.ts';
import { expect, test } from './fixtures.ts';
import { inSight, watchForChores } from './support/in-sight.ts';
import { optionsOn, startLesson, verdictOn } from './support/lesson.ts';
import { change, look, LOOKS, lookAround } from './support/look.ts';
import { Person } from './support/person.ts';
import { goOffline, serveSite } from './support/site.ts';
import { onPhones } from './support/table.ts';
import { fromMenu } from './support/replay.ts';

const [ENGLISH] = LOOKS;

async function inspect({ page }, state) {
  await lookAround(page, `two-phase-commit-${state}`);
  await change(page, ENGLISH);
}

const heading = ({ page }, name) => page.getByRole('heading', { name });

const write = (person, state) => person.move(person.stamp(`Write “${state}”`));
const send = (person, kind) => person.move(person.stamp(new RegExp(`^${kind}`)));

async function inspectWritingFreely(person, state) {
  const drawer = await person.drawer('More');
  await inspect(person, state);
  await drawer.getByRole('button', { name: 'Close' }).click();
}

test('four phones reach a commit, one by keyboard, with no typing, scrolling or leaked information', async ({
  browser,
  baseURL,
}) => {
  const settings = settingsWith({}, { protocol: 'two-phase-commit', level: 'coached', ready: [true, true, true] });
  const table = await onPhones(browser, baseURL ?? '', settings);
  const [officer, ...generals] = (['P1', 'A1', 'A2', 'A3'] as const).map(table.at);
  generals[0].hands = 'keys';
  const chores = await Promise.all(table.people.map(({ page }) => watchForChores(page)));

  await send(officer, 'prepare');
  for (const general of generals) {
    await expect(general.desk.getByRole('article', { name: 'prepare, from Olga' })).toContainText('Olga');
    await write(general, 'prepared');
    await send(general, 'yes');
    await expect(officer.page.locator('.field').getByText(`yes, from ${general.name}`)).toBeAttached();
  }
  // Neither the others' votes nor the officer's entry changes a general's page at all.
  const seat = generals[0].page.locator('.seat');
  await expect(generals[0].prompt).toHaveText('You’re in doubt');
  const before = await seat.textContent();
  await write(officer, 'committed');
  await expect(officer.prompt).toHaveText('What do you tell the generals?');
  expect(await seat.textContent()).toBe(before);
  expect(await seat.innerHTML()).not.toMatch(/\b(Bo|Cem)\b/);
  await send(officer, 'commit');
  for (const general of generals) {
    await expect(general.prompt).toHaveText('Write down the decision');
    await write(general, 'committed');
  }

  for (const person of table.people) {
    await expect(verdictOn(person.page)).toBeVisible();
    await expect(heading(person, /^Committed/)).toBeVisible();
  }
  expect((await Promise.all(chores.map((noted) => noted()))).flat()).toEqual([]);
});

test('four browsers play a blocked game to its verdict', async ({ browser, page }) => {
  const host = new Person(page, 'Hana');
  const code = await host.open();
  await page.getByText('Settings', { exact: true }).click();
  for (const [group, option] of [
    ['Protocol', 'Two-phase commit'],
    ['Armies', '2 armies'],
    ['Messenger travel time', 'Instant'],
    ['Who is ready', 'Every army'],
    ['Referee', 'Warns'],
  ]) {
    await page.getByRole('group', { name: group }).getByText(option, { exact: true }).click();
  }
  const [officer, first, second] = await Promise.all(
    ['Olga', 'Ann', 'Bo'].map((name) => Person.arrive(browser, name, {})),
  );
  for (const person of [officer, first, second]) {
    await person.join(code);
    await expect(person.button(/^Leave seat/)).toBeVisible();
  }
  await inspect(host, 'lobby');
  await host.button('Start the battle').click();

  await send(officer, 'prepare');
  await write(first, 'prepared');
  await inspect(first, 'vote');
  await send(first, 'yes');
  await officer.press(officer.stamp('Write “committed”'));
  await expect(officer.warning).toContainText('You have a “yes” from 1 of the 2 generals');
  await inspect(officer, 'officer-warned');
  await write(second, 'prepared');
  await send(second, 'yes');
  await expect(officer.prompt).toHaveText('Commit or abort?');
  await inspectWritingFreely(officer, 'officer-freely');
  await write(officer, 'committed');
  await expect(officer.prompt).toHaveText('What do you tell the generals?');

  // The decision is written down, but not sent. Asking around doesn't help, and the referee warns against leaving.
  await send(first, 'ask');
  await second.press(second.button(/ask, from/));
  await send(second, 'unsure');
  await expect(first.page.locator('.field').getByText('unsure, from Bo')).toBeAttached();
  await first.press(first.stamp('Write “aborted”'));
  await expect(first.warning).toContainText('You said yes and haven’t received an “abort” letter.');
  await expect(first.page.locator('.row-label').first()).toHaveCSS('visibility', 'hidden');
  await inspect(first, 'general-warned');
  await inspectWritingFreely(first, 'general-freely');

  // A raid ends by itself after a while, unless the game is paused.
  await page.locator('[data-seat=P1]').getByRole('button', { name: /^Raid/ }).click();
  await host.button('Pause').click();
  await expect(page.getByRole('button', { name: /^End raid on Olga \d+ s$/ })).toBeVisible();
  await expect(page.getByText('Outcome so far: Blocked')).toBeVisible();
  await expect(officer.page.getByRole('group', { name: 'Your notebook', exact: true })).toContainText('committed');
  await expect(officer.prompt).toContainText('The red army has raided your camp');
  for (const { page: own } of [first, second])
    expect(await own.locator('[data-seat=P1]').evaluate((camp) => camp.outerHTML)).not.toMatch(/down|raid|commit/i);
  await inspect(officer, 'raided');
  await inspect(host, 'overview');

  await host.button('End now').click();
  await host.button('Yes, end it now').click();
  for (const person of [host, officer, first, second]) {
    await expect(heading(person, 'Blocked: the generals can only wait')).toBeVisible();
  }
  await inspect(first, 'verdict');
  await first.button('Replay the game').click();
  await fromMenu(first.page, 'Verdict');
  await expect(first.page.locator('dt:text("Who decided what") + dd p')).toHaveText([
    /Olga.*decided to commit/s,
    /Ann.*said yes, still in doubt/s,
    /Bo.*said yes, still in doubt/s,
  ]);
});

test('one person plays two-phase commit with bots, from the home page and without a network', async ({
  browser,
}, info) => {
  const officer = await Person.arrive(browser, 'Olga', { viewport: { width: 390, height: 844 } });
  const { page } = officer;
  const { server, home } = await serveSite(info.outputPath('site'));
  await page.goto(home);
  await goOffline(page, server);
  await officer.button('Play with bots').click();
  await page.getByText('Settings', { exact: true }).click();
  await officer.choose('Two-phase commit');
  await officer.choose('Campaign');
  await officer.button('Start the campaign').click();
  await expect(officer.stamp(/^prepare/)).toBeVisible();
  const { words, controls, text } = await inSight(page);
  // A lesson's 45 words, and 25 for the night's briefing, which goes at the first move.
  expect(words, text).toBeLessThanOrEqual(70);
  expect(controls, text).toBeLessThanOrEqual(8);

  // Readiness is dealt at random, and aborting is correct whatever the votes are.
  await send(officer, 'prepare');
  await expect(page.getByText(/^(yes|no), from general \d$/)).toHaveCount(3);
  await write(officer, 'aborted');
  const verdict = heading(officer, 'Aborted: every army went home');
  const tell = heading(officer, 'What do you tell the generals?');
  // Generals who have all said no need no decision.
  await expect(tell.or(verdict)).toBeVisible();
  if (await tell.isVisible()) await send(officer, 'abort');
  await expect(verdict).toBeVisible();
});

test.describe('in Chinese', () => {
  test.use({ locale: 'zh-CN', viewport: { width: 390, height: 664 } });

  /** Looks at what is drawn, and at what only a screen reader says. */
  async function expectNoEnglish(page, state) {
    const said = `${await page.locator('main').textContent()} ${await page.locator('main').ariaSnapshot()}`;
    const english = /(?<![a-z(（/-])(prepared?|yes|no|commit(ted)?|abort(ed)?|ask|unsure|working)(?![a-z-])/g;
    expect.soft(said.replaceAll(/\/url:.*/g, '').match(english), state).toBeNull();
    await look(page, `two-phase-commit-${state}`, 'phone-light-zh');
  }

  test('a lesson, a puzzle and a replay name no letter in English', async ({ page }) => {
    const player = new Person(page, '玩家');
    await startLesson(page, 'one-raid');
    for (const [i, stamp] of ['记下“已就绪”', /^同意/, /^询问/, '记下“已就绪”'].entries()) {
      await expect(player.stamp(stamp)).toBeVisible();
      await expectNoEnglish(page, `desk-${i}`);
      await player.move(player.stamp(stamp));
    }
    await optionsOn(page).first().waitFor();
    await expectNoEnglish(page, 'question');

    await page.goto('/puzzles/majority-commit');
    await page.getByRole('button', { name: '把“准备”放给将军1' }).click();
    await expect(page.getByRole('button', { name: '把将军1的“同意”放给参谋' })).toBeVisible();
    await expectNoEnglish(page, 'puzzle');

    await page.goto('/replay');
    const buffer = readFileSync(new URL('../../examples/two-phase-commit/ask-a-neighbour.jsonl', import.meta.url));
    await page.setInputFiles('input[type=file]', { name: '对局.jsonl', mimeType: 'application/jsonl', buffer });
    await page.getByRole('listitem').getByRole('link').first().click();
    await expect(page.getByRole('slider').last()).toBeVisible();
    await page.keyboard.press('End');
    await expectNoEnglish(page, 'replay');
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.getByRole('button', { name: '时空图' }).click();
    await expect(page.getByRole('group', { name: '时空图' })).toContainText('同意');
    await expectNoEnglish(page, 'diagram');
  });
});
