/** The march as a guest on a phone plays it, with scripted friends. */
import { seatsOf } from '#shared/engine/game/seats.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { inSight, misfits, watchForShifts } from './support/in-sight.ts';
import { change, check, lookAround } from './support/look.ts';
import { Person } from './support/person.ts';
import { IPHONE, takeOver } from './support/table.ts';
import { picture } from './support/picture.ts';

test.use({ viewport: IPHONE.viewport });

/** On the second night of this road, Birch has three different votes, and the highest is for 09:00. */
const settings = (armies = 3, night = 1) => ({
  ...campaignSettings(outline, armies, night),
  clock: 'none',
  road: 'FOX',
});

const SMALL = { width: 360, height: 640 };

const seenAt = new WeakMap();

/** These friends make their moves until the condition holds. They soon take over the forts that the guest leaves. */
async function playUntil(friends, holds) {
  const step = async () => {
    for (const friend of friends) {
      if (friend.session !== friend.room.game.session) await friend.enter(true);
      const { game } = friend.room;
      if (!seenAt.has(game)) seenAt.set(game, performance.now());
      const now = game.now + (performance.now() - seenAt.get(game)) * game.speed;
      const move = nextMarchMove(friend.view, now, { ...DEFAULT_STRATEGY, takeOver: 4000 });
      if (move !== null) await friend.act(move);
    }
    return holds();
  };
  await expect.poll(step, { intervals: [100] }).toBe(true);
}

