/** Directed scenes, each of which provokes one kind of mistake. The simplest come first, and games.ts plays them in several styles. */
import { command, crash, heartbeat, isUnderWay, timeout, type ClusterMove } from './cluster.ts';
import type { Director, MoveScript } from './director.ts';
import { commonPrefixLength } from './logs.ts';

export type TestCase = readonly [servers: number, play: (d: Director) => MoveScript];

function* rivals(d: Director): MoveScript {
  yield* d.stand('A', 'B');
  yield* d.canvass('A', 'B');
  yield* d.canvass('A', 'C');
  yield* d.canvass('B', 'C', 'A');
}

function* repeatedVote(d: Director): MoveScript {
  yield* d.stand('A');
  yield* d.canvass('A', 'B', 'B', 'B');
}

function* lateVote(d: Director): MoveScript {
  yield* d.stand('A');
  yield* d.deliver(d.last('requestVote', 'A', 'B'));
  yield* d.stand('A');
  yield* d.deliver(d.last('requestVoteReply', 'B', 'A'));
  yield heartbeat('A');
}

function* votesOfTwoTerms(d: Director): MoveScript {
  yield* d.stand('A');
  yield* d.canvass('A', 'B');
  yield* d.stand('A');
  yield* d.canvass('A', 'C');
}

function* voteAfterSteppingDown(d: Director): MoveScript {
  yield* d.stand('A', 'C', 'C');
  yield* d.deliver([...d.last('requestVote', 'A', 'B'), ...d.last('requestVote', 'C', 'A')]);
  yield* d.deliver(d.last('requestVoteReply', 'B', 'A'));
  yield heartbeat('A');
}

/** A voter and a beaten candidate hear from the leader, and then from another candidate of that term. */
function* requestAfterAppend(d: Director): MoveScript {
  yield* d.stand('A', 'B');
  yield* d.canvass('A', 'C');
  yield* d.sync('A', 'C', 'B');
  yield* d.canvass('B', 'C');
  yield* d.canvass('A', 'B');
}

/** B has not voted in its term, and C has voted for the same candidate. */
function* staleRequest(d: Director): MoveScript {
  yield* d.stand('A');
  const stale = [...d.last('requestVote', 'A', 'B'), ...d.last('requestVote', 'A', 'C')];
  yield* d.elect('A', 'C');
  yield* d.call(stale.slice(1));
  yield* d.sync('A', 'B');
  yield* d.call(stale);
}

function* staleCandidate(d: Director): MoveScript {
  yield* d.stand('A', 'B', 'B');
  yield* d.canvass('A', 'B', 'C');
}

/** The old leader learns of the new term from a refusal, an append or a request. */
const deposed = (by: 'refusal' | 'appendEntries' | 'requestVote') =>
  function* (d: Director): MoveScript {
    yield* d.elect('A', 'B');
    yield* d.elect('B', 'C');
    yield* d.call(by === 'refusal' ? d.last('appendEntries', 'A', 'C') : d.last(by, 'B', 'A'));
    yield heartbeat('A');
  };

/** The scenes about elections, which have no client commands. */
export const ELECTION_CASES: readonly TestCase[] = [
  [3, rivals],
  [4, repeatedVote],
  [5, repeatedVote],
  [3, lateVote],
  [5, votesOfTwoTerms],
  [3, voteAfterSteppingDown],
  [3, requestAfterAppend],
  [3, staleRequest],
  [3, staleCandidate],
  [3, deposed('refusal')],
  [3, deposed('appendEntries')],
  [3, deposed('requestVote')],
];

/** The followers hear of each command one by one. */
export function* slowFollowers(d: Director): MoveScript {
  const followers = d.cluster.servers.slice(1);
  yield* d.elect('A', ...followers);
  for (const count of [1, 2]) {
    yield* followers.map(command);
    yield* d.commands('A', count);
    yield* d.sync('A', ...followers);
  }
}

/** The log grows while a reply is on its way. */
export function* slowReply(d: Director): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.sync('A', 'B');
  yield* d.deliver(d.last('appendEntries', 'A', 'B'));
  yield* d.commands('A');
  yield* d.deliver(d.last('appendEntriesReply', 'B', 'A'));
  yield heartbeat('A');
}

/** B gets a late copy of the oldest append that has at least `fewestEntries` entries. */
const lateCopy = (fewestEntries: number) =>
  function* (d: Director): MoveScript {
    yield* d.elect('A', 'B');
    for (const count of [1, 1]) {
      yield* d.commands('A', count);
      yield* d.sync('A', 'B');
    }
    yield* d.round('A', 'B');
    const copies = d
      .sent('appendEntries', 'A', 'B')
      .filter(({ rpc }) => 'entries' in rpc && rpc.entries.length >= fewestEntries);
    yield* d.call(copies.slice(0, 1));
    yield heartbeat('A');
  };

