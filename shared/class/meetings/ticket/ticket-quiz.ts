/** The exit ticket as a quiz: who may answer it now, and what its first answer and its end put in the log. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import { generatorField } from '#shared/learning/questions/question.ts';
import { closeActivity, offerActivity } from '../participation/counting.ts';
import type { Evidence } from '../../evidence/evidence.ts';
import type { Student } from '../../base/people.ts';
import { TICKET_GRACE_MS } from '../agenda/agenda.ts';
import { isFirstMeetingOn } from '../meeting-list.ts';
import { isGradedByTicket, sittingOf, timeSince, sittingScheme } from '../sittings.ts';
import { conceptBlueprint, coveringBlueprint } from '../../evidence/blueprint.ts';
import { ticketContents } from './ticket-contents.ts';
import { currentTraits } from '../agenda/step-traits.ts';
import { posedIn, generatedIn, evidenceOf, answersTo, decideQuiz, type Quiz } from '../../evidence/quiz.ts';
import type { MeetingsState, MeetingsDecision, MeetingsEvent } from '../types.ts';
import type { QuizCommand } from '../../base/questions.ts';
import type { StudentContext } from '../../base/part.ts';
import { memo } from '../../base/collections.ts';
import { done } from '../../base/decision.ts';

/** The questions that the current step offers this student. */
export function quizAtStep(outline: Outline, state: MeetingsState, student: Student, now: number): Quiz | null {
  const traits = currentTraits(state.agenda);
  if (traits.ticket === 'open') return ticketOf(outline, state, student);
  const isExtraTime =
    traits.ticket === 'finishing' &&
    state.agenda.slide === 0 &&
    timeSince(state, state.agenda.since ?? 0, now) < TICKET_GRACE_MS;
  if (!isExtraTime || !isGradedByTicket(state, state.sitting)) return null;
  const ticket = ticketOf(outline, state, student);
  return isFinishing(outline, state, ticket) ? ticket : null;
}

/** Whether the student has questions left in a ticket they were shown. The first scheme drops a short one they haven't begun. */
export function isFinishing(outline: Outline, state: MeetingsState, ticket: Quiz): boolean {
  const counted = state.term.counted?.[state.sitting];
  const { length } = answersTo(state, ticket);
  const hasBegun = length > 0 || 'scheme' in sittingScheme(state);
  const isOn = counted === undefined ? ticketContents(outline, state).fixed : (counted.ticket ?? hasBegun);
  return isOn && posedIn(state, ticket).length > 0 && length < ticket.size;
}

export function hasSeenTicket(outline: Outline, state: MeetingsState, student: Student): boolean {
  return posedIn(state, ticketOf(outline, state, student)).length > 0;
}

/** Decides a student's command as any quiz does. The ticket's first answer also earns participation, fixes it and seals its keys. */
export function decideTicket(state: MeetingsState, command: QuizCommand, from: StudentContext): MeetingsDecision {
  const { protocols, protocol, holder, now } = from;
  const ticket = quizAtStep(protocol.outline, state, holder, now);
  const decision = decideQuiz(protocols, state, ticket, command);
  if (ticket === null || !decision.ok) return decision;
  const { events } = decision;
  // An own question fixes the ticket too: the student may have only skipped so far, or answered under a release that didn't fix tickets.
  if (events.some((event) => event.type === 'posed' && 'own' in event))
    return done(...events, ...fixing(state, ticket));
  if (!events.some(({ type }) => type === 'observed')) return decision;
  const took = { type: 'participated', scope: ticket.scope, who: [holder], activity: 'ticket', done: true } as const;
  const isFirst = answersTo(state, ticket).length === 0;
  return done(...events, ...(isFirst ? [took] : []), ...fixing(state, ticket), ...sealing(state, ticket));
}

function sealing(state: MeetingsState, { own }: Quiz): readonly MeetingsEvent[] {
  const { meeting } = sittingOf(state);
  const isNew = own.length > 0 && state.ticketKeys?.[meeting] === undefined;
  return isNew ? [{ type: 'keys-sealed', meeting }] : [];
}

function fixing({ term, sitting }: MeetingsState, { size, own, concepts, isFocused }: Quiz): readonly MeetingsEvent[] {
  if (term.ticketSizes[sitting] !== undefined) return [];
  return [{ type: 'ticket-begun', size, ...(isFocused && { concepts }), ...(own.length > 0 && { questions: own }) }];
}

export function closeTicket(outline: Outline, state: MeetingsState, now: number): readonly MeetingsEvent[] {
  const who = [...state.present.keys()];
  const anybodyTookPart = who.some((student) => answersTo(state, ticketOf(outline, state, student)).length > 0);
  const current = { activity: 'ticket', since: state.agenda.since } as const;
  return closeActivity(state, current, now, { who, anybodyTookPart }, recordTicketOffer(outline, state, who));
}

/** In a ticket that counts, a student who answered nothing has missed the first question that they were shown. */
export function recordTicketOffer(
  outline: Outline,
  state: MeetingsState,
  who: readonly Student[],
): readonly MeetingsEvent[] {
  const tickets = who.map((student) => ticketOf(outline, state, student));
  const isAnswered = tickets.some((quiz) => answersTo(state, quiz).length > 0);
  const scope = { meeting: state.sitting };
  const unanswered = tickets.flatMap((quiz): MeetingsEvent[] => {
    if (answersTo(state, quiz).length > 0) return [];
    const evidence = generatedIn(posedIn(state, quiz).slice(0, 1))
      .filter(({ seed }) => evidenceOf(state, quiz, seed) === undefined)
      .map(({ concept, seed }): Evidence => {
        return {
          concept,
          right: false,
          helped: false,
          ticket: true,
          source: { kind: 'question', topic: concept, seed, option: null },
        };
      });
    return evidence.length === 0 ? [] : [{ type: 'observed', scope, who: quiz.who, evidence }];
  });
  const fixed = isAnswered ? [] : tickets.slice(0, 1).flatMap((quiz) => fixing(state, quiz));
  return [...fixed, ...unanswered, ...offerActivity(state, 'ticket', who)];
}

const BLANK_TICKETS = memo<Quiz>();

export function ticketOf(outline: Outline, state: MeetingsState, student: Student): Quiz {
  return { ...BLANK_TICKETS([state, outline], () => blankTicket(outline, state)), who: student, student };
}

/** What everybody's ticket has in common. */
function blankTicket(outline: Outline, state: MeetingsState): Quiz {
  const { sitting } = state;
  const { size, own, concepts: named } = ticketContents(outline, state);
  const isFocused = named.length > 0;
  const [concepts, spread] = isFocused ? [named, coveringBlueprint] : [conceptsOf(outline), conceptBlueprint];
  return {
    purpose: 'ticket',
    scope: { meeting: sitting },
    who: '',
    student: '',
    sitting,
    ...sittingScheme(state),
    concepts,
    ...generatorField(state.agenda.generator),
    isIntroductory: () => isFirstMeetingOn(state, outline.id, sittingOf(state).meeting),
    isFocused,
    size,
    own,
    blueprint: isGradedByTicket(state, sitting)
      ? (protocols) => spread(protocols, concepts, size - own.length, sittingOf(state).meeting - 1)
      : null,
  };
}
