/**
 * The one method by which benchmarks compare the speed of servers. A letter's cost depends on how many share a commit,
 * on whether the code has been compiled yet, and on the size of the heap. So every server gets the same letters in the
 * same order, and a longer run only repeats that on new processes.
 */
import type { Contender } from './contender.ts';
import { Load, type Measured } from './load.ts';
import { ServerProcess } from './server-process.ts';

/**
 * `letters` are those of one board in one sample. A sample takes seconds, so that it includes the garbage collection that
 * its letters cause. With one request in flight it takes more boards to keep a core busy.
 */
const FULL_SPEED = {
  fullSpeed: { boards: 30, inFlight: 16, warmUp: 960, letters: 2880 },
  oneInFlight: { boards: 100, inFlight: 1, warmUp: 180, letters: 720 },
};
const SAMPLES = 3;
/** A major collection comes every ten seconds or so at this rate. */
export const STEADY = { rate: 3000, warmUp: 2, seconds: 20 };

export type FullLoad = keyof typeof FULL_SPEED;
export type Speed = Readonly<Record<FullLoad | 'atRate', Measured[]>>;

/** Each load has new processes, for which it calls `contenders` again, so that it can begin with empty databases. */
export async function speedsOf(
  contenders: () => readonly Contender[],
  trials: number,
): Promise<ReadonlyMap<string, Speed>> {
  const speeds = new Map<string, Speed>();
  function speedOf({ name }: Contender): Speed {
    const speed = speeds.get(name) ?? { fullSpeed: [], oneInFlight: [], atRate: [] };
    speeds.set(name, speed);
    return speed;
  }

  async function run(kind: FullLoad): Promise<void> {
    const { boards, inFlight, warmUp, letters } = FULL_SPEED[kind];
    const running: { server: ServerProcess; load: Load; samples: Measured[] }[] = [];
    for (const contender of contenders()) {
      const server = await ServerProcess.start(contender);
      const load = await Load.start(contender, server, boards);
      // The first letters cost three times as much, while Node compiles the code.
      await load.thisMany(warmUp, inFlight);
      if (kind === 'oneInFlight')
        speedOf(contender).atRate.push(await load.atRate(STEADY.rate, STEADY.warmUp, STEADY.seconds));
      running.push({ server, load, samples: speedOf(contender)[kind] });
    }
    // The servers take turns, so that a machine whose speed drifts slows them equally.
    for (let sample = 0; sample < SAMPLES; sample += 1) {
      for (const { load, samples } of running) samples.push(await load.thisMany(letters, inFlight));
    }
    for (const { load, server } of running) {
      load.close();
      await server.stop();
    }
  }

  for (let trial = 1; trial <= trials; trial += 1) {
    console.error(`… trial ${trial} of ${trials}`);
    await run('fullSpeed');
    await run('oneInFlight');
  }
  return speeds;
}

export interface Spread {
  readonly median: number;
  readonly lowest: number;
  readonly highest: number;
}

export const rounded = (figure: number): number => Math.round(figure * 100) / 100;

/** In whole milliseconds. */
export const percentile = (times: readonly number[], share: number): number =>
  Math.round(times.toSorted((a, b) => a - b)[Math.floor(share * (times.length - 1))] ?? NaN);

export function spreadOf(samples: readonly number[]): Spread {
  const sorted = samples.toSorted((a, b) => a - b);
  const at = (share: number): number => rounded(sorted[Math.round(share * (sorted.length - 1))] ?? NaN);
  return { median: at(0.5), lowest: at(0), highest: at(1) };
}

/** Divides each sample at full speed by the one that was taken next to it. */
export function ratioOf(
  figure: keyof Measured,
  one: Speed | undefined,
  other: Speed | undefined,
  load: FullLoad = 'fullSpeed',
): Spread {
  return spreadOf(one?.[load].map((sample, i) => sample[figure] / (other?.[load][i]?.[figure] ?? NaN)) ?? []);
}

export function steadyP99(speed: Speed | undefined): Spread {
  return spreadOf(speed?.atRate.map(({ p99 }) => p99) ?? []);
}

export function mediansOf(samples: readonly Measured[]): Measured {
  const figures = Object.keys(samples[0] ?? {}) as readonly (keyof Measured)[];
  const medians = figures.map((figure) => [figure, spreadOf(samples.map((sample) => sample[figure])).median]);
  return Object.fromEntries(medians) as Measured;
}
