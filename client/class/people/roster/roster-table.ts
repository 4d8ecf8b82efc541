import Papa from 'papaparse';
import { sizeFault } from '#shared/files/text-file.ts';
import { MAX_NAMES } from '#shared/engine/room/names.ts';
import { isCjk } from '#shared/class/people/roster/full-name.ts';
import { countHeadings, isMail, isSectionHeading, isWords, type Cells } from './roster-columns.ts';
import { isId } from './roster-numbers.ts';
import { isRoleHeading } from './roster-staff.ts';
import { isStatusColumn, isStatusHeading } from './roster-status.ts';

export interface RosterSheet {
  readonly name: string;
  readonly text: string;
  /** The lines, from 1, whose rows the workbook hides or filters out. Missing if there are none. */
  readonly hidden?: readonly number[];
  /** Why the text is left empty. The file's other sheets can still be used. */
  readonly refused?: Oversize;
}

/** Too many characters, too many rows, or a line that is too long. */
type Oversize = 'too-large' | 'too-long' | 'too-wide';

/** Formats that are recognised but not read. They have the same names in every language. */
export type UnsupportedFormat =
  | 'Excel 97–2003 (.xls)'
  | 'Excel (.xlsb)'
  | 'OpenDocument (.ods)'
  | 'Apple Numbers'
  | 'PDF'
  | 'Word'
  | 'RTF'
  | 'XML'
  | 'JSON'
  | 'MHTML'
  | 'ZIP';

export type RosterRefusal =
  | { readonly refused: 'format'; readonly format: UnsupportedFormat }
  | { readonly refused: Oversize | 'unpacks-too-large' | 'encrypted' | 'damaged' | 'binary' | 'empty' | 'unread' };

export interface SheetRow {
  /** The line of the text or the row of the sheet, from 1. */
  readonly line: number;
  readonly cells: Cells;
}

/** Later columns are ignored: a gradebook names its students in the first ones, and a line of 500 names is too long anyway. */
const MAX_COLUMNS = 500;

/** Leaves room for titles, repeated headings and duplicates. */
export const MAX_SHEET_ROWS = 5 * MAX_NAMES;
/** Long enough for a list of a student's groups. The patterns that read a cell are slow on very long text. */
export const LONGEST_CELL = 1000;

/** Includes empty lines, and the line breaks within quoted cells. */
export const MAX_SHEET_LINES = 10 * MAX_SHEET_ROWS;
export const MAX_SHEET_LINE_LENGTH = 100_000;
const LINE_BREAK = /\r\n?|[\n\v\u0085\u2028\u2029]/g;

/** Every text passes this check before it is parsed or shown, because a browser takes minutes to lay out a huge one. */
export function checkedSheet(name: string, whole: string): RosterSheet {
  const refuse = (refused: Oversize): RosterSheet => ({ name, text: '', refused });
  if (sizeFault('roster', whole.length) !== null) return refuse('too-large');
  const text = withoutEmptyEnd(whole);
  const lines = text.split(LINE_BREAK, MAX_SHEET_LINES + 1);
  if (lines.length > MAX_SHEET_LINES) return refuse('too-long');
  if (lines.some(({ length }) => length > MAX_SHEET_LINE_LENGTH)) return refuse('too-wide');
  return lines.length > MAX_SHEET_ROWS && splitIntoRows(text).length > MAX_SHEET_ROWS
    ? refuse('too-long')
    : { name, text };
}

/** Where these lines, counted from 1, are after an edit. One that was deleted or replaced with others is left out. */
export function linesAfterEdit(lines: readonly number[], before: string, after: string): readonly number[] {
  if (lines.length === 0) return lines;
  const old = before.split('\n');
  const next = after.split('\n');
  const shift = next.length - old.length;
  const first = old.findIndex((line, i) => line !== next[i]) + 1 || Infinity;
  const last = old.findLastIndex((line, i) => line !== next[i + shift]) + 1;
  return lines.flatMap((line) => {
    if (line < first || (shift === 0 && first === last)) return [line];
    return line > last && line + shift >= first ? [line + shift] : [];
  });
}

