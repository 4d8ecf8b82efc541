/** The night's referee is only a list of games of Paxos. It hands each event to the game of its fort. */
import type { GameEvent } from '#shared/engine/game/events.ts';
import { addToLog, newMessageLog, type MessageLog } from '#shared/engine/game/message-log.ts';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { isMistake, type JudgedEvent } from '#shared/engine/game/verdict.ts';
import { battleOutcomeOf, fortStatusOf, type FortStatus } from '../judge/battle.ts';
import type { Letter } from '../letters.ts';
import type * as Paxos from '../play/events.ts';
import { evolve, newGame } from '../play/game.ts';
import { isProtocolEvent } from '../play/record.ts';
import type { GameState } from '../play/state.ts';
import { findingsOnAct } from '../referee.ts';
import { atFortsOfEvent, type MarchEvent, type MarchPlayerEvent, type SignalLetter } from './events.ts';
import { fortHeaderFields, fortNumbers, type MarchHeader } from './header.ts';

export interface MarchReferee {
  /** The letters of all forts, and the signals. */
  readonly messages: MessageLog<Letter | SignalLetter>;
  readonly forts: readonly GameState[];
  /** The officer who is working for the red army at the moment. */
  turncoat: Seat | null;
}

/** A spectator's header is enough. It lacks the seed, but only new letters need that. */
export function newReferee(header: MarchHeader): MarchReferee {
  const forts = fortNumbers(header.march).map((fort) =>
    newGame({ ...fortHeaderFields(header, fort), seed: `${header.seed} ${fort}`, valley: CALM_VALLEY, wishes: {} }),
  );
  return { messages: newMessageLog(header.armies), forts, turncoat: null };
}

export function advance(referee: MarchReferee, event: MarchEvent): void {
  addToLog(referee.messages, event);
  for (const game of atFortsOfEvent(referee.forts, event))
    evolve(game, { ...event, seq: game.seq + 1 } as Paxos.GameEvent);
  if (event.type === 'turned') referee.turncoat = event.seat;
  if (event.type === 'accused' && event.seat === referee.turncoat) referee.turncoat = null;
}

export const newMarchWatcher =
  (referee: MarchReferee) =>
  (event: MarchEvent): JudgedEvent => {
    const found = atFortsOfEvent(referee.forts, event).flatMap((game) =>
      isProtocolEvent(event) ? findingsOnAct(game.referee, event) : [],
    );
    advance(referee, event);
    return { event: event as GameEvent, broken: found.filter(isMistake).map(({ rule }) => rule) };
  };

/**
 * How each fort stands during the night. While an order for the chosen time is on its way to the other armies, the fort is
 * still `chosen`. It is a global fact, so it is never on a player's screen.
 */
export const fortStatuses = ({ forts }: MarchReferee, isOver = false): readonly FortStatus[] =>
  forts.map(({ referee }) => {
    const { chosen } = referee;
    const battle = battleOutcomeOf(referee);
    const status = fortStatusOf({ chosen, battle });
    const isGathering = battle.armies.every(({ value }) => value === null || value === chosen[0]?.value);
    return status === 'routed' && isGathering && !isOver ? 'chosen' : status;
  });

/** How many forts in a row are taken. The army stops at the first one that isn't. */
export function runOf(statuses: readonly FortStatus[]): number {
  const gap = statuses.findIndex((status) => status !== 'taken');
  return gap === -1 ? statuses.length : gap;
}

export interface ArmyHalt {
  readonly fort: number;
  readonly isConflict: boolean;
}

/** A split fort stops the army for good. Everyone finds that out when its orders conflict, or when the army gets there. */
export function armyHaltAt(forts: readonly { isSplit: boolean; ordered: readonly string[] }[]): ArmyHalt | null {
  for (const [i, { isSplit, ordered }] of forts.entries()) {
    const isConflict = new Set(ordered).size > 1;
    if (isSplit && (isConflict || forts.slice(0, i + 1).every((fort) => fort.ordered.length > 0)))
      return { fort: i + 1, isConflict };
  }
  return null;
}

/** What a seat sees besides its letters: its own moves and treason, the floods, and the votes. */
export function redactMarchEvent(event: MarchEvent, seat: Seat): MarchPlayerEvent | null {
  const { at } = event;
  switch (event.type) {
    case 'claimed': {
      const { type, by, fort, n, value, evidence } = event;
      return by === seat ? { at, type, fort, n, value, evidence } : null;
    }
    case 'ordered': {
      const { type, by, fort, value, standing } = event;
      return by === seat && !standing ? { at, type, fort, by, value } : null;
    }
    case 'galloped':
      return event.by === seat ? { at, type: event.type, by: seat, fort: event.fort } : null;
    case 'flooded':
      return { at, type: 'flooded', seat: event.seat, until: event.until };
    case 'turned':
      return event.seat === seat ? { at, type: 'turned', seat } : null;
    case 'council':
      return { at, type: 'council' };
    case 'accused':
      return { at, type: 'accused', by: event.by, seat: event.seat };
    case 'suspected': {
      const { type, by, votes, needed } = event;
      return { at, type, by, seat: event.seat, votes, needed };
    }
    default:
      return null;
  }
}
