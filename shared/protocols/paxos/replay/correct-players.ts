import type { Refusal } from '#shared/engine/game/refusal.ts';
import {
  acceptorsOf,
  armyOf,
  proposersOf,
  seatsOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { viewAt } from '#shared/engine/game/state.ts';
import { isSameAct } from '#shared/engine/replay/steps.ts';
import { firstKnownAt } from '../knowledge.ts';
import { isRequest, type Letter, type Request } from '../letters.ts';
import { correctAnswerTo, generalBot, unansweredRequests } from '../play/bots/general-bot.ts';
import { nextNumber, officerBot } from '../play/bots/officer-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import { letterSentBy, type GameEvent } from '../play/events.ts';
import { highestReported } from '../safe-values.ts';
import { deliver, advanceBoardClock, play, run, type Board } from './analysis-board.ts';

/** A new round, under the officer's lowest number that nobody has used. In a scene, another officer may have used its numbers. */
export function prepareNewRound(board: Board, officer: Proposer): Extract<PlayerCommand, { type: 'prepare' }> {
  const { header, referee } = board.state;
  const view = viewAt(board, officer);
  let n = nextNumber(view);
  while (Number.isSafeInteger(n) && referee.owners.has(n)) n = nextNumber(view, n);
  return { type: 'prepare', to: acceptorsOf(header.armies), n };
}

/** The move that a correct player makes now. Starting a round is never due, because an officer may always wait. */
export function dueMove(board: Board, seat: Seat): PlayerCommand | null {
  const view = viewAt(board, seat);
  const { wish } = view.header;
  if (view.down) return null;
  const move = wish === null ? generalBot(view) : officerBot(view, { wish, patience: Infinity }, view.at);
  return move?.type === 'prepare' ? null : move;
}

export function makeDueMoves(board: Board, seat: Seat): void {
  for (let move = dueMove(board, seat); move !== null; move = dueMove(board, seat))
    if (play(board, seat, move) !== null) return;
}

/** A key that matches a letter with its counterpart in another line of play, ignoring values and what a reply says. */
function roleOf(letters: ReadonlyMap<string, Letter>, id: string): string {
  const letter = letters.get(id);
  if (letter === undefined) return id;
  return 're' in letter
    ? `re ${roleOf(letters, letter.re)}`
    : [letter.kind, letter.from, letter.to, 'n' in letter && letter.n].join(' ');
}

/**
 * Goes through the rest of the game as played, so that the reader's change is the only one: letters meet the same fates
 * in the same order, and players take the same turns, but correctly. What can no longer happen is skipped.
 */
export function replayRestCorrectly(board: Board, played: readonly GameEvent[], from: number): void {
  const { state } = board;
  const { letters } = state.referee.messages;
  const originals = new Map(played.flatMap((event) => letterSentBy(event) ?? []).map((one) => [one.id, one]));
  const isLike = (id: string, original: string): boolean => roleOf(letters, id) === roleOf(originals, original);
  const happened = new Set(board.events.slice(from).map((event) => JSON.stringify({ ...event, seq: 0 })));
  const rest = played.slice(from).filter((event) => !happened.has(JSON.stringify({ ...event, seq: 0 })));

  for (const [i, event] of rest.entries()) {
    // Letters that arrive one after another are one move.
    if (event.type !== 'delivered' || board.events.at(-1)?.type !== 'delivered') advanceBoardClock(board);
    if (event.type === 'delivered' || event.type === 'captured' || (event.type === 'departed' && event.copy > 1)) {
      const messenger = [...state.messengers.values()].find(({ letter }) => isLike(letter, event.letter));
      if (messenger && event.type === 'delivered') deliver(board, [messenger]);
      else if (messenger) run(board, { ...messenger, type: event.type === 'captured' ? 'capture' : 'copy' });
    } else if (event.type === 'crashed' || event.type === 'recovered') {
      run(board, { type: event.type === 'crashed' ? 'raid' : 'recover', seat: event.seat });
    } else if (event.type === 'answered') {
      const view = viewAt(board, event.by);
      const request = unansweredRequests(view).find(({ id }) => isLike(id, event.re));
      if (request) play(board, event.by, correctAnswerTo(view, request));
    } else if (event.type === 'sent' && isRequest(event.letter)) {
      const together = rest.slice(i + 1, i + state.header.armies).filter((one) => isSameAct(event, one));
      const to = new Set([event, ...together].map((one) => letterSentBy(one)?.to as Acceptor));
      const move = turnLike(board, event.letter, [...to]);
      if (move !== null) play(board, event.letter.from, move);
    } else if (event.type === 'sent') makeDueMoves(board, event.letter.from);
  }
}

/** The move that a correct officer makes in place of this request from the original game. */
function turnLike(board: Board, request: Request, to: readonly Acceptor[]): PlayerCommand | null {
  const { from, n } = request;
  const { proposer } = viewAt(board, from);
  if (request.kind === 'prepare')
    return n > proposer.highest && !board.state.referee.owners.has(n) ? { type: 'prepare', to, n } : null;
  const proposal = proposalOf(board, from, request.value);
  return proposal?.n === n ? { ...proposal, to } : null;
}

/** What an officer may propose with a majority's promises in hand. Null without them, or once it has. */
export function proposalOf(
  board: Board,
  officer: Proposer,
  wish: string,
): Extract<PlayerCommand, { type: 'accept' }> | null {
  const { header, referee } = board.state;
  const { highest: n, promises, accepts } = viewAt(board, officer).proposer;
  const reports = promises.get(n);
  if (reports === undefined || reports.size < referee.quorum || accepts.has(n)) return null;
  return { type: 'accept', to: acceptorsOf(header.armies), n, value: highestReported(reports)[0] ?? wish };
}

/** Caps the iterations of `playToEnd`. Correct players need about a dozen, but earlier mistakes may have made finishing impossible. */
const MAX_EXCHANGES = 40;

/** Plays the game to its end, delivering every letter until each army has its order. */
export function playToEnd(board: Board): Refusal | null {
  const { state } = board;
  const { armies } = state.header;
  for (const seat of state.referee.messages.down) run(board, { type: 'recover', seat });
  for (let i = 0; i < MAX_EXCHANGES; i += 1) {
    advanceBoardClock(board);
    for (const seat of seatsOf(armies)) makeDueMoves(board, seat);
    if (state.messengers.size > 0) deliver(board, state.messengers.values());
    else if (state.referee.orders.size === armies || retry(board) !== null) break;
  }
  return run(board, { type: 'end' });
}

/** Once all is quiet, one officer tries again, so there is no duel. An officer who has proof repeats the announcement. */
function retry(board: Board): Refusal | null {
  const { header, referee } = board.state;
  const officers = proposersOf(header.armies);
  const waiting = officers.filter((one) => !referee.orders.has(armyOf(one)));
  for (const seat of officers) {
    const value = firstKnownAt(viewAt(board, seat).knowledge.known)?.value;
    if (value !== undefined) return play(board, seat, { type: 'announce', to: waiting, value });
  }
  const highest = (officer: Proposer): number => viewAt(board, officer).proposer.highest;
  const seat = waiting.reduce((a, b) => (highest(b) > highest(a) ? b : a));
  return play(board, seat, prepareNewRound(board, seat));
}
