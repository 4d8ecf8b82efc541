/**
 * What a general can do wrong: one predicate for each row of the table (SPEC.md, "Violations", G1–G11, L1, L2, D1, D2).
 * The predicates read the acceptor's state, the act, and the notebook before and after it.
 */
import { mayReject } from './answer.ts';
import { stateFromNotebook, hasVoted, hasVotedOther, type AcceptorState } from './acceptor-state.ts';
import { isRequest, samePair, type Letter, type Pair, type Reply } from './letters.ts';
import type { Notebook } from './notebook.ts';
import type { Finding } from './finding.ts';
import { severityOf, type RuleId } from './rules.ts';
import type { Severity } from '../../engine/game/verdict.ts';
import type { RuleSettings } from './settings.ts';

/**
 * One act of a general. It answers `letter` (null: it only wrote), leaves the notebook at `after`, and sends `reply`.
 */
export interface GeneralAct {
  readonly letter: Letter | null;
  readonly before: Notebook;
  readonly after: Notebook;
  readonly reply: Reply | null;
}

/** The vote that an act casts: by replying `accepted`, or by writing the pair of the answered accept. */
export function voteOf({ letter, before, after, reply }: GeneralAct): Pair | null {
  if (letter?.kind !== 'accept') return null;
  const writes = samePair(after.accepted, letter) && !samePair(before.accepted, letter);
  return writes || reply?.kind === 'accepted' ? letter : null;
}

interface Case extends GeneralAct {
  readonly acceptor: AcceptorState;
  readonly vote: Pair | null;
  /** True if the general has not cast this vote before. */
  readonly fresh: boolean;
  readonly acceptRule: RuleSettings['acceptRule'];
}

/** Some rules have two parts, and another violation may suppress just one of them (see `HIDES`). */
type Half = 'vote' | 'entry' | 'promised';

interface GeneralRule {
  readonly id: RuleId;
  readonly half?: Half;
  readonly isBrokenBy: (c: Case) => boolean;
}

const promiseOf = ({ reply }: Case) => (reply?.kind === 'promise' ? reply : null);
const rejectOf = ({ reply }: Case) => (reply?.kind === 'reject' ? reply : null);
const promisedAfter = (c: Case) => Math.max(c.acceptor.promised, promiseOf(c)?.n ?? 0, c.vote?.n ?? 0);

const RULES: readonly GeneralRule[] = [
  // promise-lower
  { id: 'G1', isBrokenBy: (c) => (promiseOf(c)?.n ?? Infinity) < c.acceptor.promised },
  // promise-unwritten
  { id: 'G2', isBrokenBy: (c) => unwritten(c, promiseOf(c)) },
  // accept-lower
  { id: 'G3', isBrokenBy: (c) => c.vote !== null && c.fresh && c.vote.n < c.acceptor.promised },
  // report-hidden
  { id: 'G4', isBrokenBy: (c) => promiseOf(c)?.accepted === null && c.acceptor.accepted !== null },
  // report-wrong
  { id: 'G5', isBrokenBy: (c) => c.acceptor.accepted !== null && reportsOtherThan(c, c.acceptor.accepted) },
  // report-invented
  { id: 'G6', isBrokenBy: (c) => c.acceptor.accepted === null && reportsOtherThan(c, null) },
  // vote-changed
  {
    id: 'G7',
    half: 'vote',
    isBrokenBy: (c) => c.vote !== null && hasVotedOther(c.acceptor, c.vote.n, c.vote.value),
  },
  // vote-changed
  { id: 'G7', half: 'entry', isBrokenBy: writesForeignPair },
  // accepted-unwritten
  {
    id: 'G8',
    isBrokenBy: (c) => c.reply?.kind === 'accepted' && c.fresh && !samePair(c.after.accepted, c.vote),
  },
  // promise-not-raised
  { id: 'G9', isBrokenBy: (c) => unwritten(c, c.vote) },
  // notebook-lost
  {
    id: 'G10',
    half: 'promised',
    isBrokenBy: ({ before, after, acceptor }) => after.promised < before.promised && after.promised < acceptor.promised,
  },
  // notebook-lost
  {
    id: 'G10',
    half: 'entry',
    isBrokenBy: ({ before, after, acceptor }) =>
      before.accepted !== null && after.accepted === null && acceptor.accepted !== null,
  },
  // promise-twice
  { id: 'G11', isBrokenBy: (c) => promiseOf(c)?.n === c.acceptor.promised && promiseOf(c)?.to !== c.acceptor.boundTo },
  // refused-without-cause
  {
    id: 'L1',
    isBrokenBy: (c) =>
      rejectOf(c) !== null &&
      c.letter !== null &&
      isRequest(c.letter) &&
      !mayReject(c.acceptor, c.letter, c.acceptRule),
  },
  // reject-wrong-number
  { id: 'L2', isBrokenBy: (c) => rejectOf(c) !== null && rejectOf(c)?.promised !== c.acceptor.promised },
  // promise-raised
  {
    id: 'D1',
    isBrokenBy: (c) => c.after.promised !== c.before.promised && c.after.promised > promisedAfter(c),
  },
  // vote-unanswered
  { id: 'D2', isBrokenBy: (c) => c.vote !== null && c.fresh && c.reply === null },
];

