import { expect, test } from './fixtures.ts';
import { DAMAGED, FATAL, SOUND } from './records.ts';
import { violations } from './support/axe.ts';
import { skipDawn } from './support/dawn.ts';
import { change, check, LAPTOP, lookAround, NARROW, PHONE, type Looks } from './support/look.ts';
import { variantsFor } from './support/sample.ts';

/** Each size in each language and theme. */
const EVERY: readonly Looks[] = [PHONE, LAPTOP].flatMap((viewport) =>
  (['en-US', 'zh-CN'] as const).flatMap((locale) =>
    (['light', 'dark'] as const).map((colorScheme) => ({
      name: `${viewport.width} px, ${locale}, ${colorScheme}`,
      viewport,
      locale,
      colorScheme,
    })),
  ),
);

const records = [
  { name: 'fatal.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(FATAL) },
  { name: 'sound.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(SOUND) },
  { name: 'damaged.jsonl', mimeType: 'application/jsonl', buffer: Buffer.from(DAMAGED) },
];

test.use(NARROW);

test('the judge page has no overflow or axe violations, with and without records', async ({ page }) => {
  await page.goto('/judge');
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  for (const looks of variantsFor('judge', EVERY)) {
    await change(page, looks);
    await check(page, looks.name);
  }
  await page.setInputFiles('input[type=file]', records);
  await expect(page.locator('li.game, .card[role=alert]')).toHaveCount(records.length);
  for (const looks of variantsFor('judge with records', EVERY)) {
    await change(page, looks);
    await check(page, `${looks.name}, with records`);
  }
});

test('the axe check catches low contrast, even on a repeat run, and targets too small for WCAG 2.2', async ({
  page,
}) => {
  await page.goto('/lessons/none-such');
  await check(page, 'as it is');
  await page.getByRole('heading', { level: 1 }).evaluate(({ style }) => style.setProperty('color', 'var(--raised)'));
  for (const time of ['first', 'second'])
    expect(await violations(page), time).toMatchObject([{ id: 'color-contrast' }]);
  await page.getByRole('main').evaluate((main) => {
    main.insertAdjacentHTML('beforeend', '<p><button>a</button><button>b</button></p>');
    for (const { style } of main.querySelectorAll('button')) style.cssText = 'width: 12px; height: 12px; padding: 0';
  });
  expect((await violations(page)).map(({ id }) => id)).toContain('target-size');
});

test('the axe check catches a name that leaves out its control’s visible words', async ({ page }) => {
  await page.goto('/lessons/none-such');
  await page.getByRole('main').evaluate((main) => {
    main.insertAdjacentHTML('beforeend', '<button class="button" aria-label="Send the letter">Promise</button>');
  });
  expect(await violations(page)).toMatchObject([{ id: 'label-content-name-mismatch' }]);
});

test('the home page, lobby, watcher’s view and verdict pass the visual checks @ci', async ({ page, browser }) => {
  await page.goto('/');
  await lookAround(page, 'home');
  await page.getByLabel(/Your name|你的名字/).fill('Ada 小明');
  await page.getByRole('button', { name: /^(Create room|创建房间)$/ }).click();
  await expect(page.getByRole('button', { name: /^(Leave seat|离席)/ })).toBeVisible();
  await page.getByText(/^(The story|故事)$/).click();
  await lookAround(page, 'story-lobby');
  await page.getByText(/^(The march|行军)$/).click();
  await lookAround(page, 'campaign-lobby');
  await page.getByText(/^(One battle|一场战斗)$/).click();
  await page.getByRole('button', { name: /^(Leave seat|离席)/ }).click();
  await page.getByText(/^(Settings|设置)$/).click();
  await page.getByText(/^(Advanced|高级设置)$/).click();
  await lookAround(page, 'lobby');

  const guest = await (await browser.newContext(NARROW)).newPage();
  await guest.goto(page.url());
  await lookAround(guest, 'join');
  await guest.getByLabel(/Your name|你的名字/).fill('عبد');
  await guest.getByRole('button', { name: /Join room|加入房间/ }).click();
  await guest.getByRole('button', { name: /^(Leave seat|离席)/ }).click();
  await lookAround(guest, 'guest-lobby');

  await page.getByRole('button', { name: /Start the battle|开始战斗/ }).click();
  await expect(page.getByText(/officer 1 sends|参谋1送出/).first()).toBeVisible();
  // Otherwise the bots would finish the battle meanwhile.
  await page.getByRole('button', { name: /^(Pause|暂停)$/ }).click();
  await lookAround(page, 'watch');
  await lookAround(guest, 'spectator');
  await guest.context().close();

  await page.getByRole('button', { name: /End now|立即结束/ }).click();
  await page.getByRole('button', { name: /Yes, end it now|确定结束/ }).click();
  await skipDawn(page);
  await expect(page.getByRole('button', { name: /Lead the debrief|带大家复盘/ })).toBeVisible();
  await lookAround(page, 'verdict');
});
