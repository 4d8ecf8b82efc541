/** Reads the students from a pasted or exported roster. Every row is a student or a heading, or has a remark. */
import { fullName } from '#shared/class/people/roster/full-name.ts';
import { LONGEST_EMAIL, LONGEST_ID, type RosterEntry } from '#shared/class/people/roster/roster.ts';
import { grouped } from '#shared/class/base/collections.ts';
import { LONGEST_SECTION } from '#shared/class/base/sections.ts';
import { LONGEST_NAME, MAX_NAMES, nameKey, tidyName, tidyText } from '#shared/engine/room/names.ts';
import { familyName } from '../../base/by-name.ts';
import {
  filledCellsIn,
  findHeadingRow,
  githubColumnsIn,
  guessRoles,
  hasHalfNames,
  countHeadings,
  isMail,
  layoutOf,
  mostly,
  type Cells,
  type ColumnLayout,
  type ColumnRole,
} from './roster-columns.ts';
import { areGroupsReadable } from './roster-groups.ts';
import { isId, isScientific, plainNumber, unpadded } from './roster-numbers.ts';
import { IDENTIFIER_FIELDS, isIdentified, mergeStudentRows, rowsByStudent, withoutRepeats } from './roster-repeats.ts';
import { isRoleHeading, isStudentRole, staffFlagBesideName, staffFlaggerFor } from './roster-staff.ts';
import { statusFlaggerFor, isStatusColumn, mentionsLeaving, type Flagger, type StatusFlag } from './roster-status.ts';
import { groupFlaggerFor, nullSectionFlag } from './roster-submitty.ts';
import { MAX_SHEET_ROWS, splitIntoRows, type SheetRow, type RosterSheet } from './roster-table.ts';

type Skip = 'blank' | 'no-student' | 'test-student' | 'nameless' | 'unreadable' | 'too-long' | 'duplicate' | 'unclear';
/** Why a student who is on the roster needs a second look. */
type Doubt =
  | 'rounded-id'
  | 'long-id'
  | 'bad-email'
  | 'garbled'
  | 'half-name'
  | 'extra-cells'
  | 'namesake'
  | 'shared-id'
  | 'no-id'
  | 'disputed'
  | 'long-group';

export interface RosterRemark<What = Skip | Doubt> {
  readonly line: number;
  readonly what: What;
  /** The name as written, or the row's text if it has no name. */
  readonly name: string;
  /** The earlier line that the remark refers to, or else `line`. */
  readonly first: number;
}

/** Rows that may not belong on the roster, because they are hidden or because of one status or role. */
export interface FlaggedRows {
  /** Null for the hidden rows. */
  readonly status: string | null;
  readonly entries: readonly RosterEntry[];
  readonly isStaff: boolean;
  readonly isLeftOut: boolean;
}

/** Parsing options: the user's choices, and facts that aren't in the text itself. */
export interface RosterOptions {
  /** The roles that the user chose, by column. The other roles are guessed. */
  readonly chosen?: ReadonlyMap<number, ColumnRole>;
  /** See `rowsByStudent`. */
  readonly byName?: boolean;
  /** The lines that the workbook hides. */
  readonly hidden?: readonly number[];
  /** Whether to leave out flagged rows. By default, only a status or role that plainly says so leaves somebody out. */
  readonly leavesOut?: ReadonlyMap<FlaggedRows['status'], boolean>;
}

export interface Roster {
  readonly students: readonly RosterEntry[];
  /** For each of them, the different cells that their rows have in the column of sections. */
  readonly groupCells: readonly Cells[];
  /** The students who are called by the name on their GitHub profile. */
  readonly namedByProfile: ReadonlySet<RosterEntry>;
  readonly flagged: readonly FlaggedRows[];
  /** The students of the flagged rows that are left out. Another row may still put one of them in `students`. */
  readonly leftOut: readonly RosterEntry[];
  readonly remarks: readonly RosterRemark<Skip>[];
  readonly doubts: readonly RosterRemark<Doubt>[];
  readonly tooMany: boolean;
  readonly roles: readonly ColumnRole[];
  /** The column headings; null if there are none. */
  readonly head: Cells | null;
  readonly rows: readonly Cells[];
  /** Every row that names somebody, whether or not it is left out. */
  readonly listed: readonly Pick<Listed, 'entry' | 'cells' | 'isProfileName'>[];
}

