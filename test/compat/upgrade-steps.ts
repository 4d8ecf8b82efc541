/** What the changelog tells a program of the latest release to change. Its transcript is replayed with those changes made. */
import type { Step } from './transcript.ts';

/** The homework that a student began by typing their name again, and the token with which they had joined, without the padding. */
const JOINED_AS = {
  'Tess-at-home': 'Tess',
  'Hana-1': 'Hana',
  'Ilya-2': 'Ilya',
  'Nel-1': 'Nel',
  'Oto-1': 'Oto',
  good: 'ada',
  idle: 'ben',
  sheet: 'uma',
  done: 'uma',
  begun: 'uma',
  half: 'vic',
};

export function withUpgradeSteps(step: Step, earlier: readonly Step[]): Step {
  const { request, payload } = step;
  if (request === 'attempt' || request === 'beginWorksheet') return { ...step, payload: asOwnDevice(payload) };
  if (request === 'teach' && ['go', 'assign'].includes(payload.command?.type))
    return { ...step, payload: { ...payload, command: { scheme: 1, ...payload.command } } };
  if (request === 'admitClaims')
    return { ...step, payload: { claims: payload.claims.map((one) => ({ ...one, claim: claimIn(earlier) })) } };
  if (request === 'answerClaim' && payload.room === undefined)
    return { ...step, payload: { ...payload, claim: claimIn(earlier) } };
  return step;
}

/** A student who has joined sends the token with which they did, instead of their name. */
function asOwnDevice(payload) {
  const { code, assignment, role, token, name } = payload;
  const joinedAs = JOINED_AS[token.replace(/-+$/, '')];
  if (name === undefined || joinedAs === undefined) return payload;
  return { code, assignment, token, ...(role && { role }), as: joinedAs.padEnd(token.length, '-') };
}

/** The transcript has the numbers that its own server gave. A program reads them from the dashboard's view. */
function claimIn(earlier: readonly Step[]): number {
  return earlier.findLast(({ answer }) => answer?.class?.claims?.length > 0).answer.class.claims[0].claim;
}
