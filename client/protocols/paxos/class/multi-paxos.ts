/** A meeting on Multi-Paxos, for a class that knows Paxos. It follows section 3 of Paxos Made Simple. */
import type { Step } from '../../../../shared/class/model/plan.ts';
import type { Notes } from '../../../class/model/protocol-parts.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { LONG_LETTER } from '../march/cast.ts';

export function longLetterNotes(step: Step): Notes | undefined {
  if (!('firstNight' in step) || step.firstNight !== LONG_LETTER) return undefined;
  return { goal: m.notes_long_goal, say: m.notes_long_say, tip: m.notes_long_tip };
}

export function multiPaxosSteps(): readonly Step[] {
  return [
    { kind: 'arrive', minutes: 3 },
    {
      kind: 'slides',
      minutes: 5,
      title: m.multi_log_title(),
      notes: m.multi_log_notes(),
      slides: [m.multi_log_recap(), m.multi_log_slide()],
    },
    { kind: 'missions', minutes: 11, firstNight: LONG_LETTER, clock: 'relaxed' },
    {
      kind: 'vote',
      minutes: 8,
      title: m.multi_skip_title(),
      notes: m.multi_skip_notes(),
      question: {
        text: m.multi_skip(),
        options: [m.multi_skip_inherit(), m.multi_skip_one(), m.multi_skip_right(), m.multi_skip_wait()],
        answer: 2,
        explanation: m.multi_skip_why(),
        concept: 'promising',
      },
    },
    {
      kind: 'vote',
      minutes: 8,
      title: m.multi_fill_title(),
      notes: m.multi_fill_notes(),
      question: {
        text: m.multi_fill(),
        options: [m.multi_fill_free(), m.multi_fill_right(), m.multi_fill_oldest(), m.multi_fill_gap()],
        answer: 1,
        explanation: m.multi_fill_why(),
        concept: 'choosing',
      },
    },
    {
      kind: 'slides',
      minutes: 6,
      title: m.multi_leader_title(),
      notes: m.multi_leader_notes(),
      slides: [m.multi_leader_slide(), m.multi_leader_real()],
    },
    { kind: 'ticket', minutes: 6 },
    { kind: 'end', minutes: 3 },
  ];
}
