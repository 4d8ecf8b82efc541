/** Checks whether a game went as its lesson expects. The lesson's closing story is only true of such a game. */
import type { Verdict } from '../../engine/game/verdict.ts';
import type { Expectation } from './lesson.ts';
import type { WithLessons } from './part.ts';

export function isAsExpected(
  { lessons }: WithLessons,
  { outcome, chosen, breaks = [] }: Expectation,
  verdict: Verdict,
): boolean {
  // Violations of severity `odd` do not affect the story. Nor do unlisted consequences of the rain: which rules an
  // erased notebook leads its general to break depends on the ballot numbers in play.
  const broken = verdict.violations.filter(
    ({ severity, rule, root, world }) =>
      severity !== 'odd' && (world !== true || root || breaks.some((one) => one === rule)),
  );
  return (
    outcome.includes(verdict.outcome) &&
    (chosen === undefined || isSame(chosen, lessons?.chosenIn?.(verdict) ?? [])) &&
    isSame(
      breaks,
      broken.map(({ rule }) => rule),
    )
  );
}

function isSame(expected: readonly string[], found: readonly string[]): boolean {
  const names = new Set(found);
  return names.size === new Set(expected).size && expected.every((name) => names.has(name));
}
