/**
 * The command handler of a room or a class: it decides a command, commits its events, answers the caller and updates the
 * views. The caller is answered after the events are durable, and never twice for the same command.
 */
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Clock } from './clock.ts';
import type { HostMetrics } from './deps.ts';
import type { CommitWriter, GroupCommit } from './group-commit.ts';
import type { LogBudget, BudgetPayer } from './log-budget.ts';
import type { Append } from './store.ts';

/** Called with null once the command is durable, or with the refusal. */
export type OnCommit = (refusal: Refused | null) => void;

/** The owner of the streams. They change together, and are committed together. */
export interface StreamOwner {
  /** Characters that were added to the streams since they were taken last. */
  readonly gathered: number;
  readonly take: () => readonly Append[];
  /** Marks the appends just committed as durable. Run the returned function after all callers have their answers. */
  readonly publish: () => () => void;
  /** Somebody else has written to a stream: this copy is out of date. */
  readonly outdated: () => void;
}

interface Waiting {
  readonly answer: OnCommit;
  readonly since: number;
}

export interface StreamWriterDeps {
  readonly commit: GroupCommit;
  readonly clock: Clock;
  readonly metrics: Pick<HostMetrics, 'publish'>;
}

export class StreamWriter implements CommitWriter {
  readonly #owner: StreamOwner;
  readonly #deps: StreamWriterDeps;
  readonly #budget: LogBudget;
  /** Ids of all executed and pending commands. */
  readonly #done: Set<string>;
  #waiting: Waiting[] = [];
  #committing: Waiting[] = [];
  #closed = false;
  #outdated = false;

  constructor(owner: StreamOwner, deps: StreamWriterDeps, budget: LogBudget, done: Iterable<string>) {
    this.#owner = owner;
    this.#deps = deps;
    this.#budget = budget;
    this.#done = new Set(done);
  }

  get stalled(): boolean {
    return this.#closed || this.#deps.commit.stalled;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** The total size of all streams, in characters. */
  get size(): number {
    return this.#budget.size;
  }

  get full(): boolean {
    return this.#budget.isFull(this.#owner.gathered);
  }

  get refusal(): Refused {
    return refused(this.#closed ? 'moved' : 'store-down');
  }

  /**
   * Executes a command once, however often it is sent. A command without an id runs each time. `decide` adds events to
   * the streams and returns true, or returns a refusal. If it returns false, nothing has changed and the id is not
   * kept. `payer` is charged for the added events. Null skips the size check, for commands that end something already
   * paid for.
   */
  run(id: string | null, payer: BudgetPayer | null, decide: () => boolean | Refused, answer: OnCommit): void {
    if (this.answerAtOnce(id, payer, answer)) return;
    const before = this.#owner.gathered;
    const decided = decide();
    this.pay(payer, this.#owner.gathered - before);
    if (typeof decided === 'object') {
      answer(decided);
      return;
    }
    if (decided && id !== null) this.#done.add(id);
    this.wait(answer);
  }

  /** Answers at once and returns true for a duplicate command, a stalled writer, or a payer without budget. */
  answerAtOnce(id: string | null, payer: BudgetPayer | null, answer: OnCommit): boolean {
    if (this.stalled) answer(this.refusal);
    else if (id !== null && this.#done.has(id)) this.wait(answer);
    else {
      const refusal = payer === null ? null : this.#budget.refusal(payer, this.#owner.gathered);
      if (refusal !== null) answer(refusal);
      return refusal !== null;
    }
    return true;
  }

  /** Charges the payer for `size` characters, in this log or in logs that follow it. */
  pay(payer: BudgetPayer | null, size: number): void {
    if (payer !== null) this.#budget.pay(payer, size);
  }

  /** Frees the ids of commands that are too old to be sent again. */
  forget(ids: Iterable<string>): void {
    for (const id of ids) this.#done.delete(id);
  }

  /** Answers once all events decided so far are durable. */
  wait(answer: OnCommit): void {
    if (this.#outdated) {
      answer(refused('moved'));
      return;
    }
    this.#waiting.push({ answer, since: this.#deps.clock.now() });
    this.changed();
  }

  /** Resolves once all events decided so far are durable or lost. */
  settled(): Promise<void> {
    return new Promise((resolve) => {
      this.wait(() => {
        resolve();
      });
    });
  }

  changed(): void {
    if (!this.#outdated) this.#deps.commit.add(this);
  }

  /** Stops accepting commands. Events that are already decided are still committed. */
  close(): void {
    this.#closed = true;
  }

  readonly take = (): readonly Append[] => {
    if (this.#outdated) return [];
    this.#committing = this.#waiting;
    this.#waiting = [];
    this.#budget.grow(this.#owner.gathered);
    return this.#owner.take();
  };

  readonly kept = (): void => {
    if (this.#outdated) return;
    const tellOthers = this.#owner.publish();
    const { clock, metrics } = this.#deps;
    const now = clock.now();
    // Removes callers one by one. If one answer throws, the others stay in the queue.
    for (let one = this.#committing.shift(); one !== undefined; one = this.#committing.shift()) {
      one.answer(null);
      metrics.publish.observe((now - one.since) / 1000);
    }
    tellOthers();
  };

  /** Another writer has appended first. All later decisions depend on lost lines, so nothing more is written. */
  readonly stale = (): void => {
    this.#outdated = true;
    for (const { answer } of [...this.#committing.splice(0), ...this.#waiting.splice(0)]) answer(refused('moved'));
    this.#owner.outdated();
  };
}
