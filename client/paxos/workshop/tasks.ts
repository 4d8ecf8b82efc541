/** What the workshop asks for: the course's finale, and three challenges that each lock a line away from Paxos. */
import type { WorkshopId } from '../../../shared/course/course.ts';
import {
  CHOICES,
  LINES,
  TEXTBOOK,
  writeDesign,
  type Choices,
  type Design,
  type Line,
} from '../../../shared/paxos/puzzles/design.ts';
import { DEMANDS, type Demands } from '../../../shared/paxos/puzzles/workshop.ts';
import { m } from '../../i18n/generated/messages.js';

/** A design that is being written. A line that is left out is blank. */
export type Draft = Partial<Design>;

export interface Task extends Demands {
  /** Winning designs, for hints. Each lists what it changes in Paxos, besides the locked lines. */
  readonly answers: readonly [Draft, ...Draft[]];
  /** The most battles that earn the second star. */
  readonly par: number;
  readonly brief: () => string;
  readonly takeaway: (design: Design) => string;
}

export const TASKS: Readonly<Record<WorkshopId, Task>> = {
  workshop: {
    ...DEMANDS.workshop,
    answers: [{}, { accept: 'exactly' }, { accept: 'exactly', raise: 'no' }],
    par: 5,
    brief: m.workshop_brief,
    takeaway: (design) => (writeDesign(design) === '' ? m.workshop_textbook() : m.workshop_variant()),
  },
  'one-acceptance': {
    ...DEMANDS['one-acceptance'],
    answers: [{ ask: '3' }],
    par: 2,
    brief: m.workshop_one_acceptance_brief,
    takeaway: () => m.workshop_one_acceptance_takeaway(),
  },
  'never-raise': {
    ...DEMANDS['never-raise'],
    answers: [{ accept: 'exactly' }],
    par: 2,
    brief: m.workshop_never_raise_brief,
    takeaway: () => m.workshop_never_raise_takeaway(),
  },
  'trust-first': {
    ...DEMANDS['trust-first'],
    answers: [{ quorum: '3' }, { ask: '3' }],
    par: 2,
    brief: m.workshop_trust_first_brief,
    takeaway: ({ quorum }) => (quorum === '3' ? m.workshop_trust_first_accept() : m.workshop_trust_first_ask()),
  },
};

/** The lines that the student writes, in reading order. */
export function linesIn({ locked }: Task): readonly Line[] {
  return LINES.filter((line) => line in CHOICES && !(line in locked));
}

export function choicesIn(task: Task): Choices {
  const all: Choices = CHOICES;
  return Object.fromEntries(linesIn(task).map((line) => [line, all[line]]));
}

/** The winning design that keeps the most of a draft, and the lines in which the two differ. */
export function nearestAnswer(task: Task, draft: Draft): { answer: Design; differing: readonly Line[] } {
  return task.answers
    .map((changes) => ({ ...TEXTBOOK, ...task.locked, ...changes }))
    .map((answer) => ({ answer, differing: linesIn(task).filter((line) => draft[line] !== answer[line]) }))
    .reduce((best, other) => (other.differing.length < best.differing.length ? other : best));
}
