/** However long logs are, and however many are read at once, others have their turn after each short step. */
import { afterEach, expect, test, vi } from 'vitest';
import { NO_METRICS } from '#shared/host/base/deps.ts';
import { openSignedLink } from '#server/http/replay-links.ts';
import { signLink, linkKeyLoader } from '#server/http/signed-link.ts';
import { randomIds } from '#server/system/random-ids.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import { GroupCommit } from '#shared/host/base/group-commit.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { foldClassLog } from '#shared/host/class/whole/snapshots.ts';
import { Forks } from '#shared/host/room/fork.ts';
import { roomAsOfGame } from '#shared/host/room/room-as-of-game.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

/** Characters that are parsed between two turns of the event loop. Milliseconds would say how busy the machine is. */
const MOST = 100_000;

afterEach(() => {
  vi.restoreAllMocks();
});

/** The most that is parsed in one turn while `work` goes on. */
async function longestStep(work: () => Promise<unknown>): Promise<number> {
  let longest = 0;
  let parsed = 0;
  const { parse } = JSON;
  vi.spyOn(JSON, 'parse').mockImplementation((text: string) => {
    parsed += text.length;
    longest = Math.max(longest, parsed);
    return parse(text) as unknown;
  });
  let isOn = true;
  const turn = (): void => {
    parsed = 0;
    if (isOn) setImmediate(turn);
  };
  turn();
  await work();
  isOn = false;
  return longest;
}

const textOf = (event: object): string => JSON.stringify({ ...event, settings: CLASS_DEFAULTS });
const logOf = (length: number): readonly string[] => [
  textOf({ type: 'opened', code: 'C', link: '', passphrase: '' }),
  ...Array.from({ length }, () => textOf({ type: 'settled' })),
];

test.each([
  ['a large class', [3000]],
  ['many small ones, all at the same moment', Array.from({ length: 300 }, () => 10)],
])('loading class logs does not block the event loop: %s', async (_, lengths) => {
  const logs = lengths.map(logOf);
  expect(logs.flat().join('').length).toBeGreaterThan(5 * MOST);
  const longest = await longestStep(() =>
    Promise.all(logs.map((log) => foldClassLog({ protocols: PROTOCOLS, clock: systemClock }, log))),
  );
  expect(longest).toBeGreaterThan(0);
  expect(longest).toBeLessThan(MOST);
});

test.each([null, 'A1'] as const)(
  'opening a link to a long game does not block the event loop (seat %s)',
  async (seat) => {
    const store = memoryStore(() => 0);
    const session = randomIds.session();
    const header = JSON.stringify(gameHeader(paxos.outline, CLASS_DEFAULTS.room, session, 'seed'));
    const order = { type: 'ordered', army: 1, by: 'A1', value: '06:00' };
    const events = [...Array.from({ length: 3000 }, () => order), { type: 'ended' }];
    const lines = [header, ...events.map((event, i) => JSON.stringify({ seq: i + 1, at: 0, ...event }))];
    await store.commit([{ stream: `session/${session}`, after: 0, lines, commands: [] }]);
    const none = { find: () => Promise.resolve(null) };
    const sharing = {
      store,
      rooms: none,
      protocols: PROTOCOLS,
      classes: none,
      limits: { linkDays: 1 },
      wallTime: () => 0,
      clock: systemClock,
      linkKey: linkKeyLoader(store),
    };
    const link = signLink({ session, seat, until: 60_000 }, await sharing.linkKey());
    const longest = await longestStep(async () => {
      expect(await openSignedLink(link, sharing)).toHaveProperty('until');
    });
    expect(longest).toBeLessThan(MOST);
  },
);

test('finding a game’s players in a long room log does not block the event loop', async () => {
  const store = memoryStore(() => 0);
  const lines = Array.from({ length: 1000 }, () => JSON.stringify({ type: 'settled', settings: CLASS_DEFAULTS.room }));
  await store.commit([{ stream: 'room/R', after: 0, lines, commands: [] }]);
  expect(
    await longestStep(() => roomAsOfGame({ protocols: PROTOCOLS, store, clock: systemClock }, 'R', 'game')),
  ).toBeLessThan(MOST);
});

test('opening many forks at once does not block the event loop', async () => {
  const store = memoryStore(() => 0);
  const clock = systemClock;
  const commit = new GroupCommit({ store, clock, metrics: NO_METRICS, onError: () => undefined });
  const forks = new Forks({
    protocols: PROTOCOLS,
    store,
    clock,
    commit,
    ids: randomIds,
    freeCode: () => Promise.resolve(randomIds.code()),
  });
  const text = JSON.stringify({
    ...gameHeader(paxos.outline, CLASS_DEFAULTS.room, 'game', 'seed'),
    note: 'x'.repeat(MOST / 5),
  });
  const fork = async (_: unknown, i: number) => {
    expect(await forks.open({ name: 'Ann', seat: null, token: `${i}`, text })).toHaveProperty('token');
  };
  expect(await longestStep(() => Promise.all(Array.from({ length: 20 }, fork)))).toBeLessThan(MOST);
});
