/**
 * Safe variants of Paxos: moves that break the referee's textbook rules, but provably can't break agreement. An excuse
 * reads only what the program itself has sent and received, so a lucky game never earns one.
 *
 * The proofs keep the invariant of Voting.tla. Each number has one value, and every proposal (n, v) is *safe*: no other
 * value has been or can ever be chosen under a number below n. O5 and O6 guard the first half and are never excused.
 */
import type { AcceptorState } from '../acceptor-state.ts';
import type { ProtocolAct } from '../events.ts';
import type { Finding } from '../finding.ts';
import { canProve } from '../knowledge.ts';
import { samePair, type AcceptLetter, type Pair, type PromiseLetter } from '../letters.ts';
import { generalIn, officerIn, type OfficerState, type Referee } from '../referee.ts';

/** What the programmer is told about each variant. */
export const SAFE_VARIANTS = {
  'kept-value':
    'It sometimes proposes a value from an earlier round, which is safe because a fresh majority reported nothing newer.',
  'lowest-number':
    'It sometimes proposes under number 1 without a majority of promises, which is safe because no number is lower.',
  'next-number':
    'It sometimes repeats the value of number n under n + 1 without a majority of promises, which is safe because no number lies between them.',
  'chosen-value':
    'It sometimes proposes a value without a majority of promises, which is safe because it knows that the value is chosen.',
  'repeated-promise':
    'It sometimes answers a repeated prepare with its earlier promise, which is safe because the network could have duplicated that promise.',
  'report-below':
    "Some promises report the highest proposal below the prepare's number instead of the latest one, which is all that the proposer needs.",
} as const;

export type SafeVariant = keyof typeof SAFE_VARIANTS;

export const isSafeVariant = (id: string): id is SafeVariant => Object.hasOwn(SAFE_VARIANTS, id);

/** The variant that excuses one finding, or null if it stands. `referee` is the state before the act. */
export function excusingVariant(referee: Referee, act: ProtocolAct, { rule }: Finding): SafeVariant | null {
  if (act.type === 'sent' && act.letter.kind === 'accept') {
    const officer = officerIn(referee, act.letter.from);
    if (rule === 'O1' || rule === 'O2') return withoutMajority(officer, act.letter, referee);
    if (rule === 'O3' || rule === 'O4') return isKeptValue(officer, act.letter, referee.quorum) ? 'kept-value' : null;
  }
  // Only the report is excused. Whatever the same answer does to the stable storage is a finding of its own.
  if (act.type === 'answered' && act.reply?.kind === 'promise' && (rule === 'G4' || rule === 'G5')) {
    if (isRepeated(referee, act.reply)) return 'repeated-promise';
    if (reportsHighestBelow(generalIn(referee, act.by).acceptor, act.reply)) return 'report-below';
  }
  return null;
}

/**
 * The numbers below n under which the proposer knows that this value was proposed: by itself, or because an acceptor
 * said that it voted for it. By the invariant, such a number m rules out every other value up to and including m. So
 * all that a variant has to show is that no other value can be chosen between m and n.
 */
function earlierNumbers({ proposer, knowledge }: OfficerState, { n, value }: Pair): readonly number[] {
  return [...proposer.accepts, ...knowledge.evidence].flatMap(([m, values]) => (m < n && values.has(value) ? [m] : []));
}

/**
 * A majority has promised n and reported nothing above m. Its members have not voted between m and n and never will,
 * and every majority includes one of them.
 */
function isKeptValue(officer: OfficerState, accept: AcceptLetter, quorum: number): boolean {
  const reports = [...(officer.proposer.promises.get(accept.n)?.values() ?? [])];
  return earlierNumbers(officer, accept).some((m) => reports.filter((one) => (one?.n ?? 0) <= m).length >= quorum);
}

function withoutMajority(officer: OfficerState, accept: AcceptLetter, { owners, quorum }: Referee): SafeVariant | null {
  const { n, from, value } = accept;
  // Nothing can be chosen below 1, so every value is safe there.
  // If the number is outside the program's series, the trial has already given it to a bot.
  if (n === 1) return (owners.get(n) ?? from) === from ? 'lowest-number' : null;
  const earlier = earlierNumbers(officer, accept);
  // The value is chosen under m, so every safe proposal above m has this value, and no other can get a vote there.
  if (earlier.some((m) => canProve(officer.knowledge, { n: m, value }, quorum))) return 'chosen-value';
  // There is no number between n − 1 and n.
  return earlier.includes(n - 1) ? 'next-number' : null;
}

/** The acceptor has sent this very message before, and Paxos lets the network deliver any message again, at any time. */
function isRepeated({ messages }: Referee, { from, to, n, accepted }: PromiseLetter): boolean {
  return [...messages.letters.values()].some(
    (one) =>
      one.kind === 'promise' && one.from === from && one.to === to && one.n === n && samePair(one.accepted, accepted),
  );
}

/**
 * Paxos Made Simple (§2.2) asks for the proposal "with the highest number less than n". A promise for n serves only to
 * show what can be chosen below n, and votes from n upwards have no bearing on that.
 */
function reportsHighestBelow({ votes }: AcceptorState, { n, accepted }: PromiseLetter): boolean {
  const highest = Math.max(0, ...[...votes.keys()].filter((m) => m < n));
  if (accepted === null) return highest === 0;
  return accepted.n === highest && votes.get(highest)?.has(accepted.value) === true;
}
