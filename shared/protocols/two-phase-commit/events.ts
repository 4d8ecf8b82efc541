import type * as Engine from '../../engine/game/events.ts';
import type { At, SeenWorld } from '../../engine/game/redact.ts';
import type { Cue } from '../../engine/game/scene/scene.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { Letter, Notebook, Reply, ReplyKind, SentKind, SentLetter } from './letters.ts';

export interface Answer {
  /** Without a `state`, the notebook stays as it is. */
  readonly entry: Partial<Notebook>;
  readonly reply: { readonly kind: ReplyKind } | null;
}

export type PlayerCommand =
  | { readonly type: 'send'; readonly kind: SentKind; readonly to: readonly Seat[] }
  | ({ readonly type: 'answer'; readonly re: string } & Answer)
  | { readonly type: 'write'; readonly entry: Notebook };

export interface Sent extends Engine.Sent {
  readonly letter: SentLetter;
}

export interface Answered extends Engine.Answered {
  readonly notebook: Notebook;
  readonly reply: Reply | null;
}

export interface Wrote extends Engine.Wrote {
  readonly notebook: Notebook;
}

export type MoveEvent = Sent | Answered | Wrote;
export type Act = Engine.Unstamped<MoveEvent>;

export type ProtocolEvent =
  | MoveEvent
  | Engine.Delivered
  | Engine.Captured
  | Engine.Crashed
  | Engine.Recovered
  | Engine.Ended;
export type ProtocolAct = Engine.Unstamped<ProtocolEvent>;

export type GameEvent<C = Cue> = MoveEvent | Engine.WorldEvent<C>;

/** A player sees only what the engine's fog lets through. */
export type PlayerEvent<C = Cue> =
  | SeenWorld<C>
  | (At & { readonly type: 'sent'; readonly letter: SentLetter })
  | (At & { readonly type: 'delivered'; readonly letter: Letter })
  | (At & Pick<Answered, 'type' | 're' | 'notebook' | 'reply'>)
  | (At & Pick<Wrote, 'type' | 'notebook' | 'world'>);

export function seatOfAct(act: Act): Seat {
  return act.type === 'sent' ? act.letter.from : act.by;
}
