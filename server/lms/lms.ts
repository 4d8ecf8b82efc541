/** LTI 1.3 for one server. Until the operator registers a platform, it contacts nobody and makes no key. */
import type { LmsDeps } from './deps.ts';
import { Launches } from './launches.ts';
import { GradeSender } from './sender.ts';

export interface Lms extends LmsDeps {
  readonly launches: Launches;
  readonly sender: GradeSender;
}

export const startLms = (deps: LmsDeps): Lms => ({
  ...deps,
  launches: new Launches(deps),
  sender: new GradeSender(deps),
});
