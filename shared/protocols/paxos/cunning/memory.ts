/**
 * What the cunning red army remembers besides the game's state. It is a fold of the log, so a restart changes nothing.
 * All times in this folder are milliseconds of game time.
 */
import { letterOf } from '../../../engine/game/message-log.ts';
import type { Seat } from '../../../engine/game/seats.ts';
import { messengerKey } from '../../../engine/game/state.ts';
import type { GameEvent } from '../play/events.ts';
import type { Ambush } from '../play/header.ts';
import type { GameState } from '../play/state.ts';

export interface Memory {
  /** The seats that no bot plays at the moment. */
  readonly people: Set<Seat>;
  /** The due times of the messengers that it may still stop. It leaves alone any that has been diverted before. */
  readonly walking: Map<string, number>;
  /** The messengers that it holds, oldest first. Those that the host holds aren't among them. */
  readonly held: Set<string>;
  /** When each letter first arrived. */
  readonly arrivedAt: Map<string, number>;
  /** When each seat last moved or changed hands, and when it last got a letter. */
  readonly movedAt: Map<Seat, number>;
  readonly heardAt: Map<Seat, number>;
  /** How long people took over their answers and proposals. */
  readonly thinking: number[];
  /** The sequence number of the last move by a person. */
  lastPersonMove: number;
  /** When the first letter was sent. */
  beganAt: number | null;
}

export interface CunningState extends GameState {
  readonly header: GameState['header'] & { readonly ambush: Ambush };
  readonly memory: Memory;
}

export const isCunning = (state: object): state is CunningState => 'memory' in state;

export function newMemory(): Memory {
  const times = { arrivedAt: new Map(), movedAt: new Map(), heardAt: new Map(), thinking: [] };
  return { people: new Set(), walking: new Map(), held: new Set(), ...times, lastPersonMove: 0, beganAt: null };
}

export function remember({ memory, referee }: CunningState, event: GameEvent): void {
  const { people, walking, held, arrivedAt, movedAt, heardAt } = memory;
  const { at } = event;
  switch (event.type) {
    case 'seated':
      people[event.player === null || event.bot ? 'delete' : 'add'](event.seat);
      movedAt.set(event.seat, at);
      return;
    case 'departed':
      if (event.due !== null && event.fate === 'arrive') walking.set(messengerKey(event), event.due);
      return;
    case 'diverted': {
      // It stops a messenger at the moment of arrival. A host can only do so earlier.
      const key = messengerKey(event);
      held[event.due === null && (walking.get(key) ?? Infinity) <= at ? 'add' : 'delete'](key);
      walking.delete(key);
      return;
    }
    case 'captured':
    case 'delivered': {
      walking.delete(messengerKey(event));
      held.delete(messengerKey(event));
      const letter = letterOf(referee.messages, event.letter);
      if (event.type === 'captured' || letter === null || arrivedAt.has(letter.id)) return;
      arrivedAt.set(letter.id, at);
      heardAt.set(letter.to, at);
      return;
    }
    case 'sent': {
      const { from, kind } = event.letter;
      memory.beganAt ??= at;
      return noteMove(memory, event, from, kind === 'accept' ? heardAt.get(from) : undefined);
    }
    case 'answered':
      return noteMove(memory, event, event.by, arrivedAt.get(event.re));
    case 'claimed':
    case 'ordered':
      return noteMove(memory, event, event.by);
    default:
  }
}

function noteMove(memory: Memory, { at, seq }: GameEvent, seat: Seat, promptedAt = at): void {
  const took = at - Math.max(promptedAt, memory.movedAt.get(seat) ?? 0);
  memory.movedAt.set(seat, at);
  if (!memory.people.has(seat)) return;
  memory.lastPersonMove = seq;
  if (took > 0) memory.thinking.push(took);
}

/** The red army's clocks are set for people who take up to this long over a move. */
const USUAL_THINKING = 6000;
const SLOWEST = 2.5;

/** The factor by which its clocks stretch for these people. */
export function slownessOf({ thinking }: Memory): number {
  const median = thinking.toSorted((a, b) => a - b)[Math.floor(thinking.length / 2)] ?? 0;
  return Math.min(SLOWEST, Math.max(1, median / USUAL_THINKING));
}
