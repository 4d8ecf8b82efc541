import { RAFT, type Design } from './design.ts';
import { game } from './moves.ts';
import { divergenceStep, type Challenge, type Move } from './position.ts';

/** The limits of the search for an attack. They aren't known to be enough to break every unsafe design. */
export const ATTACK_LIMITS = { terms: 4, entries: 2 } as const;

export const attackChallenge = (design: Design): Challenge => ({
  plan: { ...RAFT, ...design },
  start: [],
  raids: true,
  ...ATTACK_LIMITS,
});

/** The search's attacks on each single flaw, and on a sample of the designs that withstood those. */
const STORED: readonly string[] = [
  'tA vAB1 oA tB vBC2 oB',
  'tA oA aAB1-1 tC oC mAC1-1',
  'tA oA aAB1-1 tC oC aAC1-1 mAC1-1',
  'tA vAB1 oA tB vBC2 oB aBC2-1 mBA2-1',
  'tA vAB1 oA tB vBC2 aAC1-1 oB aBA2-1',
  'tA vAB1 oA aAC1-1 tB vBA2 oB aBA2-1',
  'tA vAB1 oA tC vCB1 aAB1-1 oC mAC1-1',
  'tA oA oA aAB1-1 tC oC aAC1-2 mAC1-1',
  'tA vAB1 oA rB tC vCB1 aAB1-1 oC mAC1-1',
  'tA vAB1 oA aAB1-1 rB tB vBC2 oB aBA2-1',
  'tA vAB1 oA tB vBC2 oB oB aBA2-2 mBA2-2',
  'tA vAB1 oA tC vCB1 aAB1-1 oC aAC1-1 mAC1-1',
  'tA vAB1 tC vAC1 vCA1 oA vCB1 aAB1-1 oC mAC1-1',
  'tA vAB1 oA aAB1-1 rB tC vCB1 oC aAC1-1 mAC1-1',
  'tA vAB1 oA rB tC vCB1 aAB1-1 oC aAC1-1 mAC1-1',
  'tA vAB1 oA oA tC vCB1 aAB1-1 oC aAC1-2 mAC1-1',
  'tA vAB1 oA oA rB tC vCB1 aAB1-1 oC aAC1-2 mAC1-1',
  'tA vAB1 oA tB vBC2 aAC1-1 oB aAB1-1 aBC2-1 mAC1-1',
  'tA vAB1 vAC1 oA aAB1-1 rA rB tB vBA2 vBC2 oB aBA2-1',
  'tA vAB1 oA oA aAB1-1 aAB1-2 aAB1-1 tB vBC2 oB aBA2-2',
  'tA vAB1 oA oA aAB1-1 aAB1-2 aAC1-1 tC vCA2 oC aCA2-2',
  'tA vAB1 tC vAC1 oA aAB1-1 vCA1 vCB1 oC aAC1-1 mAC1-1',
  'tA vAB1 tC vAC1 vCA1 oA vCB1 aAB1-1 oC aAC1-1 mAC1-1',
  'tA vAB1 oA tB vBC2 oB oB aBA2-2 aBC2-1 aBC2-2 mBA2-2',
  'tA vAB1 oA aAB1-1 aAC1-1 rA rB tB vBA2 oB aBA2-1 aBC2-1',
  'tA vAB1 vAC1 oA tB vBA2 vBC2 oB oB aBA2-2 aBC2-1 mBA2-1',
  'tA vAB1 oA tB vBA2 tA vBC2 oB aBC2-1 vAB3 oA aAB3-1 aAB3-2',
  'tA vAB1 vAC1 oA aAB1-1 tC vCA2 vCB2 oC oC aCA2-2 aCB2-2 mCA2-2',
  'tA vAB1 vAC1 oA oA aAB1-1 aAB1-2 aAC1-1 tC vCA2 vCB2 oC aCA2-2',
  'tA vAB1 oA tB vBA2 tA vBC2 vAC3 aAC3-1 oB mAB3-1 tB vBA4 aBA4-1',
  'tA vAB1 oA aAC1-1 tB vBC2 oB aAB1-1 aBC2-1 tC vCA3 aCA3-1 aCB3-1',
  'tA vAB1 vAC1 oA aAB1-1 aAC1-1 rA rB tB vBA2 rC vBC2 oB aBA2-1 aBC2-1',
  'tA vAB1 oA aAC1-1 tB vBC2 oB aBC2-1 tC vCB3 oC aCB3-2 aAB1-1 aBA2-1 aCA3-2',
  'tA vAB1 vAC1 oA tB vBA2 vBC2 oB aBA2-1 aBC2-1 aAC1-1 tC vCA3 vCB3 aCA3-1 aCB3-1',
  'tA vAB1 vAC1 oA oA aAB1-1 aAC1-1 tB vBA2 vBC2 oB aBA2-2 aBC2-2 aAC1-2 mBC2-2',
  'tA vAB1 oA oA aAB1-1 aAB1-2 aAB1-1 aAC1-1 aAC1-2 aAC1-1 tB vBC2 oB aBA2-2 aBC2-2',
  'tA vAB1 vAC1 oA oA aAB1-1 aAB1-2 aAB1-1 aAC1-1 aAC1-2 tB vBA2 vBC2 oB aBA2-2 aBC2-2',
  'tA vAB1 vAC1 oA aAB1-1 aAC1-1 tB vBA2 vBC2 oB aBA2-2 aBA2-1 tA vAC3 aBC2-2 aAB1-1 vAB3 oA aAB3-2 aAC3-2',
];

/** Plays those of the moves that are legal, and returns them if the armies' routes diverge. */
export function tryAttack(challenge: Challenge, ids: readonly string[]): readonly Move[] | null {
  const moves: Move[] = [];
  let position = game.opening(challenge);
  for (const id of ids) {
    const move = game.legalMove(challenge, position, id);
    if (move === undefined) continue;
    moves.push(move);
    position = game.play(challenge, position, move);
    if (divergenceStep(position) !== null) return moves;
  }
  return null;
}

/** Drops each move that the attack can do without. */
function trimmed(challenge: Challenge, attack: readonly Move[]): readonly Move[] {
  for (const i of attack.keys()) {
    const shorter = tryAttack(challenge, attack.toSpliced(i, 1).map(game.moveId));
    if (shorter !== null) return trimmed(challenge, shorter);
  }
  return attack;
}

/** An attack that needs no search. There may be a shorter one. */
export function storedAttack(challenge: Challenge): readonly Move[] | undefined {
  const wins = STORED.map((ids) => tryAttack(challenge, ids.split(' '))).filter((moves) => moves !== null);
  return wins.map((moves) => trimmed(challenge, moves)).sort((a, b) => a.length - b.length)[0];
}
