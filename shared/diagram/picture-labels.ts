/** Lists the labels of a picture, and the candidate positions of each. */
import type { Letter } from '../game/message-log.ts';
import { isProposer, type Seat } from '../game/seats.ts';
import { PROJECTOR_LABEL_SCALE } from './projector.ts';
import type { Line, Point } from './geometry.ts';
import { placeLabels, widthOf, type Box, type Label, type Place, type Wanted } from './labels.ts';
import type { Mark, Mishap, Period, ProtocolMark } from './space-time.ts';
import { at, sizeOf, type Drawn, type View } from './view.ts';

type LabelKind = 'letter' | 'captured' | 'knows' | 'order' | 'mishap' | 'chosen' | 'doubt';

export interface PictureLabel extends Label {
  readonly army: number | null;
  readonly kind: LabelKind;
  /** The event that the label belongs to. Before that event, the label is in the future. */
  readonly seq: number;
}

/** The texts for letters and marks, in the reader's language. */
export interface Words {
  readonly letter: (letter: Letter) => readonly string[];
  readonly captured: string;
  readonly doubt: string;
  /** The label of a diamond, an eye or a pennant, and the text on a page. */
  readonly mark: (mark: ProtocolMark) => string;
  readonly mishap: (what: Mishap['what']) => string;
}

interface LabelRequest extends Wanted {
  readonly kind: LabelKind;
  readonly army: number | null;
  readonly seq: number;
}

interface PlacedMark {
  readonly key: string;
  readonly mark: Mark;
  readonly point: Point;
  readonly centre: Point;
}

/** An officer's equal letters share one label if they leave within this time of each other. */
const FAN_MS = 4000;

/** All `flights` and `marks` are obstacles. Only those that are not `pale` get labels. */
export function labelsIn(
  view: View,
  flights: readonly (Drawn & { readonly pale: boolean })[],
  marks: readonly (PlacedMark & { readonly pale: boolean })[],
  periods: readonly Period[],
  words: Words,
): readonly PictureLabel[] {
  const least = view.detail === 'least';
  const brightMarks = marks.filter(({ pale }) => !pale);
  const bright = flights.filter(({ pale }) => !pale);
  const requests = [
    ...newlyChosen(view, brightMarks).flatMap((each) => chosenLabel(view, each, words)),
    ...brightMarks.flatMap((each) => mishapLabel(view, each, words)),
    ...(least ? [] : periods.flatMap((each) => doubtLabel(view, each, words))),
    ...(least ? [] : letterLabels(view, bright, words)),
    ...brightMarks.flatMap((each) => markLabel(each, words)),
  ];
  const byKey = new Map(requests.map((request) => [request.key, request]));
  const obstacles = {
    within: view.within,
    // At the least detail, labels have a halo and may cover the marks.
    lines: least ? [] : flights.map(({ line }) => line),
    lanes: least ? [] : laneBoxes(view, marks),
    boxes: least ? [] : [...marks.map((each) => boxAround(view, each)), ...flights.flatMap(slipBox)],
  };
  return placeLabels(requests, obstacles, view.projected ? PROJECTOR_LABEL_SCALE : 1).flatMap((label) => {
    const request = byKey.get(label.key);
    return request === undefined ? [] : [{ ...label, kind: request.kind, army: request.army, seq: request.seq }];
  });
}

/** At the least detail, a value that is chosen repeatedly gets only one label. */
function newlyChosen<T extends PlacedMark>({ detail, state: { chosen } }: View, marks: readonly T[]): readonly T[] {
  if (detail !== 'least') return marks;
  const firsts = new Map<ProtocolMark['value'], number>();
  for (const { value, seq } of chosen) if (!firsts.has(value)) firsts.set(value, seq);
  return marks.filter(({ mark }) => mark.shape === 'diamond' && firsts.get(mark.value) === mark.seq);
}

function chosenLabel(view: View, { key, mark, point }: PlacedMark, words: Words): readonly LabelRequest[] {
  if (mark.shape !== 'diamond') return [];
  const line = words.mark(mark);
  // This label has a larger font than the others.
  const width = widthOf(line) * 1.2;
  const places = rulePlaces(view, point);
  return [{ key, lines: [line], width, headroom: 6, places, kind: 'chosen', army: null, seq: mark.seq }];
}

