/** The end of a game: dawn fills the screen, and then the result and the next step are in sight. */
import { LivePlayer } from '../support/live-player.ts';
import { settingsWith } from '../support/live-table.ts';
import { expect, test } from './fixtures.ts';
import { isWhollyInSight } from './support/in-sight.ts';
import { endNow, startLesson } from './support/lesson.ts';
import { change, look, NARROW } from './support/look.ts';
import { Person } from './support/person.ts';
import { IPHONE, takeOver } from './support/table.ts';

const PHONE = IPHONE.viewport;

test.use({ locale: 'en-US', viewport: PHONE });

test('an idle player reaches no goal, sees the result and what to do next, and the page is short', async ({ page }) => {
  await startLesson(page, 'crossing');
  await endNow(page);
  await expect(page.getByRole('heading', { name: '0 of 4 goals reached' })).toBeVisible();
  const parts = [
    page.getByRole('heading', { name: /^(You didn’t make a move|你没有采取任何行动)$/ }),
    page.locator('.ending .main-button').first(),
  ];
  for (const locale of ['en-US', 'zh-CN'] as const) {
    await change(page, { ...NARROW, viewport: PHONE, locale });
    for (const part of parts) expect(await isWhollyInSight(part), `${String(part)}, ${locale}`).toBe(true);
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    expect(height, locale).toBeLessThanOrEqual(5 * PHONE.height);
  }
});

test('the ending shows a lone attacking army’s defeat in full before the result, and the guests get the record', async ({
  browser,
  baseURL,
}) => {
  const host = await new LivePlayer(baseURL, 'Olga').open(settingsWith());
  const guest = await new LivePlayer(baseURL, 'Bo').join(host.code);
  await host.sit('A1');
  for (const seat of ['P1', 'P2', 'P3', 'A3'] as const) {
    const idle = await new LivePlayer(baseURL, `idle ${seat}`).join(host.code);
    await idle.sit(seat);
    idle.close();
  }
  await guest.sit('A2');
  await host.arrange({ type: 'start' });
  await guest.until(() => guest.room?.phase === 'playing', 'the game to begin');
  await guest.do({ type: 'order', value: '06:00' });
  const olga = await takeOver(host, browser, { ...IPHONE, locale: 'en-US', reducedMotion: 'no-preference' });
  const { page } = olga;
  for (const name of ['Menu', 'End now', 'Yes, end it now']) await olga.button(name).click();

  const film = page.getByRole('region', { name: 'Dawn' });
  const result = page.getByRole('heading', { name: /chosen/ });
  await expect(film.getByText('Army 2 attacked alone at 06:00, and was lost.')).toBeInViewport({ ratio: 1 });
  await expect(film.locator('.fallen')).toBeInViewport();
  await expect(result).toHaveText('No consensus: no time was chosen');
  await expect(film).toBeHidden();
  await expect(page.getByText('Army 2 (Bo and idle P2) attacked on a guess.')).toBeInViewport();
  await expect(page.locator('.ending .main-button')).toBeInViewport({ ratio: 1 });
  await guest.until(() => guest.room?.record === true, 'the record to be shared');
  guest.close();
});

test('a lesson’s result leads to its replay, whose diagram fits a laptop, and a button leads back', async ({
  page,
}) => {
  const player = new Person(page, 'Player');
  await startLesson(page, 'five-armies');
  await endNow(page);
  await expect(page.getByRole('link', { name: 'Next: You are the red army' })).toBeInViewport({ ratio: 1 });
  await look(page, 'ending', 'missed');

  await page.setViewportSize({ width: 1280, height: 800 });
  await player.button('Replay the game').click();
  await expect(page.locator('.timeline')).toBeInViewport();
  await expect(page).toHaveTitle(/Five armies/);
  await expect(page.locator('.desk .rounds')).toBeInViewport({ ratio: 0.99 });
  await expect(page.getByRole('link', { name: 'Continue the course' })).toHaveAttribute('href', '/lessons/red-army');
  await look(page, 'ending', 'tour');

  await player.button('Back to result').click();
  await expect(page.getByRole('heading', { name: 'Verdict', level: 1 })).toBeVisible();
});
