/**
 * Where each student stands in the open puzzle. Reports are held only in memory and are in no view, so a move writes
 * nothing, pushes no frame and can't affect a mark. Phones repeat their reports, which restores them after a restart.
 */
import { workIn } from '../../class/evidence/evidence.ts';
import type { Student } from '../../class/base/people.ts';
import type { AttemptChanges, PuzzleAttempt, PuzzleReport } from '../../class/meetings/puzzles/puzzle-attempts.ts';
import { currentWarmUp, openPuzzle, warmUpActivity } from '../../class/meetings/steps/warm-up.ts';
import type { ClassState } from '../../class/whole/types.ts';
import { meetingProtocol } from '../../class/meetings/sittings.ts';
import { isAttempt } from '../../learning/puzzles/puzzles.ts';
import { isSameJson } from '../../wire/json-patch.ts';
import type { ClassDeps } from './deps.ts';

type Deps = Pick<ClassDeps, 'protocols' | 'clock' | 'wallTime'>;

/** A student is stuck after this long in a lost position, this long without a move, or this many undos and restarts. */
const STUCK = { lostMs: 20_000, idleMs: 60_000, setbacks: 5 };

interface Progress extends PuzzleReport {
  readonly movedAt: number;
  readonly lostAt: number | null;
  readonly setbacks: number;
}

export class PuzzleProgress {
  readonly #deps: Deps;
  readonly #reports = new Map<Student, Progress>();
  /** Each attempt as it was last read, and the revision in which it changed. */
  readonly #read = new Map<Student, { readonly attempt: PuzzleAttempt; readonly revision: number }>();
  /** The sitting and the puzzle that the reports are about. */
  #subject = '';
  #revision: number;

  constructor(deps: Deps) {
    this.#deps = deps;
    // A reloaded class must not reuse the revisions that a dashboard has already seen.
    this.#revision = Math.floor(deps.wallTime());
  }

  /** Records a report. False unless the student is in the meeting, and the moves are legal in its open puzzle. */
  report(state: ClassState, student: Student, report: PuzzleReport): boolean {
    const { puzzle, moves, lost } = report;
    if (puzzle !== this.#follow(state) || !state.students.has(student)) return false;
    if (moves.length > 0 && !isAttempt(this.#deps.protocols, puzzle, moves)) return false;
    const now = this.#deps.clock.now();
    const last = this.#reports.get(student) ?? { moves, movedAt: now, lostAt: null, setbacks: 0 };
    const wentBack = last.moves.some((move, i) => move !== moves[i]);
    this.#reports.set(student, {
      ...report,
      movedAt: wentBack || moves.length > last.moves.length ? now : last.movedAt,
      lostAt: lost ? (last.lostAt ?? now) : null,
      setbacks: last.setbacks + Number(wentBack),
    });
    return true;
  }

  /** The attempts that have changed since that revision. An unknown revision gets them all. */
  changes(state: ClassState, since = 0): AttemptChanges {
    const known = since > this.#revision ? 0 : since;
    const revision = (this.#revision += 1);
    const students = this.#follow(state) === null ? [] : [...state.students.keys()];
    const attempts = students.flatMap((student) => {
      const attempt = this.#attemptOf(state, student);
      const last = this.#read.get(student);
      const entry = last !== undefined && isSameJson(attempt, last.attempt) ? last : { attempt, revision };
      this.#read.set(student, entry);
      return entry.revision > known ? [attempt] : [];
    });
    return { revision, attempts };
  }

  /** Returns the open puzzle, and forgets the reports about any other. */
  #follow(state: ClassState): string | null {
    const puzzle = openPuzzle(meetingProtocol(this.#deps.protocols, state).outline, state);
    const subject = `${state.meeting} ${puzzle}`;
    if (puzzle !== null && subject !== this.#subject) {
      this.#subject = subject;
      this.#reports.clear();
      this.#read.clear();
    }
    return puzzle;
  }

  #attemptOf(state: ClassState, student: Student): PuzzleAttempt {
    const progress = this.#reports.get(student);
    const who = { student, ...(progress?.hinted === true && { hinted: true }) };
    const solution = currentWarmUp(state).solutions.get(student);
    if (solution !== undefined) return { ...who, status: 'solved', moves: solution };
    if (progress === undefined) {
      const work = workIn(state.portfolio, { meeting: state.meeting }).get(student);
      return { ...who, status: work?.activities[warmUpActivity(state.plan)] === true ? 'working' : 'not-begun' };
    }
    const why = whyStuck(progress, this.#deps.clock.now());
    return { ...who, moves: progress.moves, ...(why === undefined ? { status: 'working' } : { status: 'stuck', why }) };
  }
}

function whyStuck({ lostAt, movedAt, setbacks }: Progress, now: number): PuzzleAttempt['why'] {
  if (lostAt !== null && now - lostAt >= STUCK.lostMs) return 'dead-end';
  if (now - movedAt >= STUCK.idleMs) return 'idle';
  return setbacks >= STUCK.setbacks ? 'retrying' : undefined;
}
