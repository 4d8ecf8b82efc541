/** The correct and the faulty variants of raft-server.mjs, and a way to check them without starting processes. */
import { Breakdown } from '#shared/learning/lab/breakdown.ts';
import { checkProgram } from '#shared/learning/lab/check.ts';
import { raftLab } from '#shared/protocols/raft/programs/lab.ts';
import { narrateMoves } from '#shared/protocols/raft/programs/failure-report.ts';
import { serverWith } from './raft-slips.ts';

export const [raft] = raftLab.roles;

export const FREEDOMS = [
  'singleEntries',
  'pairs',
  'pipelines',
  'hints',
  'buffers',
  'noOps',
  'emptyHeartbeats',
  'sendsOnHeartbeats',
  'appliesOnHeartbeats',
  'silent',
  'repeatsRequests',
  'deletesWhileRefusing',
  'storesCommit',
  'resetsOnNewTerm',
  'commitsWhatAllHold',
  'storesNextAnswer',
  'storesOnHeartbeats',
];

/** Other ways in which correct servers differ. They are mixed with the freedoms. */
export const HABITS = [
  'silentOnMismatch',
  'storesOnlyToAct',
  'numbersMessages',
  'resendsUnacknowledged',
  'echoesIndex',
  'lateNoOps',
  'lowersCommit',
  'trustsLastReply',
  'announcesCommits',
  'batchesOf10',
  'backsUpFully',
  'backsUpPastMatch',
  'asksOnHeartbeats',
];

