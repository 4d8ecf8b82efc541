/** What the changelog tells a program of the latest release to change. Its transcript is replayed with those changes made. */
import type { Step } from './transcript.ts';

export function withUpgradeSteps(step: Step): Step {
  const { request, payload } = step;
  // Nothing waits to be joined any more, so there is nothing to send.
  if (request === 'admitClaims') return { ...step, request: 'records', payload: {} };
  if (request !== 'answerClaim' || payload.room !== undefined) return step;
  // The transcript's only such claim is that of a class's second pseudonym.
  return { ...step, request: 'records', payload: { command: { type: 'approve', who: 's2' } } };
}
