/** Tracks the subscribers of a class, and how long everybody else has been away. */
import type { Student, TeacherId } from '#shared/class/base/people.ts';
import type { ClassView, StudentOfClass, PresenceInClass } from '#shared/wire/class-view.ts';
import { isSameJson } from '#shared/wire/json-patch.ts';
import type { Clock } from '../../base/clock.ts';
import { Presence, type Subscriber } from '../../base/presence.ts';
import { ConnectionHistory } from './connection-history.ts';

/** A student's pseudonym, or `INSTRUCTOR`, which no student has. */
export type ClassViewerId = Student;
export const INSTRUCTOR: ClassViewerId = 'instructor';

/** `atServer`: the viewer is on the server's own machine. */
export interface ClassViewer {
  readonly who: ClassViewerId;
  /** Which member of the team it is, if `who` is `INSTRUCTOR`. */
  readonly teacher?: TeacherId | undefined;
  /** The hash of the token with which they entered. */
  readonly token: string;
  readonly atServer: boolean;
}

export interface ClassSubscriber extends Subscriber, ClassViewer {
  readonly show: (view: ClassView) => void;
  readonly nudge: () => void;
}

/** A person who is away for this long counts as gone. */
const GONE_MS = 300_000;
/** The minimum interval between view updates, because many students arrive at once. */
const GAP_MS = 80;
/**
 * Every arrival changes `waiting` in every student's view. Views that bring nothing else go out at no more than one in this
 * many milliseconds on average, so a class of 40 has its count within two seconds, and one of 400 within twenty.
 */
const COUNT_MS = 50;
/** Reports are frequent, and each one rebuilds the dashboard's list of students, so they wait this long for each open page. */
const REPORT_MS = 2;

/** Building every student's view after each room's game would take time that grows with the square of the class. */
const DEFERRAL = { ms: 2000, forEachTabs: 100 };

/** A subscriber's last view, so that an unchanged view is not sent again. */
interface Sent {
  view: ClassView | null;
}

export class ClassPresence extends Presence<ClassSubscriber, Sent> {
  readonly history: ConnectionHistory;
  readonly #viewFor: (viewer: ClassViewer) => ClassView | null;
  readonly #warned: ((student: Student) => void) | undefined;
  /** How many subscribers each person has, if any. */
  readonly #tabs = new Map<ClassViewerId, number>();
  readonly #leftAt = new Map<Student, number>();
  /** This is in no log. A student who reconnects reports it again. */
  readonly #reports = new Map<Student, Report>();
  /** For each absent person, a timer that fires once they count as gone. Null covers all who never connected. */
  readonly #goneTimers = new Map<ClassViewerId | null, () => void>();
  /** The views of the update under way, which a teacher's dashboard and projector share. */
  readonly #dashboards = new Map<string, ClassView | null>();
  readonly #since: number;
  /** False while the only changes since the last update are reports, which no student sees, or concern only `#concerned`. */
  #concernsEveryone = true;
  readonly #concerned = new Set<ClassViewerId>();
  /** Set while the others wait for their update. */
  #stopDeferring: (() => void) | null = null;
  /** Set while reports wait to be shown. */
  #stopGathering: (() => void) | null = null;
  /** From when a view may again be sent for its count alone. */
  #countsDueAt = -Infinity;
  /** Set while such views are held back. */
  #stopHolding: (() => void) | null = null;
  /** What the update under way does for students. */
  #update: 'those concerned' | 'all but counts' | 'everything' = 'everything';

  /** `viewFor` returns null for a viewer who is no longer in the class. `warned` hears of each new objection on a student's screen. */
  constructor(clock: Clock, viewFor: (viewer: ClassViewer) => ClassView | null, warned?: (student: Student) => void) {
    super(clock, GAP_MS);
    this.history = new ConnectionHistory(clock);
    this.#viewFor = viewFor;
    this.#warned = warned;
    this.#since = clock.now();
    this.#startGoneTimer(null);
  }