function* shorterCandidate(d: Director): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.commands('A');
  yield* d.sync('A', 'B', 'C');
  yield* d.commands('A');
  yield* d.sync('A', 'B');
  yield* d.stand('C');
  yield* d.canvass('C', 'B', 'A');
}

/** As in `requestAfterAppend`, but C has to refuse the append, so not even a no-op puts it ahead of the rival. */
function* requestAfterRefusal(d: Director): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.commands('A');
  yield* d.sync('A', 'B');
  yield* d.stand('B', 'A', 'B');
  yield* d.canvass('A', 'C');
  yield* d.deliver(d.last('appendEntries', 'A', 'C'));
  yield* d.canvass('B', 'C');
}

/** A learns of the term from a candidate that it refuses, so its vote is all that changes when the next one asks. */
function* voteInKnownTerm(d: Director): MoveScript {
  yield* d.elect('A', 'B', 'C');
  yield* d.commands('A');
  yield* d.sync('A', 'B', 'C');
  yield* d.stand('D', 'D', 'B', 'C');
  for (const candidate of ['D', 'B', 'C'] as const) yield* d.canvass(candidate, 'A');
}

/** All share some entries. Then A gets a tail of its own, and B commits other entries with C. */
export function* divergeLogs(d: Director, shared: number, stale: number, fresh: number): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.commands('A', shared);
  if (shared > 0) yield* d.sync('A', 'B', 'C');
  yield* d.commands('A', stale);
  yield* d.elect('B', 'C');
  yield* d.commands('B', fresh);
  yield* d.sync('B', 'C');
}

function* longerCandidate(d: Director): MoveScript {
  yield* divergeLogs(d, 0, 2, 1);
  yield* d.elect('A', 'C');
}

/** B repairs A's tail, or else the next leader does, which has to back up first. */
const repair = (leader: 'B' | 'C', shared: number, stale: number, fresh: number) =>
  function* (d: Director): MoveScript {
    yield* divergeLogs(d, shared, stale, fresh);
    if (leader === 'C') {
      yield* d.round('B', 'C');
      yield* d.elect('C', 'B');
    }
    yield* d.sync(leader, 'A');
    yield* d.round(leader, 'A');
  };

/** A refuses one append, and nothing follows that would replace what it may have deleted. */
function* unfinishedRepair(d: Director): MoveScript {
  yield* divergeLogs(d, 1, 2, 1);
  yield* d.elect('C', 'B');
  yield* d.call(d.sent('appendEntries', 'C', 'A').slice(0, 1));
}

/** A's refusal may tell B how long its log is, but none of those entries are B's. */
function* refusalBeforeCommit(d: Director): MoveScript {
  yield* d.elect('A', 'B', 'C');
  yield* d.commands('A');
  yield* d.elect('B', 'C', 'D');
  yield* d.commands('B', 3);
  // A leader that pipelines is then past the end of A's log, even if every other heartbeat is empty.
  yield* [heartbeat('B'), heartbeat('B')];
  yield* d.call(d.last('appendEntries', 'B', 'A'));
  yield* d.sync('B', 'C');
}

/** A later leader copies an old entry to a majority, and then over an entry of a newer term. */
function* figure8(d: Director): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.commands('A');
  yield* d.elect('B', 'C');
  yield* d.commands('B');
  yield* d.elect('A', 'C');
  yield* d.sync('A', 'C', 'B');
}

/** The old entry is on a majority already, and the leader has a newer one. */
function* inheritedEntry(d: Director): MoveScript {
  yield* d.elect('A', 'B', 'C');
  yield* d.commands('A', 2);
  yield* d.sync('A', 'B');
  yield* d.elect('B', 'C', 'D');
  yield* d.sync('B', 'C');
  yield* d.deliver(d.last('appendEntries', 'B', 'A'));
  yield* d.commands('B');
  yield* d.deliver(d.last('appendEntriesReply', 'A', 'B'));
  yield* d.sync('B', 'D');
}

/** A leads again after losing the entries that B acknowledged, and then B's old reply arrives. */
function* secondReign(d: Director): MoveScript {
  yield* d.elect('A', 'C', 'D');
  yield* d.commands('A', 4);
  yield* d.sync('A', 'B');
  yield* d.elect('C', 'D', 'E');
  yield* d.commands('C');
  yield* d.sync('C', 'A');
  yield* d.elect('A', 'D', 'E');
  yield* d.commands('A');
  yield* d.sync('A', 'D');
  yield* d.deliver(d.sent('appendEntriesReply', 'B', 'A'));
  yield heartbeat('A');
}

/** An append from A's first reign is refused during its second. */
function* delayedAppend(d: Director): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.commands('A');
  const delayed = d.last('appendEntries', 'A', 'C');
  yield* d.stand('B');
  yield* d.elect('A', 'C');
  yield* d.call(delayed);
  yield* d.sync('A', 'C');
}

