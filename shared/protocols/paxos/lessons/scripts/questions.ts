/** When a version-1 lesson's fixed questions are due, and which answers the player can deduce (SPEC.md, "Answer keys"). */
import type { PlayerView } from '../../play/view.ts';
import { deduce } from '../../questions/deductions.ts';
import { deduceIsChosen, deduceIsOpen, positionFromView } from '../../questions/knowledge.ts';
import type { Reason } from '../../questions/question.ts';
import type { LessonAnswer } from '#shared/engine/room/events.ts';
import type { FixedQuestionKind } from './format.ts';
import { matchesLetter } from '#shared/engine/game/network.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { LetterEvent } from './script.ts';

export type OldAnswer = LessonAnswer['answer'];

export interface FixedAnswerKey {
  /** Null for "I can't tell". For `known`, whether the player's own seat belongs in the answer. */
  readonly answer: boolean | null;
  readonly reason: Reason;
}

/** The seat that sees the event: the sender for `sent`, otherwise the recipient. */
export function witnessOf({ type, from, to }: LetterEvent): Seat | undefined {
  return type === 'sent' ? from : to;
}

/** How often this player has seen a matching letter sent, delivered or answered. */
export function timesSeen({ sent, received }: PlayerView, moment: LetterEvent): number {
  const met = [...received.values()].filter(({ letter }) => matchesLetter(moment, letter));
  switch (moment.type) {
    case 'sent':
      return sent.filter((letter) => matchesLetter(moment, letter)).length;
    case 'delivered':
      return met.reduce((sum, { arrivals }) => sum + arrivals, 0);
    case 'answered':
      return met.filter(({ answered }) => answered).length;
  }
}

export function hasSeenEvent(view: PlayerView, moment: LetterEvent): boolean {
  return timesSeen(view, moment) >= (moment.times ?? 1);
}

export function fixedAnswerKey(view: PlayerView, ask: FixedQuestionKind): FixedAnswerKey {
  if (ask === 'sure') return { answer: false, reason: { code: 'last-letter' } };
  const aboutChosen = ask !== 'open';
  if (view.header.letters === 'announcements') return { answer: !aboutChosen, reason: { code: 'no-proposals' } };

  const position = positionFromView(view);
  const { verdict, reason } = aboutChosen ? deduceIsChosen(position) : deduceIsOpen(position);
  if (verdict !== 'unknown') return { answer: verdict === 'yes', reason };
  // An officer without rivals, or one of only two armies, may be able to rule out a majority.
  const { chosen, open } = deduce(position, view.header);
  if (aboutChosen ? chosen === false : open === true) {
    return { answer: !aboutChosen, reason: { code: view.header.alone ? 'no-rivals' : 'no-majority' } };
  }
  return { answer: ask === 'you-know' || ask === 'known' ? false : null, reason };
}

export function isRightReply(view: PlayerView, ask: FixedQuestionKind, answer: OldAnswer): boolean {
  const key = fixedAnswerKey(view, ask);
  // A player need not trust an announcement, and a lesson's story may not mention that the other officers stay out.
  const mayDoubt = key.reason.code === 'announced' || key.reason.code === 'no-rivals';
  if (ask === 'chosen' || ask === 'open') return answer === key.answer || (mayDoubt && answer === null);
  if (ask === 'known' ? typeof answer === 'boolean' : typeof answer === 'object' && answer !== null) return false;
  // The player cannot know what others have read, so only their own seat is graded.
  const claims = typeof answer === 'boolean' ? answer : (answer ?? []).includes(view.seat);
  return claims === key.answer || (mayDoubt && !claims);
}
