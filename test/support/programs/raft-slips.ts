/** Subtler bugs for raft-server.mjs. Each is an edit of its source: the text to find, and what replaces it. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { runInThisContext } from 'node:vm';

const SOURCE = readFileSync(path.join(import.meta.dirname, 'raft-server.mjs'), 'utf8');

const before = (text: string, added: string) => [text, `${added} ${text}`];
const skipsStore = (condition: string) =>
  before('saved = JSON.stringify(state);', `const old = JSON.parse(saved) ?? [0, null, []]; if (${condition}) return;`);

const SLIPS: Record<string, string[]> = {
  // Terms and votes
  steppingDownClearsVote: before(
    'out.resetTimer = !is.appendKeepsTimer;',
    "if (role === 'candidate') votedFor = null;",
  ),
  refusalClearsVote: before('if (voteGranted ||', 'else if (request.term === term) votedFor = null;'),
  checksLogBeforeTerm: before('input.term > term', "(input.type !== 'requestVote' || isUpToDate(input)) &&"),
  longerLogWins: ['(byTerm || byLength) >= 0', 'byTerm > 0 || byLength >= 0'],
  comparesWithCommitted: [
    'termAt(log.length);\n    const byLength = lastLogIndex - log.length',
    'termAt(commit); const byLength = lastLogIndex - commit',
  ],

  // Followers
  acceptsOlderPrevious: [
    'termAt(prevLogIndex) === prevLogTerm',
    'prevLogIndex <= log.length && termAt(prevLogIndex) <= prevLogTerm',
  ],
  onlyNewerOverwrites: ['log[at].term === entry.term', 'log[at].term >= entry.term'],
  checksFirstEntryOnly: before('log[at].term === entry.term', 'i > 0 ||'),
  skipsShorterAppends: before('write(request);', 'if (prevLogIndex + entries.length >= log.length)'),
  deletesWholeTerm: ['log.slice(0, prevLogIndex - 1)', 'log.slice(0, first)'],
  commitsWhileRefusing: before(
    'const matches =',
    'commit = Math.max(commit, Math.min(leaderCommit, prevLogIndex, log.length));',
  ),
  heartbeatCommitsTail: ['is.commitsBeyondNew', 'entries.length === 0'],
  reappliesAfterLateAppend: before('if (is.appliesOnReceipt)', 'applied = Math.min(applied, leaderCommit);'),
  // This is safe, unless the leader sends entries before it stores them.
  followerCountsLeader: before(
    'if (is.appliesOnReceipt)',
    'if (quorum === 2 && termAt(end) === term) commit = Math.max(commit, end);',
  ),

  // Timers
  mismatchKeepsTimer: before('const first =', 'out.resetTimer = false;'),
  candidateMismatchKeepsTimer: ['!is.appendKeepsTimer', "role !== 'candidate' || termAt(prevLogIndex) === prevLogTerm"],
  candidateConflictKeepsTimer: [
    '!is.appendKeepsTimer',
    "role !== 'candidate' || [0, prevLogTerm].includes(termAt(prevLogIndex))",
  ],
  oldEntriesKeepTimer: ['!is.appendKeepsTimer', 'prevLogIndex + entries.length >= commit'],
  onlyNewTermResets: ['!is.voteKeepsTimer', 'out.resetTimer'],

  // Leaders
  checksTermOfLastEntry: ['termAt(index) === term', 'termAt(log.length) === term'],
  commitsUpperMedian: ['holders >= needed', 'holders * 2 >= peers.length + 1'],
  matchesWhatWasSent: [': reply.matchIndex', ': next[from] - 1'],
  hintSetsMatch: before('if (is.floods)', 'if (reply.hint) match[from] = reply.hint.index - 1;'),
  stopsAtOldEntry: before('const holders =', 'if (termAt(commit + 1) !== term) break;'),
  keepsNextIndex: ['next[peer] = log.length + 1', 'next[peer] ??= log.length + 1'],
  backsUpToCommit: ['else next[from] = Math.max(', 'else next[from] = Math.max(commit + 1, '],
  backsUpBelowOne: ['else next[from] = Math.max(floor, ', 'else next[from] = ('],
  repairsOnlyOnNews: before('match[from] = Math.max(', 'if (reply.matchIndex <= match[from]) return;'),
  lateAckRewinds: before(
    'match[from] = Math.max(',
    'if (reply.matchIndex <= match[from]) return void (next[from] = Math.min(next[from], reply.matchIndex + 1));',
  ),

  // Storage
  storesWhenLengthChanges: skipsStore('old[0] === term && old[1] === votedFor && old[2].length === log.length'),
  storesVoteOnlyWithTerm: skipsStore("type === 'requestVote' && old[0] === term"),
  heartbeatDoesNotStore: skipsStore("type === 'appendEntries' && JSON.stringify(old[2]) === JSON.stringify(log)"),
  unstoredNoOp: skipsStore("role === 'leader' && log.at(-1)?.command === null"),
  unstoredTruncation: [
    '[] : log.slice(0, durable()),',
    '[] : [...log, ...(JSON.parse(saved)?.[2].slice(log.length) ?? [])],',
  ],
  storesLeaderCommit: before(
    'return out;',
    'if (out.store && input.term === term && input.leaderCommit > commit) out.store[3] = input.leaderCommit;',
  ),
  restartCommitsOldTerms: before(
    'unanswered = {};',
    'commit = Math.max(commit, log.filter((entry) => entry.term < termAt(log.length)).length);',
  ),
};

/** `raftServer`, with the edits that are among the names. */
export function serverWith(names: string[]) {
  let source = SOURCE.replace('export ', '');
  for (const name of names.filter((one) => one in SLIPS)) {
    const [text, replacement] = SLIPS[name];
    const parts = source.split(text);
    if (parts.length !== 2) throw new Error(`${name} needs exactly one "${text}" in raft-server.mjs`);
    source = parts.join(replacement);
  }
  return runInThisContext(`'use strict'; (${source})`)(names);
}