/** The label clears the mark and a general's wide lane, and may cover letters. */
function mishapLabel(
  { frame }: View,
  { key, mark, point: { x, y } }: PlacedMark,
  words: Words,
): readonly LabelRequest[] {
  if (mark.shape !== 'badge') return [];
  // If time runs down, a raid's bars lie below its mark.
  const beside: readonly Place[] = [
    { at: { x: x + 18, y: y + 5 }, anchor: 'start' },
    { at: { x: x - 18, y: y + 5 }, anchor: 'end' },
  ];
  const places = [
    ...(frame.turned ? beside : []),
    ...[32, -22].map((dy): Place => ({ at: { x: x - 12, y: y + dy }, anchor: 'start' })),
    ...[32, -22].map((dy): Place => ({ at: { x: x + 12, y: y + dy }, anchor: 'end' })),
  ];
  return [{ key, lines: [words.mishap(mark.what)], places, opaque: true, kind: 'mishap', army: null, seq: mark.seq }];
}

/** The label lies in the lane, at the first free place of the period. If time runs down, it is centred on the lane. */
function doubtLabel(view: View, { seat, kind, seq, start, end }: Period, words: Words): readonly LabelRequest[] {
  if (kind !== 'doubt') return [];
  const [from, to] = [at(view, Math.max(start, view.from), seat), at(view, end ?? view.until, seat)];
  const width = widthOf(words.doubt);
  const { turned } = view.frame;
  const room = turned ? to.y - from.y - 20 : to.x - from.x - width;
  const places = Array.from({ length: Math.min(12, Math.max(0, Math.floor(room / 20))) }, (_, i): Place => {
    const by = 8 + 20 * i;
    return {
      at: turned ? { x: from.x - width / 2, y: from.y + by + 12 } : { x: from.x + by, y: from.y + 5 },
      anchor: 'start',
    };
  });
  return [
    { key: `doubt ${seq}`, lines: [words.doubt], places, needed: true, inLane: true, kind: 'doubt', army: null, seq },
  ];
}

function markLabel({ key, mark, point }: PlacedMark, words: Words): readonly LabelRequest[] {
  const places = aroundPlaces(point);
  const shared = { key, places, army: null, seq: mark.seq };
  if (mark.shape === 'eye') return [{ ...shared, lines: [words.mark(mark)], kind: 'knows' }];
  return mark.shape === 'pennant' ? [{ ...shared, lines: [words.mark(mark)], kind: 'order' }] : [];
}

function letterLabels(view: View, flights: readonly Drawn[], words: Words): readonly LabelRequest[] {
  const fans = new Map<string, number>();
  const reports = new Set<string>();
  return flights.flatMap(({ flight, line }): LabelRequest[] => {
    const { letter, start, fate, sent: seq } = flight;
    const key = `letter ${flight.nth}`;
    const lines = words.letter(letter);
    const taken = fate === 'captured' ? [capturedLabel(`${key} x`, line.end, words.captured, flight.ended ?? seq)] : [];
    const shared = { key, lines, kind: 'letter', army: flight.army, seq } as const;
    if (!isProposer(letter.from)) {
      // Of equal crucial letters, only the first has a label that may cover letters.
      const report = `${letter.to} ${lines.join(' ')}`;
      const needed = view.projected && view.state.notation.isCrucial?.(letter) === true && !reports.has(report);
      if (needed) reports.add(report);
      // Where space is tight, a reply shows only its kind. A second line is too important to drop.
      const short = lines.length === 1 ? lines[0]?.split(' ')[0] : undefined;
      return [...taken, { ...shared, short, needed, places: besidePlaces(view, line) }];
    }
    const fan = `${letter.from} ${lines.join(' ')}`;
    const before = fans.get(fan);
    fans.set(fan, start);
    if (before !== undefined && Math.abs(start - before) <= FAN_MS) return taken;
    return [...taken, { ...shared, places: fanPlaces(view, letter.from, line.start) }];
  });
}

function boxAround(view: View, { mark, centre }: PlacedMark): Box {
  const { width, height } = sizeOf(view, mark.shape);
  return { x: centre.x - width / 2, y: centre.y - height / 2, width, height };
}

/** The box of the letter icon that a walking messenger shows. */
function slipBox({ flight, line: { end } }: Drawn): readonly Box[] {
  return flight.fate === 'walking' ? [{ x: end.x - 10, y: end.y - 7.5, width: 20, height: 15 }] : [];
}