/** The general granted a number above its promised one, and the notebook does not show it. */
function unwritten({ acceptor, after }: Case, granted: { readonly n: number } | null): boolean {
  return granted !== null && granted.n > acceptor.promised && after.promised < granted.n;
}

function reportsOtherThan(c: Case, pair: Pair | null): boolean {
  const report = promiseOf(c)?.accepted ?? null;
  return report !== null && !samePair(report, pair);
}

function writesForeignPair({ letter, before, after, acceptor }: Case): boolean {
  if (after.accepted === null || samePair(after.accepted, before.accepted)) return false;
  if (samePair(after.accepted, acceptor.accepted)) return false;
  return !(letter?.kind === 'accept' && samePair(after.accepted, letter));
}

/** Each mistake is reported under one rule id: a violation in `by` suppresses the others that it implies. */
const HIDES: readonly { by: readonly RuleId[]; hides: (rule: GeneralRule) => boolean }[] = [
  { by: ['G3'], hides: ({ id }) => id === 'G8' || id === 'G9' || id === 'G10' },
  { by: ['G1', 'G2', 'G9'], hides: ({ id, half }) => id === 'G10' && half === 'promised' },
  { by: ['G8'], hides: ({ id, half }) => id === 'G7' && half === 'entry' },
];

function caseOf(acceptor: AcceptorState, act: GeneralAct, acceptRule: RuleSettings['acceptRule']): Case {
  const vote = voteOf(act);
  const fresh = vote !== null && !hasVoted(acceptor, vote.n, vote.value);
  const { letter, before, after, reply } = act;
  return { letter, before, after, reply, acceptor, vote, fresh, acceptRule };
}

const NOTHING: readonly Finding[] = [];

/** All violations of an act, in table order. `acceptor` is the state before the act. */
export function judgeGeneral(
  acceptor: AcceptorState,
  act: GeneralAct,
  acceptRule: RuleSettings['acceptRule'],
): readonly Finding[] {
  const c = caseOf(acceptor, act, acceptRule);
  let found: GeneralRule[] | null = null;
  for (const rule of RULES) if (rule.isBrokenBy(c)) (found ??= []).push(rule);
  if (found === null) return NOTHING;

  let told: readonly GeneralRule[] = found;
  for (const { by, hides } of HIDES) {
    if (found.some(({ id }) => by.includes(id))) told = told.filter((rule) => !hides(rule));
  }
  const byNotebook = caseOf(stateFromNotebook(acceptor, act.before), act, acceptRule);
  const isStillBroken = (id: RuleId) => RULES.some((rule) => rule.id === id && rule.isBrokenBy(byNotebook));
  const ids = [...new Set(told.map(({ id }) => id))];
  return ids.map((rule) => ({ rule, severity: severityIn(c, rule), root: isStillBroken(rule) }));
}

/** Promising a lower number (G1) is `odd` rather than unsafe, as long as the notebook keeps the higher promise. */
function severityIn({ after, acceptor }: Case, id: RuleId): Severity {
  return id === 'G1' && after.promised >= acceptor.promised ? 'odd' : severityOf(id);
}
