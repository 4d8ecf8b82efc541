/** The columns of the table of students, and the order of its rows. */
import type { Snippet } from 'svelte';
import type { RecordId } from '#shared/class/base/people.ts';
import { needOf, type Standing, type Standings } from '#shared/class/evidence/standing.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
import type { GridColumn, GridRow } from '../../evidence/grids/row-order.ts';

export type StandingsByRecord = Readonly<Partial<Record<RecordId, Standings>>>;

/** A column beside the concepts. */
export interface StudentColumn<Row> extends Pick<GridColumn<Row>, 'id' | 'name' | 'value'> {
  /** It renders a `td`. */
  readonly cell: Snippet<[Row]>;
  /** What the whole column comes to. */
  readonly total?: string;
}

/** Sorts first the students who most need work on the `shown` concepts, then on any others, and then those who lag most in their marks. */
export function needColumn<Row extends GridRow>(
  standings: StandingsByRecord,
  shown: readonly Concept[],
  lagOf: (row: Row) => number,
): Pick<GridColumn<Row>, 'id' | 'name' | 'value'> {
  function value(row: Row): number {
    const own = standings[row.record] ?? {};
    const elsewhere = needOf(own) || belowOne(lagOf(row));
    const here = needOf(Object.fromEntries(shown.map((concept) => [concept, own[concept]])));
    return -(here || belowOne(elsewhere));
  }
  return { id: 'need', name: '', value };
}

const belowOne = (size: number): number => size / (size + 1);

const WORST_FIRST: readonly Standing[] = ['needs-work', 'too-little', 'understood'];

export function conceptColumn<Row extends GridRow>(
  concept: Concept,
  standings: StandingsByRecord,
): Pick<GridColumn<Row>, 'id' | 'name' | 'value'> {
  function value({ record }: Row): number | null {
    const own = standings[record]?.[concept];
    return own ? WORST_FIRST.indexOf(own.standing) + 1 / (own.uncleared + 2) : null;
  }
  return { id: concept, name: '', value };
}

export interface ProtocolConcepts<Protocol> {
  readonly protocol: Protocol;
  readonly concepts: readonly Concept[];
  /** How many of its students' standings rest on the latest week's work. */
  readonly tried: number;
}

/** The concepts that anybody has met, by protocol. `always` are listed even if nobody has. */
export function conceptsMet<Protocol extends Outlined[number]>(
  protocols: readonly Protocol[],
  standings: StandingsByRecord,
  always: readonly Concept[],
): readonly ProtocolConcepts<Protocol>[] {
  const everyone = Object.values(standings);
  return protocols.flatMap((protocol) => {
    const concepts = conceptsOf(protocol.outline).filter(
      (concept) => always.includes(concept) || everyone.some((own) => own?.[concept]),
    );
    const tried = everyone.flatMap((own) => concepts.filter((concept) => own?.[concept] && !own[concept].untried));
    return concepts.length === 0 ? [] : { protocol, concepts, tried: tried.length };
  });
}
