/** How a subject uses the log of its class. */
import type { BudgetPayer } from '../../base/log-budget.ts';
import type { StreamWriter, OnCommit } from '../../base/stream-writer.ts';
import type { Refused } from '#shared/wire/refusal.ts';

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
  /** What a command would log now. Nothing is logged. */
  readonly decide: (
    command: Command,
  ) => { readonly ok: true; readonly events: readonly unknown[] } | { readonly ok: false };
  /** Runs a command that the class issues itself, or that results from a request with a token or passphrase. */
  readonly runInternal: (command: Command, answer?: OnCommit) => void;
  /** Resolves once the command is durable or refused. */
  readonly record: (command: Command) => Promise<Refused | null>;
  /** Adds events that nobody waits for. */
  readonly append: (payer: BudgetPayer | null, events: () => readonly Event[]) => void;
}
