/**
 * A drill: a few decisions at a battle's desk, with prepared letters. They are sent nowhere and count for nothing. The referee
 * says which moves are mistakes, so a drill only knows the move that its next letters answer.
 */
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { isRequest, type Letter, type Reply, type Request } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { isRefused } from '#shared/protocols/paxos/play/patience.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { eventsOf, type RetryAttempt } from '#shared/protocols/paxos/replay/retry.ts';
import { m } from '#messages';
import { currentRequests } from './letters.ts';

type Unaddressed<L> = L extends Letter ? Omit<L, 'id' | 'to' | 're'> : never;

/** A prepared letter to the player. One that is listed twice arrives as a copy. */
export type Arrival = Unaddressed<Request | Reply>;

export interface Decision {
  readonly arrivals: readonly Arrival[];
  /** The desk offers moves of this kind. If the referee would object to this one, the player should wait. */
  readonly move: PlayerCommand;
  readonly question: () => string;
  /** Explains the game in which `move` loses to the `chosen` time. The player then sees that game even if they wait. */
  readonly trap?: (chosen: string) => string;
}

export interface Drill {
  readonly seat: Seat;
  readonly wish: string | null;
  /** A move that has been made for the player. */
  readonly opening?: PlayerCommand;
  readonly decisions: readonly Decision[];
  /** What the desk says after the last move. */
  readonly moral: () => string;
}

export const GENERALS = ['A1', 'A2', 'A3'] as const;

export const headerOf = ({ wish }: Drill): PlayerHeader => ({
  format: RECORD_FORMAT,
  id: 'drill',
  armies: GENERALS.length,
  acceptRule: 'textbook',
  tent: 'separate',
  level: 'exam',
  battle: true,
  wish,
});

export const idOf = ({ from, kind, n }: Arrival): string => `${from} ${kind} ${n}`;

/** Addresses a decision's letters to the player, and each reply to the request that they really sent. */
export function deliveriesTo({ seat, sent }: PlayerView, decision: Decision | undefined): readonly PlayerEvent[] {
  return (decision?.arrivals ?? []).map((arrival) => {
    const kind = arrival.kind === 'accepted' ? 'accept' : 'prepare';
    const request = sent
      .filter(isRequest)
      .find((one) => one.kind === kind && one.n === arrival.n && one.to === arrival.from);
    const letter = { ...arrival, id: idOf(arrival), to: seat, ...(request && { re: request.id }) } as Letter;
    return { at: 0, type: 'delivered', letter };
  });
}

/** The player's log once they have made this many decisions. */
export function logAfter(drill: Drill, made: number): readonly PlayerEvent[] {
  const view = newView(headerOf(drill), drill.seat);
  const log: PlayerEvent[] = [];
  function take(events: readonly PlayerEvent[]): void {
    log.push(...events);
    events.reduce(viewEvent, view);
  }
  if (drill.opening) take(eventsOf(view, drill.opening));
  for (const decision of drill.decisions.slice(0, made)) {
    take(deliveriesTo(view, decision));
    if (isAllowed(view, decision.move)) take(eventsOf(view, decision.move));
  }
  take(deliveriesTo(view, drill.decisions[made]));
  return log;
}

const isAllowed = (view: PlayerView, move: PlayerCommand): boolean => hintsOn(view, move).length === 0;

/** Whether a move amounts to waiting: it answers with silence, or sends the current request again. */
function isWaiting(view: PlayerView, attempt: PlayerCommand): boolean {
  if (attempt.type === 'answer') return attempt.reply === null;
  return currentRequests(view).some(({ kind, n }) => kind === attempt.type && n === attempt.n);
}

/** Whether the referee allows an attempt, and the drill's next letters can follow it. */
export function leadsOn(view: PlayerView, attempt: RetryAttempt, { move }: Decision): boolean {
  if (attempt === 'nothing') return !isAllowed(view, move);
  if (!isAllowed(view, attempt)) return false;
  if (!isAllowed(view, move)) return isWaiting(view, attempt);
  switch (attempt.type) {
    case 'prepare':
    case 'accept':
      return move.type === attempt.type && move.n === attempt.n && move.to.every((one) => attempt.to.includes(one));
    case 'answer':
      return move.type === 'answer' && move.re === attempt.re && move.reply?.kind === attempt.reply?.kind;
    case 'claim':
    case 'announce':
    case 'order':
      return move.type === 'claim' && move.value === attempt.value;
    case 'write':
      return false;
  }
}

/** Why an attempt that breaks no rule leads nowhere. */
export function standstillWords(view: PlayerView, attempt: RetryAttempt, { move }: Decision): string {
  const { highest } = view.proposer;
  if (attempt === 'nothing' || isWaiting(view, attempt)) {
    if (move.type === 'answer') return m.drill_silence();
    const facts = { how: attempt === 'nothing' ? 'wait' : 'resend', n: highest };
    return isRefused(view) ? m.drill_outbid(facts) : m.drill_enough(facts);
  }
  if (attempt.type === 'order' && attempt.value === null) return m.drill_hold();
  const startsOver = attempt.type === 'prepare' && move.type !== 'prepare' && attempt.n > highest;
  return startsOver ? m.drill_starts_over({ n: highest }) : m.drill_other();
}
