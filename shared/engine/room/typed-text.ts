/** Reduces what keyboards, input methods and chat apps produce to the ASCII that numbers, times and codes are made of. */

const DIGIT = /\p{Nd}/u;

/** Unicode stores each script's digits in a run from 0 to 9. */
function digitValue(digit: string): string {
  const point = digit.codePointAt(0) ?? 0;
  let zero = point;
  while (DIGIT.test(String.fromCodePoint(zero - 1))) zero -= 1;
  return String((point - zero) % 10);
}

/**
 * Converts full-width characters and the digits of other scripts, drops invisible characters, and trims the text. A
 * Chinese or Japanese input method types 。 for a full stop and ー for a hyphen.
 */
export function plainText(text: string): string {
  return text
    .normalize('NFKC')
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/\p{Nd}/gu, digitValue)
    .replaceAll(/[\p{Pd}−ー]/gu, '-')
    .replaceAll('。', '.')
    .trim();
}

/** Accepts a decimal point or comma. NaN if the text is no number. */
export function decimalIn(text: string): number {
  const plain = plainText(text).replace(',', '.');
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]\d+)?$/i.test(plain) ? Number(plain) : NaN;
}

export const JOIN_CODE_PATTERN = /^[A-Z0-9]{6,10}$/;

/** The code of a room or class, ignoring case, width, spaces and hyphens. */
export function normalizeCode(text: string): string {
  return plainText(text).replaceAll(/[\s-]/g, '').toUpperCase();
}