/** A list may be longer than a roster, because people can be unticked. Beyond this, it isn't checked or compared. */
export const MAX_LISTED = 2 * MAX_NAMES;

const ROWS_SHOWN = 3;
/** A workbook may have thousands of sheets. The user can still choose a later one. */
const SHEETS_COMPARED = 20;

export function parseRoster(text: string, options: RosterOptions = {}): Roster {
  const { chosen = new Map<number, ColumnRole>(), byName = false } = options;
  const whole = splitIntoRows(text);
  const all = whole.slice(0, MAX_SHEET_ROWS);
  const at = headingRowOf(all.map(({ cells }) => cells));
  const [head, body] = stacked(all[at]?.cells ?? null, all.slice(at + 1));
  // Notes and totals would mislead the guess.
  const typical = body.map(({ cells }) => cells).filter((cells) => !isSummary(cells.find((cell) => cell !== '') ?? ''));
  const layout = layoutOf(head, rolesWithStatuses(head, typical, text.includes('\t')), chosen);
  const { roles } = layout;
  const readers = roles.map((role, i) => {
    if (role !== 'status') return null;
    const cells = typical.map((row) => row[i] ?? '');
    return groupFlaggerFor(head, i, filledCellsIn(typical, i)) ?? flaggerFor(head?.[i] ?? '', cells, chosen.has(i));
  });
  const { listed, skipped } = screened(
    body.map((row) => flaggedLine(row, head, layout, readers)),
    head,
  );
  const { flagged, out } = flaggedAmong(listed, options);
  const { kept, remarks, doubts } = sorted(
    listed.filter((row) => !out.has(row)),
    head,
    byName,
  );
  const areHalves = ![...chosen.values()].includes('name') && hasHalfNames(head, typical, roles);
  const halves = kept
    .filter(({ cells }) => areHalves || lacksPart(cells, layout))
    .map(({ line, entry }) => remark(line, 'half-name' as const, entry.name));
  const titles = all
    .slice(0, Math.max(at, 0))
    .map(({ line, cells }) => remark(line, 'no-student' as const, textOf(cells)));
  return {
    students: kept.map(({ entry }) => entry),
    groupCells: kept.map(({ groupCells }) => groupCells),
    namedByProfile: new Set(kept.filter(({ isProfileName }) => isProfileName).map(({ entry }) => entry)),
    flagged,
    leftOut: rowsByStudent([...out], byName).students.map((rows) => mergeStudentRows(rows).entry),
    remarks: [...titles, ...skipped, ...remarks, ...gapsIn(body)].toSorted((a, b) => a.line - b.line),
    doubts: [...halves, ...doubts],
    tooMany: kept.length > MAX_NAMES || whole.length > MAX_SHEET_ROWS,
    roles,
    head: head && roles.map((_, i) => head[i] ?? ''),
    rows: kept.slice(0, ROWS_SHOWN).map(({ cells }) => cells),
    listed,
  };
}

/** Without headings, the role "Student" looks like one. */
function headingRowOf(grid: readonly Cells[]): number {
  const at = findHeadingRow(grid);
  const isRole = (cell: string, i: number): boolean =>
    countHeadings([cell]) > 0 && isStudentRole(cell) && staffFlaggerFor('', filledCellsIn(grid, i)) !== null;
  return grid[at]?.some(isRole) ? -1 : at;
}

