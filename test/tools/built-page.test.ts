/** How the built page is divided into files. `bench -- page` measures what that means for a visitor. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { buildIfStale } from '../../tools/build.ts';

const ASSETS = path.join(import.meta.dirname, '../../dist/client/assets');
const STATIC_IMPORT = /(?:\bfrom|\bimport)\s*["'`]\.\/([\w.-]+\.js)["'`]/g;

const texts = new Map<string, string>();

beforeAll(async () => {
  await buildIfStale();
  for (const name of readdirSync(ASSETS)) texts.set(name, readFileSync(path.join(ASSETS, name), 'utf8'));
});

/** A file and all its static imports, at any depth. */
function withImports(file: string): readonly string[] {
  const found = new Set([file]);
  for (const name of found) {
    for (const [, other = ''] of (texts.get(name) ?? '').matchAll(STATIC_IMPORT)) found.add(other);
  }
  return [...found];
}

const stem = (file: string): string => file.replace(/-[\w-]{8}\.\w+$/, '');

test('each language has one catalogue, and no script contains its messages', () => {
  const holders = [...texts].filter(([, text]) => text.includes('"page_title"')).map(([name]) => name);
  expect(holders).toEqual([expect.stringMatching(/^en-.*\.json$/), expect.stringMatching(/^zh-.*\.json$/)]);
});

test('the first script begins with the hint that lets Chromium compile it while it downloads', () => {
  const [, text] = [...texts].find(([name]) => stem(name) === 'index') ?? [];
  expect(text?.split('\n')[0]).toBe('//# allFunctionsCalledOnLoad');
});

test.each([
  ['HomePage', ['paxos-table', 'RoomPage']],
  ['LessonPage', ['RoomPage', 'paxos-index']],
  ['RoomPage', ['ClassPage', 'paxos-index']],
  ['StudentPages', ['paxos-index', 'DashboardPage']],
])('%s does not wait for %s', (page, later) => {
  const scripts = [...texts.keys()].filter((name) => name.endsWith('.js'));
  expect(scripts.map(stem)).toEqual(expect.arrayContaining([page, ...later]));
  const needed = scripts.filter((name) => stem(name) === page).flatMap(withImports);
  expect(needed.map(stem).filter((name) => later.includes(name))).toEqual([]);
});
