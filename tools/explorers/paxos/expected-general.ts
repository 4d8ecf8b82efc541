/**
 * What the referee should find in any act of an acceptor, by the model alone: maxBal, maxVBal, maxVal, votes and
 * promises. It shares only the ids with general-rules.ts, so that each checks the other.
 */
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { Pair, Reply, Request } from '#shared/protocols/paxos/letters.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import { leaderOf, type ModelAcceptor } from './acceptor.ts';
import type { Expected } from './invariants.ts';

/** An acceptor reads `letter` (null: none), leaves its notebook at `after`, and sends `reply` or nothing. */
export interface Act {
  readonly letter: Request | null;
  readonly after: Notebook;
  readonly reply: Reply | null;
}

/** In table order; none for what Phase1b(a), Phase2b(a), their repetition, silence and a refusal with cause come to. */
export function expectedOfGeneral(a: ModelAcceptor, act: Act): readonly Expected[] {
  const { letter, after, reply } = act;
  const b = letter?.n ?? 0;
  const promises = reply?.kind === 'promise';
  const votes = letter?.kind === 'accept' && (reply?.kind === 'accepted' || isPair(after.accepted, letter));
  const isNewVote = votes && !a.votes.some((vote) => isPair(vote, letter));
  const voteTooLow = isNewVote && b < a.maxBal;
  const raises = (promises || votes) && b > a.maxBal;
  const notRaised = raises && after.promised < b;
  const notWritten = isNewVote && reply?.kind === 'accepted' && !isPair(after.accepted, letter);
  const votesOther = isNewVote && a.votes.some((vote) => vote.n === b);

  const ids: (RuleId | false)[] = [
    promises && b < a.maxBal && 'G1',
    promises && notRaised && 'G2',
    voteTooLow && 'G3',
    reply?.kind === 'promise' && falseReport(a.lastVote, reply.accepted),
    (votesOther || (isForeign(a, act) && !notWritten)) && 'G7',
    notWritten && !voteTooLow && 'G8',
    votes && notRaised && 'G9',
    !voteTooLow && isLost(a, act, notRaised || (promises && b < a.maxBal)) && 'G10',
    promises && b === a.maxBal && letter?.from !== leaderOf(b) && 'G11',
    reply?.kind === 'reject' && letter !== null && !hasCause(a, letter) && 'L1',
    reply?.kind === 'reject' && reply.promised !== a.maxBal && 'L2',
    after.promised > a.maxBal && !(raises && after.promised <= b) && 'D1',
    isNewVote && reply === null && 'D2',
  ];
  // A notebook holds one vote: with an older one forgotten, whoever changes it only follows the notebook.
  const isForgotten = (id: RuleId) => id === 'G7' && !isForeign(a, act) && a.lastVote?.n !== b;
  return ids.filter((id) => id !== false).map((rule) => ({ rule, root: !isForgotten(rule) }));
}

function isPair(pair: Pair | null, other: Pair | null): boolean {
  return pair?.n === other?.n && pair?.value === other?.value;
}

/** A 1b message must carry <<maxVBal[a], maxVal[a]>>. */
function falseReport(lastVote: Pair | null, report: Pair | null): RuleId | false {
  if (isPair(lastVote, report)) return false;
  if (lastVote === null) return 'G6';
  return report === null ? 'G4' : 'G5';
}

/** The notebook's pair changed to one that is neither the old pair nor the pair of the 2a being read. */
function isForeign({ lastVote }: ModelAcceptor, { letter, after }: Act): boolean {
  if (after.accepted === null || isPair(after.accepted, lastVote)) return false;
  return letter?.kind !== 'accept' || !isPair(after.accepted, letter);
}

/** maxBal fell on paper, for no reason already named, or the vote is gone from it. */
function isLost({ maxBal, lastVote }: ModelAcceptor, { after }: Act, fallIsNamed: boolean): boolean {
  return (after.promised < maxBal && !fallIsNamed) || (lastVote !== null && after.accepted === null);
}

/** Neither Phase1b nor Phase2b is enabled by this letter, nor is it one that was granted before. */
function hasCause(a: ModelAcceptor, letter: Request): boolean {
  const { n, from } = letter;
  if (n !== a.maxBal || letter.kind === 'accept') {
    return (
      n < a.maxBal || (letter.kind === 'accept' && a.votes.some((vote) => vote.n === n && vote.value !== letter.value))
    );
  }
  return from !== leaderOf(n);
}
