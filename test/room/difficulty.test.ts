/** Plays the solo presets in a real room with its bots. The simulated player takes a fixed time for each move. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { generalBot } from '../../shared/paxos/play/bots/general-bot.ts';
import { officerBot } from '../../shared/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import { isRefused } from '../../shared/paxos/play/patience.ts';
import type { PlayerView } from '../../shared/paxos/play/view.ts';
import { isRequest } from '../../shared/paxos/letters.ts';
import { DIFFICULTIES, soloSettings, type Difficulty, type SoloSeat } from '../../shared/paxos/room/difficulty.ts';
import { REQUESTS } from '../../shared/wire/schemas.ts';
import * as host from '../host/entry.ts';
import { fakeClock } from '../../bench/support/fake-clock.ts';
import { hostTable, type HostTable } from '../support/host-table.ts';
import { seedsFrom } from '../support/seeds.ts';

const STEP = 200;
const TOO_LONG = 900_000;
/** How long the simulated officer waits for missing replies. */
const PATIENCE = 5000;

function moveOf(view: PlayerView, now: number): PlayerCommand | null {
  if (view.seat === 'A1') return generalBot(view);
  return officerBot(view, { wish: '06:00', patience: isRefused(view) ? 0 : PATIENCE }, now);
}

function hasMetRival({ seat, received }: PlayerView): boolean {
  const letters = [...received.values()].map(({ letter }) => letter);
  if (seat === 'A1') return new Set(letters.filter(isRequest).map(({ from }) => from)).size > 1;
  return letters.some(
    (letter) =>
      letter.kind === 'reject' ||
      (letter.kind === 'promise' && letter.accepted !== null && letter.accepted.value !== '06:00'),
  );
}

async function open(difficulty: Difficulty, seat: SoloSeat, seed: number): Promise<HostTable> {
  return hostTable(host, fakeClock(), `solo ${seed}`, soloSettings(difficulty, seat), [seat]);
}

/** Bots see an event only once it is committed, so time passes in small steps. */
async function wait(table: HostTable, milliseconds: number): Promise<void> {
  for (let passed = 0; passed < milliseconds; passed += STEP) await table.pass(STEP);
}

/** Plays until the player's army has its order. */
async function play(table: HostTable, seat: SoloSeat, thinking: number) {
  let [now, moves, waiting, longestWait] = [0, 0, 0, 0];
  while (now < TOO_LONG) {
    const view = table.view(seat);
    const isIdle = moveOf(view, now) === null;
    if (isIdle && view.order !== undefined) break;
    const duration = isIdle ? STEP : thinking;
    await wait(table, duration);
    now += duration;
    waiting = isIdle ? waiting + STEP : 0;
    longestWait = Math.max(longestWait, waiting);
    const move = isIdle ? null : moveOf(table.view(seat), now);
    if (move === null) continue;
    await table.act(seat, move);
    moves += 1;
  }
  return { duration: now, moves, longestWait, metRival: hasMetRival(table.view(seat)) };
}

async function verdictOf(table: HostTable) {
  const { judged } = host.judgeGame(await table.end());
  if (!judged.ok) throw new Error('the record cannot be judged');
  return judged.verdict;
}

describe.each(DIFFICULTIES)('%s', (difficulty) => {
  describe.each(['P1', 'A1'] as const)('as %s', (seat) => {
    test('the settings are valid for a room', () => {
      expect(v.is(REQUESTS.open, { name: 'Li', settings: soloSettings(difficulty, seat) })).toBe(true);
    });

    test('the bots choose nothing until the player takes part', async () => {
      const table = await open(difficulty, seat, 0);
      await wait(table, 150_000);
      expect((await verdictOf(table)).chosen).toEqual([]);
    });

    test.each([5000, 30_000])('a player who takes %i ms a move meets a rival and wins', async (thinking) => {
      for (const seed of seedsFrom(1, 20)) {
        const table = await open(difficulty, seat, seed);
        const game = await play(table, seat, thinking);
        await wait(table, 2000);
        const { battle, violations } = await verdictOf(table);
        const mistakes = violations.filter(({ severity }) => severity !== 'odd');
        expect({ seed, ...game, battle, mistakes }).toMatchObject({
          metRival: true,
          battle: { outcome: 'victory', earned: true },
          mistakes: [],
        });
        expect(game.duration, `seed ${seed}`).toBeLessThan(TOO_LONG);
        expect(game.longestWait, `seed ${seed}`).toBeLessThanOrEqual(difficulty === 'easy' ? 3000 : 6000);
      }
    });
  });
});

test('officers send a solo general no new ballots while a letter is waiting for an answer', async () => {
  const table = await open('easy', 'A1', 0);
  await wait(table, 100_000);
  expect(table.view('A1').received.size).toBe(1);
  await wait(table, 30_000);
  expect(table.view('A1').received.size).toBe(2);
});
