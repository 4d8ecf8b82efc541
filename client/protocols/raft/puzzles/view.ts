import { game, findByTerm } from '#shared/protocols/raft/moves.ts';
import {
  GENERALS,
  moveId,
  NAMES,
  type Challenge,
  type Delivery,
  type RaftPosition,
} from '#shared/protocols/raft/position.ts';
import { m } from '#messages';
import { capitalised } from '#client/ui/words/text.ts';
import type { BoardView, LetterBody, LetterView, ServerView } from '../board/view.ts';
import { knowsOfDuplicates } from './plan.ts';
import { isRefusalMissed, moveWords } from './words.ts';

/** A letter shows a field only if the plan has the rule that reads it. */
function bodyOf({ plan }: Challenge, { generals }: RaftPosition, { kind, from, term, step }: Delivery): LetterBody {
  if (kind === 'request') {
    const { length, lastTerm } = findByTerm(generals[from].requests, term);
    return plan.whom === 'anyone' ? { kind } : { kind, lastStep: length, lastTerm };
  }
  const { log } = findByTerm(generals[from].reigns, term);
  const entry = log[step - 1];
  if (entry === undefined) throw new RangeError(`no letter about step ${step} was sent in term ${term}`);
  const previousTerm = plan.check === 'length' ? undefined : log[step - 2]?.term;
  return kind === 'march' ? { kind, step, entry } : { kind: 'append', step, entries: [entry], previousTerm };
}

/** A letter's accessible name includes every field that is drawn on it. */
function labelOf(move: string, body: LetterBody): string {
  if ('lastStep' in body) return m.raft_board_request_label({ move, step: body.lastStep, term: body.lastTerm });
  if (body.kind !== 'append' || body.previousTerm === undefined) return move;
  return m.raft_board_append_label({ move, term: body.previousTerm });
}

function letterOf(challenge: Challenge, position: RaftPosition, letter: Delivery, isCopy: boolean): LetterView {
  const { isIdle } = game.play(challenge, position, letter);
  const body = bodyOf(challenge, position, letter);
  const first = labelOf(capitalised(moveWords(position, letter)), body);
  const move = isCopy ? m.raft_board_copy_label({ move: first }) : first;
  return {
    ...letter,
    ...body,
    id: moveId(letter),
    label: isIdle ? m.raft_board_idle({ move }) : move,
    isCopy,
    state: isIdle ? 'idle' : undefined,
  };
}

/** The refusals that a picture needs: one that is captured, or all those of a letter that went to both others. */
function refusalsIn(position: RaftPosition): readonly LetterView[] {
  const { last, generals, refusal, alsoRefused } = position;
  if (last === null || 'at' in last) return [];
  const kind = last.kind === 'request' ? 'request-reply' : 'append-reply';
  const refusers = GENERALS.filter((id) => id === alsoRefused || (id === last.to && refusal !== null));
  return refusers.flatMap((from): readonly LetterView[] => {
    const mayBeStale = refusal === 'stale' || from === alsoRefused;
    const state = mayBeStale && isRefusalMissed(position, { ...last, to: from }) ? 'captured' : undefined;
    if (state === undefined && alsoRefused === undefined) return [];
    return [{ id: `refusal ${from}`, kind, isRefusal: true, from, to: last.from, term: generals[from].term, state }];
  });
}

function lastIn({ last, refusal, alsoRefused }: RaftPosition): BoardView['last'] {
  if (last === null) return undefined;
  if ('at' in last) return { at: last.at };
  return { at: last.to, answer: refusal === null ? 'accepted' : 'refused', alsoRefused };
}

export function boardViewOf(challenge: Challenge, positions: readonly RaftPosition[]): BoardView {
  const position = positions.at(-1) ?? game.opening(challenge);
  const moves = game.legalMoves(challenge, position);
  const servers = GENERALS.map((id): ServerView => {
    const { role, term, votedFor, log, route } = position.generals[id];
    const powers = moves
      .filter((move) => 'at' in move && move.at === id)
      .map((move) => ({
        id: moveId(move),
        title: m.raft_board_power(move),
        label: capitalised(moveWords(position, move)),
      }));
    const outage = id === challenge.cutOff ? 'cut-off' : undefined;
    return { name: NAMES[id], role, term, votedFor, log, route, outage, powers };
  });
  // A leader resends an append after a log mismatch, so that letter doesn't count as delivered.
  const delivered = new Set(
    positions.flatMap(({ last, refusal }) => (last && refusal !== 'mismatch' ? moveId(last) : [])),
  );
  const letters = moves.flatMap((move) =>
    'to' in move ? [letterOf(challenge, position, move, delivered.has(moveId(move)))] : [],
  );
  return {
    servers,
    letters: [...letters, ...refusalsIn(position)],
    hidesCopies: !knowsOfDuplicates(challenge),
    hasMap: true,
    turn: positions.length - 1,
    last: lastIn(position),
  };
}
