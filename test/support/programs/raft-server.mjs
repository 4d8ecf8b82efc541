/** A Raft server whose freedoms and bugs are switched on by name. raft-variants.ts lists them. */
export function raftServer(names) {
  const is = Object.fromEntries(names.map((name) => [name, true]));
  const batch = Number(names.find((name) => name.startsWith('batchesOf'))?.slice('batchesOf'.length) ?? Infinity);
  const backsUpFully = is.pipelines || is.backsUpFully;
  let id, peers, quorum, term, votedFor, log, role, votes, commit, applied, next, match, buffer, beats, saved, out;
  let serial, unanswered, flushed;

  const termAt = (index) => (is.indexPastEnd && index > 0 ? log[index - 1].term : (log[index - 1]?.term ?? 0));
  const send = (to, type, fields) =>
    out.send.push({ to, type, term, ...(is.numbersMessages && { serial: (serial += 1) }), ...fields });

  function init({ id: own, servers, stored }) {
    id = own;
    peers = servers.filter((one) => one !== own);
    quorum = is.halfIsEnough ? Math.ceil(servers.length / 2) : Math.floor(servers.length / 2) + 1;
    saved = JSON.stringify(stored);
    [term, votedFor, log, commit, applied] = JSON.parse(saved) ?? [0, null, [], 0, 0];
    role = 'follower';
    votes = [];
    next = {};
    match = {};
    buffer = [];
    beats = 0;
    serial = 0;
    unanswered = {};
    flushed = log.length;
  }

  /** How much of the log this answer stores. A leader may write its entries after it has sent them (thesis, 10.2.1). */
  const durable = () => (role === 'leader' && (is.storesNextAnswer || is.storesOnHeartbeats) ? flushed : log.length);

  function save(type) {
    const state = [
      is.unstoredTerm ? 0 : term,
      is.unstoredVote || (is.unstoredOwnVote && votedFor === id) ? null : votedFor,
      is.unstoredLog ? [] : log.slice(0, durable()),
      is.storesCommit || is.storesApplied ? commit : 0,
      is.storesApplied ? applied : 0,
    ];
    if (JSON.stringify(state) === saved || (is.leaderDoesNotStore && role === 'leader' && type !== 'timeout')) return;
    if (is.storesOnlyToAct && out.send.length + out.apply.length === 0) return;
    saved = JSON.stringify(state);
    out.store = JSON.parse(saved);
  }

  function askForVotes() {
    const lastLogTerm = is.claimsCurrentTerm && log.length > 0 ? term : termAt(log.length);
    for (const to of peers) send(to, 'requestVote', { candidateId: id, lastLogIndex: log.length, lastLogTerm });
  }

  function append(to, isEmpty = false) {
    if (is.resendsUnacknowledged) next[to] = match[to] + 1;
    do {
      const prevLogIndex = next[to] - 1;
      const size = isEmpty ? 0 : is.singleEntries ? 1 : is.pairs ? 2 : batch;
      const entries = log
        .slice(prevLogIndex, prevLogIndex + size)
        .map((entry) => (is.restampsEntries ? { ...entry, term } : entry));
      send(to, 'appendEntries', {
        leaderId: id,
        prevLogIndex,
        prevLogTerm: termAt(prevLogIndex),
        entries,
        leaderCommit: commit,
      });
      if (is.pipelines) next[to] += entries.length;
    } while (is.pipelines && !isEmpty && next[to] <= log.length);
  }

  function broadcast() {
    if (!is.sendsOnHeartbeats) for (const to of peers) append(to);
  }

  function isUpToDate({ lastLogIndex, lastLogTerm }) {
    const byTerm = lastLogTerm - termAt(log.length);
    const byLength = lastLogIndex - log.length;
    if (is.votesForAnyLog) return true;
    if (is.comparesLengths) return byLength >= 0;
    if (is.comparesTerms) return byTerm >= 0;
    if (is.wantsBoth) return byTerm >= 0 && byLength >= 0;
    return (byTerm || byLength) >= 0;
  }

  function refuseAppend({ from, prevLogIndex }) {
    if (is.silentPastEnd && prevLogIndex > log.length) return;
    const first = prevLogIndex > log.length ? log.length : log.findIndex((one) => one.term === termAt(prevLogIndex));
    if (is.deletesWhileRefusing) log = log.slice(0, prevLogIndex - 1);
    const index = is.hints ? first + 1 : is.echoesIndex && prevLogIndex;
    if (!is.silentOnMismatch) send(from, 'appendEntriesReply', { success: false, ...(index && { hint: { index } }) });
  }

  function write({ prevLogIndex, entries }) {
    if (is.alwaysTruncates || (is.truncatesWithEntries && entries.length > 0)) log = log.slice(0, prevLogIndex);
    for (const [i, entry] of entries.entries()) {
      const at = prevLogIndex + i;
      if (is.appendsCopies || at >= log.length) log.push(entry);
      else if (log[at].term === entry.term || is.keepsConflicts) continue;
      else log = [...log.slice(0, at), entry, ...(is.keepsTail ? log.slice(at + 1) : [])];
    }
  }

  function advance() {
    for (let index = log.length; index > commit; index -= 1) {
      const own = index <= durable() || is.countsUnstoredCopy ? 1 : 0;
      const holders = own + peers.filter((peer) => match[peer] >= index).length;
      const needed = is.commitsWithOne ? 2 : is.waitsForAll ? peers.length + 1 : quorum;
      const mayCount = termAt(index) === term || is.figure8 || (is.commitsWhatAllHold && holders > peers.length);
      if (holders >= needed && mayCount) commit = index;
    }
  }

  const handlers = {
    init,
    timeout() {
      if ((role === 'leader' && !is.leaderTimesOut) || (role === 'candidate' && is.standsOnce)) return;
      term = term + 1;
      role = 'candidate';
      votedFor = is.noOwnVote ? null : id;
      buffer = [];
      votes = is.keepsVotes ? [...votes, id] : [id];
      if (!is.asksOnHeartbeats) askForVotes();
    },
    heartbeat() {
      if (is.resetsAtEveryTick) out.resetTimer = true;
      if (role === 'candidate' && (is.repeatsRequests || is.asksOnHeartbeats)) askForVotes();
      if (role !== 'leader') return;
      if (is.storesOnHeartbeats) advance();
      log.push(...buffer.splice(0));
      beats += 1;
      if (is.lateNoOps && termAt(log.length) < term) log.push({ term, command: null });
      for (const to of is.silentOnMismatch ? peers : []) {
        if (unanswered[to]) next[to] = Math.max(match[to] + 1, is.pipelines ? 1 : next[to] - 1);
        unanswered[to] = true;
      }
      const isEmpty = is.emptyHeartbeats && (!is.sendsOnHeartbeats || beats % 2 === 0);
      for (const to of peers) if (!is.silentWhenIdle || match[to] < log.length || beats < 8) append(to, isEmpty);
    },
    command({ command }) {
      if (is.throwsOnCommands) throw new Error('not written yet');
      if ((role !== 'leader' && !is.followersTakeCommands) || is.ignoresCommands) return;
      (is.buffers ? buffer : log).push({ term, command });
      if (is.commitsAtOnce) commit = log.length;
      if (role === 'leader' && !is.buffers) broadcast();
    },
    requestVote(request) {
      const isFree = votedFor === null || votedFor === request.from || is.votesTwice;
      const voteGranted = Boolean((request.term === term || is.grantsStale) && isFree && isUpToDate(request));
      if (voteGranted) {
        votedFor = request.from;
        out.resetTimer = !is.voteKeepsTimer;
      }
      if (voteGranted || !is.silent)
        send(request.from, 'requestVoteReply', { voteGranted, ...(is.echoesTerm && { term: request.term }) });
    },
    requestVoteReply(reply) {
      if (role !== 'candidate' || (reply.term !== term && !is.countsOldVotes)) return;
      if (reply.voteGranted || is.countsRefusals) votes.push(reply.from);
      if ((is.countsRepeatedVotes ? votes.length : new Set(votes).size) < quorum) return;
      role = 'leader';
      buffer = [];
      for (const peer of peers) {
        next[peer] = log.length + 1;
        match[peer] = (is.keepsMatchIndex && match[peer]) || 0;
      }
      if (is.noOps) log.push({ term, command: null });
      broadcast();
    },
    appendEntries(request) {
      const { from, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
      if (request.term < term && !is.obeysStale)
        return is.silent || send(from, 'appendEntriesReply', { success: false });
      if (role === 'candidate' && is.candidateIgnoresLeader) return;
      out.resetTimer = !is.appendKeepsTimer;
      role = 'follower';
      if (is.appendClearsVote) votedFor = null;
      const matches = is.checksOnlyLength ? prevLogIndex <= log.length : termAt(prevLogIndex) === prevLogTerm;
      if (is.refusesFirstEntry && prevLogIndex === 0) return refuseAppend(request);
      if (!matches && !(is.uncheckedHeartbeats && entries.length === 0)) return refuseAppend(request);
      write(request);
      const end = prevLogIndex + entries.length;
      if (!is.ignoresLeaderCommit)
        commit = Math.max(
          is.lowersCommit && leaderCommit > commit ? 0 : commit,
          Math.min(leaderCommit, is.commitsBeyondNew ? log.length : end),
        );
      if (is.appliesOnReceipt) commit = log.length;
      send(from, 'appendEntriesReply', { success: true, matchIndex: is.reportsOwnLength ? log.length : end });
    },
    appendEntriesReply(reply) {
      const { from, success } = reply;
      if (role !== 'leader' || (reply.term !== term && !is.countsOldReplies)) return;
      const floor = is.backsUpPastMatch ? 1 : match[from] + 1;
      if (success) {
        match[from] = Math.max(
          is.trustsLastReply ? 0 : match[from],
          is.matchesOwnLength ? log.length : reply.matchIndex,
        );
        next[from] = Math.min(log.length + 1, Math.max(next[from], match[from] + 1));
        unanswered[from] = false;
        const before = commit;
        advance();
        if (is.announcesCommits && commit > before) broadcast();
      } else if (is.neverBacksUp) return;
      else next[from] = Math.max(floor, reply.hint?.index ?? (backsUpFully ? 1 : next[from] - 1));
      if (is.floods) broadcast();
      if ((next[from] <= log.length && !is.sendsOnHeartbeats) || is.answersEveryReply) append(from);
    },
  };

  return (input) => {
    out = { send: [], apply: [] };
    if (is.onlyElects && /^(command|appendEntries)/.test(input.type)) return {};
    if (is.dropsLateVotes && input.type === 'requestVoteReply' && role !== 'candidate') return {};
    if (is.resetsOnOldTerms && input.term < term) out.resetTimer = true;
    if (input.term > term && !(is.ignoresTermOfReplies && input.type.endsWith('Reply'))) {
      term = input.term;
      if (!is.neverClearsVote) votedFor = null;
      if (!is.staysLeader || role !== 'leader') role = 'follower';
      if (is.resetsOnNewTerm) out.resetTimer = true;
    }
    if (role !== 'leader' || is.storesNextAnswer || input.type === 'heartbeat') flushed = log?.length;
    handlers[input.type](input);
    while (applied < Math.min(commit, log.length) && (!is.appliesOnHeartbeats || input.type === 'heartbeat')) {
      applied = is.appliesOnlyLast ? commit : applied + 1;
      out.apply.push({ index: applied, command: log[applied - 1].command });
    }
    save(input.type);
    return out;
  };
}
