import { greyPng } from '../../bench/support/photo.ts';
import { readPicture, type Picture } from '../../shared/class/pictures.ts';

/** One grey pixel, whatever size the header claims. */
export function png(shade: number, side = 1): Buffer {
  return greyPng(side, side, Buffer.from([0, shade]));
}

export const testPicture = (shade: number) => readPicture(png(shade).toString('base64')) as Picture;

export const SCRIPTED_SVG = Buffer.from(
  '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script>alert(1)</script></svg>',
);
export const EXECUTABLE = Buffer.from('MZ\0\0This program cannot be run in DOS mode.');
