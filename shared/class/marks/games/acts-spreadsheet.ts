/** The acts of a game as rows for a spreadsheet, one for each act of each player. Players are named by pseudonym. */
import { isRain, type GameEvent } from '#shared/engine/game/events.ts';
import { modeOf } from '#shared/engine/game/mode.ts';
import type { RecordEvent, SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId, Verdict, Violation } from '#shared/engine/game/verdict.ts';

export interface BrokenRule {
  readonly rule: RuleId;
  /** False if the violation only follows from an earlier mistake. */
  readonly root: boolean;
}

export interface ActRow {
  readonly seq: number;
  /** Game time, in milliseconds. */
  readonly at: number;
  readonly seat: Seat;
  /** The room pseudonym of the seat's player. Null if the seat has no player. */
  readonly player: string | null;
  /** A bot or a student's program acted. */
  readonly bot: boolean;
  readonly event: RecordEvent;
  readonly broken: readonly BrokenRule[];
}

/** Every act with all the rules that it broke, as the spreadsheet lists them. */
export const judgedActRows = (record: SessionRecord, { violations }: Verdict): readonly ActRow[] =>
  actRows(record, violations);

export function actRows(
  { header, events }: SessionRecord,
  violations: readonly Violation<RuleId>[],
): readonly ActRow[] {
  const said = new Map<number, BrokenRule[]>();
  // Skip violations that the game world caused, such as by rain: they are no player's mistake.
  for (const { seq, rule, root, world } of violations) {
    if (world === true) continue;
    const one = { rule, root };
    const others = said.get(seq);
    if (others) others.push(one);
    else said.set(seq, [one]);
  }
  const seated = new Map<string, { readonly player: string | null; readonly bot: boolean }>();
  // Bots play the prologue of a scene and a march's vanguard, before anybody is seated.
  const unseated = { player: null, bot: header['scene'] !== undefined || modeOf(header) === 'campaign' };
  const rows: ActRow[] = [];
  for (const event of events) {
    if (isSeating(event)) seated.set(event.seat, { player: event.player, bot: event.bot || event.program === true });
    const seat = actingSeatOf(event);
    if (seat === null) continue;
    const { player, bot } = seated.get(seat) ?? unseated;
    rows.push({ seq: event.seq, at: event.at, seat, player, bot, event, broken: said.get(event.seq) ?? [] });
  }
  return rows;
}

/** The seat that made this move. Null for events of the network, the weather, the room or the host, and for a standing order. */
export function actingSeatOf(any: RecordEvent): Seat | null {
  const event = any as GameEvent;
  if (event.type === 'sent') return event.letter.from;
  // A protocol's own moves name their seat in the same way.
  return 'by' in event && !isRain(event) && !('standing' in event) ? event.by : null;
}

interface Seating extends RecordEvent {
  readonly seat: Seat;
  readonly player: string | null;
  readonly bot: boolean;
  readonly program?: unknown;
}

/** The record reader validates only protocol events, so other events may have any shape. */
export function isSeating(event: RecordEvent): event is Seating {
  const { type, seat, player, bot } = event as Partial<Record<keyof Seating, unknown>>;
  return (
    type === 'seated' &&
    typeof seat === 'string' &&
    (player === null || typeof player === 'string') &&
    typeof bot === 'boolean'
  );
}
