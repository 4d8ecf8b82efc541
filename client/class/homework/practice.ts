/** Who is proposed for practice on which concept. */
import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
import { needsPractice, type Standings } from '#shared/class/evidence/standing.ts';
import type { Practice } from '#shared/class/homework/homework.ts';
import type { RecordId } from '#shared/class/base/people.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';

type ClassStandings = Readonly<Record<RecordId, Standings>>;

/** The concepts come from `standings`, which may be an earlier week's, and the students from where they stand `now`. */
export function proposedPractice(protocols: Outlined, standings: ClassStandings, now = standings): Practice {
  return classNeeds(protocols, standings).flatMap(({ concept }) => {
    const records = Object.keys(now).filter((record) => needsPractice(now[record]?.[concept]));
    return records.length === 0 ? [] : [{ concept, records }];
  });
}
