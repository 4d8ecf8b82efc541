/** One person and five bots, on a phone, to a verdict: once with fingers only, once with the keyboard only. */
import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { dawnOn } from './support/dawn.ts';
import { announce, ask, propose } from './support/officer.ts';
import { Person } from './support/person.ts';
import { useScript } from './support/table.ts';

const PHONE = { width: 360, height: 780 };

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

test('a campaign with bots survives a reload, and the home page’s name field stays empty afterwards', async ({
  page,
}) => {
  const player = new Person(page, 'Player');
  await page.goto('/');
  await player.button('Play with bots').click();
  await page.getByText('Settings', { exact: true }).click();
  await player.choose('Two-phase commit');
  await player.choose('Campaign');
  await player.button('Start the campaign').click();
  await expect(player.stamp(/^prepare/)).toBeVisible();
  await player.button('Menu').click();
  await player.button('End now').click();
  await player.button('Yes, end it now').click();
  await expect(page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
  await page.reload();
  await player.button('Next night').click();
  await player.atTable('A1');
  await page.goto('/');
  await expect(page.getByLabel('Your name')).toHaveValue('');
});

test.describe('by touch', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true, locale: 'en-US' });

  test('an officer gets a time chosen by bot generals, announces it, and reads the verdict @ci', async ({ page }) => {
    await page.goto('/');
    await page.getByLabel('Your name').fill('Li');
    await page.getByRole('button', { name: 'Create room' }).tap();
    await page.getByText('Settings', { exact: true }).tap();
    await page.getByRole('group', { name: 'Messenger travel time' }).getByText('Instant', { exact: true }).tap();
    const officer = new Person(page, 'Li');
    officer.hands = 'tap';
    // The host's own script replaces the rival's plot.
    await useScript(officer, [
      { match: { from: 'P2' }, do: 'capture' },
      { match: { from: 'P3' }, do: 'capture' },
    ]);
    await page.getByRole('button', { name: 'Start the battle' }).tap();
    await ask(officer, 1);
    await propose(officer, 1, '06:00');
    await announce(officer, 1, '06:00');
    await expect(dawnOn(page)).toHaveAttribute('data-scene', 'charge');
    await expect(page.getByRole('heading', { name: 'Consensus reached: 06:00', exact: true })).toBeVisible();
    const beyond = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    expect(beyond).toBeLessThanOrEqual(0);
  });
});

test.describe('by keyboard', () => {
  test.use({ viewport: PHONE, locale: 'en-US' });

  test('a general answers a bot’s letters, and reads the verdict @ci', async ({ page }) => {
    const keys = new Keys(page);
    await page.goto('/');
    await keys.press('Create room');
    await expect(page.getByLabel('What should your friends call you?')).toBeFocused();
    await page.keyboard.type('Wu');
    await page.keyboard.press('Enter');
    await page.waitForURL(/\/room\//);
    await keys.press('Settings');
    await keys.choose('Referee', 'Blocks');
    await keys.press('Sit here: general 1');
    await keys.press('Start the battle');
    await new Person(page, 'Wu').atTable('A1');
    for (const n of [1, 2]) await keys.press(`Write #${n} and promise`);
    // The two officers' proposals may come in either order.
    await expect(page.getByRole('article')).toContainText(/0[67]:00/);
    if ((await page.getByRole('article').innerText()).includes('07:00')) await keys.press('Refuse');
    await expect(page.getByRole('article')).toContainText('06:00');
    await keys.press('Write it and accept');
    await expect(page.getByRole('group', { name: 'Your notebook' })).toContainText('#2 06:00');
    await keys.press('Menu');
    await keys.press('End now');
    await keys.again('Yes, end it now');
    await expect(page.getByRole('heading', { name: 'Verdict' })).toBeVisible();
    await expect(dawnOn(page).getByRole('row', { name: /^#2/ }).getByRole('cell').first()).toContainText('accepted');
    await expect(dawnOn(page).locator('.broke')).toHaveCount(0);
  });
});

test('a solo game moves to the server at its current position, and a friend joins it', async ({ browser, page }) => {
  await page.goto('/lessons/one-officer');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  // A room of this browser.
  await page.waitForURL(/\/room\/0/);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('button', { name: 'Continue with others' }).click();
  await page.getByRole('button', { name: 'Yes, continue without the task' }).click();
  await page.waitForURL(/\/room\/[^0]/);
  await expect(page.getByText(/continues from a moment of an earlier game/)).toBeVisible();
  await expect(page.getByText('The game is paused.').first()).toBeAttached();
  const code = await page
    .getByText(/with this code/)
    .locator('b')
    .innerText();
  const friend = await Person.arrive(browser, 'Bo', {});
  await Promise.all([
    friend.join(code.replaceAll(/\s/g, '')),
    page.getByRole('button', { name: 'Let them in' }).click(),
  ]);
  await friend.button('Sit here: general 2').click();
  await friend.atTable('A2');
  await page.getByRole('button', { name: 'Start the clock' }).click();
  await expect(page.getByText('The game is paused.')).toHaveCount(0);
});

/** Fingers that know Tab, Space, Enter and the arrows. */
class Keys {
  readonly #page: Page;

  constructor(page: Page) {
    this.#page = page;
  }

  /** Tabs until the focus is on what has this name, as a screen reader would say it. */
  async #reach(name: string | RegExp): Promise<void> {
    await expect(async () => {
      for (let i = 0; i < 80; i += 1) {
        await this.#page.keyboard.press('Tab');
        const label = await this.#page.evaluate(() => {
          const element = document.activeElement;
          const input = element instanceof HTMLInputElement ? element : null;
          const labelled =
            element?.getAttribute('aria-label') ?? input?.labels?.[0]?.textContent ?? element?.textContent;
          return (labelled ?? '').replaceAll(/\s+/g, ' ').trim();
        });
        if (typeof name === 'string' ? label.startsWith(name) : name.test(label)) return;
      }
      throw new Error(`the keyboard does not reach “${name}”`);
    }).toPass();
  }

  async press(name: string | RegExp): Promise<void> {
    await this.#reach(name);
    // Nobody presses what is still grey: bots take a moment to sit down.
    await expect(this.#page.locator(':focus')).not.toHaveAttribute('aria-disabled', 'true');
    await this.#page.keyboard.press('Enter');
  }

  /** What was pressed last asks once more. */
  async again(name: string): Promise<void> {
    await expect(this.#page.locator(':focus')).toHaveText(name);
    await this.#page.keyboard.press('Enter');
  }

  async choose(group: string, option: string): Promise<void> {
    const choices = this.#page.getByRole('group', { name: group });
    const radio = choices.getByRole('radio', { name: option });
    const inside = () => choices.evaluate((element) => element.contains(document.activeElement));
    for (let i = 0; i < 60 && !(await inside()); i += 1) await this.#page.keyboard.press('Tab');
    // The focus moves at once; what is chosen comes back from the server.
    const focused = () => radio.evaluate((element) => element === document.activeElement);
    for (let i = 0; i < 8 && !(await focused()); i += 1) await this.#page.keyboard.press('ArrowLeft');
    await expect(radio).toBeChecked();
  }
}
