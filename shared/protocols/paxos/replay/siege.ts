/** The course's attack on the finished Paxos: an analysis board on which the reader is only the red army. */
import { RECORD_FORMAT } from '../../../engine/game/header.ts';
import type { RecordEvent } from '../../../engine/game/record.ts';
import { proposersOf, type Acceptor } from '../../../engine/game/seats.ts';
import { viewAt } from '../../../engine/game/state.ts';
import { dutifully } from '../play/bots/general-bot.ts';
import { isRequest } from '../letters.ts';
import { letterSentBy, type GameEvent } from '../play/events.ts';
import type { SessionRecord } from '../play/record.ts';
import { boardAfter, deliver, passTime, play, run, type Board } from './analysis-board.ts';
import { newRound, proposalOf } from './correct-players.ts';

export const EMPTY_RECORD: SessionRecord = {
  header: { format: RECORD_FORMAT, id: 'board', armies: 3, acceptRule: 'textbook', tent: 'separate' },
  events: [],
};

/** Generals answer what has arrived after the event `seq`, copies included, and officers with a quorum propose. */
function react(board: Board, seq: number): void {
  const { header, referee } = board.state;
  passTime(board);
  for (const event of board.events.slice(seq) as GameEvent[]) {
    const letter = event.type === 'delivered' ? referee.messages.letters.get(event.letter) : undefined;
    if (letter && isRequest(letter)) play(board, letter.to, dutifully(viewAt(board, letter.to), letter));
  }
  for (const officer of proposersOf(header.armies)) {
    const proposal = proposalOf(board, officer, viewAt(board, officer).header.wish ?? '');
    if (proposal !== null) play(board, officer, proposal);
  }
}

/** The game's events, once correct players have reacted to those after `seq`. */
export function withReactions(events: readonly RecordEvent[], seq: number): readonly RecordEvent[] {
  const board = boardAfter({ ...EMPTY_RECORD, events }, Infinity);
  react(board, seq);
  return board.events;
}

/**
 * The most tempting position for the red army. Generals 2 and 3 have chosen #2, general 1 knows nothing of it, an accept
 * for #1 is on its way to general 3, who never saw a prepare, and officer 3 is asking.
 */
export function siegeOpening(): readonly RecordEvent[] {
  const board = boardAfter(EMPTY_RECORD, 0);

  /** Of the letters under this number, those to or from the generals in `arrive` do so, and one may be `held`. */
  function exchange(n: number, arrive: readonly Acceptor[], held?: Acceptor): void {
    const { messengers, referee } = board.state;
    const seq = board.events.length;
    for (const messenger of Array.from(messengers.values())) {
      const letter = referee.messages.letters.get(messenger.letter);
      if (letter === undefined || !('n' in letter) || letter.n !== n || letter.to === held) continue;
      if (arrive.some((one) => one === letter.to || one === letter.from)) deliver(board, [messenger]);
      else run(board, { ...messenger, type: 'capture' });
    }
    react(board, seq);
  }

  for (const [index, officer] of (['P1', 'P2'] as const).entries()) {
    play(board, officer, newRound(board, officer));
    exchange(index + 1, ['A1', 'A2']);
    exchange(index + 1, ['A1', 'A2']);
  }
  exchange(1, [], 'A3');
  exchange(2, ['A2', 'A3']);
  exchange(2, []);
  play(board, 'P3', newRound(board, 'P3'));
  return board.events;
}

/** The index of the first proposal after `count` events, or -1. */
export const proposalAfter = (events: readonly RecordEvent[], count: number): number =>
  (events as readonly GameEvent[]).findIndex(
    (event, index) => index >= count && letterSentBy(event)?.kind === 'accept',
  );

/** The game up to the proposal at this index, whose officer now ignores the reports. */
export function withCheat(events: readonly RecordEvent[], index: number): readonly RecordEvent[] {
  const board = boardAfter({ ...EMPTY_RECORD, events }, index);
  for (const officer of proposersOf(board.state.header.armies)) {
    const proposal = proposalOf(board, officer, '');
    if (proposal !== null) play(board, officer, { ...proposal, value: '08:00' });
  }
  return board.events;
}
