/** Correcting the key of an instructor's question, which marks everybody's answers again. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import { withEntry } from '../../base/collections.ts';
import { meetingMarks } from '../../meetings/sitting-marks.ts';
import type { OfType } from '../../base/part.ts';
import { done, eventsOf, refuse } from '../../base/decision.ts';
import type {
  MarksDecision,
  MarksPart,
  AnswerKeysDeclaration,
  MarksState,
  MarksCommand,
  MarksEvent,
} from '../types.ts';
import { scopeKey, workIn } from '../../evidence/evidence.ts';
import type { StoredStep } from '../../meetings/agenda/agenda.ts';
import { rightOptions, type InstructorQuestion, type OwnQuestion } from '../../base/questions.ts';
import { correctedOptions, ownQuestionsIn, withCurrentKeys } from './answer-keys.ts';
import { sittingOf, ticketSittings } from '../../meetings/sittings.ts';
import { withChangeCounted } from '../../evidence/portfolio.ts';
import { columnOfScope } from '../../base/columns.ts';

export const answerKeysPart: MarksPart<AnswerKeysDeclaration> = {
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
  },
  events: {
    'key-corrected': evolveKeys,
  },
};

function correctStoredKey(
  protocols: Outlined,
  state: MarksState,
  { seen, ...command }: OfType<MarksCommand, 'correct-key'>,
  recalled: MarksState,
): MarksDecision {
  const question = ownQuestionsIn(state, command)[command.question];
  if (question?.options.some(({ id }) => id === command.key) !== true) return refuse('not-offered');
  if (correctedOptions(question, command).join() === rightOptions(question).join()) return done();
  if (seen !== undefined && seen.join() !== rightOptions(question).join()) return refuse('changed-meanwhile');
  const event = { ...command, type: 'key-corrected' } as const;
  if ('assignment' in event || event.meeting === state.sitting) return done(event);
  const { meeting } = event;
  const { portfolio } = state.shelves.has(scopeKey({ meeting })) ? recalled : state;
  const corrected = evolveKeys({ ...state, portfolio }, event);
  const marks = [...workIn(corrected.portfolio, { meeting })].map(
    ([who, work]) => [who, meetingMarks(protocols, corrected, meeting, work).understanding] as const,
  );
  return done({ ...event, understanding: Object.fromEntries(marks) });
}

function evolveKeys(state: MarksState, event: OfType<MarksEvent, 'key-corrected'>): MarksState {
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
  const column = columnOfScope(event);
  const signed = event.author && { keyCorrections: [...(state.keyCorrections ?? []), { ...event.author, column }] };
  return withCurrentKeys({ ...state, ...changes, ...signed, gradebook: withChangeCounted(state.gradebook) }, event);
}

function rekeyTicket(
  state: MarksState,
  { meeting, key, understanding = {} }: Extract<OfType<MarksEvent, 'key-corrected'>, { meeting: number }>,
  question: InstructorQuestion,
  questions: readonly InstructorQuestion[],
): Pick<MarksState, 'term' | 'agenda' | 'pastAgendas' | 'agendaEdits'> {
  const { term, agenda, pastAgendas } = state;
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
  const past = pastAgendas?.get(held);
  return {
    term: { ...term, ticketQuestions, ended },
    agenda: { ...agenda, steps: agenda.steps.map(corrected), previous: agenda.previous?.map(corrected) ?? null },
    ...(past && {
      pastAgendas: withEntry(pastAgendas, held, past.map(corrected)),
      agendaEdits: (state.agendaEdits ?? 0) + 1,
    }),
  };
}
