/** Words for the attempts behind a mark. */
import type { MoveSource } from '../../shared/class/evidence.ts';
import type { AttemptOutcome, MarkKind } from '../../shared/class/marks.ts';
import type { NotebookChange } from '../../shared/paxos/play/commands.ts';
import { fits, toReply } from '../../shared/paxos/answer.ts';
import { m } from '../i18n/generated/messages.js';
import { seatLabel } from './judge.ts';
import { ballotLabel, letterWords, pairLabel } from '../paxos/words/letters.ts';

export function markWords(kind: MarkKind): string {
  return kind === 'understanding' ? m.marks_understanding() : m.grades_part();
}

export function outcomeWords(outcome: AttemptOutcome): string {
  return {
    right: m.marks_outcome_right,
    wrong: m.marks_outcome_wrong,
    helped: m.marks_outcome_helped,
    unanswered: m.marks_outcome_unanswered,
  }[outcome]();
}

/** Describes a move from its evidence alone, because its game may have been deleted. */
export function moveWords({ seat, command, letter }: MoveSource): string {
  const who = seatLabel(seat);
  switch (command.type) {
    case 'prepare':
      return m.marks_move_sent({ who, letter: m.letter_prepare(command) });
    case 'accept':
      return m.marks_move_sent({ who, letter: m.letter_accept(command) });
    case 'announce':
      return m.marks_move_sent({ who, letter: m.letter_announce(command) });
    case 'claim':
      return m.marks_move_claimed({ who, n: command.n, value: command.value });
    case 'order':
      return m.marks_move_ordered({ who, value: command.value ?? '' });
    case 'write':
      return m.marks_move_wrote({ who, entry: entryWords(command.entry) });
    case 'answer': {
      const { reply, entry } = command;
      if (letter === undefined || reply === null || !fits(reply, letter)) {
        return m.marks_move_wrote({ who, entry: entryWords(entry) });
      }
      const said = { who, letter: letterWords(letter), reply: letterWords(toReply(reply, letter, '')) };
      return m.marks_move_answered({ ...said, entry: entryWords(entry) });
    }
  }
}

function entryWords({ promised = 0, accepted = null }: NotebookChange): string {
  const parts = [
    ...(promised === 0 ? [] : [m.marks_entry_promised({ n: ballotLabel(promised) })]),
    ...(accepted === null ? [] : [m.marks_entry_accepted({ pair: pairLabel(accepted) })]),
  ];
  return parts.length === 0 ? m.marks_entry_none() : parts.join(m.list_comma());
}
