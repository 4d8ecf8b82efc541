/** The wire protocol's pages keep up with the code: whoever writes a program by them finds every request, field and refusal. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { BaseSchema, BaseIssue } from 'valibot';
import { describe, expect, test } from 'vitest';
import { SHARES } from '#shared/wire/shares.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';

const REQUESTS = requestSchemas(PROTOCOLS);

const root = path.join(import.meta.dirname, '../../..');
const PAGES = [
  'protocol',
  'protocol-modes',
  'protocol-classes',
  'protocol-people',
  'protocol-meetings',
  'protocol-homework',
  'protocol-http',
];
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

type Entries = Readonly<Record<string, BaseSchema<unknown, unknown, BaseIssue<unknown>>>>;
const requests = Object.entries(REQUESTS).map(([name, { entries }]) => [name, entries as Entries] as const);
const documented = new Map(rowsOf('Request').map((row) => [quoted(row['Request'])[0], row['Parameters']]));

test('the protocol reference lists exactly the requests that are served', () => {
  expect([...documented.keys()].sort()).toEqual(requests.map(([name]) => name).sort());
});

test.each(requests)('%s: the reference names every field, with "?" if it is optional', (name, entries) => {
  const cell = documented.get(name) ?? '';
  for (const [field, { type }] of Object.entries(entries)) {
    const [mark] = cell.split(`\`${field}\``).slice(1);
    expect(mark, field).toBeDefined();
    expect(mark?.startsWith('?'), field).toBe(type === 'exact_optional');
  }
});

test('the reference’s examples connect with the current WIRE_VERSION', () => {
  const versions = lines.join('\n').match(/(?<=auth: \{ version: )\d+/g);
  expect([...new Set(versions)]).toEqual([String(WIRE_VERSION)]);
});

test('the reference lists the HTTP requests for share links', () => {
  const paths = rowsOf('Path')
    .flatMap((row) => quoted(row['Path']))
    .filter((path) => path.startsWith('/share'));
  expect(paths).toEqual(Object.keys(SHARES).map((name) => `/${name}`));
});

describe('refusals', () => {
  const codes = rowsOf('Code').flatMap((row) => quoted(row['Code']));

  test('no code is listed twice', () => {
    expect([...new Set(codes)]).toEqual(codes);
  });

  test('every code that the client has a message for is listed, except "offline"', () => {
    const messages = JSON.parse(
      readFileSync(path.join(root, 'shared/messages/ui/words/errors/en.json'), 'utf8'),
    ) as object;
    const known = Object.keys(messages).flatMap((key) => /^refusal_(.*)$/.exec(key)?.[1]?.replaceAll('_', '-') ?? []);
    expect(known.length).toBeGreaterThan(50);
    expect(known.filter((code) => !codes.includes(code))).toEqual(['offline']);
  });
});
