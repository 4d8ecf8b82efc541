import type { ShownAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
import { startIn } from '#shared/learning/puzzles/part.ts';
import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
import { m } from '#messages';

export function attemptFrameOf(kit: PuzzleKit, id: string, { moves, at = moves.length }: ShownAttempt) {
  const { model } = kit;
  const puzzle = model.puzzle(id);
  const start = startIn(model, puzzle);
  const played = model.movesNamed(puzzle, moves.slice(0, at), start);
  const positions = model.positionsOf(puzzle, [...(model.prologue?.(puzzle) ?? []), ...played]);
  const position = positions.at(-1) ?? start;
  return {
    puzzle,
    positions,
    position,
    at,
    picture: kit.boardPositionOf(puzzle, positions),
    isWon: model.isWon(puzzle, position),
    count: m.attempts_move({ at, all: moves.length }),
    words: at === 0 ? m.attempts_start() : kit.turnWords(puzzle, positions),
  };
}

export const shownAttemptTitle = ({ model = false }: ShownAttempt): string =>
  model ? m.attempts_model() : m.attempts_anonymous();

export const atMove = ({ moves, model = false }: ShownAttempt, at: number): ShownAttempt => ({ moves, at, model });
