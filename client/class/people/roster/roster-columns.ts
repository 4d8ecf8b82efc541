/** Finds a roster's heading row, and guesses the role of each column from its heading or its content. */
import { isCjk } from '#shared/class/people/roster/full-name.ts';
import { tidyName } from '#shared/engine/room/names.ts';
import { isId, isScientific, plainNumber } from './roster-numbers.ts';

export const COLUMN_ROLES = [
  'name',
  'first',
  'last',
  'id',
  'email',
  'username',
  'canvasId',
  'section',
  'status',
  'none',
] as const;

/** Headings of a section column, the likeliest first. Moodle calls sections groups. */
const SECTION_HEADINGS = [
  ...['lab', 'tutorial', 'discussion', 'recitation', 'seminar'].flatMap((kind) => [`${kind}section`, `${kind}group`]),
  ...'section sections classsection coursesection registrationsection sectionname sectionnumber 分班 教学班 实验班'.split(
    ' ',
  ),
  ...'groups group 小组 分组 gruppen groupes grupos'.split(' '),
];
export type ColumnRole = (typeof COLUMN_ROLES)[number];

export type Cells = readonly string[];

/** Ignores case, width, accents, spaces and punctuation, so "Student_ID" and "学 号" are recognised. */
export const headingKey = (heading: string): string =>
  heading
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '');

export const isSectionHeading = (cell: string): boolean => SECTION_HEADINGS.includes(headingKey(cell));

/** These headings are used for row numbers as often as for ids. */
const NUMBERS = 'no, nr, number, 编号, 編號, 番号, 번호';
/** These headings may also mean logins or permissions. */
const SHORT_IDS = 'uid, uin, perm';

/** Where several columns could have a role, the earlier line wins. */
const HEADINGS: readonly (readonly [ColumnRole, string])[] = [
  ['last', 'last name, last, lname, surname, family name, name last, nachname, familienname'],
  [
    'last',
    'apellido, apellidos, nom de famille, cognome, sobrenome, achternaam, nazwisko, příjmení, soyadı, efternamn',
  ],
  ['last', 'apellido paterno, primer apellido, фамилия, 姓, 姓氏, 苗字, 성'],
  ['first', 'first name, first, fname, given name, given names, forename, forenames, name first'],
  ['first', 'first middle, first middle name, first and middle name, vorname, prénom, voornaam, imię, förnamn, 名'],
  ['name', 'full name, student name, students name, name of student, nombre completo, nome completo, nom complet, фио'],
  ['name', '姓名, 学生姓名, 學生姓名, 中文姓名, 全名, 氏名, 学生氏名, 성명, họ và tên'],
  ['name', 'last first, last first name, last name first name, first and last name, first name last name'],
  ['name', 'name, names, nom, nombre, nombres, nome, naam, jméno, adı, имя, 名字, 名前, 이름'],
  ['name', 'student, students, participant, learner, display name, sortable name, 学生, 學生'],
  ['name', 'preferred name, nickname, 昵称, 暱稱'],
  ['email', 'email, email address, mail, student email, e-mail-adresse, courriel, adresse de courriel, adresse e-mail'],
  [
    'email',
    'correo, correo electrónico, dirección de correo, 电子邮件, 电子邮件地址, 电子邮箱, 邮箱, 邮箱地址, 電子郵件',
  ],
  ['email', '電子郵件信箱, 電郵, 信箱, メール, メールアドレス, 이메일, 이메일 주소'],
  ['id', 'sis user id, sis id, sis student id, org defined id'],
  ['id', 'id number, student id, student id number, student no, student number, sid, matriculation number, matric no'],
  ['id', 'roll no, roll number, registration number, matrikelnummer, matrikelnr, id-nummer, matrícula, matricola'],
  [
    'id',
    'numéro étudiant, numéro d’identification, número de id, 学号, 學號, 学生编号, 学籍号, 学籍番号, 学生番号, 학번',
  ],
  ['id', '学工号, 工号/学号'],
  ['id', SHORT_IDS],
  ['id', 'perm number, university id, banner id, empl id'],
  ['id', 'id, user id, 工号, 证件号'],
  ['id', NUMBERS],
  ['username', 'username, sis login id, login, login id, net id, anmeldename, benutzername, nom d’utilisateur'],
  ['username', 'nombre de usuario, 用户名, 账号, 帳號, 使用者名稱, ユーザ名, ユーザー名, 아이디'],
  ['canvasId', 'canvas user id, canvas id'],
];
const KNOWN = new Map(
  HEADINGS.flatMap(([role, all], rank) => all.split(', ').map((one) => [headingKey(one), { role, rank }] as const)),
);