  override enter(subscriber: ClassSubscriber): void {
    this.#leftAt.delete(subscriber.who);
    this.#stopGoneTimer(subscriber.who);
    if (!this.#isHere(subscriber.who)) this.history.connected(subscriber.who);
    if (!this.sent.has(subscriber)) this.#tabs.set(subscriber.who, (this.#tabs.get(subscriber.who) ?? 0) + 1);
    super.enter(subscriber);
  }

  override leave(subscriber: ClassSubscriber): boolean {
    const left = super.leave(subscriber);
    if (left && !this.#isHere(subscriber.who)) {
      this.#away(subscriber.who);
    }
    return left;
  }

  /** A student who has not connected since the class was loaded is away since then, or since they joined. `awayFor` is in seconds. */
  whereabouts(student: Student): { readonly is: PresenceInClass; readonly awayFor: number } {
    if (this.#isHere(student)) return { is: 'here', awayFor: 0 };
    const now = this.clock.now();
    const left = this.#leftAt.get(student) ?? Math.max(this.#since, this.history.arrivalOf(student));
    // Rounds to the clock's whole seconds, so all students' counts tick together and one number in a patch updates them all.
    const awayFor = Math.max(0, Math.floor(now / 1000) - Math.ceil(left / 1000));
    return { is: now - left >= GONE_MS ? 'gone' : 'away', awayFor };
  }

  /** The student is here, or was seen to leave so recently that they don't count as gone. */
  wasJustHere(student: Student): boolean {
    const { is } = this.whereabouts(student);
    return is === 'here' || (is === 'away' && this.#leftAt.has(student));
  }

  reportOf(student: Student): Report | undefined {
    return this.#reports.get(student);
  }

  noteReport(student: Student, report: Report): void {
    const warning = report.screen?.warning;
    if (warning && !isSameJson(warning, this.#reports.get(student)?.screen?.warning)) this.#warned?.(student);
    if (Object.keys(report).length > 0) this.#reports.set(student, report);
    else if (!this.#reports.delete(student)) return;
    this.#stopGathering ??= this.clock.after(REPORT_MS * this.tabs, () => {
      this.#stopGathering = null;
      super.changed();
    });
  }

  override changed(): void {
    this.#concernsEveryone = true;
    super.changed();
  }

  /** A change that matters to these students and the dashboard. In a large class, anybody else's view follows a few seconds later. */
  changedFor(students: readonly Student[]): void {
    const wait = DEFERRAL.ms * Math.floor(this.tabs / DEFERRAL.forEachTabs);
    if (wait === 0) return this.changed();
    for (const student of students) this.#concerned.add(student);
    this.#stopDeferring ??= this.clock.after(wait, () => {
      this.#stopDeferring = null;
      this.changed();
    });
    super.changed();
  }

  nudge(student: Student): void {
    for (const { who, nudge } of this.sent.keys()) if (who === student) nudge();
  }

  override close(): void {
    super.close();
    this.#stopGathering?.();
    this.#stopHolding?.();
    this.#stopDeferring?.();
    for (const who of this.#goneTimers.keys()) this.#stopGoneTimer(who);
  }

  protected override nothingSent(): Sent {
    return { view: null };
  }

  protected override removed({ who }: ClassSubscriber): void {
    const tabs = (this.#tabs.get(who) ?? 0) - 1;
    if (tabs > 0) {
      this.#tabs.set(who, tabs);
    } else {
      this.#tabs.delete(who);
      this.history.disconnected(who);
    }
  }

  protected override showEach(): void {
    const sendsCounts = this.clock.now() >= this.#countsDueAt;
    this.#update = !this.#concernsEveryone ? 'those concerned' : sendsCounts ? 'everything' : 'all but counts';
    this.#concernsEveryone = false;
    this.#stopGathering?.();
    this.#stopGathering = null;
    this.#dashboards.clear();
    super.showEach();
    this.#concerned.clear();
  }

  protected override show(subscriber: ClassSubscriber, sent: Sent): boolean {
    const { who } = subscriber;
    if (this.#update === 'those concerned' && who !== INSTRUCTOR && !this.#concerned.has(who)) return true;
    const view = who === INSTRUCTOR ? this.#dashboardFor(subscriber, sent) : this.#viewFor(subscriber);
    if (view === null) return false;
    if (differsOnlyInCount(view, sent.view)) {
      if (this.#update !== 'everything') {
        this.#holdCounts();
        return true;
      }
      this.#countsDueAt = Math.max(this.#countsDueAt, this.clock.now()) + COUNT_MS;
    }
    if (isSameJson(view, sent.view)) return true;
    subscriber.show(view);
    sent.view = view;
    return true;
  }

  #dashboardFor(viewer: ClassViewer, sent: Sent): ClassView | null {
    const key = `${viewer.teacher} ${viewer.atServer}`;
    const view = this.#dashboards.get(key) ?? withSameRows(this.#viewFor(viewer), sent.view);
    this.#dashboards.set(key, view);
    return view;
  }

  #holdCounts(): void {
    this.#stopHolding ??= this.clock.after(this.#countsDueAt - this.clock.now(), () => {
      this.#stopHolding = null;
      this.changed();
    });
  }

  #away(who: ClassViewerId): void {
    this.#leftAt.set(who, this.clock.now());
    this.#startGoneTimer(who);
  }

  #startGoneTimer(who: ClassViewerId | null): void {
    this.#stopGoneTimer(who);
    if (this.closed) return;
    const stop = this.clock.after(GONE_MS, () => {
      this.#goneTimers.delete(who);
      this.changed();
    });
    this.#goneTimers.set(who, stop);
  }

  #stopGoneTimer(who: ClassViewerId | null): void {
    this.#goneTimers.get(who)?.();
    this.#goneTimers.delete(who);
  }

  #isHere(student: Student): boolean {
    return this.#tabs.has(student);
  }
}

/** Keeps the last view's object for each student who hasn't changed, so that comparisons skip it and its copy dies young. */
function withSameRows(view: ClassView | null, last: ClassView | null): ClassView | null {
  if (view?.role !== 'instructor' || last?.role !== 'instructor') return view;
  const students = view.students.map((row, i) => (isSameJson(row, last.students[i]) && last.students[i]) || row);
  return { ...view, students };
}

function differsOnlyInCount(view: ClassView, last: ClassView | null): boolean {
  if (view.role !== 'student' || last?.role !== 'student' || view.waiting === last.waiting) return false;
  return isSameJson({ ...view, waiting: last.waiting }, last);
}

/** What a student's page last said about its player. */
type Report = Pick<StudentOfClass, 'stuck' | 'screen'>;
