/** The players' views of their lesson parts. A view shows durable state and is rebuilt only after a change. */
import { dueCue, type Part, type Parts } from '../../paxos/play/script-progress.ts';
import type { Seat } from '../../game/seats.ts';
import type { PartView } from '../../wire/room-view.ts';

export type PartViews = ReadonlyMap<Seat, PartView>;

export const NO_PARTS: PartViews = new Map();

/** A part that has not advanced keeps the same view object, so its player needs no update. */
export function partViews(parts: Parts, before: PartViews): PartViews {
  if (parts.size === 0) return NO_PARTS;
  return new Map([...parts].map(([seat, part]) => [seat, viewOf(part, before.get(seat))]));
}

function viewOf(part: Part, before: PartView | undefined): PartView {
  const { plan, cues, done } = part;
  const due = dueCue(part) !== null;
  if (before?.done === done && before.due === due) return before;
  return { cues, done, due, rests: plan.then === 'rest', breaks: plan.breaks ?? null };
}
