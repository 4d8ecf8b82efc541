/** A seat's screen under a thumb: controls keep their places, a stray tap does nothing, and five armies fit. */
import type { Locator } from '@playwright/test';
import { acceptorsOf, proposersOf } from '../../shared/engine/game/seats.ts';
import { seatTable, settingsWith, type LiveTable } from '../support/live-table.ts';
import { expect, test } from './fixtures.ts';
import { preparePromise, promise } from './table/general.ts';
import { misfits } from './table/in-sight.ts';
import { change, check } from './table/look.ts';
import { ask, read, propose } from './table/officer.ts';
import type { Person } from './table/person.ts';
import { variantsFor } from './table/sample.ts';
import { IPHONE, takeOver } from './table/table.ts';

/** Two phones upright, and two on their sides. */
const SIZES = [
  { width: 360, height: 640 },
  { width: 390, height: 664 },
  { width: 844, height: 390 },
  { width: 667, height: 375 },
];
const LOCALES = ['en-US', 'zh-CN'] as const;

type Place = readonly [x: number, y: number];

async function centreOf(control: Locator): Promise<Place> {
  await expect(control).toBeVisible();
  const { x, y, width, height } = (await control.boundingBox()) ?? { x: NaN, y: NaN, width: 0, height: 0 };
  return [Math.round(x + width / 2), Math.round(y + height / 2)];
}

const placesOf = (person: Person, ...stamps: readonly (string | RegExp)[]) =>
  Promise.all(stamps.map((name) => centreOf(person.stamp(name))));

/** A longer word on a stamp may move its neighbours by a few pixels, which no thumb notices. */
function expectSamePlaces(now: readonly Place[], before: readonly Place[]): void {
  expect(now).toEqual(before.map((place) => place.map((pixels) => expect.closeTo(pixels, -1))));
}

/** Programs in the generals' seats grant officer 1's request. */
async function grant(table: LiveTable, armies: number, kind: 'prepare' | 'accept'): Promise<void> {
  for (const general of acceptorsOf(armies).map(table.at)) {
    const re = await general.letter(kind, 'P1', 1);
    await general.do(
      kind === 'prepare'
        ? { type: 'answer', re, entry: { promised: 1 }, reply: { kind: 'promise', accepted: null } }
        : { type: 'answer', re, entry: { accepted: { n: 1, value: '06:00' } }, reply: { kind: 'accepted' } },
    );
  }
}

async function expectToFit({ page }: Person, state: string): Promise<void> {
  for (const viewport of SIZES) {
    const size = `${state}, ${viewport.width} × ${viewport.height}`;
    for (const locale of variantsFor(size, LOCALES)) {
      await change(page, { viewport, locale, colorScheme: 'light' });
      await expect.soft.poll(() => misfits(page), { message: `${size}, ${locale}` }).toEqual([]);
      if (variantsFor(state, SIZES).includes(viewport)) await check(page, `${size}, ${locale}`);
    }
  }
  await change(page, { viewport: IPHONE.viewport, locale: 'en-US', colorScheme: 'light' });
}

test('a general’s stamps keep their places, and a tap just after the next letter has come is ignored @ci', async ({
  browser,
  baseURL,
}) => {
  const table = await seatTable({ origin: baseURL ?? '' }, settingsWith({}, { level: 'coached' }));
  await table.at('P1').do({ type: 'prepare', to: ['A2'], n: 1 });
  await table.at('P2').do({ type: 'prepare', to: ['A2'], n: 2 });
  await table.at('P1').do({ type: 'accept', to: ['A2'], n: 1, value: '06:00' });
  const general = await takeOver(table.at('A2'), browser, IPHONE);
  const { page } = general;
  const stamps = [/^(Promise|Accept)$/, 'Refuse', 'No reply'];
  await expect(page.locator('.queues button')).toHaveCount(2);
  await preparePromise(general, 1);
  const places = await placesOf(general, ...stamps);
  // The first letter's stamps must take taps before the animations stop.
  await general.stamp('Promise').tap({ trial: true });

  // The desk times this with an animation. Stopping those makes "just after" last, however slow the machine is.
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Animation.setPlaybackRate', { playbackRate: 0 });
  await page.touchscreen.tap(...(await centreOf(general.stamp('Promise'))));
  await expect(general.prompt).toHaveText('player P2 asks for your promise');
  await page.touchscreen.tap(...(await centreOf(general.stamp('No reply'))));
  await devtools.send('Animation.setPlaybackRate', { playbackRate: 1 });
  await promise(general, 2);

  await expect(general.prompt).toHaveText('player P1 proposes a time');
  expectSamePlaces(await placesOf(general, ...stamps), places);
  await general.press(general.stamp('Accept'));
  await expect(general.warning).toBeVisible();
  expectSamePlaces(await placesOf(general, ...stamps), places);
  table.close();
});

test('an officer’s stamps keep their places through a round', async ({ browser, baseURL }) => {
  const table = await seatTable({ origin: baseURL ?? '' });
  const officer = await takeOver(table.at('P1'), browser, IPHONE);
  await ask(officer, 1);
  const stamps = ['Ask', 'Attack', /^(Propose|Announce) 06:00/];
  const places = await placesOf(officer, ...stamps);
  await grant(table, 3, 'prepare');
  await propose(officer, 1, '06:00');
  await grant(table, 3, 'accept');
  await read(officer, 'accepted #1');
  expectSamePlaces(await placesOf(officer, ...stamps), places);
  table.close();
});

test('five armies fit a small phone, and a phone on its side', async ({ browser, baseURL }) => {
  const wishes = ['06:00', '07:00', '08:00', '09:00', '10:00'];
  const settings = { ...settingsWith({}, { armies: 5, level: 'coached' }), wishes };
  const table = await seatTable({ origin: baseURL ?? '' }, settings);
  const officer = await takeOver(table.at('P1'), browser, IPHONE);
  await ask(officer, 1);
  await grant(table, 5, 'prepare');
  await read(officer, 'promise #1', 3);
  await officer.move(officer.stamp('Propose 06:00'));
  await grant(table, 5, 'accept');
  await read(officer, 'accepted #1', 5);
  await expectToFit(officer, 'officer');

  for (const [i, seat] of proposersOf(5).entries()) {
    if (seat !== 'P1') await table.at(seat).do({ type: 'prepare', to: ['A1'], n: i + 1 });
  }
  const general = await takeOver(table.at('A1'), browser, IPHONE);
  await expect(general.page.locator('.queues button')).toHaveCount(3);
  await expectToFit(general, 'general');
  table.close();
});

test('so do five armies in two-phase commit', async ({ browser, baseURL }) => {
  const settings = settingsWith({}, { protocol: 'two-phase-commit', armies: 5, level: 'coached' });
  const table = await seatTable({ origin: baseURL ?? '' }, settings);
  const officer = await takeOver(table.at('P1'), browser, IPHONE);
  const general = await takeOver(table.at('A1'), browser, IPHONE);
  await officer.move(officer.stamp(/^prepare/));
  await expect(general.prompt).toContainText('How do you vote?');
  await expectToFit(officer, 'coordinator');
  await expectToFit(general, 'participant');
  table.close();
});
