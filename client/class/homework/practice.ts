/** Who is proposed for practice on which concept. */
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { conceptsNeedingWork, needsPractice, type Standings } from '#shared/class/evidence/standing.ts';
import type { Practice } from '#shared/class/homework/homework.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';

type ClassStandings = Readonly<Record<RecordId, Standings>>;

/** The concepts come from `standings`, which may be an earlier week's, and the students from where they stand `now`. */
export function proposedPractice(protocols: Outlined, standings: ClassStandings, now = standings): Practice {
  return classNeeds(protocols, standings).flatMap(({ concept }) => {
    const records = Object.keys(now).filter((record) => needsPractice(now[record]?.[concept]));
    return records.length === 0 ? [] : [{ concept, records }];
  });
}

/** All that one student needs work on. A homework has one protocol, which is that of `leading` if they need it. */
export function ownPractice(
  protocols: Outlined,
  { record, leading }: { readonly record: RecordId; readonly leading: Concept | undefined },
  now: ClassStandings,
): Practice {
  const needs = conceptsNeedingWork(now[record]);
  const [protocol] = [...needs.filter((one) => one === leading), ...needs].map((one) =>
    protocolOfTopic(protocols, one),
  );
  return needs
    .filter((concept) => protocolOfTopic(protocols, concept) === protocol)
    .map((concept) => ({ concept, records: [record] }));
}
