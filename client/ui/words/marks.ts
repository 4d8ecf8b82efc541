import type { AttemptOutcome } from '#shared/class/evidence/work-marks.ts';
import type { SchemeField } from '#shared/class/evidence/mark-pair.ts';
import type { MarkKind } from '#shared/class/base/columns.ts';
import { m } from '#messages';

export function markKindWords(kind: MarkKind): string {
  return kind === 'understanding' ? m.marks_understanding() : m.grades_part();
}

export function markingSchemeWords({ scheme }: SchemeField): string {
  return scheme ? m.marks_blanks_free() : m.marks_graded_rule();
}

export function attemptOutcomeWords(outcome: AttemptOutcome): string {
  return {
    right: m.marks_outcome_right,
    wrong: m.marks_outcome_wrong,
    helped: m.marks_outcome_helped,
    unanswered: m.marks_outcome_unanswered,
  }[outcome]();
}
