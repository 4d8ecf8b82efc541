/**
 * `redact` returns the part of an event that one viewer may see. It lists the visible fields for each type and viewer,
 * so new fields stay hidden by default. Sequence numbers are left out and the viewer's log is renumbered. So gaps
 * reveal nothing (SPEC.md, "Fog of war").
 */
import type { Claimed, SentLetter } from '../events.ts';
import { voteOf } from '../general-rules.ts';
import type { Letter, Pair, Reply } from '../letters.ts';
import { letterOf } from '../../game/message-log.ts';
import type { Notebook } from '../notebook.ts';
import { generalIn, type Referee } from '../referee.ts';
import { armyOf, type Acceptor, type Seat } from '../../game/seats.ts';
import type { RuleSettings } from '../settings.ts';
import type { GameEvent } from './events.ts';
import type { Cue, Text } from './scene/scene.ts';

export type Viewer =
  | { readonly role: 'player'; readonly seat: Seat }
  /** A spectator sees only public events. */
  | { readonly role: 'spectator' }
  /** The red army sees messengers move. It sees neither their letters nor their fates. */
  | { readonly role: 'red' }
  | { readonly role: 'instructor' };

/** The data needed to redact an event: the settings, letters by id, and the notebooks before the event. */
export interface RedactionContext {
  readonly settings: Pick<RuleSettings, 'tent'>;
  readonly find: (id: string) => Letter | null;
  readonly notebook: (general: Acceptor) => Notebook;
}

/** Builds a context that reads the referee's current state. */
export function redactionContext(referee: Referee): RedactionContext {
  // Caches the last letter. Each viewer's redaction asks for the same one, and letters never change.
  let last: Letter | null = null;
  return {
    settings: referee.settings,
    find: (id) => (last?.id === id ? last : (last = letterOf(referee.messages, id))),
    notebook: (seat) => generalIn(referee, seat).notebook,
  };
}

interface At {
  readonly at: number;
}

/** Events that every viewer sees. */
export type PublicEvent = At &
  ({ readonly type: 'paused' | 'resumed' | 'ended' } | { readonly type: 'dawn'; readonly ends: number });

/** What a player sees: its own acts, the letters that reach it, its army's orders. */
export type PlayerEvent =
  | PublicEvent
  | (At & { readonly type: 'sent'; readonly letter: SentLetter })
  | (At & { readonly type: 'delivered'; readonly letter: Letter })
  | (At & { readonly type: 'answered'; readonly re: string; readonly notebook: Notebook; readonly reply: Reply | null })
  | (At & { readonly type: 'wrote'; readonly notebook: Notebook; readonly world?: true })
  | (At & { readonly type: 'claimed' } & Pick<Claimed, 'n' | 'value' | 'evidence'>)
  | (At & { readonly type: 'ordered'; readonly by: Seat; readonly value: string | null })
  /** In a shared tent the officer sees its own general vote. */
  | (At & { readonly type: 'voted'; readonly vote: Pair })
  | (At & { readonly type: 'crashed' | 'recovered' })
  /** A step of the scene has something to say to this seat. The other steps pass unseen. */
  | (At & { readonly type: 'narrated'; readonly text: Text })
  | (At & { readonly type: 'cued'; readonly cue: Cue })
  | (At & { readonly type: 'chose'; readonly step: number; readonly option: string });

interface Walker {
  readonly letter: string;
  readonly copy: number;
}

export type RedEvent =
  | PublicEvent
  | (At & Walker & { readonly type: 'departed'; readonly from: Seat; readonly to: Seat })
  | (At & Walker & { readonly type: 'delivered' | 'captured' })
  /** The messenger stops or goes on. Its fate and how long it waits stay hidden. */
  | (At & Walker & { readonly type: 'diverted'; readonly held: boolean })
  | (At & { readonly type: 'crashed' | 'recovered'; readonly seat: Seat });

export type ViewEvent = PlayerEvent | RedEvent | GameEvent;

/** Call this before the event is applied. Redaction must read the state from before the event. */
export function redact(event: GameEvent, viewer: Viewer, around: RedactionContext): ViewEvent | null {
  switch (viewer.role) {
    case 'instructor':
      return event;
    case 'spectator':
      return publicPart(event);
    case 'red':
      return publicPart(event) ?? redPart(event, around);
    case 'player':
      return publicPart(event) ?? playerPart(event, viewer.seat, around);
  }
}

/** A player's log: what `redact` leaves of each event, in order. */
export function redactForPlayer(event: GameEvent, seat: Seat, around: RedactionContext): PlayerEvent | null {
  return publicPart(event) ?? playerPart(event, seat, around);
}

function publicPart(event: GameEvent): PublicEvent | null {
  const { at, type } = event;
  if (type === 'dawn') return { at, type, ends: event.ends };
  return type === 'paused' || type === 'resumed' || type === 'ended' ? { at, type } : null;
}

function playerPart(event: GameEvent, seat: Seat, around: RedactionContext): PlayerEvent | null {
  const { at } = event;
  switch (event.type) {
    case 'sent':
      return event.letter.from === seat ? { at, type: 'sent', letter: event.letter } : null;
    case 'delivered': {
      const letter = around.find(event.letter);
      return letter?.to === seat ? { at, type: 'delivered', letter } : null;
    }
    case 'answered': {
      const { by, re, notebook, reply } = event;
      if (by === seat) return { at, type: 'answered', re, notebook, reply };
      const shares = around.settings.tent === 'shared' && armyOf(by) === armyOf(seat);
      const before = around.notebook(by);
      const vote = shares ? voteOf({ letter: around.find(re), before, after: notebook, reply }) : null;
      return vote === null ? null : { at, type: 'voted', vote: { n: vote.n, value: vote.value } };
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
    case 'claimed': {
      const { by, n, value, evidence } = event;
      return by === seat ? { at, type: 'claimed', n, value, evidence } : null;
    }
    case 'ordered': {
      const { army, by, value } = event;
      return army === armyOf(seat) ? { at, type: 'ordered', by, value } : null;
    }
    case 'captured':
    case 'departed':
    case 'diverted':
    case 'paused':
    case 'resumed':
    case 'dawn':
    case 'seated':
    case 'ended':
      return null;
  }
}

function redPart(event: GameEvent, { find }: RedactionContext): RedEvent | null {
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
  // Copy 0 never crossed the valley.
  if (letter === null || copy === 0) return null;
  if (event.type === 'departed') return { at, type: 'departed', letter: id, copy, from: letter.from, to: letter.to };
  if (event.type === 'diverted') return { at, type: 'diverted', letter: id, copy, held: event.due === null };
  return { at, type: event.type, letter: id, copy };
}
