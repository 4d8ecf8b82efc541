/** Two friends' first ten minutes. */
import type { Browser } from '@playwright/test';
import { lettersIn, storyLetters } from '../support/story-letters.ts';
import { expect, test } from './fixtures.ts';
import { dawnOn, skipDawn, explainDawn } from './support/dawn.ts';
import { accept, preparePromise, promise, refuse } from './support/general.ts';
import { inSight, NOT_PROSE, watchProse, wordsIn } from './support/in-sight.ts';
import { lookAround } from './support/look.ts';
import { announce, ask, read, propose } from './support/officer.ts';
import { Person } from './support/person.ts';
import { IPHONE, judgedTwice } from './support/table.ts';
import { picture } from './support/picture.ts';

const PHONE = { ...IPHONE, colorScheme: 'light', deviceScaleFactor: 1 } as const;

/** Words of prose that a phone shows at once. */
const MOST = { seat: 25, dawn: 40 };

const onPhone = (browser: Browser, name: string) => Person.arrive(browser, name, PHONE);
const consensus = ({ page }: Person, time = '06:00') =>
  page.getByRole('heading', { name: `Consensus reached: ${time}` });

test('two people go from the home page to a verdict, and the guest replays it from Past games @picture @journey', async ({
  browser,
}) => {
  const ann = await onPhone(browser, 'Ann');
  const bo = await onPhone(browser, 'Bo');

  await bo.join(await ann.createRoom());
  await expect(bo.button('Leave seat: general 2')).toBeVisible();
  await picture('lobby', ann.page);
  await picture('lobby', bo.page);
  const prose = [await watchProse(ann.page), await watchProse(bo.page)];
  await ann.button('Start the battle').click();

  await test.step('a rival outbids the first round', async () => {
    await ask(ann, 1);
    await expect(bo.page).toHaveTitle(/^\(1\) General 2 · Room/);
    await promise(bo, 1);
    await promise(bo, 2);
    await accept(bo, 2, '06:00');
    await propose(ann, 1, '07:00');
    await refuse(bo);
    await expect(ann.cell(1, 'A2')).toContainText('refused');
  });

  await test.step('the second round adopts the reported time', async () => {
    await ask(ann, 4);
    await bo.press(await preparePromise(bo, 4, null));
    await expect(bo.warning).toContainText('You accepted #2 06:00.');
    await expect(bo.warning).toBeInViewport({ ratio: 1 });
    await bo.press(bo.button('Let me fix it'));
    await picture('battle', bo.page);
    await promise(bo, 4, [2, '06:00']);
    await read(ann, 4, 'promised');
    await ann.press(ann.button(/Suppose that general \d accepted #2/));
    await expect(ann.round(2)).toContainText('Then 06:00 is already chosen');
    await picture('battle', ann.page);
    await propose(ann, 4, '06:00');
    await accept(bo, 4, '06:00');
    await announce(ann, 4, '06:00');
    await bo.press(bo.stamp('Attack at 06:00'));
  });

  await test.step('the seats have said little, and dawn rests on one screen', async () => {
    expect((await explainDawn(ann.page)).join(' ')).toMatch(
      /Proposal #1 arrived too late.*accepted #2\s06:00.*carried 06:00 from #2 to #4/,
    );
    await skipDawn(bo.page);
    for (const noted of prose) {
      const shown = await noted();
      expect(shown.length).toBeGreaterThan(4);
      expect(shown.filter((text) => wordsIn(text) > MOST.seat)).toEqual([]);
    }
    for (const person of [ann, bo]) {
      const { page } = person;
      const next = person.button(/^(Next: The echo|Ready)$/);
      // Playwright scrolls in search of a button that is still settling.
      await page.evaluate(() => scrollTo(0, 0));
      for (const part of [consensus(person), dawnOn(page).getByRole('table'), next])
        await expect(part).toBeInViewport({ ratio: 1 });
      const { words, text } = await inSight(page, NOT_PROSE);
      expect(words, text).toBeLessThanOrEqual(MOST.dawn);
    }
  });

  await bo.button('Ready').click();
  await expect(ann.page.getByText('Everyone is ready')).toBeVisible();
  await picture('battle', ann.page);

  await ann.button(/^What if you had/).click();
  await expect(dawnOn(ann.page)).toContainText(/Then army \d could have marched alone/);
  await ann.button('Back to what happened').click();
  await expect(consensus(ann)).toBeVisible();

  await bo.page.goto('/');
  await ann.button('Next: The echo').click();
  await ann.atTable('A1');
  await expect(ann.page.getByText('The red army copies your letters.')).toBeInViewport();
  await bo.page.getByRole('link', { name: 'Past games' }).click();
  await bo.page.locator('section', { hasText: 'with Ann' }).getByRole('link').first().click();
  await bo.page.setViewportSize({ width: 1280, height: 800 });
  await expect(consensus(bo)).toBeInViewport();
  await bo.page.locator('.moves .diamond').first().click();
  await expect(bo.page.locator('.rounds .chosen').first()).toBeInViewport();
  await expect(bo.page.getByLabel('View as').getByRole('option')).toHaveCount(7);
});

test('two people in two tabs play the scripted scene of two crossing proposals, letter for letter @ci', async ({
  page,
  context,
}) => {
  const ann = new Person(page, 'Ann');
  await ann.createRoom();
  await ann.choose('The story');
  await ann.choose('Crossing proposals');
  const opening = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Play another seat in a new tab' }).click();
  const bo = new Person(await opening, 'Bo');
  await bo.page.getByLabel('Your name').fill('Bo');
  await bo.button('Join room').click();
  await bo.sit('A2');
  await ann.button('Start the scene').click();

  await expect(ann.stamp(/^Ask with/)).toHaveText(['Ask with #1']);
  await ask(ann, 1);
  await promise(bo, 1);
  await promise(bo, 2);
  await propose(ann, 1, '06:00');
  await refuse(bo);
  await accept(bo, 2, '07:00');
  await expect(page).toHaveTitle(/^\(2\) Officer 1/);
  await ask(ann, 3);
  await promise(bo, 3, [2, '07:00']);
  await propose(ann, 3, '07:00');
  await accept(bo, 3, '07:00');
  await announce(ann, 3, '07:00');

  for (const person of [ann, bo]) await skipDawn(person.page);
  await expect(consensus(bo, '07:00')).toBeVisible();
  expect(lettersIn((await judgedTwice(ann)).text)).toEqual(storyLetters('crossing'));

  // A friend who is still in the replay gets notice, and is then brought to the next scene.
  await bo.button('Replay the game').click();
  await expect(bo.page.getByLabel('View as')).toBeVisible();
  await ann.button('Next scene: The stubborn officer').click();
  await expect(bo.page.getByText('The next game is about to start.')).toBeVisible();
  await bo.atTable('A2');
  await expect(page.getByText(/For your eyes only/)).toBeVisible();
  await lookAround(page, 'story-seat');
});
