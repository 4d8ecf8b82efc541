/** Handlers for **Send grades**: the preview, the press, and the progress. */
import type { ColumnId } from '#shared/class/base/columns.ts';
import { digestOf } from '#shared/class/base/digest.ts';
import { lmsAccountOf, type Course } from '#shared/class/lms/course.ts';
import {
  scoreChanges,
  withDue,
  type CourseScores,
  type ScoreChange,
  type ScoreSources,
} from '#shared/class/lms/scores.ts';
import { columnTitle } from '#shared/class/marks/column-titles.ts';
import { isCounted, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { isColumnSealed } from '#shared/class/marks/term-marks.ts';
import { recordsIn } from '#shared/class/people/records/records.ts';
import { isLeftOut } from '#shared/class/people/roster/left-out.ts';
import type { RosterEntry } from '#shared/class/people/roster/roster.ts';
import { hasRole } from '#shared/class/people/team.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import { inSteps } from '#shared/host/base/time-slicing.ts';
import { readScores } from '#shared/host/class/lms/stored-scores.ts';
import { previewOf, sendingView } from '#shared/host/class/lms/views.ts';
import type { Classroom } from '#shared/host/class/whole/classroom.ts';
import { refused } from '#shared/wire/refusal.ts';
import type { CourseServices } from '#server/lms/services.ts';
import type { Handlers } from '#server/socket/caller.ts';
import { asInstructor } from '../base/preconditions.ts';
import { CELL_WEIGHT, gradebookIn } from '../marks.ts';
import { studentsOf, withServices } from './course.ts';

const NEEDS = ['membersUrl', 'columnsUrl'] as const;

export const GRADES_HANDLERS = {
  previewGrades: asInstructor((classroom, { again }, { deps: { lms }, sees, author }) =>
    withServices(classroom, lms, NEEDS, async (services, course) => {
      const { titles, newcomers, ...marks } = await gather(classroom, services, course, sees, lms.clock);
      if (isHeldByList(marks)) return refused('unclear-students');
      const sources = { ...marks, scores: (await readScores(lms.store, classroom.code)).scores };
      const changes = await changesIn(sources, again, lms.clock);
      const teacher = classroom.team.find(author.by);
      const mayEnrol = teacher !== null && hasRole(teacher, 'co-instructor');
      const preview = {
        ...previewOf(sources, changes, titles),
        digest: digestOf(changes),
        newcomers: mayEnrol ? newcomers : [],
      };
      return { ok: true, preview } as const;
    }),
  ),

  sendGrades: asInstructor((classroom, { again, seen }, { deps: { lms }, sees, author }) =>
    withServices(classroom, lms, NEEDS, async (services, course) => {
      const { titles, ...marks } = await gather(classroom, services, course, sees, lms.clock);
      if (isHeldByList(marks)) return refused('unclear-students');
      const plan = async (scores: CourseScores) => {
        const sources = { ...marks, scores };
        const changes = await changesIn(sources, again, lms.clock);
        if (digestOf(changes) !== seen) return refused('changed-meanwhile');
        const used = new Set(changes.map(({ column }) => column));
        const columns = Object.fromEntries([...titles].filter(([id]) => used.has(id)));
        return { sending: { ...author, columns, total: changes.length }, scores: withDue(sources, changes) };
      };
      return (await lms.sender.start(classroom.code, plan)) ?? ({ ok: true } as const);
    }),
  ),

  sentGrades: asInstructor(async ({ code, course: { current }, personalData }, _, { deps: { lms }, sees }) => {
    if (current === null) return refused('no-course');
    const stored = await readScores(lms.store, code);
    const records = recordsIn(personalData.register).filter(({ id }) => sees(id));
    return { ok: true, sending: sendingView(stored, records, current.platform) };
  }),
} satisfies Partial<Handlers>;

interface Gathered extends Omit<ScoreSources, 'scores'> {
  /** Each column's title in the course, in the gradebook's order. */
  readonly titles: ReadonlyMap<ColumnId, string>;
  readonly newcomers: readonly RosterEntry[];
}

/** The course as it is now, and the marks of the students whom the sender teaches. */
async function gather(
  classroom: Classroom,
  services: CourseServices,
  { platform }: Course,
  sees: (student: string) => boolean,
  clock: Clock,
): Promise<Gathered> {
  const [members, columns] = await Promise.all([studentsOf(classroom, services), services.columns()]);
  const { students, rowOf, ...headings } = await gradebookIn(classroom);
  const {
    code,
    state,
    personalData: { register },
  } = classroom;
  const sealed = headings.columns.filter((column) => isColumnSealed(state, register, column, classroom.now()));
  const rows: GradebookRow[] = [];
  const seen = students.filter(({ record }) => sees(record));
  await inSteps(seen, clock, (student) => rows.push(rowOf(student)), headings.columns.length * CELL_WEIGHT);
  const tied = new Map(recordsIn(register).map((record) => [lmsAccountOf(record, platform), record.id]));
  return {
    book: { ...headings, rows },
    sealed: new Set(sealed.map(({ id }) => id)),
    accounts: new Map(
      members.flatMap(({ lmsId }) => [tied.get(lmsId) ?? []].flat().map((record) => [record, lmsId] as const)),
    ),
    existing: new Set(columns.keys()),
    titles: new Map([
      ...headings.columns.map((column) => [column.id, columnTitle(code, column, null)] as const),
      ...[...columns].map(([id, { title }]) => [id, title] as const),
    ]),
    newcomers: members.filter((entry) => !tied.has(entry.lmsId) && !isLeftOut(register, entry)),
  };
}

/** Whether the list of students who may be somebody else concerns a column that would be sent. */
function isHeldByList({ book, sealed }: Pick<ScoreSources, 'book' | 'sealed'>): boolean {
  return book.columns.some((column) => column.unclear && isCounted(column) && !sealed.has(column.id));
}

async function changesIn(sources: ScoreSources, again: boolean, clock: Clock): Promise<readonly ScoreChange[]> {
  const { rows, columns } = sources.book;
  const changes: ScoreChange[] = [];
  await inSteps(rows, clock, (row) => changes.push(...scoreChanges(sources, row, again)), columns.length * CELL_WEIGHT);
  return changes;
}
