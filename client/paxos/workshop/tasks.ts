/** What the workshop asks for: the course's finale, and three challenges that each lock a line away from Paxos. */
import type { WorkshopId } from '../../../shared/course/course.ts';
import {
  CHOICES,
  TEXTBOOK,
  writeDesign,
  type Choices,
  type Design,
  type Line,
} from '../../../shared/paxos/puzzles/design.ts';
import { m } from '../../i18n/generated/messages.js';

export interface Task {
  readonly start: Design;
  /** A line that can't be changed, and the line that makes up for it. */
  readonly lock?: { readonly line: Line; readonly remedy: Line };
  /** How many generals the design must manage without. */
  readonly down: 0 | 1;
  /** The most battles that earn the second star: one for each fault, and one to win. */
  readonly par: number;
  readonly brief: () => string;
  readonly takeaway: (design: Design) => string;
}

export const TASKS: Readonly<Record<WorkshopId, Task>> = {
  // Asking every general hides the unraised promise, so that attack appears only once the rest is repaired.
  workshop: {
    start: { ...TEXTBOOK, numbers: 'shared', ask: '3', value: 'own', raise: 'no' },
    down: 1,
    par: 5,
    brief: m.workshop_brief,
    takeaway: (design) => (writeDesign(design) === '' ? m.workshop_textbook() : m.workshop_variant()),
  },
  'one-acceptance': {
    start: { ...TEXTBOOK, quorum: '1' },
    lock: { line: 'quorum', remedy: 'ask' },
    down: 0,
    par: 2,
    brief: m.workshop_one_acceptance_brief,
    takeaway: () => m.workshop_one_acceptance_takeaway(),
  },
  'never-raise': {
    start: { ...TEXTBOOK, raise: 'no' },
    lock: { line: 'raise', remedy: 'accept' },
    down: 1,
    par: 2,
    brief: m.workshop_never_raise_brief,
    takeaway: () => m.workshop_never_raise_takeaway(),
  },
  'trust-first': {
    start: { ...TEXTBOOK, value: 'first' },
    lock: { line: 'value', remedy: 'quorum' },
    down: 0,
    par: 2,
    brief: m.workshop_trust_first_brief,
    takeaway: ({ quorum }) => (quorum === '3' ? m.workshop_trust_first_accept() : m.workshop_trust_first_ask()),
  },
};

export function choicesIn({ lock }: Task): Choices {
  return lock === undefined ? CHOICES : { ...CHOICES, [lock.line]: [] };
}
