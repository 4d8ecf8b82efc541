/**
 * Finds out what each server holds after each move of a finished game. Storage has no fixed format, and a lost entry or vote
 * shows in messages only later. But programs are deterministic, so a server can be taken back to any move and questioned there.
 */
import type { TestedProgram } from '#shared/learning/lab/breakdown.ts';
import { LOSSES } from './faults.ts';
import { SERVERS, type Input, type Output, type Server } from './lines.ts';
import { hasPrefix, logEndingAt } from './logs.ts';
import { Referee } from './referee.ts';
import { moveRanges } from './failure-report.ts';
import type { Observation, Trial } from './trial.ts';

/** Each question repeats the server's inputs, so only the end of a very long game is examined. */
const MAX_MOVES = 60;

type Ask = (...inputs: readonly Input[]) => Promise<Output['send']>;

export async function probeServerStates(
  trial: Trial,
  subject: TestedProgram<Input, Output>,
  debug: readonly string[],
): Promise<void> {
  const { servers, exchanges, setup, stalledAt } = trial;
  const observations = debug.slice(0, stalledAt ?? undefined).map((text): Observation => (text ? { debug: text } : {}));
  trial.observations = observations;
  const told = moveRanges(trial)
    .slice(-MAX_MOVES)
    .map(([, last]) => last);
  const referee = new Referee(servers, setup.elections);
  for (const [at, exchange] of exchanges.slice(0, stalledAt ?? undefined).entries()) {
    referee.judge(exchange);
    observations[at] ??= {};
    const { server } = exchange;
    // A leader ignores its timer, and its appends show its log anyway.
    if (!told.includes(at) || referee.reignOf(server) !== undefined) continue;
    const inputs = exchanges.slice(0, at + 1).flatMap((one) => (one.server === server ? one.input : []));
    const life = inputs.slice(inputs.findLastIndex(({ type }) => type === 'init'));
    const node = SERVERS.indexOf(server);
    const ask: Ask = async (...questions) => {
      if (setup.restarts === true) await subject.restart(node);
      for (const input of life) await subject.ask(input, node);
      const sent = [];
      for (const input of questions) sent.push(...(await subject.ask(input, node)).send);
      return sent;
    };
    observations[at] = { ...observations[at], ...(await question(ask, referee, server, servers)) };
  }
}

/** An election shows the server's term and log, and a rival with a better log shows whether its vote is still spent. */
async function question(ask: Ask, referee: Referee, server: Server, servers: readonly Server[]): Promise<Observation> {
  const request = (await ask({ type: 'timeout' }, { type: 'heartbeat' })).find((rpc) => rpc.type === 'requestVote');
  if (request === undefined) return {};
  const { lastLogIndex, lastLogTerm } = request;
  const { kept, votes, term, sentTerm } = referee.stateOf(server);
  const from = servers.find((one) => one !== server && one !== votes.get(term)) ?? server;
  const rival = {
    type: 'requestVote',
    from,
    candidateId: from,
    term,
    lastLogIndex: lastLogIndex + 1,
    lastLogTerm: term,
  } as const;
  const log = logEndingAt(referee.reigns, lastLogIndex, lastLogTerm);
  const isLost = {
    entry: log !== null && !hasPrefix(log, kept),
    vote: votes.has(term) && (await ask(rival)).some((rpc) => rpc.type === 'requestVoteReply' && rpc.voteGranted),
    term: request.term <= sentTerm,
  };
  return { state: { term: request.term - 1, lastLogIndex, lastLogTerm }, lost: LOSSES.filter((loss) => isLost[loss]) };
}
