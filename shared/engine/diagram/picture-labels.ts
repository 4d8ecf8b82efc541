/** Lists the labels of a picture, and the candidate positions of each. */
import type { Letter } from '../game/message-log.ts';
import { isMistakeIn } from '../game/outline.ts';
import { isProposer, type Seat } from '../game/seats.ts';
import type { Line, Point } from './geometry.ts';
import {
  LINE_HEIGHT,
  boxesOverlap,
  placeLabels,
  widthOf,
  wrapText,
  type Box,
  type Label,
  type LabelPosition,
  type LabelToPlace,
} from './labels.ts';
import { ballotNumberOf, type Mark, type Mishap, type Period, type ProtocolMark } from './space-time.ts';
import { at, markBox, TRIANGLE_LIFT, type DrawnFlight, type View } from './view.ts';

type LabelKind = 'letter' | 'captured' | 'knows' | 'order' | 'mishap' | 'chosen' | 'doubt' | 'breach';

export interface PictureLabel extends Label {
  readonly army: number | null;
  readonly kind: LabelKind;
  /** The event that the label belongs to. Before that event, the label is in the future. */
  readonly seq: number;
}

export interface PictureWords {
  readonly letter: (letter: Letter) => readonly string[];
  /** Also says what a letter leaves out, which may be the mistake. */
  readonly inFull: (letter: Letter) => readonly string[];
  readonly captured: string;
  readonly doubt: string;
  /** The label of a diamond, an eye or a pennant, and the text on a page. */
  readonly mark: (mark: ProtocolMark) => string;
  readonly mishap: (what: Mishap['what']) => string;
  readonly rule: (id: string) => string;
}

/** Labels are placed in this order, so the moments that matter most to the game's account get the free space first. */
const RANKS = ['decision', 'offence', 'proposal', 'breach', 'crucial', 'proof', 'refusal', 'routine'] as const;

interface LabelRequest extends LabelToPlace {
  readonly rank?: (typeof RANKS)[number];
  readonly kind: LabelKind;
  readonly army: number | null;
  readonly seq: number;
}

/** A seat, and the event of its move. */
export interface Focus {
  readonly seat: Seat;
  readonly seq: number;
}

export interface PlacedMark {
  readonly key: string;
  readonly mark: Mark;
  readonly point: Point;
  /** The mark's centre. It is shifted towards the past, so that the mark ends at its act. */
  readonly centre: Point;
}

/** An officer's equal letters share one label if they leave within this time of each other. */
const FAN_MS = 4000;
const RULE_WIDTH = 210;
/** More requests than this would hide an overview under their labels. */
const OVERVIEW_LABELS = 16;

const TURNED_SCALE = 12 / 14;

/** The size of labels, relative to the font that `widthOf` measures. */
export const labelScale = ({ turned }: { readonly turned: boolean }): number => (turned ? TURNED_SCALE : 1);

