/** What a player of Paxos sees besides its letters and notebook: claims, its army's orders, and votes in a shared tent. */
import type * as Engine from '#shared/engine/game/events.ts';
import { isBattle, type ModeFlags } from '#shared/engine/game/mode.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import {
  redact as redactAny,
  type At,
  type RedEvent,
  type SeenWorld,
  type Viewer,
} from '#shared/engine/game/redact.ts';
import { armyOf, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { Claimed, SentLetter } from '../events.ts';
import { voteOf } from '../general-rules.ts';
import type { Letter, Pair, Reply } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { generalIn, type Referee } from '../referee.ts';
import type { RuleSettings } from '../settings.ts';
import type { GameEvent } from './events.ts';
import type { Cue } from './scene/scene.ts';

export interface RedactionContext {
  readonly settings: Pick<RuleSettings, 'tent'> & ModeFlags;
  readonly find: (id: string) => Letter | null;
  readonly notebook: (general: Acceptor) => Notebook;
}

export function redactionContext(referee: Referee): RedactionContext {
  return {
    settings: referee.settings,
    find: (id) => letterOf(referee.messages, id),
    notebook: (seat) => generalIn(referee, seat).notebook,
  };
}

export type PlayerEvent =
  | SeenWorld<Cue>
  | (At & { readonly type: 'sent'; readonly letter: SentLetter })
  | (At & { readonly type: 'delivered'; readonly letter: Letter })
  | (At & { readonly type: 'answered'; readonly re: string; readonly notebook: Notebook; readonly reply: Reply | null })
  | (At & { readonly type: 'wrote'; readonly notebook: Notebook; readonly world?: true })
  | (At & { readonly type: 'claimed' } & Pick<Claimed, 'n' | 'value' | 'evidence'>)
  | (At & { readonly type: 'ordered'; readonly by: Seat; readonly value: string | null; readonly standing?: true })
  /** In a shared tent the officer sees its own general vote. */
  | (At & { readonly type: 'voted'; readonly vote: Pair });

export type ViewEvent = PlayerEvent | RedEvent | GameEvent;

/** Call this before the event is applied. */
export function redact(event: GameEvent, viewer: Viewer, around: RedactionContext): ViewEvent | null {
  const seen = redactAny(event as Engine.GameEvent, viewer, around.find) as ViewEvent | null;
  return seen ?? (viewer.role === 'player' ? redactPaxosEvent(event, viewer.seat, around) : null);
}

export const redactForPlayer = (event: GameEvent, seat: Seat, around: RedactionContext): PlayerEvent | null =>
  redact(event, { role: 'player', seat }, around) as PlayerEvent | null;

export function redactPaxosEvent(event: GameEvent, seat: Seat, around: RedactionContext): PlayerEvent | null {
  const { at } = event;
  switch (event.type) {
    case 'answered': {
      const { by, re, notebook, reply } = event;
      if (around.settings.tent !== 'shared' || armyOf(by) !== armyOf(seat)) return null;
      const vote = voteOf({ letter: around.find(re), before: around.notebook(by), after: notebook, reply });
      return vote === null ? null : { at, type: 'voted', vote: { n: vote.n, value: vote.value } };
    }
    case 'claimed': {
      const { by, n, value, evidence } = event;
      return by === seat ? { at, type: 'claimed', n, value, evidence } : null;
    }
    case 'ordered': {
      const { army, by, value, standing } = event;
      // On the march, an army obeys an announcement automatically, and its players don't see that order.
      const isSeen = army === armyOf(seat) && (!standing || isBattle(around.settings));
      return isSeen ? { at, type: 'ordered', by, value, ...(standing && { standing }) } : null;
    }
    default:
      return null;
  }
}
