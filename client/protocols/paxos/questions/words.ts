/** The text of Paxos's generated questions, in the reader's language. */
import { acceptorOf, quorumOf } from '../../../../shared/engine/game/seats.ts';
import type { Misconception } from '../../../../shared/protocols/paxos/questions/concepts.ts';
import type { PosedQuestion, Question, Reason } from '../../../../shared/protocols/paxos/questions/question.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { seatLabel } from '../../../ui/words/seats.ts';
import { capitalised, listed } from '../../../ui/words/text.ts';

const generalLabel = (army: number): string => seatLabel(acceptorOf(army));
const generalsLabel = (armies: readonly number[]): string =>
  m.question_generals({ count: armies.length, armies: listed(armies) });

/** The question itself, for a heading. */
export function questionWords({ prompt }: Pick<PosedQuestion, 'prompt'>): string {
  switch (prompt.form) {
    case 'promises-needed':
      return m.question_ask_promises_needed(prompt);
    case 'overlap':
      return m.question_ask_overlap(prompt);
    case 'notebook-after-accept':
      return m.question_ask_notebook_after_accept(prompt);
    case 'notebook-before-promise':
      return m.question_ask_notebook_before_promise(prompt);
    case 'report':
      return m.question_ask_report(prompt);
    case 'allowed-times':
      return m.question_ask_allowed_times(prompt);
    case 'votes-needed':
      return m.question_ask_votes_needed(prompt);
    case 'read-report':
      return m.question_ask_read_report({ who: generalLabel(prompt.army) });
    case 'has-accepted':
      return m.question_ask_has_accepted({ ...prompt, who: generalLabel(prompt.army) });
    case 'answer-prepare':
      return m.question_ask_answer_prepare();
    case 'answer-accept':
      return m.question_ask_answer_accept();
    case 'must-reject':
      return m.question_ask_must_reject();
    case 'proven-time':
      return m.question_ask_proven_time();
    case 'retry':
      return m.question_ask_retry();
    case 'duel-two-times':
      return m.question_ask_duel_two_times();
    case 'duel-forever':
      return m.question_ask_duel_forever();
    case 'duel-must-end':
      return m.question_ask_duel_must_end();
    case 'duel-recovers':
      return m.question_ask_duel_recovers();
    case 'is-chosen':
      return m.question_ask_is_chosen();
    case 'is-open':
      return m.question_ask_is_open();
    case 'two-generals':
      return m.question_ask_two_generals();
  }
}

export function explanationWords({ position, explanation }: Question): string {
  return reasonWords(explanation.reason, position.armies);
}

export function reasonWords(reason: Reason, armies: number): string {
  const quorum = quorumOf(armies);
  const facts = {
    armies,
    quorum,
    who: 'army' in reason ? generalLabel(reason.army) : '',
    pair: 'pair' in reason ? m.question_pair(reason.pair) : '',
    generals: 'generals' in reason ? generalsLabel(reason.generals) : '',
    values: 'values' in reason ? listed(reason.values) : '',
  };
  switch (reason.code) {
    case 'promises':
      return m.question_why_promises({ ...facts, n: reason.n, count: reason.generals.length });
    case 'overlap': {
      const rest = armies - reason.generals.length;
      return m.question_why_overlap({ ...facts, n: reason.n, rest, shared: quorum - rest });
    }
    case 'read-report':
      return capitalised(
        reason.accepted === null
          ? m.question_why_read_nothing({ ...facts, n: reason.n })
          : m.question_why_read_report({ ...facts, n: reason.n, pair: m.question_pair(reason.accepted) }),
      );
    case 'proven':
      return m.question_why_proven({ ...facts, value: reason.pair.value });
    case 'announced':
      return capitalised(m.question_why_announced({ who: seatLabel(reason.by), value: reason.value }));
    case 'vote-excluded':
      return capitalised(m.question_why_vote_excluded(facts));
    case 'higher':
      return reason.promised === 0 ? m.question_why_first_promise(reason) : m.question_why_higher(reason);
    case 'lower':
      return m.question_why_lower(reason);
    case 'not-lower':
      return m.question_why_not_lower(reason);
    case 'first-vote':
      return m.question_why_first_vote(reason);
    case 'raises':
      return reason.promised === 0 ? m.question_why_raises_first(reason) : m.question_why_raises(reason);
    case 'write-first':
      return m.question_why_write_first(reason);
    case 'none-reported':
      return m.question_why_none_reported(reason);
    case 'outbid':
      return m.question_why_outbid(reason);
    case 'duel-safe':
      return m.question_why_duel_safe(reason);
    case 'duel-endless':
      return m.question_why_duel_endless(reason);
    case 'duel-recovers':
      return m.question_why_duel_recovers(reason);
    case 'last-vote':
      return m.question_why_last_vote(facts);
    case 'highest-report':
      return m.question_why_highest_report(facts);
    case 'already-sent':
      return m.question_why_already_sent(facts);
    case 'votes':
      return m.question_why_votes(facts);
    case 'too-few':
      return m.question_why_too_few(facts);
    case 'closed':
      return m.question_why_closed(facts);
    case 'implied':
      return m.question_why_implied(facts);
    case 'maybe-open':
      return m.question_why_maybe_open(facts);
    case 'vote-seen':
      return m.question_why_vote_seen(facts);
    case 'vote-unseen':
      return m.question_why_vote_unseen(facts);
    case 'no-vote':
      return m.question_why_no_vote();
    case 'no-votes-seen':
      return m.question_why_no_votes_seen();
    case 'no-time-named':
      return m.question_why_no_time_named();
    case 'needs-you':
      return m.question_why_needs_you();
    case 'no-rivals':
      return m.question_why_no_rivals();
    case 'no-majority':
      return m.question_why_no_majority();
    case 'no-proposals':
      return m.question_why_no_proposals();
    case 'last-letter':
      return m.question_why_last_letter();
  }
}

