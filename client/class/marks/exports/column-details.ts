/** Fetches what the gradebook's cells leave out: the results by concept, for a spreadsheet. */
import { columnTraits, type GradebookRow, type WorkColumn } from '#shared/class/marks/gradebook.ts';
import type { DiagnosedMarks } from '#shared/class/evidence/mark-pair.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { MarksView } from '#shared/wire/marks-view.ts';
import { fetchGradeColumns } from './grade-columns.ts';
import type { Connection } from '#client/platform/net/connection.svelte.ts';
import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
import type { DetailColumns } from './grade-files.ts';
import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';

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
): Promise<(DetailColumns & { readonly ok: true }) | Failure> {
  const { scope } = columnTraits(column);
  const view = await withRetry(() => request('marks', { scope }));
  if (!view.ok) return view;
  const grid = await withRetry(() => request('standings', { scope }));
  if (!grid.ok) return grid;
  const grade = await fetchGradeColumns(request, dashboard, column, view);
  if (!grade.ok) return grade;
  const concepts = conceptsIn(protocols, view);
  const usernames = dashboard.roster.some(({ username }) => username !== null) ? ['username'] : [];
  return {
    ok: true,
    columns: [...grade.columns, ...usernames, 'participation', 'understanding', 'weakest', ...concepts],
    cellsOf: (row) => {
      const marks = countedMarksOf(view, row);
      const standings = grid.standings[row.record];
      const shares = concepts.map((concept) => {
        const own = standings?.[concept];
        const counted = own && { right: own.right, asked: own.right + own.missed };
        const count = view.scheme ? counted : marks?.byConcept[concept];
        return [concept, count?.asked ? Math.round((100 * count.right) / count.asked) : ''] as const;
      });
      return {
        ...grade.cellsOf(row),
        ...(marks && { state: marks.activities.done > 0 ? 'active' : 'idle' }),
        weakest: conceptsNeedingWork(standings).join(' '),
        ...Object.fromEntries(shares),
      };
    },
  };
}

/** All the concepts of each protocol that anybody was asked about. */
function conceptsIn(protocols: Outlined, { marks }: MarksView): readonly Concept[] {
  const isAsked = (concept: Concept): boolean => Object.values(marks).some(({ byConcept }) => concept in byConcept);
  const asked = protocols
    .map(({ outline }) => conceptsOf(outline))
    .flatMap((concepts) => (concepts.some(isAsked) ? concepts : []));
  return asked.length > 0 ? asked : conceptsOf(protocolIn(protocols, {}).outline);
}
