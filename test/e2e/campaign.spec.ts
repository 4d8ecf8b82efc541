/** A campaign of Paxos, which only a program can open, as a guest on a phone sees it. */
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { honestBot } from '#shared/protocols/paxos/play/bots/honest-bot.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { promise } from './support/general.ts';
import { check, PHONE } from './support/look.ts';
import { Person } from './support/person.ts';

test.use({ viewport: PHONE });

const SPEED = 8;
/** How long a scripted officer waits for progress before it retries, in milliseconds of game time. */
const PATIENCE = 15_000;

/** The friends make their moves at eight times the speed, until the night ends by itself. */
async function playUntilDawn(host: LivePlayer, friends: readonly LivePlayer[]): Promise<void> {
  await host.arrange({ type: 'speed', speed: SPEED });
  const isOver = async (): Promise<boolean> => {
    for (const friend of friends) {
      if (friend.session !== friend.room?.game?.session) await friend.enter(true);
      const now = (friend.room?.game?.now ?? 0) + (performance.now() - seenAt(friend)) * SPEED;
      const move = honestBot(friend.view, { wish: '06:00', patience: PATIENCE }, now);
      if (move !== null) await friend.act(move);
    }
    return host.room?.phase === 'over';
  };
  await expect.poll(isOver, { intervals: [100] }).toBe(true);
  await host.arrange({ type: 'speed', speed: 1 });
}

const seen = new WeakMap<object, number>();

/** When this player's room view, and so its game time, was first looked at. */
function seenAt({ room }: LivePlayer): number {
  if (room !== null && !seen.has(room)) seen.set(room, performance.now());
  return seen.get(room ?? {}) ?? 0;
}

test('a guest plays two nights through a reload and a dropout, and replays the first', async ({ page, baseURL }) => {
  const host = await new LivePlayer(baseURL ?? '', 'Ada').open(campaignSettings(outline));
  await host.sit('P1');
  const guest = new Person(page, 'Bo');
  await guest.join(host.code);
  await expect(guest.button('Leave seat: general 1')).toBeVisible();
  const seated = async (name: string, seat: 'P2' | 'P3' | 'A2' | 'A3'): Promise<LivePlayer> => {
    const friend = await new LivePlayer(baseURL ?? '', name).join(host.code);
    await friend.sit(seat);
    return friend;
  };
  const dropout = await seated('Cy', 'A2');
  const friends = [host, await seated('Di', 'A3'), await seated('Ed', 'P2'), await seated('Flo', 'P3')];
  await expect(page.getByText('Flo', { exact: true })).toBeVisible();

  await host.arrange({ type: 'start' });
  await host.enter(true);
  await host.do({ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
  await promise(guest, 1);
  await page.reload();
  await expect(page.getByRole('group', { name: 'Your notebook' })).toContainText('#1');
  await playUntilDawn(host, [...friends, dropout]);

  const panel = page.getByRole('region', { name: 'Before the next night' });
  await expect(panel).toContainText('Night 2: The lost proposal');
  await expect(panel).toContainText('You’ll be officer 2.');
  await host.arrange({ type: 'react', with: 'laugh' });
  await expect(panel.getByRole('listitem').filter({ hasText: 'Ada' }).getByLabel('Ha ha!')).toBeVisible();
  await check(page, 'between-nights');
  // Ready stays in reach at the end of the page, and doesn't cover the focus.
  const last = page.getByRole('link', { name: 'Licences' });
  await last.focus();
  await expect(guest.button('Ready')).toBeInViewport({ ratio: 1 });
  const link = await last.boundingBox();
  const bar = await page.locator('.pinned-bar').boundingBox();
  expect((link?.y ?? Infinity) + (link?.height ?? 0)).toBeLessThanOrEqual(bar?.y ?? 0);
  for (const friend of friends) await friend.arrange({ type: 'ready', on: true });
  await guest.button('Ready').click();
  await expect(panel).toContainText('Waiting for Cy');
  await dropout.arrange({ type: 'ready', on: true });

  await guest.atTable('P2');
  dropout.close();
  await playUntilDawn(host, friends);
  await expect(panel).toContainText('Night 3: Stragglers');
  await expect(panel.getByRole('listitem').filter({ hasText: 'Cy' })).toContainText('away');
  expect(host.room?.campaign?.nights.map(({ stars }) => stars?.agreed)).toEqual([true, true]);

  await guest.button('Replay night 1').click();
  // Only the whole record can be viewed from somebody else's seat.
  await expect(page.getByLabel('View as')).toContainText('Ada');
  await expect(page.locator('.desk [data-seat=A1]')).toContainText('Bo');
  expect(host.room?.seats.find(({ name }) => name === 'Bo')?.here).toBe(true);
  await host.arrange({ type: 'start' });
  await expect(page.locator('.desk')).toBeVisible();
  for (const friend of friends) friend.close();
});
