/** What the page makes of a picture's file and pixels before it uploads them. */
import { expect, test } from 'vitest';
import { pictureFormatOf, isAnimated } from '#client/platform/browser/picture-formats.ts';
import { backdropFor, shrink } from '#client/platform/browser/picture-pixels.ts';
import { ANIMATIONS, STILLS } from '../../../support/pictures.ts';

test.each(['GIF', 'PNG', 'WebP'])('isAnimated distinguishes an animated %s from a still one', (format) => {
  expect([ANIMATIONS[format], STILLS[format], ANIMATIONS[format].subarray(0, 15)].map(isAnimated)).toEqual([
    true,
    false,
    false,
  ]);
});

test.each([
  ['HEIC', '\0\0\0\x18ftypmif1\0\0\0\0mif1heic'],
  ['AVIF', '\0\0\0\x18ftypmif1\0\0\0\0mif1avif'],
  ['TIFF', 'II*\0'],
  ['TIFF', 'MM\0*'],
  ['PDF', '%PDF-1.7'],
  ['SVG', '\uFEFF<?xml version="1.0"?>\n<!-- A drawing -->\n<svg>'],
  [undefined, '\0\0\0\x18ftypmp42'],
])('the format is %s if the file begins with %j', (format, start) => {
  expect(pictureFormatOf(Buffer.from(start))).toBe(format);
});

const COLOURS = {
  ' ': [0, 0, 0, 0],
  w: [255, 255, 255, 255],
  k: [0, 0, 0, 255],
  y: [255, 255, 0, 255],
  s: [0, 0, 0, 60],
};
const row = (letters: string) => ({
  width: letters.length,
  height: 1,
  data: Uint8ClampedArray.from(letters.split('').flatMap((letter) => COLOURS[letter])),
});

test.each([
  ['white and yellow lines', 'dark', ' w y '],
  ['black lines', 'white', ' k k '],
  ['white and black lines', 'grey', ' w k '],
  ['a white box with a black border', 'white', ' kwwwwwwk '],
  ['a window with a shadow', 'white', ' swwkwws '],
  ['a window with rounded corners', 'white', ` ${'w'.repeat(50)} `],
])('the background colour chosen for a transparent picture of %s is %s', (_, backdrop, letters) => {
  expect(backdropFor(row(letters))).toBe(backdrop);
});

test.each([
  ['width', 'left'],
  ['height', 'top'],
])('shrinking a picture preserves a thin line’s brightness wherever it falls along the %s', async (side, edge) => {
  const size = (length: number) => ({ width: 1, height: 1, [side]: length });
  for (let at = 0; at < 30; at += 1) {
    const letters = 'w'.padStart(at + 1).padEnd(30);
    const tiles = [0, 10, 20].map((from) => ({
      ...row(letters.slice(from, from + 10)),
      ...size(10),
      left: 0,
      top: 0,
      [edge]: from,
    }));
    const { data } = await shrink(tiles, size(30), size(8));
    const light = data.reduce((sum, red, i) => (i % 4 === 0 ? sum + (red * data[i + 3]) / 255 : sum), 0);
    expect(light).toBeCloseTo((255 * 8) / 30, 0);
  }
});
