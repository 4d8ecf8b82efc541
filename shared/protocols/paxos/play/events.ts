import { letterSentBy as anyLetterSentBy, type Unstamped, type WorldEvent } from '#shared/engine/game/events.ts';
import type { Answered, Claimed, Ordered, Sent, Wrote } from '../events.ts';
import type { Letter } from '../letters.ts';
import type { Cue } from './scene/scene.ts';

type MoveEvent = Sent | Answered | Wrote | Claimed | Ordered;
export type Act = Unstamped<MoveEvent>;

export type GameEvent = MoveEvent | WorldEvent<Cue>;
export type UnstampedEvent = Unstamped<GameEvent>;

export const letterSentBy = anyLetterSentBy as (event: UnstampedEvent) => Letter | null;
