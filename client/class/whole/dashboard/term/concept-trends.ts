/** Arranges the `trend` request's counts as the Meetings tab shows them: a table for each protocol. */
import type { WeekCounts } from '#shared/class/marks/standings/week-standings.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';

/** Where a class stood on a concept at the end of a week. The three counts add up to the class. */
export interface ConceptWeek {
  readonly meeting: number;
  readonly understood: number;
  readonly needWork: number;
  /** Those with too little evidence, including those who were never asked. */
  readonly unknown: number;
  /** Somebody worked on it in that week. */
  readonly wasAsked: boolean;
}

export interface ConceptTrend {
  readonly concept: Concept;
  readonly past: readonly ConceptWeek[];
  readonly now: ConceptWeek;
}

export interface ProtocolTrend<Protocol> {
  readonly protocol: Protocol;
  /** The weeks in which the class worked on this protocol, apart from the latest, which is where it stands now. */
  readonly past: readonly number[];
  readonly latest: number;
  /** Those that anybody was asked about, with the most need first. */
  readonly concepts: readonly ConceptTrend[];
}

/** The protocols that the class has worked on, beginning with the most recent. */
export function protocolTrends<Protocol extends Outlined[number]>(
  protocols: readonly Protocol[],
  weeks: readonly WeekCounts[],
): readonly ProtocolTrend<Protocol>[] {
  const now = weeks.at(-1);
  if (now === undefined) return [];
  const trends = protocols.flatMap((protocol) => {
    const concepts = conceptsOf(protocol.outline).filter((concept) => now.concepts[concept]);
    const own = weeks.filter((week) => concepts.some((concept) => conceptWeek(week, concept).wasAsked));
    const latest = own.at(-1);
    if (latest === undefined) return [];
    const past = own.slice(0, -1);
    const rows = concepts.map((concept) => ({
      concept,
      past: past.map((week) => conceptWeek(week, concept)),
      now: { ...conceptWeek(now, concept), wasAsked: conceptWeek(latest, concept).wasAsked },
    }));
    rows.sort((a, b) => b.now.needWork - a.now.needWork || b.now.unknown - a.now.unknown);
    return [{ protocol, past: past.map(({ meeting }) => meeting), latest: latest.meeting, concepts: rows }];
  });
  return trends.sort((a, b) => b.latest - a.latest);
}

function conceptWeek({ meeting, students, concepts }: WeekCounts, concept: Concept): ConceptWeek {
  const { understood = 0, 'needs-work': needWork = 0, tried = 0 } = concepts[concept] ?? {};
  return { meeting, understood, needWork, unknown: students - understood - needWork, wasAsked: tried > 0 };
}

export interface Change {
  readonly since: number;
  /** The concepts on which fewer students need work than at the end of that week, and those on which more do. */
  readonly fewer: readonly Concept[];
  readonly more: readonly Concept[];
}

/**
 * Compares now with an earlier week, on the concepts that had been asked about by then. It counts only needs, because more
 * understanding may be no more than more evidence. The week of a meeting that is `live` has barely begun, so it goes back two.
 */
export function changeIn({ past, latest, concepts }: ProtocolTrend<unknown>, live: number | null): Change | null {
  const at = latest === live ? Math.max(0, past.length - 2) : past.length - 1;
  const since = past[at];
  if (since === undefined) return null;
  const compared = concepts.filter((one) => one.past.slice(0, at + 1).some(({ wasAsked }) => wasAsked));
  const changed = (sign: number): readonly Concept[] =>
    compared.flatMap((one) =>
      Math.sign(one.now.needWork - (one.past[at]?.needWork ?? 0)) === sign ? one.concept : [],
    );
  return { since, fewer: changed(-1), more: changed(1) };
}
