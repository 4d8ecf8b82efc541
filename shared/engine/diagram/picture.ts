/** The space-time diagram as shapes: the place of every lane, letter, mark and label in view. */
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import type { Flight, LineStyle, SpaceTime } from './space-time.ts';
import { timeOfSeq, drawnTimeOf } from './time-scale.ts';
import { letterPassesFilter, markPassesFilter, EMPTY_FILTER, type Filter } from './filter.ts';
import { positionOnAxis, polygonPath, linePath, type TimeAxis, type Point } from './geometry.ts';
import { lanesOf, type Lane, type Spacing } from './lanes.ts';
import { labelsIn, type Focus, type PictureLabel, type PictureWords, type PlacedMark } from './picture-labels.ts';
import { binarySearch } from './binary-search.ts';
import { smallShapes, type SmallShape } from './compact.ts';
import { VIEWPORT_MS, type Viewport } from './viewport.ts';
import {
  at,
  centreOf,
  drawFlight,
  laneOf,
  placePeriods,
  marksBetween,
  spansIn,
  type DetailLevel,
  type Layout,
  type PlacedPeriod,
  type View,
} from './view.ts';

/** `pale` is set on an item that doesn't match the filter. */
interface Paled {
  readonly pale: boolean;
}

export interface PictureLetter extends Paled {
  readonly key: number;
  readonly letter: Letter;
  readonly army: number;
  readonly style: LineStyle;
  readonly fate: Flight['fate'];
  /** The sequence numbers of the events that sent the letter and ended its flight. */
  readonly sent: number;
  readonly ended: number | null;
  readonly shaft: string;
  readonly head: string;
  readonly start: Point;
  /** The end of the line, where a cross or a walking messenger is drawn. */
  readonly end: Point;
}

export type PictureMark = PlacedMark & Paled;

interface Since {
  readonly seat: Seat;
  readonly lane: number;
  readonly since: number;
}

export interface Picture {
  readonly detail: DetailLevel;
  readonly turned: boolean;
  readonly width: number;
  readonly height: number;
  /** Where time starts. */
  readonly edge: number;
  readonly lanes: readonly Lane[];
  readonly across: readonly [number, number];
  readonly bound: readonly Since[];
  readonly knows: readonly Since[];
  readonly periods: readonly PlacedPeriod[];
  readonly waits: readonly (Paled & { readonly key: string; readonly army: number; readonly d: string })[];
  readonly letters: readonly PictureLetter[];
  readonly marks: readonly PictureMark[];
  readonly threads: readonly (Paled & {
    readonly seq: number;
    readonly points: readonly Point[];
    readonly rule: number;
  })[];
  /** Merged paths that replace single letters and marks when there are too many. Pale ones have a separate entry. */
  readonly small: readonly (Paled & { readonly shapes: readonly SmallShape[] })[];
  /** Waits that are drawn shortened. `room` is the distance to the next one. */
  readonly folds: readonly { readonly offset: number; readonly skipped: number; readonly room: number }[];
  /** Where the prelude ends. */
  readonly prelude?: number;
  readonly labels: readonly PictureLabel[];
  readonly frame: TimeAxis;
}

export interface PictureOptions {
  /** Game time: the end of what is drawn. */
  readonly moment: number;
  readonly viewport: Viewport;
  readonly turned: boolean;
  /** The size in units along the time axis, and across it. */
  readonly units?: number;
  readonly breadth?: number;
  /** Where time starts, if the lanes' headings need more than the usual room. */
  readonly edge?: number;
  readonly filter?: Filter;
  /** A move to explain. Its letter and its grounds get labels. */
  readonly focus?: Focus | undefined;
  /** By default, the detail depends on how crowded the picture is. */
  readonly detail?: DetailLevel;
  /** By default, the picture is to the scale of game time. */
  readonly layout?: Layout;
}

/** On a page narrower than this, time runs down. */
export const VERTICAL_BELOW_PX = 760;

/** The picture's width in units: one for each pixel, within limits, so that text keeps its size. */
export function unitsForWidth(width: number): number {
  return width === 0 ? UNITS : Math.min(1300, Math.max(VERTICAL_BELOW_PX, width)) - EDGE - AFTER;
}

/** The units that a viewport needs on paper. The scale is somewhat larger than usual, because paper has room. */
export function unitsForPrint({ length }: Viewport): number {
  return MARGIN + Math.ceil((Math.max(VIEWPORT_MS / 2, length) * UNITS * 1.25) / VIEWPORT_MS);
}

/** The units of an overview that is `length` long with its headings, and how many of them lie after the first moment. */
export function overviewUnits(length: number, edge: number): { readonly units: number; readonly drawn: number } {
  const units = Math.max(2 * OVERVIEW.margin, length - edge - AFTER);
  return { units, drawn: units - OVERVIEW.margin };
}

