/** Reads a sheet of marks: whom each row names, and their mark out of 100. Rows and names are read as in a roster. */
import { decimalIn, plainText } from '../../../shared/room/typed-text.ts';
import { findHeadings, guessRoles, headingsIn, layoutOf, mostly, type Cells, type Role } from '../roster-columns.ts';
import { MOST_ROWS, splitText } from '../roster-table.ts';
import { isSummary, lineOf, type Line } from '../roster.ts';

/** Why a row gives no mark. `shifted`: it has more cells than there are headings, as after an unquoted decimal comma. */
export type MarkFault = 'blank' | 'unreadable' | 'out-of-range' | 'shifted';

export interface MarkLine extends Line {
  /** The mark as it is written. */
  readonly written: string;
  readonly mark: number | 'excused' | MarkFault;
}

export function isUsable(mark: MarkLine['mark']): mark is number | 'excused' {
  return typeof mark === 'number' || mark === 'excused';
}

/** What the user chose instead of the guesses. Columns count from 0. */
export interface SheetChoices {
  readonly markColumn?: number | undefined;
  readonly studentColumn?: number | undefined;
  readonly outOf?: number | undefined;
  /** The scale of the column's last upload, for a sheet that states none. */
  readonly lastOutOf?: number | undefined;
}

export interface MarksSheet {
  /** Each column's heading, or else its first cell. */
  readonly labels: Cells;
  /** -1 if the user has to choose. */
  readonly markColumn: number;
  readonly outOf: number;
  /** Nothing says what the marks are out of, and they are too low for 100 to be likely. */
  readonly isScaleDoubtful: boolean;
  readonly lines: readonly MarkLine[];
  readonly tooLong: boolean;
}

