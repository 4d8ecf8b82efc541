/** The items that can be picked in a picture, in time order. Keys step through them; a click picks the nearest. */
import type { Attachment } from 'svelte/attachments';
import { on } from 'svelte/events';
import type { Point } from '#shared/engine/diagram/geometry.ts';
import type { Picture } from '#shared/engine/diagram/picture.ts';
import type { DiagramWithWords } from './diagram-part.ts';
import { letterTitle, markTitle } from './picture-words.ts';

export interface DiagramItem {
  readonly key: string;
  readonly seq: number;
  /** A letter is a line. For a mark, `start` and `end` are the same point. */
  readonly start: Point;
  readonly end: Point;
  readonly words: () => string;
}

/** The items that pass the filter and begin within the picture. */
export function diagramItemsOf(
  part: DiagramWithWords,
  { letters, marks, edge, turned }: Picture,
): readonly DiagramItem[] {
  const inside = (point: Point) => (turned ? point.y : point.x) >= edge;
  const items = [
    ...letters
      .filter(({ pale, start }) => !pale && inside(start))
      .map((each): DiagramItem => {
        const { key, sent: seq, start, end } = each;
        return { key: `letter ${key}`, seq, start, end, words: () => letterTitle(part, each) };
      }),
    ...marks
      .filter(({ pale, point }) => !pale && inside(point))
      .map(({ key, mark, centre }): DiagramItem => {
        return { key, seq: mark.seq, start: centre, end: centre, words: () => markTitle(part, mark) };
      }),
  ];
  return items.sort((a, b) => a.seq - b.seq);
}

/** A click picks an item within this many units. */
const REACH = 12;

/** Reports the event that each click on a picture means: the shape under the pointer, or else the nearest item. */
export function picksItems(
  items: () => readonly DiagramItem[],
  onpick: (seq: number) => void,
): Attachment<SVGSVGElement> {
  return (svg) =>
    on(svg, 'click', (event) => {
      const { target, clientX, clientY } = event as MouseEvent;
      const hit = target instanceof Element ? target.closest('[data-seq]') : null;
      if (hit !== null) return onpick(Number(hit.getAttribute('data-seq')));
      const point = new DOMPoint(clientX, clientY).matrixTransform(svg.getScreenCTM()?.inverse());
      const near = nearestItem(items(), point, REACH);
      if (near !== null) onpick(near.seq);
    });
}

function nearestItem(items: readonly DiagramItem[], point: Point, reach: number): DiagramItem | null {
  let best: DiagramItem | null = null;
  let least = reach;
  for (const item of items) {
    const far = distance(point, item);
    if (far >= least) continue;
    least = far;
    best = item;
  }
  return best;
}

function distance({ x, y }: Point, { start, end }: DiagramItem): number {
  const dx = end.x - start.x;
  const dy = end.y - start.y;
  const part = ((x - start.x) * dx + (y - start.y) * dy) / (dx * dx + dy * dy || 1);
  const on = Math.min(1, Math.max(0, part));
  return Math.hypot(x - start.x - on * dx, y - start.y - on * dy);
}
