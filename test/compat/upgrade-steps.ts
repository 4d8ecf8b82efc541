/** What the changelog tells a program of the latest release to change. Its transcript is replayed with those changes made. */
import type { Step } from './transcript.ts';

/** The upgrade notes ask for no change so far. */
export function withUpgradeSteps(step: Step): Step {
  return step;
}
