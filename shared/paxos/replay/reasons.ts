/** Explains why a game ended as it did, and what one player could know. Returns facts; the page has the texts. */
import type { Verdict } from '../judge/verdict.ts';
import type { Violation } from '../finding.ts';
import type { Letter, Pair } from '../letters.ts';
import type { RuleId } from '../rules.ts';
import { acceptorOf, armyOf, isAcceptor, quorumOf, type Acceptor, type Proposer, type Seat } from '../../game/seats.ts';
import type { OfficerStanding } from './seat-at.ts';
import type { SessionIndex } from './session-index.ts';

export type Reason =
  /** `by` is known only from the record. */
  | { readonly type: 'chosen'; readonly value: string; readonly n: number; readonly by: readonly Acceptor[] }
  | { readonly type: 'broken'; readonly values: readonly string[]; readonly by: Violation['by']; readonly rule: RuleId }
  /** The rain erased this general's notebook, and that broke agreement. */
  | { readonly type: 'rain'; readonly values: readonly string[]; readonly on: Violation['by'] }
  | { readonly type: 'undecided' }
  /** With announcements only, nothing is ever chosen. The last announcement stays unconfirmed. */
  | { readonly type: 'unconfirmed'; readonly by: Seat }
  /** Too few promises reached the officer. */
  | { readonly type: 'promises'; readonly officer: Proposer; readonly n: number; readonly by: readonly Acceptor[] }
  /** The officer had a quorum of promises, but sent no accept request. */
  | { readonly type: 'unasked'; readonly officer: Proposer; readonly n: number }
  /** Too few generals accepted. */
  | { readonly type: 'acceptances'; readonly n: number; readonly value: string; readonly by: readonly Acceptor[] };

/** Whether a player could know the chosen time. */
export type Insight =
  /** The player knew from the replies of these generals. `by` is empty without the record. */
  | { readonly type: 'knew'; readonly by: readonly Acceptor[] }
  /** The same, but the replies belong to a later round, which chose the time again. */
  | { readonly type: 'knew-again'; readonly n: number; readonly by: readonly Acceptor[] }
  | { readonly type: 'told' }
  /** Only these generals had answered that they accepted it. */
  | { readonly type: 'answers'; readonly by: readonly Acceptor[] }
  | { readonly type: 'general' };

/** A scene stopped once a time was chosen, before dawn and before any order, so there was no battle. */
export function endsOnChoice({ header, events, drawing }: SessionIndex): boolean {
  if (header['scene'] === undefined || drawing.chosen.length === 0) return false;
  return !events.some(({ type }) => type === 'ordered' || type === 'dawn');
}

export function reasonOf(index: SessionIndex | null, { chosen, blame }: Verdict, seat: Seat | null): Reason {
  const [first] = chosen;
  const [blamed] = blame;
  if (blamed !== undefined) {
    const values = [...new Set(chosen.map(({ value }) => value))];
    if (blamed.world === true) return { type: 'rain', values, on: blamed.by };
    return { type: 'broken', values, by: blamed.by, rule: blamed.rule };
  }
  if (first === undefined) return index === null ? { type: 'undecided' } : lackIn(index, seat);
  const mark = index?.drawing.chosen.find(({ seq }) => seq === first.seq);
  return {
    type: 'chosen',
    value: first.value,
    n: first.n,
    by: (mark?.quorum ?? []).map(({ seat: by }) => acceptorOf(armyOf(by))).sort(),
  };
}

/** Finds what the player's last proposal lacked. Without one, uses the proposal that got furthest. */
function lackIn({ header, events, officers, drawing }: SessionIndex, seat: Seat | null): Reason {
  if (header.letters === 'announcements') {
    const by = events.flatMap((event) => (event.type === 'sent' ? [event.letter.from] : [])).at(-1);
    return by === undefined ? { type: 'undecided' } : { type: 'unconfirmed', by };
  }
  const quorum = quorumOf(header.armies);
  const votesFor = ({ n, value }: OfficerStanding) => drawing.votes.get(`${n} ${value ?? ''}`) ?? [];
  const worth = (officer: Proposer, last: OfficerStanding) =>
    officer === seat ? Infinity : last.promises.length + 10 * votesFor(last).length;
  const [furthest] = [...officers]
    .flatMap(([officer, { values }]) => values.slice(-1).map((last) => ({ officer, last })))
    .filter(({ last }) => last.n > 0)
    .sort((a, b) => worth(b.officer, b.last) - worth(a.officer, a.last));
  if (furthest === undefined) return { type: 'undecided' };
  const { officer, last } = furthest;
  const { n, value, promises } = last;
  if (value !== null) {
    return {
      type: 'acceptances',
      n,
      value,
      by: votesFor(last)
        .map((vote) => acceptorOf(armyOf(vote.seat)))
        .sort(),
    };
  }
  if (promises.length >= quorum) return { type: 'unasked', officer, n };
  return { type: 'promises', officer, n, by: promises.map(({ army }) => acceptorOf(army)) };
}

/** Null where no time, or more than one, was chosen. */
export function insightOf(index: SessionIndex | null, verdict: Verdict, seat: Seat): Insight | null {
  const [first] = verdict.chosen;
  if (first === undefined || verdict.outcome === 'broken') return null;
  const knows = verdict.knows[seat];
  const { n, by } = witnesses(index, seat, first.value, knows?.seq ?? Infinity);
  const again = verdict.chosen.slice(1).some((pair) => pair.n === n);
  if (knows) return again ? { type: 'knew-again', n, by } : { type: 'knew', by };
  if (verdict.told[seat]?.value === first.value) return { type: 'told' };
  if (isAcceptor(seat)) return { type: 'general' };
  return { type: 'answers', by };
}

/**
 * The generals that had told a seat, by `until`, that they accepted this value. Returns the largest group under one
 * ballot number.
 */
function witnesses(
  index: SessionIndex | null,
  seat: Seat,
  value: string,
  until: number,
): { readonly n: number; readonly by: readonly Acceptor[] } {
  const byNumber = new Map<number, Set<Acceptor>>();
  for (const event of index?.events ?? []) {
    if (event.seq > until) break;
    const letter = event.type === 'delivered' ? index?.drawing.posted.get(event.letter)?.letter : undefined;
    const pair = letter?.to === seat ? acceptedIn(letter) : null;
    if (letter === undefined || pair?.value !== value || !isAcceptor(letter.from)) continue;
    byNumber.set(pair.n, (byNumber.get(pair.n) ?? new Set()).add(letter.from));
  }
  const [n, most] = [...byNumber].sort(([, a], [, b]) => b.size - a.size)[0] ?? [0, []];
  return { n, by: [...most].sort() };
}

function acceptedIn(letter: Letter): Pair | null {
  if (letter.kind === 'accepted') return letter;
  return letter.kind === 'promise' ? letter.accepted : null;
}
