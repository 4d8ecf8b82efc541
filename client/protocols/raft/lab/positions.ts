/** A lab game's positions for the board. Storage is never read, so each server is drawn from what it has said. */
import type { ClusterMessage } from '#shared/protocols/raft/programs/cluster.ts';
import { ruleOfFault } from '#shared/protocols/raft/programs/faults.ts';
import type { Entry, Rpc } from '#shared/protocols/raft/programs/lines.ts';
import { entryId, logEndingAt } from '#shared/protocols/raft/programs/logs.ts';
import { Referee } from '#shared/protocols/raft/programs/referee.ts';
import { stateLossIndex } from '#shared/protocols/raft/programs/failure-report.ts';
import type { Trial } from '#shared/protocols/raft/programs/trial.ts';
import { m } from '#messages';
import type { BoardView, EntryView, LetterBody, LetterView, ServerView } from '../board/view.ts';

/** The position after this many exchanges. */
export function labBoardAfter(trial: Trial, played: number): BoardView {
  const { servers, exchanges, messages, stalledAt, steps, fault, observations } = trial;
  const referee = new Referee(servers, trial.setup.elections);
  for (const exchange of exchanges.slice(0, played)) referee.judge(exchange);
  const given = [...trial.referee.given];
  const lastStep = steps.at(-1);
  const calm = lastStep?.do === 'calm' && played > (stalledAt ?? 0) ? lastStep : undefined;
  const unanswered = lastStep?.do === 'calm' ? undefined : lastStep;
  const mover = calm === undefined ? (exchanges[played - 1] ?? unanswered)?.server : fault?.server;
  const isFailure =
    played > exchanges.length || (fault !== null && (calm !== undefined || played === exchanges.length));

  const entryOf = ({ term, command }: Entry): EntryView =>
    command === null ? { term, place: null } : { term, place: given.indexOf(command), name: command.slice(0, 4) };

  function serverView(name: (typeof servers)[number]): ServerView {
    const known = referee.stateOf(name);
    const latest = exchanges.slice(0, played).findLastIndex(({ server }) => server === name);
    const { state, lost = [] } = observations[latest] ?? {};
    const shown = (state && logEndingAt(referee.reigns, state.lastLogIndex, state.lastLogTerm)) ?? known.shown;
    const term = state && lost.includes('term') ? state.term : known.term;
    // The referee stops at the first fault, but the board shows all that the last answer applied.
    const own = exchanges.slice(0, played).filter(({ server }) => server === name);
    const applied = own
      .slice(own.findLastIndex(({ input }) => input.type === 'init'))
      .flatMap(({ output }) => output.apply);
    // A server that would vote twice is still drawn with the vote that it has just cast.
    const hasJustVoted = own
      .at(-1)
      ?.output.send.some((rpc) => rpc.type === 'requestVote' || (rpc.type === 'requestVoteReply' && rpc.voteGranted));
    const vote = lost.includes('vote') && !hasJustVoted ? undefined : known.votes.get(term);
    const log = shown.map((own, i) => {
      const command = trial.referee.commands.get(entryId(i + 1, own));
      return entryOf({ term: own, command: command === undefined ? '?' : command });
    });
    return {
      name,
      role: known.role,
      term,
      log,
      isFaulty: name === mover && (isFailure || played - 1 === stateLossIndex(trial)),
      votedFor: vote === undefined ? null : servers.indexOf(vote),
      route: applied.map(({ command }, i) => entryOf({ term: shown[i] ?? term, command })),
      outage: calm?.down.includes(name) ? 'down' : undefined,
    };
  }

  function bodyOf(rpc: Rpc): LetterBody {
    if (rpc.type === 'requestVote') return { kind: 'request', lastStep: rpc.lastLogIndex, lastTerm: rpc.lastLogTerm };
    if (rpc.type === 'requestVoteReply') return { kind: 'request-reply', isRefusal: !rpc.voteGranted };
    if (rpc.type === 'appendEntries')
      return {
        kind: 'append',
        step: rpc.prevLogIndex + 1,
        entries: rpc.entries.map(entryOf),
        previousTerm: rpc.prevLogIndex > 0 ? rpc.prevLogTerm : undefined,
      };
    return { kind: 'append-reply', isRefusal: !rpc.success, step: rpc.success ? rpc.matchIndex : undefined };
  }

  /** A message that will never arrive is drawn only in the move that sends it. */
  function letterOf({ from, to, rpc, sentAt, deliveredAt }: ClusterMessage, id: number): readonly LetterView[] {
    const isComing = deliveredAt.some((at) => at >= played);
    if (calm !== undefined || sentAt >= played || !(isComing || sentAt === played - 1)) return [];
    const state = isComing || played === exchanges.length ? undefined : 'captured';
    const isIllegal =
      sentAt === exchanges.length - 1 && JSON.stringify({ ...fault?.message, to: undefined }) === JSON.stringify(rpc);
    const brokenRule = isIllegal && fault ? m.raft_replay_broken({ rule: ruleOfFault(fault) ?? '' }) : undefined;
    return [
      {
        ...bodyOf(rpc),
        id: String(id),
        from: servers.indexOf(from),
        to: servers.indexOf(to),
        term: rpc.term,
        state,
        brokenRule,
      },
    ];
  }

  return {
    servers: servers.map(serverView),
    letters: messages.flatMap(letterOf),
    turn: played,
    last: mover && { at: servers.indexOf(mover) },
  };
}
