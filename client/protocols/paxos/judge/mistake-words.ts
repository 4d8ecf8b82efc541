/** One wrong move of Paxos, told as what happened. Without the record, it goes by its rule's name. */
import { quorumOf } from '#shared/engine/game/seats.ts';
import type { Slip } from '#shared/protocols/paxos/account/mistakes.ts';
import { m } from '#messages';
import { listed, sentences } from '#client/ui/words/text.ts';
import { pairSign } from '../words/letters.ts';
import type { Narration } from './narration.ts';

/** A move that broke several rules is told by the one that did the harm. */
export function mistakeWords(move: Slip, telling: Narration): string {
  const slip = telling.account.failure?.links.find((link) => link.slip.seq === move.seq)?.slip ?? move;
  const who = telling.who(slip.by, slip.seq);
  return generalWords(slip, who, telling) ?? officerWords(slip, who, telling) ?? telling.broke(slip);
}

function generalWords({ rule, seq, owed, request, letter }: Slip, who: string, { account }: Narration): string | null {
  if (rule === 'G9') return m.slip_promise_unraised({ who });
  if (rule === 'G10') return m.slip_crossed_out({ who });
  if (owed === undefined || request === undefined) return null;
  const { n } = request;
  const accepted = owed.accepted && pairSign(owed.accepted);
  const reported = letter?.kind === 'promise' && letter.accepted ? pairSign(letter.accepted) : '';
  switch (rule) {
    case 'G1':
      return m.slip_promised_lower({ who, n, promised: owed.promised });
    case 'G2':
      return m.slip_promise_unwritten({ who, n });
    case 'G3': {
      // Of several promises that the move broke, name the one that mattered.
      const promised = account.failure?.links.find(({ slip }) => slip.seq === seq)?.promised;
      if (promised === undefined && owed.accepted?.n === owed.promised)
        return m.slip_accepted_older({ who, n, higher: owed.promised });
      return m.slip_accepted_lower({ who, n, promised: promised ?? owed.promised });
    }
    case 'G4':
    case 'G5':
    case 'G6':
      if (accepted === null) return m.slip_invented({ who, n, reported });
      return (reported === '' ? m.slip_hid : m.slip_misreported)({ who, n, accepted, reported });
    case 'G7': {
      const before = owed.accepted?.n === n ? owed.accepted.value : null;
      const isSecond = before !== null && letter?.kind === 'accepted' && letter.value !== before;
      return isSecond ? m.slip_accepted_twice({ who, n, before, value: letter.value }) : null;
    }
    case 'G8':
      return m.slip_vote_unwritten({ who, n });
    case 'G11':
      return m.slip_promised_twice({ who, n });
    case 'L1':
      return (request.kind === 'prepare' ? m.slip_refused_prepare : m.slip_refused_accept)({ who, n });
    default:
      return null;
  }
}

function officerWords(slip: Slip, who: string, telling: Narration): string | null {
  const { rule, letter, value, promises, hasCopy, hasStale, ignored, reuse, switched, claim } = slip;
  const quorum = quorumOf(telling.account.armies.length);
  if (switched !== undefined) return m.dawn_slip_switched({ who, ...switched });
  if (reuse !== undefined) {
    const first = telling.who(reuse.first.seat, reuse.first.seq);
    if (reuse.meantFor === slip.by) return m.slip_number_taken({ who, n: reuse.n, first });
    return m.dawn_slip_reused({ who, n: reuse.n, first, owner: telling.who(reuse.meantFor, slip.seq) });
  }
  if (value === undefined) return null;
  if (claim !== undefined) return claimWords(claim, hasCopy === true, who, telling);
  if (ignored !== undefined)
    return (rule === 'O3' ? m.dawn_slip_own : m.dawn_slip_older)({ who, value, reported: pairSign(ignored.pair) });
  if (promises !== undefined && letter?.kind === 'accept')
    return sentences([
      m.slip_hasty({ who, pair: pairSign(letter), promises, quorum }),
      hasCopy ? m.slip_copy() : hasStale === true && m.slip_stale(),
    ]);
  if (rule === 'O8') return sentences([m.slip_announced({ who, value }), hasCopy === true && m.slip_copy()]);
  return rule === 'X1' ? m.dawn_slip_guess({ who, value }) : null;
}

function claimWords(
  { pair, shown, numbers, isRefused }: NonNullable<Slip['claim']>,
  hasCopy: boolean,
  who: string,
  { account }: Narration,
): string {
  const { value } = pair;
  const isFort = account.fort !== null;
  const pairs = listed(numbers.map((n) => pairSign({ n, value })));
  const about = { who, value, pairs, pair: pairSign(pair), shown, quorum: quorumOf(account.armies.length) };
  const mixed = isFort ? m.fort_order_mixed : m.slip_claim_mixed;
  const short = isFort ? m.fort_order_short : m.slip_claim_short;
  return sentences([
    (numbers.length > 1 ? mixed : short)(about),
    hasCopy && !isFort && m.slip_copy(),
    isRefused && m.fort_order_refused(),
  ]);
}