/** A spreadsheet may save a million empty rows below its table. A few stay, because somebody may be typing there. */
function withoutEmptyEnd(text: string): string {
  let end = text.length;
  while (end > 0 && ',;"\t\r\n '.includes(text.charAt(end - 1))) end -= 1;
  const [rest = '', ...empty] = text.slice(end).split(LINE_BREAK, MAX_SHEET_ROWS);
  return empty.length + 1 < MAX_SHEET_ROWS ? text : text.slice(0, end) + rest;
}

/** Skips empty rows, because a sheet can have a million of them, and stops as soon as the row limit is exceeded. */
function rowsOf<Line>(lines: readonly Line[], cellsOf: (line: Line) => Cells): readonly SheetRow[] {
  const rows: SheetRow[] = [];
  for (let i = 0; i < lines.length && rows.length <= MAX_SHEET_ROWS; i += 1) {
    const cells = cellsOf(lines[i] as Line).slice(0, MAX_COLUMNS);
    if (cells.some((cell) => cell.trim() !== '')) rows.push({ line: i + 1, cells: cells.map(tidyCell) });
  }
  return rows;
}

/** The limit for all sheets of a file together. It counts the empty cells before the last row and column in use. */
export const MAX_SHEET_CELLS = 2_000_000;

/** Thrown when a small file expands to more cells or text than any roster has. */
export class SheetTooLargeError extends Error {}

class TooManyRows extends Error {}

/** Writes the sheets of one file as they would be pasted: a line for each row, with tabs between the cells. */
export class SheetWriter {
  #rows = new Map<number, string[]>();
  #hidden: number[] = [];
  #height = 0;
  #width = 0;
  /** The number of cells that the finished sheets span, including empty ones. */
  #cells = 0;
  #characters = 0;

