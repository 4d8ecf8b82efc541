/** The texts of puzzles and their repairs, in the reader's language. */
import type { Position } from '../../../../shared/protocols/paxos/puzzles/position.ts';
import { PUZZLES, type PuzzleId, type RepairId } from '../../../../shared/protocols/paxos/puzzles/puzzles.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { PuzzleWords } from '../../../learning/puzzles/kit.ts';
import { goalWords } from './words.ts';

type Message = () => string;

/** Only a puzzle with a choice of repairs has a `question`, and one without a win has no `hint` or `why`. */
type PuzzleTexts = Record<'brief' | 'earned' | 'takeaway', Message> &
  Partial<Record<keyof PuzzleWords | 'task', Message>>;

const TEXTS: Readonly<Record<PuzzleId, PuzzleTexts>> = {
  'accept-everything': {
    brief: m.puzzle_accept_everything_brief,
    task: m.puzzle_accept_everything_task,
    hint: m.puzzle_accept_everything_hint,
    why: m.puzzle_accept_everything_why,
    question: m.puzzle_accept_everything_question,
    earned: m.puzzle_accept_everything_earned,
    takeaway: m.puzzle_accept_everything_takeaway,
  },
  'first-order-wins': {
    brief: m.puzzle_first_order_wins_brief,
    task: m.puzzle_first_order_wins_task,
    hint: m.puzzle_first_order_wins_hint,
    why: m.puzzle_first_order_wins_why,
    question: m.puzzle_first_order_wins_question,
    earned: m.puzzle_first_order_wins_earned,
    takeaway: m.puzzle_first_order_wins_takeaway,
  },
  'no-report': {
    brief: m.puzzle_no_report_brief,
    task: m.puzzle_no_report_task,
    hint: m.puzzle_no_report_hint,
    why: m.puzzle_no_report_why,
    earned: m.puzzle_no_report_earned,
    takeaway: m.puzzle_no_report_takeaway,
  },
  'one-reply': {
    brief: m.puzzle_one_reply_brief,
    task: m.puzzle_one_reply_task,
    hint: m.puzzle_one_reply_hint,
    why: m.puzzle_one_reply_why,
    question: m.puzzle_one_reply_question,
    earned: m.puzzle_one_reply_earned,
    takeaway: m.puzzle_one_reply_takeaway,
  },
  'no-promise': {
    brief: m.puzzle_no_promise_brief,
    task: m.puzzle_no_promise_task,
    hint: m.puzzle_no_promise_hint,
    why: m.puzzle_no_promise_why,
    earned: m.puzzle_no_promise_earned,
    takeaway: m.puzzle_no_promise_takeaway,
  },
  'first-report': {
    brief: m.puzzle_first_report_brief,
    task: m.puzzle_first_report_task,
    headStart: m.puzzle_first_report_head_start,
    hint: m.puzzle_first_report_hint,
    why: m.puzzle_first_report_why,
    question: m.puzzle_first_report_question,
    earned: m.puzzle_first_report_earned,
    takeaway: m.puzzle_first_report_takeaway,
  },
  'same-number': {
    brief: m.puzzle_same_number_brief,
    task: m.puzzle_same_number_task,
    hint: m.puzzle_same_number_hint,
    why: m.puzzle_same_number_takeaway,
    earned: m.puzzle_same_number_earned,
    takeaway: m.puzzle_same_number_takeaway,
  },
  paxos: {
    brief: m.puzzle_paxos_brief,
    task: m.puzzle_paxos_task,
    earned: m.puzzle_paxos_earned,
    takeaway: m.puzzle_paxos_takeaway,
  },
  'paxos-stall': {
    brief: m.puzzle_paxos_stall_brief,
    hint: m.puzzle_paxos_stall_hint,
    why: m.puzzle_paxos_stall_why,
    question: m.puzzle_paxos_stall_question,
    earned: m.puzzle_paxos_stall_earned,
    takeaway: m.puzzle_paxos_stall_takeaway,
  },
  'memory-only': {
    brief: m.puzzle_memory_only_brief,
    task: m.puzzle_memory_only_task,
    hint: m.puzzle_memory_only_hint,
    why: m.puzzle_memory_only_why,
    question: m.puzzle_memory_only_question,
    earned: m.puzzle_memory_only_earned,
    takeaway: m.puzzle_memory_only_takeaway,
  },
  'count-copies': {
    brief: m.puzzle_count_copies_brief,
    task: m.puzzle_count_copies_task,
    hint: m.puzzle_count_copies_hint,
    why: m.puzzle_count_copies_why,
    question: m.puzzle_count_copies_question,
    earned: m.puzzle_count_copies_earned,
    takeaway: m.puzzle_count_copies_takeaway,
  },
  'late-promise': {
    brief: m.puzzle_late_promise_brief,
    task: m.puzzle_late_promise_task,
    hint: m.puzzle_late_promise_hint,
    why: m.puzzle_late_promise_why,
    question: m.puzzle_late_promise_question,
    earned: m.puzzle_late_promise_earned,
    takeaway: m.puzzle_late_promise_takeaway,
  },
  'reused-number': {
    brief: m.puzzle_reused_number_brief,
    task: m.puzzle_reused_number_task,
    hint: m.puzzle_reused_number_hint,
    why: m.puzzle_reused_number_why,
    question: m.puzzle_reused_number_question,
    earned: m.puzzle_reused_number_earned,
    takeaway: m.puzzle_reused_number_takeaway,
  },
  'unraised-promise': {
    brief: m.puzzle_unraised_promise_brief,
    task: m.puzzle_unraised_promise_task,
    hint: m.puzzle_unraised_promise_hint,
    why: m.puzzle_unraised_promise_why,
    question: m.puzzle_unraised_promise_question,
    earned: m.puzzle_unraised_promise_earned,
    takeaway: m.puzzle_unraised_promise_takeaway,
  },
};

/** Why each wrong repair fails. */
const FAILURES: Readonly<Partial<Record<RepairId, Message>>> = {
  later_time: m.puzzle_fix_later_time_verdict,
  earlier_time: m.puzzle_fix_earlier_time_verdict,
  same_time: m.puzzle_fix_same_time_verdict,
  switch_once: m.puzzle_fix_switch_once_verdict,
  latest_report: m.puzzle_fix_latest_report_verdict,
  ask_all: m.puzzle_fix_ask_all_verdict,
  ask_first_general: m.puzzle_fix_ask_first_general_verdict,
  last_report: m.puzzle_fix_last_report_verdict,
  commonest_report: m.puzzle_fix_commonest_report_verdict,
  leap: m.puzzle_fix_leap_verdict,
  pause: m.puzzle_fix_pause_verdict,
  store_vote: m.puzzle_fix_store_vote_verdict,
  store_promise: m.puzzle_fix_store_promise_verdict,
  count_letters: m.workshop_why_letters,
  one_number: m.workshop_why_shared,
  three_letters: m.puzzle_fix_three_letters_verdict,
};

export function puzzleWords(id: PuzzleId): PuzzleWords {
  const { brief, headStart, hint, why, question, earned, takeaway } = TEXTS[id];
  return {
    brief: brief(),
    headStart: headStart?.(),
    hint: hint?.() ?? '',
    why: why?.() ?? '',
    question: question?.() ?? '',
    earned: earned(),
    takeaway: takeaway(),
  };
}

/** A goal that counts the student's progress serves as its own task. */
export function taskWords(id: PuzzleId, position?: Position): string {
  return TEXTS[id].task?.() ?? goalWords(PUZZLES[id].goal, position);
}

export function failureWords(id: RepairId): string {
  return FAILURES[id]?.() ?? '';
}
