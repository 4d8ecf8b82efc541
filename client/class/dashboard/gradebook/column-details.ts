/** Fetches what the gradebook's cells leave out: the results by concept, for a spreadsheet or for one student. */
import { columnTraits, type GradebookRow, type WorkColumn } from '../../../../shared/class/marks/gradebook.ts';
import { weakestConcepts } from '../../../../shared/class/marks/marks.ts';
import type { Scope } from '../../../../shared/class/model/evidence.ts';
import type { ConceptCount, Marks } from '../../../../shared/class/model/marks.ts';
import type { Outlined } from '../../../../shared/engine/game/outline.ts';
import { protocolIn } from '../../../../shared/engine/game/protocol-id.ts';
import { conceptsOf, type Concept } from '../../../../shared/learning/questions/concepts.ts';
import type { DashboardView } from '../../../../shared/wire/class-view.ts';
import type { MarksView } from '../../../../shared/wire/marks-view.ts';
import { fetchGradeColumns } from './grade-columns.ts';
import type { Connection } from '../../../platform/net/connection.svelte.ts';
import { withRetry, type Failure } from '../../../platform/net/retry-when-busy.ts';
import type { DetailColumns } from './grade-files.ts';

type Request = Connection['request'];
type Desk = Pick<DashboardView, 'meeting' | 'students' | 'played' | 'assignments' | 'roster' | 'asks'>;

export function countedMarksOf({ marks, counted }: MarksView, { record }: GradebookRow): Marks | undefined {
  return marks[counted[record] ?? ''];
}

/** Only recent work is fetched: each scope costs a request, and older work says little about what a student needs now. */
const RECENT_SCOPES = 4;

/** The student's weakest concepts in their latest meetings and their latest homework. */
export async function fetchWeakConcepts(
  request: Request,
  scopes: readonly Scope[],
  who: string,
): Promise<{ readonly ok: true; readonly concepts: readonly Concept[] } | Failure> {
  const recent = ['meeting', 'assignment'].flatMap((kind) => scopes.filter((one) => kind in one).slice(-RECENT_SCOPES));
  const counts = new Map<Concept, ConceptCount>();
  for (const scope of recent) {
    const work = await request('evidence', { scope, who });
    if (!work.ok) return work;
    for (const [concept, count] of Object.entries(work.marks.byConcept) as [Concept, ConceptCount][]) {
      const sum = (field: Exclude<keyof ConceptCount, 'routine'>): number =>
        count[field] + (counts.get(concept)?.[field] ?? 0);
      counts.set(concept, { asked: sum('asked'), right: sum('right'), wrong: sum('wrong'), helped: sum('helped') });
    }
  }
  return { ok: true, concepts: weakestConcepts([...counts]) };
}

export async function fetchDetailColumns(
  protocols: Outlined,
  request: Request,
  desk: Desk,
  column: WorkColumn,
): Promise<(DetailColumns & { readonly ok: true }) | Failure> {
  const { scope } = columnTraits(column);
  const view = await withRetry(() => request('marks', { scope }));
  if (!view.ok) return view;
  const grid = view.scheme && (await withRetry(() => request('standings', { scope })));
  if (grid?.ok === false) return grid;
  const grade = await fetchGradeColumns(request, desk, column, view);
  if (!grade.ok) return grade;
  const concepts = conceptsIn(protocols, view);
  const usernames = desk.roster.some(({ username }) => username !== null) ? ['username'] : [];
  return {
    ok: true,
    columns: [...grade.columns, ...usernames, 'participation', 'understanding', 'weakest', ...concepts],
    cellsOf: (row) => {
      const marks = countedMarksOf(view, row);
      const shares = concepts.map((concept) => {
        const own = grid?.standings[row.record]?.[concept];
        const count = grid ? own && { right: own.right, asked: own.right + own.missed } : marks?.byConcept[concept];
        return [concept, count?.asked ? Math.round((100 * count.right) / count.asked) : ''] as const;
      });
      return {
        ...grade.cellsOf(row),
        ...(marks && { state: marks.activities.done > 0 ? 'active' : 'idle' }),
        weakest: marks?.weakest.join(' ') ?? '',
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
