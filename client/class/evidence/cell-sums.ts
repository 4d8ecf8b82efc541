import { columnTraits, type Cell, type GradebookColumn } from '#shared/class/marks/gradebook.ts';
import { activitiesSum, resultOf, type MarkSum } from '#shared/class/evidence/mark-sums.ts';
import type { MarkKind } from '#shared/class/base/columns.ts';
import type { StudentMarksView } from '#shared/wire/marks-view.ts';

/** The sums that give a cell's computed mark. There are none if that mark isn't used, as for excused work. */
export function sumsOfCell(
  { state, computed }: Cell,
  column: GradebookColumn,
  kind: MarkKind,
  work: StudentMarksView,
): readonly MarkSum[] {
  if (state === 'excused' || state === 'damaged' || state === 'unassigned') return [];
  const sums = sumsOfWork(column, kind, work);
  // The cell and the work are fetched separately, so for a moment either may be out of date.
  return resultOf(sums) === computed ? sums : [];
}

function sumsOfWork(column: GradebookColumn, kind: MarkKind, work: StudentMarksView): readonly MarkSum[] {
  const { earlierSum, sums = [], activities = [] } = work;
  if (earlierSum !== undefined && columnTraits(column).part !== 'continued') return [earlierSum];
  if (kind === 'understanding') return sums;
  const counted = activities.filter(({ excused }) => !excused);
  const done = counted.filter((one) => one.done).length;
  return counted.length === 0 ? [] : [activitiesSum(done, counted.length, activities.length - counted.length)];
}
