/**
 * Keeps the choosable values up to date, event by event. The result is that of paxos/choosable.ts over all rounds. It
 * only recomputes rounds that an event can change, and drops settled ones, so long games stay cheap.
 */
import { choosableIn, choosableLater, isSettled } from '../choosable.ts';
import type { AcceptorState } from '../acceptor-state.ts';
import type { ProtocolEvent } from '../events.ts';
import { isRequest, type Pair } from '../letters.ts';
import { roundIn, type Referee } from '../referee.ts';
import type { Allowed } from '../safe-values.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { binarySearch } from '#shared/engine/diagram/binary-search.ts';

export interface ChoosableTracker {
  /** Numbers of the rounds in which something more may be chosen, ascending. */
  readonly live: number[];
  /** What may be chosen in each of them. */
  readonly shares: Map<number, Allowed>;
  /** For each value, the number of live rounds in which it may be chosen. `openCount` counts those that allow any value. */
  readonly counts: Map<string, number>;
  openCount: number;
  /** Each general's state at the last event. */
  readonly seen: { promised: number; accepted: Pair | null }[];
  /** The choosable values, sorted. "open" comes last if any value may still be chosen. */
  reading: readonly string[];
}

export function newChoosableTracker(): ChoosableTracker {
  return { live: [], shares: new Map(), counts: new Map(), openCount: 0, seen: [], reading: ['open'] };
}

/** Updates the tracker for an event that the referee has just applied. */
export function updateChoosable(tracker: ChoosableTracker, referee: Referee, event: ProtocolEvent): void {
  const touched = numberTouched(referee, event);
  if (touched === null) return;
  const acceptors = referee.generals.map(({ acceptor }) => acceptor);
  for (const n of new Set([touched, ...shaken(tracker, referee, acceptors)])) weigh(tracker, referee, acceptors, n);
  tracker.reading = read(tracker, choosableLater(acceptors, referee.quorum), referee.chosenValues);
}

/** The ballot number that the event affects, or null. Only sent accepts, promises and votes change the tracker. */
function numberTouched({ messages }: Referee, event: ProtocolEvent): number | null {
  if (event.type === 'sent') return event.letter.kind === 'accept' ? event.letter.n : null;
  if (event.type !== 'answered') return null;
  const letter = letterOf(messages, event.re);
  return letter !== null && isRequest(letter) ? letter.n : null;
}

/** Open rounds whose values may have changed: those below a new promise, and after a vote all without a proposal. */
function shaken(
  { live, seen }: ChoosableTracker,
  { proposed }: Referee,
  acceptors: readonly AcceptorState[],
): readonly number[] {
  const found: number[] = [];
  acceptors.forEach(({ promised, accepted }, i) => {
    const before = seen[i] ?? { promised: 0, accepted: null };
    for (let at = binarySearch(live, (n) => n >= before.promised); (live[at] ?? promised) < promised; at += 1)
      found.push(live[at] ?? 0);
    if (accepted !== before.accepted) found.push(...live.filter((n) => !proposed.has(n)));
    seen[i] = { promised, accepted };
  });
  return found;
}

/** Recomputes what may be chosen in round `n`, and updates the counts. */
function weigh(tracker: ChoosableTracker, referee: Referee, acceptors: readonly AcceptorState[], n: number): void {
  const { quorum } = referee;
  count(tracker, tracker.shares.get(n), -1);
  tracker.shares.delete(n);
  const nth = binarySearch(tracker.live, (one) => one >= n);
  const isLive = tracker.live[nth] === n;
  const round = referee.rounds.has(n) ? roundIn(referee, n) : null;
  if (round === null || isSettled(round, acceptors, quorum)) {
    if (isLive) tracker.live.splice(nth, 1);
    return;
  }
  if (!isLive) tracker.live.splice(nth, 0, n);
  const share = choosableIn(round, acceptors, quorum);
  tracker.shares.set(n, share);
  count(tracker, share, 1);
}

function count(tracker: ChoosableTracker, share: Allowed | undefined, by: 1 | -1): void {
  if (!share) return;
  if (share.open) tracker.openCount += by;
  for (const value of share.values) {
    const times = (tracker.counts.get(value) ?? 0) + by;
    if (times > 0) tracker.counts.set(value, times);
    else tracker.counts.delete(value);
  }
}

/** The values that may still be chosen, which always include those already chosen. Returns the same array if nothing changed. */
function read(
  { counts, openCount, reading }: ChoosableTracker,
  later: Allowed,
  chosen: ReadonlySet<string>,
): readonly string[] {
  const values = [...new Set([...counts.keys(), ...later.values, ...chosen])].sort();
  const next = openCount > 0 || later.open ? [...values, 'open'] : values;
  return next.length === reading.length && next.every((value, i) => value === reading[i]) ? reading : next;
}
