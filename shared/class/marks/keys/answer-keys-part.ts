/** The keys of an instructor's questions: releasing an exit ticket's, and correcting one, which marks everybody's answers again. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import { withEntry } from '../../base/collections.ts';
import { meetingMarks } from '../scope-marks.ts';
import type { ClassPart } from '../../base/part.ts';
import type { ClassState, CommandOf, EventOf } from '../../base/class.ts';
import { done, eventsOf, refuse, type ClassDecision } from '../../base/decision.ts';
import { scopeKey, workIn, type Correction } from '../../evidence/evidence.ts';
import type { ColumnId } from '../../evidence/mark-pair.ts';
import type { Student } from '../../base/people.ts';
import type { StoredStep } from '../../meetings/agenda/agenda.ts';
import { rightOptions, type KeyedOwn, type OwnQuestion } from '../../base/questions.ts';
import type { Authorship } from '../../people/team.ts';
import { correctedOptions, ownQuestionsIn, withCurrentKeys } from './answer-keys.ts';
import { sittingOf, ticketSittings } from '../../meetings/sittings.ts';
import { withChangeCounted } from '../../evidence/portfolio-part.ts';

interface AnswerKeys {
  state: {
    readonly keyCorrections?: readonly (Authorship & { readonly column: ColumnId })[];
    /**
     * By the meeting's number in the gradebook. `sealed` keys wait until every section has met. A meeting is missing if its
     * ticket has no questions of the instructor's, or was only answered under a release that showed their keys at once.
     */
    readonly ticketKeys?: Readonly<Record<number, 'sealed' | 'released'>>;
  };
  commands:
    /** `seen`: the options that the sender saw counted as right. */
    | (Correction & { readonly type: 'correct-key'; readonly seen?: readonly string[] })
    /** Shows students the keys of this meeting's exit ticket, although some may still answer it. */
    | { readonly type: 'release-keys'; readonly meeting: number };
  events:
      /** `understanding`: the new marks of a meeting that has ended, whose answers may no longer be in the state. */
      | (Correction & { readonly type: 'key-corrected'; readonly understanding?: Readonly<Record<Student, number>> })
      | { readonly type: 'keys-sealed'; readonly meeting: number }
      | { readonly type: 'keys-released'; readonly meeting: number };
}

declare module '../../base/class.ts' {
  interface DeclaredParts {
    answerKeys: AnswerKeys;
  }
}

export const answerKeysPart: ClassPart<AnswerKeys> = {
  state: {},
  commands: {
    'correct-key'(state, command, { protocols, recalled = state }) {
      const commands =
        'meeting' in command
          ? ticketSittings(state, command.meeting).map((meeting) => ({ ...command, meeting }))
          : [command];
      const decisions = commands.map((one) => correctStoredKey(protocols, state, one, recalled));
      if (decisions.length === 0) return refuse('not-offered');
      return decisions.find(({ ok }) => !ok) ?? done(...decisions.flatMap(eventsOf));
    },
    'release-keys'({ ticketKeys }, { meeting }) {
      const keys = ticketKeys?.[meeting];
      if (keys === undefined) return refuse('not-offered');
      return keys === 'released' ? done() : done({ type: 'keys-released', meeting });
    },
  },
  events: {
    'key-corrected': evolveKeys,
    'keys-sealed': ({ ticketKeys }, { meeting }) => ({ ticketKeys: { ...ticketKeys, [meeting]: 'sealed' } }),
    'keys-released': ({ ticketKeys }, { meeting }) => ({ ticketKeys: { ...ticketKeys, [meeting]: 'released' } }),
  },
};

function correctStoredKey(
  protocols: Outlined,
  state: ClassState,
  { seen, ...command }: CommandOf<'correct-key'>,
  recalled: ClassState,
): ClassDecision {
  const question = ownQuestionsIn(state, command)[command.question];
  if (question?.options.some(({ id }) => id === command.key) !== true) return refuse('not-offered');
  if (correctedOptions(question, command).join() === rightOptions(question).join()) return done();
  if (seen !== undefined && seen.join() !== rightOptions(question).join()) return refuse('changed-meanwhile');
  const event = { ...command, type: 'key-corrected' } as const;
  if ('assignment' in event || event.meeting === state.meeting) return done(event);
  const { meeting } = event;
  const { portfolio } = state.shelves.has(scopeKey({ meeting })) ? recalled : state;
  const corrected = evolveKeys({ ...state, portfolio }, event);
  const marks = [...workIn(corrected.portfolio, { meeting })].map(
    ([who, work]) => [who, meetingMarks(protocols, corrected, meeting, work).understanding] as const,
  );
  return done({ ...event, understanding: Object.fromEntries(marks) });
}

function evolveKeys(state: ClassState, event: EventOf<'key-corrected'>): ClassState {
  const before = ownQuestionsIn(state, event);
  const question = before[event.question];
  if (question === undefined) return state;
  const alsoRight = correctedOptions(question, event).slice(1);
  const rekeyed = { ...question, key: event.key, alsoRight, corrections: (question.corrections ?? 0) + 1 };
  const questions = before.with(event.question, rekeyed);
  const changes =
    'meeting' in event
      ? rekeyTicket(state, event, question, questions)
      : { assignments: state.assignments.map((one, i) => (i + 1 === event.assignment ? { ...one, questions } : one)) };
  const column = 'meeting' in event ? `meeting_${event.meeting}` : `homework_${event.assignment}`;
  const signed = event.author && { keyCorrections: [...(state.keyCorrections ?? []), { ...event.author, column }] };
  return withCurrentKeys({ ...state, ...changes, ...signed, marking: withChangeCounted(state.marking) }, event);
}

function rekeyTicket(
  state: ClassState,
  { meeting, key, understanding = {} }: Extract<EventOf<'key-corrected'>, { meeting: number }>,
  question: KeyedOwn,
  questions: readonly KeyedOwn[],
): Pick<ClassState, 'term' | 'plan' | 'plans' | 'planEdits'> {
  const { term, plan, plans } = state;
  const ticketQuestions = { ...term.ticketQuestions, [meeting]: questions };
  const ended = term.ended.map((one, i) => {
    if (i + 1 !== meeting) return one;
    const marks = Object.entries(one.marks).map(
      ([who, pair]) => [who, { ...pair, understanding: understanding[who] ?? pair.understanding }] as const,
    );
    return { ...one, marks: Object.fromEntries(marks) };
  });

  // The agenda may be saved or used again, so it gets the right key too.
  const wording = JSON.stringify([question.text, question.options.map(({ text }) => text)]);
  const answer = question.options.findIndex(({ id }) => id === key);
  const corrected = (step: StoredStep): StoredStep => {
    if (!('questions' in step)) return step;
    const isIt = (one: OwnQuestion) => JSON.stringify([one.text, one.options]) === wording;
    return { ...step, questions: step.questions.map((one) => (isIt(one) ? { ...one, answer } : one)) };
  };

  const held = sittingOf(state, meeting).meeting;
  const past = plans?.get(held);
  return {
    term: { ...term, ticketQuestions, ended },
    plan: { ...plan, steps: plan.steps.map(corrected), previous: plan.previous?.map(corrected) ?? null },
    ...(past && { plans: withEntry(plans, held, past.map(corrected)), planEdits: (state.planEdits ?? 0) + 1 }),
  };
}
