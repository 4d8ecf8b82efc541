import { crc32, deflateSync } from 'node:zlib';
import { readPicture, type Picture } from '../../shared/class/pictures.ts';

const word = (value: number) => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');

function chunk(type: string, ...parts: Buffer[]): Buffer {
  const body = Buffer.concat([Buffer.from(type), ...parts]);
  return Buffer.concat([word(body.length - 4), body, word(crc32(body))]);
}

/** One grey pixel, whatever size the header claims. */
export function png(shade: number, side = 1): Buffer {
  return Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', word(side), word(side), Buffer.from([8, 0, 0, 0, 0])),
    chunk('IDAT', deflateSync(Buffer.from([0, shade]))),
    chunk('IEND'),
  ]);
}

export const testPicture = (shade: number) => readPicture(png(shade).toString('base64')) as Picture;

export const SCRIPTED_SVG = Buffer.from(
  '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script>alert(1)</script></svg>',
);
export const EXECUTABLE = Buffer.from('MZ\0\0This program cannot be run in DOS mode.');
