/** A seat's screen under a thumb: controls keep their places, a stray tap does nothing, and five armies fit. */
import type { Locator } from '@playwright/test';
import { acceptorsOf, proposerOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { seatTable, settingsWith, type LiveTable } from '../support/live-table.ts';
import { expect, test } from './fixtures.ts';
import { preparePromise, promise } from './support/general.ts';
import { misfits } from './support/in-sight.ts';
import { change, check } from './support/look.ts';
import type { Person } from './support/person.ts';
import { variantsFor } from './support/sample.ts';
import { IPHONE, takeOver } from './support/table.ts';

/** Two phones upright, and two on their sides. */
const SIZES = [
  { width: 360, height: 640 },
  { width: 390, height: 664 },
  { width: 844, height: 390 },
  { width: 667, height: 375 },
];
const SMALL_PHONE = { ...IPHONE, viewport: SIZES[0] };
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

/** Five officers take the numbers in turn. */
const ownerOf = (n: number) => proposerOf(((n - 1) % 5) + 1);

/** A program in a general's seat answers by the rules. */
async function answer(table: LiveTable, seat: Acceptor, kind: 'prepare' | 'accept', n: number): Promise<void> {
  const general = table.at(seat);
  await general.letter(kind, ownerOf(n), n);
  await general.do(generalBot(general.view));
}

/** The desk ignores taps for the length of an animation. Stopping those makes that last, however slow the machine is. */
async function withTimeStopped({ page }: Person, act: () => Promise<void>): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Animation.setPlaybackRate', { playbackRate: 0 });
  await act();
  await devtools.send('Animation.setPlaybackRate', { playbackRate: 1 });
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

test('a general’s move buttons stay in place, and a tap just after the next letter has come is ignored @ci', async ({
  browser,
  baseURL,
}) => {
  const table = await seatTable({ origin: baseURL ?? '' }, settingsWith({}, { level: 'coached' }));
  await table.at('P1').do({ type: 'prepare', to: ['A2'], n: 1 });
  await table.at('P2').do({ type: 'prepare', to: ['A2'], n: 2 });
  await table.at('P1').do({ type: 'accept', to: ['A2'], n: 1, value: '06:00' });
  const general = await takeOver(table.at('A2'), browser, IPHONE);
  const { page } = general;
  const stamps = [/^(Promise|Accept)$/, 'Refuse'];
  await expect(general.round(2).getByRole('button', { name: 'prepare #2, from player P2' })).toBeVisible();
  await preparePromise(general, 1);
  const places = await placesOf(general, ...stamps);
  // The first letter's stamps must take taps before the animations stop.
  await general.stamp('Promise').tap({ trial: true });

  await withTimeStopped(general, async () => {
    await page.touchscreen.tap(...(await centreOf(general.stamp('Promise'))));
    await expect(general.letter).toHaveAccessibleName('prepare, from player P2');
    await page.touchscreen.tap(...(await centreOf(general.stamp('Refuse'))));
  });
  await expect(general.warning).toBeHidden();
  await promise(general, 2);

  await expect(general.letter).toHaveAccessibleName('accept, from player P1');
  expectSamePlaces(await placesOf(general, ...stamps), places);
  await general.press(general.stamp('Accept'));
  await expect(general.warning).toBeVisible();
  await expect(general.stamp('Accept')).toBeHidden();
  await general.press(general.button('Let me fix it'));
  expectSamePlaces(await placesOf(general, ...stamps), places);
  table.close();
});

test('five armies and twelve rounds fit a small phone @ci', async ({ browser, baseURL }) => {
  const wishes = ['06:00', '07:00', '08:00', '09:00', '10:00'];
  const settings = { ...settingsWith({}, { armies: 5, level: 'coached' }), wishes };
  const table = await seatTable({ origin: baseURL ?? '' }, settings);
  const generals = acceptorsOf(5);
  const ask = (n: number, to = generals) => table.at(ownerOf(n)).do({ type: 'prepare', to, n });
  // Each of the other officers' proposals reaches one general, who reports it to officer 1.
  for (let n = 1; n <= 10; n += 1) {
    const general = generals[(n + 3) % 5];
    const asked = ownerOf(n) === 'P1' ? generals : [...new Set(['A1', general] as const)];
    await ask(n, asked);
    for (const one of asked) await answer(table, one, 'prepare', n);
    if (ownerOf(n) === 'P1') continue;
    await table.at(ownerOf(n)).do({ type: 'accept', to: [general], n, value: n % 2 === 1 ? '07:00' : '08:00' });
    await answer(table, general, 'accept', n);
  }
  await ask(12, ['A5']);
  await answer(table, 'A5', 'prepare', 12);
  await ask(11);
  for (const general of generals) await answer(table, general, 'prepare', 11);

  const officer = await takeOver(table.at('P1'), browser, SMALL_PHONE);
  await expect(officer.cells(11, 'promised')).toHaveCount(4);
  const word = officer.page.getByRole('cell').getByText('promised', { exact: true }).last();
  expect((await word.boundingBox())?.width).toBeGreaterThan(30);
  await expect(officer.button(/^Show #/).first()).toBeAttached();
  await expect.soft(officer.round(11)).toBeInViewport({ ratio: 1 });
  await expectToFit(officer, 'officer');

  for (const n of [12, 13, 14]) await ask(n, ['A1']);
  const general = await takeOver(table.at('A1'), browser, SMALL_PHONE);
  await expect(general.letter).toContainText('#12');
  await expect(general.button(/^prepare #1[34], from/)).toHaveCount(2);
  await expect.soft(general.round(12)).toBeInViewport({ ratio: 1 });
  await expectToFit(general, 'general');
  table.close();
});

test('five armies fit a small phone in two-phase commit', async ({ browser, baseURL }) => {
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
