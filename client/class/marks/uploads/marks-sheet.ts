/** Reads a sheet of marks: whom each row names, and their points. Rows and names are read as in a roster. */
import { HIGHEST_BONUS } from '#shared/class/evidence/mark-pair.ts';
import { percentOf } from '#shared/class/marks/uploaded-marks.ts';
import { decimalIn, plainText } from '#shared/engine/room/typed-text.ts';
import {
  findHeadingRow,
  guessRoles,
  countHeadings,
  layoutOf,
  mostly,
  type Cells,
  type ColumnRole,
} from '../../people/roster/roster-columns.ts';
import { splitIntoRows } from '../../people/roster/roster-table.ts';
import { isSummary, rosterLineOf, type RosterLine } from '../../people/roster/roster.ts';
import { isMaximumHeading, isMaximumRow, maximaInHeading, maximumColumn, parseMaximum } from './stated-scale.ts';

/** Why a row gives no mark. `shifted`: it has more cells than there are headings, as after an unquoted decimal comma. */
export type MarkFault = 'blank' | 'unreadable' | 'out-of-range' | 'date' | 'no-scale' | 'shifted';

export interface ParsedScore {
  readonly points: number;
  readonly outOf: number;
  readonly percent: number;
  /** The cell states its own maximum, as in "17/20", so the column's scale doesn't apply. */
  readonly isAbsolute: boolean;
}

export interface MarkLine extends RosterLine {
  readonly written: string;
  readonly mark: ParsedScore | 'excused' | MarkFault;
}

export function isUsableMark(mark: MarkLine['mark']): mark is ParsedScore | 'excused' {
  return typeof mark === 'object' || mark === 'excused';
}

/** What a row has in place of a number, as in "–" or "Missing". Null for a mark, even a mistyped one. */
export function missingMarkKind({ mark, written }: Pick<MarkLine, 'mark' | 'written'>): 'blank' | 'word' | null {
  if (mark === 'blank') return mark;
  return mark === 'unreadable' && !/\p{Nd}/u.test(written) ? 'word' : null;
}

export interface SheetChoices {
  readonly markColumn?: number | undefined;
  readonly studentColumn?: number | undefined;
  readonly outOf?: number | undefined;
}

export interface MarksSheet {
  /** Each column's heading, or else its first cell. */
  readonly labels: Cells;
  /** -1 if the user has to choose. */
  readonly markColumn: number;
  /** The maximum mark that the sheet states. Null unless it states exactly one, unambiguously. */
  readonly stated: number | null;
  readonly lines: readonly MarkLine[];
}

