/** The letters that a seat has sent and received, from its own view alone. So nothing here can tell what became of a sent one. */
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { LetterFace } from '../../ui/words/protocol-words.ts';

export interface SlipFace extends LetterFace {
  /** The other party, if it isn't the player of that seat. */
  readonly stranger?: string | undefined;
}

/** A letter that has arrived, or one that was sent to one or more seats. */
export interface Slip<L> extends SlipFace {
  readonly letter: L;
  /** Its sender, or its addressees. */
  readonly others: Seat[];
  /** It is 0 for a sent letter. */
  readonly arrivals: number;
}

/** Oldest first, since the seat's last raid. A letter without a face is left out. */
export function correspondenceOf<L extends Letter>(
  { sent, received, sentBeforeRaid = 0 }: Pick<PlayerView<L>, 'sent' | 'received' | 'sentBeforeRaid'>,
  faceOf: (letter: L) => SlipFace | null,
): readonly Slip<L>[] {
  const letters = [
    ...sent.map((letter, order) => ({ letter, order, arrivals: 0 })).slice(sentBeforeRaid),
    ...[...received.values()].map(({ letter, after, arrivals }) => ({ letter, order: after - 0.5, arrivals })),
  ].sort((a, b) => a.order - b.order);
  const slips: Slip<L>[] = [];
  for (const { letter, arrivals } of letters) {
    const face = faceOf(letter);
    if (face === null) continue;
    const last = slips.at(-1);
    if (arrivals === 0 && last !== undefined && isFurtherAddressee(last, face, letter.to)) last.others.push(letter.to);
    else slips.push({ ...face, letter, arrivals, others: [arrivals === 0 ? letter.to : letter.from] });
  }
  return slips;
}

function isFurtherAddressee(slip: Slip<Letter>, { title, detail, stranger }: SlipFace, to: Seat): boolean {
  const isSame = slip.title === title && slip.detail === detail && slip.stranger === stranger;
  return isSame && slip.arrivals === 0 && !slip.others.includes(to);
}
