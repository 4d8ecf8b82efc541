/**
 * The command handler of a room or a class: decide, make it durable, answer, show. Whoever asks is answered after the
 * store has kept what the command brought about, and never twice for the same command.
 */
import { refused, type Refused } from '../../wire/refusal.ts';
import type { Clock } from './clock.ts';
import type { HostMetrics } from './deps.ts';
import type { CommitWriter, GroupCommit } from './group-commit.ts';
import type { LogBudget, Payer } from './log-budget.ts';
import type { Append } from './store.ts';

/** Told once what was asked is durable, or why it is not done. */
export type Answer = (refusal: Refused | null) => void;

/** Who owns the streams. They change together, and are committed together. */
export interface StreamOwner {
  /** Characters that were added to the streams since they were taken last. */
  readonly gathered: number;
  readonly take: () => readonly Append[];
  /**
   * What was taken is durable. It returns what is left to do once everyone who asked has been answered: an answer includes
   * what the command brought about.
   */
  readonly publish: () => () => void;
  /** Somebody else has written to a stream: this copy is out of date. */
  readonly outdated: () => void;
}

interface Waiting {
  readonly answer: Answer;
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
  /** Ids of all commands that were ever carried out, or are about to be. */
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

  /** Nothing can be asked at the moment. */
  get stalled(): boolean {
    return this.#closed || this.#deps.commit.stalled;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Characters of all streams. */
  get size(): number {
    return this.#budget.size;
  }

  /** The streams have all that they may have. */
  get full(): boolean {
    return this.#budget.isFull(this.#owner.gathered);
  }

  /** Why nothing can be asked at the moment. */
  get refusal(): Refused {
    return refused(this.#closed ? 'moved' : 'store-down');
  }

  /**
   * Carries a command out once, however often it comes. `decide` adds events to the streams and returns true, or returns
   * why not. Where it returns false nothing has changed, and the id is not kept. Without an id it is carried out each time.
   * `payer` pays for what is added. Null: it is never refused for its size, because it ends what was paid for.
   */
  run(id: string | null, payer: Payer | null, decide: () => boolean | Refused, answer: Answer): void {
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

  /**
   * True where the command was carried out before, nothing can be asked now, or this payer can add nothing. Then there is
   * nothing left to decide.
   */
  answerAtOnce(id: string | null, payer: Payer | null, answer: Answer): boolean {
    if (this.stalled) answer(this.refusal);
    else if (id !== null && this.#done.has(id)) this.wait(answer);
    else {
      const refusal = payer === null ? null : this.#budget.refusal(payer, this.#owner.gathered);
      if (refusal !== null) answer(refusal);
      return refusal !== null;
    }
    return true;
  }

  /** For so many characters, here or in other logs that follow this one. */
  pay(payer: Payer | null, size: number): void {
    if (payer !== null) this.#budget.pay(payer, size);
  }

  /** Answers once all that is decided by now is durable. */
  wait(answer: Answer): void {
    if (this.#outdated) {
      answer(refused('moved'));
      return;
    }
    this.#waiting.push({ answer, since: this.#deps.clock.now() });
    this.changed();
  }

  /** Resolves once all that is decided by now is durable, or is lost. */
  settled(): Promise<void> {
    return new Promise((resolve) => {
      this.wait(() => {
        resolve();
      });
    });
  }

  /** There is something to commit. */
  changed(): void {
    if (!this.#outdated) this.#deps.commit.add(this);
  }

  /** Nothing can be asked any more. What is decided by now is still committed. */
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
    // One by one: if somebody cannot be answered, the others still wait for an answer.
    for (let one = this.#committing.shift(); one !== undefined; one = this.#committing.shift()) {
      one.answer(null);
      metrics.publish.observe((now - one.since) / 1000);
    }
    tellOthers();
  };

  /** Somebody else has written there. Whatever was decided since rests on lines that are lost: nothing more is written. */
  readonly stale = (): void => {
    this.#outdated = true;
    for (const { answer } of [...this.#committing.splice(0), ...this.#waiting.splice(0)]) answer(refused('moved'));
    this.#owner.outdated();
  };
}