/** A column of roles may also say who has left. */
function flaggerFor(heading: string, cells: Cells, isChosen: boolean): Flagger {
  const ofStaff = staffFlaggerFor(heading, cells.filter(Boolean), isChosen);
  const holdsRoles = isRoleHeading(heading) || cells.some(isStudentRole);
  const ofStatus = statusFlaggerFor(heading, cells, isChosen && !holdsRoles);
  return (cell) => {
    if (holdsRoles && isStudentRole(cell)) return null;
    const status = ofStatus(cell);
    return status?.standing === 'left' ? status : (ofStaff?.(cell) ?? status);
  };
}

/** Whether the name is read from its parts, and the row has only one of them. */
function lacksPart(cells: Cells, { roles, cellFor }: ColumnLayout): boolean {
  return !roles.includes('name') && !cellFor(cells, 'first') !== !cellFor(cells, 'last');
}

/** The index of the sheet to show first: the one with most students, among those with known headings if there are any. */
export function likeliestSheet(sheets: readonly RosterSheet[]): number {
  if (sheets.length === 1) return 0;
  const scores = sheets.slice(0, SHEETS_COMPARED).map(({ text, refused }) => {
    // Rank a refused sheet highly, so that a cover sheet doesn't hide the refusal of the real list.
    if (refused !== undefined) return MAX_SHEET_ROWS;
    const { head, students, leftOut } = parseRoster(text);
    return students.length + leftOut.length + (countHeadings(head ?? []) > 1 ? MAX_SHEET_ROWS : 0);
  });
  return scores.indexOf(Math.max(...scores));
}

/** Finds the columns of statuses and of staff roles first, or they could be taken for names. A spare column that mentions leaving counts too. */
function rolesWithStatuses(head: Cells | null, grid: readonly Cells[], isSheet: boolean): readonly ColumnRole[] {
  const width = Math.max(0, ...grid.map(({ length }) => length));
  const columnsWhere = (holds: (heading: string, cells: Cells, column: number) => boolean): readonly boolean[] =>
    Array.from({ length: width }, (_, i) => {
      const heading = head?.[i] ?? '';
      return width > 1 && countHeadings([heading]) === 0 && holds(heading, filledCellsIn(grid, i), i);
    });
  const isStatus = columnsWhere(isStatusColumn);
  const hasStaff = columnsWhere(
    (heading, cells, i) => (groupFlaggerFor(head, i, cells) ?? staffFlaggerFor(heading, cells)) !== null,
  );
  const rest = grid.map((cells) => cells.map((cell, i) => (isStatus[i] || hasStaff[i] ? '' : cell)));
  return guessRoles(head, head === null ? withoutRepeats(rest) : rest, isSheet).map((role, i) =>
    hasStaff[i] || (role === 'none' && (isStatus[i] || filledCellsIn(grid, i).some(mentionsLeaving))) ? 'status' : role,
  );
}

const remark = <What>(line: number, what: What, name: string, first = line): RosterRemark<What> => ({
  line,
  what,
  name,
  first,
});

const textOf = (cells: Cells): string => cells.filter((cell) => cell !== '').join(', ');

/** One remark for each run of empty lines between two rows. */
function gapsIn(rows: readonly SheetRow[]): readonly RosterRemark<Skip>[] {
  return rows.flatMap(({ line }, i) => {
    const next = (rows[i - 1]?.line ?? line) + 1;
    return next < line ? [remark(line - 1, 'blank' as const, '', next)] : [];
  });
}

/** A sign-in sheet repeats its columns side by side. This puts the blocks below one another. */
function stacked(head: Cells | null, body: readonly SheetRow[]): readonly [Cells | null, readonly SheetRow[]] {
  const start = head?.findIndex((cell) => cell !== '') ?? 0;
  const width = (head?.indexOf(head[start] ?? '', start + 1) ?? 0) - start;
  const repeats = head?.every((cell, i) => i < start + width || cell === '' || cell === head[i - width]);
  if (head === null || width <= 0 || !repeats) return [head, body];
  const blocks = Array.from({ length: Math.ceil((head.length - start) / width) }, (_, i) => start + i * width);
  const rows = blocks.flatMap((from) =>
    body.map(({ line, cells }) => ({ line, cells: cells.slice(from, from + width) })),
  );
  return [head.slice(start, start + width), rows.filter(({ cells }) => textOf(cells) !== '')];
}

