/** The shared part of an account: data that explains a finished game, which pages then put into words. */
import type { GameHeader } from '../game/header.ts';
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import type { Stars, Verdict, Winner } from '../game/verdict.ts';
import { gradeMoves, type Diagnosis, type Mistake } from './diagnosis.ts';
import type { Trail } from './letter-trails.ts';
import { isInstance, type SessionIndex } from './session-index.ts';

export interface MoveRef {
  readonly seat: Seat;
  readonly seq: number;
}

/** Who plays a seat after the event `seq`: a person, by pseudonym, or a bot if `player` is null. */
export interface SeatChange extends MoveRef {
  readonly player: string | null;
}

/** A move that contributed to the victory. `type` is the protocol's name for it. */
export interface Contribution extends MoveRef {
  readonly type: string;
}

/** Without the record, an account has no seatings, deeds or catches. Its outcome and stars are the same, and nearly always its mistakes. */
export interface Account<Rule extends string = string> extends Diagnosis<Mistake<Rule>> {
  readonly outcome: Verdict['outcome'];
  /** The armies succeeded, and so the red army lost. */
  readonly won: boolean;
  /** The side that scored. Only the room in which the game has just been played says so. */
  readonly winner?: Winner | undefined;
  readonly stars: Stars;
  /** None unless the armies won. */
  readonly deeds: readonly Contribution[];
  readonly seatings: readonly SeatChange[];
  /** The events up to this one happened before the players sat down. */
  readonly prelude?: number;
  readonly catches: readonly Letter[];
  /** The record says which letters a player caught, so any other loss was caused by the network. */
  readonly isCommanded: boolean;
}

/** Who took part, as far as the record says. */
export function partiesIn(
  index: (Pick<SessionIndex, 'header' | 'protocol'> & { readonly events: readonly object[] }) | null,
  trails: readonly Trail[],
): Pick<Account, 'seatings' | 'catches' | 'isCommanded'> {
  if (index === null) return { seatings: [], catches: [], isCommanded: false };
  const { header, protocol, events } = index;
  // Bots play the prologue of a scene, before anybody is seated.
  const prologue = header['scene'] === undefined ? [] : protocol.outline.seats(header.armies);
  return {
    seatings: [
      ...prologue.map((seat) => ({ seat, seq: 0, player: null })),
      ...(events as SessionIndex['events']).flatMap((event) =>
        event.type === 'seated' && (event.bot || event.player !== null)
          ? [{ seat: event.seat, seq: event.seq, player: event.bot ? null : event.player }]
          : [],
      ),
    ],
    catches: trails.flatMap(({ letter, caught }) => (caught ? [letter] : [])),
    isCommanded: isInstance(index) || (header as Partial<GameHeader>).campaign?.catches !== undefined,
  };
}

/** Undefined if the record doesn't say who made the move. */
export function seatingAt({ seatings }: Pick<Account, 'seatings'>, { seat, seq }: MoveRef): SeatChange | undefined {
  return seatings.findLast((one) => one.seat === seat && one.seq <= seq);
}

export function defaultAccount({ outcome, violations }: Verdict, stars: Stars, index: SessionIndex | null): Account {
  return {
    outcome,
    won: stars.agreed,
    stars,
    failure: null,
    deeds: [],
    ...gradeMoves(violations),
    ...partiesIn(index, []),
  };
}

/** The usual number of turning points. A game gets up to `MAX_TURNING_POINTS` if more were decisive. */
const USUAL_POINTS = 4;
export const MAX_TURNING_POINTS = 6;

/**
 * Takes the `decisive` points, fills up with the first `others`, and sorts them in game order. An event is shown only
 * once, except that a `result` follows the move that caused it.
 */
export function turningPoints<P extends { readonly seq: number; readonly result?: true }>(
  decisive: readonly P[],
  others: readonly P[],
  wanted = USUAL_POINTS,
): readonly P[] {
  const placeOf = ({ seq, result }: P): number => (result ? seq + 0.5 : seq);
  const once = (points: readonly P[]): readonly P[] =>
    points.filter((point, i) => points.findIndex((one) => placeOf(one) === placeOf(point)) === i);
  const count = Math.min(MAX_TURNING_POINTS, Math.max(wanted, once(decisive).length));
  return once([...decisive, ...others])
    .slice(0, count)
    .sort((a, b) => placeOf(a) - placeOf(b));
}
