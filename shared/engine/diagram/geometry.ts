/** The points, lines and arrowheads that draw a letter, given the positions of lanes and time. */
import { progressAt, CAPTURED_AT } from './messenger-progress.ts';
import type { Flight } from './space-time.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface ArrowheadSize {
  readonly length: number;
  /** Half the arrowhead's width. */
  readonly half: number;
  /** The gap between the tip and the lane, and between the tip and an eye mark. */
  readonly gap: number;
  readonly eyeGap: number;
}

/** Maps time to one axis and lanes to the other. If `turned`, time runs down. */
export interface TimeAxis {
  readonly turned: boolean;
  /** Drawn time at the start of the picture, and how many units a millisecond takes. */
  readonly from: number;
  readonly start: number;
  readonly scale: number;
}

export function positionOnAxis({ from, start, scale }: TimeAxis, time: number): number {
  return start + (time - from) * scale;
}

export function pointAt(frame: TimeAxis, time: number, lane: number): Point {
  const offset = positionOnAxis(frame, time);
  return frame.turned ? { x: lane, y: offset } : { x: offset, y: lane };
}

/** How much of its way a letter's line covers, from 0 to 1. A captured letter ends before the lane of its addressee. */
export function reachOf(flight: Flight, lanesCrossed: number, now: number): number {
  const { fate, walker } = flight;
  if (fate === 'arrived') return 1;
  if (fate === 'captured') return takenAt(lanesCrossed);
  // Without a messenger, the letter's progress is unknown. It stops half a lane short, which shows whom it is for.
  if (walker === null) return 1 - 0.5 / Math.max(1, lanesCrossed);
  const gone = progressAt(walker, now);
  return walker.messenger.fate === 'capture' ? (gone / CAPTURED_AT) * takenAt(lanesCrossed) : gone;
}

/** A letter is captured at 80 % of its way. If it crosses other lanes, it is captured just before the last lane. */
function takenAt(lanesCrossed: number): number {
  return Math.max(CAPTURED_AT, 1 - 0.6 / Math.max(1, lanesCrossed));
}

export interface Line {
  readonly start: Point;
  readonly end: Point;
}

export interface Arrow extends Line {
  /** The corners of the arrowhead, tip first. */
  readonly head: readonly [Point, Point, Point];
}

/** A line whose head ends just before the lane; a short one has a short head. */
export function arrowOf(start: Point, goal: Point, turned: boolean, size: ArrowheadSize, eye: boolean): Arrow {
  const length = Math.hypot(goal.x - start.x, goal.y - start.y) || 1;
  const u = { x: (goal.x - start.x) / length, y: (goal.y - start.y) / length };
  const steep = Math.max(0.2, Math.abs(turned ? u.x : u.y));
  const back = Math.min(eye ? size.eyeGap : size.gap / steep, length / 2);
  const tip = { x: goal.x - u.x * back, y: goal.y - u.y * back };
  const long = Math.min(size.length, (length - back) * 0.6);
  const base = { x: tip.x - u.x * long, y: tip.y - u.y * long };
  const side = { x: -u.y * size.half, y: u.x * size.half };
  // The shaft reaches a little into the head, so that no gap shows between them.
  const end = { x: base.x + u.x * long * 0.2, y: base.y + u.y * long * 0.2 };
  const wing = (by: number) => ({ x: base.x + side.x * by, y: base.y + side.y * by });
  return { start, end, head: [tip, wing(1), wing(-1)] };
}

/** Rounds to a tenth, to keep paths short. */
export const roundToTenth = (value: number): number => Math.round(value * 10) / 10;

const placed = ({ x, y }: Point) => `${roundToTenth(x)} ${roundToTenth(y)}`;

export const linePath = ({ start, end }: Line): string => `M${placed(start)}L${placed(end)}`;
export const polylinePath = (points: readonly Point[]): string => `M${points.map(placed).join('L')}`;
export const polygonPath = (points: readonly Point[]): string => `${polylinePath(points)}Z`;

export function crossPath({ x, y }: Point, r: number): string {
  return `M${placed({ x: x - r, y: y - r })}l${2 * r} ${2 * r}M${placed({ x: x + r, y: y - r })}l${-2 * r} ${2 * r}`;
}

export function discPath({ x, y }: Point, r: number): string {
  return `M${placed({ x: x - r, y })}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
}

export function boxPath({ x, y }: Point, width: number, height: number): string {
  return `M${placed({ x: x - width / 2, y: y - height / 2 })}h${roundToTenth(width)}v${roundToTenth(height)}h${roundToTenth(-width)}z`;
}

export function lozengePath({ x, y }: Point, r: number, tall: number): string {
  return polygonPath([
    { x, y: y - tall },
    { x: x + r, y },
    { x, y: y + tall },
    { x: x - r, y },
  ]);
}

/** A bracket that opens towards the number. */
export function bracketPath({ x, y }: Point, wide: number, high: number): string {
  return `M${placed({ x, y: y - high / 2 })}h${-wide}v${high}h${wide}`;
}

/** A pennant on a pole that stands on the point. */
export function pennantPath({ x, y }: Point, high: number): string {
  return `M${placed({ x, y })}v${-high}l${roundToTenth(high * 0.7)} ${roundToTenth(high * 0.28)}l${roundToTenth(-high * 0.7)} ${roundToTenth(high * 0.28)}`;
}

export function trianglePath({ x, y }: Point, half: number, high: number): string {
  return `M${placed({ x, y: y - high })}l${half} ${high}h${-2 * half}z`;
}
