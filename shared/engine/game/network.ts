/**
 * The network model, which players see as the valley. A messenger's fate is drawn when it leaves, by chance and by
 * script, and recorded. The red army may capture, delay and copy messengers under way. It cannot change or forge
 * letters.
 */
import type { Letter } from './message-log.ts';
import { armyOf, type Seat } from './seats.ts';

/** Times in milliseconds of game time, chances from 0 to 1. */
export interface NetworkSettings {
  /** Shortest and longest walk. */
  readonly walk: readonly [number, number];
  readonly capture: number;
  readonly delay: number;
  /** How long a delayed messenger hides, on top of its walk. */
  readonly hiding: readonly [number, number];
  readonly copy: number;
  /** Letters within an army arrive at once and are never lost. */
  readonly ownCampAtOnce: boolean;
  readonly script: readonly ScriptLine[];
}

export const CALM_VALLEY: NetworkSettings = {
  walk: [4000, 8000],
  capture: 0,
  delay: 0,
  hiding: [10_000, 30_000],
  copy: 0,
  ownCampAtOnce: true,
  script: [],
};

/** Selects letters for a script line. An omitted field matches all. `nth` counts those that match the rest. */
export interface LetterMatch {
  readonly from?: Seat;
  readonly to?: Seat;
  readonly kind?: string;
  readonly n?: number;
  readonly nth?: number;
}

/** The first event of this type for a matching letter releases the held messengers. */
export interface ReleaseTrigger extends Omit<LetterMatch, 'nth'> {
  readonly type: 'sent' | 'delivered' | 'answered';
}

export type ScriptAction =
  | { readonly do: 'capture' }
  | { readonly do: 'delay'; readonly by: number }
  | { readonly do: 'copy'; readonly after: number }
  | { readonly do: 'hold'; readonly until: ReleaseTrigger | null };

export type ScriptLine = { readonly match: LetterMatch } & ScriptAction;

export interface Messenger {
  readonly letter: string;
  /** The copy number: 1, 2, … */
  readonly copy: number;
  /** The game time at which its walk ends. Null while it is held indefinitely. */
  readonly due: number | null;
  readonly fate: 'arrive' | 'capture';
  /** The event that releases it, while it is held. */
  readonly until: ReleaseTrigger | null;
  /** In a side line: it waits in the valley for the reader. */
  readonly byHand?: true;
}

export function matchesLetter(match: LetterMatch, letter: Letter): boolean {
  return (
    (match.from === undefined || match.from === letter.from) &&
    (match.to === undefined || match.to === letter.to) &&
    (match.kind === undefined || match.kind === letter.kind) &&
    (match.n === undefined || ('n' in letter && match.n === letter.n))
  );
}

/** Letters within one camp have no valley to cross. */
export function staysInCamp(valley: NetworkSettings, { from, to }: Letter): boolean {
  return valley.ownCampAtOnce && armyOf(from) === armyOf(to);
}

export interface ScriptProgress {
  /** The number of letters that have matched the line. */
  met: number;
  /** True once the line's awaited event has happened. */
  over: boolean;
}
