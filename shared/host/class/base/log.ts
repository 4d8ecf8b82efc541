/** How a subject uses the log of its class. */
import type { Decision } from '#shared/class/base/decision.ts';
import type { BudgetPayer } from '../../base/log-budget.ts';
import type { StreamWriter, OnCommit } from '../../base/stream-writer.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import type { Scope } from '#shared/class/base/activities.ts';

/**
 * A class has one log, `WholeLog`, and every subject is given that same object. A subject's own type for it, such as `PeopleLog`,
 * shows only the fields, events and commands of that subject and those below it.
 */
export interface ClassLog<State, Event = never, Command = never> {
  readonly code: string;
  /** The durable state. */
  readonly state: State;
  /** The decided state, which may not be durable yet. */
  readonly decided: State;
  readonly writer: StreamWriter;
  readonly archive: Shelves<State>;
  /** What a command would log now. Nothing is logged. */
  readonly decide: (command: Command) => Decision<unknown>;
  /** Runs a command that the class issues itself, or that results from a request with a token or passphrase. */
  readonly runInternal: (command: Command, answer?: OnCommit) => void;
  /** Resolves once the command is durable or refused. */
  readonly record: (command: Command) => Promise<Refused | null>;
  /** Adds events that nobody waits for. */
  readonly append: (payer: BudgetPayer | null, events: () => readonly Event[]) => void;
}

/** The finished work that has been moved out of the state. */
export interface Shelves<State> {
  /** The durable state, with the shelved work of this scope loaded. With `who`, only that person's work is needed. */
  readonly recall: (scope: Scope, who?: string) => Promise<State>;
  /** The state with all the work on these homeworks, or in every sitting of these meetings. */
  readonly recallAll: (...wanted: readonly Scope[]) => Promise<State>;
  /** Shelves finished work and takes a snapshot, if that is worth it. Never rejects: the class would only open more slowly. */
  readonly save: (when: 'busy' | 'pause') => Promise<void>;
}
