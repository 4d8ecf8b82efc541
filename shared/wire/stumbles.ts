/** Reports to the dashboard which rule keeps stopping a player. */
import type { RuleId } from '../engine/game/verdict.ts';
import type { StuckReport } from './class-view.ts';

/** A player counts as stuck after this many objections with no move in between. */
const MANY = 3;
/** One objection is enough if the player makes no move for this long afterwards, in milliseconds. */
const LONG_MS = 10_000;

/** Runs a task later, and returns the function that cancels it. */
type Timer = (ms: number, task: () => void) => () => void;

/** Call the returned function with the rule of each objection, and with null for each move. `now`: game time. */
export function newStuckReporter(
  session: string,
  now: () => number,
  tell: (on: StuckReport | null) => void,
  after?: Timer,
): (rule: RuleId | null) => void {
  let tries = 0;
  let since = 0;
  // A reloaded page does not know what it reported before.
  let told = true;
  let cancel: (() => void) | undefined;
  function report(rule: RuleId): void {
    tell({ session, rule, since });
    told = true;
  }
  return (rule) => {
    cancel?.();
    if (rule === null) {
      if (told) tell(null);
      tries = 0;
      told = false;
      return;
    }
    if (tries === 0) since = Math.floor(now());
    tries += 1;
    if (tries >= MANY) report(rule);
    else cancel = after?.(LONG_MS, () => report(rule));
  };
}
