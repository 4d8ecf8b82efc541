/** The moves that the analysis board offers in one press: the correct one first, and then the tempting wrong ones. */
import type { Refusal } from '#shared/engine/game/refusal.ts';
import { acceptorsOf, armyOf, seatsOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { viewAt } from '#shared/engine/game/state.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import type { Pair, Request } from '../letters.ts';
import { decideMove } from '../play/act.ts';
import { correctAnswerTo } from '../play/bots/general-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { Act } from '../play/events.ts';
import { armyKnowsOrWasTold, findingsOnAct } from '../referee.ts';
import type { RuleId } from '../rules.ts';
import { highestReported } from '../safe-values.ts';
import { dueMove, prepareNewRound, proposalOf } from './correct-players.ts';
import type { Board } from './analysis-board.ts';

type Answer = Extract<PlayerCommand, { type: 'answer' }>;

/** What a move would do. `breaks` is null unless the referee would call it a mistake. */
export interface MovePreview {
  readonly acts: readonly Act[];
  readonly breaks: RuleId | null;
}

export function previewOf({ state }: Board, seat: Seat, move: PlayerCommand): MovePreview | Refusal {
  const acts = decideMove(state, move, seat);
  if ('code' in acts) return acts;
  // The referee judges an order only at the end, when no other can replace it.
  if (move.type === 'order' && move.value !== null && !armyKnowsOrWasTold(state.referee, armyOf(seat), move.value))
    return { acts, breaks: 'X1' };
  const found = acts.flatMap((act) => findingsOnAct(state.referee, act));
  return { acts, breaks: found.find((one) => one.root && isMistake(one))?.rule ?? null };
}

/** Grants a request, whatever the general has promised. A promise reports `accepted`. */
export function grantingAnswer(board: Board, request: Request, accepted: Pair | null): Answer {
  const { id: re, n, to } = request;
  if (request.kind === 'prepare')
    return { type: 'answer', re, entry: { promised: n }, reply: { kind: 'promise', accepted } };
  const promised = Math.max(n, viewAt(board, to).notebook.promised);
  return {
    type: 'answer',
    re,
    entry: { promised, accepted: { n, value: request.value } },
    reply: { kind: 'accepted' },
  };
}

export function refusingAnswer(board: Board, { id: re, to }: Request): Answer {
  return { type: 'answer', re, entry: {}, reply: { kind: 'reject', promised: viewAt(board, to).notebook.promised } };
}

export function answersTo(board: Board, request: Request): readonly PlayerCommand[] {
  const view = viewAt(board, request.to);
  const right = correctAnswerTo(view, request) as Answer;
  if (right.reply?.kind === 'reject') return [right, grantingAnswer(board, request, view.notebook.accepted)];
  const hasReport = right.reply?.kind === 'promise' && right.reply.accepted !== null;
  return hasReport ? [right, grantingAnswer(board, request, null)] : [right];
}

export function officerMoves(board: Board, seat: Proposer): readonly PlayerCommand[] {
  const { header, proposer, knowledge, sent } = viewAt(board, seat);
  const due = dueMove(board, seat);
  const n = proposer.highest;
  const reports = proposer.promises.get(n);
  const proposal = proposalOf(board, seat, header.wish ?? '');
  if (proposal !== null) {
    const times = [proposal.value, header.wish, ...[...(reports?.values() ?? [])].map((report) => report?.value)];
    return [...new Set(times)].flatMap((value) => (value ? [{ ...proposal, value }] : []));
  }
  if (due !== null) return [due];
  const again = prepareNewRound(board, seat);
  const [proposed] = proposer.accepts.get(n) ?? [];
  if (knowledge.known.size + knowledge.told.size > 0 || sent.at(-1)?.kind === 'announce') return [again];
  if (proposed !== undefined)
    return [again, { type: 'announce', to: seatsOf(header.armies).filter((one) => one !== seat), value: proposed }];
  const value = reports && (highestReported(reports)[0] ?? header.wish);
  return value ? [again, { type: 'accept', to: acceptorsOf(header.armies), n, value }] : [again];
}
