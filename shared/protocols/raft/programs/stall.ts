/** Finds the first thing that failed to happen in a calm without progress. */
import type { Fault } from './faults.ts';
import type { Server } from './lines.ts';
import { leaderLogUpTo, hasPrefix, type LeaderTerm } from './logs.ts';
import type { Exchange, Referee } from './referee.ts';

/** A leader that sends one batch more often than this in a calm is stuck on it. */
const MAX_RETRIES = 50;

const sentIn = (exchanges: readonly Exchange[]) =>
  exchanges.flatMap(({ server, output }) => output.send.map((rpc) => ({ ...rpc, from: server })));

export function stallFaultOf(referee: Referee, calm: readonly Exchange[], up: readonly Server[]): Fault {
  const late = calm.slice(calm.length / 2);
  const terms = [...new Set(sentIn(late).flatMap(({ type, term }) => (type === 'appendEntries' ? term : [])))];
  // If leaders keep changing, examine the last but one, because the last has hardly had time.
  const reign = referee.reigns.get(terms.at(-2) ?? terms[0] ?? 0);
  return reign === undefined ? leaderless(referee, late, up) : stuck(referee, reign, calm, up);
}

function leaderless({ reigns, quorum }: Referee, late: readonly Exchange[], [first = 'A']: readonly Server[]): Fault {
  const timedOut = late.findLast(({ input }) => input.type === 'timeout');
  if (timedOut === undefined) return { kind: 'no_timeout', server: first, facts: {} };
  const requests = sentIn(late).filter(({ type }) => type === 'requestVote');
  const last = requests.at(-1);
  if (last === undefined) return { kind: 'no_request', server: timedOut.server, facts: {} };
  const { from: server, term } = last;
  const won = requests.findLast((one) => reigns.get(one.term)?.leader === one.from);
  if (won !== undefined) return { kind: 'no_leader', server: won.from, facts: { quorum } };
  return requests.every((one) => one.term === term)
    ? { kind: 'same_term', server, facts: { term } }
    : { kind: 'no_votes', server, facts: { quorum } };
}

function stuck(referee: Referee, reign: LeaderTerm, calm: readonly Exchange[], up: readonly Server[]): Fault {
  const { leader, term, acknowledged } = reign;
  const fault = (kind: Fault['kind'], server: Server, facts: Fault['facts']): Fault => ({
    kind,
    server,
    facts: { leader, reign: term, ...facts },
  });
  const began = calm.findIndex(({ output }) =>
    output.send.some((rpc) => rpc.type === 'appendEntries' && rpc.term === term),
  );
  const [command = ''] = calm
    .slice(began)
    .flatMap(({ server, input }) => (server === leader && input.type === 'command' ? input.command : []));
  const appends = sentIn(calm)
    .filter((rpc) => rpc.type === 'appendEntries')
    .filter((rpc) => rpc.term === term);
  const [index = Infinity] = appends.flatMap(({ prevLogIndex, entries }) =>
    entries.flatMap((entry, i) => (entry.command === command ? prevLogIndex + i + 1 : [])),
  );

  const lagging = up.filter((server) => server !== leader && (acknowledged.get(server) ?? 0) < index);
  for (const follower of lagging) {
    const last = calm.findLast(
      ({ server, input }) => server === follower && input.type === 'appendEntries' && input.term === term,
    );
    if (last?.input.type !== 'appendEntries') continue;
    const { prevLogIndex } = last.input;
    const reply = last.output.send.find((rpc) => rpc.type === 'appendEntriesReply');
    if (reply === undefined) return fault('unanswered', follower, {});
    if (reply.success) {
      const batch = appends.findLast(({ to, entries }) => to === follower && entries.length > 0);
      const end = batch === undefined ? Infinity : batch.prevLogIndex + batch.entries.length;
      const copies = appends.filter(
        (one) => one.to === follower && one.entries.length > 0 && one.prevLogIndex === batch?.prevLogIndex,
      );
      if (copies.length > MAX_RETRIES && end <= (acknowledged.get(follower) ?? 0))
        return fault('resent', leader, { follower, end, command });
      continue;
    }
    return hasPrefix(referee.stateOf(follower).kept, leaderLogUpTo(reign, prevLogIndex))
      ? fault('wrongly_refused', follower, { prevLogIndex })
      : fault('refused', leader, { follower, prevLogIndex });
  }
  if (lagging[0] !== undefined) return fault('unsent', leader, { follower: lagging[0], command });
  if (appends.every(({ leaderCommit }) => leaderCommit < index))
    return fault('uncommitted', leader, { command, index });
  const behind = up.find((server) => !referee.stateOf(server).applied.includes(command)) ?? leader;
  return fault('unapplied', behind, { command, index });
}
