import { armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { FixedQuestionKind } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import type { OldAnswer } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
import type { LetterKind } from '#shared/protocols/paxos/letters.ts';
import type { NotebookChange } from '#shared/protocols/paxos/play/commands.ts';
import type { AnswerTarget, CueAction } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { m } from '#messages';
import { seatLabel } from '#client/ui/words/seats.ts';
import { capitalised, listed } from '#client/ui/words/text.ts';
import { kindWords } from '../../words/letters.ts';

const QUESTIONS = {
  chosen: m.class_ask_chosen,
  open: m.question_ask_is_open,
  known: m.class_ask_known,
  'you-know': m.lesson_ask_you_know,
  sure: m.lesson_ask_sure,
};

export const askWords = (ask: FixedQuestionKind): string => QUESTIONS[ask]();

export function scriptAnswerWords(answer: OldAnswer): string {
  if (answer === null) return m.question_unknown();
  if (typeof answer === 'boolean') return answer ? m.class_yes() : m.class_no();
  return answer.length === 0 ? m.class_nobody() : answer.map(seatLabel).join(m.list_comma());
}

/** `key` is the right answer. For the question of who knows the time, it says whether this player knows. */
export function answerFeedbackWords(
  { ask, right }: { ask: FixedQuestionKind; right: boolean },
  key: OldAnswer,
): string {
  if (right) return m.question_right();
  if (ask === 'known') return key === true ? m.lesson_ask_add_yourself() : m.lesson_ask_omit_yourself();
  return m.question_wrong({ answer: capitalised(scriptAnswerWords(key)) });
}

export function cueActionWords(action: CueAction): string {
  switch (action.type) {
    case 'prepare':
      return m.lesson_do_prepare({ n: action.n, to: seatsWords(action.to) });
    case 'accept':
      return m.lesson_do_accept({ n: action.n, value: action.value, to: seatsWords(action.to) });
    case 'announce':
      return m.lesson_do_announce({ value: action.value, to: seatsWords(action.to) });
    case 'claim':
      return m.lesson_do_claim({ n: action.n, value: action.value });
    case 'order':
      return action.value === null ? m.officer_advice_hold() : m.officer_advice_order({ time: action.value });
    case 'write':
      return m.lesson_do_write({ entry: entryWords(action.entry) });
    case 'answer': {
      const letter = letterOf(action.letter);
      if (action.reply !== null) return m.lesson_do_answer({ letter, reply: kindWords(action.reply.kind) });
      const entry = entryWords(action.entry);
      return entry === '' ? m.lesson_do_ignore({ letter }) : m.lesson_do_note({ letter, entry });
    }
  }
}

/** The letter is always addressed to this player, so the recipient is omitted. */
function letterOf({ from, kind, n }: AnswerTarget): string {
  const number = n === undefined ? m.lesson_letter() : m.lesson_letter_number({ n });
  const letter =
    kind === undefined
      ? number
      : m.lesson_letter_kind({ kind: [kindWords(kind as LetterKind), n ?? []].flat().join(' ') });
  return from === undefined ? letter : m.lesson_letter_from({ letter, from: seatLabel(from) });
}

function entryWords({ promised, accepted }: NotebookChange): string {
  const parts = [
    ...(promised === undefined ? [] : [m.lesson_entry_promised({ n: promised })]),
    ...(accepted === undefined
      ? []
      : [
          accepted === null
            ? m.lesson_entry_strike()
            : m.lesson_entry_accepted({ n: accepted.n, value: accepted.value }),
        ]),
  ];
  return parts.join(m.list_comma());
}

function seatsWords(seats: readonly Seat[]): string {
  if (seats.length > 1 && seats.every(isAcceptor)) {
    return m.lesson_generals({ numbers: listed(seats.map(armyOf)) });
  }
  return listed(seats.map(seatLabel));
}
