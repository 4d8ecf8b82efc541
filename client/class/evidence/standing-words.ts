/** The words for where a student stands, which are the same on the dashboard and on their phone. */
import type { ConceptStanding, Standing } from '#shared/class/evidence/standing.ts';
import { m } from '#messages';
import { capitalised } from '../../ui/words/text.ts';

export const STANDING_WORDS: Readonly<Record<Standing, () => string>> = {
  'not-met': m.concepts_standing_not_met,
  'too-little': m.concepts_standing_too_little,
  understood: m.concepts_standing_understood,
  'needs-work': m.concepts_standing_needs_work,
};

export function standingSummary({ standing, right, missed, since = 0, mastered }: ConceptStanding): string {
  if (mastered) return m.concepts_mastered();
  const count = { right, asked: right + missed };
  const countWords = since > 0 ? m.concepts_right_since({ ...count, meeting: since }) : m.marks_right_of(count);
  return [capitalised(STANDING_WORDS[standing]()), ...(count.asked > 0 ? [countWords] : [])].join(' · ');
}
