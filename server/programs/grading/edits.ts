/** Finds what people have typed into an earlier `grades.csv`, and carries it over to the new one. */
import Papa from 'papaparse';
import type { Lab } from '#shared/learning/lab/role.ts';
import { ARCHIVE } from './file-names.ts';
import { columnsFor, scoreColumnsOf, type GradeRow } from './grades-csv.ts';

const STUDENT_COLUMNS = ['name', 'id', 'email'];
/** A change to one of these is never carried over. */
const FIXED_COLUMNS = ['submission', 'edited', 'computed_total'];

export interface GradesTable {
  readonly columns: readonly string[];
  readonly rows: readonly GradeRow[];
}

export interface Merged extends GradesTable {
  /** The rows with edits that belong to nobody in this run. They come last. */
  readonly unmatched: readonly GradeRow[];
}

/** Reads the file as any spreadsheet may have saved it. Null if it isn't a table of grades. */
export function readGradesTable(text: string, lab: Lab): GradesTable | null {
  const ownColumns = columnsFor(lab.roles);
  const isHeader = (cells: readonly string[]): boolean => {
    const headings = cells.map((cell) => cell.trim().toLowerCase());
    return headings.includes('submission') && headings.includes('total');
  };
  for (const delimiter of [',', ';', '\t']) {
    // Editors can leave a mixture of line ends.
    const { data, errors } = Papa.parse<string[]>(text.replaceAll(/\r\n?/g, '\n'), { delimiter, newline: '\n' });
    const start = data.findIndex(isHeader);
    if (start === -1) continue;
    if (errors.some(({ code }) => code === 'MissingQuotes')) return null;
    const lines = data.slice(start + 1).filter((cells) => cells.some((cell) => cell.trim() !== ''));
    const columns: string[] = [];
    for (let i = 0; i < Math.max(...data.slice(start).map((cells) => cells.length)); i += 1) {
      const typed = data[start]?.[i]?.trim() ?? '';
      const heading = ownColumns.includes(typed.toLowerCase()) ? typed.toLowerCase() : typed;
      const isEmpty = heading === '' && lines.every((cells) => !cells[i]);
      columns.push(
        isEmpty || (heading !== '' && !columns.includes(heading)) ? heading : `${heading || 'column'} ${i + 1}`,
      );
    }
    // Where cells are separated by semicolons, numbers have a decimal comma.
    const cellOf = (cell = ''): string => (delimiter === ';' ? cell.replace(/^(-?\d+),(\d+)$/, '$1.$2') : cell);
    const rows = lines.map((cells) =>
      Object.fromEntries(columns.flatMap((column, i) => (column === '' ? [] : [[column, cellOf(cells[i])]]))),
    );
    return { columns: columns.filter(Boolean), rows };
  }
  return null;
}