/** "StudentLast" and "STUDENT_LAST" are two words, too. */
export const spaced = (heading: string): string => heading.replaceAll(/(\p{Ll})(\p{Lu})|_/gu, '$1 $2');

const OTHER_PEOPLE =
  /advis[eo]r|instructor|teacher|professor|mentor|supervisor|\b(tutor|ta)\b|lecturer|counsel+or|grader|reviewer|parent|guardian|mother|father|spouse|\bkin\b|emergency|[教导導老][师師]|辅导员|班主任|助教|家[长長]|监护人|[父母]亲/i;
const COURSE =
  /class|course|section|group|team|room|seat|\b(term|crn|enrl)\b|enrol+ment code|quarter|semester|班|课|学期|座/i;
/** Headings of columns that can look like a student's name, id or address, but are about something or somebody else. */
const NOT_PERSONAL = [
  /phone|mobil|\btel|handy|birth|\bdate|dob|year|zip|postal|ssn|passport|电话|手机|電話|日期|生日|身份证|전화/i,
  /pronoun|gender|\brole|major|program|level|department|\bdept|性别|专业|院系|年级|民族/i,
  COURSE,
  /\blast (?!name|(and|&) first)|score|total|points|grade|submission|assignment|\bnotes?\b|comment|feedback|成绩|备注|评语/i,
  /\b(fees?|balance|amount|tuition)\b|金额|学费/i,
  OTHER_PEOPLE,
];
/** Whether a heading may be about the student. Its last words take priority, so "Team member" counts. */
const isPersonal = (heading: string): boolean =>
  /\b(student|participant|member|roster|class list)s?( name| id)?$|^name (on|in|as)\b|(学生|学员)(姓名|名单)?$/i.test(
    spaced(heading),
  ) || !NOT_PERSONAL.some((pattern) => pattern.test(spaced(heading)));

