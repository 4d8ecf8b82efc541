/** What a recap needs to know about each sitting and the other parts don't keep: when its steps began, and its hints. */
import { mapped, withEntry } from '../base/collections.ts';
import { stepId } from '../meetings/agenda/agenda.ts';
import { logAsEvent } from '../base/part.ts';
import { shownSteps } from '../meetings/agenda/shown-agenda.ts';
import type { RecapPart, ChroniclesDeclaration, RecapState, Chronicle } from './types.ts';

export const chroniclesPart: RecapPart<ChroniclesDeclaration> = {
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

export function chronicleOf({ chronicles, meeting }: RecapState, sitting = meeting): Chronicle {
  return chronicles.get(sitting) ?? { visits: [], hints: [] };
}

function withChronicle(state: RecapState, change: Partial<Chronicle>): ChroniclesDeclaration['state'] {
  return { chronicles: withEntry(state.chronicles, state.meeting, { ...chronicleOf(state), ...change }) };
}
