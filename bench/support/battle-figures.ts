/** What a battle's record says about the experience of its players. */
import type { Proposer, Seat } from '../../shared/engine/game/seats.ts';
import type { Letter } from '../../shared/protocols/paxos/letters.ts';
import type { PlayedBattle } from './battle-table.ts';

export function lettersIn({ events }: PlayedBattle): ReadonlyMap<string, Letter> {
  const letters = events.flatMap((event): Letter | [] =>
    event.type === 'sent' ? event.letter : event.type === 'answered' ? (event.reply ?? []) : [],
  );
  return new Map(letters.map((letter) => [letter.id, letter]));
}

export const secondsOf = ({ events }: PlayedBattle): number => (events.at(-1)?.at ?? 0) / 1000;

/** Whether the armies' last orders name different times. */
export function isParted({ events }: PlayedBattle): boolean {
  const orders = new Map(events.flatMap((event) => (event.type === 'ordered' ? [[event.army, event.value]] : [])));
  return new Set([...orders.values()].filter((value) => value !== null)).size > 1;
}

export function deedsOf(
  battle: PlayedBattle,
  seat: Seat,
): Record<'refuses' | 'reports' | 'proposes' | 'adopts', boolean> {
  const letters = lettersIn(battle);
  const own = [...letters.values()].filter(({ from }) => from === seat);
  return {
    refuses: own.some((one) => one.kind === 'reject' && letters.get(one.re)?.kind === 'accept'),
    reports: own.some((one) => one.kind === 'promise' && one.accepted !== null),
    proposes: own.some(({ kind }) => kind === 'accept'),
    adopts: own.some((one) => one.kind === 'accept' && one.value !== battle.header.wishes[seat as Proposer]),
  };
}

/** The longest time, in seconds, from a move or a letter of this seat to the next letter that reaches it, or to the end. */
export function longestSilence(battle: PlayedBattle, seat: Seat): number {
  const letters = lettersIn(battle);
  let [last, longest, open] = [0, 0, 0];
  for (const event of battle.events) {
    const letter = event.type === 'delivered' ? letters.get(event.letter) : undefined;
    const isNews = letter?.to === seat || event.type === 'ended';
    const isMove = event.type === 'sent' ? event.letter.from === seat : 'by' in event && event.by === seat;
    if (isNews && open === 0) longest = Math.max(longest, event.at - last);
    if (isNews || isMove) last = event.at;
    // A general with a letter in hand isn't waiting.
    if (isNews && (letter?.kind === 'prepare' || letter?.kind === 'accept')) open += 1;
    if (isMove && event.type === 'answered') open -= 1;
  }
  return longest / 1000;
}