/** What may precede a known heading. */
const QUALIFIER = /^((student['’]?s?|stu|learner|pupil|participant|user|legal|official|primary|your) |学[生员]|真实)/i;
/** Words that can be ignored anywhere in a heading, because the name is still the student's own. */
const OWN =
  /(student|learner|pupil)(en|s)?|\b(stu|stud|participant|candidate|member|legal|official|primary|required|what|is|please|enter|your|the|of|s|\d{4}|etudiante?|eleve|alumno|estudiante|del?|des|l)\b|[学學][生员員]|考生|同学|[你您]的|真实|请(输入|填写)/g;
/** "Last" and "first" are about a name only at the end, or before another word about names: "Last Access" is not. */
const ABOUT_NAMES = 'names?|nm|last|first|middle|mi?|init(ials?)?|and|or|full|pref(erred)?|chosen|family|i';
const partNamed = (bare: string, whole: string): RegExp =>
  new RegExp(`(${bare}) ?(names?|nm)\\b|${whole}|\\b(${bare})(?=$| (${ABOUT_NAMES})\\b)`, 'g');
const LAST = partNamed('last', '(sur|family ?)names?|\\bl ?name');
const FIRST = partNamed('fi?rst|given', '(fore|christian )names?|\\bf ?name');

const isPart = (role: ColumnRole | undefined): boolean => role === 'first' || role === 'last';

interface Meaning {
  readonly role: ColumnRole;
  /** Where several columns could have the role, the lowest rank wins. */
  readonly rank: number;
  /** The heading's unrecognised words, if `byWords` matched it. */
  readonly unknown?: readonly string[];
}

/** Matches a name heading word by word, in any order, as in "Name of Pupil" and "Learner First MI". */
function byWords(heading: string): Meaning | null {
  const words = spaced(heading)
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/\p{M}/gu, '')
    .split(/[^\p{L}\p{N}]+/u);
  const text = words.join(' ').replaceAll(OWN, ' ').replaceAll(/ +/g, ' ').trim();
  const [isLast, isFirst] = [LAST, FIRST].map((part) => text.search(part) !== -1);
  if (!isLast && !isFirst) {
    const known = KNOWN.get(headingKey(text));
    return known === undefined || known.role === 'id' ? null : { ...known, rank: known.rank + HEADINGS.length };
  }
  const rest = text.replaceAll(LAST, ' ').replaceAll(FIRST, ' ');
  const unknown = rest.replaceAll(new RegExp(`\\b(${ABOUT_NAMES})\\b`, 'g'), '').match(/\p{L}+/gu) ?? [];
  // A legal name comes before a preferred one, and both before a name that may be somebody else's.
  const tier = unknown.length > 0 ? 3 + unknown.length : /pref|chosen/.test(text) ? 2 : 1;
  return { role: isLast === isFirst ? 'name' : isLast ? 'last' : 'first', rank: tier * HEADINGS.length, unknown };
}

/** A heading's role and rank. One with extra text, such as "Student Last", "Name (required)" or "姓名/Name", has lower priority. */
function meaningOf(heading: string): Meaning | null {
  if (heading.length > 60 || /\S@|[:：]$/.test(heading)) return null;
  // "Student #" is a number, although "Student" is a name.
  const exact = KNOWN.get(headingKey(heading.replace(/(\S) ?#$/, '$1 number')));
  if (exact !== undefined) return exact;
  const [part = '', aside = ''] = heading.split(/[/(（[]/);
  // "Surname (Parent)" is somebody else's, but "Name (as your teacher knows it)" is not.
  if (OTHER_PEOPLE.test(spaced(aside.split(' ').length > 2 ? part : heading))) return null;
  const worded = byWords(heading);
  if (worded?.unknown?.length === 0) return worded;
  const [han = ''] = /^\p{Script=Han}+(?= ?[a-z])/iu.exec(heading) ?? [];
  const ending = isPersonal(part) ? spaced(part).replace(QUALIFIER, '') : '';
  const readings = [part, ending, ending.replace(QUALIFIER, ''), han.length > 1 ? han : ''];
  const [loose] = readings.flatMap((one) => KNOWN.get(headingKey(one)) ?? []);
  if (loose === undefined) return byWords(part) ?? worded;
  // "Student SIS ID" still outranks "Student ID", whereas "Full name (pinyin)" yields to any plain name.
  return { ...loose, rank: loose.rank + (loose.role === 'id' ? 0.5 : HEADINGS.length) };
}

/**
 * The columns of an export from GitHub Classroom, or null. `identifier` is whatever the instructor listed: names, ids,
 * addresses or logins. `profile` is the name that the student gave GitHub, and `number` GitHub's own. Either may be -1.
 */
export function githubColumnsIn(head: Cells | null): GithubColumns | null {
  const keys = (head ?? []).map(headingKey);
  const identifier = keys.findIndex((key) => key === 'identifier' || key === 'rosteridentifier');
  if (identifier === -1 || !keys.some((key) => key.startsWith('github'))) return null;
  return { identifier, profile: keys.indexOf('name'), number: keys.indexOf('githubid') };
}

type GithubColumns = Readonly<Record<'identifier' | 'profile' | 'number', number>>;

const IDENTIFIER_ROLES = ['name', 'email', 'id', 'username'] as const;

function identifierRole(cell: string): (typeof IDENTIFIER_ROLES)[number] {
  if (isMail(cell)) return 'email';
  if (isId(cell) || isNumber(cell)) return 'id';
  return isLogin(cell) ? 'username' : 'name';
}

/** The meaning of each heading. "Scholar Last" could be a person's name, so it needs "Scholar First" beside it. */
function meaningsOf(cells: Cells): readonly (Meaning | null)[] {
  // "Name:" labels the cell after it, unless it stands in a row of a form's questions.
  const isAsked = (i: number): boolean => [cells[i - 1], cells[i + 1]].some((cell) => /[:：]$/.test(cell ?? ''));
  const meanings = cells.map((cell, i) => meaningOf(cell.trim().replace(/[:：]$/, isAsked(i) ? '' : ':')));
  const github = githubColumnsIn(cells);
  return meanings.map((meaning, i) => {
    if (i === github?.identifier) return { role: 'name', rank: HEADINGS.length };
    if (!meaning?.unknown?.length || /name|nm\b/i.test(cells[i] ?? '')) return meaning;
    const isPair = (other: Meaning | null): boolean =>
      other?.role !== meaning.role && other?.unknown?.join() === meaning.unknown?.join();
    return meanings.some(isPair) ? meaning : null;
  });
}

export const isMail = (cell: string): boolean => /^[^\s@]+@\S+$/.test(cell.normalize('NFKC'));
export const isWords = (cell: string): boolean => /\p{L}/u.test(cell) && !/[\p{Nd}@]/u.test(cell);
const isNumber = (cell: string): boolean => /^\d+$/.test(plainNumber(cell)) || isScientific(cell);

/** How many cells of this row are known headings. A row with an id or an address has none. */
export function countHeadings(cells: Cells): number {
  // A cell with two or more unknown words may be a title, such as "Sorted by surname".
  const count = meaningsOf(cells).filter((meaning) => meaning !== null && (meaning.unknown?.length ?? 0) < 2).length;
  return count === 1 && cells.some((cell) => isMail(cell) || /^\d{5,}$/.test(plainNumber(cell))) ? 0 : count;
}

const filled = (cells: Cells): Cells => cells.filter((cell) => cell !== '');
export const filledCellsIn = (rows: readonly Cells[], i: number): Cells => filled(rows.map((row) => row[i] ?? ''));
export const mostly = <One>(all: readonly One[], is: (one: One) => boolean): boolean =>
  all.filter(is).length > all.length / 2;

const LONGEST_PREAMBLE = 30;

/** The index of the heading row, or -1 if there is none. */
export function findHeadingRow(rows: readonly Cells[]): number {
  const top = rows.slice(0, LONGEST_PREAMBLE);
  const scores = top.map((cells, i) => {
    const count = countHeadings(cells);
    // A cell such as "Student" that repeats in adjacent rows is data, not a heading.
    const repeats = (cell: string, at: number): boolean => cell === rows[i + 1]?.[at] || cell === rows[i - 1]?.[at];
    if (count === 0 || (count === 1 && cells.some((cell, at) => meaningOf(cell) !== null && repeats(cell, at))))
      return 0;
    // Of two rows with one known heading, the narrower is a title.
    return count > 1 ? Infinity : filled(cells).length;
  });
  const best = Math.max(0, ...scores);
  // A line such as "Name, Dr Wu, ID, 7781" can precede the real headings.
  const pure = top.findIndex((cells, i) => scores[i] === best && !cells.some((cell) => isMail(cell) || isNumber(cell)));
  if (best > 0) return pure === -1 ? scores.indexOf(best) : pure;
  // Headings in other languages: words above a column of ids or addresses.
  const first = top.findIndex((cells) => filled(cells).length > 1);
  const [head = [], ...body] = first === -1 ? [] : rows.slice(first);
  const isAbove = (cell: string, i: number): boolean =>
    isWords(cell) && mostly(filledCellsIn(body, i), (one) => isId(one) || isMail(one));
  return head.some(isAbove) && !head.some((cell) => isId(cell) || isMail(cell)) ? first : -1;
}

/** Matches cells that aren't names: a gender, pronouns or a role. */
const NO_NAME = /^([mfx男女]|(fe)?male|student)$|\b(she|he|they) ?\//i;
/** A column with such a heading may hold a student's id or address, but not their name. */
const INSTITUTION = /school|college|campus|universit|institution|faculty|学[校院]/i;
const ID_HINT = /id\b|\b(no|nr)\b|num|matric|[#号號]/i;
/** An account's number there means nothing to the school. */
const OTHER_SERVICES = /git ?(hub|lab|ee)|discord|slack|zoom|wechat|\bqq|微信/i;
const isLogin = (cell: string): boolean => /^[a-z][a-z\d._-]*$/.test(cell);

interface Column {
  readonly heading: string;
  meaning: Meaning | null;
  readonly cells: Cells;
  role: ColumnRole;
}

const contains = (whole: Column, part: Column): boolean =>
  mostly(part.cells, (cell) => whole.cells.some((one) => one !== cell && one.includes(cell)));

/** Whether a column that has no role could be the rest of the students' names. */
function mayHoldNames({ role, heading, cells }: Omit<Column, 'meaning'>): boolean {
  const isOther = !isPersonal(heading) || INSTITUTION.test(heading) || /middle|user|login|file|用户/i.test(heading);
  return (
    role === 'none' && !isOther && isVaried(cells) && mostly(cells, (cell) => isWords(cell) && !NO_NAME.test(cell))
  );
}

/** Whether the name column seems to hold half names: single words, where a heading or spare column suggests more. */
export function hasHalfNames(head: Cells | null, body: readonly Cells[], roles: readonly ColumnRole[]): boolean {
  const columns = roles.map((role, i) => ({ role, heading: head?.[i] ?? '', cells: filledCellsIn(body, i) }));
  const name = columns.find(({ role }) => role === 'name');
  if (name === undefined || !mostly(name.cells, (cell) => isWords(cell) && !isFullName(cell))) return false;
  return isPart(byWords(name.heading)?.role) || columns.some(mayHoldNames);
}

/** The identifier means what most of its cells are. If they are names, they replace the names of the students' profiles. */
function readGithubIdentifier(columns: readonly Column[], github: GithubColumns): void {
  const identifier = columns[github.identifier];
  const profile = columns[github.profile];
  if (identifier === undefined || identifier.cells.length === 0) return;
  const role = IDENTIFIER_ROLES.find((one) => mostly(identifier.cells, (cell) => identifierRole(cell) === one));
  identifier.meaning = { role: role ?? 'name', rank: HEADINGS.length };
  if (profile !== undefined && identifier.meaning.role === 'name') profile.meaning = null;
}

/** Submitty's class list has no headings. It begins with a login, the given name, the family name and an address. */
function isSubmittyList(columns: readonly Column[]): boolean {
  const isName = (cell: string): boolean => isWords(cell) && !isLogin(cell);
  const startsSo = [isLogin, isName, isName, isMail].every((is, i) => mostly(columns[i]?.cells ?? [], is));
  return startsSo && columns.slice(1, 3).every(({ cells }) => isVaried(cells) && !mostly(cells, isFullName));
}

/** `head` is null if the roster has no headings. `isSheet`: the cells come from a spreadsheet. */
export function guessRoles(head: Cells | null, body: readonly Cells[], isSheet: boolean): readonly ColumnRole[] {
  const width = Math.max(head?.length ?? 0, ...body.map((cells) => cells.length));
  const meanings = meaningsOf(head ?? []);
  const columns = Array.from({ length: width }, (_, i): Column => {
    const heading = head?.[i] ?? '';
    const meaning = meanings[i] ?? null;
    const cells = filledCellsIn(body, i);
    const isMisread = meaning !== null && HEADINGS[Math.floor(meaning.rank)]?.[1] === SHORT_IDS && !mostly(cells, isId);
    const other = /uid/i.test(heading) ? ({ role: 'username', rank: 3 * HEADINGS.length } as const) : null;
    return { heading, meaning: isMisread ? other : meaning, cells, role: 'none' };
  });
  const github = githubColumnsIn(head);
  if (github !== null) readGithubIdentifier(columns, github);
  const withRole = (wanted: ColumnRole): Column | undefined => columns.find(({ role }) => role === wanted);
  // Unassigned columns whose cells mostly pass `is` and whose headings don't rule them out. Headings that match `hint` come first.
  const free = (is: (cell: string) => boolean, hint: RegExp, mayHead = isPersonal): readonly Column[] =>
    columns
      .filter(({ role, heading, cells }) => role === 'none' && mayHead(heading) && mostly(cells, is))
      .sort((a, b) => Number(hint.test(spaced(b.heading))) - Number(hint.test(spaced(a.heading))));
  const give = (role: ColumnRole, column: Column | undefined): void => {
    if (column !== undefined && withRole(role) === undefined) column.role = role;
  };

  // Canvas's own ID is useless elsewhere, so it is kept apart from the school's. Its import expects it back.
  const keys = columns.map(({ heading }) => headingKey(heading));
  const ofCanvas =
    keys.includes('sisloginid') ||
    (keys.includes('id') && keys.includes('sisuserid')) ||
    (keys.join().includes('student,id,') && keys.includes('section'));
  if (ofCanvas) give('canvasId', columns[keys.indexOf('id')]);
  if (keys.includes('studentsisid')) give('canvasId', columns[keys.indexOf('studentid')]);
  for (const heading of SECTION_HEADINGS) give('section', columns[keys.indexOf(headingKey(heading))]);
  const rank = ({ meaning, cells }: Column): number => (cells.length === 0 ? 1000 : (meaning?.rank ?? 0));
  for (const column of columns.toSorted((a, b) => rank(a) - rank(b))) {
    const { heading, meaning, cells } = column;
    if (meaning === null || column.role !== 'none') continue;
    if (HEADINGS[Math.floor(meaning.rank)]?.[1] === NUMBERS && isRowNumbers(cells)) continue;
    if (meaning.role === 'name' && mostly(cells, isNumber)) continue;
    if (meaning.unknown?.length && !mostly(cells, (cell) => /\p{L}/u.test(cell))) continue;
    // In Japanese, 名字 beside 名前 is the family name.
    give(heading === '名字' && keys.includes('名前') ? 'last' : meaning.role, column);
  }

  // A "name" beside one part of a name is the other part, unless it contains that part.
  const first = withRole('first');
  const last = withRole('last');
  const parts = [first, last].filter((part) => part !== undefined);
  if (parts.length === 1)
    give(
      'name',
      columns.find((column, i) => {
        const isNext =
          [columns[i - 1], columns[i + 1]].includes(parts[0]) &&
          /name|known as|(family|preferred|名)$/i.test(column.heading);
        return mayHoldNames(column) && (isNext || parts.some((part) => contains(column, part)));
      }),
    );
  const name = withRole('name');
  if (name !== undefined && parts.length > 0) {
    const has = (part: Column): boolean => contains(name, part);
    const areLoose = parts.every((part) => rank(part) >= HEADINGS.length) && mostly(name.cells, isFullName);
    const isWhole = areLoose || parts.some(has) || (parts.length === 2 && mostly(name.cells, isCjk));
    if (!isWhole || name.cells.length < Math.max(...parts.map(({ cells }) => cells.length)) / 2)
      name.role = parts.length === 2 ? 'none' : first === undefined ? 'first' : 'last';
    else if (areLoose) for (const part of parts) part.role = 'none';
  }

  const isOwn = (heading: string): boolean => !OTHER_PEOPLE.test(spaced(heading));
  for (const mayHead of [isPersonal, isOwn]) give('email', free(isMail, /mail|邮/i, mayHead)[0]);
  const login = withRole('username');
  if (ofCanvas && login !== undefined && mostly(login.cells, isMail)) give('email', login);
  if (!ofCanvas) {
    const [id] = free(isId, ID_HINT).filter(
      ({ heading, cells }) =>
        !OTHER_SERVICES.test(heading) &&
        !isRowNumbers(cells) &&
        (mostly(cells, isScientific) || new Set(cells).size > Math.max(cells.length, body.length) / 2),
    );
    // Logins under "User ID" serve as ids only if the list has no others.
    const logins = columns.find(({ cells }, i) => keys[i] === 'userid' && mostly(cells, isLogin));
    if (logins?.role === 'id' && id !== undefined && ID_HINT.test(spaced(id.heading))) logins.role = 'none';
    give('id', id);
    if (logins?.role === 'none') give('username', logins);
  }

  if (head === null && isSubmittyList(columns)) {
    give('first', columns[1]);
    give('last', columns[2]);
  } else if (name === undefined && parts.length === 0 && github === null) {
    const texts = free((cell) => /\p{L}/u.test(cell) && !NO_NAME.test(cell), /name|名/i).filter(
      ({ heading, meaning }) => meaning === null && !INSTITUTION.test(heading),
    );
    const words = texts.filter(({ cells }) => mostly(cells, isWords));
    const [one, other] = words;
    // A name with two words is a full name. The column beside it is then a group or similar.
    const whole = words.find(({ cells }) => mostly(cells, (cell) => /[ ,]/.test(cell)) && isVaried(cells));
    if (
      whole === undefined &&
      one !== undefined &&
      other !== undefined &&
      isVaried(other.cells) &&
      mostly(one.cells, isNamePart)
    ) {
      // "Lee,Bo" has the last name first. A spreadsheet's columns usually have the first name first.
      const isLastFirst = mostly(one.cells, isCjk) || (head === null && !isSheet);
      give(isLastFirst ? 'last' : 'first', one);
      give(isLastFirst ? 'first' : 'last', other);
    } else give('name', whole ?? words.find(({ cells }) => isVaried(cells)) ?? one ?? texts[0]);
    // A heading may merely mention the course. Unlike names, courses and groups repeat.
    const isName = (cell: string): boolean => isWords(cell) && /[ ,]/.test(cell);
    const others = free(isName, /name/i, (heading) => texts.length === 0 && isOwn(heading) && COURSE.test(heading));
    give(
      'name',
      others.find(({ cells }) => new Set(cells).size > Math.max(1, cells.length * 0.9)),
    );
    if (columns.every(({ role }) => role === 'none'))
      give(
        'name',
        columns.find(({ cells }) => cells.length > 0),
      );
  }
  return columns.map(({ role }) => role);
}

const IDENTIFYING: readonly ColumnRole[] = ['id', 'email', 'username', 'canvasId'];
/** The headings under which Moodle and Canvas expect their identifiers back. */
const LMS_HEADINGS = ['ID number', 'Email address', 'Username', 'SIS User ID', 'SIS Login ID'].map(headingKey);

/** The roles to show, and the cell of a row to read for each role. */
export interface ColumnLayout {
  readonly roles: readonly ColumnRole[];
  readonly cellFor: (cells: Cells, role: ColumnRole) => string;
  /** Null unless the list is from GitHub Classroom. */
  readonly github: GithubColumns | null;
}

/**
 * Applies the roles that the user chose to the guessed ones. An identifier from Moodle or Canvas that is given a similar
 * role also keeps its own, because an import would not find the student by it under another heading.
 */
export function layoutOf(
  head: Cells | null,
  guessed: readonly ColumnRole[],
  chosen: ReadonlyMap<number, ColumnRole>,
): ColumnLayout {
  // A role chosen for one column is not guessed for another, except for statuses. Canvas's numbers can only come from its own column.
  const isTaken = (role: ColumnRole): boolean =>
    role !== 'canvasId' && role !== 'status' && [...chosen.values()].includes(role);
  const roles = guessed.map((role, i) => chosen.get(i) ?? (isTaken(role) ? 'none' : role));
  const columnFor = (role: ColumnRole): number => {
    const own = guessed.indexOf(role);
    const ownRole = roles[own] ?? 'none';
    if (role === 'canvasId' && ownRole !== 'none') return own;
    const isKept = IDENTIFYING.includes(ownRole) && LMS_HEADINGS.includes(headingKey(head?.[own] ?? ''));
    return isKept && !roles.includes(role) ? own : roles.indexOf(role);
  };
  const github = githubColumnsIn(head);
  const isMixed = github !== null && !chosen.has(github.identifier) && roles[github.identifier] !== 'none';
  const cellFor = (cells: Cells, role: ColumnRole): string => {
    const column = columnFor(role);
    if (isMixed) return githubCell(cells, role, column, github);
    const isProfile = role === 'name' && column !== -1 && column === github?.profile;
    return isProfile ? profileOrIdentifier(cells, github) : (cells[column] ?? '');
  };
  return { roles, cellFor, github };
}

/** Reads each row's identifier as what it is. */
function githubCell(cells: Cells, role: ColumnRole, column: number, github: GithubColumns): string {
  const identifier = identifierIn(cells, github);
  const fitting = identifierRole(identifier) === role ? identifier : '';
  const own = column === github.identifier || column === github.profile ? '' : (cells[column] ?? '');
  if (role !== 'name' || identifier === '') return own || fitting;
  return own || fitting || profileOrIdentifier(cells, github);
}

/** The identifier stands in for a profile name that is missing or unusable, such as "." or "N/A". */
function profileOrIdentifier(cells: Cells, github: GithubColumns): string {
  const profile = cells[github.profile] ?? '';
  const isName = /\p{L}/u.test(tidyName(profile) ?? '') && !/^(n\/a|none|null|undefined)$/i.test(profile);
  return isName ? profile : plainNumber(identifierIn(cells, github));
}

/** GitHub appends "-1" to an identifier that is listed twice. Only after an address is that surely no part of it. */
const identifierIn = (cells: Cells, github: GithubColumns): string =>
  (cells[github.identifier] ?? '').replace(/(@\S+\.[a-z]+)-\d+$/i, '$1');

/** Whether a cell may be only part of a name. A CJK cell must look like a Chinese, Korean or Japanese family name. */
const isNamePart = (cell: string): boolean =>
  !isCjk(cell) || /^.$|^.{1,2}[田藤山川木井村本野中橋崎島原口辺]$/u.test(cell);

const isFullName = (cell: string): boolean => /[ ,]/.test(cell) || !isNamePart(cell);

const isVaried = (cells: Cells): boolean => new Set(cells).size > cells.length / 2;

function isRowNumbers(cells: Cells): boolean {
  return mostly(cells, (cell) => /^\d{1,3}(\.0*)?$/.test(cell)) && cells.some((cell) => Number(cell) === 1);
}
