/**
 * Lays a game out for scrolling. Time runs down, and each event gets the room that its marks and labels need,
 * however long it took. An event's place depends only on the events before it.
 */
import type { Setting } from '../game/header.ts';
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import type { JudgedEvent } from '../game/verdict.ts';
import { binarySearch } from './binary-search.ts';
import { MARGIN, type PictureOptions } from './picture.ts';
import { drawNow, newSpaceTime, type Mark, type SpaceTime } from './space-time.ts';
import { passTime } from './time-scale.ts';
import { markBox } from './view.ts';

/** Drawn milliseconds in a unit of the picture. */
export const MS_PER_UNIT = 50;

/** Spacing along the time axis, in units of the picture. */
const ROOMY = {
  /** From one visible event to the next, and between two things on a lane. */
  step: 10,
  /** The least that a letter descends on its way. */
  walk: 20,
  /** For a line of a label. */
  label: 22,
  /** Across all lanes: for the name of a broken rule, and below a decision's line. */
  breach: 76,
  decision: 24,
  /** After the last event. */
  tail: 40,
};
/** An overview has small marks, and keeps no room for labels. */
const TIGHT: typeof ROOMY = { step: 2, walk: 16, label: 4, breach: 0, decision: 0, tail: 8 };

/** The letters that are still under way end one below another, in at most this many rows. */
const OPEN_ROWS = 12;

/** How the marks are drawn: at full size in the scrolling picture, and smaller in an overview. */
interface MarkStyle {
  readonly detail: 'full' | 'less';
  readonly turned: boolean;
}

/** `drawing` is the fold of `seen` in game time. It says which marks each event has. */
export function layOutInRows(
  drawing: SpaceTime,
  setting: Setting,
  seen: readonly JudgedEvent[],
  style: MarkStyle = { detail: 'full', turned: true },
): SpaceTime {
  const room = style.detail === 'full' ? ROOMY : TIGHT;
  const state = newSpaceTime(drawing.outline, drawing.notation, setting);
  /** Where each lane is free again. */
  const free = new Map<Seat, number>();
  let row = 0;
  /** Where all lanes are free again. */
  let floor = 0;
  let fan: Letter | null = null;
  for (const judged of seen) {
    const { event } = judged;
    const end = binarySearch(drawing.marks, ({ seq }) => seq > event.seq);
    const marks = drawing.marks.slice(state.marks.length, end);
    const needs = marks.map((mark) => needOf(mark, style));
    // Letters that leave together start at one point, and share a label.
    const joinsFan = event.type === 'sent' && fan !== null && isSameFan(fan, event.letter);
    if (event.type === 'sent') needs.push({ seat: event.letter.from, above: room.label, below: 0 });
    else if (event.type === 'answered') needs.push({ seat: event.by, above: room.step, below: 0 });
    else if (event.type === 'delivered' || event.type === 'captured') {
      const posted = state.posted.get(event.letter);
      if (posted !== undefined) {
        const { letter, flights } = posted;
        const lines = state.notation.isCrucial?.(letter) === true ? 2 : 1;
        row = Math.max(row, (flights.get(event.copy) ?? posted).start / MS_PER_UNIT + room.walk);
        needs.push({ seat: letter.to, above: room.label * lines, below: 0 });
      }
    }
    if (needs.length > 0 && !joinsFan) {
      row = Math.max(row, floor, ...needs.map(({ seat, above }) => (free.get(seat) ?? -above) + above)) + room.step;
      fan = event.type === 'sent' ? event.letter : null;
    }
    for (const { seat, below } of needs) free.set(seat, Math.max(free.get(seat) ?? 0, row + below));
    if (marks.some(({ shape }) => shape === 'diamond')) floor = row + room.decision;
    if (marks.some(({ shape }) => shape === 'triangle')) floor = row + room.breach;
    // Waiting adds no height, because rows are spaced by their events and not by game time.
    state.longest = 0;
    passTime(state, event.seq, event.at, row * MS_PER_UNIT);
    drawNow(state, judged);
  }
  row = Math.max(row, floor);
  const open = [...state.flights.open];
  open.forEach((flight, i) => {
    // Ignore the messenger's progress. A held one may still be on its lane, where its line wouldn't show whom the letter is for.
    flight.walker = null;
    flight.end = (row + room.label * (1 + (i % OPEN_ROWS))) * MS_PER_UNIT;
  });
  state.time =
    (Math.max(row + room.label * Math.min(OPEN_ROWS, open.length), ...free.values()) + room.tail) * MS_PER_UNIT;
  // No wait is to scale, so none is marked as shortened.
  return { ...state, folds: [] };
}

const contentOf = (letter: Letter): string => JSON.stringify({ ...letter, id: null, to: null });
const isSameFan = (a: Letter, b: Letter): boolean => a.to !== b.to && contentOf(a) === contentOf(b);

/** How much of its lane a mark takes, above and below its event. */
function needOf(
  { seat, shape }: Mark,
  { detail, turned }: MarkStyle,
): { readonly seat: Seat; readonly above: number; readonly below: number } {
  const frame = { turned, from: 0, start: 0, scale: 1 };
  const { x, y, width, height } = markBox({ detail, frame }, shape, { x: 0, y: 0 });
  return turned ? { seat, above: -y, below: y + height } : { seat, above: -x, below: x + width };
}

/** Shows `length` units of the rows, beginning at `from`. */
export function rowPictureOptions({ at }: SpaceTime, breadth: number, from: number, length: number): PictureOptions {
  const viewport = { start: from * MS_PER_UNIT, length: length * MS_PER_UNIT };
  return { moment: at, viewport, turned: true, breadth, units: MARGIN + length, detail: 'full', layout: 'rows' };
}

/** The drawn time of a playhead. It moves evenly from one event to the next, and ends below everything. */
export function playheadTime({ moments, time: end }: SpaceTime, seq: number, moment: number): number {
  const count = binarySearch(moments, (each) => each.seq > seq);
  const { at, time } = moments[count - 1] ?? { at: 0, time: 0 };
  const next = moments[count];
  if (next === undefined) return end;
  return time + (next.time - time) * Math.min(1, Math.max(0, moment - at) / Math.max(1, next.at - at));
}
