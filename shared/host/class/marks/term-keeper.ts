/** Carries a class from one meeting to the next: who is present, its last use, and the grades of an earlier release. */
import type { EarlierGrades } from '#shared/class/marks/term-marks.ts';
import { workIn } from '#shared/class/evidence/evidence.ts';
import type { LegacyGrades } from '#shared/class/evidence/mark-pair.ts';
import type { Student } from '#shared/class/base/people.ts';
import type { MarksState, MarksInternalCommand } from '#shared/class/marks/types.ts';
import { hasUnstoredGrades } from '#shared/class/meetings/rooms/games.ts';
import type { Refused } from '#shared/wire/refusal.ts';
import { classStream } from '../../base/stream-names.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { ClassPresence } from '../base/presence.ts';
import type { GameMarker } from './game-marker.ts';
import type { ClassDeps } from '../base/deps.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import { isGuest, sittingOf } from '#shared/class/meetings/sittings.ts';
import { homeworkGrade, legacyGradesOf } from './single-grades.ts';
import type { MarksLog } from './types.ts';
import type { OfType } from '#shared/class/base/part.ts';
import type { PeopleInternalCommand } from '#shared/class/people/types.ts';

/** For this long, a raised hand shows that a student is in the hall, even if their phone has fallen asleep. */
const HAND_MS = 3_600_000;

export class TermTracker {
  readonly #log: MarksLog;
  readonly #presence: ClassPresence;
  readonly #marker: GameMarker;
  readonly #personalData: PersonalData;
  readonly #deps: ClassDeps;
  /** The sitting of another section that each student was turned away from. After a restart, they must ask again. */
  readonly #turnedAway = new Map<Student, number>();

  constructor(log: MarksLog, presence: ClassPresence, marker: GameMarker, personalData: PersonalData, deps: ClassDeps) {
    this.#log = log;
    this.#presence = presence;
    this.#marker = marker;
    this.#personalData = personalData;
    this.#deps = deps;
  }

  /** Marks an absent student present. One from another section must ask to sit in, because they may only want their homework. */
  welcome(student: Student, sitsIn = false): void {
    const { decided } = this.#log;
    if (!decided.absent.has(student)) return;
    if (!sitsIn && isGuest(sittingOf(decided), this.#personalData.sectionOf(student))) {
      this.#turnedAway.set(student, decided.sitting);
      return;
    }
    this.#turnedAway.delete(student);
    this.#log.runInternal({ type: 'return', student });
  }

  /** When a sitting's section is corrected, readmits the students who were wrongly kept out, if they are still connected. */
  readmit(before: MarksState): void {
    const { decided } = this.#log;
    if (decided.sitting !== before.sitting || sittingOf(decided).section === sittingOf(before).section) return;
    for (const student of decided.absent.keys()) {
      const hasCome = before.present.has(student) || this.#turnedAway.get(student) === decided.sitting;
      if (hasCome && this.#presence.wasJustHere(student)) this.welcome(student);
    }
  }

  /** A meeting can be prepared days ahead, so until its first step, students who visited and left are marked absent again. */
  callRoll(): void {
    const { decided } = this.#log;
    const presence = this.#presence;
    if (decided.agenda.since !== null) return;
    // Before the first meeting, students can visit from home only through links and accounts.
    const hasLinks = (): boolean =>
      [...this.#personalData.register.stored.values()].some(({ link, verified }) => link ?? verified);
    if (decided.sitting === 1 && !hasLinks()) return;
    const students = [...decided.present].flatMap(([student, { place }]) =>
      place === null && !presence.wasJustHere(student) ? [student] : [],
    );
    this.#sendHome(students);
  }

  /** Marks disconnected students absent, unless they have a seat or have done the meeting's opening activity. */
  sendDisconnectedHome(): void {
    const { present, portfolio, sitting } = this.#log.decided;
    const work = workIn(portfolio, { meeting: sitting });
    const students = [...present].flatMap(([student, { place }]) =>
      place === null && this.#presence.whereabouts(student).is !== 'here' && !work.has(student) ? [student] : [],
    );
    this.#sendHome(students);
  }

  #sendHome(disconnected: readonly Student[]): void {
    const { hands } = this.#log.decided;
    const now = this.#deps.wallTime();
    const students = disconnected.filter((student) => now - (hands.get(student) ?? -Infinity) > HAND_MS);
    if (students.length > 0) void this.record({ type: 'went-home', students });
  }

  /** Logs the instructor's visit, unless the class has changed within the last day anyway. */
  async noteVisit(): Promise<void> {
    const { store, wallTime } = this.#deps;
    const last = await store.lastAt(classStream(this.#log.code));
    if (last !== null && wallTime() - last > DAY_MS) await this.record({ type: 'visited' });
    await this.#log.archive.save('pause');
  }

  async legacyGrades(): Promise<LegacyGrades> {
    const { state } = this.#log;
    return state.term.legacyGrades ?? legacyGradesOf(this.#deps, state);
  }

  async earlierGrades(): Promise<EarlierGrades> {
    const homework: EarlierGrades['homework'] = (assignment, who) => homeworkGrade(this.#log.state, assignment, who);
    return { firstMeeting: await this.legacyGrades(), homework };
  }

  /** Stores the marks in the log, so that they outlive the games' records. It runs before a meeting ends or a game is deleted. */
  async storeMarks(): Promise<Refused | null> {
    await this.#marker.catchUp();
    if (!hasUnstoredGrades(this.#log.state)) return null;
    return this.record({ type: 'legacy-graded', grades: await this.legacyGrades() });
  }

  record(
    record: OfType<
      PeopleInternalCommand | MarksInternalCommand,
      'went-home' | 'legacy-graded' | 'colleague-set' | 'visited'
    >,
  ): Promise<Refused | null> {
    return this.#log.record(record);
  }
}
