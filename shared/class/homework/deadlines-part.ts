/** Takes the class's and its sections' deadlines through the gaps in the server's clock. Extensions are in the students' records. */
import type { ClassPart } from '../base/part.ts';
import { deadlineAfter, finalAt, movedBy, type ClockGap } from '../base/clock-gaps.ts';
import type { Assignment } from './homework.ts';
import type { Section } from '../base/sections.ts';
import { withTerms } from './assignments-part.ts';
import { withChangeCounted } from '../evidence/portfolio-part.ts';

interface Deadlines {
  state: {
    /** The last gap that the deadlines allow for, after the earlier ones that a correction could still undo. */
    readonly clockGaps?: readonly ClockGap[];
  };
  events:
    | { readonly type: 'clock-jumped'; readonly gaps: readonly ClockGap[] }
    /** Only release 0.11.0 wrote this. It moved a deadline once, and `lapsed` has those that passed in a second outage. */
    | {
        readonly type: 'deadlines-passed';
        readonly assignment: number;
        readonly moves: readonly { readonly from: number; readonly to: number }[];
        readonly lapsed: readonly number[];
      };
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    deadlines: Deadlines;
  }
}

export const deadlinesPart: ClassPart<Deadlines> = {
  state: {},
  events: {
    'clock-jumped'({ assignments, clockGaps = [], marking }, { gaps }) {
      const next = assignments.map((one) => (one.gone ? one : gaps.reduce(afterGap, one)));
      return {
        clockGaps: gaps.reduce(withGap, clockGaps),
        ...(next.some((one, i) => one !== assignments[i]) && {
          assignments: next,
          marking: withChangeCounted(marking),
        }),
      };
    },
    'deadlines-passed'(state, event) {
      const { until = null, deadlines, lapsed = [], open } = state.assignments[event.assignment - 1] ?? {};
      const later = (time: number): number => (open && event.moves.find(({ from }) => from === time)?.to) || time;
      return {
        ...withTerms(state, event.assignment, {
          until: until && later(until),
          ...(deadlines && { deadlines: deadlines.map((one) => ({ ...one, until: later(one.until) })) }),
          lapsed: [...lapsed, ...event.lapsed],
        }),
        marking: withChangeCounted(state.marking),
      };
    },
  },
};

function withGap(gaps: readonly ClockGap[], gap: ClockGap): readonly ClockGap[] {
  const { wrong = gap, actual: { from, to } = gap } = gap.corrects ?? {};
  return [...gaps.filter((one) => one.id < wrong.id && finalAt(one) > from), { id: gap.id, from, to }];
}

function afterGap(assignment: Assignment, gap: ClockGap): Assignment {
  const { until, deadlines, moved = [], lapsed, open } = assignment;
  const changed = [...(until === null ? [] : [{ section: null, until }]), ...(deadlines ?? [])].flatMap((deadline) => {
    const before = moved.find(({ section }) => section === deadline.section);
    const after = movedBy(gap, deadline.until, before, open);
    return after === undefined || after === before ? [] : { ...after, section: deadline.section };
  });
  // A deadline that has lapsed is known by its time, so that must go back with it.
  const alsoLapsed = lapsed?.map((time) => deadlineAfter(time, gap)).filter((time) => !lapsed.includes(time)) ?? [];
  if (changed.length === 0 && alsoLapsed.length === 0) return assignment;
  const newTimeOf = (section: Section | null) => changed.find((one) => one.section === section)?.until;
  return {
    ...assignment,
    until: newTimeOf(null) ?? until,
    ...(deadlines && { deadlines: deadlines.map((one) => ({ ...one, until: newTimeOf(one.section) ?? one.until })) }),
    moved: [...moved.filter(({ section }) => newTimeOf(section) === undefined), ...changed],
    ...(lapsed && { lapsed: [...lapsed, ...alsoLapsed] }),
  };
}
