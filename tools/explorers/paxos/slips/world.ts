/** The states of the exploration with slips, and the acts that lead from one to the next. */
import type { Request } from '#shared/protocols/paxos/letters.ts';
import { ACCEPTORS } from '../setting.ts';
import { NEW_GENERAL, type GeneralMove } from './general.ts';
import type { SlipId } from './id.ts';
import { bitOf } from './masks.ts';
import { newNodes, pack, type GeneralNode, type OfficersNode } from './nodes.ts';
import type { OfficerMove, Officers } from './officer.ts';

export interface SlipState {
  readonly officers: OfficersNode;
  readonly generals: readonly GeneralNode[];
  /** Slips not yet made: bit i for the i-th. */
  readonly left: number;
}

export type Move =
  | { readonly by: 'officer'; readonly move: OfficerMove }
  | { readonly by: 'general'; readonly army: number; readonly move: GeneralMove };

export interface Successor {
  readonly state: SlipState;
  readonly move: Move;
  /** Its cost: the letters that officers send for it, and the answer or the writing. */
  readonly acts: number;
}

/** Where a state is kept: one number for its officers and slips, one for its generals. */
export interface Address {
  readonly outer: number;
  readonly inner: number;
}

export interface SlipWorld {
  readonly start: (owners: Officers['owners']) => SlipState;
  readonly successors: (state: SlipState) => readonly Successor[];
  /** The same for states that differ only in which general is which, and which value is which. */
  readonly addressOf: (state: SlipState) => Address;
}

export function newSlipWorld(numbers: number, slips: readonly SlipId[]): SlipWorld {
  const nodes = newNodes(numbers, slips);
  const bitsOfLeft = 1 << slips.length;

  /** The slips left after an act, or null where this slip is not left. */
  function leftAfter(left: number, slip: SlipId | null): number | null {
    if (slip === null) return left;
    const bit = 1 << slips.indexOf(slip);
    return (left & bit) === 0 ? null : left & ~bit;
  }

  function successors({ officers, generals, left: before }: SlipState): readonly Successor[] {
    const found: Successor[] = [];
    for (const move of nodes.movesOf(officers, generals)) {
      const left = leftAfter(before, move.slip);
      if (left === null) continue;
      found.push({ state: { officers: move.next, generals, left }, move: { by: 'officer', move }, acts: 1 });
    }
    generals.forEach((general, i) => {
      for (const letter of [null, ...officers.officers.sent]) {
        const honest = letter === null ? [] : nodes.honestOf(general, letter);
        const all = before === 0 ? honest : [...honest, ...nodes.slipsOf(general, letter)];
        for (const { move, slip, next } of all) {
          const left = leftAfter(before, slip);
          if (left === null) continue;
          const state = { officers, generals: generals.with(i, next), left };
          found.push({ state, move: { by: 'general', army: i + 1, move }, acts: actsOf(generals, general, letter) });
        }
      }
    });
    return found;
  }

  function addressWith(officers: OfficersNode, [a, b, c]: readonly GeneralNode[], left: number): Address {
    const ids = [a?.id ?? 0, b?.id ?? 0, c?.id ?? 0] as const;
    const low = Math.min(...ids);
    const high = Math.max(...ids);
    return { outer: officers.id * bitsOfLeft + left, inner: pack(low, ids[0] + ids[1] + ids[2] - low - high, high) };
  }

  function addressOf({ officers, generals, left }: SlipState): Address {
    const plain = addressWith(officers, generals, left);
    const mirror = addressWith(nodes.mirrorOfOfficers(officers), generals.map(nodes.mirrorOf), left);
    return plain.outer - mirror.outer || plain.inner - mirror.inner ? lower(plain, mirror) : plain;
  }

  return {
    start: (owners) => ({
      officers: nodes.officers({ owners, sent: [] }),
      generals: ACCEPTORS.map(() => nodes.general(NEW_GENERAL)),
      left: bitsOfLeft - 1,
    }),
    successors,
    addressOf,
  };
}

function lower(a: Address, b: Address): Address {
  return a.outer < b.outer || (a.outer === b.outer && a.inner < b.inner) ? a : b;
}

/** A request leaves as one letter: each general but the first who answers it needs a letter of its own. */
function actsOf(generals: readonly GeneralNode[], general: GeneralNode, letter: Request | null): number {
  if (letter === null) return 1;
  const bit = bitOf(letter);
  const isAnswered = generals.some(({ grants }) => (grants & bit) !== 0);
  return isAnswered && (general.grants & bit) === 0 ? 2 : 1;
}
