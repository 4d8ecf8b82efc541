/** The roads across a puzzle's valley, in pixels. Generals are along the top edge, and officers along the bottom. */
import type { Cast } from '../../../shared/paxos/puzzles/position.ts';

export interface Road {
  readonly officer: number;
  readonly general: number;
  /** Where a letter waits. */
  readonly x: number;
  readonly y: number;
  /** Where the road leaves the officer's tent. */
  readonly tent: number;
  /** SVG paths: the whole road from the officer to the general, and the part after the waiting letter. */
  readonly whole: string;
  readonly rest: string;
}

const MOST_SHIFT = 44;
/** The height that each officer's letters need, and the room below them in which the roads fan out. */
const ROW = 49;
const FAN = 26;

/** The room above the letters. The buttons of a raid or a cut stand there. */
const rimOf = ({ powers: { raid = 0, cut = 0 } = {} }: Cast): number => (raid + cut > 0 ? 44 : 18);

export function leastHeight(cast: Cast): number {
  return rimOf(cast) + cast.officers * ROW + FAN;
}

/** Each officer's letters wait at a height of their own, and a little to its side, so that no two overlap. */
export function roadsOf(cast: Cast, width: number, height: number): readonly Road[] {
  const { generals, officers } = cast;
  const letter = width > 600 ? 84 : 66;
  const shift = Math.min(MOST_SHIFT, Math.max(0, (width / generals - letter) / 2 - 6));
  const gap = Math.max(0, height - leastHeight(cast)) / (officers + 2);
  return Array.from({ length: officers * generals }, (_, index) => {
    const [row, column] = [Math.floor(index / generals), index % generals];
    const share = row / (officers - 1);
    const tent = (width * (row + 0.5)) / officers;
    const hill = (width * (column + 0.5)) / generals;
    const [x, y] = [hill + shift * (2 * share - 1), rimOf(cast) + gap + ROW / 2 + row * (ROW + gap)];
    const up = `C${x} ${y / 2} ${hill} ${y / 2} ${hill} 0`;
    const middle = (height + y) / 2;
    const whole = `M${tent} ${height}C${tent} ${middle} ${x} ${middle + (height - y) / 4} ${x} ${y}${up}`;
    return { officer: row + 1, general: column + 1, x, y, tent, whole, rest: `M${x} ${y}${up}` };
  });
}
