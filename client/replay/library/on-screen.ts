/** The game that a replay is showing. Whatever downloads, shares or continues a game reads it from here. */
import { getContext, setContext } from 'svelte';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { SideLine } from '#shared/engine/replay/side-line.ts';

export interface ShownGame {
  readonly played: SessionRecord;
  readonly lines: readonly SideLine[];
  /** The side line on screen, or null for the game as played. */
  readonly line: SideLine | null;
  /** The line's record, or else `played`. */
  readonly record: SessionRecord;
  /** The playhead's position: the last event of `record` that has happened. */
  readonly seq: number;
  readonly as: Seat | 'all';
  readonly hidesFuture?: boolean;
}

/** Null outside a replay, and for a reader who has only their own log. */
type Read = () => ShownGame | null;

const ON_SCREEN = Symbol('on screen');
const MOMENT = Symbol('moment');

export function provideShownGame(read: Read): void {
  setContext(ON_SCREEN, read);
}

export const useShownGame = (): Read => getContext<Read | undefined>(ON_SCREEN) ?? (() => null);

/** The part of `ShownGame` that a reader with only their own log has too. There, `seq` counts that seat's events. */
export type ShownMoment = Partial<Pick<ShownGame, 'seq' | 'hidesFuture'>>;

export function provideShownMoment(read: () => ShownMoment): void {
  setContext(MOMENT, read);
}

export const useShownMoment = (): (() => ShownMoment) =>
  getContext<(() => ShownMoment) | undefined>(MOMENT) ?? (() => ({}));
