/** Keys for the search's positions. Positions with the same future get the same key, which keeps the search small. */
import {
  GENERALS,
  termAt,
  type Challenge,
  type Each,
  type General,
  type Id,
  type Log,
  type RaftPosition,
} from './position.ts';

/** Packs a log at four bits per entry, so that one character holds four entries of up to five terms. Places are ignored. */
const packed = (log: Log): number => log.reduce((bits, { term, twins }) => 16 * bits + 3 * term - twins, 0);

/** All that can still matter about one general, apart from whom it has heard from. */
function describe({ plan }: Challenge, general: General, one: General, other: General): readonly number[] {
  const { term, role, votedFor, log, route, reigns } = general;
  const oldest = Math.min(one.term, other.term);
  // A vote is counted when it is cast. Afterwards it only keeps a rival of the same term out.
  const isSpent = plan.votes === 'once' && votedFor !== null && (mayStand(one, term) || mayStand(other, term));
  const rank = role === 'leader' ? 2 : Number(role === 'candidate' && term >= oldest);
  const codes = [8 * term + 2 * rank + Number(isSpent), packed(log), packed(route)];
  for (const reign of reigns) {
    if (reign.log.length === 0 || (reign.term < oldest && plan.stale === 'refuse')) continue;
    codes.push(
      reign.marches.reduce((bits, step) => bits + (4 << step), reign.term),
      packed(reign.log),
    );
  }
  return codes;
}

const mayStand = ({ term, role }: General, inTerm: number): boolean =>
  term < inTerm || (term === inTerm && role === 'candidate');

/** Encodes a vote received from `from`, or its acknowledgement if that could still help to commit an entry. */
function heard({ plan }: Challenge, { role, term, votes, matchIndex, log, route }: General, from: Id): number {
  if (role === 'candidate') return Number(votes.includes(from));
  const step = matchIndex[from];
  return step > route.length && (plan.commit !== 'own-term' || termAt(log, step) === term) ? step : 0;
}

function follows(one: readonly number[], other: readonly number[]): boolean {
  if (one.length !== other.length) return one.length > other.length;
  for (let i = 0; i < one.length; i += 1) if (one[i] !== other[i]) return (one[i] ?? 0) > (other[i] ?? 0);
  return false;
}

export function positionKey(challenge: Challenge, { generals, orders, last, isIdle }: RaftPosition): string | null {
  if (isIdle) return null;
  // A raid that erases nothing only helps against a leader: a candidate can do all that a follower can.
  if (last?.kind === 'raid' && challenge.plan.store === 'disk') {
    const { reigns, term } = generals[last.at];
    if (reigns.at(-1)?.term !== term) return null;
  }
  // Use the whole state as the key. In these games, which are small, generals' identities, old votes and old reigns matter.
  const { cutOff, keepsRequests, plan } = challenge;
  if (cutOff !== undefined || keepsRequests || plan.clear === 'winner' || plan.commit === 'own-orders')
    return JSON.stringify(generals);
  const [A, B, C] = generals;
  const all = [describe(challenge, A, B, C), describe(challenge, B, A, C), describe(challenge, C, A, B)] as const;
  let [a, b, c]: Each<Id> = GENERALS;
  if (follows(all[a], all[b])) [a, b] = [b, a];
  if (follows(all[b], all[c])) [b, c] = [c, b];
  if (follows(all[a], all[b])) [a, b] = [b, a];
  const codes = [challenge.orders === undefined ? 0 : orders.length];
  const order = [a, b, c];
  for (const id of order) {
    for (const code of all[id]) codes.push(code);
    codes.push(
      0,
      order.reduce<number>((bits, from) => 8 * bits + (from === id ? 0 : heard(challenge, generals[id], from)), 0),
    );
  }
  return String.fromCharCode(...codes);
}
