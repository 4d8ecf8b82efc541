/** Who is proposed for practice on which concept. */
import { classNeeds } from '#shared/class/marks/class-needs.ts';
import { needsPractice, type Standings } from '#shared/class/marks/standing.ts';
import type { Practice } from '#shared/class/model/homework.ts';
import type { RecordId } from '#shared/class/model/people.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';

export function proposedPractice(protocols: Outlined, standings: Readonly<Record<RecordId, Standings>>): Practice {
  return classNeeds(protocols, standings).flatMap(({ concept }) => {
    const records = Object.keys(standings).filter((record) => needsPractice(standings[record]?.[concept]));
    return records.length === 0 ? [] : [{ concept, records }];
  });
}
