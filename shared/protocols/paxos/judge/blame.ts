/**
 * Blame (SPEC.md, "Blame"): the smallest set of root unsafe violations whose repair gives agreement. Of several
 * smallest sets it is the earliest. The game is replayed once for each set tried.
 */
import type { ProtocolEvent } from '../events.ts';
import type { Violation } from '../finding.ts';
import { agreementHolds } from '../referee.ts';
import type { RuleSettings } from '../settings.ts';
import { findingsAsPlayed, repairGame } from './repair.ts';
import { smallestSubset } from '#shared/engine/judge/smallest-subset.ts';

/** The budget of events for all replays together, which takes a second or two. A class's games need far fewer. */
const MAX_EVENTS = 1_000_000;

export function blameFor(
  settings: RuleSettings,
  events: readonly ProtocolEvent[],
  violations: readonly Violation[],
): readonly Violation[] {
  const played = findingsAsPlayed(settings, events);
  const agrees = (set: readonly Violation[]): boolean =>
    agreementHolds(repairGame(settings, events, played, new Set(set.map(({ seq }) => seq))).referee);

  const unsafe = violations.filter(({ severity }) => severity === 'unsafe');
  const roots = firstOfEachAct(unsafe.filter(({ root }) => root));
  // An `odd` notebook entry can make an unsafe act look like a consequence. If the roots aren't enough, try every unsafe act.
  const suspects = agrees(roots) ? roots : firstOfEachAct(unsafe);
  return smallestSubset(suspects, agrees, Math.ceil(MAX_EVENTS / events.length));
}

/** Keeps one violation for each act, because repairing an act fixes all of its violations. */
function firstOfEachAct(violations: readonly Violation[]): readonly Violation[] {
  return violations.filter(({ seq }, i) => violations[i - 1]?.seq !== seq);
}
