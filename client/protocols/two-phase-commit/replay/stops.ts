/** The turning points of a game of two-phase commit, and its phases. No stop reveals a later event. */
import type { MoveRef } from '#shared/engine/replay/account.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import type { Account, AccountPoint } from '#shared/protocols/two-phase-commit/account.ts';
import type { JudgedEvent } from '#shared/protocols/two-phase-commit/judge.ts';
import { STATE_OF, type Letter } from '#shared/protocols/two-phase-commit/letters.ts';
import { OFFICER } from '#shared/protocols/two-phase-commit/outline.ts';
import { m } from '#messages';
import type { TimelinePhase, TourStop } from '#client/replay/viewer/replay-part.ts';
import { summaryPhrases } from '#client/replay/viewer/voice.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { faultReasonWords } from '../verdict/mistake-words.ts';
import { captionOf } from '../verdict/summary.ts';
import { kindWords, stateWords } from '../words.ts';

/** The opening position, and then the account's turning points in dawn's words, each with why it matters. */
export function replayStops({ header: { armies } }: SessionIndex, account: Account): readonly TourStop[] {
  // In a puzzle, everyone follows the plan, so its account has no mistakes.
  const points = account.points.filter((one) => !isWrongMove(one) || account.mistakes.length + account.rain.length > 0);
  const turning = points.map((point): TourStop => ({
    seq: point.seq,
    icon: point.type === 'decided' ? 'diamond' : isWrongMove(point) || point.type === 'split' ? 'warn' : undefined,
    moves: movesNamedIn(point),
    words: (cast) =>
      captionOf(
        point,
        summaryPhrases<Letter>(account, { cast }, ({ kind }) => kindWords(kind)),
      ).words,
    reason: () => reasonOf(point, account),
  }));
  return [{ seq: 0, words: () => m.tpc_tour_start({ armies }) }, ...turning];
}

const isWrongMove = ({ type }: AccountPoint): boolean => type === 'fault' || type === 'sequel';

function movesNamedIn(point: AccountPoint): readonly MoveRef[] {
  if (point.type === 'yes') return point.votes;
  if (point.type === 'split') return Object.values(point.split.decided).flat();
  return point.type === 'hitch' ? [{ seat: point.hitch.letter.from, seq: point.hitch.sent }] : [];
}

function reasonOf(point: AccountPoint, { failure }: Account): string | null {
  switch (point.type) {
    case 'asked':
    case 'split':
      return null;
    case 'yes':
      return m.tpc_tour_yes_why();
    case 'veto':
      return m.tpc_tour_no_why();
    case 'raid':
      return m.tpc_tour_raid_why();
    case 'decided':
      return m.tpc_tour_decision_why();
    case 'relayed':
      return m.tpc_tour_told_why();
    case 'fault':
      return faultReasonWords(point.fault, failure);
    case 'sequel':
      return ruleExplanation(point.link.rule, 'why');
    case 'hitch':
      return point.hitch.type === 'captured' ? m.tpc_tour_captured_why() : null;
  }
}

export function replayPhases({ seen }: SessionIndex, { decided }: Account): readonly TimelinePhase[] {
  const decision = decided[OFFICER];
  const [told] = Object.entries(decided)
    .flatMap(([seat, one]) => (seat !== OFFICER && one && decision && one.seq > decision.seq ? one : []))
    .sort((a, b) => a.seq - b.seq);
  const broken = (seen as readonly JudgedEvent[]).find(({ outcome }) => outcome === 'broken')?.event;
  const found: readonly (TimelinePhase | null | undefined)[] = [
    { seq: 0, look: 'open', words: () => m.tpc_phase_undecided() },
    decision && { seq: decision.seq, look: 'chosen', words: () => stateWords(STATE_OF[decision.value]) },
    told && { seq: told.seq, look: 'known', words: () => m.tpc_phase_told() },
    broken && { seq: broken.seq, look: 'broken', words: () => m.tpc_phase_broken() },
  ];
  return found.flatMap((phase) => phase ?? []);
}
