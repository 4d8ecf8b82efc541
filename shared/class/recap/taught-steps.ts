/** A sitting's steps as they really went, each with its result. */
import type { Outlined } from '../../engine/game/outline.ts';
import { countedVisit } from '../marks/whose-work/meeting-work.ts';
import { meetingColumnId } from '../base/columns.ts';
import { spreadOf } from '../marks/spread.ts';
import { heldSittings } from '../marks/meeting-column.ts';
import type { MeetingStep } from '../meetings/agenda/agenda.ts';
import type { VoteTally } from '../meetings/discussion/discussion.ts';
import { workIn } from '../evidence/evidence.ts';
import { chronicleOf } from './chronicle-part.ts';
import { talliesIn, wasRevealed } from '../meetings/discussion/open-discussion.ts';
import { activityPuzzleOf } from '../meetings/puzzles/puzzle-work.ts';
import { shownSteps } from '../meetings/agenda/shown-agenda.ts';
import { fullPortfolio } from '../meetings/steps/table.ts';
import type { StudentRecord } from '../people/records/records.ts';
import { traitsOf } from '../meetings/agenda/step-traits.ts';
import type { RecapState } from './types.ts';

export interface Share {
  readonly count: number;
  readonly all: number;
}

export type StepResult =
  | { readonly of: 'puzzle'; readonly puzzle: string; readonly solved: Share }
  /** The right votes on the questions with these numbers, in each round that had any votes. */
  | { readonly of: 'votes'; readonly numbers: readonly number[]; readonly rounds: readonly Share[] }
  | { readonly of: 'ticket'; readonly mean: number; readonly count: number };

export interface TaughtStep extends Pick<MeetingStep, 'kind' | 'title'> {
  /** In milliseconds since 1970. */
  readonly at: number;
  /** In milliseconds. Null for the last step, whose end isn't logged. */
  readonly lasted: number | null;
  /** A step to which the class returned has its result only the first time. */
  readonly result?: StepResult;
}

/** `state` must include the sitting's shelved work. */
export function taughtSteps(
  protocols: Outlined,
  state: RecapState,
  sitting: number,
  students: readonly StudentRecord[],
): readonly TaughtStep[] {
  const steps = shownSteps(state.taughtAgendas?.get(sitting) ?? state.agenda.steps);
  const visits = chronicleOf(state, sitting).visits.filter(({ id }, i, all) => id !== all[i - 1]?.id);
  return visits.map(({ id, kind, at }, i) => {
    const step = steps.find((one) => one.id === id && one.kind === kind);
    const next = visits[i + 1];
    const isFirst = visits.findIndex((one) => one.id === id) === i;
    const result = isFirst ? resultOf(protocols, state, sitting, { kind, ...step, id }, students) : undefined;
    const title = step?.title?.trim();
    return { kind, ...(title && { title }), at, lasted: next ? next.at - at : null, ...(result && { result }) };
  });
}

function resultOf(
  protocols: Outlined,
  state: RecapState,
  sitting: number,
  step: Pick<MeetingStep, 'kind'> & { readonly id: string; readonly puzzle?: string },
  students: readonly StudentRecord[],
): StepResult | undefined {
  const { hasPuzzle, votes, ticket } = traitsOf(step);
  if (hasPuzzle) return puzzleResult(protocols, state, sitting, students, step.puzzle);
  if (votes !== null) return votesResult(state, sitting, step.id);
  return ticket === 'open' ? ticketResult(protocols, state, sitting, students) : undefined;
}

function puzzleResult(
  protocols: Outlined,
  state: RecapState,
  sitting: number,
  students: readonly StudentRecord[],
  named?: string,
): StepResult | undefined {
  const activity = named === undefined ? 'warm-up' : `warm-up ${named}`;
  const puzzle = activityPuzzleOf(protocols, state, sitting, activity);
  const everyone = workIn(fullPortfolio(state), { meeting: sitting });
  const works = students.map(({ pseudonyms }) => pseudonyms.flatMap((who) => everyone.get(who) ?? []));
  const offered = works.filter((own) => own.some(({ activities }) => activity in activities));
  if (puzzle === undefined || offered.length === 0) return undefined;
  const count = offered.filter((own) => own.some(({ solutions = {} }) => activity in solutions)).length;
  return { of: 'puzzle', puzzle, solved: { count, all: offered.length } };
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

function votesResult(state: RecapState, sitting: number, id: string): StepResult | undefined {
  const tallies = talliesIn(state);
  const asked = state.discussions.filter(
    (one) => one.meeting === sitting && one.step === id && (sitting < state.sitting || wasRevealed(one)),
  );
  const rounds = (['first', 'second'] as const).map((round): Share => {
    const tallyOf = (number: number): VoteTally => tallies.get(number)?.[round] ?? {};
    return {
      count: sum(asked.map(({ number, question }) => tallyOf(number)[question.key] ?? 0)),
      all: sum(asked.flatMap(({ number }) => Object.values(tallyOf(number)))),
    };
  });
  const held = rounds.filter(({ all }) => all > 0);
  return held.length === 0 ? undefined : { of: 'votes', numbers: asked.map(({ number }) => number), rounds: held };
}

/** Counts as the gradebook's column does: with overrides, and without those who are excused or have left the roster. */
function ticketResult(
  protocols: Outlined,
  state: RecapState,
  sitting: number,
  students: readonly StudentRecord[],
): StepResult | undefined {
  const held = heldSittings(protocols, state).filter(({ number }) => number === sitting);
  const given = students.flatMap((record) => {
    const visit = countedVisit(state, held, record);
    const isDropped = record.listed === null && record.parts[0].entry !== undefined;
    if (!visit?.marks || isDropped) return [];
    const { excused, understanding } = record.adjustments[meetingColumnId(visit.sitting.meeting)] ?? {};
    return excused ? [] : (understanding ?? (visit.marks.ungraded ? [] : visit.marks.understanding));
  });
  const { mean, count } = spreadOf(given);
  return mean === null ? undefined : { of: 'ticket', mean, count };
}
