/** Which notes lie in the valley above a Paxos desk. Each call reads the current language, so callers redraw. */
import { isAcceptor } from '../../../../shared/engine/game/seats.ts';
import type { Request } from '../../../../shared/protocols/paxos/letters.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { scenePremise } from '../../../ui/words/story.ts';
import { againWords } from '../lessons/next-step.ts';
import { letterWords } from '../words/letters.ts';
import { ownNumbersWords } from '../words/own-numbers.ts';
import type { Agenda } from './agenda.ts';
import { answerWords, isBattle, protectedWords, retryAt } from './battle.ts';
import { narrationOf } from './narration.ts';
import { isUnanswered, lettersOf } from './pins.ts';
import { roundNote } from './round-note.ts';
import { expectsLetters, type OfficerStep, type Progress } from './steps.ts';

/** What the player has in front of them. */
interface Focus {
  readonly letter: Request | null;
  readonly progress: Progress | null;
  readonly open: OfficerStep;
  /** Why the last decision was right. */
  readonly praise: string;
  /** The game has only just begun. */
  readonly isEarly: boolean;
}

export function notesFor(agenda: Agenda, focus: Focus): readonly string[] {
  const opening = openingNotes(agenda, focus);
  const round = roundNote(agenda);
  return [
    ...opening,
    narrationOf(agenda.view, agenda.cast) ?? '',
    opening.length > 0 ? '' : protectedNote(agenda, focus),
    round === '' ? instruction(agenda, focus) : round,
    focus.praise === '' || focus.letter === null ? focus.praise : m.right_last_reply({ why: focus.praise }),
    orderNote(agenda),
    agenda.isReplay ? '' : againWords(agenda.view),
    opening.length === 0 && round === '' ? heldUpNote(agenda, focus) : '',
  ].filter((words) => words !== '');
}

function openingNotes({ view, here, showsSteps }: Agenda, { letter, isEarly }: Focus): readonly string[] {
  const { battle, story, level, cunning, uncoached } = view.header;
  if (!battle || !showsSteps || here.part?.breaks) return [];
  const hasMoved = view.sent.length > 0;
  if (cunning || uncoached) {
    // A letter may hurry a general into moving, but an officer begins when they have finished reading.
    if (hasMoved && !(isEarly && isAcceptor(view.seat))) return [];
    const headline = uncoached ? m.desk_uncoached() : m.desk_goal();
    // An open letter leaves little of the valley on a phone.
    return cunning && letter === null ? [headline, redArmyWords(view)] : [headline];
  }
  if (hasMoved || letter !== null) return [];
  if (story !== undefined) return [scenePremise(story)];
  if (level === 'exam') return [m.desk_goal()];
  return [isAcceptor(view.seat) ? m.desk_goal_general() : m.desk_goal_officer()];
}

const redArmyWords = ({ header }: PlayerView): string => (header.varied ? m.desk_red_varies() : m.desk_red_reads());

function protectedNote({ view, cast, showsSteps }: Agenda, { letter, progress }: Focus): string {
  const isCoaching = showsSteps && isBattle(view.header) && view.header.level !== 'exam';
  const why = isCoaching && view.order === undefined ? protectedWords(view, cast, letter !== null) : '';
  if (letter === null || why === '') return why;
  // Beside the next letter, it must not read as approval of what the player has written there.
  return progress?.current === 'write' ? m.right_last_reply({ why }) : '';
}

function instruction({ view, due, isReplay, isLesson, isLed }: Agenda, { letter, progress, open }: Focus): string {
  if (letter === null) {
    const offersNumbers = due !== undefined && (open === 'ask' || due.step === 'ask');
    return offersNumbers && !isLesson && !isLed && !view.header.uncoached
      ? ownNumbersWords(view.seat, view.header)
      : '';
  }
  if (!isReplay && view.ends !== null && view.order === undefined) return m.order_dawn();
  if (progress === null || view.narration !== null) return '';
  return isBattle(view.header) ? answerWords(view, letter, progress.current !== 'write') : (progress.words ?? '');
}

/** The army's order, or else an announcement that has no pin: a general has none, and an officer none for the near side. */
function orderNote({ view, far, cast }: Agenda): string {
  const { order, seat, orderedBy = seat, header } = view;
  if (order !== undefined) {
    if (orderedBy === seat || !isBattle(header)) return standingOrder(view);
    const who = cast.label(orderedBy);
    return order === null ? m.order_other_hold({ who }) : m.order_other_attack({ who, value: order });
  }
  const heard = lettersOf(view).findLast(
    ({ kind, from }) => kind === 'announce' && (isAcceptor(view.seat) || !far.includes(from)),
  );
  return heard === undefined ? '' : m.board_letter_from({ who: cast.label(heard.from), letter: letterWords(heard) });
}

export function standingOrder({ order }: PlayerView): string {
  if (order === undefined) return m.order_standing_none();
  return order === null ? m.order_standing_hold() : m.order_standing_attack({ value: order });
}

function heldUpNote(agenda: Agenda, { letter }: Focus): string {
  const { view, showsSteps } = agenda;
  if (!view.header.cunning || !showsSteps || view.ended || letter !== null) return '';
  if (expectsLetters(view)) return view.sent.length === 1 ? redArmyWords(view) : m.desk_red_holds();
  // Once a reply is in, an officer without a coach might take this line for advice to wait.
  return view.order !== undefined || (isUnanswered(view) && retryCountdown(agenda) !== null) ? m.desk_red_holds() : '';
}

/** The game time to which a waiting officer's desk counts down. Null if it shows no countdown. */
export function retryCountdown({ view, here, due, mayWrite, isTimedOut }: Agenda): number | null {
  const waits = due?.step === null && mayWrite && !isTimedOut && view.order === undefined && !view.ended;
  return waits && isBattle(view.header) ? retryAt(view, here.company) : null;
}
