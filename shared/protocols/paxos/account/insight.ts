import type { Verdict } from '../judge/verdict.ts';
import { voteIn } from '../letters.ts';
import { isAcceptor, type Acceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { SessionIndex } from '../replay/session-index.ts';

/** Whether a player could know the chosen time. */
export type Insight =
  /** The player knew from the replies of these generals. `by` is empty without the record. */
  | { readonly type: 'knew'; readonly by: readonly Acceptor[] }
  /** Like `knew`, but the replies belong to a later round, which chose the time again. */
  | { readonly type: 'knew-again'; readonly n: number; readonly by: readonly Acceptor[] }
  | { readonly type: 'told' }
  /** Only these generals had answered that they accepted it. */
  | { readonly type: 'answers'; readonly by: readonly Acceptor[] }
  | { readonly type: 'general' };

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

/** The largest group of generals who told the seat, by `until`, that they accepted `value` under one number. */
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
    const pair = letter?.to === seat ? voteIn(letter) : null;
    if (letter === undefined || pair?.value !== value || !isAcceptor(letter.from)) continue;
    byNumber.set(pair.n, (byNumber.get(pair.n) ?? new Set()).add(letter.from));
  }
  const [n, most] = [...byNumber].sort(([, a], [, b]) => b.size - a.size)[0] ?? [0, []];
  return { n, by: [...most].sort() };
}
