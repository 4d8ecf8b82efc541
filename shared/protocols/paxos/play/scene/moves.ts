/** The move that a cue asks for, computed from the player's own view. Bots make it, and people are prompted for it. */
import { believedTime } from '../../knowledge.ts';
import { valueSent } from '../../proposer-state.ts';
import { highestReported } from '../../safe-values.ts';
import { acceptorsOf, proposersOf } from '#shared/engine/game/seats.ts';
import { correctAnswerTo, unansweredRequests } from '../bots/general-bot.ts';
import { nextNumber, closingMoves, highestPromisedRound } from '../bots/officer-bot.ts';
import type { PlayerCommand } from '../commands.ts';
import type { PlayerView } from '../view.ts';
import type { Cue } from './scene.ts';

/** The move that a person is asked for now: the answer to a request that is waiting, or else the move of their cue. */
export function promptedMove(view: PlayerView): PlayerCommand | null {
  const [request] = unansweredRequests(view);
  if (request !== undefined) return correctAnswerTo(view, request);
  return view.cue === null ? null : moveForCue(view, view.cue, view.header.wish ?? '06:00');
}

/** Null if the cue asks for no move. `wish`: the time to propose if the officer is free to choose. */
export function moveForCue(
  view: PlayerView,
  { task, to }: Pick<Cue, 'task' | 'to'>,
  wish: string,
): PlayerCommand | null {
  const { header, seat, knowledge } = view;
  const heard = believedTime(knowledge);
  switch (task) {
    case 'prepare':
      return prepare(view);
    case 'accept':
      return accept(view, to, wish) ?? prepare(view);
    case 'confirm':
      return { type: 'announce', to: proposersOf(header.armies).filter((one) => one !== seat), value: heard ?? wish };
    case 'claim':
    case 'order':
    case 'announce':
      if (header.letters === 'announcements') return { type: 'order', value: heard };
      if (knowledge.known.size > 0) return closingMovesFor(view, task)[0] ?? null;
      return (isWorthProposing(view) ? accept(view, to, wish) : null) ?? prepare(view);
    case 'obey':
      return view.order === undefined ? { type: 'order', value: heard } : null;
    case 'ask':
    case 'play':
      return null;
  }
}

/** The closing moves that are left of a task, in order. Empty while the player can't prove that a time is chosen. */
export function closingMovesFor(view: PlayerView, task: 'claim' | 'order' | 'announce'): readonly PlayerCommand[] {
  return closingMoves(view).filter(({ type }) => type === 'claim' || type === task || task === 'announce');
}

function prepare(view: PlayerView): PlayerCommand {
  return { type: 'prepare', to: acceptorsOf(view.header.armies), n: nextNumber(view) };
}

/** Null without promises from a majority. */
function accept(view: PlayerView, to: Cue['to'], wish: string): PlayerCommand | null {
  const n = highestPromisedRound(view);
  if (n === null) return null;
  const [reported] = highestReported(view.proposer.promises.get(n) ?? new Map());
  const value = valueSent(view.proposer, n) ?? reported ?? wish;
  return { type: 'accept', to: to ?? acceptorsOf(view.header.armies), n, value };
}

/** The officer holds promises that it hasn't used, and has heard of no higher number. */
function isWorthProposing(view: PlayerView): boolean {
  const n = highestPromisedRound(view);
  return n !== null && n >= view.highestSeen && !view.proposer.accepts.has(n);
}
