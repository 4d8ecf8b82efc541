/** Computes a seat's current task from what its own player can see. A seat that should wait has no task. */
import { unanswered } from '../../../../shared/protocols/paxos/play/bots/general-bot.ts';
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import { patienceOf } from '../../../../shared/protocols/paxos/play/patience.ts';
import { moveFor } from '../../../../shared/protocols/paxos/play/scene/moves.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { isAcceptor, quorumOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import type { SeatViews } from './seat-views.ts';
import type { Task } from '../../../class/model/protocol-parts.ts';

/**
 * letter: answer a letter. first: ask for promises. again: retry with a higher ballot number. accept: write the time.
 * question: answer the lesson's question.
 */
type TaskKind = 'letter' | 'first' | 'again' | 'accept' | 'claim' | 'announce' | 'order' | 'write' | 'question';

const ANY_TIME = '06:00';

/** `lastAct`: game time of this seat's last act. */
export function taskOf(seats: SeatViews, seat: Seat, lastAct: number, now: number): Task | null {
  const view = seats.views.get(seat);
  if (view === undefined || view.ended || rests(seats, seat)) return null;
  if (seats.directed) return letterFor(seats, view) ?? cuedTask(view, Math.max(lastAct, seats.due.get(seat) ?? 0));
  const cue = seats.scripts.due(seat);
  if (isAcceptor(seat) && (cue === null || cue.isAnswer)) return letterFor(seats, view);
  // An officer who has given the order is done, unless the lesson wants more. An order from the general doesn't do the officer's part.
  const hasOrder = cue === null && view.order !== undefined;
  if (hasOrder && seats.ordered.has(seat)) return null;
  if (hasOrder && view.sent.length === 0) return { seat, todo: 'first', since: lastAct, begins: true };
  const act = seats.scripts.nextMove(view, { wish: ANY_TIME, patience: patienceOf(view) }, now);
  if (act === null || (hasOrder && act.type === 'prepare')) return null;
  const ready = cue?.since ?? readySince(view, act);
  return {
    ...{ seat, todo: taskKindOf(act, view), since: Math.max(lastAct, ready) },
    begins: cue === null && act.type === 'prepare',
  };
}

/** True if the lesson wants nothing of the seat: it is raided, it has no turn in the scene, or its part is over. */
function rests({ views, scripts, scene }: SeatViews, seat: Seat): boolean {
  if (scene === null) return scripts.rests(seat);
  const view = views.get(seat);
  // A seat without a turn may still be asked a question, or for the army's order.
  if (view === undefined || (view.cue !== null && view.cue.task !== 'play')) return false;
  return view.down || (!isAcceptor(seat) && !scene.officers.includes(seat));
}

function cuedTask(view: PlayerView, since: number): Task | null {
  const { seat, cue } = view;
  if (cue?.task === 'ask') return { seat, todo: 'question', since, begins: false };
  const move = cue === null ? null : moveFor(view, cue, ANY_TIME);
  return move === null ? null : { seat, todo: taskKindOf(move, view), since, begins: false };
}

/** The first letter that this general is to answer now. */
function letterFor({ scripts }: SeatViews, view: PlayerView): Task | null {
  const letter = unanswered(view).find((one) => !scripts.delays(one));
  const since = letter === undefined ? undefined : view.received.get(letter.id)?.firstAt;
  return since === undefined ? null : { seat: view.seat, todo: 'letter', since, begins: false };
}

function taskKindOf({ type }: PlayerCommand, { proposer }: PlayerView): TaskKind {
  if (type === 'prepare') return proposer.highest === 0 ? 'first' : 'again';
  return type === 'answer' ? 'letter' : type;
}

/** When the last letter that this act needs arrived. For a new ballot number: when the wait for answers ended. */
function readySince(view: PlayerView, act: PlayerCommand): number {
  const { received, header, proposer, lastSentAt } = view;
  if (act.type === 'prepare') return proposer.highest === 0 ? 0 : lastSentAt + patienceOf(view);
  const needed = [...received.values()].filter(({ letter }) =>
    act.type === 'accept' ? letter.kind === 'promise' && letter.n === act.n : letter.kind !== 'reject',
  );
  // Promises beyond the quorum change nothing.
  const last = act.type === 'accept' ? needed[quorumOf(header.armies) - 1] : needed.at(-1);
  return last?.firstAt ?? 0;
}
