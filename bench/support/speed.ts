/**
 * The one method by which benchmarks compare the speed of servers. A letter's cost depends on how many share a commit,
 * on whether the code has been compiled yet, and on the size of the heap. So every server gets the same letters in the
 * same order, and a longer run only repeats that on new processes.
 */
import type { Contender } from './contender.ts';
import { Load, type Measured } from './load.ts';
import { ServerProcess } from './server-process.ts';

/** `letters` are those of one board in one sample. */
const FULL_SPEED = { boards: 30, inFlight: 16, letters: 960, samples: 5 };
export const STEADY = { boards: 100, rate: 3000, warmUp: 0.5, seconds: 1.5, samples: 3 };

export interface Speed {
  readonly fullSpeed: Measured[];
  readonly atRate: Measured[];
}

/** Each trial calls `contenders` again, so that it can begin with empty databases. */
export async function speedsOf(
  contenders: () => readonly Contender[],
  trials: number,
): Promise<ReadonlyMap<string, Speed>> {
  const speeds = new Map<string, Speed>();
  for (let trial = 1; trial <= trials; trial += 1) {
    const running: { server: ServerProcess; load: Load; speed: Speed }[] = [];
    for (const contender of contenders()) {
      console.error(`… ${contender.name}, trial ${trial} of ${trials}`);
      const speed = speeds.get(contender.name) ?? { fullSpeed: [], atRate: [] };
      speeds.set(contender.name, speed);
      const server = await ServerProcess.start(contender);
      const load = await Load.start(contender, server, FULL_SPEED.boards);
      // The first letters cost three times as much, while Node compiles the code.
      await load.thisMany(FULL_SPEED.letters, FULL_SPEED.inFlight);
      speed.atRate.push(...(await steadySamples(contender, server)));
      running.push({ server, load, speed });
    }
    // The servers take short turns, so that a machine whose speed drifts slows them equally.
    for (let sample = 0; sample < FULL_SPEED.samples; sample += 1) {
      for (const { load, speed } of running)
        speed.fullSpeed.push(await load.thisMany(FULL_SPEED.letters, FULL_SPEED.inFlight));
    }
    for (const { load, server } of running) {
      load.close();
      await server.stop();
    }
  }
  return speeds;
}

async function steadySamples(contender: Contender, server: ServerProcess): Promise<readonly Measured[]> {
  const load = await Load.start(contender, server, STEADY.boards, FULL_SPEED.boards);
  const sample = () => load.atRate(STEADY.rate, STEADY.warmUp, STEADY.seconds);
  // Small commits and new connections take paths that the warm-up didn't.
  await sample();
  const samples: Measured[] = [];
  while (samples.length < STEADY.samples) samples.push(await sample());
  load.close();
  return samples;
}

export interface Spread {
  readonly median: number;
  readonly lowest: number;
  readonly highest: number;
}

export const rounded = (figure: number): number => Math.round(figure * 100) / 100;

export function spreadOf(samples: readonly number[]): Spread {
  const sorted = samples.toSorted((a, b) => a - b);
  const at = (share: number): number => rounded(sorted[Math.round(share * (sorted.length - 1))] ?? NaN);
  return { median: at(0.5), lowest: at(0), highest: at(1) };
}

/** Divides each sample at full speed by the one that was taken next to it. */
export function ratioOf(figure: keyof Measured, one: Speed | undefined, other: Speed | undefined): Spread {
  return spreadOf(one?.fullSpeed.map((sample, i) => sample[figure] / (other?.fullSpeed[i]?.[figure] ?? NaN)) ?? []);
}

export function steadyP99(speed: Speed | undefined): Spread {
  return spreadOf(speed?.atRate.map(({ p99 }) => p99) ?? []);
}

export function mediansOf(samples: readonly Measured[]): Measured {
  const figures = Object.keys(samples[0] ?? {}) as readonly (keyof Measured)[];
  const medians = figures.map((figure) => [figure, spreadOf(samples.map((sample) => sample[figure])).median]);
  return Object.fromEntries(medians) as Measured;
}
