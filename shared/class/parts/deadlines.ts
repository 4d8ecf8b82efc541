/** Deadlines that passed while the server was off. Each moves once, so that homework on a laptop can't stay open for ever. */
import type { ClassPart } from '../model/class-part.ts';
import type { ClassState } from '../model/class.ts';
import { withTerms } from './homework.ts';
import { withChangeCounted } from './marks.ts';

const MINUTE_MS = 60_000;
/** A shorter outage is a restart, which keeps nobody from their homework. */
const SHORTEST_OUTAGE_MS = 15 * MINUTE_MS;
/** The most time that a moved deadline leaves after the outage. */
const LONGEST_GRACE_MS = 7 * 24 * 60 * MINUTE_MS;

/** All times are in milliseconds since 1970. */
export interface DeadlinesPassed {
  readonly type: 'deadlines-passed';
  readonly assignment: number;
  readonly moves: readonly { readonly from: number; readonly to: number }[];
  /** Those that had been moved before. They stay where they are. */
  readonly lapsed: readonly number[];
}

interface Deadlines {
  events: DeadlinesPassed;
}

declare module '../model/class.ts' {
  interface DeclaredParts {
    deadlines: Deadlines;
  }
}

export const deadlinesPart: ClassPart<Deadlines> = {
  events: {
    'deadlines-passed'(state, event) {
      const { until = null, deadlines, moved = [], lapsed = [], open } = state.assignments[event.assignment - 1] ?? {};
      const later = (time: number): number => (open ? movedDeadline(event, time) : time);
      return {
        ...withTerms(state, event.assignment, {
          until: until && later(until),
          ...(deadlines && { deadlines: deadlines.map((one) => ({ ...one, until: later(one.until) })) }),
          moved: [...moved, ...event.moves.map(({ to }) => to)],
          lapsed: [...lapsed, ...event.lapsed],
        }),
        marking: withChangeCounted(state.marking),
      };
    },
  },
};

export function movedDeadline({ moves }: DeadlinesPassed, until: number): number {
  return moves.find(({ from }) => from === until)?.to ?? until;
}

/** What an outage means for each homework. `extensionsOf` gives the students' own deadlines, which aren't in the log. */
export function deadlinesPassedIn(
  { assignments }: ClassState,
  outage: { readonly from: number; readonly to: number },
  extensionsOf: (assignment: number) => readonly number[],
): readonly DeadlinesPassed[] {
  const length = outage.to - outage.from;
  if (length < SHORTEST_OUTAGE_MS) return [];
  const later = (until: number): number =>
    Math.min(until + Math.round(length / MINUTE_MS) * MINUTE_MS, outage.to + LONGEST_GRACE_MS);
  return assignments.flatMap(({ gone, open, until, deadlines = [], moved = [], lapsed = [] }, i) => {
    const shared = open ? [until ?? 0, ...deadlines.map((one) => one.until)] : [];
    const passed = [...new Set([...shared, ...extensionsOf(i + 1)])].filter(
      (time) => outage.from < time && time <= outage.to && !lapsed.includes(time),
    );
    if (gone || passed.length === 0) return [];
    return {
      type: 'deadlines-passed',
      assignment: i + 1,
      moves: passed.filter((time) => !moved.includes(time)).map((from) => ({ from, to: later(from) })),
      lapsed: passed.filter((time) => moved.includes(time)),
    };
  });
}
