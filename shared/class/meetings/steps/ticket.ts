/** The exit ticket, and the wrap-up during which it can be finished. `ticket/ticket-quiz.ts` poses and marks its questions. */
import * as v from 'valibot';
import { allConcepts } from '#shared/learning/questions/concepts.ts';
import type { StepBase, TicketStep } from '../agenda/agenda.ts';
import { QUESTION_LIMITS } from '../../base/questions.ts';
import { closeTicket, hasSeenTicket, decideTicket } from '../ticket/ticket-quiz.ts';
import { ownQuestionSchema, stepSchema, type ActivityRules, type StepRules } from './step-rules.ts';
import { refuse, done } from '../../base/decision.ts';
import type { MeetingsPart } from '../types.ts';
import type { TicketDeclaration } from './types.ts';

export const ticketPart: MeetingsPart<TicketDeclaration> = {
  state: {},
  commands: {
    'release-keys'({ ticketKeys }, { meeting }) {
      const keys = ticketKeys?.[meeting];
      if (keys === undefined) return refuse('not-offered');
      return keys === 'released' ? done() : done({ type: 'keys-released', meeting });
    },
  },
  studentCommands: { pose: decideTicket, skip: decideTicket, pick: decideTicket },
  events: {
    'ticket-begun'({ term, meeting }, { size, concepts, questions }) {
      const ticketSizes = { ...term.ticketSizes, [meeting]: size };
      const ticketQuestions = { ...term.ticketQuestions, ...(questions && { [meeting]: questions }) };
      const focus = concepts && { ticketConcepts: { ...term.ticketConcepts, [meeting]: concepts } };
      return { term: { ...term, ticketSizes, ticketQuestions, ...focus } };
    },
    'keys-sealed': ({ ticketKeys }, { meeting }) => ({ ticketKeys: { ...ticketKeys, [meeting]: 'sealed' } }),
    'keys-released': ({ ticketKeys }, { meeting }) => ({ ticketKeys: { ...ticketKeys, [meeting]: 'released' } }),
  },
};

const answering: ActivityRules = {
  kind: 'ticket',
  open: ({ plan }) => ({ activity: 'ticket', since: plan.since }),
  expected: ({ students }) => [...students.keys()],
  isBegun: (outline, state) => [...state.students.keys()].some((student) => hasSeenTicket(outline, state, student)),
  close: closeTicket,
  answeredBy: ({ type }) => (type === 'pick' ? ['ticket'] : []),
  describe: () => ({ kind: 'ticket' }),
};

export const ticketStepRules: StepRules<TicketStep> = {
  schema: (protocols) =>
    stepSchema('ticket', {
      concepts: v.exactOptional(
        v.pipe(v.array(v.picklist(allConcepts(protocols))), v.maxLength(allConcepts(protocols).length)),
      ),
      questions: v.exactOptional(v.pipe(v.array(ownQuestionSchema(protocols)), v.maxLength(QUESTION_LIMITS.inTicket))),
    }),
  activity: answering,
  // Don't repeat the questions, whose answers the students have seen, or the concepts, which were specific to that meeting.
  repeat: ({ questions: _asked, concepts: _covered, ...step }) => step,
};

export const endStepRules: StepRules<StepBase<'end'>> = {
  schema: () => stepSchema('end', {}),
  // The wrap-up's first slide lets students finish the ticket. The second shows the key points.
  slides: () => 2,
  // The ticket was closed when the class left it, but the instructor can still say whether it counts.
  activity: {
    ...answering,
    open: ({ meeting, term }) => (meeting in term.ticketSizes ? { activity: 'ticket', since: null } : null),
    close: () => [],
  },
};
