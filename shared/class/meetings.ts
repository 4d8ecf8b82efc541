/**
 * The meetings of a class. `ClassState.students` holds only those who have come to the current meeting, so nothing
 * seats, asks or marks the others. They wait in `absent` with their identities until they open the class again.
 */
import type { Concept } from '../questions/concepts.ts';
import type { KeyedOwn } from './class-question.ts';
import { diagnosisOf } from './diagnosis.ts';
import type { Student } from './events.ts';
import { NO_WORK, workIn, type Work } from './evidence.ts';
import type { Grade } from './grade.ts';
import { hasLegacyGrades, sessionsIn } from './marking.ts';
import { marksOf, ticketMarks, type Marks } from './marks.ts';
import { newPlan, type StoredStep } from './plan.ts';
import type { ClassState } from './state.ts';
import { NO_WARM_UP } from './steps/warm-up.ts';
import { protocolField, type Named } from '../game/protocol-id.ts';

export type MarkPair = Pick<Marks, 'participation' | 'understanding' | 'incomplete'>;

export interface Meeting extends Named {
  /** When its first step was taken, in milliseconds since 1970. Null if none was. */
  readonly began: number | null;
  /** Only the students who were offered something to do. */
  readonly marks: Readonly<Record<Student, MarkPair>>;
  /**
   * `none`: nobody has answered an exit ticket, so the meeting gives no understanding marks. `open`: the class is at that
   * step. Missing if the meeting began under an earlier release, whose marks also count moves and votes.
   */
  readonly ticket?: 'none' | 'open' | 'closed';
}

/** The grades that an earlier release gave for the first meeting, by student. */
export type LegacyGrades = Readonly<Record<Student, Grade>>;

export interface Term {
  /** The meetings that have ended, with their marks as they stood then. */
  readonly ended: readonly Meeting[];
  readonly began: Meeting['began'];
  /** Null until they are stored: when that meeting ends, or before one of the class's games is deleted. */
  readonly legacyGrades: LegacyGrades | null;
  /** The first meeting that is graded by its exit ticket. Null while the class is still under an earlier release's rule. */
  readonly ticketsFrom: number | null;
  /** The number of questions in each meeting's ticket. The first answer fixes it, whatever happens to the plan. */
  readonly ticketSizes: Readonly<Record<number, number>>;
  /** The instructor's questions among those, fixed at the same moment. A meeting without any is missing. */
  readonly ticketQuestions: Readonly<Record<number, readonly KeyedOwn[]>>;
}

export const NO_TERM: Term = {
  ended: [],
  began: null,
  legacyGrades: null,
  ticketsFrom: null,
  ticketSizes: {},
  ticketQuestions: {},
};

/** Ends meeting `from` and begins the next. Does nothing if that meeting has already ended. */
export interface NextMeeting {
  readonly type: 'next-meeting';
  readonly from: number;
}

/** The server issues these itself, and each is logged as it is. */
export type TermRecord =
  /** These students had the class open before the meeting began, but are no longer there. */
  | { readonly type: 'went-home'; readonly students: readonly Student[] }
  | { readonly type: 'legacy-graded'; readonly grades: LegacyGrades }
  /** `passphrase` is a hash. */
  | { readonly type: 'passphrase-set'; readonly passphrase: string }
  /** The instructor opened the class. This counts as use, so it postpones the class's deletion. */
  | { readonly type: 'visited' };

export type MeetingEvent =
  | TermRecord
  | { readonly type: 'tickets-graded'; readonly from: number }
  | { readonly type: 'ticket-begun'; readonly size: number; readonly questions?: readonly KeyedOwn[] }
  /** The next meeting begins with nobody present, and with `steps` as its plan. */
  | {
      readonly type: 'meeting-ended';
      readonly meeting: number;
      readonly marks: Meeting['marks'];
      readonly steps: readonly StoredStep[];
    };