test('a guest plays two nights of the march, in both roles, through a reload and a dropout @picture @ci', async ({
  page,
  baseURL,
}) => {
  const host = await new LivePlayer(baseURL, 'Ada').open(settings());
  await host.sit('P1');
  const guest = new Person(page, 'Bo');
  await guest.join(host.code);
  await expect(guest.button('Leave seat: general 1')).toBeVisible();
  const friends = [host];
  for (const [name, seat] of Object.entries({ Cy: 'P2', Di: 'P3', Ed: 'A2', Flo: 'A3' })) {
    friends.push(await new LivePlayer(baseURL, name).join(host.code));
    await friends.at(-1).sit(seat);
  }
  const isOver = () => host.room.phase === 'over';
  await host.arrange({ type: 'start' });
  await host.enter(true);
  await host.do({ type: 'prepare', fort: 1, n: 4, to: ['A1'] });

  // The general, by keyboard. The first night stops a promise that isn't written down.
  guest.hands = 'keys';
  await guest.press(guest.stamp('Promise'));
  await expect(guest.warning).toBeVisible();
  await expect.poll(() => misfits(page)).toEqual([]);
  await guest.press(guest.button('Write #4'));
  await page.reload();
  await expect(guest.button('Write #4')).toHaveAttribute('aria-pressed', 'true');
  await guest.press(guest.button(/^Report #/));
  await check(page, 'march-general');
  await picture('march-seats', page);
  await guest.move(guest.stamp('Promise'));
  await host.letter('promise', 'A1');
  await host.arrange({ type: 'speed', speed: 8 });
  await playUntil(friends, isOver);
  await host.arrange({ type: 'speed', speed: 2 });
  for (const friend of friends) await friend.arrange({ type: 'ready', on: true });
  await guest.button('See night 2').click();
  await guest.button('Ready').click();

  // The officer meets the vanguard's conflicting votes.
  await guest.atTable('P2');
  const generals = friends.slice(0, 3);
  const replies = (kind) => guest.cards(kind);
  await guest.press(page.getByRole('button', { name: /Write to/, pressed: false }));
  await guest.move(guest.button('Ask with #5'));
  await playUntil(generals, async () => (await replies(/^promise/).count()) === 3);
  await expect(page.getByRole('log', { name: 'News' })).toContainText('Birch: promise #5');
  await expect.poll(() => misfits(page)).toEqual([]);
  await check(page, 'march-officer');
  await picture('march-seats', page);
  await guest.move(guest.button('Propose 09:00'));
  await page.reload();
  await guest.button(/^Birch/).click();
  await playUntil(generals, async () => (await replies(/^accepted/).count()) === 2);
  await guest.move(guest.button(/^Attack at/));
  await expect(guest.button(/^Birch/)).toHaveAccessibleName(/09:00/);

  friends.pop().close();
  await host.arrange({ type: 'speed', speed: 8 });
  await host.until(() => host.room.seats.some(({ name, bot }) => name === 'Flo' && bot), 'a bot covers for Flo');
  await expect(page.getByText('A bot is playing for Flo.')).toBeVisible();
  await playUntil(friends, isOver);
  await expect
    .poll(() => host.room.campaign.nights.map(({ progress, stars }) => [progress?.taken, stars?.clean]))
    .toEqual([
      [4, true],
      [12, true],
    ]);
  await expect(guest.button('See night 3')).toBeVisible();
});

/** Officer 2 and general 2 play on small phones, and the other seats are scripted. */
async function tableOf(browser, baseURL, armies, night, nameOf) {
  const friends = {};
  for (const seat of seatsOf(armies)) {
    const player = new LivePlayer(baseURL, nameOf(seat));
    const host = Object.values(friends)[0];
    friends[seat] = await (host ? player.join(host.code) : player.open(settings(armies, night)));
    await player.sit(seat);
  }
  const [host] = Object.values(friends);
  await host.arrange({ type: 'start' });
  for (const friend of Object.values(friends)) await friend.enter(true);
  const { P2, A2, ...others } = friends;
  const phone = { ...IPHONE, baseURL, viewport: SMALL };
  return { host, others, officer: await takeOver(P2, browser, phone), general: await takeOver(A2, browser, phone) };
}

test('a newcomer’s first screen has at most 45 words and 8 controls', async ({ browser, baseURL }) => {
  const { officer, general } = await tableOf(browser, baseURL, 3, 1, (seat) => `Ann${seat}`);
  for (const { page } of [officer, general]) {
    const { words, controls, text } = await inSight(page);
    expect(words, text).toBeLessThanOrEqual(45);
    expect(controls).toBeLessThanOrEqual(8);
  }
});

test('just after a general’s screen changes, a tap on a reply is ignored, but a tap that writes in the notebook works', async ({
  browser,
  baseURL,
}) => {
  const { others, general } = await tableOf(browser, baseURL, 3, 1, (seat) => `Ann${seat}`);
  await general.page.evaluate(() => document.documentElement.style.setProperty('--t-settle', '1000s'));
  await others.P1.do({ type: 'prepare', fort: 1, n: 22, to: ['A2'] });
  const write = general.stamp('Write #22 as promised');
  await general.press(write);
  await expect(write).toHaveAttribute('aria-pressed', 'true');
  await expect(general.stamp('Promise')).toBeVisible();
  await expect(general.stamp('Promise').tap({ timeout: 1000 })).rejects.toThrow();
});

test('five armies, eleven letters and long names fit a small phone, and nothing that arrives moves a control', async ({
  browser,
  baseURL,
}) => {
  const { host, others, officer, general } = await tableOf(
    browser,
    baseURL,
    5,
    2,
    (seat) => `Maximiliana Featherstone ${seat}`,
  );
  await host.arrange({ type: 'speed', speed: 4 });
  await officer.move(officer.button('Ask with #7'));
  await general.press(general.button('Birch: prepare #7'));
  const shifts = await Promise.all([officer, general].map(({ page }) => watchForShifts(page)));

  for (const [army, forts] of Object.entries({ 1: [1, 2, 6, 11], 3: [1, 3, 8], 4: [4, 9], 5: [5] }))
    for (const fort of forts) await others[`P${army}`].do({ type: 'prepare', fort, n: 10 + Number(army), to: ['A2'] });
  await playUntil([others.A3, others.A4], async () => (await officer.cards(/#7/).count()) === 2);
  await expect(general.button('Elm: prepare #15')).toBeVisible();
  await host.do({ type: 'pause' });
  await expect(officer.page.getByText('The game is paused.')).toBeVisible();
  await host.do({ type: 'resume' });
  await host.arrange({ type: 'speed', speed: 0.5 });
  for (const shifted of shifts) expect(await shifted()).toEqual([]);

  for (const [role, { page }] of Object.entries({ officer, general })) {
    for (const locale of ['en-US', 'zh-CN']) {
      await change(page, { viewport: SMALL, locale, colorScheme: 'light' });
      await expect.poll(() => misfits(page)).toEqual([]);
    }
    await lookAround(page, `march-crowded-${role}`);
  }
});
