import type { Types } from '#shared/learning/puzzles/part.ts';
import { m } from '#messages';
import type { PuzzleKit } from './kit.ts';

export function puzzleFaultWords<T extends Types>(kit: PuzzleKit<T>, id: string): readonly string[] {
  const puzzle = kit.model.puzzle(id);
  const line = kit
    .planOf(puzzle)
    .flatMap(({ lines }) => lines)
    .find((one) => one.id === puzzle.flaw?.line);
  return [...(line === undefined ? [] : [m.replay_plan_fault({ line: line.text })]), kit.puzzleWords(id).why];
}
