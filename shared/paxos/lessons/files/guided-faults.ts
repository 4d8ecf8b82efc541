/** Finds mistakes that a guided lesson asks for. The guided level blocks wrong acts on every seat. */
import { isBlocked } from '../../../game/header.ts';
import type { SeatScript } from '../../play/script.ts';
import { causeOf, severityOf, type RuleId } from '../../rules.ts';
import type { LessonFault } from './fault.ts';
import type { Lesson } from '../lesson.ts';
import { stepsIn } from './scene-faults.ts';

export function guidedFaults(
  lesson: Lesson,
  sound: (path: string) => boolean,
  there: (path: string) => boolean,
): readonly LessonFault[] {
  const { level, goals, expect } = lesson;
  const stage = 'stage' in lesson ? lesson.stage : {};
  if (!sound('level') || level !== 'guided') return [];
  const faults: LessonFault[] = [];
  const say = (path: string, what: string | undefined) => {
    if (what === undefined || !sound(path)) return;
    faults.push({ path, code: 'contradiction', params: { what, and: level } });
  };
  const sayRule = (path: string, rule: RuleId | undefined) => {
    if (rule !== undefined && isBlocked(level, { severity: severityOf(rule), certain: causeOf(rule) !== 'hidden' }))
      say(path, rule);
  };
  for (const [seat, script] of there('stage') ? Object.entries<SeatScript>(stage) : []) {
    if (!there(`stage.${seat}`)) continue;
    say(`stage.${seat}.temper`, script.temper);
    sayRule(`stage.${seat}.breaks`, script.breaks);
  }
  for (const [i, goal] of there('goals') ? goals.entries() : []) {
    if (sound(`goals.${i}`) && goal.kind === 'break') sayRule(`goals.${i}`, goal.rule);
  }
  // The violations that follow from rain are the world's, so they aren't blocked.
  const rains = 'scene' in lesson && (!sound('scene') || stepsIn(lesson.scene).some(([, step]) => step.do === 'rain'));
  for (const [i, rule] of there('expect.breaks') && !rains ? (expect.breaks ?? []).entries() : []) {
    sayRule(`expect.breaks.${i}`, rule);
  }
  return faults;
}
