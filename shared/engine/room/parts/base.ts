/** What every other part builds on: the room's identity, its settings, and the phase of its game. */
import type { Outlined } from '../../game/outline.ts';
import type { RoomEvent } from '../events.ts';
import type { RoomSettings } from '../settings.ts';

/** What the events do to one part's fields. A handler gets the state from before its event, and returns the fields that change. */
export type RoomPart<State> = {
  readonly [Type in RoomEvent['type']]?: (
    room: State,
    event: RoomEvent & { readonly type: Type },
    protocols: Outlined,
  ) => Partial<State>;
};

/** How many past games a room remembers. It is limited because a room is held in memory. */
export const GAMES_KEPT = 30;

export type RoomGamePhase = 'lobby' | 'playing' | 'over';

export interface BaseRoom {
  readonly code: string;
  /** The class that assigns this room's seats. Null if members choose their own seats. */
  readonly class: string | null;
  /** The number of the class assignment that somebody plays alone here. Null in other rooms. */
  readonly attempt: number | null;
  readonly settings: RoomSettings;
  readonly phase: RoomGamePhase;
  /** The game that is played, or was played last. */
  readonly session: string | null;
  readonly speed: number;
  /** The class has paused the game. `still`: it was paused before. */
  readonly frozen: { readonly still: boolean } | null;
  /** Everyone here may have the record of the last game. */
  readonly released: boolean;
  /** The class has closed the records of the nights and battles. */
  readonly withheld: boolean;
}

export const basePart: RoomPart<BaseRoom> = {
  opened: (_, event) => ({
    code: event.code,
    class: event.class ?? null,
    attempt: event.attempt ?? null,
    settings: event.settings,
  }),
  settled: (_, { settings }) => ({ settings }),
  resized: ({ settings }, { armies }) => ({ settings: { ...settings, armies } }),
  frozen: (_, { still }) => ({ frozen: { still } }),
  thawed: () => ({ frozen: null }),
  paced: (_, { speed }) => ({ speed }),
  begun: (_, { session }) => ({ phase: 'playing', session, released: false }),
  over: () => ({ phase: 'over' }),
  cleared: () => ({ phase: 'lobby', session: null, released: false }),
  released: () => ({ released: true }),
  withheld: (_, { on }) => ({ withheld: on }),
};