/** The earlier pattern wins, because a total may stand beside its parts. */
const MARK_HEADINGS = [
  /^(total( score| points| marks?)?|gesamt|summe|[总總]分|总成绩) ?($|[/([]|out of)/i,
  /^(marks?|grade|score|points|result|percent(age)?|punkte|bewertung|nota|成[绩績]|分[数數]|得分|评分) ?($|[/([]|out of)/i,
];
const MAXIMUM = /^(max(imum)?\.?( points| score| grade| marks?)?|out of|points possible|[满滿]分)$/i;
/** As in "Lab /20", "Lab (out of 20)" and "Lab [20 pts]". Canvas's "Lab (4410)" and a date such as 12/10 state none. */
const STATED_MAXIMUM =
  /(?:(?:^|\D)\/|out of|\bmax\.?|pts:|[满滿]分):? ?(\d+(?:[.,]\d+)?)|(\d+(?:[.,]\d+)?) ?(?:pts|points|marks|分)/i;
const NO_MARK = /^(-*|n\/?a|none|null|nan)$/i;

/** "85%" and "17/20" bring their own maximum. "EX" is how Canvas writes an excuse. */
export function markIn(written: string, outOf: number): MarkLine['mark'] {
  const text = plainText(written).replace(/ ?(pts?|points?|分)$/i, '');
  if (NO_MARK.test(text)) return 'blank';
  if (/^ex(cused)?$/i.test(text)) return 'excused';
  const [points = '', own, ...rest] = text.replace(/%$/, '/100').split('/');
  const maximum = own === undefined ? outOf : decimalIn(own);
  const share = decimalIn(points) / maximum;
  const mayBeThousands = maximum >= 1000 && /[.,]\d{3}\b/.test(points);
  if (!Number.isFinite(share) || rest.length > 0 || mayBeThousands) return 'unreadable';
  return share < 0 || share > 1 ? 'out-of-range' : Math.round(share * 10_000) / 100;
}

export const labelOf = (cells: Cells): string => cells.find((cell) => cell !== '') ?? '';

export function readMarks(text: string, chosen: SheetChoices = {}): MarksSheet {
  const rows = splitText(text);
  const at = headingRow(rows.map(({ cells }) => cells));
  const head = rows[at]?.cells.map((cell) => plainText(cell).toLowerCase()) ?? null;
  const below = rows.slice(at + 1);
  const maxima = below.find(({ cells }) => /^(points possible|max points|满分)$/i.test(labelOf(cells)));
  const body = below.filter(({ cells }) => cells.join() !== rows[at]?.cells.join());
  const grid = body.map(({ cells }) => cells).filter((cells) => !isSummary(labelOf(cells)));
  const width = head?.length ?? Math.max(0, ...grid.map(({ length }) => length));
  const labels = Array.from({ length: width }, (_, i) => (rows[at]?.cells ?? grid[0])?.[i] ?? '');

  const markColumn = chosen.markColumn ?? guessMarkColumn(head ?? labels.map(() => ''), grid);
  const maxColumn = head?.findIndex((heading) => MAXIMUM.test(heading)) ?? -1;
  const heading = head?.[markColumn] ?? '';
  const stated = /%|percent/i.test(heading) && !/\d ?%/.test(heading) ? ['100'] : (STATED_MAXIMUM.exec(heading) ?? []);
  const maximumOf = (cells: Cells = []): number | undefined =>
    chosen.outOf ??
    [...stated, cells[maxColumn], maxima?.cells[markColumn], grid[0]?.[maxColumn]]
      .map((cell = '') => decimalIn(cell))
      .find((maximum) => maximum > 0);
  const { lastOutOf = 100 } = chosen;

  const others = grid.map((cells) => cells.map((cell, i) => (i === markColumn || i === maxColumn ? '' : cell)));
  const submission = head?.includes('total') && head.includes('max') ? head.indexOf('submission') : -1;
  const roles = submission === -1 ? guessRoles(head, others, text.includes('\t')) : gradeRoles(head ?? []);
  const layout = layoutOf(head, limitedTo(roles, chosen.studentColumn), new Map());
  const lines = body.map((row): MarkLine => {
    const { cells } = row;
    const written = cells[markColumn] ?? '';
    const mayBeSplit = markColumn + 1 !== maxColumn && /^\d+$/.test(cells[markColumn + 1] ?? '');
    const isShifted = cells.slice(width).some((extra) => extra !== '' || mayBeSplit);
    const line = withLmsId(lineOf(row, layout), cells[submission] ?? '');
    return { ...line, written, mark: isShifted ? 'shifted' : markIn(written, maximumOf(cells) ?? lastOutOf) };
  });
  const plain = grid.map((cells) => decimalIn(cells[markColumn] ?? '')).filter(Number.isFinite);
  const isScaleDoubtful =
    maximumOf() === undefined && lastOutOf === 100 && plain.length > 0 && Math.max(...plain) <= 50;
  return {
    labels,
    markColumn,
    outOf: maximumOf() ?? lastOutOf,
    isScaleDoubtful,
    lines,
    tooLong: rows.length > MOST_ROWS,
  };
}

function headingRow(grid: readonly Cells[]): number {
  const known = findHeadings(grid);
  const isMarkHeading = (cell: string): boolean => MARK_HEADINGS.some((pattern) => pattern.test(cell));
  return known === -1 ? grid.findIndex((cells) => cells.slice(1).some(isMarkHeading) && !cells.some(isMark)) : known;
}

/** A larger number is likelier to be an id. */
const isMark = (cell: string): boolean => isUsable(markIn(cell, 999));

/** -1 unless one column stands out, because a wrong guess would look just like a right one. */
function guessMarkColumn(head: Cells, grid: readonly Cells[]): number {
  const columns = head.map((heading, i) => ({ heading, i }));
  const named = MARK_HEADINGS.map((pattern) => columns.filter(({ heading }) => pattern.test(heading)));
  const numeric = columns.filter(({ heading, i }) => {
    const cells = grid.map((row) => row[i] ?? '').filter((cell) => !NO_MARK.test(cell));
    return headingsIn([heading]) === 0 && !MAXIMUM.test(heading) && mostly(cells, isMark);
  });
  const [only, ...others] = [...named, numeric].find(({ length }) => length > 0) ?? [];
  return only === undefined || others.length > 0 ? -1 : only.i;
}

/** In the file of `grade`, a name is whatever the folder was called, so its looks must not decide. */
function gradeRoles(head: Cells): readonly Role[] {
  const name = head.includes('name') ? 'name' : 'submission';
  return head.map((heading) =>
    heading === name ? 'name' : heading === 'id' || heading === 'email' ? heading : 'none',
  );
}

/** `grade` reports the number in a submission's name. Moodle's belongs to the assignment, and Canvas's is its own id. */
function withLmsId(line: Line, submission: string): Line {
  if (submission.includes('_assignsubmission_')) return { ...line, id: '' };
  const isCanvas = line.id !== '' && submission === `${line.name}_${line.id}`;
  return isCanvas ? { ...line, id: '', canvasId: line.id } : line;
}

/** Identifies students by this column alone, or by both parts of their name if it has one of them. */
function limitedTo(roles: readonly Role[], column: number | undefined): readonly Role[] {
  if (column === undefined) return roles;
  const isPart = (role?: Role): boolean => role === 'first' || role === 'last';
  if (isPart(roles[column])) return roles.map((role) => (isPart(role) ? role : 'none'));
  return roles.map((role, i) => (i !== column ? 'none' : role === 'none' ? 'name' : role));
}
