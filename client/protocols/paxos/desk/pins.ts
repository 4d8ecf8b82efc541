/** Which letters are pinned on a Paxos player's board, and the numbers, times and proofs that they offer an officer. */
import { quorumOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import { canProve } from '../../../../shared/protocols/paxos/knowledge.ts';
import {
  isRequest,
  samePair,
  voteIn,
  type Letter,
  type Pair,
  type Request,
} from '../../../../shared/protocols/paxos/letters.ts';
import { ownNumbers } from '../../../../shared/protocols/paxos/own-numbers.ts';
import { roundInHand } from '../../../../shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import type { Pin } from '../../../ui/board/pieces.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { faceOf, letterLabel, letterWords } from '../words/letters.ts';

export interface Pinned {
  /** A copy is a card of its own, so that it can be counted by mistake. */
  readonly key: string;
  readonly letter: Letter;
  readonly isCopy: boolean;
}

/** How many of a general's replies stay on an officer's board. */
const KEPT = 2;

export const lettersOf = ({ received }: PlayerView): readonly Letter[] =>
  [...received.values()].map(({ letter }) => letter);

/** Whether this general has answered any sending of the request. */
export function hasReplied(view: PlayerView, general: Seat, { kind, n }: Request): boolean {
  const asks = view.sent.filter((one) => one.kind === kind && one.n === n && one.to === general);
  return lettersOf(view).some((one) => 're' in one && asks.some(({ id }) => id === one.re));
}

/** Whether this is a report that arrived after the officer had proposed under its number. */
export function isLateReport({ sent, received }: PlayerView, letter: Letter): boolean {
  if (letter.kind !== 'promise' || letter.accepted === null) return false;
  return sent.slice(0, received.get(letter.id)?.after).some((one) => one.kind === 'accept' && one.n === letter.n);
}

/** Newest first. Older letters give way, unless the player still needs them to answer, propose or prove. */
export function pinnedFrom(view: PlayerView, from: Seat): readonly Pinned[] {
  const all = [...view.received.values()].filter(({ letter }) => letter.from === from).reverse();
  const letters = all.map(({ letter }) => letter);
  const proves = (vote: Pair | null): boolean =>
    vote !== null && canProve(view.knowledge, vote, quorumOf(view.header.armies));
  const rounds = [roundInHand(view), view.proposer.highest];
  const proof = letters.filter((letter) => proves(voteIn(letter)));
  const needed = [
    all.find(({ letter, answered }) => isRequest(letter) && !answered)?.letter,
    ...rounds.map((n) => letters.find((letter) => letter.kind === 'promise' && letter.n === n)),
    ...proof.filter((letter, i) => !proof.slice(0, i).some((newer) => samePair(voteIn(newer), voteIn(letter)))),
  ];
  return all
    .flatMap(({ letter, arrivals }) => [
      ...(arrivals > 1 && 're' in letter ? [{ key: `${letter.id} copy`, letter, isCopy: true }] : []),
      { key: letter.id, letter, isCopy: false },
    ])
    .filter(({ letter, isCopy }, i) => i < ('re' in letter ? KEPT : 1) || (!isCopy && needed.includes(letter)));
}

/** The officer's own numbers around the highest one seen, so the player still has to find one that is high enough. */
export function numbersFor(view: PlayerView): readonly number[] {
  const { first, step } = ownNumbers(view.seat, view.header);
  const highest = Math.max(view.highestSeen, view.proposer.highest);
  const from = first + Math.max(0, Math.floor((highest - first) / step)) * step;
  return [from, from + step, from + 2 * step];
}

/** The player's wish and the times in these letters, in the order of the clock, which gives nothing away. */
export function timesIn(
  { header }: PlayerView,
  letters: readonly Letter[],
  ...more: (string | null)[]
): readonly string[] {
  const carried = letters.map((letter) => ('value' in letter ? letter.value : (voteIn(letter)?.value ?? null)));
  return [...new Set([header.wish, ...carried, ...more])].filter((time) => time !== null).sort();
}

export type Proof = Pair & { readonly evidence: readonly string[] };

/** For each time that these letters vouch for, or that the officer has last proposed: the number with the most generals behind it. */
export function proofsIn(letters: readonly Letter[], proposed: Pair | null): readonly Proof[] {
  const proofs = [proposed, ...letters.map(voteIn)].flatMap((pair) => {
    if (pair === null) return [];
    const bySender = new Map(letters.filter((one) => samePair(voteIn(one), pair)).map(({ from, id }) => [from, id]));
    return { n: pair.n, value: pair.value, evidence: [...bySender.values()] };
  });
  proofs.sort((a, b) => a.value.localeCompare(b.value) || b.evidence.length - a.evidence.length || b.n - a.n);
  return proofs.filter(({ value }, i) => value !== proofs[i - 1]?.value);
}

/** A letter's card on its sender's hill. */
export function pinOf({ key, letter, isCopy }: Pinned, who: string, isLate = false): Pin {
  const { title, detail } = faceOf(letter);
  const marked = (text: string): string =>
    isCopy ? m.board_copy({ letter: text }) : isLate ? m.desk_late({ letter: text }) : text;
  return {
    key,
    ...(letter.kind === 'reject' && { look: 'old', icon: 'close' }),
    title: marked(title),
    detail,
    label: marked(m.board_letter_from({ who, letter: letterWords(letter) })),
  };
}

/** The card of a general whose reply to this request is missing. `caption` says why, and is empty if it wasn't sent to them. */
export function sendingPin(request: Request, who: string, caption: string, onpress: Pin['onpress']): Pin {
  const action = caption === '' ? m.desk_send() : m.desk_resend();
  const label = m.desk_send_label({ action, letter: letterLabel(request), who });
  return { key: `send ${request.kind} ${request.n}`, look: 'blank', title: action, caption, label, onpress };
}

/** Whether no letter has come since the player last wrote. */
export const isUnanswered = ({ received, sent }: PlayerView): boolean =>
  [...received.values()].every(({ after }) => after < sent.length);