  /** Rows and columns count from 0. */
  put(row: number, column: number, content: string): void {
    if (!Number.isInteger(row) || row < 0) throw new RangeError('A cell has no row.');
    // Many cells can share one long text, so this is checked before any work on it.
    this.#characters += content.length;
    if (sizeFault('roster', this.#characters) !== null) throw new SheetTooLargeError();
    const text = content.replaceAll(/\s+/g, ' ').trim().slice(0, LONGEST_CELL);
    if (text === '') return;
    this.#height = Math.max(this.#height, row + 1);
    this.#width = Math.max(this.#width, column + 1);
    if (this.#cells + this.#height * this.#width > MAX_SHEET_CELLS) throw new SheetTooLargeError();
    const cells = this.#rows.get(row) ?? [];
    while (cells.length < column) cells.push('');
    cells[column] = text;
    this.#rows.set(row, cells);
    if (this.#rows.size > MAX_SHEET_ROWS) throw new TooManyRows();
  }

  hide(row: number): void {
    this.#hidden.push(row);
  }

  /** Builds a sheet from the cells that `fill` adds with `put`. Interrupts `fill` as soon as the row limit is exceeded. */
  sheet(name: string, fill: () => void): RosterSheet {
    try {
      fill();
      const hidden = this.#hidden.filter((row) => this.#rows.has(row)).map((row) => row + 1);
      return { ...checkedSheet(name, this.#finish()), ...(hidden.length > 0 && { hidden }) };
    } catch (error) {
      if (!(error instanceof TooManyRows)) throw error;
      this.#finish();
      return { name, text: '', refused: 'too-long' };
    }
  }

  /** Returns the sheet's text, and begins the next sheet. */
  #finish(): string {
    const lines = Array.from({ length: this.#height }, (_, row) => {
      const cells = this.#rows.get(row) ?? [];
      const quoted = cells.map((cell) => (cell.includes('"') ? `"${cell.replaceAll('"', '""')}"` : cell));
      return cells.length === 0 ? '' : quoted.join('\t') + '\t'.repeat(this.#width - cells.length);
    });
    this.#cells += this.#height * this.#width;
    this.#rows = new Map<number, string[]>();
    this.#hidden = [];
    this.#height = 0;
    this.#width = 0;
    return lines.join('\n');
  }
}

/** Removes what spreadsheets put around a number to keep it as text: ="0012" and '0012. */
function tidyCell(cell: string): string {
  const plain = cell
    .replaceAll(/[\0\u200B\uFEFF]/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim()
    .slice(0, LONGEST_CELL);
  return plain.replace(/^=?"([^"]*)"$|^'(.*)'$|^'(?=\d)/, '$1$2').trim();
}

/** In order of preference. The comma comes late, because "Lee, Bo" contains one. */
const SEPARATORS = ['\t', ';', '|', ',', '，', '；', '、'];
const SAMPLE = 100;
const LONGEST_SAMPLE = 50_000;

export function splitIntoRows(raw: string): readonly SheetRow[] {
  // Line endings may be mixed, if text was pasted below an export.
  const whole = raw.replace(/^\uFEFF/, '').replaceAll(LINE_BREAK, '\n');
  // Excel's hint about the separator. It becomes an empty line, so that the other lines keep their numbers.
  const [hint = '', declared] = /^"?sep=(.).*/i.exec(whole) ?? [];
  const lines = withoutHeadingLabel(whole.slice(hint.length).split('\n'));
  const text = lines.join('\n');
  const sample = lines
    .filter((line) => line.trim() !== '')
    .slice(0, SAMPLE)
    .map((line) => line.slice(0, LONGEST_SAMPLE));
  if (sample.every((line) => RECIPIENTS.test(line))) return recipientsIn(lines);
  const separator = declared !== undefined && text.includes(declared) ? declared : separatorOf(sample);
  if (separator === null) return listed(rowsOf(lines, hasSpacedColumns(sample) ? splitAtSpaces : (line) => [line]));
  const grid = gridOf(text, separator);
  // A spreadsheet that expected another separator saves each line as one quoted cell.
  const isWrapped = sample.length > 1 && grid.every((cells) => cells.length === 1 && !cells[0]?.includes('\n'));
  return listed(rowsOf(isWrapped ? gridOf(grid.join('\n'), separator) : grid, (cells) => cells));
}

function knownHeadings(cells: Cells): number {
  const isOther = (cell: string): boolean => isSectionHeading(cell) || isStatusHeading(cell) || isRoleHeading(cell);
  return countHeadings(cells) + Number(cells.some(isOther));
}

/** Any label after a comment's mark, or one that announces the headings. Empty cells and a quotation mark may precede it. */
const LABEL =
  /^([\t,;]{0,20}"?)(([#%;!*>]|\/[/*]|--|rem )[^:：=,\t]{0,40}|(csv )?(field|col(umn)?|head(er|ing)|format|schema)[a-z ]{0,10}|(字段|列|表头|格式|欄位)\p{L}{0,4})([:：=]| - ) */iu;

/** Turns a line such as "# Field order: student_id,name" into headings, unless the text has plain ones. */
function withoutHeadingLabel(lines: readonly string[]): readonly string[] {
  const top = lines.slice(0, SAMPLE).map((line) => line.slice(0, LONGEST_SAMPLE));
  if (!top.some((line) => LABEL.test(line))) return lines;
  const counts = top.map((line) => {
    const rest = line.replace(LABEL, '');
    const cells = rest.split(new RegExp(`[${SEPARATORS.join('')}]`), MAX_COLUMNS);
    return knownHeadings(cells.length > 1 ? cells : splitAtSpaces(rest));
  });
  const most = Math.max(...counts);
  if (most < 2 || top.some((line, i) => !LABEL.test(line) && (counts[i] ?? 0) > 1)) return lines;
  return lines.map((line, i) => (counts[i] === most ? line.replace(LABEL, '$1') : line));
}

/** A line copied from an email program: "Lee, Bo" <bo@x.edu>; Ann Smith <ann@x.edu>. */
const RECIPIENTS = /^[^\d\t<]+<\S+@.*>[;, ]*$/;

function recipientsIn(lines: readonly string[]): readonly SheetRow[] {
  return lines.flatMap((text, i) =>
    (text.match(/[^;, ][^>]*>/g) ?? []).map((one) => ({ line: i + 1, cells: [tidyCell(one)] })),
  );
}

/** Null if the text has a single column, or only spaces between its columns. */
function separatorOf(lines: readonly string[]): string | null {
  const present = SEPARATORS.filter((one) => lines.some((line) => line.includes(one)));
  const headings = present.map((one) => Math.max(...lines.map((line) => knownHeadings(line.split(one, MAX_COLUMNS)))));
  const most = Math.max(...headings);
  if (most > 1) return present[headings.indexOf(most)] ?? null;
  // A list of names, some of them written as "Lee, Bo".
  const names = lines.filter((line) => /^("[^"\d@]+"|[^\d@,]+(, [^\d@,]+)?)$/.test(line.trim()));
  const usual = present.find((one) => lines.filter((line) => line.includes(one)).length > lines.length / 2);
  const separator = usual ?? present[0] ?? null;
  if (separator !== ',') return separator;
  const withComma = lines.filter((line) => line.includes(','));
  const areNames = withComma.filter((line) => names.includes(line)).length > withComma.length / 2;
  return areNames || (usual === undefined && hasSpacedColumns(lines)) ? null : separator;
}

function gridOf(text: string, delimiter: string): readonly Cells[] {
  // The parser ignores a quotation mark that follows a space.
  const tight = text.replaceAll(/([,;|\t]) +"(?=[^\s,;|])/g, '$1"');
  const { data, errors } = Papa.parse<string[]>(tight, { delimiter, newline: '\n' });
  if (errors.length === 0) return data;
  // A stray quotation mark would swallow the following lines, so each line is parsed alone.
  return tight.split('\n').map((line) => {
    const alone = Papa.parse<string[]>(line, { delimiter });
    return alone.errors.length === 0 ? (alone.data[0] ?? []) : line.replaceAll('"', '').split(delimiter);
  });
}

/** Whether most lines have an id or an address before or after a name, as in "20240041 Bo Lee". */
function hasSpacedColumns(lines: readonly string[]): boolean {
  const spaced = lines.filter((line) => !line.includes('<') && splitAtSpaces(line).length > 1);
  return spaced.length > lines.length / 2;
}

function splitAtSpaces(whole: string): Cells {
  const line = whole.slice(0, LONGEST_SAMPLE);
  const words = line.trim().split(/\s+/);
  const headings = line.trim().match(/(?:(?:student|first|last|full) )?\S+(?: (?:number|address))?/gi) ?? [];
  const parts = words.some((word) => isId(word) || isMail(word)) || /^\d+\s/.test(line);
  if (words.length > 2 && words.every((word) => word.length > 1 && isCjk(word))) return words;
  if (!parts) return countHeadings(headings) > 1 ? headings : [line];
  const cells: string[] = [];
  for (const word of words) {
    const last = cells.at(-1);
    if (last !== undefined && isWords(last.slice(0, LONGEST_CELL)) && isWords(word) && !isStatusColumn('', [word]))
      cells[cells.length - 1] = `${last} ${word}`;
    else cells.push(word);
  }
  return cells;
}

/** A single line of three or more names, or of addresses, is a list of students. */
function listed(rows: readonly SheetRow[]): readonly SheetRow[] {
  const [only] = rows;
  if (only === undefined || rows.length > 1 || countHeadings(only.cells) > 0) return rows;
  const cells = only.cells.filter((cell) => cell !== '');
  const isList = (cells.length > 2 && cells.every(isWords)) || cells.every((cell) => cell.includes('@'));
  return isList ? cells.map((cell) => ({ line: only.line, cells: [cell] })) : rows;
}
