/** Computes a seat's current task from what its own player can see. A seat that should wait has no task. */
import { honestBot, stageBot } from '../../../shared/game/bots/script-bot.ts';
import { unanswered } from '../../../shared/game/bots/general-bot.ts';
import type { PlayerCommand } from '../../../shared/game/commands.ts';
import { patienceOf } from '../../../shared/game/patience.ts';
import { answerCue, dueCue, isOver, type Part } from '../../../shared/game/script-progress.ts';
import type { PlayerView } from '../../../shared/game/view.ts';
import { isAcceptor, quorumOf, type Seat } from '../../../shared/paxos/seats.ts';
import type { SeatViews } from './seat-views.ts';

/**
 * letter: answer a letter. first: ask for promises. again: retry with a higher ballot number. accept: write the time.
 */
export type TaskKind = 'letter' | 'first' | 'again' | 'accept' | 'claim' | 'announce' | 'order' | 'write';

export interface Task {
  readonly seat: Seat;
  readonly todo: TaskKind;
  /** Since this game time. */
  readonly since: number;
  /** True if the task is to begin a round, which any other officer may also do. */
  readonly begins: boolean;
}

const ANY_TIME = '06:00';

/** `lastAct`: game time of this seat's last act. */
export function taskOf(seats: SeatViews, seat: Seat, lastAct: number, now: number): Task | null {
  const view = seats.views.get(seat);
  if (view === undefined || view.ended) return null;
  const part = seats.parts.get(seat) ?? null;
  const cue = part === null ? null : dueCue(part);
  if (part !== null && cue === null && rests(part)) return null;
  if (isAcceptor(seat) && (cue === null || cue.do.type === 'answer')) return letterFor(view, part);
  // An army that has its order is done, unless the lesson wants more of it.
  if (cue === null && view.order !== undefined) return null;
  const act = officerAct(view, part, now);
  if (act === null) return null;
  const ready = cue === null ? readySince(view, act) : (seats.due.get(seat) ?? 0);
  return {
    ...{ seat, todo: taskKindOf(act, view), since: Math.max(lastAct, ready) },
    begins: cue === null && act.type === 'prepare',
  };
}

/** True if the seat's part in the lesson is over and the seat does nothing more. */
export function rests(part: Part): boolean {
  return isOver(part) && part.plan.then === 'rest';
}

/** The first letter that this general is to answer now. */
function letterFor(view: PlayerView, part: Part | null): Task | null {
  const letter = unanswered(view).find((one) => part === null || answerCue(part, one)?.due !== false);
  const since = letter === undefined ? undefined : view.received.get(letter.id)?.firstAt;
  return since === undefined ? null : { seat: view.seat, todo: 'letter', since, begins: false };
}

function officerAct(view: PlayerView, part: Part | null, now: number): PlayerCommand | null {
  const temper = { wish: ANY_TIME, patience: patienceOf(view) };
  return part === null ? honestBot(view, temper, now) : stageBot(view, part, temper, now);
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