/**
 * One label for an officer's letters, where they leave. It stands outside the outer lane, or right of it if time runs
 * down.
 */
function fanPlaces({ frame, lanes }: View, seat: Seat, { x, y }: Point): readonly Place[] {
  if (frame.turned) {
    return [-6, 12, 26, -20].map((dy) => ({ at: { x: x + 9, y: y + dy }, anchor: 'start' as const }));
  }
  const above = lanes[0]?.seat === seat;
  const rows = above ? [-14, -32] : [22, 40];
  return rows.map((dy) => ({ at: { x: x - 6, y: y + dy }, anchor: 'start' }));
}

/** Positions 9 units beside the line. Those near the middle come first, and right comes before left. */
function besidePlaces(view: View, line: Line): readonly Place[] {
  const { start, end } = line;
  return partsOf(view, line).flatMap((part): Place[] => {
    const middle = { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part + 4 };
    // A slanted line comes nearer within the height of the words.
    const lean = Math.min(60, Math.abs((end.x - start.x) / (end.y - start.y || 1)) * 9);
    return [
      { at: { x: middle.x + 9 + lean, y: middle.y }, anchor: 'start' },
      { at: { x: middle.x - 9 - lean, y: middle.y }, anchor: 'end' },
    ];
  });
}

const TURNED_PARTS = [0.5, 0.36, 0.64, 0.24, 0.76];

/** Where a line crosses the space between the lanes. Places near the middle of the line come first. */
function partsOf({ frame, lanes, projected }: View, { start, end }: Line): readonly number[] {
  if (frame.turned) return TURNED_PARTS;
  const parts = lanes.slice(1).flatMap(({ at }, i) => {
    const gutter = (at + (lanes[i]?.at ?? at)) / 2;
    return (projected ? [0, -5, 5, -10, 10, -16] : [0, -10, 10]).map(
      (by) => (gutter + by - start.y) / (end.y - start.y || 1),
    );
  });
  return parts.filter((part) => part > 0 && part < 1).sort((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5));
}

/** Positions at the end of the line that crosses all lanes. */
function rulePlaces({ frame, lanes, within }: View, { x, y }: Point): readonly Place[] {
  if (frame.turned) {
    const side = { x: within.x + within.width - 4, y: y + 16 };
    return [
      { at: side, anchor: 'end' },
      { at: { ...side, y: y - 8 }, anchor: 'end' },
    ];
  }
  const above = (lanes[0]?.at ?? 0) - 40;
  return [
    { at: { x: x + 8, y: above }, anchor: 'start' },
    { at: { x: x - 8, y: above }, anchor: 'end' },
    { at: { x: x + 8, y: above - 18 }, anchor: 'start' },
    { at: { x: x - 8, y: above - 18 }, anchor: 'end' },
  ];
}

/** Lanes are obstacles, because a lane would strike through a label. If time runs down, a diamond's rule would. */
function laneBoxes({ frame, lanes, within }: View, marks: readonly PlacedMark[]): readonly Box[] {
  if (frame.turned) {
    const rules = marks.filter(({ mark }) => mark.shape === 'diamond');
    return rules.map(({ point }) => ({ x: within.x, y: point.y - 1, width: within.width, height: 2 }));
  }
  return lanes.map(({ kind, at: y }) => {
    const half = kind === 'general' ? 17 : 1;
    return { x: within.x, y: y - half, width: within.width, height: 2 * half };
  });
}

function aroundPlaces({ x, y }: Point): readonly Place[] {
  return [
    { at: { x: x + 8, y: y + 26 }, anchor: 'start' },
    { at: { x: x + 8, y: y - 16 }, anchor: 'start' },
    { at: { x: x - 8, y: y + 26 }, anchor: 'end' },
    { at: { x: x - 8, y: y - 16 }, anchor: 'end' },
  ];
}

function capturedLabel(key: string, { x, y }: Point, words: string, seq: number): LabelRequest {
  const places: readonly Place[] = [
    { at: { x: x + 14, y: y + 5 }, anchor: 'start' },
    { at: { x: x - 14, y: y + 5 }, anchor: 'end' },
  ];
  return { key, lines: [words], places, kind: 'captured', army: null, seq };
}
