import { readFileSync } from 'node:fs';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { skipDawn } from './support/dawn.ts';
import { Person } from './support/person.ts';
import { fromMenu } from './support/replay.ts';

/** By the link that the host has sent. */
async function followLink({ page, name }: Person, code: string): Promise<void> {
  await page.goto(`/room/${code}`);
  await page.getByLabel('Your name').fill(name);
  await page.getByRole('button', { name: 'Join room' }).click();
  await expect(page.getByRole('region', { name: 'Seats' })).toBeVisible();
}

test('an unknown address says so, and links to the home page', async ({ page }) => {
  await page.goto('/room/no');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('That isn’t a valid room code');
  await page.getByRole('link', { name: 'Go to home page' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Learn Paxos by playing it');
  await expect(page).toHaveTitle('Learn Paxos by playing it · Three Armies');
  await expect(page.locator('main')).toBeFocused();
});

test('a link to Past games opens without a reload, and Back returns', async ({ page }) => {
  await page.goto('/');
  await page.evaluate(() => {
    document.body.dataset['marked'] = 'yes';
  });
  await page.getByRole('link', { name: 'Past games' }).click();
  await expect(page).toHaveTitle('Past games · Three Armies');
  await page.goBack();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Learn Paxos by playing it');
  await expect(page.locator('body')).toHaveAttribute('data-marked', 'yes');
});

test('an error in a code or a name appears beside its field @ci', async ({ page, baseURL }) => {
  await page.goto('/');
  await page.getByRole('button', { name: 'Join' }).click();
  await expect(page.getByLabel('Room or class code')).toBeFocused();
  await expect(page.getByLabel('Room or class code')).toHaveAccessibleDescription('Enter the six-character code.');
  await page.getByLabel('Room or class code').fill('zzz-zzz');
  await page.getByLabel('Your name').fill('Bob');
  await page.getByRole('button', { name: 'Join' }).click();
  await expect(page.getByLabel('Room or class code')).toHaveAccessibleDescription(
    /There’s no room or class with that code/,
  );
  const ada = await new LivePlayer(baseURL ?? '', 'Ada').open();
  await page.getByLabel('Room or class code').fill(ada.code.toLowerCase());
  await page.getByLabel('Your name').fill('ADA');
  await page.getByRole('button', { name: 'Join' }).click();
  await expect(page.getByLabel('Your name')).toHaveAccessibleDescription(/This name has joined before/);
  ada.close();
});

test('a guest joins by room code and sits down, and the host sees the seat fill and starts the battle @ci', async ({
  page,
  browser,
}) => {
  const host = new Person(page, 'Ada');
  const code = await host.open();
  const guest = await Person.arrive(browser, 'Bob', {});
  await guest.join(code);
  await expect(guest.page.getByText('Waiting for Ada to start')).toBeVisible();
  await guest.sit('A2');
  await expect(page.getByRole('listitem').filter({ hasText: /Bob.*general 2/ })).toBeVisible();
  await expect(page.getByText('Bots will take the empty seats.')).toBeVisible();

  const begin = host.button('Start the battle');
  await page.setViewportSize({ width: 360, height: 640 });
  await expect(begin).toBeInViewport({ ratio: 1 });
  const button = await begin.boundingBox();
  const seats = await page.locator('.seat-board').boundingBox();
  expect(button.y + button.height).toBeLessThanOrEqual(seats.y);
  await begin.click();
  await guest.atTable('A2');
  await expect(page.getByRole('heading', { name: 'What happened' })).toBeVisible();
  // The button that began it is gone; the keyboard goes on with what has come instead.
  await expect(page.locator('main')).toBeFocused();
});

test('a room that is open in two tabs says so in both @ci', async ({ page, context }) => {
  const code = await new Person(page, 'Ada').open();
  const twin = await context.newPage();
  await twin.goto(`/room/${code}`);
  const words = 'You have this room open in 2 tabs';
  await expect(page.getByText(words)).toBeVisible();
  await expect(twin.getByText(words)).toBeVisible();
  await twin.getByRole('link', { name: 'Join as another player' }).click();
  await expect(twin.getByRole('button', { name: 'Join room' })).toBeVisible();
  await expect(page.getByText(words)).toHaveCount(0);
});

test('a name may contain anything, and stays text @ci', async ({ page, browser }) => {
  const code = await new Person(page, 'Ada').open();
  const guest = await Person.arrive(browser, '<b>x</b> عبد', {});
  await followLink(guest, code);
  const name = page.getByText('<b>x</b> عبد', { exact: true });
  await expect(name).toBeVisible();
  expect(await name.evaluate((element) => element.tagName)).toBe('BDI');
});

test('a removed player is told, and can return once the host agrees @ci', async ({ page, browser }) => {
  const code = await new Person(page, 'Ada').open();
  const guest = await Person.arrive(browser, 'Bob', {});
  await followLink(guest, code);
  await page.getByRole('button', { name: 'Remove Bob from the room' }).click();
  await page.getByRole('button', { name: 'Remove Bob?' }).click();
  await expect(guest.page.getByRole('heading', { name: 'You’re no longer in this room' })).toBeVisible();
  await guest.button('Join again').click();
  await guest.button('Join room').click();
  await expect(guest.page.getByText('Waiting for the host to let you in…')).toBeVisible();
  await expect(page.getByText('Bob is asking to join.')).toBeVisible();
  await page.getByRole('button', { name: 'Let them in' }).click();
  await expect(guest.page.getByRole('region', { name: 'Seats' })).toBeVisible();
});

test('two people in tabs of one browser join as separate members, and the host is still the host after a reload', async ({
  page,
  context,
}) => {
  const code = await new Person(page, 'Ada').open();
  const other = new Person(await context.newPage(), 'Bob');
  await other.join(code);
  await other.sit('A2');
  await page.reload();
  await expect(page.getByRole('button', { name: 'Start the battle' })).toBeVisible();
  // Closed, and come again from the first page under the same name.
  await other.page.close();
  const again = new Person(await context.newPage(), 'Bob');
  await again.join(code);
  await expect(again.page.getByRole('listitem').filter({ hasText: /Bob.*general 2.*you/ })).toBeVisible();
});

test('an invalid script is refused line by line, and a valid one is kept', async ({ page }) => {
  await new Person(page, 'Ada').open();
  await page.getByText('Settings', { exact: true }).click();
  await page.getByText('Advanced').click();
  const script = page.getByLabel('Valley script (JSON)');
  await script.fill('[{"match":{"from":"Q1"},"do":"capture"}]');
  await page.getByRole('button', { name: 'Apply script' }).click();
  await expect(script).toHaveAccessibleDescription(/Entry 1, “match.from”: Expected a seat, such as/);
  await script.fill('[{"match":{"from":"P1"},"do":"capture"}]');
  await page.getByRole('button', { name: 'Apply script' }).click();
  await expect(page.getByText('Applied 1 entry')).toBeVisible();
  await page.reload();
  await page.getByText('Settings', { exact: true }).click();
  await page.getByText('Advanced').click();
  await expect(script).toHaveValue(/"from":"P1"/);
});

test('the host plays with bots, ends the game, reads the verdict and keeps the record @ci', async ({ page }) => {
  const host = new Person(page, 'Ada');
  await host.open();
  await host.sit('P1');
  await host.button('Start the battle').click();
  await expect(page.getByRole('heading', { name: 'officer 1', level: 1 })).toBeVisible();
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByText('The game is paused.', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Resume' }).click();
  await page.getByRole('button', { name: 'Call last orders' }).click();
  await expect(page.getByRole('heading', { name: 'Dawn is near: give your last order' })).toBeVisible();
  await expect(page.getByRole('timer')).toHaveCount(1);
  await page.getByRole('button', { name: 'End now' }).click();
  await page.getByRole('button', { name: 'Yes, end it now' }).click();
  await skipDawn(page);
  await page.getByRole('button', { name: 'Replay the game' }).click();
  const saving = page.waitForEvent('download');
  await fromMenu(page, 'Download');
  const lines = readFileSync(await (await saving).path(), 'utf8')
    .trimEnd()
    .split('\n');
  expect(JSON.parse(lines[0] ?? '')).toMatchObject({ format: 'three-armies.record/1', armies: 3 });
  expect(JSON.parse(lines.at(-1) ?? '')).toMatchObject({ type: 'ended' });
});
