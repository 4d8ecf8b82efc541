/** The columns of a grid of students and concepts. */
import type { Standing, Standings } from '#shared/class/evidence/standing.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { m } from '#messages';
import { conceptWords } from '#client/ui/words/by-id.ts';
import type { GridColumn } from './row-order.ts';

const WORST_FIRST: readonly Standing[] = ['needs-work', 'too-little', 'understood'];

/** Students who need work sort first, and the summary counts them. */
export function conceptColumns<Row>(
  concepts: readonly Concept[],
  standingsOf: (row: Row) => Standings | undefined,
): readonly GridColumn<Row>[] {
  return concepts.map((concept) => ({
    id: concept,
    name: conceptWords(concept),
    value(row) {
      const own = standingsOf(row)?.[concept];
      return own ? WORST_FIRST.indexOf(own.standing) + own.right / (own.right + own.missed + 1) : null;
    },
    summary(rows) {
      const count = rows.filter((row) => standingsOf(row)?.[concept]?.standing === 'needs-work').length;
      return count === 0 ? '–' : m.concepts_need_work({ count });
    },
  }));
}
