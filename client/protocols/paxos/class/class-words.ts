import type { NotebookChange, PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { replyFits, toReply } from '#shared/protocols/paxos/answer.ts';
import { m } from '#messages';
import { seatLabel } from '#client/ui/words/seats.ts';
import { ballotLabel, letterWords, pairLabel } from '../words/letters.ts';
import { isProposer } from '#shared/engine/game/seats.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import type { ClassWords } from '#client/class/base/protocol-parts.ts';

const classWords: ClassWords = {
  task: m.wall_task,
  role: (seat) => (isProposer(seat) ? m.class_waiting_officer() : m.class_waiting_general()),
  job: (seat) => (isProposer(seat) ? m.class_now_officer() : m.class_now_general()),
  move: ({ seat, command, letter }) =>
    moveWords(seatLabel(seat), command as PlayerCommand, letter as Letter | undefined),
};

export default classWords;

function moveWords(who: string, command: PlayerCommand, letter: Letter | undefined): string {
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
      if (letter === undefined || reply === null || !replyFits(reply, letter)) {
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
