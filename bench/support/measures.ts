/** The measurements that bench/room.ts takes of each contender. */
import { setTimeout as wait } from 'node:timers/promises';
import type { Contender } from './contender.ts';
import { growthOf, type Sample } from './growth.ts';
import { Load, type Measured } from './load.ts';
import { ServerProcess } from './server-process.ts';

export interface Point {
  readonly boards: number;
  /** Unanswered requests of each officer. */
  readonly inFlight: number;
}

export interface Speed {
  /** The result at full speed, at the point with the highest throughput. */
  readonly best: Measured;
  readonly atRate: Measured;
}

/** The first letters are slow, while Node compiles the code. */
const WARM_UP: Point = { boards: 10, inFlight: 4 };
const RATE_BOARDS = 100;

export async function speedOf(
  contender: Contender,
  { points, rate, seconds }: { readonly points: readonly Point[]; readonly rate: number; readonly seconds: number },
): Promise<Speed> {
  const server = await ServerProcess.start(contender);
  let boards = 0;
  const on = async (count: number, work: (load: Load) => Promise<Measured>): Promise<Measured> => {
    const load = await Load.start(contender, server, count, boards);
    boards += count;
    try {
      return await work(load);
    } finally {
      load.close();
    }
  };
  try {
    await on(WARM_UP.boards, (load) => load.asFastAsItGoes(WARM_UP.inFlight, seconds / 3, seconds / 2));
    const measured: Measured[] = [];
    for (const { boards: count, inFlight } of points) {
      measured.push(await on(count, (load) => load.asFastAsItGoes(inFlight, seconds / 3, seconds)));
    }
    const best = measured.reduce((a, b) => (a.perSecond > b.perSecond ? a : b));
    return { best, atRate: await on(RATE_BOARDS, (load) => load.atRate(rate, seconds / 3, seconds)) };
  } finally {
    await server.stop();
  }
}

const SEATS_OF_BOARD = 7;
/** Boards that open and close before the measurement. Memory that they leave is not counted for the connections. */
const EARLIER = 40;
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
    await earlier.asFastAsItGoes(1, 0, 1);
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
        samples.push({ round, age, cost: await load.thisMany(THOUSAND, IN_FLIGHT) });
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
