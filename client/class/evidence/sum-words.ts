/** Explains a mark in a few lines, which end with the mark that counts. */
import type { Cell } from '#shared/class/marks/gradebook.ts';
import type { MarkSum, Tally } from '#shared/class/evidence/mark-sums.ts';
import type { GradePart } from '#shared/class/evidence/mark-pair.ts';
import { m } from '#messages';
import { conceptWords } from '../../ui/words/by-id.ts';
import { sentences } from '../../ui/words/text.ts';

/** The lines for a cell of the gradebook, whose computed mark these sums give. */
export function cellLines({ state, grade, computed }: Cell, sums: readonly MarkSum[]): readonly string[] {
  if (state === 'excused') return [m.sum_excused()];
  if (state === 'missing') return [m.sum_missing()];
  const lines = sums.flatMap(sumLines);
  if (state !== 'overridden' || grade === null) return lines;
  return [...lines, computed === null ? m.sum_set({ grade }) : m.sum_changed({ computed, grade })];
}

export function sumLines(sum: MarkSum): readonly string[] {
  const { mark } = sum;
  switch (sum.kind) {
    case 'answers': {
      const { asked, right, wrong, blanksCost } = sum;
      const counts = m.sum_answers({ right, wrong, blank: asked - right - wrong });
      const tally = { asked, right, wrong: blanksCost ? asked - right : wrong };
      const rule = blanksCost ? m.marks_graded_rule() : m.marks_blanks_free();
      return [sentences([counts, rule]), equation(tallyTerm(tally), [tally], mark)];
    }
    case 'incomplete':
      return [m.sum_incomplete(sum)];
    case 'concepts': {
      const { concepts } = sum;
      if (concepts.length === 0) return [m.sum_nothing_asked()];
      const terms = concepts.map(({ concept, ...tally }) =>
        m.assign_about({
          what: concept === null ? m.own_question_source() : conceptWords(concept),
          title: tallyTerm(tally),
        }),
      );
      return [m.marks_understanding_rule(), ...terms, equation(m.sum_mean(), concepts, mark)];
    }
    case 'share':
      return [m.sum_share(sum), `${sum.mean}% × ${sum.answered} ÷ ${sum.asked} = ${mark}%`];
    case 'mastery':
      return [m.sum_mastery(sum), `${sum.mastered} ÷ ${sum.concepts} = ${mark}%`];
    case 'tasks':
      return sum.exam === null
        ? [m.sum_tasks(sum), `${sum.passed} ÷ ${sum.tasks} = ${mark}%`]
        : [sentences([m.sum_tasks(sum), m.sum_exam()]), `(${sum.passed} + ${sum.exam}%) ÷ ${sum.tasks + 1} = ${mark}%`];
    case 'activities':
      return [m.sum_activities(sum), `${sum.done} ÷ ${sum.offered} = ${mark}%`];
    case 'points':
      return [
        m.sum_earlier(),
        ...sum.parts.map(partWords),
        `${sum.parts.map(({ points }) => points).join(' + ')} = ${mark}`,
      ];
  }
}

function tallyTerm({ asked, right, wrong }: Tally): string {
  return wrong === 0 ? `${right} ÷ ${asked}` : `(${right} − ${wrong} × ⅓) ÷ ${asked}`;
}

/** Penalties can outweigh the right answers, but a mark stops at 0. */
function equation(term: string, tallies: readonly Tally[], mark: number): string {
  const thirds = tallies.reduce((total, { asked, right, wrong }) => total + (3 * right - wrong) / asked, 0);
  return thirds < 0 ? m.sum_below_zero({ term }) : `${term} = ${mark}%`;
}

function partWords(part: GradePart): string {
  const words = { part: m.sum_rounds, answers: m.sum_right, rules: m.sum_rules, goals: m.sum_goals };
  return words[part.what](part);
}
