/** The letters that one player knows about in the valley: those it sent and those it received. */
import type { PlayerView } from '../../shared/game/view.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import { armyOf, type Seat } from '../../shared/game/seats.ts';

/** Ids of the sent letters that got a reply. A reply is all that a player ever learns about a sent letter. */
function answeredIds({ received }: Pick<PlayerView, 'received'>): ReadonlySet<string> {
  return new Set([...received.values()].flatMap(({ letter }) => ('re' in letter ? [letter.re as string] : [])));
}

/** The last letter to each recipient across the valley, unless it was answered. */
export function lettersOut(view: PlayerView, campOf = armyOf): readonly Letter[] {
  const answered = answeredIds(view);
  const last = new Map<Seat, Letter>();
  for (const letter of view.sent) if (crosses(letter, campOf)) last.set(letter.to, letter);
  return [...last.values()].filter(({ id }) => !answered.has(id));
}

/** The last letter that came across the valley. */
export function lastArrival({ received }: PlayerView, campOf = armyOf): Letter | null {
  return [...received.values()].findLast(({ letter }) => crosses(letter, campOf))?.letter ?? null;
}

function crosses({ from, to }: Letter, campOf: (seat: Seat) => number): boolean {
  return campOf(from) !== campOf(to);
}
