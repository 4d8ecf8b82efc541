/** The words for where a student stands, which are the same on the dashboard and on their phone. */
import type { ConceptStanding, Standing } from '#shared/class/evidence/standing.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Misconception } from '#shared/learning/questions/concepts.ts';
import { misconceptionWords, type QuestionProtocols } from '../../learning/questions/words.ts';
import { ruleWords } from '../../ui/words/by-id.ts';
import { m } from '#messages';
import { capitalised } from '../../ui/words/text.ts';

export const STANDING_WORDS: Readonly<Record<Standing, () => string>> = {
  'not-met': m.concepts_standing_not_met,
  'too-little': m.concepts_standing_too_little,
  understood: m.concepts_standing_understood,
  'needs-work': m.concepts_standing_needs_work,
};

export function standingSummary(own: ConceptStanding | undefined): string {
  if (own === undefined) return STANDING_WORDS['not-met']();
  const { standing, right, missed, mastered } = own;
  if (mastered) return m.concepts_mastered();
  const asked = right + missed;
  return [capitalised(STANDING_WORDS[standing]()), ...(asked > 0 ? [m.marks_right_of({ right, asked })] : [])].join(
    ' · ',
  );
}

/** What the uncleared misses suggest, as a sentence. Empty if they suggest nothing, as with hints or an instructor's questions. */
export function faultWords(
  protocols: QuestionProtocols,
  { misconception, rule }: { readonly misconception?: Misconception | null; readonly rule?: RuleId | null },
): string {
  if (misconception) return m.concepts_believes({ belief: misconceptionWords(protocols, misconception) });
  return rule ? m.concepts_breaks({ rule: ruleWords(rule) }) : '';
}
