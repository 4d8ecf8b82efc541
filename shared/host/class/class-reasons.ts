/** The reasons that students write with their second votes. They are stored like names, so that they can be erased. */
import type { Discussion } from '../../class/meetings/discussion/discussion.ts';
import type { Student } from '../../class/base/people.ts';
import {
  REASON_LIMITS,
  type ListedReason,
  type ReasonLine,
  type StoredReason,
} from '../../class/meetings/discussion/reason.ts';
import type { DashboardDiscussion, StudentDiscussion } from '../../class/meetings/discussion/discussion-views.ts';
import {
  discussionWithReasons,
  isReasonKept,
  isSameLine,
  listReasons,
  optionOf,
  shownReasons,
} from '../../class/meetings/discussion/reason-views.ts';
import { refused, type Refused } from '../../wire/refusal.ts';
import { oneAtATime } from '../base/one-at-a-time.ts';
import { reasonsStream } from '../base/stream-names.ts';
import { takeTokens, type TokenBucket } from '../base/token-bucket.ts';
import type { ClassLog } from './class-log.ts';
import type { ClassPresence } from './class-presence.ts';
import type { ClassDeps } from './deps.ts';
import { isStudent } from '../../class/people/students.ts';
import { grouped } from '../../class/base/collections.ts';
import type { NameOf } from '../../class/people/records/records.ts';
import type { PastVote } from '../../wire/meeting-view.ts';

/** How often a student may change their reasons. A class's writes are queued, so a flood would hold up the others. */
const PACE = { atOnce: 10, everySeconds: 2 };

/** Reasons aren't in the log, so they need a limit of their own, in characters. It is enough for a year in the largest class. */
const MAX_CHARACTERS = 16_000_000;
/** What a row takes besides its text. */
const ROW_CHARACTERS = 100;

const sizeOf = (reason?: StoredReason | null): number => (reason ? reason.text.length + ROW_CHARACTERS : 0);

const keyOf = (discussion: number, student: Student): string => `${discussion} ${student}`;

/** Rows that are damaged beyond repair are erased, because they can't be traced to a student who asks to be deleted. */
export async function readReasons({ store }: ClassDeps, code: string): Promise<readonly StoredReason[]> {
  const stream = reasonsStream(code);
  const rows = await store.names(stream);
  if ((await store.damagedNames?.(stream))?.size) await store.setNames(stream, rows);
  return [...rows.values()].map((row) => JSON.parse(row) as StoredReason);
}

export class ClassReasons {
  readonly #log: ClassLog;
  readonly #presence: ClassPresence;
  readonly #deps: ClassDeps;
  readonly #stream: string;
  /** The rows as they are in the store. */
  #stored: Map<string, StoredReason>;
  readonly #paces = new Map<Student, TokenBucket>();
  readonly #inTurn = oneAtATime();
  /** Differs whenever a reason may have changed, even across a restart. */
  #changes: number;
  #size: number;

  constructor(log: ClassLog, presence: ClassPresence, deps: ClassDeps, stored: readonly StoredReason[]) {
    this.#log = log;
    this.#presence = presence;
    this.#deps = deps;
    this.#stream = reasonsStream(log.code);
    this.#stored = new Map(stored.map((one) => [keyOf(one.discussion, one.student), one]));
    this.#changes = deps.wallTime();
    this.#size = stored.reduce((sum, one) => sum + sizeOf(one), 0);
    // The server may have stopped between logging a deletion and erasing the reasons.
    this.reconcile();
  }

