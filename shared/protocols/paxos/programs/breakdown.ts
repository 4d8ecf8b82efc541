/** A program breaks down when it exits, hangs or writes an invalid line. That ends one game, but not the check. */
import type { Input, Output } from './lines.ts';

/** The program under test. */
export interface Subject {
  /** After a `Breakdown`, the next input is `init`, and goes to a new process. Any other error ends the check. */
  ask(input: Input): Promise<Output>;
  /** Kills its process and starts a new one. The next input is `init`. */
  restart(): Promise<void>;
}

/** After this many breakdowns in one situation, the program is spared it. */
const REPEATS = 3;

/** The message is ready to print, and its first line is a heading. */
export class Breakdown extends Error {
  readonly input: Input;
  /** One line that tells this bug from others, such as the exception's message. */
  readonly reason: string;

  constructor(message: string, input: Input, reason = message) {
    super(message);
    this.input = input;
    this.reason = reason;
  }

  /** The same for breakdowns that seem to come from one bug, whatever the game's numbers and the expected values. */
  get signature(): string {
    return `${this.input.type === 'init'} ${this.reason.replace(/ to be .*/, '').replaceAll(/0x[\da-f]+|\d+/g, '0')}`;
  }
}

/** The program has sent a value that it can't have known. The referee has no rule for that. */
export class ForeignValue extends Breakdown {}

/**
 * One bug can end hundreds of games, and each costs a new process or a wait for an answer. So this learns in which
 * situations the program breaks down, and ends later games there without asking it. It counts instead of measuring
 * time, so that scores don't depend on the machine.
 */
export class Hazards {
  readonly #survived = new Set<string>();
  readonly #fatal = new Map<string, Breakdown[]>();

  /** The program for one game. */
  sparing(subject: Subject): Subject {
    const situationsOf = observer();
    return {
      restart: () => subject.restart(),
      ask: async (input) => {
        const situations = situationsOf(input);
        // A broad situation counts only if the program has never got through it.
        const suspect = situations.filter((one, i) => i === 0 || !this.#survived.has(one));
        const expected = suspect.map((one) => this.#fatal.get(one)?.[REPEATS - 1]).find(Boolean);
        if (expected !== undefined) throw expected;
        try {
          const output = await subject.ask(input);
          for (const one of situations) this.#survived.add(one);
          return output;
        } catch (error) {
          if (!(error instanceof Breakdown)) throw error;
          for (const one of situations) this.#fatal.set(one, [...(this.#fatal.get(one) ?? []), error]);
          throw error;
        }
      },
    };
  }
}

/** Describes each input of a game in turn: first by all of its traits together, and then by each one alone. */
function observer(): (input: Input) => readonly string[] {
  const seen = new Set<string>();
  let [lives, armies, highest] = [0, 0, 0];
  return (input) => {
    if (input.type === 'init') [lives, armies] = [lives + 1, input.acceptors.length];
    const { n = highest, from = '' } = 'n' in input ? input : {};
    const message = `${input.type} ${from} ${n}`;
    const traits = [
      armies === 3 ? 'three acceptors' : armies % 2 === 0 ? 'an even number' : 'an odd number',
      lives > 1 ? 'restarted' : 'first life',
      seen.has(message) ? 'repeated' : 'new',
      n < highest ? 'late' : n > highest ? 'higher' : 'current',
      input.type === 'promise' && input.accepted !== null ? 'a report' : 'no report',
    ];
    seen.add(message);
    highest = Math.max(highest, n);
    return [traits.join(), ...traits].map((trait) => `${input.type}: ${trait}`);
  };
}
