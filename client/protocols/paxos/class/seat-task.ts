/** Computes a seat's current task from what its own player can see. A seat that should wait has no task. */
import { orderForToldTime, unansweredRequests } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { retryAt } from '#shared/protocols/paxos/play/help.ts';
import { isRefused, roundRefusedAt, waitForOrder } from '#shared/protocols/paxos/play/patience.ts';
import { moveForCue } from '#shared/protocols/paxos/play/scene/moves.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { isAcceptor, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { isBattle } from '#shared/engine/game/mode.ts';
import type { SeatViews } from './seat-views.ts';
import type { SeatTask } from '#client/class/base/protocol-parts.ts';

/**
 * letter: answer a letter. first: ask for promises. again: retry with a higher ballot number. accept: write the time.
 * question: answer the lesson's question.
 */
type TaskKind = 'letter' | 'first' | 'again' | 'accept' | 'claim' | 'announce' | 'order' | 'write' | 'question';

const ANY_TIME = '06:00';

/** `lastAct`: game time of this seat's last act. `walkers` are the letters that are crossing the valley. */
export function seatTaskOf(
  seats: SeatViews,
  seat: Seat,
  lastAct: number,
  now: number,
  walkers: readonly Letter[],
): SeatTask | null {
  const view = seats.views.get(seat);
  if (view === undefined || view.ended || rests(seats, seat)) return null;
  const from = Math.max(lastAct, seats.due.get(seat) ?? 0);
  if (seats.directed) return letterFor(seats, view) ?? cuedTask(view, from);
  if (view.down) return null;
  const cue = seats.scripts.due(seat);
  if (isAcceptor(seat) && (cue === null || cue.isAnswer)) return letterFor(seats, view) ?? orderFor(seats, view);
  // An officer who has given the order is done, unless the lesson wants more. A battle goes on until every army has an order.
  const hasOrder = cue === null && view.order !== undefined && !isBattle(view.header);
  if (hasOrder && seats.ordered.has(seat)) return null;
  // If only the general has given the order, the officer still has to start a round.
  if (hasOrder && view.sent.length === 0) return { seat, todo: 'first', since: lastAct, begins: true };
  const patience = retryAt(view, true) - view.lastSentAt;
  const act = seats.scripts.nextMove(view, { wish: ANY_TIME, patience }, now);
  if (act === null || (hasOrder && act.type === 'prepare')) return null;
  const todo = taskKindOf(act, view);
  return {
    seat,
    todo,
    since: Math.max(from, cue?.since ?? readySince(seats, view, act)),
    begins: cue === null && act.type === 'prepare',
    ...(cue === null && todo === 'again' && mayYetHear(seats, view, walkers) && { mayWait: true }),
  };
}

/** Whether an officer's round is still alive, with a letter of it on a general's desk or on its way. */
function mayYetHear({ views }: SeatViews, view: PlayerView, walkers: readonly Letter[]): boolean {
  if (isRefused(view) || view.mishap === 'raid') return false;
  const letters = [...walkers, ...[...views.values()].flatMap((one) => (one.down ? [] : unansweredRequests(one)))];
  return letters.some((letter) => 'n' in letter && letter.n === view.proposer.highest);
}

/** In a battle, a general who has been told the time gives the order if their officer doesn't. */
function orderFor({ learnt }: SeatViews, view: PlayerView): SeatTask | null {
  if (!isBattle(view.header) || orderForToldTime(view) === null) return null;
  return {
    seat: view.seat,
    todo: 'order',
    since: (learnt.get(view.seat) ?? 0) + waitForOrder(view.header),
    begins: false,
  };
}

/** True if the lesson needs nothing from the seat: it is raided, it has no turn in the scene, or its part is over. */
function rests({ views, scripts, scene }: SeatViews, seat: Seat): boolean {
  if (scene === null) return scripts.rests(seat);
  const view = views.get(seat);
  // A seat without a turn may still be asked a question, or for the army's order.
  if (view === undefined || (view.cue !== null && view.cue.task !== 'play')) return false;
  return view.down || (!isAcceptor(seat) && !scene.officers.includes(seat));
}

function cuedTask(view: PlayerView, since: number): SeatTask | null {
  const { seat, cue } = view;
  if (cue?.task === 'ask') return { seat, todo: 'question', since, begins: false };
  const move = cue === null ? null : moveForCue(view, cue, ANY_TIME);
  return move === null ? null : { seat, todo: taskKindOf(move, view), since, begins: false };
}

function letterFor({ scripts }: SeatViews, view: PlayerView): SeatTask | null {
  const letter = unansweredRequests(view).find((one) => !scripts.delays(one));
  const since = letter === undefined ? undefined : view.received.get(letter.id)?.firstAt;
  return since === undefined ? null : { seat: view.seat, todo: 'letter', since, begins: false };
}

function taskKindOf({ type }: PlayerCommand, { proposer }: PlayerView): TaskKind {
  if (type === 'prepare') return proposer.highest === 0 ? 'first' : 'again';
  return type === 'answer' ? 'letter' : type;
}

/** When the last letter that this act needs arrived. For a new ballot number: when the wait for answers ended. */
function readySince({ learnt }: SeatViews, view: PlayerView, act: PlayerCommand): number {
  const { received, header, proposer, seat } = view;
  const replies = [...received.values()].filter(({ letter }) => 're' in letter && letter.n === proposer.highest);
  if (act.type === 'prepare') {
    if (proposer.highest === 0 || view.mishap === 'raid') return 0;
    return Math.max(
      retryAt(view, true),
      roundRefusedAt(view) ?? (isBattle(header) ? 0 : (replies.at(-1)?.firstAt ?? 0)),
    );
  }
  if (act.type !== 'accept') return learnt.get(seat) ?? 0;
  const promises = replies.filter(({ letter }) => letter.kind === 'promise');
  const firsts = promises.filter((one) => one === promises.find(({ letter }) => letter.from === one.letter.from));
  // Promises beyond the quorum change nothing.
  return firsts[quorumOf(header.armies) - 1]?.firstAt ?? 0;
}