/** A row as it is written, before anything is checked. */
export interface RosterLine extends SheetRow {
  readonly name: string;
  /** The family name. Empty unless the row gives it separately. */
  readonly family: string;
  /** The name is the one on a GitHub profile, where a student may write anything. */
  readonly isProfileName: boolean;
  readonly id: string;
  readonly email: string;
  readonly username: string;
  readonly canvasId: string;
  readonly section: string;
}

/** What people write for "none". Two students who have it must not count as one. */
const PLACEHOLDER = /^([-–—.?/]+|0|#?n\/?a|<na>|none|null|nan|tb[ad]|unknown|pending|#[a-z/0]+[!?]|#+|无|無|暂无)$/i;
/** What systems write for a student without a section. "0" and "NA" may be real ones. */
const NO_SECTION = /^(null|none|nan|#?n\/a|<na>)$/i;

export function rosterLineOf({ line, cells }: SheetRow, { roles, cellFor, github }: ColumnLayout): RosterLine {
  const cell = (role: ColumnRole): string => cellFor(cells, role);
  // Brightspace puts a # before ids and usernames.
  const identifier = (role: ColumnRole): string => {
    const text = plainNumber(cell(role).normalize('NFKC'));
    return PLACEHOLDER.test(text) ? '' : text.replace(/^(#|mailto:)/i, '');
  };
  const isProfileName =
    github !== null &&
    cell('name') === cells[github.profile] &&
    cell('name') !== cells[github.identifier] &&
    cell('name') !== '';
  const written = isProfileName ? '' : cell('name');
  // The format of email programs: Bo Lee <bo@x.edu>.
  const [, before, address] = /^"?(.+?)"? ?<(\S+@\S+)>$/.exec(written) ?? [];
  // An id beside the name, in the same cell: Bo Lee (20240041).
  const [, label, number] = roles.includes('id')
    ? []
    : (/^(\D+\p{L}\p{L}|\p{Script=Han}{2}) ?[(（]?(\d{6,})[)）]?$/u.exec(written) ?? []);
  const id = number ?? identifier('id');
  const email = address ?? identifier('email');
  const username = identifier('username');
  const [bare, suffix] = splitSuffix(before ?? label ?? written, github !== null);
  const parts = roles.includes('name') ? partsOf(bare) : [cell('first'), cell('last')];
  const hasNames = roles.some((role) => role === 'name' || role === 'first' || role === 'last');
  const canvasId = identifier('canvasId');
  const section = NO_SECTION.test(cell('section')) ? '' : cell('section');
  const listedName = hasNames ? fullName(parts) + suffix : username || email || id || canvasId;
  const name = isProfileName ? cell('name') : listedName;
  return { line, cells, name, family: parts[1] ?? '', isProfileName, id, email, username, canvasId, section };
}

/**
 * Splits off what follows a whole name, as in "Paz, Hugo-1" and "Paz, Hugo (03)". Words in brackets count only if
 * `takesWords`, because in "Lee, Robert (Bob)" they belong to the given name.
 */
export function splitSuffix(name: string, takesWords: boolean): readonly [bare: string, suffix: string] {
  const [suffix = ''] = /( ?[(（[][^()（）[\]]+[)）\]]){0,2}(-\d{1,3}){0,2}$/.exec(name) ?? [];
  const bare = name.slice(0, name.length - suffix.length);
  return /\p{L}/u.test(bare) && (takesWords || /\d/.test(suffix)) ? [bare, suffix] : [name, ''];
}

interface FlaggedLine extends RosterLine {
  readonly flags: readonly StatusFlag[];
}

/** A status or a role may also follow the name, as in "Bo Lee (dropped)". `readers` flag the cells of each column of statuses. */
function flaggedLine(
  row: SheetRow,
  head: Cells | null,
  layout: ColumnLayout,
  readers: readonly (Flagger | null)[],
): FlaggedLine {
  const flags = readers.flatMap((read, i) => read?.(row.cells[i] ?? '') ?? []);
  // Staff are in no section either, but haven't dropped the course.
  const dropped = flags.some(({ standing }) => standing === 'staff') ? null : nullSectionFlag(head, row.cells);
  if (dropped !== null) flags.push(dropped);
  const cells = row.cells.map((cell, i) => {
    if (!['name', 'first', 'last'].includes(layout.roles[i] ?? '') || i === layout.github?.profile) return cell;
    const [, name = '', note = ''] = /^(.+?) ?[(（[]([^()（）]+)[)）\]]$/.exec(cell) ?? [];
    const flag = statusFlaggerFor('', [], false)(note);
    const any = flag ?? staffFlagBesideName(note);
    if (any !== null) flags.push(any);
    return flag === null ? cell : name;
  });
  return { ...rosterLineOf({ ...row, cells }, layout), flags };
}

export const nameInCell = (cell: string): string => fullName(partsOf(cell));

/** "Lee, Bo" is Bo Lee, and "Lee, Bo, III" is Bo Lee III. A list's number or bullet is not part of the name. */
function partsOf(written: string): readonly string[] {
  const name = written
    .replace(/^(\d{1,3} ?[.)、．]|[-•*] ) ?(?=\p{L})/u, '')
    .replace(/[,，;；、]$/, '')
    // Chinese lists pad a name of two characters to the width of three.
    .replace(/^(\p{Script=Han}) (\p{Script=Han})$/u, '$1$2');
  const parts = name.split(/[,，]/).map((part) => part.trim());
  const suffixes = parts.slice(1).filter((part) => /^([JS][rR]\.?|I{2,3}|IV)$/.test(part));
  const [last, first, ...more] = parts.filter((part) => !suffixes.includes(part));
  return first === undefined || more.length > 0 ? [name] : [first, [last, ...suffixes].join(' ')];
}

/** Labels of the rows that gradebooks add, optionally followed by a figure. */
const SUMMARY =
  /^((class |overall |grand |group |sub)?(average|avg|mean|median|totals?|sum|count)( students)?|maximum|minimum|(max |total )?points( possible)?|(due )?date|manual posting|muted|summe|gesamt|mittelwert|durchschnitt|moyenne|promedio|[合总總小共][计計]?|总?人数|(班级)?平均[分值]?|满分|日期|分数|합계|평균)( ?[:：(（]? ?\d.*|[:：])?$/i;
export const isSummary = (text: string): boolean => SUMMARY.test(text);
/** A title, a comment or a footer. */
const NOTE =
  /\d{3}|[:：]|^(#|\/\/)|\b(roster|class list|student list|attendance|page \d|\d+ (students|rows|records))\b|名单|名單|名册|名簿|명단/i;
/** A comment may have commas, and so seem to fill the columns. */
const COMMENT = /^(#+|%+|\/\/) \p{L}/u;
/** The accounts that Canvas, Blackboard and Brightspace add for previewing a course. */
export const TEST_STUDENT = /^(test student|(zz)?demo (zz)?student|测试学生|学生测试|測試學生)$|_previewuser$/i;

/** `notesStandOut`: most names have no digits or colons, so a text that has some is a note. */
function isNoStudent(
  { cells, name, isProfileName, id, email, username }: RosterLine,
  head: Cells | null,
  notesStandOut: boolean,
): boolean {
  const texts = cells.filter((cell) => cell !== '');
  if (isMail(email)) return false;
  if (isProfileName) return head !== null && textOf(cells) === textOf(head);
  if (isSummary(name) || name.startsWith('```') || (head !== null && COMMENT.test(texts[0] ?? ''))) return true;
  if (countHeadings(cells) > 1 || (head !== null && textOf(cells) === textOf(head))) return true;
  if (isId(id) && id.length > 3) return false;
  if (username === '' && isSummary(texts[0] ?? '') && !name.includes(' ')) return true;
  return notesStandOut && NOTE.test(texts.length === 1 ? textOf(texts) : name);
}

interface Listed extends FlaggedLine {
  readonly entry: RosterEntry;
  /** Orders the rows. The line number isn't enough, because side-by-side blocks share their lines. */
  readonly position: number;
}

/** A student's first row, with what all their rows say. */
interface Kept extends Listed {
  readonly groupCells: Cells;
  readonly isDisputed: boolean;
}

function screened(
  lines: readonly FlaggedLine[],
  head: Cells | null,
): { listed: readonly Listed[]; skipped: Roster['remarks'] } {
  const listed: Listed[] = [];
  const remarks: RosterRemark<Skip>[] = [];
  // If most names have digits, such as "Player 101", a digit does not make a note. GitHub's export has no notes.
  const notesStandOut =
    githubColumnsIn(head) === null && !mostly(lines, ({ name }) => /\d/.test(name) || NOTE.test(name));
  for (const one of lines) {
    const { line, cells } = one;
    const name = tidyName(one.name);
    if (isNoStudent(one, head, notesStandOut)) remarks.push(remark(line, 'no-student', textOf(cells)));
    else if (one.name === '') remarks.push(remark(line, 'nameless', textOf(cells)));
    else if (name === null)
      remarks.push(remark(line, [...one.name].length > LONGEST_NAME ? 'too-long' : 'unreadable', one.name));
    else if (head !== null && !one.isProfileName && (TEST_STUDENT.test(name) || TEST_STUDENT.test(one.username)))
      remarks.push(remark(line, 'test-student', name));
    else listed.push({ ...one, entry: entryOf(one, name), position: listed.length });
  }
  return { listed, skipped: remarks };
}

/** `out`: the rows that are left out for any of their flags. */
function flaggedAmong(
  listed: readonly Listed[],
  { hidden = [], leavesOut }: RosterOptions,
): { flagged: Roster['flagged']; out: ReadonlySet<Listed> } {
  const standings = new Map(listed.flatMap(({ flags }) => flags.map(({ label, standing }) => [label, standing])));
  const standingOf = (status: string | null): StatusFlag['standing'] => standings.get(status ?? '') ?? 'unknown';
  const isLeftOut = (status: string | null): boolean => leavesOut?.get(status) ?? standingOf(status) !== 'unknown';
  const groups = [
    ...grouped(listed, ({ line, flags }) => [
      ...flags.map(({ label }) => label),
      ...(hidden.includes(line) ? [null] : []),
    ]),
  ];
  return {
    flagged: groups.map(([status, rows]) => ({
      status,
      entries: rows.map(({ entry }) => entry),
      isStaff: standingOf(status) === 'staff',
      isLeftOut: isLeftOut(status),
    })),
    out: new Set(groups.flatMap(([status, rows]) => (isLeftOut(status) ? rows : []))),
  };
}

function sorted(
  listed: readonly Listed[],
  head: Cells | null,
  byName: boolean,
): Pick<Roster, 'remarks' | 'doubts'> & { kept: readonly Kept[] } {
  const { students, unclear } = rowsByStudent(listed, byName);
  const remarks = [
    ...unclear.map(({ line, entry }) => remark(line, 'unclear' as const, entry.name)),
    ...students.flatMap(duplicatesIn),
  ];
  const kept = students.map(keptOf).sort(byPosition);
  return { kept, remarks, doubts: kept.length > MAX_LISTED ? [] : doubtsAbout(kept, head) };
}

const byPosition = (a: Listed, b: Listed): number => a.position - b.position;

/** Remarks for a student's repeated rows that add no new group. */
function duplicatesIn(rows: readonly Listed[]): readonly RosterRemark<Skip>[] {
  return rows.toSorted(byPosition).flatMap((row, _, all) => {
    const first = all.find(({ section }) => section === row.section);
    return first === row ? [] : [remark(row.line, 'duplicate' as const, row.entry.name, first?.line)];
  });
}

function keptOf(rows: readonly [Listed, ...Listed[]]): Kept {
  const [first = rows[0]] = rows.toSorted(byPosition);
  const { entry, isDisputed } = mergeStudentRows(rows);
  const groupCells = [...new Set(rows.flatMap(({ section }) => tidyText(section, Infinity) ?? []))].sort();
  const section = tidyText(groupCells.join(', '), LONGEST_SECTION);
  return { ...first, entry: { ...entry, ...(section !== null && { section }) }, groupCells, isDisputed };
}

/** A rounded id would send the grade to nobody, or to somebody else, so the student has none instead. */
function entryOf({ family: written, id, email, username, ...ofCanvas }: RosterLine, name: string): RosterEntry {
  const canvasId = isScientific(ofCanvas.canvasId) ? null : tidyText(ofCanvas.canvasId, LONGEST_ID);
  const family = tidyName(written);
  return {
    name,
    ...(family !== null && name.includes(` ${family}`) && family !== familyName({ name }) && { family }),
    id: isScientific(id) ? null : tidyText(id, LONGEST_ID),
    email: isMail(email) ? tidyText(email, LONGEST_EMAIL) : null,
    username: isScientific(username) ? null : tidyText(username, LONGEST_EMAIL),
    ...(canvasId !== null && { canvasId }),
  };
}

/** What is left of a name that was saved or opened in the wrong encoding, or copied with its markup. */
const GARBLED = /[?\uFFFD]|[ÃÂ][\u0080-\u00BF]|<\/\w+>|&#?\w+;|\*\*|\[\d+m/;

function doubtsAbout(kept: readonly Kept[], head: Cells | null): readonly RosterRemark<Doubt>[] {
  const mostAreIdentified = mostly(kept, ({ entry }) => isIdentified(entry));
  const keys = kept.map(({ entry }) => nameKey(entry.name));
  const identifiers = kept.map(({ entry }) => IDENTIFIER_FIELDS.map((field) => unpadded(entry[field] ?? '')));
  return kept.flatMap((one, i) => {
    const { line, cells, id, email, username, canvasId, entry } = one;
    const namesake = kept.find(
      (other, at) => at < i && keys[at] === keys[i] && !(isIdentified(entry) && isIdentified(other.entry)),
    );
    const isShared = identifiers.some(
      (others, at) => at !== i && others.some((key, field) => key !== '' && key === identifiers[i]?.[field]),
    );
    const isRounded = [id, username, canvasId].some(isScientific);
    const checks: readonly (readonly [Doubt, boolean])[] = [
      ['rounded-id', isRounded],
      ['long-id', id.length > LONGEST_ID || username.length > LONGEST_EMAIL],
      ['bad-email', email !== '' && entry.email === null && !one.isDisputed],
      ['disputed', one.isDisputed],
      ['long-group', !one.groupCells.every(areGroupsReadable)],
      ['garbled', GARBLED.test(one.name)],
      ['extra-cells', head !== null && cells.slice(head.length).some((cell) => cell !== '')],
      ['namesake', namesake !== undefined],
      ['shared-id', isShared],
      ['no-id', mostAreIdentified && id + email + username + canvasId === ''],
    ];
    return checks.flatMap(([what, holds]) =>
      holds ? [remark(line, what, entry.name, what === 'namesake' ? namesake?.line : line)] : [],
    );
  });
}