/** A meeting keeps the rule under which it began, so an older class changes rules with the first one that hasn't. */
export function adoptTickets(state: ClassState, from = state.meeting): readonly MeetingEvent[] {
  const { term, meeting, portfolio } = state;
  if (term.ticketsFrom !== null) return [];
  const scope = { meeting };
  const hasGames = hasLegacyGrades(state, scope) || sessionsIn(state, scope).length > 0;
  const hasBegun = term.began !== null || hasGames || workIn(portfolio, scope).size > 0;
  return from === meeting && hasBegun ? [] : [{ type: 'tickets-graded', from }];
}

export function isGradedByTicket({ term: { ticketsFrom } }: ClassState, meeting: number): boolean {
  return ticketsFrom !== null && meeting >= ticketsFrom;
}

/** One student's marks in a meeting, under that meeting's rule. */
export function meetingMarks(state: ClassState, meeting: number, work: Work = NO_WORK): Marks {
  return isGradedByTicket(state, meeting) ? ticketMarks(work, state.term.ticketSizes[meeting] ?? 0) : marksOf(work);
}

export function endMeeting(state: ClassState, steps: readonly StoredStep[]): MeetingEvent {
  return { type: 'meeting-ended', meeting: state.meeting, marks: currentMarks(state), steps };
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
    case 'visited':
      return state;
    case 'tickets-graded':
      return { ...state, term: { ...term, ticketsFrom: event.from } };
    case 'ticket-begun': {
      const { size, questions } = event;
      const ticketSizes = { ...term.ticketSizes, [state.meeting]: size };
      const ticketQuestions = { ...term.ticketQuestions, ...(questions && { [state.meeting]: questions }) };
      return { ...state, term: { ...term, ticketSizes, ticketQuestions } };
    }
    case 'meeting-ended': {
      const round = state.round + 1;
      // State that belongs to a single meeting is reset here.
      return {
        ...withAbsent(state, [...state.students.keys()]),
        meeting: event.meeting + 1,
        term: {
          ...term,
          ended: [...term.ended, { ...protocolField(state.settings.room), began: term.began, marks: event.marks }],
          began: null,
        },
        rooms: [],
        asks: [],
        warmUp: NO_WARM_UP,
        round,
        plan: newPlan(event.steps, round, state.plan.steps),
      };
    }
  }
}

/** Every student of the class, present or absent, with the hash of their token. */
export function everyStudent({ students, absent }: ClassState): ReadonlyMap<Student, string> {
  return new Map([...absent, ...[...students].map(([student, { token }]) => [student, token] as const)]);
}

export function isStudent({ students, absent }: ClassState, who: string): boolean {
  return students.has(who) || absent.has(who);
}

/** The ended meetings and the current one, in order. */
export function meetingsOf(state: ClassState): readonly Meeting[] {
  const { term, plan } = state;
  return [...term.ended, { began: term.began, marks: currentMarks(state) }].map((meeting, i): Meeting => {
    if (!isGradedByTicket(state, i + 1)) return meeting;
    if (term.ticketSizes[i + 1] === undefined) return { ...meeting, ticket: 'none' };
    const isOpen = i + 1 === state.meeting && plan.steps[plan.at]?.kind === 'ticket';
    return { ...meeting, ticket: isOpen ? 'open' : 'closed' };
  });
}

/** The concepts of the previous meeting's diagnosis that at least a quarter of the students missed. */
export function conceptsToRevisit({ portfolio, meeting }: ClassState): readonly Concept[] {
  return diagnosisOf(workIn(portfolio, { meeting: meeting - 1 }))
    .filter(({ missedBy, students }) => missedBy.length >= students / 4)
    .map(({ concept }) => concept);
}

function currentMarks(state: ClassState): Meeting['marks'] {
  const { portfolio, meeting } = state;
  return Object.fromEntries(
    [...workIn(portfolio, { meeting })].map(([student, work]) => {
      const { participation, understanding, incomplete } = meetingMarks(state, meeting, work);
      return [student, { participation, understanding, ...(incomplete && { incomplete }) }];
    }),
  );
}

function withAbsent(state: ClassState, who: readonly Student[]): ClassState {
  const gone = new Set(who);
  const students = new Map([...state.students].filter(([student]) => !gone.has(student)));
  return { ...state, students, absent: new Map([...everyStudent(state)].filter(([one]) => !students.has(one))) };
}