/** All `flights` and `marks` are obstacles. Only those that are not `pale` get labels. */
export function labelsIn(
  view: View,
  flights: readonly (DrawnFlight & { readonly pale: boolean })[],
  marks: readonly (PlacedMark & { readonly pale: boolean })[],
  periods: readonly Period[],
  words: PictureWords,
  focus?: Focus,
): readonly PictureLabel[] {
  const least = view.detail === 'least';
  const isOverview = view.layout === 'overview';
  const isBare = least || isOverview;
  const brightMarks = marks.filter(({ pale }) => !pale);
  const bright = flights.filter(({ pale }) => !pale);
  const requests = [
    ...newlyChosen(view, focus ? marks : brightMarks).flatMap((each) => chosenLabel(view, each, words)),
    ...brightMarks.flatMap((each) => mishapLabel(view, each, words)),
    ...(least ? [] : periods.flatMap((each) => doubtLabel(view, each, words))),
    ...(focus ? focusLabels(view, bright, brightMarks, words, focus) : []),
    ...(isOverview && !focus ? requestLabels(view, bright, words) : []),
    ...(isBare ? [] : letterLabels(view, bright, brightMarks, words)),
    ...(isBare ? [] : ruleLabels(view, brightMarks, words)),
    ...(isOverview ? [] : brightMarks.flatMap((each) => markLabel(view, each, words))),
  ].sort((a, b) => RANKS.indexOf(a.rank ?? 'routine') - RANKS.indexOf(b.rank ?? 'routine'));
  const byKey = new Map(requests.map((request) => [request.key, request]));
  const obstacles = {
    within: view.within,
    // At the least detail, labels have a halo and may cover the marks.
    lines: least && !focus ? [] : (focus ? bright : flights).map(({ line }) => line),
    lanes: least && !focus ? [] : laneBoxes(view, marks),
    losses: least
      ? []
      : flights.flatMap(({ flight, line: { end } }) =>
          flight.fate === 'captured' ? [{ x: end.x - 28, y: end.y - 17, width: 56, height: 34 }] : [],
        ),
    boxes: least ? [] : [...marks.map((each) => boxAround(view, each)), ...flights.flatMap(endBox)],
  };
  return placeLabels(requests, obstacles, labelScale(view.frame)).flatMap((label) => {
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

function chosenLabel(view: View, { key, mark, point }: PlacedMark, words: PictureWords): readonly LabelRequest[] {
  if (mark.shape !== 'diamond') return [];
  const line = words.mark(mark);
  // This label has a larger font than the others.
  const width = widthOf(line) * 1.17;
  const positions = rulePositions(view, point);
  const label = { key, lines: [line], width, positions, kind: 'chosen', army: null, seq: mark.seq } as const;
  const isFirst = view.state.chosen.find(({ value }) => value === mark.value) === mark;
  if (view.layout === 'overview') return [{ ...label, rank: 'decision', needed: true }];
  const top = { x: point.x, y: (view.lanes[0]?.at ?? 0) - 48 };
  return [isFirst ? { ...label, rank: 'decision', targets: view.frame.turned ? [point] : [point, top] } : label];
}

/** The label clears the mark and a general's wide lane, and may cover letters. */
function mishapLabel(
  { frame }: View,
  { key, mark, point: { x, y } }: PlacedMark,
  words: PictureWords,
): readonly LabelRequest[] {
  if (mark.shape !== 'badge') return [];
  // With a vertical time axis, the bars that show a seat as down lie below the raid's mark.
  const positions = [
    ...(frame.turned ? sidePositions({ x, y: y + 5 }, 18) : []),
    ...[32, -22].map((dy): LabelPosition => ({ at: { x: x - 12, y: y + dy }, anchor: 'start' })),
    ...[32, -22].map((dy): LabelPosition => ({ at: { x: x + 12, y: y + dy }, anchor: 'end' })),
  ];
  return [
    {
      key,
      lines: [words.mishap(mark.what)],
      positions,
      opaque: true,
      rank: 'decision',
      kind: 'mishap',
      army: null,
      seq: mark.seq,
    },
  ];
}

/** The label lies in the lane, at the first free place of the period. In a vertical diagram, it is centred on the lane. */
function doubtLabel(view: View, { seat, kind, seq, start, end }: Period, words: PictureWords): readonly LabelRequest[] {
  if (kind !== 'doubt') return [];
  const from = at(view, Math.max(start, view.from), seat);
  const to = at(view, end ?? view.until, seat);
  const { turned } = view.frame;
  const width = widthOf(words.doubt) * (turned ? TURNED_SCALE : 1);
  const room = turned ? to.y - from.y - 20 : to.x - from.x - width;
  const positions = Array.from({ length: Math.min(12, Math.max(0, Math.floor(room / 20))) }, (_, i): LabelPosition => {
    const by = 8 + 20 * i;
    return {
      at: turned ? { x: from.x - width / 2, y: from.y + by + 12 } : { x: from.x + by, y: from.y + 5 },
      anchor: 'start',
    };
  });
  return [
    {
      key: `doubt ${seq}`,
      lines: [words.doubt],
      positions,
      needed: true,
      inLane: true,
      rank: 'decision',
      kind: 'doubt',
      army: null,
      seq,
    },
  ];
}

function markLabel(
  { state, detail, frame }: View,
  { key, mark, point }: PlacedMark,
  words: PictureWords,
): readonly LabelRequest[] {
  const positions = [
    ...(frame.turned ? [4, 14, -6] : []).flatMap((dy) => sidePositions({ ...point, y: point.y + dy }, 20)),
    ...positionsAround(point),
  ];
  const shared = { key, army: null, seq: mark.seq };
  if (mark.shape === 'eye') {
    const [first] = state.knowing.keys();
    const told =
      mark.seat === first &&
      detail !== 'least' &&
      ({ rank: 'proof', targets: [-12, 12].map((dy) => ({ ...point, y: point.y + dy })) } as const);
    return [{ ...shared, positions, lines: [words.mark(mark)], kind: 'knows', ...told }];
  }
  if (mark.shape !== 'pennant') return [];
  const byFlag = [-10, 0].flatMap((dy) => sidePositions({ x: point.x + 8, y: point.y + dy }, 13));
  return [{ ...shared, positions: byFlag, lines: [words.mark(mark)], kind: 'order' }];
}

/** Each seat's first breach of a rule has the rule's name. A safe departure from the textbook has only its title. */
function ruleLabels(
  { state, frame }: View,
  marks: readonly PlacedMark[],
  words: PictureWords,
): readonly LabelRequest[] {
  const named = new Set<string>();
  return marks.flatMap(({ key, mark, centre }): LabelRequest[] => {
    const rule = mark.shape === 'triangle' ? mark.rules.find((id) => isMistakeIn(state.outline, id)) : undefined;
    if (rule === undefined || named.has(`${mark.seat} ${rule}`)) return [];
    named.add(`${mark.seat} ${rule}`);
    const lines = wrapText(words.rule(rule), RULE_WIDTH);
    const targets = [-8, 8].map((dx) => ({ x: centre.x + dx, y: centre.y - TRIANGLE_LIFT }));
    return [
      {
        key,
        lines,
        unwrapped: words.rule(rule),
        positions: frame.turned ? [-20, -8].flatMap((dy) => sidePositions({ ...centre, y: centre.y + dy }, 20)) : [],
        targets,
        rank: 'breach',
        kind: 'breach',
        army: null,
        seq: mark.seq,
      },
    ];
  });
}

function letterLabels(
  view: View,
  flights: readonly DrawnFlight[],
  marks: readonly PlacedMark[],
  words: PictureWords,
): readonly LabelRequest[] {
  const { notation, outline } = view.state;
  const offences = new Set(
    marks.flatMap(({ mark }) =>
      mark.shape === 'triangle' && mark.rules.some((id) => isMistakeIn(outline, id)) ? [mark.seq] : [],
    ),
  );
  const fans = new Map<string, number>();
  const said = new Set<string>();
  return flights
    .toSorted((a, b) => a.flight.nth - b.flight.nth)
    .flatMap(({ flight, line }): LabelRequest[] => {
      const { letter, start, fate, style, sent: seq } = flight;
      const key = `letter ${flight.nth}`;
      const lines = words.letter(letter);
      const taken =
        fate === 'captured' ? [capturedLabel(`${key} x`, line.end, words.captured, flight.ended ?? seq)] : [];
      const isReply = !isProposer(letter.from);
      const content = `${isReply ? letter.to : letter.from} ${lines.join(' ')}`;
      const usual = notation.isCrucial?.(letter)
        ? 'crucial'
        : !isReply && style === 'thick'
          ? 'proposal'
          : style === 'dashed'
            ? 'refusal'
            : 'routine';
      // Of equal letters and of copies, only the first must have a label.
      const rank = offences.delete(seq) ? 'offence' : said.has(content) ? 'routine' : usual;
      said.add(content);
      // In rows, the lines are long and far apart, so a label on its line is clearer than one with a leader.
      const lastResort =
        view.layout === 'rows'
          ? { onLine: positionsOn(line, lines.length) }
          : { targets: pointsOn(view, line, isReply) };
      const label = { key, lines, kind: 'letter', army: flight.army, seq, rank } as const;
      const shared = rank === 'routine' ? label : { ...label, ...lastResort };
      if (isReply) {
        // Where space is tight, a reply shows only its kind. A second line is too important to drop.
        const short = lines.length === 1 && rank !== 'offence' ? lines[0]?.split(' ')[0] : undefined;
        return [
          ...taken,
          {
            ...shared,
            short,
            alone: view.frame.turned,
            positions: view.frame.turned ? cornerPositions(line, lines.length) : positionsBeside(view, line),
          },
        ];
      }
      const before = fans.get(content);
      fans.set(content, start);
      if (rank === 'routine' && before !== undefined && Math.abs(start - before) <= FAN_MS) return taken;
      return [...taken, { ...shared, positions: fanPositions(view, letter.from, line) }];
    });
}

/**
 * The letter that a move sent, and the replies that it had to respect: of each kind that the seat had sent or been sent, the one
 * with the highest number. For an officer, only crucial replies count.
 */
function focusLabels(
  view: View,
  flights: readonly DrawnFlight[],
  marks: readonly PlacedMark[],
  words: PictureWords,
  { seat, seq }: Focus,
): readonly LabelRequest[] {
  const { notation, outline } = view.state;
  const isGround = ({ letter, sent, ended, fate, style }: DrawnFlight['flight']): boolean =>
    isProposer(seat)
      ? letter.to === seat && fate === 'arrived' && (ended ?? seq) <= seq && notation.isCrucial?.(letter) === true
      : letter.from === seat && sent < seq && style !== 'dashed';
  const numberOf = ({ flight }: DrawnFlight): number => ballotNumberOf(flight.letter) ?? 0;
  const ascending = flights.filter(({ flight }) => isGround(flight)).sort((a, b) => numberOf(a) - numberOf(b));
  const grounds = new Map(ascending.map((one) => [one.flight.letter.kind, one]));
  const move = flights.find(({ flight }) => flight.sent === seq && flight.letter.from === seat);
  const isOffence = marks.some(
    ({ mark }) => mark.seq === seq && mark.shape === 'triangle' && mark.rules.some((id) => isMistakeIn(outline, id)),
  );
  return [...(move ? [move] : []), ...grounds.values()].map((one): LabelRequest => {
    const { letter, nth, army, sent } = one.flight;
    const look =
      one === move && isOffence ? ({ kind: 'breach', army: null } as const) : ({ kind: 'letter', army } as const);
    const lines = words.inFull(letter);
    const positions = isProposer(letter.from) ? fanPositions(view, letter.from, one.line) : [];
    return { key: `letter ${nth}`, lines, positions, targets: [one.line.start], rank: 'offence', seq: sent, ...look };
  });
}

/** In an overview: a label for each different request, where it first leaves its officer. Of many, only proposals have one. */
function requestLabels(view: View, flights: readonly DrawnFlight[], words: PictureWords): readonly LabelRequest[] {
  const said = new Set<string>();
  const labels = flights
    .filter(({ flight }) => isProposer(flight.letter.from))
    .sort((a, b) => a.flight.nth - b.flight.nth)
    .flatMap(({ flight: { letter, nth, army, style, sent: seq }, line }): LabelRequest[] => {
      const lines = words.letter(letter);
      const content = `${letter.from} ${lines.join(' ')}`;
      if (said.has(content)) return [];
      said.add(content);
      const positions = fanPositions(view, letter.from, line);
      const rank = style === 'thick' ? 'proposal' : 'routine';
      return [{ key: `letter ${nth}`, lines, positions, needed: true, kind: 'letter', army, seq, rank }];
    });
  return labels.length <= OVERVIEW_LABELS ? labels : labels.filter(({ rank }) => rank === 'proposal');
}

/** Positions at which a label is centred on a line. Those near the middle come first. */
function positionsOn({ start, end }: Line, lines: number): readonly LabelPosition[] {
  const drop = 4 - ((lines - 1) * LINE_HEIGHT * TURNED_SCALE) / 2;
  return [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9].map((part) => ({
    at: { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part + drop },
    anchor: 'middle',
  }));
}

/** The visible points of a letter at which a leader may end. An officer's letters are named where they leave. */
function pointsOn({ within }: View, { start, end }: Line, isReply: boolean): readonly Point[] {
  return (isReply ? [0.5, 0, 0.3, 0.75] : [0, 0.3])
    .map((part) => ({ x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part }))
    .filter((point) => boxesOverlap(within, { ...point, width: 0, height: 0 }));
}

function boxAround(view: View, { mark, point }: PlacedMark): Box {
  const { x, y, width, height } = markBox(view, mark.shape, point);
  const glow = mark.shape === 'stamp' && typeof mark.golden === 'number' ? 5 : 0;
  return { x: x - glow, y: y - glow, width: width + 2 * glow, height: height + 2 * glow };
}

/** The box at the end of a line, around a walking messenger's letter or a captured one's cross. */
function endBox({ flight, line: { end } }: DrawnFlight): readonly Box[] {
  return flight.fate !== 'arrived' ? [{ x: end.x - 10, y: end.y - 7.5, width: 20, height: 15 }] : [];
}

/** Positions for a shared label at the letters' start: outside the outer lane, or above if time runs down. */
function fanPositions({ frame, lanes, layout }: View, seat: Seat, line: Line): readonly LabelPosition[] {
  const { x, y } = line.start;
  if (frame.turned) {
    const sides = sidePositions({ x, y: y - 6 }, 8);
    return [
      ...(line.end.x < x ? sides.toReversed() : sides),
      ...(layout === 'overview' ? [] : cornerPositions(line, 1)),
    ];
  }
  const above = lanes[0]?.seat === seat;
  const rows = above ? [-14, -32] : [22, 40];
  return rows.flatMap((dy): LabelPosition[] => [
    { at: { x: x - 6, y: y + dy }, anchor: 'start' },
    ...[70, 40, 6].map((dx): LabelPosition => ({ at: { x: x + dx, y: y + dy }, anchor: 'end' })),
  ]);
}

/** Positions 9 units beside the line. Those near the middle come first, and right comes before left. */
function positionsBeside(view: View, line: Line): readonly LabelPosition[] {
  const { start, end } = line;
  return partsOf(view, line).flatMap((part): LabelPosition[] => {
    const middle = { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part + 4 };
    // A slanted line drifts towards the text over the text's height, so add that much clearance.
    const lean = Math.min(60, Math.abs((end.x - start.x) / (end.y - start.y || 1)) * 9);
    return [
      { at: { x: middle.x + 9 + lean, y: middle.y }, anchor: 'start' },
      { at: { x: middle.x - 9 - lean, y: middle.y }, anchor: 'end' },
    ];
  });
}

function sidePositions({ x, y }: Point, gap: number): readonly LabelPosition[] {
  return [
    { at: { x: x + gap, y }, anchor: 'start' },
    { at: { x: x - gap, y }, anchor: 'end' },
  ];
}

/** Positions at which a corner of the label almost touches a descending line: first above it, then below it. */
function cornerPositions({ start, end }: Line, lines: number): readonly LabelPosition[] {
  const way = end.x < start.x ? -1 : 1;
  const [ahead, behind] = way > 0 ? (['start', 'end'] as const) : (['end', 'start'] as const);
  const rise = 5 + (lines - 1) * LINE_HEIGHT * TURNED_SCALE;
  const points = [0.3, 0.2, 0.4, 0.12, 0.5, 0.05, 0.6, 0.7, 0.8, 0.9].map((part) => ({
    x: start.x + (end.x - start.x) * part,
    y: start.y + (end.y - start.y) * part,
  }));
  return [
    ...points.map(({ x, y }) => ({ at: { x: x + 3 * way, y: y - rise }, anchor: ahead })),
    ...points.toReversed().map(({ x, y }) => ({ at: { x: x - 3 * way, y: y + 12 }, anchor: behind })),
  ];
}

/** The fractions of a line's length at which it lies between two lanes. Those near the middle of the line come first. */
function partsOf({ lanes }: View, { start, end }: Line): readonly number[] {
  const parts = lanes.slice(1).flatMap(({ at }, i) => {
    const gutter = (at + (lanes[i]?.at ?? at)) / 2;
    return [0, -10, 10].map((by) => (gutter + by - start.y) / (end.y - start.y || 1));
  });
  return parts.filter((part) => part > 0 && part < 1).sort((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5));
}

/** Positions at the end of the line that crosses all lanes. */
function rulePositions({ frame, lanes, within }: View, { x, y }: Point): readonly LabelPosition[] {
  if (frame.turned) {
    const side = { x: within.x + within.width - 4, y: y + 16 };
    return [
      { at: side, anchor: 'end' },
      { at: { ...side, y: y - 8 }, anchor: 'end' },
      ...[16, -8].map((dy): LabelPosition => ({ at: { x: within.x + 4, y: y + dy }, anchor: 'start' })),
    ];
  }
  const above = (lanes[0]?.at ?? 0) - 40;
  return [
    { at: { x: x - 6, y: above }, anchor: 'end' },
    { at: { x: x + 6, y: above }, anchor: 'start' },
    { at: { x: x - 6, y: above - 18 }, anchor: 'end' },
    { at: { x: x + 6, y: above - 18 }, anchor: 'start' },
  ];
}

/** Lanes are obstacles, because they would strike through a label. In a vertical diagram, the diamonds' lines are instead. */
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

function positionsAround({ x, y }: Point): readonly LabelPosition[] {
  return [
    { at: { x: x + 8, y: y + 28 }, anchor: 'start' },
    { at: { x: x + 8, y: y - 21 }, anchor: 'start' },
    { at: { x: x - 8, y: y + 28 }, anchor: 'end' },
    { at: { x: x - 8, y: y - 21 }, anchor: 'end' },
  ];
}

function capturedLabel(key: string, { x, y }: Point, words: string, seq: number): LabelRequest {
  const positions = sidePositions({ x, y: y + 5 }, 14);
  return { key, lines: [words], positions, byCross: true, kind: 'captured', army: null, seq };
}
