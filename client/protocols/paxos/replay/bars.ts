/** The bars that show how long each time could be chosen. */
import type { SessionIndex } from '../../../../shared/protocols/paxos/replay/session-index.ts';

/** From one event until the event after which a value could not be chosen. Null if the session ends first. */
interface Span {
  readonly from: number;
  until: number | null;
}

export interface Bar {
  /** "open" stands for every value that nobody has named. */
  readonly value: string;
  /** When it could be chosen. Only a broken rule or a lost notebook can begin a second span. */
  readonly spans: readonly Span[];
  /** The event that made it chosen. */
  readonly chosen: number | null;
}

/** More bars than these don't fit in their panel. */
const BARS = 6;

/** "open" first, then by name. Values that were never chosen are dropped first, and `more` counts them. */
export function barsIn(index: SessionIndex): { readonly bars: readonly Bar[]; readonly more: number } {
  const bars = barsOf(index);
  return { bars: bars.slice(0, BARS).sort(byName), more: Math.max(0, bars.length - BARS) };
}

function barsOf({ gauge, chosen }: SessionIndex): readonly Bar[] {
  const made = new Map<string, number>();
  chosen.values.forEach((values, i) => {
    for (const value of values) if (!made.has(value)) made.set(value, chosen.seqs[i] ?? 0);
  });
  const values = new Set(['open', ...gauge.values.flat(), ...made.keys()]);
  const bars = [...values].map((value) => {
    const spans: Span[] = [{ from: 0, until: null }];
    return { value, spans, chosen: made.get(value) ?? null };
  });
  gauge.values.forEach((reading, i) => {
    const [can, seq] = [new Set(reading), gauge.seqs[i] ?? 0];
    for (const { value, spans } of bars) {
      const last = spans.at(-1);
      const isPossible = can.has(value) || can.has('open');
      if (last?.until === null) last.until = isPossible ? null : seq;
      else if (isPossible) spans.push({ from: seq, until: null });
    }
  });
  const rank = ({ value, chosen }: Bar) => (value === 'open' ? 0 : chosen === null ? 2 : 1);
  return bars.sort((a, b) => rank(a) - rank(b) || byName(a, b));
}

function byName(a: Bar, b: Bar): number {
  if (a.value === 'open' || b.value === 'open') return a.value === 'open' ? -1 : 1;
  return a.value < b.value ? -1 : 1;
}
