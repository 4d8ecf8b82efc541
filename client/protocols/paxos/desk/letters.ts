/** Derives a Paxos player's options from their letters: numbers, times and proofs. */
import { acceptorsOf, type Acceptor } from '#shared/engine/game/seats.ts';
import type { Received } from '#shared/engine/game/view.ts';
import { samePair, voteIn } from '#shared/protocols/paxos/letters.ts';
import type { AnnounceLetter, Letter, Pair, Reply, Request } from '#shared/protocols/paxos/letters.ts';
import { ownNumbers } from '#shared/protocols/paxos/own-numbers.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { MoveWarning } from '#client/game/seat/desk-props.ts';
import { m } from '#messages';
import type { PinnedCard } from '#client/ui/board/pieces.ts';
import { letterFaceOf, letterWords } from '../words/letters.ts';

export const lettersOf = ({ received }: PlayerView): readonly Letter[] =>
  [...received.values()].map(({ letter }) => letter);

export const announcementsTo = ({ received }: PlayerView): readonly Received<AnnounceLetter>[] =>
  [...received.values()].filter((one): one is Received<AnnounceLetter> => one.letter.kind === 'announce');

/** Every sent copy of the request for the current phase of an officer's highest round. Letters for older rounds are ignored. */
export function currentRequests({ sent, proposer: { highest, accepts } }: PlayerView): readonly Request[] {
  const kind = accepts.has(highest) ? 'accept' : 'prepare';
  return sent.filter((one): one is Request => one.kind === kind && one.n === highest);
}

function receivedSince(view: PlayerView): readonly Received<Reply>[] {
  const since = view.sent.indexOf(currentRequests(view)[0] as Letter);
  return [...view.received.values()].filter((one): one is Received<Reply> => 're' in one.letter && one.after > since);
}

/** The replies that have arrived since the officer first sent their current request. Some may be for older ones. */
export const repliesSince = (view: PlayerView): readonly Reply[] => receivedSince(view).map(({ letter }) => letter);

/** One messenger's reply. `key` tells a copy from its original. */
export interface ReplyArrival {
  readonly key: string;
  readonly letter: Reply;
  readonly at: number;
}

/** The same replies in the order of their arrival, with an entry for each copy. */
export const replyArrivals = (view: PlayerView): readonly ReplyArrival[] =>
  receivedSince(view)
    .flatMap(({ letter, arrivals, firstAt, lastAt }) =>
      Array.from({ length: arrivals }, (_, i) => ({
        key: `${letter.id} ${i}`,
        letter,
        at: i === 0 ? firstAt : lastAt,
      })),
    )
    .sort((a, b) => a.at - b.at);

export function silentGenerals(view: PlayerView): readonly Acceptor[] {
  const ids = currentRequests(view).map(({ id }) => id);
  const answered = repliesSince(view).flatMap(({ re, from }) => (ids.includes(re) ? from : []));
  return acceptorsOf(view.header.armies).filter((general) => !answered.includes(general));
}

/** The generals who have sent this kind of reply for the officer's highest number. */
export function sendersOf(view: PlayerView, kind: Reply['kind']): readonly Acceptor[] {
  const replies = lettersOf(view).filter((one): one is Reply => one.kind === kind && one.n === view.proposer.highest);
  return [...new Set(replies.map(({ from }) => from))];
}

/** Which fact of a warning is the number of the round that it points at. `n` is the move's own. */
const ROUND_FACTS: Readonly<Record<RuleId, 'n' | 'promised' | 'accepted_n' | 'highest_n'>> = {
  G1: 'promised',
  G2: 'n',
  G3: 'promised',
  G4: 'accepted_n',
  G5: 'accepted_n',
  G6: 'n',
  G7: 'n',
  G8: 'n',
  G9: 'n',
  G10: 'n',
  G11: 'n',
  O1: 'n',
  O2: 'n',
  O3: 'highest_n',
  O4: 'highest_n',
  O5: 'n',
  O6: 'n',
  O7: 'n',
  O8: 'n',
  X1: 'n',
  L1: 'n',
  L2: 'n',
  D1: 'n',
  D2: 'n',
  D3: 'n',
  D4: 'n',
};

export function roundWarnedOf({ rule, facts }: MoveWarning): number | null {
  const n = facts[ROUND_FACTS[rule as RuleId]];
  return typeof n === 'number' ? n : null;
}

/** The officer's own numbers around the highest one seen, so the player still has to find one that is high enough. */
export function numbersFor(view: PlayerView): readonly number[] {
  const { first, step } = ownNumbers(view.seat, view.header);
  const highest = Math.max(view.highestSeen, view.proposer.highest);
  const from = first + Math.max(0, Math.floor((highest - first) / step)) * step;
  return [from, from + step, from + 2 * step];
}

/** The player's preferred time and the times in these letters, sorted by time so that the order gives nothing away. */
export function timeOptionsIn(
  { header }: PlayerView,
  letters: readonly Letter[],
  ...more: (string | null)[]
): readonly string[] {
  const carried = letters.map((letter) => ('value' in letter ? letter.value : (voteIn(letter)?.value ?? null)));
  return [...new Set([header.wish, ...carried, ...more])].filter((time) => time !== null).sort();
}

export type ChosenEvidence = Pair & { readonly evidence: readonly string[] };

/** For each time that these letters vouch for, or that the officer has last proposed: the number with the most generals behind it. */
export function chosenEvidenceIn(letters: readonly Letter[], proposed: Pair | null): readonly ChosenEvidence[] {
  const proofs = [proposed, ...letters.map(voteIn)].flatMap((pair) => {
    if (pair === null) return [];
    const bySender = new Map(letters.filter((one) => samePair(voteIn(one), pair)).map(({ from, id }) => [from, id]));
    return { n: pair.n, value: pair.value, evidence: [...bySender.values()] };
  });
  proofs.sort((a, b) => a.value.localeCompare(b.value) || b.evidence.length - a.evidence.length || b.n - a.n);
  return proofs.filter(({ value }, i) => value !== proofs[i - 1]?.value);
}

/** A letter's card on its sender's hill, for a board without a table. */
export const letterCardOf = (letter: Letter, who: string): PinnedCard => ({
  key: letter.id,
  ...(letter.kind === 'reject' && { look: 'old', icon: 'close' }),
  ...letterFaceOf(letter),
  label: m.board_letter_from({ who, letter: letterWords(letter) }),
});

/** The silent generals, less any who refused the round's prepare, unless that leaves nobody. */
export function awaitedGenerals(view: PlayerView): readonly Acceptor[] {
  const silent = silentGenerals(view);
  const refusers = sendersOf(view, 'reject');
  const hopeful = silent.filter((general) => !refusers.includes(general));
  return hopeful.length > 0 ? hopeful : silent;
}