  fieldFor(student: Student): Pick<StudentDiscussion, 'reason'> {
    const open = discussionWithReasons(this.#log.state);
    return open === null ? {} : { reason: this.#stored.get(keyOf(open.number, student))?.text ?? '' };
  }

  /** The projector gets the dashboard's view, so this has only the lines that the instructor has picked. */
  get dashboardField(): Pick<DashboardDiscussion, 'reasons'> {
    const open = discussionWithReasons(this.#log.state);
    return open === null ? {} : { reasons: { changes: this.#changes, shown: shownReasons(open, this.#on(open)) } };
  }

  /** Null unless the open question takes reasons. */
  list(): readonly ListedReason[] | null {
    const open = discussionWithReasons(this.#log.state);
    return open && listReasons(open, this.#on(open));
  }

  /** Gives each vote the reasons of the students whom the reader `sees`, in the order of writing. */
  addTo(votes: readonly PastVote[], sees: (student: Student) => boolean, nameOf: NameOf): readonly PastVote[] {
    const { state } = this.#log;
    const byVote = grouped([...this.#stored.values()], ({ discussion }) => [discussion]);
    return votes.map((vote) => {
      const reasons = (byVote.get(vote.number) ?? [])
        .filter((one) => isReasonKept(state, one) && sees(one.student))
        .sort((a, b) => a.at - b.at)
        .map((one) => ({
          student: one.student,
          name: nameOf(one.student),
          option: optionOf(state, one),
          text: one.text,
        }));
      return reasons.length === 0 ? vote : { ...vote, reasons };
    });
  }

  /** Replaces the student's reason. An empty `text` withdraws it, also from the projector, and is allowed at any time. */
  async write(student: Student, discussion: number, text: string): Promise<Refused | null> {
    const { state } = this.#log;
    const key = keyOf(discussion, student);
    const open = discussionWithReasons(state);
    const option = open?.second.get(student);
    // A page repeats a request whose answer was lost.
    if (text !== '' && (open?.number !== discussion || open.stage !== 'second-vote'))
      return this.#stored.get(key)?.text === text ? null : refused('reasons-closed');
    if (text !== '' && option === undefined) return refused('not-voted');
    if (!this.#keepsPace(student)) return refused('too-fast', { seconds: PACE.everySeconds });
    return this.#change(async () => {
      const before = this.#stored.get(key);
      if (text === (before?.text ?? '')) return null;
      if (text !== '' && this.#size >= MAX_CHARACTERS) return refused('reasons-closed');
      const reason = { discussion, student, at: this.#deps.wallTime(), ...before, text, ...(option && { option }) };
      await this.#store(key, text === '' ? null : reason);
      return null;
    });
  }

  /** Projects the line, if it is still what the student says. Null takes their line off the projector. */
  show(student: Student, discussion: number, line: ReasonLine | null): Promise<Refused | null> {
    return this.#change(async () => {
      const open = discussionWithReasons(this.#log.state);
      if (open?.number !== discussion) return refused('reasons-closed');
      const key = keyOf(discussion, student);
      const reason = this.#stored.get(key);
      if (line === null) {
        if (reason?.shown !== undefined) await this.#store(key, { ...reason, shown: undefined });
        return null;
      }
      const current = { option: open.second.get(student) ?? '', text: reason?.text ?? '' };
      if (reason === undefined || !isSameLine(current, line)) return refused('reason-changed');
      const others = this.#on(open).filter((one) => one !== reason && one.shown !== undefined);
      if (others.length >= REASON_LIMITS.shown) return refused('too-many-reasons', { most: REASON_LIMITS.shown });
      await this.#store(key, { ...reason, shown: current });
      return null;
    });
  }

  async forget(student: Student): Promise<void> {
    await this.#rewrite((reason) => (reason.student === student ? null : reason));
  }

  /** Erases deleted students' reasons, and gives those of past sittings their last votes. After a failure, the next call tries again. */
  reconcile(): void {
    const { state } = this.#log;
    const withVote = (reason: StoredReason): StoredReason => {
      const option = optionOf(state, reason);
      const isFinal = state.discussions[reason.discussion - 1]?.meeting !== state.meeting;
      return isFinal && option !== reason.option ? { ...reason, option } : reason;
    };
    this.#rewrite((reason) => (isReasonKept(this.#log.state, reason) ? withVote(reason) : null)).catch(
      (error: unknown) => {
        this.#deps.log.error({ error, class: this.#log.code }, 'failed to update the stored reasons');
      },
    );
  }

  /** Resolves once the pending writes are done. A closed class makes no more, so none can outlive its deletion. */
  settled(): Promise<void> {
    return this.#inTurn(() => Promise.resolve());
  }

  #on({ number, second }: Discussion): readonly StoredReason[] {
    const { state } = this.#log;
    return [...second.keys()]
      .filter((student) => isStudent(state, student))
      .flatMap((student) => this.#stored.get(keyOf(number, student)) ?? []);
  }

  #keepsPace(student: Student): boolean {
    const now = this.#deps.clock.now();
    const bucket = this.#paces.get(student) ?? { tokens: PACE.atOnce, at: now, refusedInARow: 0 };
    this.#paces.set(student, bucket);
    return takeTokens(bucket, 1, now, 1 / PACE.everySeconds, PACE.atOnce);
  }

  #change(work: () => Promise<Refused | null>): Promise<Refused | null> {
    return this.#inTurn(() => (this.#log.writer.closed ? Promise.resolve(refused('moved')) : work()));
  }

  async #store(key: string, reason: StoredReason | null): Promise<void> {
    const { store } = this.#deps;
    const before = this.#stored.get(key);
    if (reason === null) {
      await store.forgetName(this.#stream, key);
      this.#stored.delete(key);
    } else {
      await store.setName(this.#stream, key, JSON.stringify(reason));
      this.#stored.set(key, reason);
    }
    this.#size += sizeOf(reason) - sizeOf(before);
    this.#changed();
  }

  /** Changes any number of reasons in one write. Null erases one. */
  #rewrite(edit: (reason: StoredReason) => StoredReason | null): Promise<Refused | null> {
    return this.#change(async () => {
      const edited = [...this.#stored].map(([key, reason]) => [key, edit(reason)] as const);
      if (edited.every(([key, reason]) => reason === this.#stored.get(key))) return null;
      const kept = edited.flatMap(([key, reason]) => (reason === null ? [] : [[key, reason] as const]));
      const rows = new Map(kept.map(([key, reason]) => [key, JSON.stringify(reason)]));
      await this.#deps.store.setNames(this.#stream, rows);
      this.#stored = new Map(kept);
      this.#size = kept.reduce((sum, [, reason]) => sum + sizeOf(reason), 0);
      this.#changed();
      return null;
    });
  }

  #changed(): void {
    this.#changes += 1;
    this.#presence.changed();
  }
}
