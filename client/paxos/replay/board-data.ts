/** Data for the boards beside the diagram. It is computed once for a session, so moving the cursor only looks it up. */
import { acceptorsOf, seatsOf, type Acceptor, type Seat } from '../../../shared/game/seats.ts';
import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
import { valueAt, newTimeline, note, type ValueTimeline } from '../../../shared/replay/value-timeline.ts';
import { BLANK_NOTEBOOK_HISTORY, withPage } from '../boards/past-notebook-entries.ts';
import { owedOf, type NotebookRow } from '../boards/game-boards.ts';

/** How long a value could be chosen, in events. Once it cannot, it never can again. */
export interface Bar {
  /** "open" stands for every value that nobody has named. */
  readonly value: string;
  /** The event after which the value could not be chosen. Null if the session ends first. */
  readonly until: number | null;
  /** The event that made it chosen. */
  readonly chosen: number | null;
}

export interface BoardData {
  readonly notebooks: ReadonlyMap<Acceptor, ValueTimeline<NotebookRow>>;
  /** "open" first, then by name. If there are too many, values that were never chosen are dropped first. */
  readonly bars: readonly Bar[];
  /** The number of values that got no bar. */
  readonly more: number;
  /** The event with which a seat first knew a value, or was told of it. */
  readonly since: (seat: Seat, value: string, how: 'known' | 'told') => number;
}

/** More bars than these push the diagram out of sight. */
const BARS = 6;

const cache = new WeakMap<SessionIndex, BoardData>();

export function boardDataOf(index: SessionIndex): BoardData {
  const data = cache.get(index) ?? collect(index);
  cache.set(index, data);
  return data;
}

function collect(index: SessionIndex): BoardData {
  const bars = barsOf(index);
  const shown = bars.slice(0, BARS);
  const since = firstMoments(index);
  return {
    notebooks: new Map(acceptorsOf(index.header.armies).map((seat) => [seat, pagesOf(index, seat)])),
    bars: [...shown].sort(byName),
    more: bars.length - shown.length,
    since: (seat, value, how) => since.get(`${seat} ${how} ${value}`) ?? 0,
  };
}

export function notebooksAt({ notebooks }: BoardData, seq: number): readonly NotebookRow[] {
  return [...notebooks.values()].map((pages) => valueAt(pages, seq));
}

function pagesOf({ generals }: SessionIndex, seat: Acceptor): ValueTimeline<NotebookRow> {
  const pages = newTimeline<NotebookRow>({ seat, history: BLANK_NOTEBOOK_HISTORY, owed: null });
  const standings = generals.get(seat);
  let history = BLANK_NOTEBOOK_HISTORY;
  standings?.values.forEach(({ notebook, owed }, i) => {
    history = withPage(history, notebook);
    note(pages, standings.seqs[i] ?? 0, { seat, history, owed: owedOf(notebook, owed) });
  });
  return pages;
}

function barsOf({ gauge, chosen }: SessionIndex): readonly Bar[] {
  const made = new Map<string, number>();
  chosen.values.forEach((values, i) => {
    for (const value of values) if (!made.has(value)) made.set(value, chosen.seqs[i] ?? 0);
  });
  const values = new Set(['open', ...gauge.values.flat(), ...made.keys()]);
  const ended = new Map<string, number>();
  gauge.values.forEach((reading, i) => {
    const can = new Set(reading);
    for (const value of values) {
      if (!ended.has(value) && !can.has(value) && !can.has('open')) ended.set(value, gauge.seqs[i] ?? 0);
    }
  });
  const bars = [...values].map((value): Bar => ({
    value,
    until: ended.get(value) ?? null,
    chosen: made.get(value) ?? null,
  }));
  const rank = ({ value, chosen }: Bar) => (value === 'open' ? 0 : chosen === null ? 2 : 1);
  return bars.sort((a, b) => rank(a) - rank(b) || byName(a, b));
}

function byName(a: Bar, b: Bar): number {
  if (a.value === 'open' || b.value === 'open') return a.value === 'open' ? -1 : 1;
  return a.value < b.value ? -1 : 1;
}

function firstMoments({ minds, header }: SessionIndex): ReadonlyMap<string, number> {
  const since = new Map<string, number>();
  for (const seat of seatsOf(header.armies)) {
    const history = minds.get(seat);
    history?.values.forEach((mind, i) => {
      for (const how of ['known', 'told'] as const) {
        for (const value of mind[how]) {
          const key = `${seat} ${how} ${value}`;
          if (!since.has(key)) since.set(key, history.seqs[i] ?? 0);
        }
      }
    });
  }
  return since;
}
