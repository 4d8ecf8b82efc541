/** The slides, teaching notes and projector texts of a meeting on Raft. The slides tell one game. */
import type { Lecture } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';

const ELECTION = ['tA', 'vAB1'];
const COMMIT = ['oA', 'aAB1-1', 'mAB1-1'];
const TAKEOVER = ['tB', 'vBC2', 'aAB1-2', 'oB', 'aBA2-2'];

/** A is cut off until B has won the election. The next move delivers one of its letters. */
export const CUT = { slide: 'failure', general: 0, healsAt: 3 } as const;

const WORDS = [
  [m.raft_wall_general, m.raft_wall_server, m.raft_wall_general_is],
  [m.raft_wall_order, m.raft_wall_entry, m.raft_wall_order_is],
  [m.raft_wall_step, m.raft_wall_index, m.raft_wall_step_is],
  [m.raft_wall_march, m.raft_wall_apply, m.raft_wall_march_is],
] as const;

export const lecture: Lecture = {
  opening: m.raft_notes_opening,
  slides: {
    problem: {
      title: m.raft_slide_problem,
      notes: { goal: m.raft_notes_problem_goal, say: m.raft_notes_problem_say, tip: m.raft_notes_problem_tip },
      points: [m.raft_slide_problem_1, m.raft_slide_problem_2, m.raft_slide_problem_3],
      animation: { before: [...ELECTION, ...COMMIT, 'oA'], moves: [] },
    },
    roles: {
      title: m.raft_slide_words,
      notes: { goal: m.raft_notes_words_goal, say: m.raft_notes_words_say, tip: m.raft_notes_words_tip },
      terms: WORDS,
    },
    'phase-1': {
      title: m.raft_slide_election,
      notes: { goal: m.raft_notes_election_goal, say: m.raft_notes_election_say, tip: m.raft_notes_election_tip },
      points: [m.raft_slide_election_1, m.raft_slide_election_2],
      animation: { before: [], moves: ELECTION },
    },
    'phase-2': {
      title: m.raft_slide_append,
      notes: { goal: m.raft_notes_append_goal, say: m.raft_notes_append_say, tip: m.raft_notes_append_tip },
      points: [m.raft_slide_append_1, m.raft_slide_append_2, m.raft_slide_append_3],
      animation: { before: ELECTION, moves: COMMIT },
    },
    failure: {
      title: m.raft_slide_stale,
      notes: { goal: m.raft_notes_stale_goal, say: m.raft_notes_stale_say, tip: m.raft_notes_stale_tip },
      points: [m.raft_slide_stale_1, m.raft_slide_stale_2, m.raft_slide_stale_3],
      animation: { before: [...ELECTION, ...COMMIT, 'oA'], moves: TAKEOVER },
    },
    purpose: {
      title: m.raft_slide_purpose,
      notes: { goal: m.raft_notes_purpose_goal, say: m.raft_notes_purpose_say, tip: m.raft_notes_purpose_tip },
      points: [m.raft_slide_purpose_1, m.raft_slide_purpose_2, m.raft_slide_purpose_3],
      animation: { before: [...ELECTION, ...COMMIT, 'oA', ...TAKEOVER], moves: ['tC', 'vCA3'] },
    },
  },
  notes: {
    'warm-up': { goal: m.raft_notes_puzzle_goal, say: m.raft_notes_puzzle_say, tip: m.raft_notes_puzzle_tip },
    discuss: { goal: m.raft_notes_discuss_goal, say: m.raft_notes_discuss_say, tip: m.notes_discuss_tip },
    end: { goal: m.raft_notes_end_goal, say: m.raft_notes_end_say, tip: m.raft_notes_end_tip },
  },
  terms: {
    heading: m.raft_wall_heading,
    rows: [
      ...WORDS.map(([story, paper]) => [story, paper] as const),
      [m.raft_wall_request, () => 'RequestVote'],
      [m.raft_wall_append, () => 'AppendEntries'],
    ],
  },
  takeaways: [m.raft_wall_remember_votes, m.raft_wall_remember_logs, m.raft_wall_remember_commit],
};
