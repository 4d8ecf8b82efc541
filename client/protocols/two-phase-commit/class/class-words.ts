import type { PlayerCommand } from '#shared/protocols/two-phase-commit/events.ts';
import { OFFICER } from '#shared/protocols/two-phase-commit/outline.ts';
import type { ClassWords } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { cast } from '../cast.ts';
import { kindWords, stateWords } from '../words.ts';

const classWords: ClassWords = {
  task: m.tpc_wall_task,
  role: (seat) => (seat === OFFICER ? m.tpc_class_waiting_officer() : m.tpc_class_waiting_general()),
  job: (seat) => (seat === OFFICER ? m.tpc_class_now_officer() : m.tpc_class_now_general()),
  move({ seat, command, letter }) {
    const move = command as PlayerCommand;
    const who = cast.label(seat);
    if (move.type === 'send') return m.marks_move_sent({ who, letter: kindWords(move.kind) });
    const entry = move.entry.state === undefined ? m.marks_entry_none() : stateWords(move.entry.state);
    if (move.type === 'write' || move.reply === null || letter === undefined) return m.tpc_marks_wrote({ who, entry });
    return m.marks_move_answered({ who, letter: kindWords(letter.kind), reply: kindWords(move.reply.kind), entry });
  },
};

export default classWords;
