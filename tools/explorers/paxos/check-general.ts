/** Puts every act that an acceptor could possibly make before the referee. */
import { toReply } from '#shared/protocols/paxos/answer.ts';
import { samePair, type Reply, type Request } from '#shared/protocols/paxos/letters.ts';
import type { Proposer } from '#shared/engine/game/seats.ts';
import { leaderOf, type ModelAcceptor } from './acceptor.ts';
import { expectedOfGeneral, type Act } from './expected-general.ts';
import { at, checkAct, type FailedInvariant, type Counts } from './invariants.ts';
import { mayPromise, mayVote } from './phases.ts';
import { draftsFor, notebooksFor } from './possible-acts.ts';
import type { RefereeRules } from './referee-rules.ts';
import { ACCEPTORS, numbersUpTo, SETTINGS, VALUES } from './setting.ts';

/** Owns no number: whatever it sends is out of turn. */
const STRANGER: Proposer = 'P9';

/** Checks acceptors, each of them once. */
export function generalChecker(
  rules: RefereeRules,
  counts: Counts,
  numbers: number,
): (a: ModelAcceptor) => FailedInvariant | null {
  const checked = new Set<ModelAcceptor>();
  const notebooks = notebooksFor(numbers);
  const occasions = [null, ...lettersFor(numbers)].map((letter) => ({ letter, replies: repliesTo(numbers, letter) }));

  return (a) => {
    if (checked.has(a)) return null;
    checked.add(a);
    const { state, notebook: before } = a;
    for (const { letter, replies } of occasions) {
      for (const after of notebooks) {
        for (const reply of replies) {
          const act = { letter, before, after, reply };
          const said = rules.judgeGeneral(state, act, SETTINGS.acceptRule);
          const failed = checkAct(counts, said, expectedOfGeneral(a, act), isStep(a, act));
          if (failed) return at({ votes: a.votes, ...act }, failed);
        }
      }
    }
    return null;
  };
}

/** Phase1b(a) or Phase2b(a), as their guards let them happen and as they leave maxBal, maxVBal and maxVal. */
function isStep(a: ModelAcceptor, { letter, after, reply }: Act): boolean {
  if (letter === null || reply === null || letter.from === STRANGER || after.promised !== letter.n) return false;
  if (letter.kind === 'prepare') {
    const isPhase1b = reply.kind === 'promise' && samePair(reply.accepted, a.lastVote);
    return isPhase1b && mayPromise(a, letter.n) && samePair(after.accepted, a.lastVote);
  }
  // Only one 2a(n, v) is ever sent. So an acceptor that has voted at n can only read that one again.
  const votedOther = a.votes.some(({ n, value }) => n === letter.n && value !== letter.value);
  return reply.kind === 'accepted' && mayVote(a, letter.n) && !votedOther && samePair(after.accepted, letter);
}

/**
 * Letters that an acceptor might receive: from the owners of the numbers, and from an officer who uses another's
 * number.
 */
function lettersFor(numbers: number): readonly Request[] {
  const to = ACCEPTORS[0] ?? 'A1';
  return numbersUpTo(numbers).flatMap((n) =>
    [leaderOf(n), STRANGER].flatMap((from): readonly Request[] => [
      { id: 'letter', from, to, kind: 'prepare', n },
      ...VALUES.map((value): Request => ({ id: 'letter', from, to, kind: 'accept', n, value })),
    ]),
  );
}

function repliesTo(numbers: number, letter: Request | null): readonly (Reply | null)[] {
  return draftsFor(numbers, letter).map((draft) => draft && letter && toReply(draft, letter, 'reply'));
}
