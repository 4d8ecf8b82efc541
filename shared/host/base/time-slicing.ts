/** Long logs are read in short steps. However many are read at once, others have their turn after each step. */
import type { Clock } from './clock.ts';

type Turns = Pick<Clock, 'soon'>;

/** Characters of one step. To carry out an event costs as much as so many, however short it is. */
const STEP = 64 * 1024;
const EVENT = 400;

/** One turn of the event loop: what all readers together have read in it, and who goes on in a later one. */
interface Turn {
  size: number;
  isOn: boolean;
  /** Characters of all logs that are being read. */
  held: number;
  readonly waiting: (() => void)[];
}

const turns = new WeakMap<Turns, Turn>();

const lengthOf = (line: string | object): number => (typeof line === 'string' ? line.length : 0);

function begin(turn: Turn, clock: Turns): void {
  if (turn.isOn) return;
  turn.isOn = true;
  clock.soon(() => {
    turn.isOn = false;
    turn.size = 0;
    turn.waiting.shift()?.();
    if (turn.waiting.length > 0) begin(turn, clock);
  });
}

/** Hands over each line of a log, or each event, in its turn. */
export async function inSteps<Line extends string | object>(
  lines: readonly Line[],
  clock: Turns,
  take: (line: Line, i: number) => void,
): Promise<void> {
  const turn = turns.get(clock) ?? { size: 0, isOn: false, held: 0, waiting: [] };
  turns.set(clock, turn);
  const held = lines.reduce((sum, line) => sum + lengthOf(line), 0);
  turn.held += held;
  try {
    for (const [i, line] of lines.entries()) {
      begin(turn, clock);
      if (turn.size >= STEP) await new Promise<void>((goOn) => turn.waiting.push(goOn));
      take(line, i);
      turn.size += lengthOf(line) + EVENT;
    }
  } finally {
    turn.held -= held;
  }
}

/** Characters of all logs that are being read in steps. */
export const heldInSteps = (clock: Turns): number => turns.get(clock)?.held ?? 0;
