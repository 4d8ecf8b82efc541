/** A meeting on Multi-Paxos, for a class that knows Paxos. It follows section 3 of Paxos Made Simple. */
import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import type { OwnQuestion } from '#shared/class/base/questions.ts';
import type { Concept } from '#shared/protocols/paxos/questions/concepts.ts';
import type { TeachingNotes, MeetingTheme } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { MULTI_PAXOS_NIGHT } from '../march/cast.ts';

export const MULTI_PAXOS: MeetingTheme = {
  opening: m.multi_opening,
  notes: { end: { goal: m.multi_end_goal, say: m.multi_end_say, tip: m.notes_end_tip } },
  takeaways: [m.multi_remember_log, m.multi_remember_prepare, m.multi_remember_leader],
};

export const beginsAtLongLetter = (step: MeetingStep): boolean =>
  'firstNight' in step && step.firstNight === MULTI_PAXOS_NIGHT;

export function longLetterNotes(step: MeetingStep): TeachingNotes | undefined {
  if (!beginsAtLongLetter(step)) return undefined;
  return { goal: m.notes_long_goal, say: m.notes_long_say, tip: m.notes_long_tip };
}

export function multiPaxosSteps(): readonly MeetingStep[] {
  return [
    { kind: 'arrive', minutes: 3 },
    {
      kind: 'slides',
      minutes: 5,
      title: m.multi_log_title(),
      notes: m.multi_log_notes(),
      slides: [m.multi_log_recap(), m.multi_log_slide()],
    },
    { kind: 'missions', minutes: 11, firstNight: MULTI_PAXOS_NIGHT, clock: 'relaxed' },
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
    { kind: 'ticket', minutes: 6, concepts: [], questions: ticketQuestions() },
    { kind: 'end', minutes: 3 },
  ];
}

/** `options` has one option per line. */
function question(text: string, options: string, answer: number, explanation: string, concept?: Concept): OwnQuestion {
  return { text, options: options.split('\n'), answer, explanation, ...(concept && { concept }) };
}

function ticketQuestions(): readonly OwnQuestion[] {
  return [
    question(m.multi_ticket_order(), m.multi_ticket_order_options(), 1, m.multi_ticket_order_why()),
    question(m.multi_ticket_ahead(), m.multi_ticket_ahead_options(), 3, m.multi_ticket_ahead_why(), 'promising'),
    question(m.multi_ticket_trips(), m.multi_ticket_trips_options(), 0, m.multi_ticket_trips_why()),
    question(m.multi_ticket_stale(), m.multi_ticket_stale_options(), 2, m.multi_ticket_stale_why(), 'accepting'),
    question(m.multi_ticket_gap(), m.multi_ticket_gap_options(), 1, m.multi_ticket_gap_why(), 'choosing'),
    question(m.multi_ticket_rivals(), m.multi_ticket_rivals_options(), 3, m.multi_ticket_rivals_why(), 'progress'),
  ];
}

/** One change of leader, step by step. Each question can be read on its own. */
export function multiPaxosHomework(): readonly OwnQuestion[] {
  return [
    question(m.multi_homework_cause(), m.multi_homework_cause_options(), 2, m.multi_homework_cause_why()),
    question(m.multi_homework_range(), m.multi_homework_range_options(), 3, m.multi_homework_range_why(), 'promising'),
    question(
      m.multi_homework_report(),
      m.multi_homework_report_options(),
      0,
      m.multi_homework_report_why(),
      'reporting',
    ),
    question(m.multi_homework_adopt(), m.multi_homework_adopt_options(), 1, m.multi_homework_adopt_why(), 'choosing'),
    question(m.multi_homework_free(), m.multi_homework_free_options(), 2, m.multi_homework_free_why(), 'majorities'),
    question(m.multi_homework_late(), m.multi_homework_late_options(), 0, m.multi_homework_late_why(), 'choosing'),
    question(m.multi_homework_next(), m.multi_homework_next_options(), 3, m.multi_homework_next_why()),
    question(
      m.multi_homework_outbid(),
      m.multi_homework_outbid_options(),
      1,
      m.multi_homework_outbid_why(),
      'progress',
    ),
  ];
}
