/** A plan as pseudocode, in the reader's language. */
import {
  hasNumbers,
  hasPhaseOne,
  hasPromises,
  isSpelledOut,
  type LineId,
  type Plan,
} from '../../../shared/paxos/puzzles/plan.ts';
import { m } from '../../i18n/generated/messages.js';
import { terms } from '../../i18n/terms.svelte.ts';
import type { PlanSection } from '../../parts/plan-sections.ts';

export type PlanRole = 'proposer' | 'acceptor' | 'learner';

export interface PlanLine {
  readonly id: LineId;
  readonly role: PlanRole;
  readonly text: string;
  /** What the textbook calls this step. Empty if it has no name there. */
  readonly term: string;
}

type Words<Field extends Exclude<keyof Plan, 'raise'>> = Readonly<Record<NonNullable<Plan[Field]>, () => string>>;

const NUMBER: Words<'numbers'> = {
  own: m.pseudocode_number,
  shared: m.pseudocode_number_shared,
  forgotten: m.pseudocode_number_forgotten,
};
const WAIT: Words<'wait'> = {
  nobody: m.pseudocode_wait_nobody,
  one: m.pseudocode_wait_one,
  'first-general': m.pseudocode_wait_first_general,
  majority: m.pseudocode_wait_majority,
  all: m.pseudocode_wait_all,
};
const COUNT: Words<'count'> = {
  generals: m.pseudocode_count_generals,
  letters: m.pseudocode_count_letters,
  'any-round': m.pseudocode_count_any_round,
};
const PICK: Words<'pick'> = {
  own: m.pseudocode_pick_own,
  first: m.pseudocode_pick_first,
  last: m.pseudocode_pick_last,
  commonest: m.pseudocode_pick_commonest,
  latest: m.pseudocode_pick_latest,
  outranking: m.pseudocode_pick_outranking,
  highest: m.pseudocode_pick_highest,
};
const RETRY: Words<'refused'> = {
  retry: m.pseudocode_retry,
  pause: m.pseudocode_pause,
  leap: m.pseudocode_leap,
  'leader-retries': m.pseudocode_leader,
};
const PROMISE: Words<'promise'> = {
  none: m.pseudocode_report,
  first: m.pseudocode_promise_first,
  any: m.pseudocode_promise_any,
  higher: m.pseudocode_promise,
};
const REPORT: Words<'report'> = {
  accepted: m.pseudocode_report_accepted,
  promised: m.pseudocode_report_promised,
  nothing: m.pseudocode_report_nothing,
};
const ACCEPT: Words<'accept'> = {
  all: m.pseudocode_accept_all,
  first: m.pseudocode_accept_first,
  'later-time': m.pseudocode_accept_later,
  'earlier-time': m.pseudocode_accept_earlier,
  'same-time': m.pseudocode_accept_same,
  once: m.pseudocode_accept_once,
  promised: m.pseudocode_accept_promised,
  higher: m.pseudocode_accept_higher,
};
const STORE: Words<'storage'> = {
  nothing: m.pseudocode_store_nothing,
  promise: m.pseudocode_store_promise,
  vote: m.pseudocode_store_vote,
  both: m.pseudocode_store,
};

export function planLines(plan: Plan): readonly PlanLine[] {
  const [numbered, asks, promises] = [hasNumbers(plan), hasPhaseOne(plan), hasPromises(plan)];
  const line = (id: LineId, role: PlanRole, text: string | false | undefined, term: string | false): PlanLine[] =>
    typeof text === 'string' ? [{ id, role, text, term: term === false ? '' : term }] : [];
  // In a design, a term that came and went with the choice would give the textbook's away.
  const spelled = isSpelledOut(plan);
  const number = spelled && plan.numbers === 'own' ? m.pseudocode_number_fresh : NUMBER[plan.numbers];
  const raise = plan.raise === false ? m.pseudocode_raise_no : m.pseudocode_raise;
  const propose = numbered ? m.pseudocode_propose : m.pseudocode_propose_plain;
  return [
    line('number', 'proposer', numbered && number(), m.pseudocode_term_ballot()),
    line('prepare', 'proposer', asks && m.pseudocode_prepare(), m.pseudocode_term_1a()),
    line(
      'wait',
      'proposer',
      (asks || spelled) && waitWords(plan),
      (spelled || plan.wait === 'majority') && m.pseudocode_term_quorum(),
    ),
    line('count', 'proposer', asks && spelled && COUNT[plan.count](), false),
    line('pick', 'proposer', PICK[asks ? plan.pick : 'own'](), m.pseudocode_term_value()),
    line('propose', 'proposer', propose(), asks && m.pseudocode_term_2a()),
    line('retry', 'proposer', plan.refused && RETRY[plan.refused](), false),
    line('promise', 'acceptor', asks && promiseWords(plan), m.pseudocode_term_1b()),
    line('report', 'acceptor', asks && plan.report && REPORT[plan.report](), false),
    line('accept', 'acceptor', acceptWords(plan, promises), asks && m.pseudocode_term_2b()),
    line('raise', 'acceptor', numbered && spelled && raise(), false),
    line(
      'store',
      'acceptor',
      plan.storage && STORE[plan.storage](),
      (spelled || plan.storage !== 'nothing') && m.pseudocode_term_storage(),
    ),
    line(
      'chosen',
      'learner',
      chosenWords(plan, numbered),
      (spelled || plan.chosen === 'majority') && m.pseudocode_term_quorum(),
    ),
  ].flat();
}

function waitWords(plan: Plan): string {
  const { wait, count } = plan;
  if (count === 'generals' || isSpelledOut(plan) || (wait !== 'majority' && wait !== 'all')) return WAIT[wait]();
  return wait === 'all' ? m.pseudocode_wait_all_letters() : m.pseudocode_wait_letters();
}

function promiseWords(plan: Plan): string {
  if (!isSpelledOut(plan)) return PROMISE[plan.promise]();
  return plan.promise === 'none' ? m.pseudocode_promise_never() : m.pseudocode_promise_alone();
}

function acceptWords(plan: Plan, promises: boolean): string {
  const { accept, promise } = plan;
  if (accept === 'higher' && isSpelledOut(plan)) return m.pseudocode_accept_at_least();
  if (promise === 'first') return m.pseudocode_accept_locked();
  return promises && accept === 'higher' ? m.pseudocode_accept() : ACCEPT[accept]();
}

function chosenWords({ chosen }: Plan, numbered: boolean): string {
  if (chosen === 'one') return m.pseudocode_chosen_one();
  if (chosen === 'all') return m.pseudocode_chosen_all();
  return numbered ? m.pseudocode_chosen() : m.pseudocode_chosen_plain();
}

/** The heading of a role's lines, and the textbook's word for the role. */
export function roleWords(role: PlanRole): { readonly name: string; readonly term: string } {
  return {
    proposer: { name: m.pseudocode_role_officer(), term: m.pseudocode_term_proposer() },
    acceptor: { name: m.pseudocode_role_general(), term: m.pseudocode_term_acceptor() },
    learner: { name: m.pseudocode_role_anyone(), term: m.pseudocode_term_learner() },
  }[role];
}

export function planSections(plan: Plan): readonly PlanSection[] {
  const lines = planLines(plan);
  return (['proposer', 'acceptor', 'learner'] as const).map((role) => {
    const { name, term } = roleWords(role);
    return {
      name,
      term: terms.textbook && role !== 'learner' ? '' : term,
      lines: lines.filter((line) => line.role === role),
    };
  });
}
