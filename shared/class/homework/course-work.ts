/** The parts of the course that can be homework: those that the server can judge. */
import { COURSE_ITEMS, type Item } from '../../learning/course/course.ts';
import type { BaseProtocols } from '../../full-protocol.ts';
import type { Outlined } from '../../engine/game/outline.ts';
import { findBuiltInLesson } from '../../learning/lessons/built-in.ts';
import { conceptsOf } from '../../learning/questions/concepts.ts';
import { contentsOf, type Task } from './homework.ts';

export function solvableItems(protocols: BaseProtocols): readonly string[] {
  const isSolvable = ({ kind, id }: Item): boolean => {
    if (kind === 'lesson') return findBuiltInLesson(protocols, id) !== null;
    const owner = protocolOfItem(protocols, id);
    return owner !== undefined && (kind === 'workshop' || owner.puzzles?.puzzle(id).isImpossible !== true);
  };
  return COURSE_ITEMS.filter(isSolvable).map(({ id }) => id);
}

export function assignableItems(protocols: BaseProtocols): readonly string[] {
  return [...solvableItems(protocols), ...protocols.flatMap(({ outline }) => outline.exam ?? [])];
}

/** The homework for these items of the course. An exam becomes a question on each concept of its protocol. */
export function courseTask(protocols: BaseProtocols, chosen: readonly string[]): Extract<Task, { kind: 'course' }> {
  const examined = protocols.filter(({ outline }) => chosen.some((id) => id === outline.exam));
  return {
    kind: 'course',
    items: solvableItems(protocols).filter((id) => chosen.includes(id)),
    concepts: examined.flatMap(({ outline }) => conceptsOf(outline)),
  };
}

/** The reverse of `courseTask`. A set of puzzles is part of the course too. */
export function courseItems(
  protocols: Outlined,
  task: Extract<Task, { kind: 'course' | 'puzzles' }>,
): readonly string[] {
  const { items, concepts } = contentsOf(task);
  const examined = protocols.filter(({ outline }) => conceptsOf(outline).some((one) => concepts.includes(one)));
  return [...items, ...examined.flatMap(({ outline }) => outline.exam ?? [])];
}

export function protocolOfItem<P extends Outlined[number]>(protocols: readonly P[], id: string): P | undefined {
  return protocols.find(({ outline: { puzzles = [], workshops = [] } }) => [...puzzles, ...workshops].includes(id));
}
