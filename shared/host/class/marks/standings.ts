/** Works out where a class's students stand without holding up other work, and loads the attempts behind one student's standings. */
import type { Scope } from '#shared/class/base/activities.ts';
import type { ClassProtocols } from '#shared/class/base/protocol.ts';
import { isUnanswered, scopeKey, type Evidence } from '#shared/class/evidence/evidence.ts';
import type { Stage } from '#shared/class/evidence/standing.ts';
import { piecesOfWork, stagesOf, type PieceOfWork } from '#shared/class/marks/standings/student-stages.ts';
import {
  latestWeek,
  revisitedWeek,
  standingsOfStudent,
  talliesOf,
  type WeekInView,
} from '#shared/class/marks/standings/week-standings.ts';
import { weekOf, weeksIn } from '#shared/class/marks/standings/weeks.ts';
import type { MarksState } from '#shared/class/marks/types.ts';
import { recordsIn, type StudentRecord } from '#shared/class/people/records/records.ts';
import { evidenceViews, type EvidenceView, type StudentWorkView } from '#shared/wire/marks-view.ts';
import type { Clock } from '../../base/clock.ts';
import { inSteps } from '../../base/time-slicing.ts';
import type { Shelves } from '../base/log.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { GameMarker } from './game-marker.ts';

export interface Loading {
  readonly protocols: ClassProtocols;
  readonly state: MarksState;
  readonly marker: GameMarker;
  readonly archive: Shelves<MarksState>;
  readonly personalData: PersonalData;
}

/** The week of `scope`, or else the latest, once all finished games are marked. */
export async function loadWeek(classroom: Loading, scope?: Scope): Promise<WeekInView> {
  await classroom.marker.catchUp();
  const { protocols, state } = classroom;
  return scope ? { protocols, state, week: weekOf(state, scope) } : latestWeek(protocols, state);
}

/** The same, with every student's tallies at hand. */
export async function tallyWeek(classroom: Loading, clock: Clock, scope?: Scope): Promise<WeekInView> {
  const viewed = await loadWeek(classroom, scope);
  await tallyInSteps(classroom, clock, viewed);
  return viewed;
}

/** Prepares what a dashboard's first view would otherwise add up at once. */
export async function tallyRevisitedWeek(classroom: Loading, clock: Clock): Promise<void> {
  const { protocols, state } = classroom;
  const past = revisitedWeek(protocols, state);
  if (past !== undefined) await tallyInSteps(classroom, clock, { protocols, state, week: past.meeting });
}

/** A term's tallies take too long to add up in one turn. */
async function tallyInSteps({ personalData }: Loading, clock: Clock, viewed: WeekInView): Promise<void> {
  const records = recordsIn(personalData.register);
  for (const { meeting: week } of weeksIn(viewed.state).filter(({ meeting }) => meeting <= viewed.week))
    await inSteps(records, clock, (record) => talliesOf({ ...viewed, week }, record));
}

/** Of the earlier weeks, it loads only the work with each concept's latest uncleared miss, because a shelf holds a whole class's. */
export async function studentWorkView(
  { protocols, archive }: Loading,
  clock: Clock,
  viewed: WeekInView,
  record: StudentRecord,
): Promise<StudentWorkView> {
  const standings = standingsOfStudent(viewed, record);
  const weeks = weeksIn(viewed.state).filter(({ meeting }) => meeting <= viewed.week);
  const work = new Map<string, StudentWorkView['work'][number]>();
  for (const week of weeks) {
    for (const piece of piecesOfWork(viewed, week, record)) {
      const { scope, stored } = piece;
      const key = scopeKey(scope);
      const isWanted = (concept: string | null): boolean => {
        const missedIn = standings[concept ?? '']?.missedIn;
        return week.meeting === viewed.week || (missedIn !== undefined && scopeKey(missedIn) === key);
      };
      if (![null, ...Object.keys(standings)].some(isWanted)) continue;
      // Generating a piece's questions takes long enough for other work to go first.
      await new Promise<void>((resolve) => clock.soon(resolve));
      const evidence = evidenceOfPiece(protocols, await archive.recall(stored), piece, ({ concept }) =>
        isWanted(concept),
      );
      if (evidence.length > 0) work.set(key, { scope, evidence: [...(work.get(key)?.evidence ?? []), ...evidence] });
    }
  }
  const history = weeks.flatMap((week) => {
    const stages = stagesOf(viewed, week, record);
    return stages[0] ? { meeting: week.meeting, scope: stages[0].scope, outcomes: outcomesIn(stages) } : [];
  });
  return { week: viewed.week, standings, work: [...work.values()], history };
}

/** The moves and answers in a piece of work that count. `state` must include its shelf. */
export function evidenceOfPiece(
  protocols: ClassProtocols,
  state: MarksState,
  { stored, who, skipsTicket, inTime = Infinity }: PieceOfWork,
  isWanted: (one: Evidence) => boolean,
): readonly EvidenceView[] {
  const counts = (one: Evidence, i: number): boolean =>
    i < inTime && !isUnanswered(one) && !(skipsTicket && one.ticket);
  return evidenceViews(protocols, state, stored, who, (one, i) => counts(one, i) && isWanted(one));
}

function outcomesIn(stages: readonly Stage[]): StudentWorkView['history'][number]['outcomes'] {
  const outcomes: Record<string, boolean[]> = {};
  for (const [concept, attempts] of stages.flatMap((stage) => [...stage.attempts])) {
    const counted = attempts.filter(({ outcome }) => outcome !== 'routine');
    (outcomes[concept] ??= []).push(...counted.map(({ outcome }) => outcome === 'right'));
  }
  return outcomes;
}
