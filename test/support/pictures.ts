import { greyPng } from '../../tools/bench/support/photo.ts';
import { readPicture, type UploadedPicture } from '#shared/class/base/pictures.ts';

/** One grey pixel, whatever size the header claims. */
export function png(shade: number, side = 1): Buffer {
  return greyPng(side, side, Buffer.from([0, shade]));
}

export const testPicture = (shade: number) => readPicture(png(shade).toString('base64')) as UploadedPicture;

export const SCRIPTED_SVG = Buffer.from(
  '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><script>alert(1)</script></svg>',
);
export const EXECUTABLE = Buffer.from('MZ\0\0This program cannot be run in DOS mode.');

/** A red pixel that turns blue, as Pillow saves it. */
export const ANIMATIONS = {
  GIF: Buffer.from(
    'R0lGODdhAQABAIEAAP8AAAAAAAAAAAAAACwAAAAAAQABAAAIBAABBAQALAAAAAABAAEAgQAA/wAAAAAAAAAAAAgEAAEEBAA7',
    'base64',
  ),
  PNG: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAACGFjVEwAAAACAAAAAPONk3AAAAAaZmNUTAAAAAAAAAABAAAAAQAAAAAAAAAAAAAD6AAA38yyQAAAAAxJREFUeJxj+M/AAAADAQEAyf6S7wAAABpmY1RMAAAAAQAAAAEAAAABAAAAAAAAAAAAAAPoAABEv1iUAAAAEGZkQVQAAAACeJxjYGD4DwABAwEAaL/t9AAAAABJRU5ErkJggg==',
    'base64',
  ),
  WebP: Buffer.from(
    'UklGRoQAAABXRUJQVlA4WAoAAAACAAAAAAAAAAAAQU5JTQYAAAAAAAAAAABBTk1GKAAAAAAAAAAAAAAAAAAAAAAAAAJWUDhMDwAAAC8AAAAABxD9j/4HIqL/AQBBTk1GKAAAAAAAAAAAAAAAAAAAAAAAAABWUDhMDwAAAC8AAAAABxDR//4HIqL/AQA=',
    'base64',
  ),
};

/** A red pixel, as Pillow saves it. */
export const STILLS = {
  GIF: Buffer.from('R0lGODdhAQABAIEAAP8AAAAAAAAAAAAAACwAAAAAAQABAAAIBAABBAQAOw==', 'base64'),
  PNG: Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAIAAACQd1PeAAAADElEQVR4nGP4z8AAAAMBAQDJ/pLvAAAAAElFTkSuQmCC',
    'base64',
  ),
  WebP: Buffer.from('UklGRhwAAABXRUJQVlA4TA8AAAAvAAAAAAcQ/Y/+ByKi/wEA', 'base64'),
};
