import { armyOf, isAcceptor } from '#shared/engine/game/seats.ts';
import {
  campIn,
  GAME,
  generalsIn,
  seatOfCamp,
  type Challenge,
  type Move,
  type TwoPhasePosition,
} from '#shared/protocols/two-phase-commit/puzzles/position.ts';
import { m } from '#messages';
import type {
  BoardMove,
  BoardCamp,
  CampLabel,
  BoardPosition,
  RoadSpot,
} from '#client/learning/puzzles/board-position.ts';
import { capitalised } from '#client/ui/words/text.ts';
import { kindWords, stateWords } from '../words.ts';
import { isAboutDoubt, moveWords } from './words.ts';

/** A vote waits near its general, and the officer's letter near the officer. */
const voteFrom = (camp: number): RoadSpot => ({ from: seatOfCamp(camp), to: seatOfCamp(0), row: 0 });
const letterTo = (camp: number): RoadSpot => ({ from: seatOfCamp(0), to: seatOfCamp(camp), row: 1 });

export function boardPositionOf(challenge: Challenge, positions: readonly TwoPhasePosition[]): BoardPosition {
  const position = positions.at(-1) ?? GAME.opening(challenge);

  /** Empty if the move isn't legal. */
  function offered(move: Move, title: string): readonly BoardMove[] {
    const id = GAME.moveId(move);
    return GAME.legalMove(challenge, position, id)
      ? [{ id, title, label: capitalised(moveWords(move, position)) }]
      : [];
  }

  function stopsOf(camp: number): readonly RoadSpot[] {
    const { letter, vote } = campIn(position, camp);
    const [up] = offered({ kind: 'deliver', camp }, letter ? kindWords(letter.kind) : '');
    const [down] = offered({ kind: 'vote', camp }, vote ? kindWords(vote.kind) : '');
    const [power] = offered({ kind: 'copy', camp }, m.puzzle_copy());
    return [
      { ...voteFrom(camp), letter: down && { ...down, detail: '↓', look: 'ask' }, power },
      { ...letterTo(camp), letter: up && { ...up, detail: '↑', look: letter?.kind === 'prepare' ? 'ask' : 'tell' } },
    ];
  }

  const campOf = (camp: number): BoardCamp => ({
    lines: [{ entry: stateWords(campIn(position, camp).state) }, standingOf(challenge, position, camp)],
    room: 2,
    kept: 'notebook',
    powers: [
      ...(needsTimeOut(challenge, position, camp) ? offered({ kind: 'time-out', camp }, m.tpc_puzzle_time_out()) : []),
      ...offered({ kind: 'raid', camp }, m.puzzle_raid()),
    ],
  });

  const { move } = position;
  const isVote = move?.kind === 'vote' || move?.kind === 'copy';
  const delivered = isVote ? voteFrom(move.camp) : move?.kind === 'deliver' ? letterTo(move.camp) : undefined;
  return {
    turn: positions.length - 1,
    far: generalsIn(position).map(seatOfCamp),
    near: [seatOfCamp(0)],
    campOf: (seat) => campOf(isAcceptor(seat) ? armyOf(seat) : 0),
    down: position.camps.flatMap(({ isDown }, camp) => (isDown ? [seatOfCamp(camp)] : [])),
    active: move === null ? undefined : (delivered?.to ?? seatOfCamp(move.camp)),
    targets: 'all',
    rows: 2,
    stops: generalsIn(position).flatMap(stopsOf),
    used: delivered ? [delivered] : [],
    delivered,
  };
}

/**
 * The first puzzle offers a time-out only where a win may depend on it: to an officer whose plan mentions one, and to a
 * general whose prepare the commit has replaced.
 */
function needsTimeOut(challenge: Challenge, position: TwoPhasePosition, camp: number): boolean {
  if (isAboutDoubt(challenge)) return true;
  if (camp === 0) return challenge.plan.commit === 'quiet-majority';
  return campIn(position, 0).state === 'committed' && campIn(position, camp).state === 'working';
}

/** Gives the rule for a general's time-out when the first puzzle first offers one. */
export function timeoutRemark(challenge: Challenge, position: TwoPhasePosition): string | null {
  const isOffered = generalsIn(position).some((general) => needsTimeOut(challenge, position, general));
  return isOffered && !isAboutDoubt(challenge) ? m.tpc_puzzle_new_time_out() : null;
}

function standingOf({ ready }: Challenge, position: TwoPhasePosition, camp: number): CampLabel {
  if (campIn(position, camp).isDown) return { entry: m.tpc_puzzle_down(), look: 'alarm' };
  if (camp > 0) return ready[camp - 1] ? { label: m.tpc_puzzle_ready() } : { entry: m.tpc_puzzle_unready() };
  if (position.yes.length === 0) return { label: m.tpc_puzzle_no_votes() };
  return { label: m.tpc_puzzle_votes(), badges: position.yes.map(seatOfCamp) };
}
