/** Words for the attempts behind a mark. */
import type { AttemptOutcome } from '../../../shared/class/marks/marks.ts';
import type { MarkKind } from '../../../shared/class/model/marks.ts';
import { m } from '../../platform/i18n/generated/messages.js';

export function markWords(kind: MarkKind): string {
  return kind === 'understanding' ? m.marks_understanding() : m.grades_part();
}

export function outcomeWords(outcome: AttemptOutcome): string {
  return {
    right: m.marks_outcome_right,
    wrong: m.marks_outcome_wrong,
    helped: m.marks_outcome_helped,
    unanswered: m.marks_outcome_unanswered,
  }[outcome]();
}
