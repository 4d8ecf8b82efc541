/** Four friends play a set, watch its dawns together, and then take turns as the red army. */
import { expect, test } from './fixtures.ts';
import { playByTheRules } from './support/battle-player.ts';
import { dawnOn, skipDawn } from './support/dawn.ts';
import { callOff, verdictOn } from './support/lesson.ts';
import { check, look } from './support/look.ts';
import { Person } from './support/person.ts';
import { coveredScenery } from './support/scenery.ts';
import { IPHONE } from './support/table.ts';

const PHONE = { ...IPHONE, reducedMotion: 'no-preference', deviceScaleFactor: 1 } as const;
const BATTLE_MS = 240_000;

const idle = ({ page }: Person, isIdle: boolean) => page.evaluate(`globalThis.isIdle = ${isIdle}`);
const atDawn = ({ page }: Person) => dawnOn(page).waitFor({ timeout: BATTLE_MS });

/** Notes when each scene of a reveal begins, and what its line says. */
const watchScenes = ({ page }: Person) =>
  page.evaluate(() => {
    globalThis.scenes = [];
    new MutationObserver(() => {
      const type = document.querySelector('section[data-scene]')?.dataset.scene;
      if (type && type !== globalThis.scenes.at(-1)?.type) globalThis.scenes.push({ type, at: Date.now() });
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-scene'] });
  });

test('four friends all see the ending of each battle in a set, and then one of them commands the red army', async ({
  browser,
}) => {
  test.setTimeout(8 * BATTLE_MS);
  const friends = [];
  for (const name of ['Ann', 'Ben', 'Cat', 'Dev']) friends.push(await Person.arrive(browser, name, PHONE));
  const [ann, ben, cat, dev] = friends;
  const code = await ann.createRoom();
  for (const guest of [ben, cat, dev]) await guest.join(code);
  for (const { page } of friends) await playByTheRules(page);
  for (const friend of friends) await watchScenes(friend);

  await test.step('a general guesses in secret, and the first dawn plays on every phone without a tap', async () => {
    await ann.button('Start the battle').click();
    await ben.page.addLocatorHandler(
      ben.button(/^(I can’t know|Got it)$/),
      (answer) =>
        // The question may close before the tap lands.
        answer.click({ timeout: 2000 }).catch(() => undefined),
      { noWaitAfter: true },
    );
    await ben.button('It will').click({ timeout: BATTLE_MS });
    await expect(ben.page.getByText('Your secret guess')).toBeVisible();
    await look(ben.page, 'friends-guess', 'phone');
    for (const { page } of friends) expect(await coveredScenery(page)).toEqual([]);
    await expect(ann.page.getByText(/\d\d:\d\d wins/)).toHaveCount(0);
    await atDawn(ann);
    await expect(ann.page.getByRole('status').filter({ hasText: 'Consensus reached' })).toBeAttached();
    await expect(verdictOn(ann.page)).toHaveCount(0);
    for (const { page } of friends) await expect(verdictOn(page)).toBeVisible();
    const seen = await Promise.all(friends.map(({ page }) => page.evaluate(() => globalThis.scenes)));
    for (const scenes of seen) expect(scenes.map(({ type }) => type).slice(-3)).toEqual(['row', 'link', 'charge']);
    const starts = seen.map((scenes) => scenes.at(-1).at);
    test.info().annotations.push({ type: 'spread', description: `${Math.max(...starts) - Math.min(...starts)} ms` });
    await expect(ann.page.getByText(/“\d\d:\d\d wins”/)).toBeInViewport();
    for (const name of ['Replay the game', 'Change game or seats'])
      await expect(ann.button(name)).toBeInViewport({ ratio: 1 });
    await look(ann.page, 'friends-rest', 'host');
    await look(ben.page, 'friends-rest', 'guest');
  });

  await test.step('one page pauses, one skips, and one that returns late is at rest', async () => {
    await ann.button(/^Next: /).click();
    await expect(dawnOn(ann.page)).toHaveCount(0);
    await atDawn(ben);
    await ben.button('Pause').click();
    await skipDawn(cat.page);
    await expect(dawnOn(ann.page)).toHaveAttribute('data-scene', /link|charge/);
    await dev.page.reload();
    await atDawn(dev);
    await expect(dawnOn(dev.page)).not.toHaveAttribute('data-scene');
    await playByTheRules(dev.page);
    await expect(verdictOn(ann.page)).toBeVisible();
    await expect(dawnOn(ben.page)).toHaveAttribute('data-scene', /trick|fog|row/);
    await check(ben.page, 'a paused reveal');
    await ben.button('Resume').click();
    await expect(verdictOn(ben.page)).toBeVisible();
  });

  for (let battle = 3; battle <= 4; battle += 1) {
    await ann.button(/^Next: /).click();
    await expect(dawnOn(ann.page)).toHaveCount(0);
    await atDawn(ann);
    await skipDawn(ann.page);
  }

  await test.step('the set leads to a game against a friend, whose moves only she sees until dawn', async () => {
    await ann.button('See the final score').click();
    const people = ann.page.getByRole('list', { name: 'Who made it happen' }).getByRole('listitem');
    await expect(people).toHaveText([/Ann .+ in “/, /Ben .+ in “/, /Cat .+ in “/, /Dev .+ in “/]);
    await look(ann.page, 'friends-set', 'host');
    await ann.button(/^The slow road/).click();
    await expect(ann.page.getByRole('table', { name: 'Notebooks' })).toContainText('Ben');
    await ann.page.goBack();
    for (const friend of friends) await idle(friend, true);
    await expect(ann.page.getByText(/^That was Paxos/)).toBeVisible();
    await expect(ann.page.getByRole('link', { name: 'See why it works' })).toHaveAttribute('href', '/lessons');
    await ann.button(/^Start a match/).click();
    await expect(ben.page.getByText('Moves left: 5 of 5')).toBeVisible();
    for (const { page } of [ann, cat, dev]) {
      await expect(page.getByText('Ben commands the red army')).toBeInViewport();
      await expect(page.getByRole('timer')).toBeInViewport();
    }
    await look(ann.page, 'friends-versus-start', 'phone');
    for (const friend of friends) await idle(friend, false);
    await ben.page.locator('.messenger').first().click();
    await expect(ben.page.getByText('Moves left: 4 of 5')).toBeVisible();
    await look(ben.page, 'friends-red', 'phone');
    const officer = await Promise.any(
      [ann, cat, dev].map((one) =>
        one
          .stamp(/^Resend/)
          .waitFor()
          .then(() => one),
      ),
    );
    await idle(officer, true);
    for (const name of [/^Resend/, /^Ask again/]) await expect(officer.stamp(name)).toBeInViewport({ ratio: 1 });
    await officer
      .stamp(/^Propose/)
      .first()
      .waitFor();
    await look(officer.page, 'friends-officer', 'phone');
    await ben.button('Raid Ann').click();
    await idle(officer, false);
    await expect(ben.page.getByText('Moves left: 2 of 5')).toBeVisible();
    await atDawn(ann);
    await skipDawn(ann.page);
    await expect(dawnOn(ann.page)).toContainText('Ben captured a letter and raided you');
    await expect(ann.page.getByRole('heading', { name: /^Ben held you back for / })).toBeInViewport();
    await look(ann.page, 'friends-versus-rest', 'host');
    await skipDawn(ben.page);
    await look(ben.page, 'friends-versus-rest', 'red');
  });

  await test.step('the command passes on, and a game that is stopped has no winner', async () => {
    await ann.button('See everyone’s times').click();
    await ann.button('Next: Cat commands the red army').click();
    await expect(cat.page.getByText(/^Moves left/)).toBeVisible();
    await callOff(ann.page);
    await expect(cat.page.getByRole('heading', { name: 'The battle was stopped' })).toBeVisible();
    await ann.button('See everyone’s times').click();
    await expect(ann.page.getByText('The game was stopped, so Cat goes again.')).toBeVisible();
    await ann.button('End the match now').click();
    await ann.button('Yes, end it now').click();
    await expect(ann.page.getByRole('heading', { name: 'Ben is the best commander' })).toBeVisible();
    await ann.button('Back to sets of four').click();
    for (const { page } of friends) await expect(page.locator('.seat')).toBeVisible();
  });
});
