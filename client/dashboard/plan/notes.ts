/** The instructor's notes for each step. The projector view never shows them. */
import type { OldKind as StepKind } from '../../../shared/compat/views.ts';
import type { Lecture, Notes } from '../../class/protocol-parts.ts';
import { m } from '../../i18n/generated/messages.js';

/** A briefing has the notes of its slides. */
export function notesFor(kind: Exclude<StepKind, 'brief'>, { notes }: Lecture): Notes {
  return {
    arrive: { goal: m.notes_arrive_goal, say: m.notes_arrive_say, tip: m.notes_arrive_tip },
    discuss: { goal: m.notes_discuss_goal, say: m.notes_discuss_say, tip: m.notes_discuss_tip },
    ticket: { goal: m.notes_ticket_goal, say: m.notes_ticket_say, tip: m.notes_ticket_tip },
    ask: { goal: m.notes_ask_goal, say: m.notes_ask_say, tip: m.notes_ask_tip },
    'look-back': { goal: m.notes_look_back_goal, say: m.notes_look_back_say, tip: m.notes_look_back_tip },
    ...notes,
  }[kind];
}
