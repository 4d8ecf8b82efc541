/** Reads long logs in short steps. Other work runs after each step, however many logs are being read. */
import type { Clock } from './clock.ts';

type Turns = Pick<Clock, 'soon'>;

/** The size of one step, in characters. Each event costs `EVENT` extra characters, however short it is. */
const STEP = 16 * 1024;
const EVENT = 400;

/** One turn of the event loop: how much all readers have read in it, and which readers wait. */
interface Turn {
  size: number;
  isScheduled: boolean;
  /** Characters of all logs that are being read. */
  held: number;
  readonly waiting: (() => void)[];
}

const turns = new WeakMap<Turns, Turn>();

const lengthOf = (line: string | object): number => (typeof line === 'string' ? line.length : 0);

function begin(turn: Turn, clock: Turns): void {
  if (turn.isScheduled) return;
  turn.isScheduled = true;
  clock.soon(() => {
    turn.isScheduled = false;
    turn.size = 0;
    turn.waiting.shift()?.();
    if (turn.waiting.length > 0) begin(turn, clock);
  });
}

/** Passes each line or event of a log to `take`, and yields to the event loop between steps. `weight` is the work for one, in events. */
export async function inSteps<Line extends string | object>(
  lines: readonly Line[],
  clock: Turns,
  take: (line: Line, i: number) => void,
  weight = 1,
): Promise<void> {
  const turn = turns.get(clock) ?? { size: 0, isScheduled: false, held: 0, waiting: [] };
  turns.set(clock, turn);
  const held = lines.reduce((sum, line) => sum + lengthOf(line), 0);
  turn.held += held;
  try {
    for (const [i, line] of lines.entries()) {
      begin(turn, clock);
      if (turn.size >= STEP) await new Promise<void>((resolve) => turn.waiting.push(resolve));
      take(line, i);
      turn.size += lengthOf(line) + weight * EVENT;
    }
  } finally {
    turn.held -= held;
  }
}

/** Like `inSteps`, for a generator that finds its own lines and yields each one. */
export async function finishInSteps<Result>(reading: Generator<string, Result>, clock: Turns): Promise<Result> {
  for (;;) {
    const step = reading.next();
    if (step.done) return step.value;
    await inSteps([step.value], clock, () => undefined);
  }
}

export const charsBeingRead = (clock: Turns): number => turns.get(clock)?.held ?? 0;
