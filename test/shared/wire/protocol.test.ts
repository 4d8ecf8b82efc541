/** What the manual calls the public wire protocol exists in the code: its requests, fields, commands and error codes. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { SHARES } from '#shared/wire/shares.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';
import { unionMembers } from '../../support/union-members.ts';

const REQUESTS = requestSchemas(PROTOCOLS);

const root = path.join(import.meta.dirname, '../../..');
const PAGES = ['protocol', 'protocol-modes', 'protocol-http', 'scripting-a-class'];
const lines = PAGES.flatMap((page) => readFileSync(path.join(root, `docs/reference/${page}.md`), 'utf8').split('\n'));

type Row = Readonly<Record<string, string>>;

/** The rows of every table whose first column has this title, by the titles of their columns. */
function rowsOf(title: string): readonly Row[] {
  const cells = (line: string) => line.split('|').map((cell) => cell.trim());
  return lines.flatMap((line, i) => {
    if (!line.startsWith(`| ${title} |`)) return [];
    const end = lines.findIndex((other, j) => j > i && !other.startsWith('|'));
    const titles = cells(line);
    return lines
      .slice(i + 2, end)
      .map((row) => Object.fromEntries(cells(row).map((cell, j) => [titles[j] ?? '', cell] as const)));
  });
}

const quoted = (cell = ''): readonly string[] => [...cell.matchAll(/`([^`]+)`/g)].map(([, text = '']) => text);

const documented = [
  ...rowsOf('Request').map((row) => [quoted(row['Request'])[0], row['Parameters']]),
  ...rowsOf('Path').map((row) => [quoted(row['Path'])[0].slice(1), row['Parameters']]),
];

test('the public requests are those for playing in a room, scripting a class and sharing a replay', () => {
  const inRoom = ['open', 'look', 'join', 'enter', 'arrange', 'act', 'record', 'claim', 'answerClaim'];
  const inClass = ['openClass', 'enterClass', 'teach', 'roster', 'records', 'links', 'gradebook'];
  expect(documented.map(([name]) => name)).toEqual([...inRoom, ...inClass, 'shares', 'shared']);
});

test.each(documented)(
  '%s is documented with all its required fields, and with "?" after an optional one',
  (name, cell) => {
    const fields = Object.entries({ ...REQUESTS, ...SHARES }[name].entries).map(([field, { type }]) =>
      type === 'exact_optional' ? `${field}?` : field,
    );
    const named = [...cell.replaceAll(/\(.*?\)/g, '').matchAll(/`(\w+)`(\??)/g)].map(([, field, mark]) => field + mark);
    expect(fields).toEqual(expect.arrayContaining(named));
    expect(named).toEqual(expect.arrayContaining(fields.filter((field) => !field.endsWith('?'))));
  },
);

test('every room command and class command in the tables is valid', () => {
  const commands = rowsOf('Command')
    .filter((row) => 'Effect' in row)
    .flatMap((row) => quoted(row['Command']))
    .filter((command) => !command.includes('…'));
  const isValid = (text) =>
    [REQUESTS.arrange, REQUESTS.teach].some((schema) => v.is(schema, { id: 'command-1', command: JSON.parse(text) }));
  expect(commands.length).toBeGreaterThan(10);
  expect(commands.filter((command) => !isValid(command))).toEqual([]);
});

test('the example of a room’s settings is valid', () => {
  const [settings] = /(?<=```json\n)[^`]+/.exec(lines.join('\n'));
  expect(v.safeParse(REQUESTS.open, { name: 'Ada', settings: JSON.parse(settings) }).issues).toBeUndefined();
});

test('the examples connect with the current WIRE_VERSION', () => {
  const versions = lines.join('\n').match(/(?<=auth: \{ version: )\d+/g);
  expect([...new Set(versions)]).toEqual([String(WIRE_VERSION)]);
});

describe('error codes', () => {
  const codes = rowsOf('Code').flatMap((row) => quoted(row['Code']));

  test('no code is listed twice', () => {
    expect([...new Set(codes)]).toEqual(codes);
  });

  test('every listed code is declared as a refusal', () => {
    expect(codes).toContain('bad-request');
    expect(unionMembers('shared/wire/refusal.ts', 'WireRefusal')).toEqual(expect.arrayContaining(codes));
  });
});
