/** The text of two-phase commit's generated questions, in the reader's language. */
import type { Misconception } from '../../../../shared/protocols/two-phase-commit/concepts.ts';
import type {
  PosedQuestion,
  Prompt,
  Question,
  Reason,
} from '../../../../shared/protocols/two-phase-commit/questions/question.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { listed } from '../../../ui/words/text.ts';
import { cast } from '../cast.ts';

type Message = (params: { who: string }) => string;

const QUESTIONS: Readonly<Record<Prompt['form'], Message>> = {
  'officer-may': m.tpc_question_ask_officer_may,
  'general-may': m.tpc_question_ask_general_may,
  'survivors-may': m.tpc_question_ask_survivors_may,
  'which-protocol': m.tpc_question_ask_which_protocol,
  'answer-prepare': m.tpc_question_ask_answer_prepare,
  'answer-ask': m.tpc_question_ask_answer_ask,
  'after-raid': m.tpc_question_ask_after_raid,
  'all-agreed': m.tpc_question_ask_all_agreed,
  'officer-committed': m.tpc_question_ask_officer_committed,
  'general-committed': m.tpc_question_ask_general_committed,
};

export function questionWords({ prompt }: PosedQuestion): string {
  return QUESTIONS[prompt.form]({ who: 'general' in prompt ? cast.label(prompt.general) : '' });
}

const REASONS: Readonly<Record<Reason['code'], Message>> = {
  'all-yes': m.tpc_question_why_all_yes,
  'votes-missing': m.tpc_question_why_votes_missing,
  'vote-no': m.tpc_question_why_vote_no,
  'votes-burnt': m.tpc_question_why_votes_burnt,
  committed: m.tpc_question_why_committed,
  unvoted: m.tpc_question_why_unvoted,
  'in-doubt': m.tpc_question_why_in_doubt,
  'told-commit': m.tpc_question_why_told_commit,
  'told-abort': m.tpc_question_why_told_abort,
  'vote-first': m.tpc_question_why_vote_first,
  'vote-again': m.tpc_question_why_vote_again,
  'vote-late': m.tpc_question_why_vote_late,
  'ask-unvoted': m.tpc_question_why_ask_unvoted,
  'ask-in-doubt': m.tpc_question_why_ask_in_doubt,
  'ask-decided': m.tpc_question_why_ask_decided,
  'raid-undecided': m.tpc_question_why_raid_undecided,
  'raid-resend': m.tpc_question_why_raid_resend,
  'raid-in-doubt': m.tpc_question_why_raid_in_doubt,
  'raid-settled': m.tpc_question_why_raid_settled,
  'know-all-yes': m.tpc_question_why_know_all_yes,
  'know-no': m.tpc_question_why_know_no,
  'know-silent': m.tpc_question_why_know_silent,
  'know-commit': m.tpc_question_why_know_commit,
  'know-abort': m.tpc_question_why_know_abort,
  'know-needs-you': m.tpc_question_why_know_needs_you,
  'know-in-doubt': m.tpc_question_why_know_in_doubt,
  'know-own-word': m.tpc_question_why_know_own_word,
  'know-maybe-told': m.tpc_question_why_know_maybe_told,
  blocked: m.tpc_question_why_blocked,
  'blocked-majority': m.tpc_question_why_blocked_majority,
  'blocked-minority': m.tpc_question_why_blocked_minority,
  'free-majority': m.tpc_question_why_free_majority,
  'free-minority': m.tpc_question_why_free_minority,
};

export function explanationWords({ explanation: { reason } }: Question): string {
  return REASONS[reason.code]({ who: listed(reason.seats.map(cast.label)) });
}

const BELIEFS: Readonly<Record<Misconception, () => string>> = {
  'majority-commits': m.tpc_question_belief_majority_commits,
  'copies-are-votes': m.tpc_question_belief_copies_are_votes,
  'silence-is-yes': m.tpc_question_belief_silence_is_yes,
  'silence-is-no': m.tpc_question_belief_silence_is_no,
  'officer-must-wait': m.tpc_question_belief_officer_must_wait,
  'votes-force-commit': m.tpc_question_belief_votes_force_commit,
  'votes-never-suffice': m.tpc_question_belief_votes_never_suffice,
  'time-out-frees': m.tpc_question_belief_time_out_frees,
  'yes-means-commit': m.tpc_question_belief_yes_means_commit,
  'unvoted-must-wait': m.tpc_question_belief_unvoted_must_wait,
  'general-chooses': m.tpc_question_belief_general_chooses,
  'only-officer-tells': m.tpc_question_belief_only_officer_tells,
  'unsure-is-always-safe': m.tpc_question_belief_unsure_is_always_safe,
  'no-news-means-abort': m.tpc_question_belief_no_news_means_abort,
  'letters-prove-nothing': m.tpc_question_belief_letters_prove_nothing,
  'decided-is-known': m.tpc_question_belief_decided_is_known,
  'decision-can-change': m.tpc_question_belief_decision_can_change,
  'sending-is-enough': m.tpc_question_belief_sending_is_enough,
  'burnt-letters-count': m.tpc_question_belief_burnt_letters_count,
  'raid-resets': m.tpc_question_belief_raid_resets,
  'survivors-decide': m.tpc_question_belief_survivors_decide,
  'always-blocks': m.tpc_question_belief_always_blocks,
  'paxos-blocks-too': m.tpc_question_belief_paxos_blocks_too,
  'paxos-never-blocks': m.tpc_question_belief_paxos_never_blocks,
};

export function misconceptionWords(misconception: Misconception): string {
  return BELIEFS[misconception]();
}
