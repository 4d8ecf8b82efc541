/** The documents name files that exist, and their links lead somewhere. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { SCHEMA_VERSION } from '#server/store/sqlite-file.ts';
import { LOG_VERSION } from '#shared/host/base/log-version.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { deadLinks } from '../support/dead-links.ts';

const root = path.join(import.meta.dirname, '../..');
const FOLDERS = ['client', 'deploy', 'docs', 'examples', 'server', 'shared', 'test', 'tools'];
const files = FOLDERS.flatMap((folder) =>
  readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => `/${folder}/${file}`),
).concat(readdirSync(root).map((file) => `/${file}`));
const markdown = files.filter((file) => file.endsWith('.md'));
const documents = markdown.filter((file) => file.startsWith('/docs/') || path.dirname(file) === '/');
/** `folder/file.ts`, `file.ts` or `folder/`. A name that begins with a capital may be a placeholder. */
const NAMED = /`((?:[\w-]+\/)*[a-z][\w.-]*\.(?:ts|mjs|svelte)|(?:client|server|shared|test|tools)\/[\w/-]*(?:\.md)?)`/g;

test.each(documents)('every source file and folder that %s names exists', (document) => {
  const names = [...readFileSync(path.join(root, document), 'utf8').matchAll(NAMED)].map(([, name = '']) => name);
  const missing = names.filter((name) => !files.some((file) => `${file}/`.endsWith(`/${name.replace(/\/$/, '')}/`)));
  expect(missing).toEqual([]);
});

test.each(markdown)('%s has no dead links', (document) => {
  expect(deadLinks(root, document)).toEqual([]);
});

test('docs/README.md links to every page of the manual', () => {
  const index = readFileSync(path.join(root, 'docs/README.md'), 'utf8');
  const pages = documents.flatMap((file) => /^\/docs\/((?!adr)\w+\/.*)/.exec(file)?.[1] ?? []);
  expect(pages.filter((page) => !index.includes(`](${page})`))).toEqual([]);
});

test('the table of releases ends with the package’s version', () => {
  const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as { version: string };
  const page = readFileSync(path.join(root, 'docs/reference/releases.md'), 'utf8');
  expect(page.match(/(?<=^\| )\d+\.\d+\.\d+/gm)?.at(-1)).toBe(version);
});

test('the changelog has every release, with the newest first', () => {
  const releases = readFileSync(path.join(root, 'docs/reference/releases.md'), 'utf8').match(
    /(?<=^\| )\d+\.\d+\.\d+/gm,
  );
  expect(readFileSync(path.join(root, 'CHANGELOG.md'), 'utf8').match(/(?<=^## )\S+/gm)).toEqual(releases.toReversed());
});

test('the last row of the releases table has the current format versions, and a new log version bumps the SQLite schema', () => {
  const [before, now] = readFileSync(path.join(root, 'docs/reference/releases.md'), 'utf8')
    .match(/^\| \d+\.\d+\.\d+ .*/gm)
    .slice(-2)
    .map((row) => row.split('|').map((cell) => Number(/\d+ $/.exec(cell))))
    .map((cells) => ({ sqlite: cells[3], log: cells[5], wire: cells[6] }));
  expect(now).toEqual({ sqlite: SCHEMA_VERSION, log: LOG_VERSION, wire: WIRE_VERSION });
  expect(now.log === before.log || now.sqlite > before.sqlite).toBe(true);
});

test('docs/reference/configuration.md has every limit with its default', () => {
  const page = readFileSync(path.join(root, 'docs/reference/configuration.md'), 'utf8');
  const units: Readonly<Record<string, number>> = { KiB: 1024, MiB: 1024 * 1024, MB: 1_000_000 };
  const said = [...page.matchAll(/^\| (`[a-z][^|]*) \| ([^|]*) \|/gm)].flatMap(([, keys = '', defaults = '']) => {
    const values = defaults.split(', ').map((text) => {
      if (text === 'None') return Infinity;
      const [digits = '', unit = ''] = text.split(' ');
      return Number(digits.replaceAll(',', '')) * (units[unit] ?? 1);
    });
    return keys.split(', ').map((key, i) => [key.slice(1, -1), values[i]]);
  });
  // The disk budget has a section instead of a row.
  expect({ ...Object.fromEntries(said), diskBytes: 0 }).toEqual(LIMITS);
});
