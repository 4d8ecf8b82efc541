/** A program breaks down when it exits, hangs or writes an invalid line. That ends one game, but not the check. */

/** One input line for the program. After each start or restart, a node's first input has the type `init`. */
export interface Input {
  readonly type: string;
}

/** The program under test. It runs as one process for each node, and nodes count from 0, which is the default. */
export interface TestedProgram<I = Input, O = object> {
  /** After a `Breakdown`, each node's next input is `init`, and goes to a new process. Any other error ends the check. */
  ask(input: I, node?: number): Promise<O>;
  /** Kills the node's process. Its next input is `init`, and goes to a new one. */
  restart(node?: number): Promise<void>;
}

/** Sees each input of one game in turn. */
export interface Observer<I> {
  /** What sets this input apart from others of its type, such as "repeated" or "restarted". Use a few broad classes. */
  traitsOf(input: I, node: number): readonly string[];
}

/** After this many breakdowns in one situation, the program is assumed to break down there, and isn't asked again. */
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

  /** A key that is equal for breakdowns that seem to come from one bug, whatever the game's numbers, ids and expected values. */
  get signature(): string {
    const general = this.reason.replace(/ to be .*/, '').replaceAll(/0x[\da-f]+|\d+|['"][A-Z]['"]/g, '0');
    return `${this.input.type === 'init'} ${general}`;
  }
}

/**
 * The last answer is well formed, but impossible in this game, as with a value that the program can't have known. Its
 * message has no heading, because the input line and the answer are quoted before it.
 */
export class InvalidAnswer extends Breakdown {}

/**
 * One bug can end hundreds of games, and each costs a new process or a wait for an answer. So this learns in which
 * situations the program breaks down, and ends later games there without asking it. It counts instead of measuring
 * time, so that scores don't depend on the machine.
 */
export class BreakdownPredictor {
  readonly #survived = new Set<string>();
  readonly #fatal = new Map<string, Breakdown[]>();

  /** Wraps the program for one game, failing at once on inputs known to break it. An essential game sends every input anyway. */
  sparing<I extends Input, O>(
    subject: TestedProgram<I, O>,
    observer: Observer<I>,
    isEssential = false,
  ): TestedProgram<I, O> {
    return {
      restart: (node) => subject.restart(node),
      ask: async (input, node = 0) => {
        const traits = observer.traitsOf(input, node);
        // All of the traits together, and then each one alone.
        const situations = [...new Set([traits.join(), ...traits])].map((trait) => `${input.type}: ${trait}`);
        // A single trait predicts a breakdown only if the program has never survived an input with it.
        const suspect = situations.filter((one, i) => i === 0 || !this.#survived.has(one));
        const expected = suspect.map((one) => this.#fatal.get(one)?.[REPEATS - 1]).find(Boolean);
        if (expected !== undefined && !isEssential) throw expected;
        try {
          const output = await subject.ask(input, node);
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
