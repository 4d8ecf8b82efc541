/** Every offered move is inside a small phone's screen, in every seat. seats/play.ts plays the games in the page. */
import { seedsFrom } from '../support/seeds.ts';
import { expect, test } from './fixtures.ts';
import { openBarePage } from './support/bare-page.ts';

// The seeds take these numbers of armies in turn, so the first two have the usual game and the largest.
const UP_TO_FIVE = [3, 5, 4];
const UP_TO_NINE = [3, 9, 5, 2, 4, 6, 7, 8];
const SEATS = [
  ...['P1', 'A2'].flatMap((seat) => [
    { game: 'Paxos', seat, sizes: UP_TO_NINE },
    { game: 'a game against a friend', seat, sizes: UP_TO_FIVE },
    { game: 'the march', seat, sizes: UP_TO_FIVE },
    { game: 'two-phase commit', seat, sizes: UP_TO_FIVE },
  ]),
  { game: 'the valley', seat: 'red', sizes: UP_TO_NINE },
];

test.use({ viewport: { width: 360, height: 640 } });

for (const locale of ['en', 'zh']) {
  test(`every offered move is visible on screen, and no move button changes position or takes another’s tap: ${locale}`, async ({
    page,
  }, info) => {
    await openBarePage(page, info, 'seats', 'playSeat');
    const run = (name: string, input: object) =>
      expect.soft(page.evaluate(`${name}(${JSON.stringify(input)})`), JSON.stringify(input)).resolves;

    await run('lateReports', { armies: 3, reports: 1, locale }).toContain('propose 5 08:00');
    await run('lateReports', { armies: 7, reports: 4, locale }).toContain('propose 9 11:00');
    await run('sealOverLine', { locale }).toBeLessThanOrEqual(0);
    // These two reach the tightest rows: a stamp for each of many times, and three ways to ask beside the next step.
    await run('playSeat', { game: 'Paxos', seat: 'P1', armies: 6, locale, seed: 13 }).toBeGreaterThan(0);
    await run('playSeat', { game: 'the march', seat: 'P1', armies: 4, locale, seed: 14 }).toBeGreaterThan(0);
    for (const seed of seedsFrom(locale === 'en' ? 0 : 25, 16)) {
      for (const { sizes, ...seat } of SEATS)
        await run('playSeat', { ...seat, armies: sizes[seed % sizes.length], locale, seed }).toBeGreaterThan(0);
    }
  });
}
