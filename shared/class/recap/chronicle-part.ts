/** What a recap needs to know about each sitting and the other parts don't keep: when its steps began, and its hints. */
import { mapped, withEntry } from '../base/collections.ts';
import { stepId, type StepKind } from '../meetings/agenda/agenda.ts';
import { logAsEvent, type ClassPart } from '../base/part.ts';
import type { ClassState } from '../base/class.ts';
import type { Student } from '../base/people.ts';
import { shownSteps } from '../meetings/agenda/shown-agenda.ts';

/** Times are in milliseconds since 1970. */
export interface Chronicle {
  /** A step is listed each time that the class went to it. */
  readonly visits: readonly { readonly id: string; readonly kind: StepKind; readonly at: number }[];
  /** `room` is the number of the student's room, if they had one. */
  readonly hints: readonly { readonly student: Student; readonly at: number; readonly room: number | null }[];
}

interface HintSent {
  readonly type: 'hint-sent';
  readonly student: Student;
  readonly at: number;
}

interface Chronicles {
  /** By sitting. */
  state: { readonly chronicles: ReadonlyMap<number, Chronicle> };
  internalCommands: HintSent;
  events: HintSent;
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    chronicles: Chronicles;
  }
}

export const chroniclesPart: ClassPart<Chronicles> = {
  state: { chronicles: new Map() },
  internalCommands: { 'hint-sent': logAsEvent },
  events: {
    'hint-sent'(state, { student, at }) {
      const room = state.rooms.indexOf(state.students.get(student)?.place?.room ?? '') + 1 || null;
      return withChronicle(state, { hints: [...chronicleOf(state).hints, { student, at, room }] });
    },
  },
  follows: {
    stepped(state, { step, at, afresh }) {
      if (afresh) return withChronicle(state, { visits: [], hints: [] });
      const shown = shownSteps(state.plan.steps).find(({ id }) => id === stepId(state.plan, step));
      if (shown === undefined) return {};
      return withChronicle(state, { visits: [...chronicleOf(state).visits, { id: shown.id, kind: shown.kind, at }] });
    },
    deleted: ({ chronicles }, { who }) => ({
      chronicles: mapped(chronicles, ({ visits, hints }) => ({
        visits,
        hints: hints.filter(({ student }) => !who.includes(student)),
      })),
    }),
  },
};

export function chronicleOf({ chronicles, meeting }: ClassState, sitting = meeting): Chronicle {
  return chronicles.get(sitting) ?? { visits: [], hints: [] };
}

function withChronicle(state: ClassState, change: Partial<Chronicle>): Chronicles['state'] {
  return { chronicles: withEntry(state.chronicles, state.meeting, { ...chronicleOf(state), ...change }) };
}
