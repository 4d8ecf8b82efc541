/** The timing of a film's frames. Most moves have no caption, and no caption is replaced before it can be read. */

/** Milliseconds for a move without a caption, and for one with. */
export const MOVE_FRAME_MS = 550;
const DWELL = 1100;
/** Milliseconds to notice a caption. */
const GLANCE = 300;
/** Milliseconds to read a word. */
const WORD = 260;
/** Milliseconds to read a Chinese character. */
const CHARACTER = 170;

export function readingTime(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu) ?? [];
  const words = text.match(/[A-Za-z0-9][\w:’-]*/g) ?? [];
  return GLANCE + WORD * words.length + CHARACTER * characters.length;
}

/** How long each frame lasts. A frame is lengthened only if its caption would otherwise vanish before it can be read. */
export function frameDurations(captions: readonly (string | null)[]): readonly number[] {
  return captions.map((caption, frame) => {
    if (caption === null) return MOVE_FRAME_MS;
    const later = captions.slice(frame + 1);
    const next = later.findIndex((one) => one !== null);
    return Math.max(DWELL, readingTime(caption) - MOVE_FRAME_MS * (next === -1 ? later.length : next));
  });
}

/** The most moves that one caption covers in a narrated film. */
const LONGEST_STAY = 3;

/** Adds a caption from `tell` wherever the one before it would stay up for too many moves. */
export function withFillerCaptions(
  captions: readonly (string | null)[],
  tell: (frame: number) => string,
): readonly (string | null)[] {
  return captions.map((caption, frame) => {
    const last = captions.slice(0, frame).findLastIndex((one) => one !== null);
    return caption ?? (last >= 0 && (frame - last) % LONGEST_STAY === 0 ? tell(frame) : null);
  });
}
