import type { PictureSize } from '#shared/files/picture.ts';

/** Red, green, blue and opacity, row by row, as in `ImageData`. */
interface Pixels extends PictureSize {
  readonly data: ImageData['data'];
}

export interface PixelTile extends Pixels {
  readonly left: number;
  readonly top: number;
}

/** Adds a row of a tile to a row of the result. A pixel on the boundary between two is divided between them. */
function addRow(sums: Float32Array, { data, width, left }: PixelTile, y: number, scale: number, weight: number): void {
  const add = (to: number, from: number, share: number): void => {
    const opacity = (data[from + 3] ?? 0) * share * weight;
    for (let i = 0; i < 3; i += 1) sums[to + i] = (sums[to + i] ?? 0) + (data[from + i] ?? 0) * opacity;
    sums[to + 3] = (sums[to + 3] ?? 0) + opacity;
  };
  for (let x = 0; x < width; x += 1) {
    const column = Math.floor((left + x) * scale);
    const share = Math.min(scale, column + 1 - (left + x) * scale);
    add(4 * column, 4 * (y * width + x), share);
    if (share < scale && 4 * column + 4 < sums.length) add(4 * column + 4, 4 * (y * width + x), scale - share);
  }
}

/** Makes each pixel the average of the area that it covers. A canvas samples few points, and may miss thin lines. */
export async function shrink(
  tiles: AsyncIterable<PixelTile>,
  from: PictureSize,
  { width, height }: PictureSize,
): Promise<Pixels> {
  const sums = new Float32Array(4 * width * height);
  const rowAt = (row: number): Float32Array => sums.subarray(4 * width * row, 4 * width * (row + 1));
  const across = width / from.width;
  const down = height / from.height;
  for await (const tile of tiles) {
    for (let y = 0; y < tile.height; y += 1) {
      const row = Math.floor((tile.top + y) * down);
      const share = Math.min(down, row + 1 - (tile.top + y) * down);
      addRow(rowAt(row), tile, y, across, share);
      if (share < down && row + 1 < height) addRow(rowAt(row + 1), tile, y, across, down - share);
    }
  }
  return { width, height, data: averages(sums) };
}

/** The colours were weighted by their opacity, so that transparent pixels don't darken their neighbours. */
function averages(sums: Float32Array): Pixels['data'] {
  const data = new Uint8ClampedArray(sums.length);
  for (let at = 0; at < sums.length; at += 4) {
    const opacity = sums[at + 3] ?? 0;
    for (let i = 0; i < 3; i += 1) data[at + i] = (sums[at + i] ?? 0) / opacity;
    data[at + 3] = opacity;
  }
  return data;
}

/** `dark` is the valley's colour. Both black and white have a contrast of over 4:1 with `grey`. */
export const BACKDROPS = { white: '#ffffff', dark: '#17213a', grey: '#7c818c' } as const;

/** The brightness, out of 255, above which a line is lost on white, and below which it is lost on the dark backdrop. */
const LIGHT = 195;
const DARK = 80;
/** Light or dark pixels that make up less than this fraction of the outline are ignored as noise. */
const NOTICEABLE = 0.03;
/** A picture with a larger opaque share has a background of its own, like a window with rounded corners. */
const FILLED = 0.9;

/** Chooses a backdrop from the pixels that border the transparent area: a white box with a black border shows well on white. */
export function backdropFor({ data, width, height }: Pixels): keyof typeof BACKDROPS {
  let outline = 0;
  let light = 0;
  let dark = 0;
  let opaque = 0;
  for (let at = 0; at < data.length; at += 4) {
    const opacity = data[at + 3] ?? 0;
    if (opacity === 255) opaque += 1;
    const beside = Math.min(data[at - 1] ?? 255, data[at + 7] ?? 255);
    const edge = opacity - Math.min(beside, data[at + 3 - 4 * width] ?? 255, data[at + 3 + 4 * width] ?? 255);
    if (edge <= 0) continue;
    const brightness = 0.21 * (data[at] ?? 0) + 0.72 * (data[at + 1] ?? 0) + 0.07 * (data[at + 2] ?? 0);
    // A light pixel beside a half-transparent one is often a shape's fill, next to its thin border or its shadow.
    if (brightness > LIGHT && edge > opacity - 8) light += edge;
    if (brightness < DARK) dark += edge;
    outline += edge;
  }
  if (light <= NOTICEABLE * outline || opaque > FILLED * width * height) return 'white';
  return dark <= NOTICEABLE * outline ? 'dark' : 'grey';
}