/** Whether a cell is the computed one, perhaps as a spreadsheet rewrites it: 007 as 7, or a long ID as 2.02E+11. */
function isSame(cell: string, computed: string): boolean {
  const plain = (text: string): string => text.trim().replace(/^'/, '');
  const saved = plain(cell);
  const original = plain(computed);
  if (saved === original) return true;
  if (saved === '' || !/^\d+$/.test(original)) return false;
  const decimals = /^\d(?:[.,](\d+))?E\+\d+$/i.exec(saved);
  const rounded = decimals === null ? original : Number(original).toExponential(Math.min(decimals[1]?.length ?? 0, 20));
  return Number(saved.replace(',', '.')) === Number(rounded);
}

const differences = (row: GradeRow, computed: GradeRow): string[] =>
  Object.keys(row).filter((column) => !isSame(row[column] ?? '', computed[column] ?? ''));

const namesSameStudent = (row: GradeRow, computed: GradeRow): boolean =>
  !differences(row, computed).some((column) => STUDENT_COLUMNS.includes(column));

/**
 * The computed row that this one was made from. A spreadsheet that has been open for a while saves the rows of an
 * earlier run, and their cells must not count as typed, so all earlier versions are compared.
 */
function originOf(row: GradeRow, history: readonly GradeRow[], lab: Lab): GradeRow {
  const name = row['submission'] ?? '';
  const exact = history.filter(({ submission }) => submission === name);
  const versions = exact.length > 0 ? exact : history.filter(({ submission = '' }) => isSame(name, submission));
  if (new Set(versions.map(({ submission }) => submission)).size !== 1) return inferOrigin(row, lab);
  // A group's members share a submission, so the columns that identify the student outweigh all others.
  const distance = (version: GradeRow): number =>
    differences(row, version).reduce((sum, column) => sum + (STUDENT_COLUMNS.includes(column) ? 100 : 1), 0);
  return versions.reduce((best, version) => (distance(version) <= distance(best) ? version : best));
}

/** Without a history, only added columns and a total that isn't the sum of the scores can be recognised as typed. */
function inferOrigin(row: GradeRow, { roles }: Lab): GradeRow {
  const ownColumns = columnsFor(roles);
  const scores = roles.flatMap(scoreColumnsOf).flatMap((column) => row[column] ?? []);
  const isComplete = scores.length > 0 && !scores.includes('');
  const isOwn = (column: string): boolean =>
    ownColumns.includes(column) && ('computed_total' in row || !STUDENT_COLUMNS.includes(column));
  return {
    ...Object.fromEntries(Object.entries(row).filter(([column]) => isOwn(column) && row['status'])),
    submission: row['submission'] ?? '',
    total: isComplete ? String(scores.filter((score) => Number(score) === 1).length) : '',
  };
}

export const scoredRolesWords = (columns: readonly string[], { roles }: Lab): string =>
  roles.flatMap((role) => (columns.includes(scoreColumnsOf(role)[0] ?? '') ? role.name : [])).join(' and ');

/** A key that stays the same when a student submits again or a download is unpacked. A name from an LMS alone isn't enough. */
function identityOf({ submission = '', name, id, email }: GradeRow): string {
  const stem = submission.replace(ARCHIVE, '').replace(/(?<=_assignsubmission_).*/s, '');
  return JSON.stringify([name ?? stem, id || email || stem]);
}

/** The rows of this run that continue an earlier one. `origins` has those of all earlier rows. */
function successorsOf(origin: GradeRow, origins: readonly GradeRow[], fresh: readonly GradeRow[]): GradeRow[] {
  const exact = fresh.filter(
    (row) =>
      row['submission'] === origin['submission'] &&
      STUDENT_COLUMNS.every((column) => !(column in origin) || origin[column] === row[column]),
  );
  if (exact.length > 0) return exact;
  const isSameStudent = (row: GradeRow): boolean => identityOf(row) === identityOf(origin);
  const renamed = fresh.filter(isSameStudent);
  return renamed.length === 1 && origins.filter(isSameStudent).length === 1 ? renamed : [];
}

/** `history` has every row that has been computed for this file, oldest first. Throws if edits can't be carried over. */
export function withEdits(fresh: GradesTable, earlier: GradesTable, history: readonly GradeRow[], lab: Lab): Merged {
  const ownColumns = columnsFor(lab.roles);
  const rolesIn = (row: GradeRow): string => scoredRolesWords(Object.keys(row), lab);
  const rows = [...fresh.rows];
  const taken = new Set<number>();
  const unmatched: GradeRow[] = [];
  const traced = earlier.rows.map((row) => ({ row, origin: originOf(row, history, lab) }));
  const origins = traced.map(({ origin }) => origin);
  const originalsKept = new Set(
    traced.filter(({ row, origin }) => namesSameStudent(row, origin)).map(({ origin }) => identityOf(origin)),
  );
  for (const { row, origin } of traced) {
    const remembered = (row['edited'] ?? '').split(' ').filter((column) => column in row);
    const edited = [...new Set([...remembered, ...differences(row, origin)])].filter(
      (column) => !FIXED_COLUMNS.includes(column),
    );
    if (edited.length === 0) continue;

    // A row that was copied for another student must not take the place of its original.
    const isCopy = originalsKept.has(identityOf(origin)) && !namesSameStudent(row, origin);
    const successors = isCopy ? [] : successorsOf(origin, origins, fresh.rows);
    const matches = [...fresh.rows.entries()].filter(
      ([i, candidate]) => !taken.has(i) && successors.includes(candidate),
    );
    const own = edited.filter((column) => ownColumns.includes(column));
    if (matches.length === 0) unmatched.push({ ...row, edited: own.join(' ') });
    for (const [i, computed] of matches) {
      if (own.includes('total') && rolesIn(origin) !== '' && rolesIn(origin) !== rolesIn(computed)) {
        throw new Error(`it has totals that were typed for the ${rolesIn(origin)}, and this run has another maximum`);
      }
      taken.add(i);
      const typed = Object.fromEntries(edited.map((column) => [column, row[column] ?? '']));
      rows[i] = { ...computed, ...typed, edited: own.join(' ') };
    }
  }
  const added = earlier.columns.filter((column) => !ownColumns.includes(column));
  return { columns: [...fresh.columns, ...added], rows: [...rows, ...unmatched], unmatched };
}
