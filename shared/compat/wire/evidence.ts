/** A student's evidence and activities, as an older client knows them. */
import type { ActivityView } from '../../class/marks/activities.ts';
import type { EvidenceView, StudentMarksView } from '../../wire/marks-view.ts';
import { MARK_DETAILS_SINCE } from '../../wire/wire.ts';
import { CLASS_BATTLES_SINCE, EXCUSES_SINCE } from './versions.ts';
import { isTooNew } from './own-questions.ts';

/** The first version that knows evidence of the rules that a move kept. */
const KEPT_RULES_SINCE = 11;
/** The first version that knows how a mark is worked out. */
const SUMS_SINCE = 12;

/** `firstGameAt`: when the sitting's first game began, which stands for the start of a step of battles. */
export function workForVersion(
  { marks, evidence, activities, sums, earlierSum }: StudentMarksView,
  version: number,
  firstGameAt: number | null = null,
): StudentMarksView {
  const known = (one: ActivityView): ActivityView =>
    one.kind === 'play' && version < CLASS_BATTLES_SINCE ? { ...one, kind: 'game', at: firstGameAt } : one;
  const isCounted = ({ excused }: ActivityView): boolean => !excused || version >= EXCUSES_SINCE;
  return {
    marks,
    ...(version >= SUMS_SINCE && { sums, earlierSum }),
    ...(version >= MARK_DETAILS_SINCE && activities && { activities: activities.filter(isCounted).map(known) }),
    evidence: withHeld(evidence, version).map((one) => withoutOwnQuestion(one, version)),
  };
}

/** The outcome of the answer stays, so that the marks still add up. */
function withoutOwnQuestion(one: EvidenceView, version: number): EvidenceView {
  const { source } = one;
  const isHidden = source.kind !== 'move' && isTooNew(source.answered, version);
  return isHidden ? { ...one, source: { kind: source.kind, answered: null } } : one;
}

/**
 * Release 0.9.0 stored no `held` in a move's ungraded evidence on the rules that it kept. It is taken from other evidence of
 * that move. If there is none, a client that has never met such an item isn't sent it.
 */
function withHeld(evidence: readonly EvidenceView[], version: number): readonly EvidenceView[] {
  const moves = evidence.flatMap(({ source }) => (source.kind === 'move' && source.held ? source : []));
  return evidence.flatMap((one) => {
    const { source } = one;
    if (source.kind !== 'move' || source.held || !source.kept) return one;
    const { held } = moves.find(({ session, seq }) => session === source.session && seq === source.seq) ?? {};
    if (held !== undefined) return { ...one, source: { ...source, held } };
    return version < KEPT_RULES_SINCE ? [] : one;
  });
}
