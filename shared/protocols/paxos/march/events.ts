/**
 * The moves and events of a night. Its letters are those of Paxos, and each letter's id begins with its fort's number. So
 * every event about a letter names its fort, and the engine carries them all without knowing of forts.
 */
import type { Stamp, Unstamped, WorldEvent } from '#shared/engine/game/events.ts';
import type { At } from '#shared/engine/game/redact.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Answered, Claimed, Ordered, SentLetter } from '../events.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { PlayerEvent } from '../play/redact.ts';

export const SIGNALS = ['mine', 'help', 'take'] as const;
/** `unproven` is sent for an officer whose order the armies have refused. */
export type SignalKind = (typeof SIGNALS)[number] | 'unproven';

interface AtFort {
  readonly fort: number;
}

type PaxosMove<Type> = Extract<PlayerCommand, { type: Type }>;

export type PageAnswer = AtFort & Omit<PaxosMove<'answer'>, 'type'>;

export type MarchMove =
  | (AtFort & PaxosMove<'prepare' | 'accept'>)
  | (AtFort & PaxosMove<'answer'> & { readonly horse?: true })
  /** A prepare for each of these forts, in one envelope for each general. */
  | (Omit<PaxosMove<'prepare'>, 'type'> & { readonly type: 'long-prepare'; readonly forts: readonly number[] })
  /** Answers pages of one long letter, in one envelope. */
  | { readonly type: 'long-answer'; readonly answers: readonly PageAnswer[]; readonly horse?: true }
  /** Claims the time. If the claim is proven, it also announces the time and gives the officer's own army its order. */
  | (AtFort & Omit<PaxosMove<'claim'>, 'type'> & { readonly type: 'attack' })
  | (AtFort & { readonly type: 'signal'; readonly say: SignalKind })
  /** A vote for a suspected turncoat, which replaces the player's last one. */
  | { readonly type: 'accuse'; readonly seat: Seat };

/** A signal carries no time or number, so it is no part of any fort's record. */
export interface SignalLetter extends AtFort {
  readonly id: string;
  readonly from: Seat;
  readonly to: Seat;
  readonly kind: 'signal';
  readonly say: SignalKind;
}

type OwnEvent =
  /** The general's reply about this fort takes the fast horse, so it arrives sooner. */
  | (AtFort & { readonly type: 'galloped'; readonly by: Seat })
  | { readonly type: 'flooded'; readonly seat: Seat; readonly until: number }
  | { readonly type: 'turned'; readonly seat: Seat }
  /** From now on, the only move is a vote. */
  | { readonly type: 'council' }
  /** With this vote, `seat` has `votes` of those `needed` for an accusation. */
  | {
      readonly type: 'suspected';
      readonly by: Seat;
      readonly seat: Seat;
      readonly votes: number;
      readonly needed: number;
    }
  | { readonly type: 'accused'; readonly by: Seat; readonly seat: Seat };

export type MarchEvent =
  | WorldEvent
  | Answered
  | (Stamp & { readonly type: 'sent'; readonly letter: SentLetter | SignalLetter })
  | (Claimed & AtFort)
  | (Ordered & AtFort)
  | (Stamp & OwnEvent);

export type MarchAct = Unstamped<MarchEvent>;

export type MarchPlayerEvent =
  | Exclude<PlayerEvent, { type: 'claimed' | 'ordered' }>
  | (Extract<PlayerEvent, { type: 'claimed' | 'ordered' }> & AtFort)
  | (At & { readonly type: 'sent' | 'delivered'; readonly letter: SignalLetter })
  | (At & OwnEvent);

/** A move of Paxos at one fort. */
export interface FortStep extends AtFort {
  readonly command: PlayerCommand;
}

/** Splits a move into Paxos moves at single forts. An attack yields only its claim, because it is one tap. */
export function fortStepsOf(move: MarchMove): readonly FortStep[] {
  switch (move.type) {
    case 'long-prepare':
      return move.forts.map((fort) => ({ fort, command: { type: 'prepare', n: move.n, to: move.to } }));
    case 'long-answer':
      return move.answers.map(({ fort, ...answer }) => ({ fort, command: { type: 'answer', ...answer } }));
    case 'prepare':
    case 'accept':
    case 'answer':
    case 'attack': {
      const { fort, ...command } = move;
      return [{ fort, command: command.type === 'attack' ? { ...command, type: 'claim' } : command }];
    }
    default:
      return [];
  }
}

/** The pages of a long letter, or of its answer, share an `envelope`. Any other letter has one to itself. */
export const envelopeOf = (letter: { readonly id: string; readonly envelope?: string }): string =>
  letter.envelope ?? letter.id;

/** Null for a signal. */
export function fortOfLetter(id: string): number | null {
  const dot = id.indexOf('.');
  return dot > 0 ? Number(id.slice(0, dot)) : null;
}

/** The fort whose game this event belongs to. `all` for one that every fort's game has, and null for one that none has. */
export function fortOf(event: MarchEvent | MarchPlayerEvent): number | 'all' | null {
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
export function atFortsOfEvent<T>(byFort: readonly T[], event: MarchEvent | MarchPlayerEvent): readonly T[] {
  const fort = fortOf(event);
  return fort === 'all' ? byFort : byFort.filter((_, i) => i + 1 === fort);
}
