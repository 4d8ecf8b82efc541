/** Recognises ids, also where a spreadsheet or a script has treated them as numbers. */
import { identifierKey } from '#shared/class/people/roster/roster.ts';

/** A number in scientific notation, such as 2.02401E+11. Without a point or a sign, as in 20E401, it may be a real id. */
export const isScientific = (cell: string): boolean => /^\d([.,]\d+E\+?|E\+)\d+$/i.test(cell);

/** Digits in groups of three, or of two as in India, with one kind of separator. */
const GROUPED = /^\d{1,3}([,. '’])(\d{2,3}\1)*\d{3}$/;

/** Undoes a number format where no digit was lost: 20240041.0, 20,240,041 and 2.0240041E+07. */
export function plainNumber(cell: string): string {
  const [, first = '', fraction = '', power] = /^(\d)[.,](\d+)E\+?(\d+)$/i.exec(cell) ?? [];
  const digits = Number(power);
  // A floating-point number is exact to 15 digits, however many are printed.
  if (fraction.length >= digits && digits < 15 && !/[1-9]/.test(fraction.slice(digits)))
    return first + fraction.slice(0, digits);
  const whole = GROUPED.test(cell) ? cell : cell.replace(/[.,]0*$/, '');
  return GROUPED.test(whole) || /^\d+$/.test(whole) ? whole.replaceAll(/\D/g, '') : cell;
}

/** Spreadsheets drop the zeros in front of a number, and a roster may have been stored with their decimals. */
export const unpadded = (identifier: string): string =>
  identifierKey(plainNumber(identifier)).replace(/^0+(?=\d+$)/, '');

/** Grades and row numbers are shorter, or have a fraction. Dates and phone numbers are grouped unlike 123-456-789. */
export function isId(cell: string): boolean {
  const written = cell.normalize('NFKC');
  const id = plainNumber(written);
  if (isScientific(id)) return true;
  // 100.0 and 87.125 are likelier to be marks.
  if (id !== written) return id.length > (/^\d+\.\d{3}$/.test(written) && written.length < 7 ? 5 : 3);
  return /^#?(?=.*\d{3})[\w/-]+$/.test(id) && !/^\d+[/-]\w+[/-](\d\d?|\d{4})$/.test(id);
}
