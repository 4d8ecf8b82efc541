/** What a film of a Paxos puzzle dwells on, and how its night ends. */
import { acceptorOf, armiesOf } from '../../../shared/game/seats.ts';
import { generalIn, timesChosen, type Position, type Setup } from '../../../shared/paxos/puzzles/position.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Ending } from '../../puzzles/dawn.svelte.ts';
import { ballotLabel } from '../words/letters.ts';
import { lateWords, proposalLabel, turnWords } from './words.ts';

export function highlight(setup: Setup, positions: readonly Position[]): string | null {
  const position = positions.at(-1);
  if (!position?.last) return null;
  const { move, request, reply, proposed, chose } = position.last;
  const { officer = 0, general = 0 } = move;
  if (chose) return (timesChosen(position).length > 1 ? m.puzzle_short_chosen_too : m.puzzle_turn_chosen)(chose);
  const before = positions.at(-2) ?? position;
  if (move.kind === 'start')
    return before.powers.timeout === position.powers.timeout ? null : m.puzzle_short_timeout({ officer });
  if (move.kind === 'late') return lateWords(before, move);
  if (move.kind === 'raid' && general > 0) return m.puzzle_short_raid({ general });
  if (move.kind === 'copy') return m.puzzle_turn_copy({ general });
  if (move.kind !== 'deliver') return turnWords(setup, positions);
  if (reply?.kind === 'reject' && request) {
    const { n, value } = request;
    const proposal = value === null ? ballotLabel(n) : proposalLabel(setup.plan, { n, value });
    return m.puzzle_short_refuse({ general, proposal });
  }
  if (proposed === undefined) return null;
  const { value, from } = proposed;
  if (from !== null) return m.puzzle_short_adopts({ officer, value });
  return position.chosen.some((one) => one.value !== value) ? m.puzzle_short_proposes({ officer, value }) : null;
}

/**
 * With two times chosen, the generals who now hold the second follow it, and the others follow the first. Each time
 * keeps at least one army, even if every general has switched.
 */
export function endingOf({ cast }: Setup, position: Position): Ending {
  const [first, second] = timesChosen(position);
  const armies = armiesOf(cast.generals);
  const free = armies.filter((army) => !generalIn(position, army).isCut);
  const holders = free.filter((army) => generalIn(position, army).accepted?.value === second);
  const followers = holders.length === 0 ? free.slice(-1) : holders.slice(holders.length === free.length ? 1 : 0);
  const won = first !== undefined && second === undefined;
  return {
    won,
    words: first === undefined ? m.puzzle_dawn_still() : won ? m.puzzle_dawn_together() : m.puzzle_dawn_split(),
    orders: armies.map((army) => {
      const seat = acceptorOf(army);
      const hour = followers.includes(army) ? (second ?? first) : first;
      if (hour === undefined || !free.includes(army)) return { seat, words: m.puzzle_dawn_stays(), fate: 'stays' };
      return { seat, hour, words: m.army_attacks({ value: hour }), fate: won ? 'attacks' : 'repelled' };
    }),
  };
}
