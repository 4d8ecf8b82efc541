/** A roster as it is pasted or comes out of a spreadsheet: one student a line, perhaps with columns. */
import Papa from 'papaparse';
import { LONGEST_EMAIL, LONGEST_ID, matchRoster, type RosterEntry } from '../../shared/class/roster.ts';
import { LONGEST_NAME, nameKey, tidyName, tidyText } from '../../shared/room/names.ts';
import { guessColumns, type Role } from './roster-columns.ts';

export interface RosterRemark {
  readonly line: number;
  readonly what: 'blank' | 'unreadable' | 'duplicate' | 'too-long';
  /** As it stands there; empty where the line is blank. */
  readonly name: string;
  /** The line of the first one, of a duplicate. */
  readonly first: number;
}

export interface Roster {
  /** To be handed in. */
  readonly students: readonly RosterEntry[];
  readonly remarks: readonly RosterRemark[];
  /** What each column is taken for. */
  readonly roles: readonly Role[];
  /** What the columns are called; null where nobody says so. */
  readonly head: readonly string[] | null;
  /** The first rows, cell by cell. */
  readonly rows: readonly (readonly string[])[];
}

const ROWS_SHOWN = 3;

/** What Canvas exports beside the students. */
const NO_STUDENT = /^\s*(points possible|student, test)\s*$/i;

/** `chosen`: by column, what it is to be taken for; others are guessed. */
export function parseRoster(text: string, chosen: ReadonlyMap<number, Role> = new Map()): Roster {
  // A spreadsheet's export begins with an invisible mark. Lines may end in two ways, where something was pasted below.
  const tidy = text.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  const { data, meta } = Papa.parse<string[]>(tidy.trimEnd(), { delimiter: separatorIn(tidy) });
  const { headed, roles: guessed } = guessColumns(data, meta.delimiter);
  // What is chosen for one column, no other one is taken for.
  const roles = guessed.map((role, i) => chosen.get(i) ?? ([...chosen.values()].includes(role) ? 'none' : role));
  const rows = data.map((row, i) => ({ line: i + 1, row })).slice(headed ? 1 : 0);
  const students = rows.filter(({ row }) => !row.some((cell) => NO_STUDENT.test(cell)));
  return {
    ...sorted(students.map(({ line, row }) => ({ line, ...entryIn(row, roles) }))),
    roles,
    head: headed ? roles.map((_, i) => data[0]?.[i]?.trim() ?? '') : null,
    rows: students.slice(0, ROWS_SHOWN).map(({ row }) => row),
  };
}

/** "Lee, Bo" has a comma in it; a tab or a semicolon in every line is what parts the columns. Empty: to be guessed. */
function separatorIn(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  return ['\t', ';'].find((one) => lines.length > 0 && lines.every((line) => line.includes(one))) ?? '';
}

function entryIn(row: readonly string[], roles: readonly Role[]): RosterEntry {
  const cell = (role: Role): string => (row[roles.indexOf(role)] ?? '').trim().replaceAll(/\s+/g, ' ');
  const parts = roles.includes('name') ? turned(cell('name')) : [cell('first'), cell('last')];
  // As programs for mail write it: Bo Lee <bo@x.edu>.
  const [, before, address] = /^(.+?) ?<(\S+@\S+)>$/.exec(cell('name')) ?? [];
  return {
    name: before ?? joined(parts),
    id: tidyText(cell('id'), LONGEST_ID),
    email: tidyText(address ?? cell('email'), LONGEST_EMAIL),
  };
}

/** "Lee, Bo" is Bo Lee. */
function turned(name: string): readonly string[] {
  const parts = name.split(/[,，]/).map((part) => part.trim());
  return parts.length === 2 && !parts.includes('') ? parts.toReversed() : [name];
}

/** First the first name; in Chinese the last one, without a blank. */
function joined(parts: readonly string[]): string {
  const all = parts.filter((part) => part !== '');
  return all.every((part) => /^\p{Script=Han}+$/u.test(part)) ? all.toReversed().join('') : all.join(' ');
}

type Line = RosterEntry & { readonly line: number };

function sorted(lines: readonly Line[]): Pick<Roster, 'students' | 'remarks'> {
  const first = new Map<string, number>();
  const students: RosterEntry[] = [];
  const remarks: RosterRemark[] = [];
  for (const { line, name: cell, id, email } of lines) {
    const name = tidyName(cell);
    const before = name === null ? undefined : first.get(nameKey(name));
    if (name === null) remarks.push({ line, what: flawIn(cell), name: cell, first: line });
    else if (before !== undefined) remarks.push({ line, what: 'duplicate', name, first: before });
    else {
      first.set(nameKey(name), line);
      students.push({ name, id, email });
    }
  }
  // Nothing was pasted yet.
  return lines.every(({ name }) => name === '') ? { students: [], remarks: [] } : { students, remarks };
}

/** Why nobody can be called so. */
function flawIn(cell: string): RosterRemark['what'] {
  if (cell === '') return 'blank';
  return [...cell].length > LONGEST_NAME ? 'too-long' : 'unreadable';
}

/** Who of the roster has not come yet. */
export function missingOf(roster: readonly RosterEntry[], here: readonly (string | null)[]): readonly string[] {
  const come = matchRoster(
    roster,
    here.map((name) => ({ name })),
  );
  return roster.filter((entry) => !come.has(entry)).map(({ name }) => name);
}