/** The earlier pattern wins, because a total may stand beside its parts. */
const MARK_HEADINGS = [
  /^(total( score| points| marks?)?|gesamt|summe|[总總]分|总成绩) ?($|[/([]|out of)/i,
  /^(marks?|grade|score|points|result|percent(age)?|punkte|bewertung|nota|成[绩績]|分[数數]|得分|评分) ?($|[/([]|out of)/i,
];
const NO_MARK = /^([-‐‑‒–—―−]*|n\/?a|none|null|nan)$/i;
/** What spreadsheets make of 8/10 or 7.5: 2026-08-10, 10-Aug, Aug-10, 07. Mai or 8月10日. */
const DATE =
  /^(\d+[-/.]\d+[-/.]\d+([ T].*)?|\d\d?(-|\. )\p{L}{3,4}\.?(-\d+)?|\p{L}{3,4}\.?-\d\d?|(\d+年)?\d+月(\d+日)?)$/u;
/** An unformatted date in this century appears as a serial day number in this range. */
const DAYS = { first: 36_526, last: 73_050 };

/** Parses a mark. "85%" and "17/20" state their own maximum. "EX" is how Canvas writes an excuse. */
export function parseMark(written: string, scale: number | null): MarkLine['mark'] {
  const text = plainText(written).replace(/(\d) ?(pts?|points?|分)$/i, '$1');
  if (NO_MARK.test(text)) return 'blank';
  if (/^ex(cused)?$/i.test(text)) return 'excused';
  if (DATE.test(text)) return 'date';
  const [number = '', own, ...rest] = text.replace(/%$/, '/100').split('/');
  const points = decimalIn(number);
  const outOf = own === undefined ? scale : parseMaximum(own);
  if (!Number.isFinite(points) || rest.length > 0) return 'unreadable';
  if (outOf === null) return own === undefined ? 'no-scale' : 'unreadable';
  if (outOf >= 1000 && /[.,]\d{3}\b/.test(number)) return 'unreadable';
  const percent = percentOf(points, outOf);
  if (points >= 0 && percent <= HIGHEST_BONUS) return { points, outOf, percent, isAbsolute: own !== undefined };
  return points >= DAYS.first && points <= DAYS.last ? 'date' : 'out-of-range';
}

const labelOf = (cells: Cells): string => cells.find((cell) => cell !== '') ?? '';

/** The rows that Canvas, Moodle, Blackboard and Brightspace add, besides the totals that any sheet may have. */
const LMS_ROW =
  /^((manual|automatic) posting|read[ -]only|range|controls|standard deviation|(手动|自动)发布|(手動|自動)(發佈|公佈)|[范範][围圍])( ?[(（].*)?$/i;

export const isColumnInfoRow = (cells: Cells): boolean => isSummary(labelOf(cells)) || LMS_ROW.test(labelOf(cells));

export function readMarks(text: string, chosen: SheetChoices = {}): MarksSheet {
  const rows = splitIntoRows(text);
  const at = headingRow(rows.map(({ cells }) => cells));
  const head = rows[at]?.cells.map((cell) => plainText(cell).toLowerCase()) ?? null;
  const below = rows.slice(at + 1);
  const maxima = below.filter(({ cells }) => isMaximumRow(labelOf(cells)));
  const body = below.filter((row) => !maxima.includes(row) && row.cells.join() !== rows[at]?.cells.join());
  const grid = body.map(({ cells }) => cells).filter((cells) => !isColumnInfoRow(cells));
  const width = head?.length ?? Math.max(0, ...grid.map(({ length }) => length));
  const labels = Array.from({ length: width }, (_, i) => (rows[at]?.cells ?? grid[0])?.[i] ?? '');

  const mainColumn = guessMarkColumn(head ?? labels.map(() => ''), grid);
  const markColumn = chosen.markColumn ?? mainColumn;
  const maxColumn = maximumColumn(head ?? [], markColumn, markColumn === mainColumn);
  const inCells = [
    ...maxima.flatMap(({ cells }) => parseMaximum(cells[markColumn]) ?? []),
    ...grid.flatMap((cells) => parseMaximum(cells[maxColumn]) ?? []),
  ];
  const numbers = grid.map((cells) => decimalIn(cells[markColumn] ?? ''));
  const [first = null, second] = new Set(
    inCells.length > 0 ? inCells : maximaInHeading(head?.[markColumn] ?? '', numbers),
  );
  const stated = second === undefined ? first : null;
  const markOf = (cells: Cells): MarkLine['mark'] => {
    const own = stated === null ? parseMaximum(cells[maxColumn]) : null;
    const mark = parseMark(cells[markColumn] ?? '', own ?? chosen.outOf ?? stated);
    return own !== null && typeof mark === 'object' ? { ...mark, isAbsolute: true } : mark;
  };

  const others = grid.map((cells) => cells.map((cell, i) => (i === markColumn || i === maxColumn ? '' : cell)));
  const submission = head?.includes('total') && head.includes('max') ? head.indexOf('submission') : -1;
  const roles = submission === -1 ? guessRoles(head, others, text.includes('\t')) : gradeRoles(head ?? []);
  const layout = layoutOf(head, limitedTo(roles, chosen.studentColumn), new Map());
  const lines = body.map((row): MarkLine => {
    const { cells } = row;
    const written = cells[markColumn] ?? '';
    const mayBeSplit = markColumn + 1 !== maxColumn && /^\d+$/.test(cells[markColumn + 1] ?? '');
    const isShifted = cells.slice(width).some((extra) => extra !== '' || mayBeSplit);
    const line = withLmsId(rosterLineOf(row, layout), cells[submission] ?? '');
    return { ...line, written, mark: isShifted ? 'shifted' : markOf(cells) };
  });
  return { labels, markColumn, stated, lines };
}

function headingRow(grid: readonly Cells[]): number {
  const known = findHeadingRow(grid);
  const isMarkHeading = (cell: string): boolean => MARK_HEADINGS.some((pattern) => pattern.test(cell));
  return known === -1 ? grid.findIndex((cells) => cells.slice(1).some(isMarkHeading) && !cells.some(isMark)) : known;
}

/** A larger number is likelier to be an id. */
const isMark = (cell: string): boolean => isUsableMark(parseMark(cell, 500));

/** -1 unless one column stands out, because a wrong guess would look just like a right one. */
function guessMarkColumn(head: Cells, grid: readonly Cells[]): number {
  const columns = head.map((heading, i) => ({ heading, i }));
  const named = MARK_HEADINGS.map((pattern) =>
    columns.filter(({ heading }) => pattern.test(heading) && !isMaximumHeading(heading)),
  );
  const numeric = columns.filter(({ heading, i }) => {
    // Blanks and words such as "Missing" are common among marks.
    const cells = grid.map((row) => row[i] ?? '').filter((cell) => /\p{Nd}/u.test(cell) || isMark(cell));
    return countHeadings([heading]) === 0 && !isMaximumHeading(heading) && mostly(cells, isMark);
  });
  const [only, ...others] = [...named, numeric].find(({ length }) => length > 0) ?? [];
  return only === undefined || others.length > 0 ? -1 : only.i;
}

/** Column roles for the output of the `grade` command. They go by heading alone, because a name there is any folder name. */
function gradeRoles(head: Cells): readonly ColumnRole[] {
  const name = head.includes('name') ? 'name' : 'submission';
  return head.map((heading) =>
    heading === name ? 'name' : heading === 'id' || heading === 'email' ? heading : 'none',
  );
}

/**
 * The `grade` command reports the number in a submission's name as its id. From Moodle, that number is specific to the
 * assignment and is dropped. From Canvas, it is the student's Canvas id.
 */
function withLmsId(line: RosterLine, submission: string): RosterLine {
  if (submission.includes('_assignsubmission_')) return { ...line, id: '' };
  const isCanvas = line.id !== '' && submission === `${line.name}_${line.id}`;
  return isCanvas ? { ...line, id: '', canvasId: line.id } : line;
}

/** Identifies students by this column alone, or by both parts of their name if it has one of them. */
function limitedTo(roles: readonly ColumnRole[], column: number | undefined): readonly ColumnRole[] {
  if (column === undefined) return roles;
  const isPart = (role?: ColumnRole): boolean => role === 'first' || role === 'last';
  if (isPart(roles[column])) return roles.map((role) => (isPart(role) ? role : 'none'));
  return roles.map((role, i) => (i !== column ? 'none' : role === 'none' ? 'name' : role));
}
