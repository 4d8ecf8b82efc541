/** The decisions that are a yes or a no: whether to promise, whether to accept, and whether to keep one's own time. */
import type { Side, Sides } from '#shared/engine/game/outline.ts';

/** By concept: the side of each kind of reply or option. An option's id begins with its kind. */
const SIDE_OF_KIND: Readonly<Record<string, Readonly<Record<string, Side>>>> = {
  promising: { promise: 'yes', reject: 'no' },
  accepting: { accepted: 'yes', reject: 'no' },
  choosing: { any: 'yes', time: 'no' },
};

const FAULTS_WITHIN: Readonly<Record<string, readonly string[]>> = {
  promising: ['memory-is-enough', 'rejection-is-recorded', 'L2', 'D1'],
  accepting: ['memory-is-enough', 'G7', 'G9', 'L2', 'D2'],
  choosing: ['first-delivered', 'last-delivered', 'most-frequent', 'O3', 'O4', 'O5', 'D4'],
};

function isFaultWithin(concept: string, fault: string, option: string | null): boolean {
  if (concept !== 'accepting' || fault !== 'rejection-is-recorded')
    return FAULTS_WITHIN[concept]?.includes(fault) ?? false;
  // Questions of both sides offer this refusal. Its id has the promised number, and then that of the proposal.
  const [, promised, proposed] = option?.split('-') ?? [];
  return Number(promised) > Number(proposed);
}

export const SIDES: Sides = {
  // Where nothing is reported, no habit can pick a wrong time.
  needed: { promising: ['yes', 'no'], accepting: ['yes', 'no'], choosing: ['no'] },
  isFaultWithin,
  ofOption: (concept, option) => SIDE_OF_KIND[concept]?.[option.split('-')[0] ?? ''] ?? null,
  ofMove(concept, move, letters) {
    const { type, reply } = move as { readonly type: string; readonly reply?: { readonly kind: string } | null };
    if (type !== 'accept') return SIDE_OF_KIND[concept]?.[reply?.kind ?? ''] ?? null;
    return letters.some((letter) => 'accepted' in letter && letter.accepted !== null) ? 'no' : 'yes';
  },
};
