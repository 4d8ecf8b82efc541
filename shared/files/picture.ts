/** What counts as a picture, and how an instructor's text refers to one (ADR 43). Only a file's content is trusted. */
import { MEGABYTE } from './text-file.ts';

/** The limits of a stored picture. The page scales a larger one down before it sends it. */
export const PICTURE_LIMITS = { bytes: MEGABYTE, side: 4096 } as const;

export type PictureFault = 'not-a-picture' | 'picture-damaged' | 'picture-too-large';

export interface PictureSize {
  readonly width: number;
  readonly height: number;
}

export interface PictureHeader extends PictureSize {
  readonly type: 'image/png' | 'image/jpeg';
}

/** The address in `![description](picture:ID)`. */
export const PICTURE_ADDRESS = /picture:([\da-f]{32})/;

export function picturesIn(value: object | string): readonly string[] {
  const found = JSON.stringify(value).matchAll(new RegExp(PICTURE_ADDRESS, 'g'));
  return [...new Set(Array.from(found, ([, id = '']) => id))];
}

const PNG = { header: 0x49484452, data: 0x49444154, end: 0x49454e44 };

/** A chunk is its length, type, data and checksum. https://www.w3.org/TR/png-3/#5Chunk-layout */
function pngSize(file: DataView): PictureSize | null {
  let hasData = false;
  for (let at = 8; at + 12 <= file.byteLength; at += 12 + file.getUint32(at)) {
    const type = file.getUint32(at + 4);
    if (at === 8 && type !== PNG.header) return null;
    if (type === PNG.end) return hasData ? { width: file.getUint32(16), height: file.getUint32(20) } : null;
    hasData ||= type === PNG.data;
  }
  return null;
}

const JPEG = { frames: [0xffc0, 0xffc1, 0xffc2], scan: 0xffda, end: 0xffd9, padding: 0xffff };

/** Segments are skipped by their lengths, because one may hold a thumbnail with a size and an end of its own. */
function jpegSize(file: DataView): PictureSize | null {
  let size: PictureSize | null = null;
  let at = 2;
  while (at + 9 <= file.byteLength && file.getUint16(at) !== JPEG.scan) {
    const marker = file.getUint16(at);
    if (marker < 0xff00) return null;
    if (JPEG.frames.includes(marker)) size = { height: file.getUint16(at + 5), width: file.getUint16(at + 7) };
    at += marker === JPEG.padding ? 1 : 2 + file.getUint16(at + 2);
  }
  // Phones append data of their own, so the end marker needn't be last.
  for (; at + 2 <= file.byteLength; at += 1) if (file.getUint16(at) === JPEG.end) return size;
  return null;
}

const FORMATS = [
  { type: 'image/png', signature: [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a], sizeOf: pngSize },
  { type: 'image/jpeg', signature: [0xff, 0xd8, 0xff], sizeOf: jpegSize },
] as const;

/** Follows the file's structure to its end, without decoding any pixels. */
export function inspectPicture(bytes: Uint8Array): PictureHeader | PictureFault {
  const format = FORMATS.find(({ signature }) => signature.every((byte, i) => bytes[i] === byte));
  if (format === undefined) return 'not-a-picture';
  const size = format.sizeOf(new DataView(bytes.buffer, bytes.byteOffset, bytes.length));
  return size === null || size.width * size.height === 0 ? 'picture-damaged' : { type: format.type, ...size };
}