export const usualEdge = (turned: boolean): number => (turned ? TURNED_EDGE : EDGE);

const UNITS = 938;
const EDGE = 106;
const TURNED_EDGE = 64;
const AFTER = 16;
/** Between the edge and the first moment: room for its marks. */
export const MARGIN = 56;
/** An overview's margin, and the least gap between its lanes, which is the width of a badge. */
const OVERVIEW = { margin: 24, gap: 24 };
const SPACING: Spacing = { start: 78, gap: 84, silentGap: 48 };
const TURNED: Spacing = { start: 38, gap: 56, silentGap: 30 };
/** The gap between lanes if they have `page` marks, which are wider than stamps. */
const PAGE_GAP = 74;
const HEAD = { length: 10, half: 4.2, gap: 2, eyeGap: 15 };
const SMALL_HEAD = { length: 7, half: 3, gap: 2, eyeGap: 9 };
/** Milliseconds. A shorter skipped time gets no label. */
const LEAST_SKIPPED = 10_000;

/** How many letters can be read in a picture of the usual length, with large labels and with small ones. */
const READABLE = { full: 70, less: 260 };

export function pictureOf(state: SpaceTime, look: PictureOptions, words: PictureWords): Picture {
  const { moment, viewport, turned, filter = EMPTY_FILTER } = look;
  const { spacing, lanes, edge, units, width, height, frame } = pictureLayoutOf(state, look);
  const view: View = {
    state,
    frame,
    lanes,
    moment,
    gap: spacing.gap,
    layout: look.layout ?? 'timed',
    detail: look.detail ?? detailOf(state, viewport, units),
    from: Math.max(0, viewport.start - MARGIN / frame.scale),
    until: drawnTimeOf(state, moment),
    within: turned
      ? { x: 0, y: edge, width, height: height - edge }
      : { x: edge, y: 0, width: width - edge - 6, height },
  };
  const to = viewport.start + viewport.length;
  const spoken = lanes.filter(({ kind, silent }, i) => i === 0 || kind === 'general' || !silent);
  const across = [spoken[0]?.at ?? 0, spoken.at(-1)?.at ?? 0] as const;
  const since = (when: ReadonlyMap<Seat, number>) =>
    [...when]
      .filter(([, time]) => time <= to)
      .map(([seat, time]) => ({ seat, lane: laneOf(view, seat), since: Math.max(edge, positionOnAxis(frame, time)) }));
  return {
    turned,
    width,
    height,
    edge,
    lanes,
    frame,
    across,
    detail: view.detail,
    bound: since(state.bound),
    knows: since(state.knowing),
    ...(state.prelude !== undefined && { prelude: positionOnAxis(frame, timeOfSeq(state, state.prelude)) }),
    folds: foldsIn(view, to),
    ...contents(view, to, { filter, focus: look.focus }, words, across),
  };
}

interface Sheet extends Pick<Picture, 'lanes' | 'edge' | 'width' | 'height' | 'frame'> {
  readonly spacing: Spacing;
  readonly units: number;
}

/** The picture's size and time axis. It is cheap to compute, because nothing is drawn yet. */
export function pictureLayoutOf(
  state: SpaceTime,
  { turned, units = UNITS, breadth = 0, edge = usualEdge(turned), viewport, layout }: PictureOptions,
): Sheet {
  const usual = turned ? turnedSpacing(state, breadth) : SPACING;
  const spacing = layout === 'overview' ? fittedSpacing(state, turned, breadth) : usual;
  const margin = layout === 'overview' ? OVERVIEW.margin : MARGIN;
  const lanes = lanesOf(state, spacing);
  const length = edge + units + AFTER;
  const last = lanes.at(-1)?.at ?? spacing.start;
  const size = turned
    ? { width: Math.max(last + TURNED.start, breadth), height: length }
    : { width: length, height: last + spacing.start * 0.6 };
  const frame = { turned, from: viewport.start, start: edge + margin, scale: (units - margin) / viewport.length };
  return { spacing, lanes, edge, units, frame, ...size };
}

/** Vertical lanes are spread evenly. If that leaves too little room for their marks, silent officers' lanes get less space. */
function turnedSpacing(state: SpaceTime, breadth: number): Spacing {
  const { start } = TURNED;
  const least = state.marks.some(({ shape }) => shape === 'page') ? PAGE_GAP : TURNED.gap;
  const lanes = lanesOf(state, TURNED);
  const room = breadth - 2 * start;
  const even = room / (lanes.length - 1);
  if (even >= least) return { start, gap: even, silentGap: even };
  const factor = Math.max(least / TURNED.gap, room / ((lanes.at(-1)?.at ?? 0) - start));
  return { start, gap: TURNED.gap * factor, silentGap: TURNED.silentGap * factor };
}

