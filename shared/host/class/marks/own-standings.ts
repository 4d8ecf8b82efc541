/** Where a student stands now, as one of their devices may see it. */
import { scopeKey } from '#shared/class/evidence/evidence.ts';
import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';
import type { Scope } from '#shared/class/base/activities.ts';
import { piecesOfWork } from '#shared/class/marks/standings/student-stages.ts';
import { sealedScopes, standingsOfStudent, type WeekInView } from '#shared/class/marks/standings/week-standings.ts';
import { weekOf, weeksIn } from '#shared/class/marks/standings/weeks.ts';
import type { StudentRecord } from '#shared/class/people/records/records.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { mistakeAmong, type EvidenceView, type OwnStandingsView } from '#shared/wire/marks-view.ts';
import { evidenceOfPiece, loadWeek, type Loading } from './standings.ts';

interface TimedLoading extends Loading {
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

/** `own` has only the work that the device may see. */
export async function ownStandingsView(classroom: TimedLoading, own: StudentRecord): Promise<OwnStandingsView> {
  const viewed = await loadWeek(classroom);
  const sealed = sealedScopes(viewed.state, classroom.personalData.register, classroom.now());
  const standings = standingsOfStudent({ ...viewed, sealed }, own);
  const loaded = new Map<string, readonly EvidenceView[]>();
  const mistakes: Record<Concept, EvidenceView> = {};
  for (const concept of conceptsNeedingWork(standings)) {
    const scope = standings[concept]?.missedIn;
    if (scope === undefined) continue;
    const evidence = loaded.get(scopeKey(scope)) ?? (await unsealedEvidence(classroom, viewed, scope, own));
    loaded.set(scopeKey(scope), evidence);
    const mistake = mistakeAmong(evidence, standings, concept);
    if (mistake !== undefined) mistakes[concept] = mistake;
  }
  return { standings, mistakes };
}

async function unsealedEvidence(
  classroom: TimedLoading,
  viewed: WeekInView,
  scope: Scope,
  own: StudentRecord,
): Promise<readonly EvidenceView[]> {
  const week = weeksIn(viewed.state).find(({ meeting }) => meeting === weekOf(viewed.state, scope));
  const pieces = week ? piecesOfWork(viewed, week, own).filter((one) => scopeKey(one.scope) === scopeKey(scope)) : [];
  const evidence: EvidenceView[] = [];
  for (const piece of pieces) {
    const state = await classroom.archive.recall(piece.stored, piece.who);
    // The work may have been sealed during the wait.
    const sealed = sealedScopes(state, classroom.personalData.register, classroom.now());
    const isShown = ({ source }: EvidenceView): boolean => !('own' in source && sealed.includes(scopeKey(piece.stored)));
    evidence.push(...evidenceOfPiece(classroom.protocols, state, piece).filter(isShown));
  }
  return evidence;
}
