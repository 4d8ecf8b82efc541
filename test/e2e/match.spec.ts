/** A match on the host's phone. The friends are scripted, and time runs at eight times its speed once a turn is set up. */
import { honestBot } from '#shared/protocols/paxos/play/bots/honest-bot.ts';
import { LivePlayer } from '../support/live-player.ts';
import { expect, test } from './fixtures.ts';
import { playByTheRules } from './support/battle-player.ts';
import { dawnOn } from './support/dawn.ts';
import { change, lookAround } from './support/look.ts';
import { Person } from './support/person.ts';

const PHONE = { viewport: { width: 360, height: 664 }, locale: 'en-US', colorScheme: 'light' } as const;
const NAMES = ['Ben', 'Catherine Montgomery', '王小明', 'Eve', 'Farid'];
/** At the speed of play, bots can finish a turn in a few seconds, before a busy page has shown it. So each turn opens slowly. */
const SPEED = { opening: 0.5, playing: 8 };

const headlineOn = (page) => dawnOn(page).getByRole('heading', { level: 2 });

test.use({ viewport: PHONE.viewport });

async function gather(page, baseURL, size) {
  const ann = new Person(page, 'Ann');
  const code = await ann.createRoom();
  // The page asks for Ann's seat once it has loaded. A host who has none when a game begins is refused one.
  await expect(ann.button(/^Leave seat/)).toBeVisible();
  const token = await page.evaluate((room) => sessionStorage.getItem(`room/${room}`), code);
  /** Does what the host's page has no button for, from a second device. */
  async function asHost(act) {
    // Each device needs ids of its own, or the server takes its commands for repeats of an earlier device's.
    const host = Object.assign(new LivePlayer(baseURL, 'Ann'), { code, token, newId: () => crypto.randomUUID() });
    await host.connected();
    await host.enter(true);
    await act(host);
    host.close();
  }
  const setSpeed = (speed) => asHost((host) => host.arrange({ type: 'speed', speed }));
  const friends = [];
  for (const name of NAMES.slice(0, size - 1)) {
    const friend = await new LivePlayer(baseURL, name).join(code);
    await friend.arrange({ type: 'sit', seat: 'needed' });
    friends.push(friend);
  }
  await playByTheRules(page);
  await setSpeed(SPEED.opening);
  await asHost((host) => host.arrange({ type: 'start', red: host.room.versus.next }));
  const [ben] = friends;

  /** As the commander, Ben captures the first replies. The generals guess, and everyone else keeps the rules. */
  async function playTurn(first = () => Promise.resolve()) {
    await ben.until(() => ben.room.phase === 'playing', 'the turn');
    for (const friend of friends) await friend.enter(true);
    for (const friend of friends) await friend.arrange({ type: 'predict', value: '23:59', stands: false });
    await first();
    await setSpeed(SPEED.playing);
    const begun = performance.now();
    let seen = 0;
    async function isOver() {
      const now = (performance.now() - begun) * SPEED.playing;
      for (const friend of friends.filter(({ room }) => room.you.seat !== null)) {
        const move = honestBot(friend.view, { wish: '06:00', patience: 30_000 }, now);
        if (move !== null) await friend.act(move);
      }
      const replies = ben.log.filter(({ type, from }) => type === 'departed' && from?.startsWith('A'));
      for (const { letter, copy } of replies.slice(seen, 8)) await ben.act({ type: 'capture', letter, copy });
      seen = replies.length;
      return ben.room.phase === 'over';
    }
    await expect.poll(isOver, { intervals: [100], timeout: 90_000 }).toBe(true);
    await setSpeed(SPEED.opening);
  }
  async function look(state) {
    await lookAround(page, `match-${size}-${state}`);
    await change(page, PHONE);
  }
  const allReady = () => Promise.all(friends.map((friend) => friend.arrange({ type: 'ready', on: true })));
  return { ann, asHost, friends, playTurn, look, allReady };
}

for (const size of [2, 4, 6]) {
  test(`${size} friends each command once, see the ladder between turns, and get a winner`, async ({
    page,
    baseURL,
  }) => {
    test.setTimeout(size * 120_000);
    const { ann, playTurn, look, allReady } = await gather(page, baseURL, size);
    const ladder = page.getByRole('list', { name: 'Ladder' }).getByRole('listitem');
    await playTurn();
    await expect(headlineOn(page)).toHaveText(/^Ben held you back for \d:\d\d$/);
    await look('verdict');

    for (let turn = 2; turn <= size; turn += 1) {
      await ann.button('See everyone’s times').click();
      await expect(page.getByRole('heading', { name: /^Time to beat: / })).toBeVisible();
      await expect(ladder).toHaveCount(size);
      await expect(ann.button(/^Next: /)).toBeInViewport({ ratio: 1 });
      if (turn === size / 2 + 1) await look('ladder');
      await allReady();
      await ann.button(/^Next: /).click();
      const goal = page.getByText(/^Hold the armies back for longer than Ben’s \d:\d\d\.$/);
      await playTurn(() => expect(turn === size ? goal : page.getByText(/best: \d:\d\d/)).toBeVisible());
    }

    await expect(headlineOn(page)).toHaveText(/^You held them back for \d:\d\d$/);
    await ann.button('See who won the match').click();
    await expect(page.getByRole('heading', { name: 'Ben is the best commander' })).toBeVisible();
    await expect(page.getByText(/^Best guessers?:/)).toHaveCount(size > 2 ? 1 : 0);
    await expect(page.getByText(/Ben captured .*came \d+ s later/)).toBeVisible();
    await expect(ann.button('Rematch')).toBeInViewport({ ratio: 1 });
    await look('end');
    await ann.button('Watch').click();
    await expect(page.getByRole('heading', { name: 'Replay', level: 1 })).toBeAttached();
    await page.goBack();
    await page.goto('/replay');
    if (size === 6) await ann.button(/^Show earlier games/).click();
    await expect(page.getByText(/^Ben as the red army: held for \d:\d\d$/)).toBeVisible();
    await expect(page.getByText(/^You as the red army: held for \d:\d\d$/)).toBeVisible();
  });
}

test('a spoilt turn and a commander who leaves are both explained', async ({ page, baseURL }) => {
  test.setTimeout(240_000);
  const { ann, asHost, friends, playTurn, look, allReady } = await gather(page, baseURL, 3);
  const [ben, cat] = friends;
  await playTurn(() => cat.act({ type: 'order', value: '23:00' }));
  await expect(headlineOn(page)).toHaveText('Catherine Montgomery broke a rule, so this turn doesn’t count');
  await ann.button('See everyone’s times').click();
  await expect(page.getByText(/so Ben goes again, and Catherine Montgomery can’t finish above Ben/)).toBeVisible();
  await look('spoilt');
  await allReady();
  await ann.button('Next: Ben commands the red army').click();
  await ben.until(() => ben.room.phase === 'playing', 'the turn');
  await ben.arrange({ type: 'leave' });
  await expect(page.getByText('Opponent left')).toBeVisible();
  await asHost((host) => host.act({ type: 'end' }));
  await expect(headlineOn(page)).toHaveText('The red army’s commander has left');
});
