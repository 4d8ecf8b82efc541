/** What a server's connections cost in memory, and its long games in CPU time. */
import { setTimeout as wait } from 'node:timers/promises';
import type { Contender } from './contender.ts';
import { growthOf, type Sample } from './growth.ts';
import { Load } from './load.ts';
import { ServerProcess } from './server-process.ts';

const SEATS_OF_BOARD = 7;
/** Boards that open and close before the measurement. Memory that they leave is not counted for the connections. */
const EARLIER = 40;
const EARLIER_LETTERS = 180;
const SETTLE_MS = 1500;

/** KiB of resident memory for each connection, while everybody is connected and idle. */
export async function memoryPerConnection(contender: Contender, connections: number): Promise<number> {
  const server = await ServerProcess.start(contender, true);
  const settled = async (): Promise<number> => {
    for (let i = 0; i < 3; i += 1) {
      await wait(SETTLE_MS / 3);
      await server.collectGarbage();
    }
    return server.memory();
  };
  try {
    const earlier = await Load.start(contender, server, EARLIER);
    await earlier.thisMany(EARLIER_LETTERS, 1);
    earlier.close();
    const before = await settled();
    const boards = Math.ceil(connections / SEATS_OF_BOARD);
    const load = await Load.start(contender, server, boards, EARLIER);
    const after = await settled();
    load.close();
    return (after - before) / (boards * SEATS_OF_BOARD);
  } finally {
    await server.stop();
  }
}

const THOUSANDS = 10;
const IN_FLIGHT = 2;
/** 83 rounds of twelve letters. */
const THOUSAND = 996;
/** Games at a time, so that a thousand letters of each take long enough to be measured. */
const GAMES = 8;
const WARM_UP_LETTERS = 5004;
/** Each game is two thousand letters behind the one before. So old and young games are measured at the same time. */
const AGE_GAP = 2;

/**
 * The server's CPU microseconds per letter, measured per thousand letters of a 10,000-letter game, and their growth.
 */
export async function longGames(
  contender: Contender,
  games: number,
): Promise<{ first: number; last: number; growth: number }> {
  const server = await ServerProcess.start(contender);
  try {
    const warmUp = await Load.start(contender, server, GAMES);
    await warmUp.thisMany(WARM_UP_LETTERS, IN_FLIGHT);
    warmUp.close();
    const loads: Load[] = [];
    const samples: Sample[] = [];
    for (let round = 0; round < THOUSANDS + AGE_GAP * (games - 1); round += 1) {
      for (let game = 0; game < games; game += 1) {
        const age = round - AGE_GAP * game;
        if (age < 0 || age >= THOUSANDS) continue;
        const load = (loads[game] ??= await Load.start(contender, server, GAMES, (game + 1) * GAMES));
        samples.push({ round, age, cost: (await load.thisMany(THOUSAND, IN_FLIGHT)).cpuPerLetter });
      }
    }
    for (const load of loads) load.close();
    const medianAt = (wanted: number): number => {
      const costs = samples.filter(({ age }) => age === wanted).map(({ cost }) => cost);
      return costs.sort((a, b) => a - b)[Math.floor(costs.length / 2)] ?? NaN;
    };
    return { first: medianAt(0), last: medianAt(THOUSANDS - 1), growth: growthOf(samples) };
  } finally {
    await server.stop();
  }
}
