/** Finds rule violations that a guided lesson expects but can't get, because the guided level blocks wrong acts on every seat. */
import { isBlocked } from '#shared/engine/game/header.ts';
import { ruleCauseOf, severityOf, type RuleId } from '../../rules.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import type { Lesson } from '../lesson.ts';
import { stepsIn } from './scene-faults.ts';

export function guidedFaults(
  lesson: Lesson,
  sound: (path: string) => boolean,
  there: (path: string) => boolean,
): readonly LessonFault[] {
  const { level, goals, expect } = lesson;
  if (!sound('level') || level !== 'guided') return [];
  const faults: LessonFault[] = [];
  const sayRule = (path: string, rule: RuleId) => {
    if (sound(path) && isBlockedWhenGuided(rule)) faults.push(guidedConflict(path, rule));
  };
  for (const [i, goal] of there('goals') ? goals.entries() : []) {
    if (sound(`goals.${i}`) && goal.kind === 'break') sayRule(`goals.${i}`, goal.rule);
  }
  // Violations that follow from rain are not the player's fault, so they aren't blocked.
  const rains =
    lesson.scene !== undefined && (!sound('scene') || stepsIn(lesson.scene).some(([, step]) => step.do === 'rain'));
  for (const [i, rule] of there('expect.breaks') && !rains ? (expect.breaks ?? []).entries() : []) {
    sayRule(`expect.breaks.${i}`, rule);
  }
  return faults;
}

export function isBlockedWhenGuided(rule: RuleId): boolean {
  return isBlocked('guided', { severity: severityOf(rule), certain: ruleCauseOf(rule) !== 'hidden' });
}

export function guidedConflict(path: string, what: string): LessonFault {
  return { path, code: 'contradiction', params: { what, and: 'guided' } };
}
