/**
 * Sections' deadlines, work that came after a deadline, and what gaps in the server's clock do to deadlines. Extensions are in the
 * students' records.
 */
import { deadlineAfter, movedBy, type ClockGap } from '../base/clock-gaps.ts';
import type { Assignment, Overdue } from './homework.ts';
import type { Section } from '../base/sections.ts';
import { withTerms, assignmentIn } from './assignments.ts';
import { deadlinesAfter } from './deadlines.ts';
import { withChangeCounted } from '../evidence/portfolio.ts';
import type { HomeworkPart, DeadlinesDeclaration } from './types.ts';
import { isUnknownSection, withSectionRenamed } from '../people/sections.ts';
import { refuse, done } from '../base/decision.ts';
import { overdueAfter } from './overdue-work.ts';
import type { Person } from '../base/people.ts';
import { withEntry, withoutEntry, mapped, without } from '../base/collections.ts';

export const deadlinesPart: HomeworkPart<DeadlinesDeclaration> = {
  state: {},
  commands: {
    'set-section-deadline'(state, { assignment, section, until, seen }, context) {
      if (isUnknownSection(section, context)) return refuse('unknown-section');
      const terms = assignmentIn(state, assignment);
      if (terms === null) return refuse('unknown-assignment');
      const current = terms.deadlines?.find((one) => one.section === section)?.until ?? null;
      if (current === until) return done();
      if (seen !== undefined && seen !== current) return refuse('changed-meanwhile');
      return done({ type: 'section-deadline-set', assignment, section, until });
    },
  },
  events: {
    'section-deadline-set'(state, event) {
      const change = { deadlines: deadlinesAfter(state, event) };
      return { ...withTerms(state, event.assignment, change), ...overdueAfter(state, event.assignment, change) };
    },
    'overdue-set'(state, { assignment, person, overdue }) {
      const people = state.overdue?.get(assignment) ?? new Map<Person, Overdue>();
      const changed = overdue ? withEntry(people, person, overdue) : withoutEntry(people, person);
      return { overdue: withEntry(state.overdue, assignment, changed) };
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
        gradebook: withChangeCounted(state.gradebook),
      };
    },
  },
  follows: {
    'clock-jumped'({ assignments, gradebook }, { gaps }) {
      const next = assignments.map((one) => (one.gone ? one : gaps.reduce(afterGap, one)));
      const hasMoved = next.some((one, i) => one !== assignments[i]);
      return hasMoved ? { assignments: next, gradebook: withChangeCounted(gradebook) } : {};
    },
    'section-renamed': ({ assignments }, event) => ({
      assignments: assignments.map((one) => {
        const { deadlines, moved } = one;
        if (deadlines === undefined) return one;
        return {
          ...one,
          deadlines: withSectionRenamed(deadlines, event),
          ...(moved && { moved: withSectionRenamed(moved, event) }),
        };
      }),
    }),
    'assignment-set': (state, { assignment, open, until }) => overdueAfter(state, assignment, { open, until }),
    'homework-restarted': ({ overdue }, { assignment, people }) => ({
      overdue: overdue && mapped(overdue, (all, number) => (number === assignment ? without(all, people) : all)),
    }),
    deleted: ({ overdue }, { who }) => ({ overdue: overdue && mapped(overdue, (all) => without(all, who)) }),
  },
};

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
