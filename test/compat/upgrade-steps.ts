/** What the changelog tells a program of the latest release to change. Its transcript is replayed with those changes made. */
import type { Step } from './transcript.ts';

export const withUpgradeSteps = (step: Step): Step => step;
