/**
 * The meetings of a class. `ClassState.students` holds only those who have come to the current meeting, so nothing
 * seats, asks or marks the others. They wait in `absent` with their identities until they open the class again.
 */
import { protocolField } from '../../engine/game/protocol-id.ts';
import { withEntry } from '../collections.ts';
import type { MeetingEvent, PlanEvent } from '../model/events.ts';
import type { Student } from '../model/people.ts';
import { gamesAt, newPlan, stepId, type Plan } from '../model/plan.ts';
import { NO_WARM_UP, type ClassState } from '../model/state.ts';
import { everyStudent } from './students.ts';
import { sittingOf, sittingsIn } from './sittings.ts';
import { talliesIn } from './discussion.ts';
import { withNumber } from './meeting-list.ts';
import { withSolutions } from './puzzle-work.ts';
import { withMissed, withoutOffers } from './turnout.ts';

export function isGradedByTicket({ term: { ticketsFrom } }: ClassState, meeting: number): boolean {
  return ticketsFrom !== null && meeting >= ticketsFrom;
}

export function evolveMeetings(state: ClassState, event: MeetingEvent): ClassState {
  const { term } = state;
  switch (event.type) {
    case 'went-home':
      return withAbsent(state, event.students);
    case 'legacy-graded':
      return { ...state, term: { ...term, legacyGrades: term.legacyGrades ?? event.grades } };
    case 'passphrase-set':
      return { ...state, passphrase: event.passphrase };
    case 'colleague-set': {
      const byId = new Map([...(state.team ?? []), event.colleague].map((one) => [one.id, one]));
      return { ...state, team: [...byId.values()] };
    }
    case 'visited':
      return state;
    case 'tickets-graded':
      return { ...state, term: { ...term, ticketsFrom: event.from } };
    case 'counting-begun':
      return { ...state, term: { ...term, counted: { ...term.counted, [state.meeting]: {} } } };
    case 'scheme-set': {
      const schemes = { ...term.schemes, [sittingOf(state).meeting]: event.scheme ? { scheme: event.scheme } : {} };
      return { ...state, term: { ...term, schemes } };
    }
    case 'activity-closed': {
      const who = new Set([...(state.closed?.get(event.activity) ?? []), ...event.who]);
      return { ...state, closed: new Map(state.closed).set(event.activity, [...who]) };
    }
    case 'activity-counted': {
      const { meeting, activity, on } = event;
      const counted = { ...term.counted, [meeting]: { ...term.counted?.[meeting], [activity]: on } };
      const portfolio = on ? state.portfolio : withoutOffers(state.portfolio, event);
      const marking = { ...state.marking, changes: state.marking.changes + 1 };
      return { ...state, portfolio, marking, term: { ...term, counted } };
    }
    case 'ticket-begun': {
      const { size, concepts, questions } = event;
      const ticketSizes = { ...term.ticketSizes, [state.meeting]: size };
      const ticketQuestions = { ...term.ticketQuestions, ...(questions && { [state.meeting]: questions }) };
      const focus = concepts && { ticketConcepts: { ...term.ticketConcepts, [state.meeting]: concepts } };
      return { ...state, term: { ...term, ticketSizes, ticketQuestions, ...focus } };
    }
    case 'meeting-ended': {
      const round = state.round + 1;
      const numbered = withNumber(state, event.prepared, event.next?.meeting ?? event.meeting + 1);
      // State that belongs to a single meeting is reset here.
      return {
        ...withAbsent(numbered, [...state.students.keys()]),
        meeting: event.meeting + 1,
        ...(event.next && { sittings: [...sittingsIn(state), event.next] }),
        plans: withEntry(state.plans, sittingOf(state).meeting, state.plan.steps),
        portfolio: withSolutions({ ...state, portfolio: withMissed(state) }),
        tallies: talliesIn(state),
        term: {
          ...term,
          ended: [
            ...term.ended,
            {
              ...protocolField(state.settings.room),
              began: term.began,
              marks: event.marks,
              ...(event.unmarked && { unmarked: event.unmarked }),
            },
          ],
          began: null,
        },
        rooms: [],
        ...(state.battles && { battles: undefined }),
        ...(state.turnout && { turnout: undefined }),
        ...(state.closed && { closed: undefined }),
        warmUp: NO_WARM_UP,
        ...(state.namedWarmUps && { namedWarmUps: new Map() }),
        round,
        plan: newPlan(event.steps, round, state.plan.steps),
      };
    }
  }
}

function withAbsent(state: ClassState, who: readonly Student[]): ClassState {
  const gone = new Set(who);
  const students = new Map([...state.students].filter(([student]) => !gone.has(student)));
  return { ...state, students, absent: new Map([...everyStudent(state)].filter(([one]) => !students.has(one))) };
}

export function evolvePlan({ plan, round, students }: ClassState, event: PlanEvent): Plan {
  switch (event.type) {
    case 'planned': {
      const { steps, step: at = plan.at, slide = plan.slide, idle } = event;
      const { startedAs: before, ...next } = { ...plan, steps, at, slide, ...(idle && { idle }) };
      const isSameStep = steps[gamesAt(next)]?.kind === plan.steps[gamesAt(plan)]?.kind;
      const startedAs = event.startedAs ?? (isSameStep ? before : undefined);
      return startedAs ? { ...next, startedAs } : next;
    }
    case 'stepped': {
      if (event.afresh) return newPlan(plan.steps, round, plan.previous);
      const { step: at, slide = 0, at: since, campaign, roads, preview, idle, paused } = event;
      // An instructor who looks through the plan alone finishes nothing.
      const left = at > plan.at && students.size > 0 ? [stepId(plan)] : [];
      const keepsGames = paused !== undefined || plan.paused === stepId(plan, at);
      const startedAs = keepsGames ? plan.startedAs : event.startedAs;
      return {
        ...newPlan(plan.steps, round, plan.previous),
        ...(keepsGames && plan.nightsHeld === true && { nightsHeld: true }),
        ...{ at, slide, since, finished: [...new Set([...plan.finished, ...left])] },
        ...(campaign && { campaign }),
        ...(roads !== undefined && { roads }),
        ...(preview && { preview }),
        ...(startedAs && { startedAs }),
        ...(idle && { idle }),
        ...(paused !== undefined && { paused }),
      };
    }
    case 'slide-shown':
      return { ...plan, slide: event.slide, beat: event.beat ?? 0, held: null };
    case 'nights-held':
      return { ...plan, nightsHeld: event.on };
    case 'recess-set':
      return { ...plan, recess: event.on };
    case 'wall-held':
      return { ...plan, held: event.scene };
  }
}
