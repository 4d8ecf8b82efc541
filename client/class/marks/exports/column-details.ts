/** Fetches what the gradebook's cells leave out: the results and standings by concept, for a spreadsheet. */
import { columnTraits, type GradebookRow, type WorkColumn } from '#shared/class/marks/gradebook.ts';
import type { DiagnosedMarks } from '#shared/class/evidence/mark-pair.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { MarksView } from '#shared/wire/marks-view.ts';
import { fetchGradeColumns } from './grade-columns.ts';
import type { Connection } from '#client/platform/net/connection.svelte.ts';
import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
import type { ColumnDetails, DetailColumns } from './grade-files.ts';
import { conceptsNeedingWork, type Standings } from '#shared/class/evidence/standing.ts';

type Request = Connection['request'];
type Dashboard = Pick<DashboardView, 'meeting' | 'students' | 'played' | 'assignments' | 'roster' | 'asks'>;

export function countedMarksOf({ marks, counted }: MarksView, { record }: GradebookRow): DiagnosedMarks | undefined {
  return marks[counted[record] ?? ''];
}

export async function fetchDetailColumns(
  protocols: Outlined,
  request: Request,
  dashboard: Dashboard,
  column: WorkColumn,
): Promise<(ColumnDetails & { readonly ok: true }) | Failure> {
  const { scope } = columnTraits(column);
  const view = await withRetry(() => request('marks', { scope }));
  if (!view.ok) return view;
  const week = await withRetry(() => request('standings', { scope }));
  if (!week.ok) return week;
  const grade = await fetchGradeColumns(request, dashboard, column, view);
  if (!grade.ok) return grade;
  const asked = Object.values(view.marks).map(({ byConcept }) => byConcept);
  const concepts = conceptsIn(protocols, asked);
  const usernames = dashboard.roster.some(({ username }) => username !== null) ? ['username'] : [];
  return {
    ok: true,
    columns: [...grade.columns, ...usernames, 'participation', 'understanding', 'weakest', ...concepts],
    cellsOf: (row) => {
      const marks = countedMarksOf(view, row);
      const shares = concepts.map((concept) => {
        const count = (view.scheme ? week.attempts?.[row.record] : marks?.byConcept)?.[concept];
        return [concept, count?.asked ? Math.round((100 * count.right) / count.asked) : ''] as const;
      });
      return {
        ...grade.cellsOf(row),
        ...(marks && { state: marks.activities.done > 0 ? 'active' : 'idle' }),
        weakest: conceptsNeedingWork(week.standings[row.record]).join(' '),
        ...Object.fromEntries(shares),
      };
    },
    standings: standingColumns(conceptsIn(protocols, [...asked, ...Object.values(week.standings)]), week.standings),
  };
}

/** They are blank for a student who wasn't in the class that week. */
function standingColumns(concepts: readonly Concept[], everyone: Readonly<Record<RecordId, Standings>>): DetailColumns {
  const nameOf = (concept: Concept): string => `${concept}_standing`;
  return {
    columns: concepts.map(nameOf),
    cellsOf: ({ record }) => {
      const own = everyone[record];
      const cellOf = (concept: Concept): string => (own ? (own[concept]?.standing ?? 'not-met') : '');
      return Object.fromEntries(concepts.map((concept) => [nameOf(concept), cellOf(concept)]));
    },
  };
}

/** All the concepts of each protocol that anybody has met. `students` has an object for each, with those concepts as its keys. */
function conceptsIn(protocols: Outlined, students: readonly object[]): readonly Concept[] {
  const isMet = (concept: Concept): boolean => students.some((own) => concept in own);
  const met = protocols
    .map(({ outline }) => conceptsOf(outline))
    .flatMap((concepts) => (concepts.some(isMet) ? concepts : []));
  return met.length > 0 ? met : conceptsOf(protocolIn(protocols, {}).outline);
}
