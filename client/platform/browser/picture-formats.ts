/** Recognises a picture's format by its content, to say what is lost in adding it, or why it can't be added. */

const SIGNATURES = [
  ['PNG', /^\x89PNG/],
  ['GIF', /^GIF8[79]a/],
  ['WebP', /^RIFF.{4}WEBP/s],
  ['AVIF', /^.{4}ftyp(?:.{4}){0,6}avi[fs]/s],
  ['HEIC', /^.{4}ftyp(?:he[iv][cxms]|m[is]f1)/s],
  ['TIFF', /^(?:II[*+]\0|MM\0[*+])/],
  ['PDF', /^\s*%PDF-/],
  ['SVG', /^[^<]{0,8}(?:<[?!].*)?<svg[\s>]/s],
] as const;

export type PictureFormat = (typeof SIGNATURES)[number][0];

const textAt = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length));

export function pictureFormatOf(bytes: Uint8Array): PictureFormat | undefined {
  const start = textAt(bytes, 0, 1024);
  return SIGNATURES.find(([, signature]) => signature.test(start))?.[0];
}

const GIF = { extension: 0x21, frame: 0x2c };

function gifFrames(bytes: Uint8Array): number {
  const palette = (flags = 0): number => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let frames = 0;
  for (let at = 13 + palette(bytes[10]); bytes[at] === GIF.extension || bytes[at] === GIF.frame; at += 1) {
    if (bytes[at] === GIF.frame) frames += 1;
    at += bytes[at] === GIF.frame ? 11 + palette(bytes[at + 9]) : 2;
    // The data is in blocks that begin with their length, up to an empty one.
    for (let length = bytes[at] ?? 0; length > 0; length = bytes[at] ?? 0) at += length + 1;
  }
  return frames;
}

function pngFrames(bytes: Uint8Array): number {
  const file = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let at = 8; at + 12 <= bytes.length; at += 12 + file.getUint32(at))
    if (textAt(bytes, at + 4, 4) === 'acTL') return file.getUint32(at + 8);
  return 1;
}

export function isAnimated(bytes: Uint8Array): boolean {
  const format = pictureFormatOf(bytes);
  if (format === 'GIF') return gifFrames(bytes) > 1;
  if (format === 'PNG') return pngFrames(bytes) > 1;
  if (format === 'WebP') return textAt(bytes, 12, 4) === 'VP8X' && ((bytes[20] ?? 0) & 2) !== 0;
  return format === 'AVIF' && textAt(bytes, 8, 4) === 'avis';
}
