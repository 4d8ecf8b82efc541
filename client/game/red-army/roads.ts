/**
 * Where messengers are drawn for whoever controls the valley. Each has a spot of its own beside its road, and keeps it
 * until it has gone. So a target never moves from under a finger, and none hides another.
 */
import type { Point } from '../../ui/board/hill.ts';
import { gateOf, hillDepthOf, valleyFloorOf, type BoardFlight, type Layout } from '../../ui/board/layout.ts';

/** In pixels. */
export interface Size {
  readonly width: number;
  readonly height: number;
}

type Way = Pick<BoardFlight, 'key' | 'from' | 'to'>;

interface Gates {
  readonly from: Point;
  readonly to: Point;
}

export interface Placement {
  /** Below 1 if the spots have to shrink for all of them to fit. */
  readonly scale: number;
  /** The middle of each messenger's spot. */
  readonly spots: ReadonlyMap<string, Point>;
}

/** How far along its road a messenger is best seen. It is nearer to its sender, but clear of that camp's other letters. */
const BEST_SEEN_AT = 0.45;
/**
 * What a spot costs, in pixels along the road: for each pixel beside the road, and for covering a hill, a landmark or
 * another letter's road.
 */
const COST = { aside: 3, hill: 400, landmark: 100, road: 60 };
const SHRINK = 0.9;

/**
 * Gives each newcomer the free spot that is nearest to its road. `kept` has the spots that were given before. One whose
 * messenger has gone is avoided, so that a late tap doesn't hit a newcomer.
 */
export function placeMessengers(
  layout: Layout,
  size: Size,
  ways: readonly Way[],
  kept: ReadonlyMap<string, Point> = new Map(),
): Placement {
  const vacated = [...kept].flatMap(([key, spot]) => (ways.some((way) => way.key === key) ? [] : [spot]));
  const landmarks = [redCampOf(layout), ...vacated];
  const inOrder = ways.toSorted((a, b) => Number(kept.has(b.key)) - Number(kept.has(a.key)));
  for (let scale = 1; ; scale *= SHRINK) {
    const room = { width: size.width * scale, height: size.height * scale };
    const spots = new Map<string, Point>();
    const isFree = (spot: Point): boolean =>
      isInside(layout, room, spot) && [...spots.values()].every((taken) => !overlaps(room, spot, taken));
    const haveAllFitted = inOrder.every((way) => {
      const own = kept.get(way.key);
      const free = (own === undefined ? latticeOf(layout, room) : [own]).filter(isFree);
      const best = cheapest(free, costFor(layout, room, way, { landmarks, ways }));
      return best !== undefined && spots.set(way.key, best);
    });
    if (haveAllFitted) return { scale, spots };
  }
}

export const redCampOf = (layout: Layout): Point => ({ x: layout.width / 2, y: valleyFloorOf(layout).y });

interface Surroundings {
  readonly landmarks: readonly Point[];
  readonly ways: readonly Way[];
}

function costFor(layout: Layout, room: Size, way: Way, { landmarks, ways }: Surroundings): (spot: Point) => number {
  const { from, to } = gatesOf(layout, way);
  const heading = headingOf(from, to);
  // A letter between two camps on one edge is seen later, because those that cross the valley crowd its sender's gate.
  const best = between(from, to, from.y === to.y ? 0.6 : BEST_SEEN_AT);
  // Its road dips into the valley, and a longer one dips further.
  const dip = from.y === to.y ? Math.sign(layout.height / 2 - from.y) * (room.height / 2 + distance(from, to) / 8) : 0;
  const floor = layout.height / 2 - hillDepthOf(layout) - room.height / 2;
  const isOwn = (gate: Point): boolean => distance(gate, from) === 0 || distance(gate, to) === 0;
  const others = ways
    .map((other) => gatesOf(layout, other))
    .filter((road) => road.from.y !== road.to.y && !(isOwn(road.from) && isOwn(road.to)));
  return (spot) => {
    const crossed = others.filter((road) => sidewaysFrom(road, spot) < room.width / 2);
    const x = spot.x - best.x;
    const y = spot.y - best.y - dip;
    return (
      Math.hypot(x * heading.x + y * heading.y, COST.aside * (x * heading.y - y * heading.x)) +
      COST.hill * Number(Math.abs(spot.y - layout.height / 2) > floor) +
      COST.landmark * landmarks.filter((landmark) => overlaps(room, spot, landmark)).length +
      COST.road * Math.min(2, crossed.length)
    );
  };
}

