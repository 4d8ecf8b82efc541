import type { Finding } from '#shared/protocols/paxos/finding.ts';

/** What has to hold in every reachable state, and on every step from one. */
export type Invariant =
  /** No two values are chosen. */
  | 'agreement'
  /** The referee finds nothing in a step of the model. */
  | 'lawful-step-is-right'
  /** For every other act the referee names exactly the expected ids, and none for an allowed act. */
  | 'other-act-as-expected'
  /** A value that is not choosable in a state is never chosen, neither there nor in any later state. */
  | 'choosable-is-sound'
  /** Once something is chosen, choosable is exactly that value, and not open. */
  | 'choosable-is-the-chosen';

/** One that does not hold, and in which circumstances; the state is the caller's to add. */
export interface FailedInvariant {
  readonly invariant: Invariant;
  readonly detail: string;
}

/** How many acts were put before the referee. */
export interface Counts {
  right: number;
  wrong: number;
}

/** A violation that the referee should find. */
export type Expected = Pick<Finding, 'rule' | 'root'>;

/**
 * Compares the referee's findings on one act with the expected ones, and counts the act. `isStep`: the model takes this
 * very step.
 */
export function checkAct(
  counts: Counts,
  said: readonly Finding[],
  expected: readonly Expected[],
  isStep: boolean,
): FailedInvariant | null {
  if (expected.length === 0) counts.right += 1;
  else counts.wrong += 1;
  if (isStep && said.length > 0)
    return { invariant: 'lawful-step-is-right', detail: `the referee says ${words(said)}` };
  if (said.length === expected.length && said.every((finding, i) => isSame(finding, expected[i]))) return null;
  const detail = `expected ${words(expected)}, the referee says ${words(said)}`;
  return { invariant: 'other-act-as-expected', detail };
}

/** Names the act that went wrong. */
export function at(circumstances: unknown, { invariant, detail }: FailedInvariant): FailedInvariant {
  return { invariant, detail: `${JSON.stringify(circumstances)}: ${detail}` };
}

function isSame({ rule, root }: Finding, expected: Expected | undefined): boolean {
  return rule === expected?.rule && root === expected.root;
}

function words(findings: readonly Expected[]): string {
  return findings.map(({ rule, root }) => (root ? rule : `${rule} as a consequence`)).join(' ') || 'nothing';
}
