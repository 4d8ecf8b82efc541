/** The seats and the table of rules (docs/reference/two-phase-commit.md). The rules' conditions are in rules.ts. */
import type { Outline } from '../../engine/game/outline.ts';
import { acceptorsOf, type Seat } from '../../engine/game/seats.ts';
import type * as Engine from '../../engine/game/verdict.ts';
import { CONCEPTS, MISCONCEPTIONS, RULE_CONCEPTS } from './concepts.ts';

/** The coordinator. */
export const OFFICER = 'P1';

export const RULES = [
  { id: 'T1', name: 'commit-without-votes', severity: 'unsafe' },
  { id: 'T2', name: 'commit-untold', severity: 'unsafe' },
  { id: 'T3', name: 'abort-in-doubt', severity: 'unsafe' },
  { id: 'T4', name: 'decision-reversed', severity: 'unsafe' },
  { id: 'T5', name: 'yes-after-abort', severity: 'unsafe' },
  { id: 'T6', name: 'yes-unwritten', severity: 'unsafe' },
  { id: 'T7', name: 'decision-unwritten', severity: 'unsafe' },
  { id: 'T8', name: 'notebook-lost', severity: 'unsafe' },
  { id: 'T9', name: 'evidence-burnt', severity: 'belief' },
  { id: 'T10', name: 'unsure-without-cause', severity: 'slow' },
  { id: 'T11', name: 'request-after-decision', severity: 'odd' },
] as const;

export type RuleId = (typeof RULES)[number]['id'];
export type Finding = Engine.Finding<RuleId>;

export interface Violation extends Engine.Violation<RuleId> {
  readonly by: Seat;
}

export const outline = {
  id: 'two-phase-commit',
  armies: { least: 2, most: 5 },
  seats: (armies: number): readonly Seat[] => [OFFICER, ...acceptorsOf(armies)],
  officerCampsAlone: true,
  settings: {
    /** Whether each army is ready, army 1 first. For an army that is left out, this is dealt from the seed. */
    ready: {
      is: { each: [true, false], most: 5 },
      fallback: [],
      label: 'tpc_ready',
      offers: { dealt: [], all: [true, true, true, true, true], not_second: [true, false, true, true, true] },
    },
  },
  // Three or four people are the officer and the generals. A fifth commands the red army, and the next ones add generals.
  seating: (people: number) => ({ armies: Math.min(5, Math.max(2, people - (people < 5 ? 1 : 2))), red: people >= 5 }),
  nights: ['calm', 'raid', 'lost-decision', 'storm'],
  rules: RULES,
  classLengths: [20],
  syllabus: {
    concepts: CONCEPTS,
    core: ['unanimity', 'doubt'],
    topics: CONCEPTS,
    ownGameTopics: [],
    misconceptions: MISCONCEPTIONS,
    ruleConcepts: RULE_CONCEPTS satisfies Record<RuleId, string>,
  },
  puzzles: ['majority-commit', 'leave-after-yes'],
  classPuzzles: ['majority-commit', 'leave-after-yes'],
  refutes: { 'majority-commit': 'majority-commits', 'leave-after-yes': 'time-out-frees' },
} as const satisfies Outline;
