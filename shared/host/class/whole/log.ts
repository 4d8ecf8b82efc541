/** The log of a whole class: its state, the commands that append to it, and whose budget each command is charged to. */
import { lateMissEvent, withMisses } from '#shared/class/meetings/participation/misses.ts';
import type { Activity } from '#shared/class/base/activities.ts';
import type {
  ClassCommand,
  ClassEvent,
  ClassState,
  InternalClassCommand,
  ClassDecision,
} from '#shared/class/whole/types.ts';
import type { StudentCommand } from '#shared/class/meetings/types.ts';
import { refused, type Refused, type WireRefusal } from '#shared/wire/refusal.ts';
import { EventStream, type StreamLength } from '../../base/event-stream.ts';
import { LogBudget, type BudgetPayer } from '../../base/log-budget.ts';
import type { Append } from '../../base/store.ts';
import { classStream } from '../../base/stream-names.ts';
import { StreamWriter, type OnCommit, type StreamOwner } from '../../base/stream-writer.ts';
import { ClassArchive } from './archive.ts';
import type { ConnectionHistory } from '../base/connection-history.ts';
import type { ClassDeps } from '../base/deps.ts';
import type { StoredLog } from './snapshots.ts';
import { timeSince } from '#shared/class/meetings/sittings.ts';
import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
import { evolveClass } from '#shared/class/whole/class.ts';
import type { ClassLog } from '../base/log.ts';

interface Listeners {
  readonly history: () => ConnectionHistory;
  readonly decide: (command: InternalClassCommand) => ClassDecision;
  /** Called after a change has become durable. */
  readonly changed: (before: ClassState) => void;
  /** Another writer has appended to the log. */
  readonly outdated: () => void;
}

/** The host may also refuse a command, for a reason that lies outside the class's log. */
export type HostClassDecision = ClassDecision | { readonly ok: false; readonly code: WireRefusal };

type Asked = ClassCommand | InternalClassCommand | StudentCommand;

/** These commands are free: each ends, once, something that was already paid for. They work even if the log is full. */
const ENDS: ReadonlySet<string> = new Set<Asked['type']>([
  'close',
  'remove',
  'dismiss',
  'deleted',
  'homework-restarted',
  'leave',
  'enrol',
  'next-mission',
  'score',
  'mark',
  'erase',
  'legacy-graded',
]);

/** A full class must still let its people in, and let its instructor give marks and make space. These commands have only a rate limit. */
const ESSENTIAL: ReadonlySet<string> = new Set<Asked['type']>([
  'relink',
  'add-link',
  'remove-link',
  'change-passphrase',
  'colleague-set',
  'return',
  'went-home',
  'next-meeting',
  'hold-meeting',
  'remove-meeting',
  'drop-assignment',
  'drop-draft',
  'drop-lesson',
  'keep',
  'visited',
  'set-joining',
  'joining-set',
  'deletion-declined',
  'grade-by',
  'count-column',
  'count-activity',
  'add-upload',
  'set-upload',
  'correct-key',
  'release-keys',
  'excused',
]);

/** Shares of the log that students cannot use up: one for the instructor, one for recording game starts. */
const KEPT_FOR_TEACHING = { instructor: 1 / 4, play: 1 / 16 };

/** Null if the command is free. */
export function payerOf({ type }: { readonly type: string }, payer: BudgetPayer): BudgetPayer | null {
  return ENDS.has(type) ? null : { ...payer, isEssential: ESSENTIAL.has(type) };
}

export class WholeLog implements ClassLog<ClassState, ClassEvent, InternalClassCommand>, StreamOwner {
  readonly code: string;
  readonly writer: StreamWriter;
  readonly archive: ClassArchive;
  readonly outdated: () => void;
  readonly decide: Listeners['decide'];
  readonly #changed: Listeners['changed'];
  /** Each student's last vote that arrived after its round closed. It is kept, because the activity may have another round. */
  readonly #lateVotes = new Map<string, Activity>();
  readonly #history: Listeners['history'];
  readonly #deps: Pick<ClassDeps, 'wallTime'>;
  readonly #stream: EventStream<ClassState, ClassEvent>;
  readonly #budget: LogBudget;
  #committing: readonly Append[] = [];