/** Each with the fault that explains it, and the first stage that it fails. */
export const BUGS = [
  ['halfIsEnough', 'few_votes', 'election'],
  ['votesTwice', 'two_votes', 'election'],
  ['noOwnVote', 'two_votes', 'election'],
  ['appendClearsVote', 'two_votes', 'election'],
  ['grantsStale', 'stale_vote', 'election'],
  ['obeysStale', 'stale_append', 'election'],
  ['ignoresTermOfReplies', 'ignored_term', 'election'],
  ['echoesTerm', 'old_term', 'election'],
  ['staysLeader', 'never_stood', 'election'],
  ['keepsVotes', 'few_votes', 'election'],
  ['countsOldVotes', 'few_votes', 'election'],
  ['countsRefusals', 'few_votes', 'election'],
  ['countsRepeatedVotes', 'few_votes', 'election'],
  ['throwsOnCommands', 'exception', 'replication'],
  ['ignoresCommands', 'unsent', 'replication'],
  ['refusesFirstEntry', 'wrongly_refused', 'replication'],
  ['commitsAtOnce', 'minority', 'replication'],
  ['ignoresLeaderCommit', 'unapplied', 'replication'],
  ['appliesOnReceipt', 'early_apply', 'replication'],
  ['commitsWithOne', 'minority', 'replication'],
  ['matchesOwnLength', 'minority', 'replication'],
  ['appliesOnlyLast', 'apply_order', 'replication'],
  ['followersTakeCommands', 'kept_conflict', 'replication'],
  ['appendsCopies', 'kept_conflict', 'replication'],
  ['indexPastEnd', 'exception', 'network'],
  ['claimsCurrentTerm', 'false_log', 'network'],
  ['restampsEntries', 'changed_entry', 'network'],
  ['votesForAnyLog', 'behind', 'network'],
  ['comparesLengths', 'behind', 'network'],
  ['comparesTerms', 'behind', 'network'],
  ['alwaysTruncates', 'lost_entry', 'network'],
  ['truncatesWithEntries', 'lost_entry', 'network'],
  ['keepsConflicts', 'kept_conflict', 'network'],
  ['keepsTail', 'lost_entry', 'network'],
  ['figure8', 'old_entry', 'network'],
  ['keepsMatchIndex', 'minority', 'network'],
  ['countsOldReplies', 'minority', 'network'],
  ['checksOnlyLength', 'false_ack', 'network'],
  ['uncheckedHeartbeats', 'false_ack', 'network'],
  ['commitsBeyondNew singleEntries', 'wrong_command', 'network'],
  ['commitsBeyondNew batchesOf10 backsUpFully', 'wrong_command', 'network'],
  ['commitsBeyondNew batchesOf8', 'wrong_command', 'network'],
  ['commitsBeyondNew batchesOf64 hints pipelines noOps', 'wrong_command', 'network'],
  ['figure8 batchesOf10 noOps backsUpFully', 'old_entry', 'network'],
  ['reportsOwnLength', 'match_index', 'network'],
  ['unstoredTerm', 'two_votes', 'crashes'],
  ['unstoredVote', 'two_votes', 'crashes'],
  ['unstoredOwnVote', 'two_votes', 'crashes'],
  ['unstoredLog', 'lost_entry', 'crashes'],
  ['leaderDoesNotStore', 'lost_entry', 'crashes'],
  ['countsUnstoredCopy storesOnHeartbeats', 'lost_entry', 'crashes'],
  ['countsUnstoredCopy storesOnHeartbeats appliesOnHeartbeats announcesCommits', 'lost_entry', 'crashes'],
  ['countsUnstoredCopy storesOnHeartbeats buffers noOps', 'lost_entry', 'crashes'],
  ['storesApplied', 'apply_order', 'crashes'],
  ['wantsBoth', 'no_votes', 'progress'],
  ['neverClearsVote', 'no_votes', 'progress'],
  ['standsOnce', 'no_request', 'progress'],
  ['resetsAtEveryTick', 'no_timeout', 'progress'],
  ['voteKeepsTimer', 'vote_timer', 'progress'],
  ['appendKeepsTimer', 'append_timer', 'progress'],
  ['leaderTimesOut', 'unsteady', 'progress'],
  ['silentWhenIdle', 'unsteady', 'progress'],
  ['candidateIgnoresLeader', 'append_timer', 'progress'],
  ['waitsForAll', 'uncommitted', 'progress'],
  ['silentPastEnd', 'unanswered', 'progress'],
  ['neverBacksUp', 'refused', 'progress'],
  ['floods', 'endless', 'progress'],
  ['answersEveryReply', 'endless', 'progress'],
  // These are in raft-slips.ts.
  ['steppingDownClearsVote', 'two_votes', 'election'],
  ['refusalClearsVote silent', 'two_votes', 'election'],
  ['checksLogBeforeTerm silent', 'ignored_term', 'network'],
  ['longerLogWins', 'behind', 'network'],
  ['comparesWithCommitted storesCommit', 'behind', 'network'],
  ['acceptsOlderPrevious', 'false_ack', 'network'],
  ['onlyNewerOverwrites', 'lost_entry', 'network'],
  ['checksFirstEntryOnly hints', 'kept_conflict', 'network'],
  ['skipsShorterAppends', 'kept_conflict', 'network'],
  ['deletesWholeTerm hints deletesWhileRefusing', 'lost_entry', 'network'],
  ['commitsWhileRefusing', 'wrong_command', 'network'],
  ['heartbeatCommitsTail emptyHeartbeats sendsOnHeartbeats', 'wrong_command', 'network'],
  ['reappliesAfterLateAppend', 'apply_order', 'network'],
  ['mismatchKeepsTimer', 'append_timer', 'progress'],
  ['checksTermOfLastEntry noOps singleEntries', 'old_entry', 'network'],
  ['commitsUpperMedian', 'minority', 'replication'],
  ['matchesWhatWasSent pipelines', 'minority', 'replication'],
  ['hintSetsMatch hints pipelines', 'minority', 'network'],
  ['stopsAtOldEntry', 'uncommitted', 'progress'],
  ['keepsNextIndex', 'false_prev', 'network'],
  ['backsUpToCommit', 'refused', 'progress'],
  ['backsUpBelowOne sendsOnHeartbeats', 'exception', 'network'],
  ['storesWhenLengthChanges', 'lost_entry', 'crashes'],
  ['storesVoteOnlyWithTerm', 'two_votes', 'crashes'],
  ['heartbeatDoesNotStore', 'old_term', 'crashes'],
  ['unstoredNoOp noOps', 'lost_entry', 'crashes'],
  ['unstoredTruncation', 'lost_entry', 'crashes'],
  ['storesLeaderCommit storesCommit singleEntries', 'wrong_command', 'crashes'],
  ['restartCommitsOldTerms', 'early_apply', 'crashes'],
  ['followerCountsLeader storesNextAnswer', 'lost_entry', 'crashes'],
  ['repairsOnlyOnNews backsUpPastMatch pairs', 'resent', 'progress'],
  ['repairsOnlyOnNews backsUpPastMatch batchesOf10 sendsOnHeartbeats', 'resent', 'progress'],
  ['repairsOnlyOnNews backsUpPastMatch batchesOf8 hints', 'resent', 'progress'],
  ['repairsOnlyOnNews backsUpPastMatch batchesOf50 noOps', 'resent', 'progress'],
  ['lateAckRewinds batchesOf10', 'resent', 'progress'],
  ['candidateMismatchKeepsTimer', 'append_timer', 'progress'],
  ['candidateConflictKeepsTimer noOps asksOnHeartbeats', 'append_timer', 'progress'],
  ['mismatchKeepsTimer silentOnMismatch', 'append_timer', 'progress'],
  ['oldEntriesKeepTimer', 'append_timer', 'progress'],
  ['onlyNewTermResets resetsOnNewTerm', 'vote_timer', 'progress'],
];

/** Every line goes through JSON and the reader, as it does with a real process. */
export function subjectOf(start) {
  const nodes = new Map();
  return {
    restart: (node) => Promise.resolve(void nodes.delete(node)),
    ask(input, node) {
      if (input.type === 'init') nodes.set(node, { answer: nodes.get(node)?.answer ?? start(), init: input });
      const { answer, init } = nodes.get(node);
      let output;
      try {
        output = raft.readOutput(JSON.stringify(answer(JSON.parse(JSON.stringify(input)))), init, input);
      } catch (error) {
        output = error.message;
      }
      return typeof output === 'string' ? Promise.reject(new Breakdown(output, input)) : Promise.resolve(output);
    },
  };
}

/** The length of a failed game's story. */
export const movesIn = (trial) => narrateMoves(trial, () => '').length;

export const variant = (names) => subjectOf(() => serverWith(names.split(' ')));

export const checkVariant = (names, options = {}) =>
  checkProgram({ role: raft, seed: '1', subject: variant(names), ...options });
