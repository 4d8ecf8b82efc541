/** Five generals after the leader of term 2 has committed its own entry, as in section 5.4.3 of the Raft paper. */
import { RAFT } from '#shared/protocols/raft/design.ts';
import { isEligible, voteRequestOf } from '#shared/protocols/raft/moves.ts';
import type { Entry, Log } from '#shared/protocols/raft/position.ts';

export const FIVE_GENERALS: readonly string[] = ['A', 'B', 'C', 'D', 'E'];
export const MAJORITY = 3;
/** The general who has the longest log, but lacks the committed entry. */
export const RIVAL = 3;

const MILL: Entry = { term: 1, step: 1, place: 0, twins: 0 };
const FORD: Entry = { term: 1, step: 2, place: 1, twins: 0 };
const PASS: Entry = { term: 2, step: 1, place: 2, twins: 0 };
const LAKE: Entry = { term: 3, step: 2, place: 3, twins: 0 };
const LOGS: readonly Log[] = [[PASS], [PASS], [PASS], [MILL, FORD], [MILL]];

export const entryHoldersIn = (logs: readonly Log[]): readonly number[] =>
  logs.flatMap((log, id) => (log.includes(PASS) ? id : []));

export function votersFor(candidate: number): readonly number[] {
  const request = voteRequestOf({ term: LAKE.term, log: LOGS[candidate] ?? [] });
  return LOGS.flatMap((log, id) => (isEligible(RAFT.whom, request, { log, route: [] }) ? id : []));
}

/** The logs after term 3's leader, if any, has replicated a new entry to the rival. Log Matching brings the earlier entries too. */
export function logsUnderLeader(leader: number | null): readonly Log[] {
  if (leader === null) return LOGS;
  return LOGS.map((log, id) => (id === leader || id === RIVAL ? [...(LOGS[leader] ?? []), LAKE] : log));
}