/** C backs up until one of its batches ends before A's stale tail, although its leaderCommit covers that tail. */
function* batchBeforeTail(d: Director, length: number): MoveScript {
  const { referee } = d.cluster;
  yield* d.elect('A', 'B');
  yield* d.commands('A', length);
  yield* d.drain('A', 'B', 'C');
  yield* d.commands('A');
  yield* d.elect('B', 'C');
  yield* d.commands('B');
  yield* d.drain('B', 'C');
  yield* d.elect('C', 'B');
  const shared = commonPrefixLength(referee.stateOf('A').shown, referee.stateOf('C').shown);
  yield* d.backUp('C', 'A', shared);
}

/** As in Figure 8, a majority acknowledges a batch of old entries. It ends before any no-op of the leader's own term. */
function* batchOfOldEntries(d: Director, length: number): MoveScript {
  yield* d.elect('A', 'B');
  yield* d.commands('A', length);
  yield* d.stand('B');
  yield* d.elect('A', 'C');
  yield* d.backUp('A', 'C', 0);
}

/** A stands in the term that C wins, and has to refuse C's append: its log is too short, or ends in a stale tail. */
const beatenCandidate = (stale: number) =>
  function* (d: Director): MoveScript {
    yield* divergeLogs(d, 0, stale, 1);
    yield* d.stand('A');
    yield* d.elect('C', 'B');
    yield* d.sync('C', 'A');
  };

/** A leader with a bare majority crashes right after the nth commit that needs its own copy, before it can store the entry late. */
const crashOnCommit = (nth: number, isRushed: boolean) =>
  function* (d: Director): MoveScript {
    const { servers, referee } = d.cluster;
    const followers = servers.slice(1, referee.quorum);
    function* replicate(): MoveScript {
      yield* d.elect('A', ...followers);
      for (let left = nth; left > 0; left -= 1) {
        // A heartbeat or an earlier reply is a chance to store.
        yield* isRushed ? [command('A')] : d.commands('A');
        for (let rounds = 3; rounds > 0; rounds -= 1) {
          for (const follower of followers)
            yield* d.call(
              d
                .sent('appendEntries', 'A', follower)
                .filter(isUnderWay)
                .slice(isRushed ? -1 : -8),
            );
          yield heartbeat('A');
        }
      }
    }
    const leader = referee.stateOf('A');
    let commits = 0;
    for (const move of replicate()) {
      const before = leader.kept.length;
      yield move;
      if (leader.kept.length > before) commits += 1;
      if (commits === nth) break;
    }
    yield* [crash('A'), timeout('A'), heartbeat('A')];
  };

export const COMMIT_CASES: readonly TestCase[] = [3, 5, 4].flatMap((size) =>
  [1, 2, 3].flatMap((nth) => [true, false].map((isRushed): TestCase => [size, crashOnCommit(nth, isRushed)])),
);

/**
 * C refuses B's first append, and then B replicates a long log, so C's first replies are far out of date. Returns whether B has
 * finished, which shows that it could also do so again within a calm.
 */
export function* replicateLongLog(d: Director, length: number): Generator<ClusterMove, boolean> {
  yield* d.elect('A', 'B');
  yield* d.commands('A');
  yield* d.drain('A', 'B');
  yield* d.elect('B', 'C');
  yield* d.drain('B', 'A', 'C');
  yield* d.commands('B', length);
  yield* d.drain('B', 'A', 'C');
  return d.cluster.referee.stateOf('C').kept.length > length;
}

const TAILS = [
  [0, 0, 1],
  [0, 1, 1],
  [1, 1, 1],
  [1, 3, 1],
  [1, 1, 3],
  [3, 2, 2],
] as const;

export const LOG_CASES: readonly TestCase[] = [
  [3, lateCopy(0)],
  [3, lateCopy(1)],
  [3, shorterCandidate],
  [3, longerCandidate],
  [3, requestAfterRefusal],
  ...TAILS.flatMap(([shared, stale, fresh]) =>
    (['B', 'C'] as const).map((leader): TestCase => [3, repair(leader, shared, stale, fresh)]),
  ),
  [3, figure8],
  [5, slowFollowers],
  [5, inheritedEntry],
  [5, secondReign],
  [3, delayedAppend],
  [4, voteInKnownTerm],
  [3, unfinishedRepair],
  [4, refusalBeforeCommit],
  [3, beatenCandidate(0)],
  [3, beatenCandidate(2)],
];

/**
 * Some bugs show only when an append stops short of the end of the leader's log, so the log must be longer than a batch.
 * Each length tests the batch limits up to that length with which `drain` can finish. No calm may follow, because a
 * correct leader may be too slow.
 */
export const LONG_LOG_CASES: readonly TestCase[] = [16, 128].flatMap((length): TestCase[] => [
  [3, (d) => batchBeforeTail(d, length)],
  [3, (d) => batchOfOldEntries(d, length)],
]);
