/** Guesses the role of each roster column from its heading or its content. */

export const ROLES = ['name', 'first', 'last', 'id', 'email', 'none'] as const;
export type Role = (typeof ROLES)[number];

/** Earlier patterns win. Of two id columns, the id that other systems know is used. */
const HEADINGS: readonly (readonly [Role, RegExp])[] = [
  ['last', /^(last ?name|surname|family ?name|nachname|familienname|apellidos?|nom de famille|姓|姓氏)$/i],
  ['first', /^(first ?name|given ?names?|forename|vorname|prénom|nombre|名)$/i],
  [
    'name',
    /^(name|full ?name|display ?name|nick ?name|student|students?['’]? ?name|姓名|学生姓名|學生姓名|名字|昵称|暱稱|学生|學生)$/i,
  ],
  ['email', /^(e-?mail( address)?|mail|电子邮件(地址)?|电子邮箱|邮箱(地址)?|電子郵件|電郵|信箱)$/i],
  ['id', /^sis user id$/i],
  ['id', /^(id ?number|student ?(id|no\.?|number)|matriculation number|matrikel(nummer|nr\.?)|学号|學號|学生编号)$/i],
  ['id', /^(sis login id|login|user ?name|net ?id)$/i],
  ['id', /^(id|no\.?|number|编号|編號|工号|证件号)$/i],
];

const isMail = (cell: string): boolean => /^\S+@\S+$/.test(cell);
const isNumber = (cell: string): boolean => /^\S*\d\S*$/.test(cell) && !isMail(cell);
const isWords = (cell: string): boolean => /\p{L}/u.test(cell) && !/[\d@]/.test(cell);

const SHORTEST_ID = 4;

/** `headed`: the first row holds the column headings. */
export interface Columns {
  readonly headed: boolean;
  readonly roles: readonly Role[];
}

export function guessColumns(rows: readonly (readonly string[])[], separator: string): Columns {
  const width = Math.max(0, ...rows.map((row) => row.length));
  const head = rows[0] ?? [];
  const rest: readonly (readonly string[])[] = rows.slice(1);
  const roles = Array.from({ length: width }, (): Role => 'none');
  for (const [role, heading] of HEADINGS) {
    const i = head.findIndex((cell, at) => roles[at] === 'none' && heading.test(cell.trim()));
    if (i !== -1 && !roles.includes(role)) roles[i] = role;
  }
  // Canvas exports begin with these columns. Its ID is useless elsewhere, and its import works better by name.
  const ofCanvas = head[0]?.trim() === 'Student' && head[1]?.trim() === 'ID';
  if (ofCanvas && roles[1] === 'id') roles[1] = 'none';
  const named = roles.some((role) => role !== 'none');
  const looks = (is: (cell: string) => boolean, i: number, within = rest): boolean => {
    const cells = within.map((row) => row[i]?.trim() ?? '').filter((cell) => cell !== '');
    return cells.length > 0 && cells.filter(is).length > cells.length / 2;
  };
  // Detects headings in unknown languages: the cells below are numbers or addresses, but the first cell is not.
  const unlike = roles.some((_, i) => [isMail, isNumber].some((is) => looks(is, i) && !is(head[i]?.trim() ?? '')));
  const headed = named || (rest.length > 0 && unlike);
  const body = headed ? rest : rows;
  const free = (is: (cell: string) => boolean): readonly number[] =>
    roles.flatMap((role, i) => (role === 'none' && looks(is, i, body) ? [i] : []));
  // A login that is an email address is used as the email.
  if (!roles.includes('email')) {
    const login = roles.findIndex((role, i) => role === 'id' && looks(isMail, i, body));
    const at = free(isMail)[0] ?? login;
    if (at !== -1) roles[at] = 'email';
  }
  if (!roles.includes('id') && !ofCanvas) {
    // A class or a grade is also a number, but a short one.
    const ids = free((cell) => isNumber(cell) && (!named || cell.length >= SHORTEST_ID));
    set(
      roles,
      ids.find((i) => new Set(body.map((row) => row[i])).size === body.length),
      'id',
    );
  }
  if (!roles.some((role) => role === 'name' || role === 'first' || role === 'last')) {
    const words = free(isWords);
    // A two-word name is a full name. The column beside it is then a group or similar.
    const whole = words.find((i) => looks((cell) => cell.includes(' ') || cell.includes(','), i, body));
    const [one, other] = words;
    if (!headed && whole === undefined && one !== undefined && other !== undefined && words.length === 2) {
      // "Lee, Bo" has the last name first. Spreadsheet columns usually have the first name first.
      const isTable = separator === '\t';
      set(roles, one, isTable ? 'first' : 'last');
      set(roles, other, isTable ? 'last' : 'first');
    } else set(roles, whole ?? one ?? (width === 1 ? 0 : roles.indexOf('none')), 'name');
  }
  // Beside a first-name column, a "name" column holds the last name.
  if (roles.includes('first') && !roles.includes('last')) set(roles, roles.indexOf('name'), 'last');
  return { headed, roles };
}

function set(roles: Role[], at: number | undefined, role: Role): void {
  if (at !== undefined && at >= 0) roles[at] = role;
}
