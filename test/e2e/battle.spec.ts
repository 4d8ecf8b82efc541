/** Two friends' first ten minutes. `npm run screens -- battle` saves the README's picture. */
import type { Browser } from '@playwright/test';
import { lettersIn, storyLetters } from '../support/story-letters.ts';
import { expect, test } from './fixtures.ts';
import { accept, preparePromise, promise, refuse } from './table/general.ts';
import { lookAround } from './table/look.ts';
import { announce, ask, read, propose } from './table/officer.ts';
import { Person } from './table/person.ts';
import { IPHONE, judgedTwice } from './table/table.ts';
import { picture } from './table/picture.ts';

const PHONE = { ...IPHONE, colorScheme: 'light', deviceScaleFactor: 1 } as const;

const onPhone = (browser: Browser, name: string) => Person.arrive(browser, name, PHONE);
const consensus = ({ page }: Person) => page.getByRole('heading', { name: 'Consensus reached: 07:00' });

test('two people go from the home page to a verdict, and the guest replays it from Past games @picture @journey', async ({
  browser,
}) => {
  const [ann, bo] = [await onPhone(browser, 'Ann'), await onPhone(browser, 'Bo')];

  await bo.join(await ann.createRoom());
  await expect(bo.button('Leave seat: general 2')).toBeVisible();
  await picture('lobby', ann.page);
  await picture('lobby', bo.page);
  await ann.button('Start the battle').click();

  await test.step('a rival outbids the first round', async () => {
    await ask(ann, 1);
    await expect(bo.page).toHaveTitle(/^\(1\) General 2 · Room/);
    await promise(bo, 1);
    await promise(bo, 2);
    await accept(bo, 2, '07:00');
    await propose(ann, 1, '06:00');
    await refuse(bo);
    await expect(ann.prompt).toContainText('#1 was refused');
  });

  await test.step('the second round adopts the reported time', async () => {
    await ask(ann, 4);
    await preparePromise(bo, 4, null);
    await bo.press(bo.stamp('Promise and report nothing'));
    await expect(bo.warning).toBeInViewport({ ratio: 1 });
    await bo.press(bo.button('Dismiss'));
    await picture('battle', bo.page);
    await bo.move(bo.stamp('Promise and report #2 07:00'));
    await read(ann, 'promise #4,');
    await picture('battle', ann.page);
    await ann.move(ann.stamp('Propose 07:00'));
    await accept(bo, 4, '07:00');
    await announce(ann, '07:00', 'accepted #4, 07:00');
    for (const person of [ann, bo]) await person.press(person.stamp('Attack at 07:00'));
  });

  for (const person of [ann, bo]) await expect(consensus(person)).toBeVisible();
  await expect(ann.button('Another battle, roles swapped')).toBeInViewport({ ratio: 1 });
  await bo.button('Ready').click();
  await expect(ann.page.getByText('Everyone is ready')).toBeVisible();
  await picture('battle', ann.page);

  await ann.button('Show me').click();
  await expect(ann.page.getByRole('heading', { name: /^Side line/ })).toBeVisible();
  await expect(ann.page.getByRole('button', { name: /Rule broken/ })).toHaveAttribute('aria-current', 'step');
  await ann.button('Back to the room').click();

  await bo.page.goto('/');
  await ann.button('Another battle, roles swapped').click();
  await ann.atTable('A1');
  await bo.page.getByRole('link', { name: 'Past games' }).click();
  await bo.page.getByRole('listitem').filter({ hasText: 'Ann' }).getByRole('link').first().click();
  await bo.page.setViewportSize({ width: 1280, height: 800 });
  await expect(consensus(bo)).toBeInViewport();
  await bo.page.locator('.pane .diamond').first().click();
  await expect(bo.page.locator('svg').getByText('07:00 chosen').first()).toBeInViewport();
  await expect(bo.page.getByLabel('View as').getByRole('option')).toHaveCount(7);
});

test('two people in two tabs play the crossing scene, letter for letter @ci', async ({ page, context }) => {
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
  await announce(ann, '07:00', 'accepted #3, 07:00');

  await expect(consensus(bo)).toBeVisible();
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
