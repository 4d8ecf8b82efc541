/** Where a student stands now, as one of their devices may see it. */
import { isOwnAnswer, scopeKey, type Evidence } from '#shared/class/evidence/evidence.ts';
import { isMissed } from '#shared/class/evidence/first-attempts.ts';
import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';
import type { Scope } from '#shared/class/base/activities.ts';
import { piecesOfWork, type PieceOfWork } from '#shared/class/marks/standings/student-stages.ts';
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
  const mistakes: Record<Concept, EvidenceView> = {};
  for (const concept of conceptsNeedingWork(standings)) {
    const scope = standings[concept]?.missedIn;
    const misses = scope ? await unsealedMisses(classroom, piecesIn(viewed, scope, own), concept) : [];
    const mistake = mistakeAmong(misses, standings, concept);
    if (mistake !== undefined) mistakes[concept] = mistake;
  }
  return { standings, mistakes };
}

function piecesIn(viewed: WeekInView, scope: Scope, own: StudentRecord): readonly PieceOfWork[] {
  const week = weeksIn(viewed.state).find(({ meeting }) => meeting === weekOf(viewed.state, scope));
  return week ? piecesOfWork(viewed, week, own).filter((piece) => scopeKey(piece.scope) === scopeKey(scope)) : [];
}

async function unsealedMisses(
  classroom: TimedLoading,
  pieces: readonly PieceOfWork[],
  concept: Concept,
): Promise<readonly EvidenceView[]> {
  const misses: EvidenceView[] = [];
  for (const piece of pieces) {
    const state = await classroom.archive.recall(piece.stored, piece.who);
    // The work may have been sealed during the wait.
    const sealed = sealedScopes(state, classroom.personalData.register, classroom.now());
    const isHidden = (one: Evidence): boolean => isOwnAnswer(one) && sealed.includes(scopeKey(piece.stored));
    const isShown = (one: Evidence): boolean => one.concept === concept && isMissed(one) && !isHidden(one);
    misses.push(...evidenceOfPiece(classroom.protocols, state, piece, isShown));
  }
  return misses;
}
