import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { decodeText, ENCODINGS, readingsOf, unicodeEncodingOf } from '#client/class/people/roster/roster-encoding.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';

const names = (text: string) => parseRoster(text).students.map(({ name }) => name);
/** As short as it can be said: name, id, e-mail. */
const entries = (text: string) => parseRoster(text).students.map(({ name, id, email }) => [name, id, email]);

test('reads one name per line, and trims and collapses whitespace', () => {
  expect(parseRoster('Ann\r\n  Bob   Lee \n王伟\n')).toMatchObject({
    students: [
      { name: 'Ann', id: null, email: null, username: null },
      { name: 'Bob Lee', id: null, email: null, username: null },
      { name: '王伟', id: null, email: null, username: null },
    ],
    remarks: [],
    roles: ['name'],
    head: null,
  });
});

test('a blank line and a name that is too long are reported by line, and left out', () => {
  const { students, remarks } = parseRoster(`Ann\n\nbob\n${'x'.repeat(61)}`);
  expect(students.map(({ name }) => name)).toEqual(['Ann', 'bob']);
  expect(remarks.map(({ line, what }) => [line, what])).toEqual([
    [2, 'blank'],
    [4, 'too-long'],
  ]);
});

test('a long name is taken whole, in one column or in two', () => {
  const name = 'Maria del Carmen Fernández-Rodríguez';
  expect(names(name)).toEqual([name]);
  expect(names('First name,Last name\nMaria del Carmen,Fernández-Rodríguez')).toEqual([name]);
});

test('a name’s length is counted in visible characters, not UTF-16 units', () => {
  expect(names('😀'.repeat(60))).toHaveLength(1);
});

test('a line without letters or digits is unreadable, and invisible characters are stripped from names', () => {
  const { students, remarks } = parseRoster('---\nAnn\u200B');
  expect(students).toMatchObject([{ name: 'Ann' }]);
  expect(remarks.map(({ line, what, name }) => [line, what, name])).toEqual([[1, 'unreadable', '---']]);
});

test('blank input gives no students and no warnings', () => {
  expect(parseRoster('\n \n')).toMatchObject({ students: [], remarks: [] });
});

describe('columns', () => {
  test.each([
    [
      'by their headings',
      'id,Name\n1,Ann\n2,"Lee, Bob"',
      [
        ['Ann', '1', null],
        ['Bob Lee', '2', null],
      ],
    ],
    [
      'with semicolons',
      '\uFEFF姓名;班级\n王伟;3\n李娜;3',
      [
        ['王伟', null, null],
        ['李娜', null, null],
      ],
    ],
    ['with tabs', 'Student\tMail\nAnn\ta@x.y', [['Ann', null, 'a@x.y']]],
    [
      'without headings, by what stands there',
      '0012,Ann,a@x.y\n0013,Bob,b@x.y',
      [
        ['Ann', '0012', 'a@x.y'],
        ['Bob', '0013', 'b@x.y'],
      ],
    ],
    ['under headings that nobody here knows', 'Имя;Почта\nАнна;a@x.y', [['Анна', null, 'a@x.y']]],
    [
      'last name first',
      'Smith, Ann\nLee, Bo',
      [
        ['Ann Smith', null, null],
        ['Bo Lee', null, null],
      ],
    ],
    ['a Chinese family name and a given one', '姓,名\n王,小明', [['王小明', null, null]]],
    ['Canvas without ids of the school', 'Student,ID,Section\n"Lee, Bo",9002,1', [['Bo Lee', null, null]]],
    [
      'first, last and id without headings',
      'Ann\tSmith\t0012\nBo\tLee\t0013',
      [
        ['Ann Smith', '0012', null],
        ['Bo Lee', '0013', null],
      ],
    ],
    [
      'a comma within a column',
      '0012\tSmith, Ann\n0013\tLee, Bo',
      [
        ['Ann Smith', '0012', null],
        ['Bo Lee', '0013', null],
      ],
    ],
    [
      'a whole name beside a group',
      'Ann Smith,Red\nBo Lee,Blue',
      [
        ['Ann Smith', null, null],
        ['Bo Lee', null, null],
      ],
    ],
    ['as in a mail', 'Ann Smith <ann@x.edu>', [['Ann Smith', null, 'ann@x.edu']]],
    ['a name beside a first one is the last', 'Name;Vorname\nMüller;Jörg', [['Jörg Müller', null, null]]],
  ])('%s', (_, text, found) => {
    expect(entries(text)).toEqual(found);
  });

  test('choosing another column for a role overrides the guess, and the guessed column is ignored', () => {
    const text = 'Name,Nick,No\nAnn Smith,Ann,7001';
    expect(parseRoster(text).roles).toEqual(['name', 'none', 'id']);
    const { roles, students } = parseRoster(text, { chosen: new Map([[1, 'name']]) });
    expect(roles).toEqual(['none', 'name', 'id']);
    expect(students).toEqual([{ name: 'Ann', id: '7001', email: null, username: null }]);
  });

  test('line numbers in warnings count the header row', () => {
    expect(
      parseRoster('Name,Mail\nAnn,a@x.y\n,b@x.y\nAnn,A@x.y').remarks.map(({ line, what }) => [line, what]),
    ).toEqual([
      [3, 'nameless'],
      [4, 'duplicate'],
    ]);
  });
});