const BELIEFS: Readonly<Record<Misconception, () => string>> = {
  'minority-is-enough': m.belief_minority_is_enough,
  'majority-is-not-enough': m.belief_majority_is_not_enough,
  'majorities-may-miss': m.belief_majorities_may_miss,
  'majorities-coincide': m.belief_majorities_coincide,
  'promise-is-final': m.belief_promise_is_final,
  'promise-binds-value': m.belief_promise_binds_value,
  'lower-may-be-promised': m.belief_lower_may_be_promised,
  'rejection-is-recorded': m.belief_rejection_is_recorded,
  'value-never-changes': m.belief_value_never_changes,
  'accepting-keeps-promise': m.belief_accepting_keeps_promise,
  'lower-may-be-accepted': m.belief_lower_may_be_accepted,
  'report-promised-number': m.belief_report_promised_number,
  'report-nothing': m.belief_report_nothing,
  'report-first': m.belief_report_first,
  'report-unaccepted': m.belief_report_unaccepted,
  'own-value': m.belief_own_value,
  'most-frequent': m.belief_most_frequent,
  'last-delivered': m.belief_last_delivered,
  'first-delivered': m.belief_first_delivered,
  'numbers-add-up': m.belief_numbers_add_up,
  'everyone-must-accept': m.belief_everyone_must_accept,
  'promises-are-votes': m.belief_promises_are_votes,
  'chosen-can-change': m.belief_chosen_can_change,
  'accepted-is-chosen': m.belief_accepted_is_chosen,
  'silence-means-no': m.belief_silence_means_no,
  'sent-is-received': m.belief_sent_is_received,
  'nothing-is-certain': m.belief_nothing_is_certain,
  'open-until-chosen': m.belief_open_until_chosen,
  'first-proposal-wins': m.belief_first_proposal_wins,
  'one-more-confirmation': m.belief_one_more_confirmation,
  'more-messengers': m.belief_more_messengers,
  'duplicates-count': m.belief_duplicates_count,
  'old-promises-count': m.belief_old_promises_count,
  'memory-is-enough': m.belief_memory_is_enough,
  'promise-erases-vote': m.belief_promise_erases_vote,
  'duel-is-unsafe': m.belief_duel_is_unsafe,
  'duel-is-deadlock': m.belief_duel_is_deadlock,
  'always-terminates': m.belief_always_terminates,
  'low-retry-helps': m.belief_low_retry_helps,
  'retry-skips-prepare': m.belief_retry_skips_prepare,
};

/** What a student with this misconception believes, as a clause: "a copy of a letter counts twice". */
export function misconceptionWords(misconception: Misconception): string {
  return BELIEFS[misconception]();
}
