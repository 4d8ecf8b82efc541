import {
  hasNumbers,
  hasPhaseOne,
  hasPromises,
  isFullDesign,
  type LineId,
  type Plan,
} from '#shared/protocols/paxos/puzzles/plan.ts';
import { m } from '#messages';
import { terms } from '#client/platform/i18n/terms.svelte.ts';
import { withGap, type Gap, type PlanSection } from '#client/ui/parts/plan-sections.ts';

export type PlanRole = 'proposer' | 'acceptor' | 'learner';

export interface PaxosPlanLine {
  readonly id: LineId;
  readonly role: PlanRole;
  readonly text: string;
  /** What the textbook calls this step. Empty if it has no name there. */
  readonly term: string;
  readonly gap?: Gap;
}

type Words<Field extends Exclude<keyof Plan, 'raise' | 'mixesNumbers'>> = Readonly<
  Record<NonNullable<Plan[Field]>, () => string>
>;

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
const PICK: Words<'pick'> = {
  own: m.pseudocode_pick_own,
  first: m.pseudocode_pick_first,
  last: m.pseudocode_pick_last,
  commonest: m.pseudocode_pick_commonest,
  latest: m.pseudocode_pick_latest,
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
  higher: m.pseudocode_promise,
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

/** The course teaches two phases. Only the textbook splits each into a request and a reply. */
const phaseTerm = (phase: 1 | 2, half: 'a' | 'b'): string =>
  m.pseudocode_term_phase({ phase: terms.textbook ? `${phase}${half}` : `${phase}` });

/** `isChosenOpen` omits the condition that acceptances must share a number, for a student who has yet to discover it. */
export function planLines(plan: Plan, isChosenOpen = false): readonly PaxosPlanLine[] {
  if (isFullDesign(plan)) return designLines(plan);
  const numbered = hasNumbers(plan);
  const asks = hasPhaseOne(plan);
  const promises = hasPromises(plan);
  const line = (id: LineId, role: PlanRole, text: string | false | undefined, term: string | false): PaxosPlanLine[] =>
    typeof text === 'string' ? [{ id, role, text, term: term === false ? '' : term }] : [];
  const propose = numbered ? m.pseudocode_propose : m.pseudocode_propose_plain;
  return [
    line('number', 'proposer', numbered && NUMBER[plan.numbers](), m.terms_ballot()),
    line('prepare', 'proposer', asks && m.pseudocode_prepare(), phaseTerm(1, 'a')),
    line('wait', 'proposer', asks && waitWords(plan), plan.wait === 'majority' && m.pseudocode_term_quorum()),
    line('pick', 'proposer', PICK[asks ? plan.pick : 'own'](), m.pseudocode_term_value()),
    line('propose', 'proposer', propose(), asks && phaseTerm(2, 'a')),
    line('retry', 'proposer', plan.refused && RETRY[plan.refused](), false),
    line('promise', 'acceptor', asks && PROMISE[plan.promise](), phaseTerm(1, 'b')),
    line('accept', 'acceptor', acceptWords(plan, promises), asks && phaseTerm(2, 'b')),
    line(
      'store',
      'acceptor',
      plan.storage && STORE[plan.storage](),
      plan.storage !== 'nothing' && m.pseudocode_term_storage(),
    ),
    line(
      'chosen',
      'learner',
      chosenWords(plan, numbered && !isChosenOpen),
      plan.chosen === 'majority' && m.pseudocode_term_quorum(),
    ),
  ].flat();
}

function waitWords({ wait, count }: Plan): string {
  if (count === 'generals' || (wait !== 'majority' && wait !== 'all')) return WAIT[wait]();
  return wait === 'all' ? m.pseudocode_wait_all_letters() : m.pseudocode_wait_letters();
}

function acceptWords({ accept }: Plan, promises: boolean): string {
  return promises && accept === 'higher' ? m.pseudocode_accept() : ACCEPT[accept]();
}

function chosenWords({ chosen }: Plan, numbered: boolean): string {
  if (chosen === 'one') return m.pseudocode_chosen_one();
  if (chosen === 'all') return m.pseudocode_chosen_all();
  return numbered ? m.pseudocode_chosen() : m.pseudocode_chosen_plain();
}

/**
 * The words that fill the gaps in a design's lines. A line's choices are alike in form and length, and don't repeat the
 * puzzles' sentences, so that only their meaning tells them apart.
 */
const GENERALS = { nobody: m.design_none, one: m.design_one, majority: m.design_majority, all: m.design_all };
const FILLINGS: Readonly<Partial<Record<LineId, Partial<Record<string, () => string>>>>> = {
  number: { own: m.design_number_own, shared: m.design_number_shared, forgotten: m.design_number_forgotten },
  wait: GENERALS,
  count: { generals: m.design_count_generals, letters: m.design_count_letters, 'any-round': m.design_count_any_round },
  pick: { highest: m.design_pick_highest, first: m.design_pick_first, own: m.design_pick_own },
  promise: { higher: m.design_promise_higher, none: m.design_promise_none },
  report: { accepted: m.design_report_accepted, promised: m.design_report_promised, nothing: m.design_report_nothing },
  accept: {
    higher: m.design_accept_higher,
    promised: m.design_accept_promised,
    all: m.design_accept_all,
    first: m.design_accept_first,
  },
  raise: { yes: m.design_raise_yes, no: m.design_raise_no },
  store: { both: m.design_store_both, nothing: m.design_store_nothing },
  chosen: GENERALS,
};

/** Each line that a design decides is a sentence with a gap. */
function designLines(plan: Plan): readonly PaxosPlanLine[] {
  const numbered = hasNumbers(plan);
  const asks = hasPhaseOne(plan);
  const fixed = (id: LineId, text: string, term: string): PaxosPlanLine => ({ id, role: 'proposer', text, term });
  const filled = (
    id: LineId,
    role: PlanRole,
    sentence: (params: { gap: string }) => string,
    choice = '',
    term = '',
  ): PaxosPlanLine => ({ id, role, term, ...withGap(sentence, FILLINGS[id]?.[choice]?.() ?? '') });
  return [
    numbered && filled('number', 'proposer', m.design_number, plan.numbers, m.terms_ballot()),
    asks && fixed('prepare', m.design_prepare(), phaseTerm(1, 'a')),
    filled('wait', 'proposer', m.design_wait, plan.wait, m.pseudocode_term_quorum()),
    asks && filled('count', 'proposer', m.design_count, plan.count),
    asks
      ? filled('pick', 'proposer', m.design_pick, plan.pick, m.pseudocode_term_value())
      : fixed('pick', m.pseudocode_pick_own(), m.pseudocode_term_value()),
    fixed('propose', numbered ? m.pseudocode_propose() : m.pseudocode_propose_plain(), asks ? phaseTerm(2, 'a') : ''),
    asks && filled('promise', 'acceptor', m.design_promise, plan.promise, phaseTerm(1, 'b')),
    asks && filled('report', 'acceptor', m.design_report, plan.report),
    filled('accept', 'acceptor', m.design_accept, plan.accept, asks ? phaseTerm(2, 'b') : ''),
    numbered && filled('raise', 'acceptor', m.design_raise, plan.raise === false ? 'no' : 'yes'),
    filled('store', 'acceptor', m.design_store, plan.storage, m.pseudocode_term_storage()),
    filled('chosen', 'learner', m.design_chosen, plan.chosen, m.pseudocode_term_quorum()),
  ].filter((line) => line !== false);
}

export function planRoleWords(role: PlanRole): { readonly name: string; readonly term: string } {
  return {
    proposer: { name: m.pseudocode_role_officer(), term: m.terms_proposer() },
    acceptor: { name: m.pseudocode_role_general(), term: m.terms_acceptor() },
    learner: { name: m.pseudocode_role_anyone(), term: m.pseudocode_term_learner() },
  }[role];
}

export function planSections(plan: Plan, isChosenOpen = false): readonly PlanSection[] {
  const lines = planLines(plan, isChosenOpen);
  return (['proposer', 'acceptor', 'learner'] as const).map((role) => {
    const { name, term } = planRoleWords(role);
    return {
      name,
      term: terms.textbook && role !== 'learner' ? '' : term,
      lines: lines.filter((line) => line.role === role),
    };
  });
}
