/** Who is proposed for practice on which concept. */
import { allClassNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { conceptsNeedingWork, hasOpenMiss, type Standings } from '#shared/class/evidence/standing.ts';
import type { Practice } from '#shared/class/homework/homework.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';

type ClassStandings = Readonly<Record<RecordId, Standings>>;

/** The concepts come from `standings`, which may be an earlier week's, and the students from where they stand `now`. */
export function proposedPractice(protocols: Outlined, standings: ClassStandings, now = standings): Practice {
  const needs = allClassNeeds(protocols, standings).map(({ concept }) => concept);
  return onFirstProtocol(protocols, needs).flatMap((concept) => {
    const missed = Object.keys(now).filter((record) => hasOpenMiss(now[record]?.[concept]));
    const needWork = missed.filter((record) => now[record]?.[concept]?.standing === 'needs-work');
    return missed.length === 0 ? [] : [{ concept, records: needWork.length > 0 ? needWork : missed }];
  });
}

/** A homework has one protocol. */
function onFirstProtocol(protocols: Outlined, concepts: readonly Concept[]): readonly Concept[] {
  const [first] = concepts.map((concept) => protocolOfTopic(protocols, concept));
  return concepts.filter((concept) => protocolOfTopic(protocols, concept) === first);
}

/** All that one student needs work on in one protocol, which is that of `leading` if they need it. */
export function ownPractice(
  protocols: Outlined,
  { record, leading }: { readonly record: RecordId; readonly leading: Concept | undefined },
  now: ClassStandings,
): Practice {
  const needs = conceptsNeedingWork(now[record]);
  const ordered = new Set([...needs.filter((one) => one === leading), ...needs]);
  return onFirstProtocol(protocols, [...ordered]).map((concept) => ({ concept, records: [record] }));
}