/** Spreads the lanes over the whole breadth. */
function fittedSpacing(state: SpaceTime, turned: boolean, breadth: number): Spacing {
  const usual = turned ? TURNED : SPACING;
  const { start } = usual;
  const room = breadth - start * (turned ? 2 : 1.6);
  const factor = room / ((lanesOf(state, usual).at(-1)?.at ?? 0) - start);
  if (usual.silentGap * factor >= OVERVIEW.gap)
    return { start, gap: usual.gap * factor, silentGap: usual.silentGap * factor };
  const gap = Math.max(OVERVIEW.gap, room / (lanesOf(state, usual).length - 1));
  return { start, gap, silentGap: gap };
}

/** Depends on the whole game, so the style does not change while the reader scrolls. */
function detailOf({ flights: { done, open }, time }: SpaceTime, { length }: Viewport, units: number): DetailLevel {
  const letters = (done.length + open.size) * Math.min(1, length / Math.max(1, time));
  const crowd = (letters / units) * UNITS;
  if (crowd <= READABLE.full) return 'full';
  return crowd <= READABLE.less ? 'less' : 'least';
}

type Contents = Pick<Picture, 'letters' | 'marks' | 'periods' | 'waits' | 'threads' | 'small' | 'labels'>;

function contents(
  view: View,
  to: number,
  { filter, focus }: { readonly filter: Filter; readonly focus: Focus | undefined },
  words: PictureWords,
  [first, last]: Picture['across'],
): Contents {
  const { state, frame, from, until, detail } = view;
  const head = detail === 'full' ? HEAD : SMALL_HEAD;
  const flights = spansIn(state.flights, from, to).map((flight) => ({
    ...drawFlight(view, flight, head),
    pale: !letterPassesFilter(filter, flight.letter),
  }));
  const marks = marksBetween(state, from, to).map((mark): PictureMark => {
    const point = at(view, mark.time, mark.seat);
    const pale = !markPassesFilter(filter, mark);
    return {
      key: `${mark.seq} ${mark.type} ${mark.seat}`,
      mark,
      point,
      centre: centreOf(view, mark.shape, point),
      pale,
    };
  });
  const waits = spansIn(state.waits, from, to);
  const periods = spansIn(state.periods, from, to);
  const least = detail === 'least';
  const small = (least ? [true, false] : []).map((pale) => {
    const letters = flights.filter((each) => each.pale === pale).map(({ flight }) => flight);
    const lying = waits.filter(({ letter }) => letterPassesFilter(filter, letter) !== pale);
    const own = marks.filter((each) => each.pale === pale).map(({ mark }) => mark);
    return { pale, shapes: smallShapes(view, [first - 48, last], letters, lying, own) };
  });
  return {
    letters: flights.map(({ flight, line, arrow, pale }) => ({
      key: flight.nth,
      letter: flight.letter,
      army: flight.army,
      pale,
      style: flight.style,
      fate: flight.fate,
      sent: flight.sent,
      ended: flight.ended,
      // At the least detail, letters are drawn as merged paths. Only their positions are needed here.
      shaft: least ? '' : linePath(arrow ?? line),
      head: least || arrow === null ? '' : polygonPath(arrow.head),
      ...line,
    })),
    marks,
    periods: placePeriods(view, periods),
    waits: least
      ? []
      : waits.map(({ letter, army, start, end }) => {
          const ends = { start: at(view, start, letter.to), end: at(view, end ?? until, letter.to) };
          return { key: letter.id, army, d: linePath(ends), pale: !letterPassesFilter(filter, letter) };
        }),
    threads: least
      ? []
      : state.chosen
          .filter(({ time, quorum }) => time >= from && (quorum?.[0]?.time ?? time) <= to)
          .map((mark) => ({
            seq: mark.seq,
            pale: !markPassesFilter(filter, mark),
            points: (mark.quorum ?? []).map((vote) => centreOf(view, 'stamp', at(view, vote.time, vote.seat))),
            rule: positionOnAxis(frame, mark.time),
          })),
    small,
    labels: labelsIn(view, flights, marks, periods, words, focus),
  };
}

function foldsIn({ state: { folds }, frame, from }: View, to: number): Picture['folds'] {
  return folds
    .slice(
      binarySearch(folds, ({ time }) => time >= from),
      binarySearch(folds, ({ time }) => time > to),
    )
    .filter(({ skipped }) => skipped >= LEAST_SKIPPED)
    .map(({ time, skipped }, i, all) => {
      const offset = positionOnAxis(frame, time);
      return { offset, skipped, room: positionOnAxis(frame, all[i + 1]?.time ?? to) - offset };
    });
}
