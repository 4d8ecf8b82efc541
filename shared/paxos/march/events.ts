/**
 * The moves and events of a night. Its letters are those of Paxos, and each letter's id begins with its fort's number. So
 * every event about a letter names its fort, and the engine carries them all without knowing of forts.
 */
import type { Stamp, Unstamped, WorldEvent } from '../../game/events.ts';
import type { At } from '../../game/redact.ts';
import type { Seat } from '../../game/seats.ts';
import type { Answered, Claimed, Ordered, SentLetter } from '../events.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { PlayerEvent } from '../play/redact.ts';

export const SIGNALS = ['mine', 'help', 'take'] as const;
export type Say = (typeof SIGNALS)[number];

interface AtFort {
  readonly fort: number;
}

type PaxosMove<Type> = Extract<PlayerCommand, { type: Type }>;

export type MarchMove =
  | (AtFort & PaxosMove<'prepare' | 'accept'>)
  | (AtFort & PaxosMove<'answer'> & { readonly horse?: true })
  /** Claims the time, announces it to everyone, and gives the officer's own army its order. */
  | (AtFort & Omit<PaxosMove<'claim'>, 'type'> & { readonly type: 'attack' })
  | (AtFort & { readonly type: 'signal'; readonly say: Say })
  /** The turncoat catches the next reply about this fort that goes on foot. */
  | (AtFort & { readonly type: 'ambush' })
  | { readonly type: 'accuse'; readonly seat: Seat };

/** A signal carries no time or number, so it is no part of any fort's record. */
export interface SignalLetter extends AtFort {
  readonly id: string;
  readonly from: Seat;
  readonly to: Seat;
  readonly kind: 'signal';
  readonly say: Say;
}

type OwnEvent =
  /** The general's reply about this fort goes by horse. */
  | (AtFort & { readonly type: 'galloped'; readonly by: Seat })
  | (AtFort & { readonly type: 'ambushed'; readonly by: Seat })
  | { readonly type: 'flooded'; readonly seat: Seat; readonly until: number }
  | { readonly type: 'turned'; readonly seat: Seat }
  | { readonly type: 'accused'; readonly by: Seat; readonly seat: Seat };

export type MarchEvent =
  | WorldEvent
  | Answered
  | (Stamp & { readonly type: 'sent'; readonly letter: SentLetter | SignalLetter })
  | (Claimed & AtFort)
  | (Ordered & AtFort)
  | (Stamp & OwnEvent);

export type MarchAct = Unstamped<MarchEvent>;

export type SeenEvent =
  | Exclude<PlayerEvent, { type: 'claimed' | 'ordered' }>
  | (Extract<PlayerEvent, { type: 'claimed' | 'ordered' }> & AtFort)
  | (At & { readonly type: 'sent' | 'delivered'; readonly letter: SignalLetter })
  | (At & OwnEvent)
  /** The turncoat sees a messenger leave, or catches one. Like any red army, it can't read the letter. */
  | (At & AtFort & { readonly type: 'spotted' | 'caught'; readonly from: Seat; readonly to: Seat });

/** Null for a signal. */
export function fortOfLetter(id: string): number | null {
  const dot = id.indexOf('.');
  return dot > 0 ? Number(id.slice(0, dot)) : null;
}

export const vanguardId = (fort: number, count: number): string => `${fort}.vanguard.${count}`;
export const isVanguards = (id: string): boolean => id.includes('.vanguard.');

/** The fort whose game this event belongs to. `all` for one that every fort's game has, and null for one that none has. */
export function fortOf(event: MarchEvent | SeenEvent): number | 'all' | null {
  switch (event.type) {
    case 'sent':
    case 'delivered':
      return fortOfLetter(typeof event.letter === 'string' ? event.letter : event.letter.id);
    case 'captured':
    case 'departed':
    case 'diverted':
      return fortOfLetter(event.letter);
    case 'answered':
      return fortOfLetter(event.re);
    case 'claimed':
    case 'ordered':
      return event.fort;
    case 'seated':
    case 'crashed':
    case 'recovered':
    case 'dawn':
    case 'ended':
      return 'all';
    default:
      return null;
  }
}

/** The items, one for each fort, that this event concerns. */
export function concerned<T>(byFort: readonly T[], event: MarchEvent | SeenEvent): readonly T[] {
  const fort = fortOf(event);
  return fort === 'all' ? byFort : byFort.filter((_, i) => i + 1 === fort);
}
