/** Reports to the dashboard which rule repeatedly stops a player. */
import type { RuleId } from '../engine/game/verdict.ts';
import type { StuckOn } from './class-view.ts';

/** The number of objections in a row, with no correct action in between. */
const MANY = 3;

/**
 * Call the returned function with the rule of each objection, and with null for each correct action. `now`: game time.
 */
export function stumbles(
  session: string,
  now: () => number,
  tell: (on: StuckOn | null) => void,
): (rule: RuleId | null) => void {
  let tries = 0;
  let since = 0;
  // A reloaded page does not know what it reported before.
  let told = true;
  return (rule) => {
    if (rule === null) {
      if (told) tell(null);
      tries = 0;
      told = false;
      return;
    }
    if (tries === 0) since = Math.floor(now());
    tries += 1;
    if (tries < MANY) return;
    tell({ session, rule, since });
    told = true;
  };
}
