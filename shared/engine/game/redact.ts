/**
 * `redact` returns the part of an event that one viewer may see. It lists the visible fields for each type and viewer,
 * so new fields stay hidden by default. Sequence numbers are left out and the viewer's log is renumbered. So gaps
 * reveal nothing (SPEC.md, "Fog of war").
 */
import type { GameEvent } from './events.ts';
import type { Letter, ReplyLetter } from './message-log.ts';
import type { Cue, Text } from './scene/scene.ts';
import type { Seat } from './seats.ts';

export type Viewer =
  | { readonly role: 'player'; readonly seat: Seat }
  /** A spectator sees only public events. */
  | { readonly role: 'spectator' }
  /** The red army sees messengers move. It sees neither their letters nor their fates. */
  | { readonly role: 'red' }
  | { readonly role: 'instructor' };

type Find = (id: string) => Letter | null;

export interface At {
  readonly at: number;
}

export type PublicEvent = At &
  ({ readonly type: 'paused' | 'resumed' | 'ended' } | { readonly type: 'dawn'; readonly ends: number });

/** What a player sees of the world: the public events, raids on its seat, and what a scene says to it. */
export type SeenWorld<C = Cue> =
  | PublicEvent
  | (At & { readonly type: 'crashed' | 'recovered' })
  /** A step of the scene has something to say to this seat. The other steps pass unseen. */
  | (At & { readonly type: 'narrated'; readonly text: Text })
  | (At & { readonly type: 'cued'; readonly cue: C })
  | (At & { readonly type: 'chose'; readonly step: number; readonly option: string | null });

/** What a player sees: also its own moves, and the letters that reach it. A protocol may reveal events of other types. */
export type PlayerEvent =
  | SeenWorld
  | (At & { readonly type: 'sent' | 'delivered'; readonly letter: Letter })
  | (At & {
      readonly type: 'answered';
      readonly re: string;
      readonly notebook: object;
      readonly reply: ReplyLetter | null;
    })
  | (At & { readonly type: 'wrote'; readonly notebook: object; readonly world?: true });

interface Walker {
  readonly letter: string;
  readonly copy: number;
}

/** `byRed`: the event was a move of the red army's, and counts against its allowance. */
type ByRed = At & { readonly byRed?: true };

export type RedEvent =
  | PublicEvent
  | (ByRed & Walker & { readonly type: 'departed'; readonly from: Seat; readonly to: Seat })
  | (ByRed & Walker & { readonly type: 'delivered' | 'captured' })
  /** A messenger is held or released. Its fate and the length of the hold stay hidden. */
  | (ByRed & Walker & { readonly type: 'diverted'; readonly held: boolean })
  | (ByRed & { readonly type: 'crashed' | 'recovered'; readonly seat: Seat });

export type ViewEvent = PlayerEvent | RedEvent | GameEvent;

/** The engine's own redaction. `newRedactor` adds whatever else the protocol reveals to a player. */
export function redact(event: GameEvent, viewer: Viewer, find: Find): ViewEvent | null {
  switch (viewer.role) {
    case 'instructor':
      return event;
    case 'spectator':
      return publicPart(event);
    case 'red': {
      const seen = redPart(event, find);
      return seen !== null && 'byRed' in event ? { ...seen, byRed: true } : (seen ?? publicPart(event));
    }
    case 'player':
      return publicPart(event) ?? playerPart(event, viewer.seat, find);
  }
}

function publicPart(event: GameEvent): PublicEvent | null {
  const { at, type } = event;
  if (type === 'dawn') return { at, type, ends: event.ends };
  return type === 'paused' || type === 'resumed' || type === 'ended' ? { at, type } : null;
}

function playerPart(event: GameEvent, seat: Seat, find: Find): PlayerEvent | null {
  const { at } = event;
  switch (event.type) {
    case 'sent':
      return event.letter.from === seat ? { at, type: 'sent', letter: event.letter } : null;
    case 'delivered': {
      const letter = find(event.letter);
      return letter?.to === seat ? { at, type: 'delivered', letter } : null;
    }
    case 'answered': {
      const { by, re, notebook, reply } = event;
      return by === seat ? { at, type: 'answered', re, notebook, reply } : null;
    }
    case 'wrote': {
      const { by, notebook, world } = event;
      return by === seat ? { at, type: 'wrote', notebook, ...(world === true ? { world } : {}) } : null;
    }
    case 'crashed':
    case 'recovered':
      return event.seat === seat ? { at, type: event.type } : null;
    case 'stepped': {
      const text = event.say[seat];
      return text === undefined ? null : { at, type: 'narrated', text };
    }
    case 'cued':
      return event.seat === seat ? { at, type: 'cued', cue: event.cue } : null;
    case 'chose':
      return event.seat === seat ? { at, type: 'chose', step: event.step, option: event.option } : null;
    default:
      return null;
  }
}

function redPart(event: GameEvent, find: Find): Exclude<RedEvent, PublicEvent> | null {
  switch (event.type) {
    case 'departed':
    case 'diverted':
    case 'delivered':
    case 'captured':
      break;
    case 'crashed':
    case 'recovered':
      return { at: event.at, type: event.type, seat: event.seat };
    default:
      return null;
  }
  const { at, letter: id, copy } = event;
  const letter = find(id);
  // Copy 0 is a letter delivered within its own camp, so it has no messenger for the red army to see.
  if (letter === null || copy === 0) return null;
  if (event.type === 'departed') return { at, type: 'departed', letter: id, copy, from: letter.from, to: letter.to };
  if (event.type === 'diverted') return { at, type: 'diverted', letter: id, copy, held: event.due === null };
  return { at, type: event.type, letter: id, copy };
}
