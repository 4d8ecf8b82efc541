/** A drill: a few decisions at a battle's desk, with prepared letters. They are sent nowhere and count for nothing. */
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { Acceptor, Proposer, Seat } from '#shared/engine/game/seats.ts';
import type { Letter, Pair } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';

export type Attempt = PlayerCommand | 'wait';

export interface Decision {
  /** What happens at the seat first, beginning with the last decision's move. */
  readonly events: readonly PlayerEvent[];
  /** The desk offers moves of this kind. */
  readonly move: PlayerCommand;
  /** If this is given, waiting is offered too. Unless it is `right`, the solution is `move`. */
  readonly waiting?: 'right' | 'wrong';
  readonly question: () => string;
  /** Why an attempt is wrong. It is left out if the desk offers nothing wrong. */
  readonly objection?: (attempt: Attempt) => string;
}

export interface Drill {
  readonly seat: Seat;
  readonly wish: string | null;
  readonly decisions: readonly Decision[];
  /** The last move, and what the desk then says. */
  readonly ending: readonly PlayerEvent[];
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

export const delivered = (letter: Letter): PlayerEvent => ({ at: 0, type: 'delivered', letter });

/** An officer's prepares, or with a `value` their proposals. A reply names its request by `requestId`. */
export function requests(from: Proposer, n: number, value?: string): readonly PlayerEvent[] {
  const content = value === undefined ? ({ kind: 'prepare' } as const) : ({ kind: 'accept', value } as const);
  return GENERALS.map((to) => ({
    at: 0,
    type: 'sent',
    letter: { id: requestId(content.kind, n, to), from, to, n, ...content },
  }));
}

export const requestId = (kind: 'prepare' | 'accept', n: number, to: Acceptor): string => `${kind} ${n} ${to}`;

export function promise(from: Acceptor, to: Proposer, n: number, accepted: Pair | null): PlayerEvent {
  const re = requestId('prepare', n, from);
  return delivered({ id: `re ${re}`, from, to, kind: 'promise', n, accepted, re });
}

export function isSolution(attempt: Attempt, { move, waiting }: Decision): boolean {
  if (attempt === 'wait' || waiting === 'right') return attempt === 'wait' && waiting === 'right';
  if (attempt.type === 'answer' && move.type === 'answer') return attempt.reply?.kind === move.reply?.kind;
  return attempt.type === move.type && (!('value' in move) || ('value' in attempt && attempt.value === move.value));
}
