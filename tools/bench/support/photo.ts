/** Stands in for a photo that the page has scaled: a PNG file of noise, which doesn't compress. */
import { createHash } from 'node:crypto';
import { crc32, deflateSync } from 'node:zlib';

// One byte for each pixel makes 480 kB.
const WIDTH = 800;
const HEIGHT = 600;

const word = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');

function chunk(type: string, ...parts: readonly Buffer[]): Buffer {
  const body = Buffer.concat([Buffer.from(type), ...parts]);
  return Buffer.concat([word(body.length - 4), body, word(crc32(body))]);
}

/** `rows` has a filter's number before each row of pixels. */
export function greyPng(width: number, height: number, rows: Buffer): Buffer {
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', word(width), word(height), Buffer.from([8, 0, 0, 0, 0])),
    chunk('IDAT', deflateSync(rows)),
    chunk('IEND'),
  ]);
}

export function photo(seed: string): Buffer {
  const rows = createHash('shake128', { outputLength: (WIDTH + 1) * HEIGHT })
    .update(seed)
    .digest();
  for (let row = 0; row < HEIGHT; row += 1) rows[row * (WIDTH + 1)] = 0;
  return greyPng(WIDTH, HEIGHT, rows);
}
