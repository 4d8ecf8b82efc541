/** A version-1 lesson's questions and scripted moves, in the reader's language. */
import type { LetterMatch } from '../../../shared/engine/game/network.ts';
import { armyOf, isAcceptor, type Seat } from '../../../shared/engine/game/seats.ts';
import type { Ask } from '../../../shared/compat/lessons/format.ts';
import type { LetterKind } from '../../../shared/protocols/paxos/letters.ts';
import type { NotebookChange } from '../../../shared/protocols/paxos/play/commands.ts';
import type { Answered, CueAction } from '../../../shared/compat/lessons/script.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { seatLabel } from '../../ui/words/seats.ts';
import { listed } from '../../ui/words/text.ts';
import { kindWords } from '../../protocols/paxos/words/letters.ts';

export function askWords(ask: Ask): string {
  switch (ask) {
    case 'chosen':
      return m.class_ask_chosen();
    case 'open':
      return m.question_ask_is_open();
    case 'known':
      return m.class_ask_known();
    case 'you-know':
      return m.lesson_ask_you_know();
    case 'sure':
      return m.lesson_ask_sure();
  }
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
      // The letter is always addressed to this player, so the recipient is omitted.
      const { from, kind, n } = action.letter;
      const letter = letterOf({
        ...(from === undefined ? {} : { from }),
        ...(kind === undefined ? {} : { kind }),
        ...(n === undefined ? {} : { n }),
      });
      if (action.reply !== null) return m.lesson_do_answer({ letter, reply: kindWords(action.reply.kind) });
      const entry = entryWords(action.entry);
      return entry === '' ? m.lesson_do_ignore({ letter }) : m.lesson_do_note({ letter, entry });
    }
  }
}

function letterOf({ from, to, kind, n }: Omit<LetterMatch, 'nth'> | Answered): string {
  const number = n === undefined ? m.lesson_letter() : m.lesson_letter_number({ n });
  const letter =
    kind === undefined
      ? number
      : m.lesson_letter_kind({ kind: [kindWords(kind as LetterKind), n].filter(isSaid).join(' ') });
  if (from !== undefined && to !== undefined) {
    return m.lesson_letter_way({ letter, from: seatLabel(from), to: seatLabel(to) });
  }
  if (from !== undefined) return m.lesson_letter_from({ letter, from: seatLabel(from) });
  return to === undefined ? letter : m.lesson_letter_to({ letter, to: seatLabel(to) });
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

const isSaid = (part: string | number | undefined): boolean => part !== undefined;

function seatsWords(seats: readonly Seat[]): string {
  if (seats.length > 1 && seats.every(isAcceptor)) {
    return m.lesson_generals({ numbers: listed(seats.map(armyOf)) });
  }
  return listed(seats.map(seatLabel));
}
