/**
 * The exporter: turns chosen columns of the gradebook into a file. Every grade in it comes from `cellOf`. Column names
 * are not translated, so that a later import finds the same grade items. docs/reference/exports.md describes the formats.
 */
import Papa from 'papaparse';
import { grouped } from '#shared/class/base/collections.ts';
import { averageOf, cellOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { MARK_KINDS } from '#shared/class/base/columns.ts';
import { columnTitle, gradeItemTitle } from '#shared/class/marks/column-titles.ts';
import { identifierKey } from '#shared/class/people/roster/roster.ts';
import { plainKey, withoutNumber } from '#shared/engine/room/names.ts';
import { escapeFormulas, hasFormula, needsQuotes } from '#shared/files/csv.ts';
import { csvText } from '../../base/csv-text.ts';
import { identifierCells } from '../../people/students.ts';
import { inSection } from '../../people/sections/sections.ts';

type Cells = Readonly<Record<string, string | number>>;

export interface DetailColumns {
  readonly columns: readonly string[];
  readonly cellsOf: (row: GradebookRow) => Cells;
}

export interface ColumnDetails extends DetailColumns {
  /** They come after all other columns, and describe the student even if they weren't given this work. */
  readonly standings: DetailColumns;
}

export interface GradeFileOptions {
  readonly format: 'spreadsheet' | 'moodle' | 'canvas';
  readonly code: string;
  readonly columns: readonly string[];
  /** Adds the term's average as the last column for Moodle and Canvas. A spreadsheet always has it. */
  readonly withAverage?: boolean;
  /** Keeps marks above 100 in Moodle's file. Moodle refuses such a file unless its "Unlimited grades" setting is on. */
  readonly keepsBonus?: boolean;
  /** Only this section's students. Identifiers and names are still compared across the whole class. */
  readonly section?: string | null;
  /** Appends the kind of mark to the column names for Moodle and Canvas. */
  readonly namesMark?: boolean;
  /** Replaces the name of a single column in Moodle and Canvas. */
  readonly title?: string | undefined;
  /** If set, a spreadsheet of a single column includes these details. */
  readonly details?: ColumnDetails | undefined;
}

/**
 * A student who is left out of the file, with two exceptions: `blanked` means that their name or an identifier is left
 * blank, and `namesake` that they appear under a name that Canvas can't match.
 */
export interface Omission {
  readonly row: GradebookRow;
  readonly why: 'unlisted' | 'missing' | 'shared' | 'unsafe' | 'blanked' | 'namesake';
}

export interface GradeFile {
  readonly text: string;
  readonly students: number;
  readonly omissions: readonly Omission[];
  /** The heading of the column by which Moodle identifies students. */
  readonly mapBy?: string;
}

interface Item {
  readonly id: string;
  readonly index: number;
}

interface GradeItem {
  readonly title: string;
  readonly gradeOf: (row: GradebookRow) => number | 'excused' | null;
}

function gradeItems(
  book: Gradebook,
  { code, columns, title, namesMark, withAverage }: GradeFileOptions,
): readonly GradeItem[] {
  const mark = namesMark ? book.gradeBy : null;
  const items = book.columns.flatMap((column, index): GradeItem[] => {
    const gradeOf: GradeItem['gradeOf'] = (row) => {
      const { state, grade } = cellOf(book, row, index, book.gradeBy);
      return state === 'excused' || state === 'unassigned' ? 'excused' : grade;
    };
    const name = (columns.length === 1 ? title : null) ?? columnTitle(code, column, mark);
    return columns.includes(column.id) ? [{ title: name, gradeOf }] : [];
  });
  const average: GradeItem = {
    title: gradeItemTitle(code, 'average', mark),
    gradeOf: (row) => averageOf(book, row, book.gradeBy),
  };
  return withAverage ? [...items, average] : items;
}

/** Such as a teacher from a list of participants. The 0 that an upload of marks gave somebody who never came is no work either. */
function isGoneWithoutWork({ dropped, damaged, marks, conflicts, aliases }: GradebookRow): boolean {
  const isWork = (mark: GradebookRow['marks'][number]): boolean =>
    mark !== null && (aliases.length > 0 || MARK_KINDS.some((kind) => mark[kind] > 0));
  return dropped === true && !damaged && conflicts === undefined && !marks.some(isWork);
}

/** Rows keep the roster's order, so that a column can be pasted beside the instructor's own list. */
export function gradeFile(book: Gradebook, options: GradeFileOptions): GradeFile {
  const { format, columns, details } = options;
  const rows = inSection(book.rows, options.section ?? null).filter((row) => !isGoneWithoutWork(row));
  if (format === 'spreadsheet') {
    const items = book.columns.flatMap(({ id }, index) => (columns.includes(id) ? [{ id, index }] : []));
    const [only] = items;
    const text = details && only ? detailSheet(book, rows, only.index, details) : termSheet(book, rows, items);
    return { text, students: rows.length, omissions: [] };
  }
  const listed = rows.filter(({ key }) => key !== undefined);
  const items = gradeItems(book, options);
  const file = format === 'moodle' ? moodleFile(book, listed, items, options) : canvasFile(book, listed, items);
  const unlisted = rows.flatMap((row) => (row.key === undefined ? [{ row, why: 'unlisted' } as const] : []));
  return { ...file, omissions: [...file.omissions, ...unlisted] };
}

/** One cell as a spreadsheet has it. `grade` is what counts, so it is 0 for missed work, where both marks are blank. */
function sheetCells(book: Gradebook, row: GradebookRow, index: number) {
  const { grade, state, computed, adjustment } = cellOf(book, row, index, book.gradeBy);
  const [understanding = '', participation = ''] = MARK_KINDS.map((kind) => {
    const cell = cellOf(book, row, index, kind);
    return cell.state === 'missing' ? '' : (cell.grade ?? '');
  });
  const note = adjustment.note ?? '';
  return { grade: grade ?? '', understanding, participation, status: state, computed: computed ?? '', note };
}

/** The spreadsheet's extra columns for each grade. They come after all the marks. */
const REMARKS = ['status', 'computed', 'note'] as const;

/** The section column. It comes after the marks, so that those are in the same place for every class. */
function sectionColumn({ rows }: Gradebook): readonly string[] {
  return rows.some(({ section }) => section !== undefined) ? ['section'] : [];
}

function studentCells(row: GradebookRow): Cells {
  return { name: row.name ?? '', ...identifierCells(row), section: row.section ?? '' };
}

function termSheet(book: Gradebook, rows: readonly GradebookRow[], items: readonly Item[]): string {
  const fields = ([['grade'], MARK_KINDS, REMARKS] as const).flatMap((group) =>
    items.flatMap(({ id }, at) =>
      group.map((field) => ({ name: field === 'grade' ? id : `${id}_${field}`, at, field })),
    ),
  );
  return csvText<string>(
    ['name', 'id', 'email', 'username', 'grade', ...fields.map(({ name }) => name), ...sectionColumn(book)],
    rows.map((row) => {
      const cells = items.map(({ index }) => sheetCells(book, row, index));
      return {
        ...studentCells(row),
        grade: averageOf(book, row, book.gradeBy) ?? '',
        ...Object.fromEntries(fields.map(({ name, at, field }) => [name, cells[at]?.[field] ?? ''])),
      };
    }),
  );
}

function detailSheet(book: Gradebook, rows: readonly GradebookRow[], index: number, details: ColumnDetails): string {
  const blank = Object.fromEntries(details.columns.map((column) => [column, '']));
  const isUnassigned = ({ unassigned = [] }: GradebookRow) => unassigned.includes(book.columns[index]?.id ?? '');
  return csvText<string>(
    [
      'name',
      'id',
      'email',
      'grade',
      ...details.columns,
      ...REMARKS,
      ...sectionColumn(book),
      ...details.standings.columns,
    ],
    rows.map((row) => ({
      ...studentCells(row),
      ...(isUnassigned(row) ? { ...blank, username: row.username ?? '', state: 'unassigned' } : details.cellsOf(row)),
      ...sheetCells(book, row, index),
      ...details.standings.cellsOf(row),
    })),
  );
}

type Flaw = 'missing' | 'shared' | 'unsafe';

/**
 * Returns a function that says why a value can't serve as an identifier among `values`, or null if it can. A value that
 * looks like a formula is escaped with an apostrophe, so an importer wouldn't recognise it. With a shared value, an
 * importer would give several students' grades to one of them.
 */
function flawAmong(values: readonly (string | null | undefined)[]) {
  const counts = new Map<string, number>();
  for (const key of values.map((value) => identifierKey(value ?? ''))) counts.set(key, (counts.get(key) ?? 0) + 1);
  return (value: string | null = null): Flaw | null => {
    if (value === null) return 'missing';
    if (hasFormula(value)) return 'unsafe';
    return counts.get(identifierKey(value)) === 1 ? null : 'shared';
  };
}

/** Moodle's user identifiers, as the "Map to" list of its import form names them. The first one wins a tie. */
const MOODLE = [
  ['email', 'Email address'],
  ['id', 'ID number'],
  ['username', 'Username'],
] as const;

/** Uses the identifier that works for the most students, because one that Moodle doesn't know aborts the import. */
function moodleFile(
  book: Gradebook,
  rows: readonly GradebookRow[],
  items: readonly GradeItem[],
  { keepsBonus }: GradeFileOptions,
): GradeFile {
  const choices = MOODLE.map(([field, mapBy]) => {
    const flawOf = flawAmong(book.rows.map((row) => row[field]));
    const judged = rows.map((row) => ({ row, why: flawOf(row[field]) }));
    const kept = judged.flatMap(({ row, why }) => (why === null ? [row] : []));
    return { field, mapBy, kept, omissions: judged.flatMap(({ row, why }) => (why === null ? [] : [{ row, why }])) };
  });
  // If no identifier works, prefer the one that the fewest students lack, so that the omissions say what is wrong with it.
  const rankOf = ({ kept, omissions }: (typeof choices)[number]): number =>
    kept.length || -omissions.filter(({ why }) => why === 'missing').length;
  const { field, mapBy, kept, omissions } = choices.reduce((best, one) => (rankOf(one) > rankOf(best) ? one : best));
  const capped = (grade: string | number) => (typeof grade === 'string' || keepsBonus ? grade : Math.min(grade, 100));
  const lines = kept.map((row) => [row[field] ?? '', ...gradesOf(row, items, '').map(capped)]);
  const text = importText([[mapBy, ...items.map(({ title }) => title)], ...lines]);
  return { text, students: kept.length, omissions, mapBy };
}

/** Canvas treats any row whose name contains this text as the row of maximum scores. */
const POINTS_POSSIBLE = 'Points Possible';

/** A key shared by names that Canvas may confuse. It tries both "Bo Lee" and "Lee, Bo", and a roster may spell them differently. */
function namesakeKey(name: string | null): string {
  const words = plainKey(withoutNumber(name ?? '')).match(/\p{Script=Han}|[^\s,\p{Script=Han}]+/gu) ?? [];
  return words.toSorted().join(' ');
}

/** `ID`, `SIS User ID` and `SIS Login ID`. Canvas's own number may also serve as the student's ID, but is no SIS ID. */
function canvasIds({ canvasId, id, username, email }: GradebookRow): readonly (string | null)[] {
  const firstOf = (...all: (string | null)[]) => all.find((one) => one !== null && one !== canvasId) ?? null;
  return [canvasId ?? null, firstOf(id), firstOf(username, email, id)];
}

/**
 * Canvas matches by `ID`, then by the two SIS ids, and then takes the first student with the row's name. Only `ID` is
 * sure to have come from Canvas, so any other namesake gets a name that Canvas doesn't know and will ask about.
 */
function canvasFile(book: Gradebook, rows: readonly GradebookRow[], items: readonly GradeItem[]): GradeFile {
  const flaws = [0, 1, 2].map((i) => flawAmong(book.rows.map((row) => canvasIds(row)[i])));
  // Canvas would read the `ID` "12-B" as 12.
  const isUsable = (id: string | null, i: number) => flaws[i]?.(id) === null && (i > 0 || /^\d+$/.test(id ?? ''));
  // Those who aren't on the roster may still be in the Canvas course.
  const namesakes = grouped(book.rows, ({ name }) => [namesakeKey(name)]);
  const omissions: Omission[] = [];
  const lines = rows.flatMap((row) => {
    const given = canvasIds(row);
    const ids = given.map((id, i) => (isUsable(id, i) ? id : null));
    const isNameless = row.name === null || hasFormula(row.name) || row.name.includes(POINTS_POSSIBLE);
    if (isNameless && ids.every((id) => id === null)) {
      omissions.push({ row, why: row.name === null ? 'missing' : 'unsafe' });
      return [];
    }
    if (isNameless || given.some((id, i) => id !== ids[i])) omissions.push({ row, why: 'blanked' });
    const isAmbiguous = !isNameless && ids[0] === null && namesakes.get(namesakeKey(row.name))?.length !== 1;
    if (isAmbiguous) omissions.push({ row, why: 'namesake' });
    const name = isAmbiguous ? `${row.name} (?)` : row.name;
    const listed = row.rosterSection ?? row.section;
    const section = hasFormula(listed ?? '') ? null : listed;
    const who = [isNameless ? null : name, ...ids, section].map((cell) => cell ?? '');
    return [[...who, ...gradesOf(row, items, 'EX')]];
  });
  // Canvas gives two columns with one heading the grades of the first.
  const titles = items
    .map(({ title }) => canvasTitle(title))
    .map((title, i, all) => (all.indexOf(title) === i ? title : `${title} #${i + 1}`));
  const text = importText([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...titles],
    [`    ${POINTS_POSSIBLE}`, '', '', '', '', ...items.map(() => 100)],
    ...lines,
  ]);
  return { text, students: lines.length, omissions };
}

/** Canvas drops a column that is named like one of its totals, and reads a trailing "(12)" as an assignment's id. */
export function canvasTitle(title: string): string {
  return title
    .replaceAll(/(Current|Final) (Score|Points|Grade)|Override (Score|Grade|Status)/g, (name) => name.replace(' ', '-'))
    .replace(/\((\d+)\)$/, '$1');
}

function gradesOf(row: GradebookRow, items: readonly GradeItem[], excused: string): (string | number)[] {
  return items.map(({ gradeOf }) => gradeOf(row) ?? '').map((grade) => (grade === 'excused' ? excused : grade));
}

/** Writes no byte order mark, because it would become part of the first column's name. */
function importText(lines: (string | number)[][]): string {
  const escaped = lines.map((cells) => cells.map((cell) => (typeof cell === 'string' ? escapeFormulas(cell) : cell)));
  return Papa.unparse(escaped, { quotes: needsQuotes });
}