describe('files', () => {
  const read = (name: string) => new Uint8Array(readFileSync(path.join(import.meta.dirname, 'rosters', name)));

  test.each([
    [
      'chinese-gbk.csv',
      'gb18030',
      [
        ['王小明', '2026000', null],
        ['李娜', '2026001', null],
        ['张伟', '2026002', null],
        ['欧阳修', '2026003', null],
      ],
    ],
    [
      'chinese-big5.csv',
      'big5',
      [
        ['陳怡君', 'B0912', 'b0912@ntu.edu.tw'],
        ['林志明', 'B0913', 'b0913@ntu.edu.tw'],
        ['歐陽娜娜', 'B0914', 'b0914@ntu.edu.tw'],
      ],
    ],
    [
      'utf-16.txt',
      'utf-16le',
      [
        ['王小明', '2026000', null],
        ['欧阳修', '2026003', null],
      ],
    ],
    [
      'umlauts.csv',
      'windows-1252',
      [
        ['Jörg Müller', '0012', null],
        ['Zoë Groß', '0013', null],
      ],
    ],
    [
      'last-first.csv',
      'utf-8',
      [
        ['Ann Smith', '0012', null],
        ['Bo Lee', '0013', null],
      ],
    ],
    [
      'moodle-participants.csv',
      'utf-8',
      [
        ['Ann Smith', '0012', 'ann@x.edu'],
        ['Bo Lee', null, 'bo@x.edu'],
      ],
    ],
    [
      'canvas-gradebook.csv',
      'utf-8',
      [
        ['Ann Smith', 'u12', null],
        ['Bo Lee', 'u13', null],
      ],
    ],
  ] as const)('a roster saved by a spreadsheet keeps its names: %s is read as %s', async (name, encoding, found) => {
    const bytes = read(name);
    expect(unicodeEncodingOf(bytes) ?? (await readingsOf(bytes))[0].encoding).toBe(encoding);
    expect(entries(decodeText(bytes, encoding))).toEqual(found);
  });

  test('UTF-16 is detected without a byte order mark, in either byte order', () => {
    const bytes = read('utf-16.txt').slice(2);
    expect(unicodeEncodingOf(bytes)).toBe('utf-16le');
    const turned = bytes.map((_, i) => bytes[i % 2 === 0 ? i + 1 : i - 1] ?? 0);
    expect(unicodeEncodingOf(turned)).toBe('utf-16be');
    expect(decodeText(turned, 'utf-16be')).toBe(decodeText(bytes, 'utf-16le'));
  });

  test('every encoding that may be chosen is one that this browser reads', () => {
    for (const encoding of ENCODINGS)
      expect(decodeText(new Uint8Array([65, 66]), encoding)).toHaveLength(encoding.startsWith('utf-16') ? 1 : 2);
  });
});

test.each(['Lab Section', 'Tutorial group', 'CLASS_SECTION'])('a column headed %s holds sections', (heading) => {
  const { students } = parseRoster(`Name,ID,${heading}\nAnn Lee,5001,Monday\nBo Li,5002,Thursday`);
  expect(students.map(({ section }) => section)).toEqual(['Monday', 'Thursday']);
});
