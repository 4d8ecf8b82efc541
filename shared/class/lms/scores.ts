/**
 * What a course has been sent, and what **Send grades** has to send so that the course has the gradebook's marks. A score is
 * stored as due before it is sent, so one whose fate is unknown is always sent again.
 */
import { grouped } from '../base/collections.ts';
import type { ColumnId } from '../base/columns.ts';
import type { RecordId } from '../base/people.ts';
import { cellOf, isCounted, type Gradebook, type GradebookRow } from '../marks/gradebook.ts';
import type { Authorship } from '../people/team.ts';

/** Out of 100. Null is a blank, which erases a score. */
export type Score = number | null;

export interface ScoreRefusal {
  /** `failed`: the LMS had an error, so it may have stored the score all the same. */
  readonly why: 'not-gradable' | 'column-gone' | 'newer-grade' | 'unpublished' | 'failed';
  /** What the LMS said. */
  readonly reason: string;
}

/** One student's scores in the course. */
export interface StudentScores {
  readonly sent: Readonly<Record<ColumnId, number | 'unknown'>>;
  /** What the latest sending has yet to deliver, and what it had refused. */
  readonly due: Readonly<Record<ColumnId, Score>>;
  readonly refused: Readonly<Record<ColumnId, ScoreRefusal>>;
}

/** By `lmsId`. */
export type CourseScores = ReadonlyMap<string, StudentScores>;

/** One press of **Send grades**. */
export interface Sending extends Authorship {
  /** The titles of the columns that it writes to. */
  readonly columns: Readonly<Record<ColumnId, string>>;
  readonly total: number;
  /** Missing while it runs. `interrupted`: no server took it up within a day, so its marks may be out of date. */
  readonly end?: 'done' | 'lms-down' | 'lms-refused' | 'interrupted';
  readonly reason?: string;
}

export interface ScoreChange {
  readonly record: RecordId;
  readonly lmsId: string;
  readonly column: ColumnId;
  readonly from: Score;
  readonly to: Score;
}

export interface ScoreSources {
  readonly book: Gradebook;
  /** The columns whose marks students can't see yet. */
  readonly sealed: ReadonlySet<ColumnId>;
  /** The accounts of the students who are in the course now. */
  readonly accounts: ReadonlyMap<RecordId, string>;
  readonly scores: CourseScores;
  /** The columns that the course has. Whatever was sent to another has been deleted with it. */
  readonly existing: ReadonlySet<ColumnId>;
}

const NO_SCORES: StudentScores = { sent: {}, due: {}, refused: {} };

/** What the course is known to have, before a new sending. */
function settled({ sent, due }: StudentScores, existing: ScoreSources['existing']): StudentScores['sent'] {
  const cells = [...Object.entries(sent), ...Object.keys(due).map((column) => [column, 'unknown'] as const)];
  return Object.fromEntries(cells.filter(([column]) => existing.has(column)));
}

/** Undefined leaves the course's score alone. A column that is gone or doesn't count is blank. */
function scoreOf({ book, sealed }: ScoreSources, row: GradebookRow, id: ColumnId): Score | undefined {
  const index = book.columns.findIndex((column) => column.id === id);
  const column = book.columns[index];
  if (sealed.has(id)) return undefined;
  if (column === undefined || !isCounted(column)) return null;
  const { state, grade } = cellOf(book, row, index, book.gradeBy);
  return state === 'damaged' ? undefined : grade;
}

/** `again`: marks that the course should have already are sent too. A blank only ever erases a score of ours. */
export function scoreChanges(sources: ScoreSources, row: GradebookRow, again: boolean): readonly ScoreChange[] {
  const { book, accounts, scores, existing } = sources;
  const { record } = row;
  const lmsId = accounts.get(record);
  if (lmsId === undefined) return [];
  const sent = settled(scores.get(lmsId) ?? NO_SCORES, existing);
  return [...new Set([...book.columns.map(({ id }) => id), ...Object.keys(sent)])].flatMap((column) => {
    const to = scoreOf(sources, row, column);
    const had = sent[column] ?? null;
    if (to === undefined || (to === had && (!again || to === null))) return [];
    return [{ record, lmsId, column, from: had === 'unknown' ? null : had, to }];
  });
}

/** The scores at the start of a sending. */
export function withDue({ scores, existing }: ScoreSources, changes: readonly ScoreChange[]): CourseScores {
  const byStudent = grouped(changes, ({ lmsId }) => [lmsId]);
  return new Map(
    [...new Set([...scores.keys(), ...byStudent.keys()])].map((lmsId) => {
      const due = Object.fromEntries(byStudent.get(lmsId)?.map(({ column, to }) => [column, to]) ?? []);
      return [lmsId, { sent: settled(scores.get(lmsId) ?? NO_SCORES, existing), due, refused: {} }];
    }),
  );
}

/** A student's scores once the course has taken or refused the one that is due in this column. */
export function withOutcome(scores: StudentScores, column: ColumnId, refusal: ScoreRefusal | null): StudentScores {
  const { [column]: score = null, ...due } = scores.due;
  const { [column]: had = null, ...others } = scores.sent;
  const has = refusal === null ? score : refusal.why === 'failed' ? 'unknown' : had;
  return {
    sent: has === null ? others : { ...others, [column]: has },
    due,
    refused: refusal === null ? scores.refused : { ...scores.refused, [column]: refusal },
  };
}
