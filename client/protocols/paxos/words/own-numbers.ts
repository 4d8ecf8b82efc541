/** Lists an officer's own ballot numbers. Each call reads the current language, so callers redraw. */
import { firstOwnNumbers, type OfficerLineup } from '#shared/protocols/paxos/own-numbers.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { m } from '#messages';

export function ownNumbersWords(officer: Seat, among: OfficerLineup): string {
  return m.own_numbers({ numbers: firstOwnNumbers(officer, among).join(m.list_comma()) });
}
