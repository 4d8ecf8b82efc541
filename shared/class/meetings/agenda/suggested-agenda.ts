/** The agenda of a meeting that nobody has prepared, which follows on from the last one's. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { minutesOf, AGENDA_LIMITS, withCampaignBriefing, withNextPuzzles, AGENDAS, type StoredStep } from './agenda.ts';
import { withoutDebriefs } from './borrowed-time.ts';
import { rulesOf } from '../steps/table.ts';
import { traitsOf } from './step-traits.ts';

/** The agenda of a new meeting that wasn't prepared, given the last one's. */
export function suggestedAgenda(outline: Outline, last: readonly StoredStep[]): readonly StoredStep[] {
  const next = withNextPuzzles(outline, repeatedAgenda(last));
  return last.some((step) => traitsOf(step).games === 'nights') ? next : withCampaignBriefing(next);
}

/**
 * The time of the steps that aren't repeated goes to the first battles or campaign. Without those, an opening discussion
 * returns its time to the longest step.
 */
function repeatedAgenda(taught: readonly StoredStep[]): readonly StoredStep[] {
  const last = withoutDebriefs(taught);
  const rest = last.flatMap((step) => {
    const rules = rulesOf(step);
    return rules.repeat === undefined ? step : (rules.repeat(step) ?? []);
  });
  if (rest.length === 0) return taught;
  const games = rest.find((step) => ['battles', 'nights'].includes(traitsOf(step).games ?? ''));
  const [longest] = rest
    .slice(1)
    .filter((step) => traitsOf(step).ticket === null)
    .toSorted((a, b) => (b.minutes ?? 0) - (a.minutes ?? 0));
  const freed = games
    ? minutesOf(last) - minutesOf(rest)
    : minutesOf(last.filter((step) => traitsOf(step).votes === 'concept'));
  const longer = (minutes: number | null) => minutes && Math.min(AGENDA_LIMITS.minutes, minutes + freed);
  return rest.map((one) => (one === (games ?? longest) ? { ...one, minutes: longer(one.minutes) } : one));
}

/** For the next meeting, a timed agenda of single games that nobody has edited gives way to the preset that is closest in length. */
export function withoutRounds(steps: readonly StoredStep[]): readonly StoredStep[] {
  const length = minutesOf(steps);
  const has = (kind: StoredStep['kind']): boolean => steps.some((step) => step.kind === kind);
  const isOwn = steps.some(({ id }) => id !== undefined);
  if (isOwn || length === 0 || has('missions') || !has('play')) return steps;
  return AGENDAS[length < 35 ? 20 : length < 70 ? 50 : 90];
}