/** How far a point lies to the left or right of the straight road across the valley between two gates. */
const sidewaysFrom = ({ from, to }: Gates, { x, y }: Point): number =>
  Math.abs(between(from, to, (y - from.y) / (to.y - from.y)).x - x);

function cheapest(spots: readonly Point[], costOf: (spot: Point) => number): Point | undefined {
  const costs = spots.map(costOf);
  return spots[costs.indexOf(Math.min(...costs))];
}

/** The spots that are tried: a fine grid that reaches the valley's edges. */
function latticeOf({ width, height }: Layout, room: Size): readonly Point[] {
  const along = (length: number, need: number): readonly number[] => {
    const steps = Math.min(60, Math.floor((6 * (length - need)) / need));
    // Whole pixels keep a letter's text sharp.
    return Array.from(
      { length: steps + 1 },
      (_, i) => need / 2 + Math.floor(((length - need) * i) / Math.max(1, steps)),
    );
  };
  return along(width, room.width).flatMap((x) => along(height, room.height).map((y) => ({ x, y })));
}

/** Allows for rounding, in pixels. */
const SLACK = 0.01;

const overlaps = (room: Size, a: Point, b: Point): boolean =>
  Math.abs(a.x - b.x) < room.width - SLACK && Math.abs(a.y - b.y) < room.height - SLACK;

const isInside = ({ width, height }: Layout, room: Size, { x, y }: Point): boolean =>
  Math.min(x, width - x) > room.width / 2 - SLACK && Math.min(y, height - y) > room.height / 2 - SLACK;

/** A messenger's road, from its sender's gate through its spot to its addressee's. */
export interface Road extends Gates {
  /** The road's direction at the spot, as a unit vector. */
  readonly heading: Point;
  /** SVG paths: up to the spot, and on from it. */
  readonly behind: string;
  readonly ahead: string;
  /** Its direction at the addressee's gate, in degrees. */
  readonly arrival: number;
}

export function roadThrough(layout: Layout, way: Way, spot: Point): Road {
  const { from, to } = gatesOf(layout, way);
  const heading = headingOf(from, to);
  const bend = (gate: Point): Point => {
    const reach = ((gate.x - spot.x) * heading.x + (gate.y - spot.y) * heading.y) / 2;
    return { x: spot.x + reach * heading.x, y: spot.y + reach * heading.y };
  };
  const curve = (...points: readonly [Point, Point, Point]): string => {
    const [start, control, end] = points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`);
    return `M${start}Q${control} ${end}`;
  };
  const last = bend(to);
  const arrival = (Math.atan2(to.y - last.y, to.x - last.x) * 180) / Math.PI;
  return { from, to, heading, behind: curve(from, bend(from), spot), ahead: curve(spot, last, to), arrival };
}

/** How far a letter has walked from the middle of its spot. `slack` is by how much the spot is larger than the letter. */
export function strideOf({ heading }: Road, slack: Size, progress: number): Point {
  const length = Math.min(slack.width / Math.abs(heading.x), slack.height / Math.abs(heading.y));
  return { x: heading.x * length * (progress - 0.5), y: heading.y * length * (progress - 0.5) };
}

const gatesOf = (layout: Layout, { from, to }: Way): Gates => ({ from: gateOf(layout, from), to: gateOf(layout, to) });
const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);
const between = (a: Point, b: Point, t: number): Point => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });

/** A letter to oneself has no direction, so it is drawn as heading right. */
function headingOf(from: Point, to: Point): Point {
  const length = distance(from, to);
  return length === 0 ? { x: 1, y: 0 } : { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
}
