import type * as Engine from '#shared/engine/game/events.ts';
import { seatChangedBy } from '#shared/engine/game/events.ts';
import type { RecordEvent } from '#shared/engine/game/record.ts';
import type { Refusal } from '#shared/engine/game/refusal.ts';
import { acceptorsOf, armyOf, type Seat } from '#shared/engine/game/seats.ts';
import type { Action } from '#shared/engine/replay/side-line.ts';
import { isRequest } from '../letters.ts';
import { EMPTY_NOTEBOOK } from '../notebook.ts';
import type { PlayerCommand } from '../play/commands.ts';
import { letterSentBy, type GameEvent } from '../play/events.ts';
import type { SessionRecord } from '../play/record.ts';
import { add, boardAfter, deliver, messengerOf, play, run, type Board } from './analysis-board.ts';
import { playToEnd, replayRestCorrectly, makeDueMoves } from './correct-players.ts';

/** The game's events after an action at the event `seq`. A letter already delivered or captured is first put back in transit. */
export function applyReaderAction(
  record: SessionRecord,
  seq: number,
  action: Action,
): readonly RecordEvent[] | Refusal {
  let board = boardAfter(record, seq);
  if ('letter' in action && messengerOf(board, action.letter) === undefined)
    board = boardAfter({ ...record, events: withoutLanding(board, record.events.slice(0, seq), action.letter) }, seq);
  return carryOut(board, action) ?? board.events;
}

/** Takes a letter's last arrival or capture out of a game, with every move that may have depended on it. */
function withoutLanding({ state }: Board, past: readonly RecordEvent[], id: string): readonly RecordEvent[] {
  const events = past as readonly GameEvent[];
  const landing = events.findLastIndex(
    (one) => (one.type === 'delivered' || one.type === 'captured') && one.letter === id,
  );
  const gone = new Set<unknown>([id]);
  const affected = new Set<Seat | null>();
  function stays(event: GameEvent): boolean {
    if ('letter' in event && gone.has(event.letter)) {
      const letter = event.type === 'delivered' ? state.referee.messages.letters.get(event.letter) : undefined;
      // A request changes nothing until it is answered.
      if (letter !== undefined && !isRequest(letter)) affected.add(letter.to);
      return false;
    }
    if (event.type === 'answered' && gone.has(event.re)) affected.add(event.by);
    if (event.type === 'crashed' || !affected.has(seatChangedBy(event as Engine.GameEvent))) return true;
    if (event.type === 'answered' && state.header.tent === 'shared') affected.add(`P${armyOf(event.by)}`);
    gone.add(letterSentBy(event)?.id);
    return false;
  }
  return events.filter((event, i) => i < landing || stays(event)).map((event, i) => ({ ...event, seq: i + 1 }));
}

function carryOut(board: Board, action: Action): Refusal | null {
  switch (action.type) {
    case 'deliver':
    case 'capture':
    case 'copy': {
      const { type, letter } = action;
      const messenger = messengerOf(board, letter);
      if (messenger === undefined) return { code: 'no-messenger', params: { id: letter, copy: 1 } };
      return type === 'deliver' ? deliver(board, [messenger]) : run(board, { type, letter, copy: messenger.copy });
    }
    case 'deliver-all':
      return deliver(board, board.state.messengers.values());
    case 'answer-all':
      for (const seat of acceptorsOf(board.state.header.armies)) makeDueMoves(board, seat);
      return null;
    case 'raid':
    case 'recover':
      return run(board, { type: action.type, seat: action.seat });
    case 'rain':
      add(board, { type: 'wrote', by: `A${armyOf(action.seat)}`, notebook: EMPTY_NOTEBOOK, world: true });
      return null;
    case 'move':
      return play(board, action.seat, action.move as PlayerCommand);
    case 'finish':
      if (action.like) replayRestCorrectly(board, action.like.events as readonly GameEvent[], action.like.from);
      return playToEnd(board);
  }
}

export const moveAction = (seat: Seat, move: PlayerCommand): Action => ({ type: 'move', seat, move });
