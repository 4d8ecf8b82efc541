/** The links in the proof that Paxos is safe, and the moves that break each (SPEC.md, "The diagnosis"). */
import { faultsIn, type GradedMoves } from '#shared/engine/replay/diagnosis.ts';
import type { RuleId } from '../rules.ts';
import type { Mistake, Slip } from './mistakes.ts';

/** `proof` is the last link: an army acts on a time only if somebody has proof that it is chosen. */
export type Link = 'enough-promises' | 'true-reports' | 'highest-report' | 'promises-kept' | 'one-time' | 'proof';

/** The other rules only protect the notebook, so breaking one does its harm through a later answer. */
const LINKS: Readonly<Partial<Record<RuleId, Link>>> = {
  O1: 'enough-promises',
  O2: 'enough-promises',
  G4: 'true-reports',
  G5: 'true-reports',
  G6: 'true-reports',
  O3: 'highest-report',
  O4: 'highest-report',
  G3: 'promises-kept',
  O5: 'one-time',
  O6: 'one-time',
  G7: 'one-time',
  G11: 'one-time',
  O7: 'proof',
  O8: 'proof',
  X1: 'proof',
};

export interface BrokenLink {
  readonly link: Link;
  /** The move at which the link broke. */
  readonly slip: Slip;
  /** That move, or the earlier mistake or rain that it only followed from. */
  readonly cause: Mistake;
  /** For a broken promise: the number of the round that relied on it. */
  readonly promised?: number;
}

/** Every link that a move broke, whether or not anything came of it, in order. */
export function brokenLinksIn(graded: GradedMoves<Mistake>): readonly BrokenLink[] {
  return faultsIn(graded)
    .flatMap((cause) =>
      [cause, ...cause.sequels].flatMap((slip) => {
        const link = LINKS[slip.rule];
        return link === undefined ? [] : { link, slip, cause };
      }),
    )
    .sort((a, b) => a.slip.seq - b.slip.seq);
}

/** A failure's causes, each with the first of these links that it broke. */
export function tracedTo(
  causes: readonly Mistake[],
  links: readonly BrokenLink[],
): { readonly causes: readonly Mistake[]; readonly links: readonly BrokenLink[] } {
  return { causes, links: causes.flatMap((cause) => links.find((one) => one.cause === cause) ?? []) };
}
