/** When a server must restart its election timer, and when it shouldn't. Ask before the referee has judged the exchange. */
import type { Cluster } from './cluster.ts';
import type { Fault } from './faults.ts';
import type { Server } from './lines.ts';
import type { Exchange, Referee } from './referee.ts';

export function timerFault(cluster: Cluster, { server, input, output }: Exchange): Fault | null {
  if (output.resetTimer || !('from' in input)) return null;
  const reply = output.send.find(({ type }) => type === `${input.type}Reply`);
  const facts = { from: input.from };
  if (input.type === 'appendEntries') {
    const isCurrent = reply === undefined ? mustHeed(cluster, server, input.term) : reply.term === input.term;
    return isCurrent ? { kind: 'append_timer', server, facts } : null;
  }
  // A repeated vote needs no new timer.
  const isNewVote =
    reply?.type === 'requestVoteReply' && reply.voteGranted && !cluster.referee.stateOf(server).votes.has(input.term);
  return isNewVote ? { kind: 'vote_timer', server, facts } : null;
}

/**
 * Whether an append that gets no reply is certainly news from the server's current leader. A server may drop a copy or an
 * overtaken message, as the network could have, and it may have reached a later term without saying so.
 */
function mustHeed({ exchanges, messages, referee }: Cluster, server: Server, term: number): boolean {
  if (referee.isAboutElections) return false;
  const newest = messages.findLast((one) => one.to === server && one.deliveredAt.length > 0);
  if (newest?.deliveredAt[0] !== exchanges.length) return false;
  let highest = 0;
  for (const { input } of exchanges.filter((one) => one.server === server)) {
    highest = 'from' in input ? Math.max(highest, input.term) : highest + Number(input.type === 'timeout');
  }
  return term >= Math.max(highest, referee.stateOf(server).term);
}

/** Whether a message of an old term reset the timer. That can delay an election, but not for ever, so it is only a remark. */
export function resetsNeedlessly(referee: Referee, { server, input, output }: Exchange): boolean {
  return output.resetTimer && 'from' in input && input.term < referee.stateOf(server).sentTerm;
}
