/** The groups of students that the Students tab can list. A filter's id is part of the page's address. */
import { meetingColumnId } from '#shared/class/base/columns.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import { needOf, type Standings } from '#shared/class/evidence/standing.ts';
import {
  homeworkStatusOf,
  type Gradebook,
  type GradebookRow,
  type HomeworkColumn,
} from '#shared/class/marks/gradebook.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { allConcepts } from '#shared/learning/questions/concepts.ts';
import { m } from '#messages';
import { conceptWords } from '#client/ui/words/by-id.ts';
import type { Attendance } from '#client/class/marks/attendance.ts';

export interface StudentFilter {
  readonly id: string;
  readonly label: (count: number) => string;
  readonly passes: (row: GradebookRow) => boolean;
}

export interface ClassFacts {
  readonly protocols: Outlined;
  readonly book: Gradebook;
  readonly standings: Readonly<Record<RecordId, Standings>>;
  readonly attendanceOf: (row: GradebookRow) => readonly Attendance[];
  /** The meetings that are over, in order. */
  readonly meetings: readonly number[];
}

/** More would crowd out the other filters. */
const MAX_HOMEWORK = 2;

/** The students for whom the instructor has something to do, whatever their marks. */
export const RECORD_FILTERS: readonly StudentFilter[] = [
  { id: 'review', label: (count) => m.students_show_review({ count }), passes: (row) => row.asksDeletion === true },
  {
    id: 'needs-link',
    label: (count) => m.students_show_needs_link({ count }),
    passes: (row) => row.needsLink === true,
  },
];

const homeworkIn = ({ columns }: Gradebook): readonly HomeworkColumn[] =>
  columns.filter((column) => column.kind === 'homework');

/** The latest homework that is open, or else the last. Practice that doesn't count is left out, unless there is nothing else. */
export function currentHomework(book: Gradebook): readonly HomeworkColumn[] {
  const counted = homeworkIn(book).filter(({ leftOut }) => !leftOut);
  const latest = (counted.length > 0 ? counted : homeworkIn(book)).toReversed();
  const open = latest.filter((column) => column.open);
  const others = ({ id }: HomeworkColumn): number =>
    book.rows.filter(({ unassigned }) => unassigned?.includes(id)).length;
  const isForFew = (column: HomeworkColumn): number => Number(others(column) >= book.rows.length / 2);
  return open.length > 0 ? open.sort((a, b) => isForFew(a) - isForFew(b)).slice(0, MAX_HOMEWORK) : latest.slice(0, 1);
}

/** This week's filters, and the `chosen` one, which another tab may have linked to. Students who were dropped pass none of them. */
export function weeklyFilters(facts: ClassFacts, chosen: string | null): readonly StudentFilter[] {
  const { protocols, book, standings, attendanceOf, meetings } = facts;
  const current = currentHomework(book);
  const filters: readonly StudentFilter[] = [
    {
      id: 'needs-work',
      label: (count) => m.concepts_need_work({ count }),
      passes: ({ record }) => needOf(standings[record]) > 0,
    },
    ...allConcepts(protocols)
      .filter((concept) => concept === chosen)
      .map((concept): StudentFilter => ({
        id: concept,
        label: (count) => m.students_show_concept({ count, concept: conceptWords(concept) }),
        passes: ({ record }) => standings[record]?.[concept]?.standing === 'needs-work',
      })),
    ...meetings
      .filter((meeting) => meeting === meetings.at(-1) || meetingColumnId(meeting) === chosen)
      .map((meeting): StudentFilter => ({
        id: meetingColumnId(meeting),
        label: (count) => m.students_show_absent({ count, meeting }),
        passes: (row) => attendanceOf(row).some((one) => one.meeting === meeting && !one.came),
      })),
    ...homeworkIn(book)
      .filter((column) => current.includes(column) || column.id === chosen)
      .map((column): StudentFilter => ({
        id: column.id,
        label: (count) => m.students_show_unfinished({ count, number: column.assignment }),
        passes: (row) =>
          ['begun', 'not-begun'].includes(homeworkStatusOf(book, row, book.columns.indexOf(column)) ?? ''),
      })),
  ];
  return filters.map((filter) => ({ ...filter, passes: (row) => !row.dropped && filter.passes(row) }));
}
