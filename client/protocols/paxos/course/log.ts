/** A replicated log with one instance of Paxos in each slot. Every replica is an acceptor and a learner. */
import { samePair, type Pair } from '#shared/protocols/paxos/letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '#shared/protocols/paxos/notebook.ts';
import { highestReported } from '#shared/protocols/paxos/safe-values.ts';
import { armiesOf, quorumOf } from '#shared/engine/game/seats.ts';

export const LOG_REPLICAS = armiesOf(3);

export interface LogSlot {
  /** One for each replica, in order. */
  readonly notebooks: readonly Notebook[];
  /** The command that each replica knows to be chosen. */
  readonly learned: readonly (string | null)[];
  /** The phase of each round trip that began at this slot. `onward` is phase 1 for all later slots too. */
  readonly trips: readonly (1 | 2 | 'onward')[];
}
export type SlotLog = readonly LogSlot[];

export const EMPTY_LOG: SlotLog = Array.from({ length: 5 }, () => ({
  notebooks: LOG_REPLICAS.map(() => EMPTY_NOTEBOOK),
  learned: LOG_REPLICAS.map(() => null),
  trips: [],
}));

export interface LogProposer {
  readonly n: number;
  readonly reach: readonly number[];
}

/** Each replica that is reached, and has promised nothing higher, promises the ballot and accepts `pair` if given. */
function granted({ notebooks }: LogSlot, { n, reach }: LogProposer, pair?: Pair): readonly Notebook[] {
  return notebooks.map((notebook, at) =>
    reach.includes(at + 1) && n >= notebook.promised ? { promised: n, accepted: pair ?? notebook.accepted } : notebook,
  );
}

/** Phase 1 for the slots from `first` to `last`, in one round trip. A leader omits `last`, to cover all later slots. */
export function prepare(log: SlotLog, proposer: LogProposer, first: number, last = Infinity): SlotLog {
  return log.map((slot, at) =>
    at < first || at > last
      ? slot
      : {
          ...slot,
          notebooks: granted(slot, proposer),
          trips: at === first ? [...slot.trips, last === Infinity ? 'onward' : 1] : slot.trips,
        },
  );
}

export function acceptSlot(log: SlotLog, proposer: LogProposer, index: number, value: string): SlotLog {
  return log.map((slot, at) =>
    at === index
      ? { ...slot, notebooks: granted(slot, proposer, { n: proposer.n, value }), trips: [...slot.trips, 2] }
      : slot,
  );
}

export function chosenIn({ notebooks }: LogSlot): string | null {
  const votes = notebooks.map(({ accepted }) => accepted).filter((pair) => pair !== null);
  return (
    votes.find((pair) => votes.filter((other) => samePair(pair, other)).length >= quorumOf(LOG_REPLICAS.length))
      ?.value ?? null
  );
}

/** The command that the proposer must propose in a slot, or null if it's free to pick one. */
export function reportedIn(log: SlotLog, { reach }: LogProposer, index: number): string | null {
  const reports = new Map(reach.map((replica) => [replica, log[index]?.notebooks[replica - 1]?.accepted ?? null]));
  return highestReported(reports)[0] ?? null;
}

/** Phase 2, after which the proposer tells the replicas what was chosen, if anything was. */
export function commitSlot(log: SlotLog, proposer: LogProposer, index: number, value: string): SlotLog {
  return acceptSlot(log, proposer, index, value).map((slot, at) =>
    at === index
      ? {
          ...slot,
          learned: slot.learned.map((known, i) => (proposer.reach.includes(i + 1) ? (known ?? chosenIn(slot)) : known)),
        }
      : slot,
  );
}

export function firstOpen(log: SlotLog): number {
  return log.findIndex(({ learned }) => learned.every((command) => command === null));
}
