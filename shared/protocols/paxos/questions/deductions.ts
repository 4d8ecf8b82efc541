/** What a player can deduce in a running game. It supplies the answer keys for a lesson's fixed questions. */
import type { PlayerHeader } from '../play/header.ts';
import { armyOf, quorumOf } from '#shared/engine/game/seats.ts';
import { bitCount } from '../tally.ts';
import { isSearchable, timesLeft } from './knowledge.ts';
import { armyBit, partialGameOf } from './possible-games.ts';
import type { PaxosSeatPosition } from './question.ts';

export interface Deduction {
  /** Whether a time has been chosen. Null if the player cannot tell. */
  readonly chosen: boolean | null;
  /** Whether more than one time can still be chosen. Null if the player cannot tell. */
  readonly open: boolean | null;
  /** The only time that can be chosen, if the player can name it. */
  readonly value: string | null;
}

export function deduce(position: PaxosSeatPosition, header: Pick<PlayerHeader, 'letters' | 'alone'>): Deduction {
  if (header.letters === 'announcements') return { chosen: false, open: true, value: null };
  const left = timesLeft(position);
  const value = left?.values.length === 1 ? (left.values[0] ?? null) : null;
  if (left?.chosen === true) return { chosen: true, open: false, value };

  const { armies } = position;
  const voters = possibleVoters(position, header.alone === true);
  const untouched = armies - bitCount(voters.reduce((all, some) => all | some, 0));
  return {
    chosen: voters.every((some) => bitCount(some) < quorumOf(armies)) ? false : null,
    open: value !== null ? false : untouched >= quorumOf(armies) ? true : null,
    value,
  };
}

/**
 * For each number under which a time may have been proposed, the generals that may have accepted it, as a bit mask.
 * `alone`: no other officer proposes anything.
 */
function possibleVoters(position: PaxosSeatPosition, alone: boolean): readonly number[] {
  const { armies, seat, letters, votes } = position;
  const quorum = quorumOf(armies);
  if (!isSearchable(position)) {
    if (alone && !letters.some(({ kind }) => kind === 'accept')) return [];
    const everyone = (1 << armies) - 1;
    return [votes?.length === 0 ? everyone & ~armyBit(armyOf(seat)) : everyone];
  }
  return partialGameOf(position)
    .slots.filter(({ value, own, mayPromise }) => value !== null || (!own && !alone && bitCount(mayPromise) >= quorum))
    .map(({ voters, mayVote }) => voters | mayVote);
}