  constructor(code: string, deps: ClassDeps, stored: StoredLog, listeners: Listeners) {
    const { state, length, commands } = stored;
    const { classLog: most, students: capacity } = deps.limits;
    const people = (): ClassState['present'] => this.decided.present;
    this.code = code;
    this.outdated = listeners.outdated;
    this.#changed = listeners.changed;
    this.#history = listeners.history;
    this.decide = listeners.decide;
    this.#deps = deps;
    const evolve = (now: ClassState, event: ClassEvent): ClassState => evolveClass(deps.protocols, now, event);
    this.#stream = new EventStream({ name: classStream(code), state, length, evolve, show: (now) => now });
    this.archive = new ClassArchive(this, deps, stored);
    this.#budget = new LogBudget(deps, { most, size: this.archive.size, people, capacity, kept: KEPT_FOR_TEACHING });
    this.writer = new StreamWriter(this, deps, this.#budget, commands);
  }

  get state(): ClassState {
    return this.#stream.durable;
  }

  get decided(): ClassState {
    return this.#stream.pending;
  }

  get held(): StreamLength {
    return this.#stream.held;
  }

  get gathered(): number {
    return this.#stream.gathered;
  }

  take(): readonly Append[] {
    this.#committing = this.#stream.take();
    return this.#committing;
  }

  publish(): () => void {
    const before = this.state;
    this.#stream.publish();
    for (const append of this.#committing) this.archive.add(append);
    return () => {
      const { state } = this;
      if (state !== before) this.#changed(before);
      const hasEnded = state.agenda.at !== before.agenda.at && currentTraits(state.agenda).isWrapUp;
      const isPause =
        hasEnded || state.sitting > before.sitting || state.assignments.length > before.assignments.length;
      if (!this.writer.closed) void this.archive.save(isPause ? 'pause' : 'busy');
    };
  }

  trim(change: (state: ClassState) => ClassState): void {
    this.#stream.replace(change);
  }

  shrunk(forgotten: readonly string[]): void {
    this.#budget.restart(this.archive.size);
    this.writer.forget(forgotten);
  }

  runInternal(command: InternalClassCommand, answer: OnCommit = () => undefined): void {
    // Many people cause these commands, and some are not in the class yet. All commands of one type share a budget.
    const payer = payerOf(command, { who: command.type });
    this.run(null, payer, () => this.decide(command), answer);
  }

  record(command: InternalClassCommand): Promise<Refused | null> {
    return new Promise((resolve) => {
      this.runInternal(command, resolve);
    });
  }

  run(id: string | null, payer: BudgetPayer | null, decide: () => HostClassDecision, answer: OnCommit): void {
    const carryOut = (): boolean | Refused => {
      const decision = decide();
      if (!decision.ok) return refused(decision.code, 'params' in decision ? decision.params : {});
      const before = this.decided;
      for (const event of decision.events) this.#add(before, event);
      if (id !== null && decision.events.length > 0) this.#stream.note(id);
      return decision.events.length > 0;
    };
    this.writer.run(id, payer, carryOut, answer);
  }

  append(payer: BudgetPayer | null, events: () => readonly ClassEvent[]): void {
    const decide = (): HostClassDecision => ({ ok: true, events: events() });
    this.run(null, payer, decide, () => undefined);
  }

  /** Records an answer that came too late to count, so that its student isn't reported as idle. */
  noteLate(student: string, answer: StudentCommand): void {
    if (answer.type === 'vote') this.#lateVotes.set(student, `vote ${answer.discussion}`);
    const event = lateMissEvent(this.decided, student, answer);
    if (event !== null) this.append({ who: student }, () => [event]);
  }

  /** Adds connection history to missed activities here, because the many commands that close one don't know who was connected. */
  #add(before: ClassState, event: ClassEvent): void {
    const history = this.#history();
    if (event.type === 'arrived') history.arrived(event.student);
    const missOf = (student: string, since: number, activity: Activity) => {
      const miss = history.missOf(student, timeSince(before, since, this.#deps.wallTime()));
      return miss && this.#lateVotes.get(student) === activity ? ({ ...miss, late: true } as const) : miss;
    };
    this.#stream.add(event.type === 'participated' ? withMisses(before, event, missOf) : event);
  }
}
