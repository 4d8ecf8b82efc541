/** The story's names for seats: generals and officers. Each call reads the current language, so callers redraw. */
import { armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { Violation } from '#shared/engine/game/verdict.ts';
import { m } from '#messages';

export function seatLabel(who: Violation['by']): string {
  if (who.startsWith('army ')) return m.seat_army({ army: Number(who.slice(5)) });
  const army = armyOf(who as Seat);
  return isAcceptor(who) ? m.seat_general({ army }) : m.seat_officer({ army });
}

export function seatSign(seat: Seat): string {
  const army = armyOf(seat);
  return isAcceptor(seat) ? m.seat_sign_general({ army }) : m.seat_sign_officer({ army });
}
