/** Who is proposed for practice on which concept. */
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { needsPractice, type Standings } from '#shared/class/evidence/standing.ts';
import type { Practice } from '#shared/class/homework/homework.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';

export function proposedPractice(protocols: Outlined, standings: Readonly<Record<RecordId, Standings>>): Practice {
  return classNeeds(protocols, standings).flatMap(({ concept }) => {
    const records = Object.keys(standings).filter((record) => needsPractice(standings[record]?.[concept]));
    return records.length === 0 ? [] : [{ concept, records }];
  });
}
