/** How the built page is divided into files. `bench -- page` measures what that means for a visitor. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { readMessages } from '../../tools/message-catalogue.ts';
import { buildIfStale } from '../../tools/build.ts';

const en = readMessages('en');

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

const scripts = () => [...texts.keys()].filter((name) => name.endsWith('.js'));
const neededBy = (...names) => [
  ...new Set(
    scripts()
      .filter((name) => names.includes(stem(name)))
      .flatMap(withImports),
  ),
];
const messagesOf = (script, language = 'en') =>
  Object.keys(JSON.parse(texts.get(script.replace(/js$/, `${language}.json`)) ?? '{}'));

test('every message that a built script names comes with that script, in both languages', () => {
  for (const script of scripts()) {
    const named = [...texts.get(script).matchAll(/\.([a-z]+_\w+)/g)].map(([, key]) => key).filter((key) => key in en);
    const own = new Set(messagesOf(script));
    expect(
      named.filter((key) => !own.has(key)),
      script,
    ).toEqual([]);
    expect(messagesOf(script, 'zh'), script).toEqual([...own]);
  }
});

test('every UI message is shipped with at least one built script', () => {
  const shipped = new Set(scripts().flatMap((script) => messagesOf(script)));
  expect(Object.keys(en).filter((key) => !shipped.has(key))).toEqual([]);
});

test('every import() waits for the messages of all that it loads', () => {
  for (const script of scripts()) {
    const text = texts.get(script);
    const loaded = withImports(script);
    const later = [...text.matchAll(/import\(["`]\.\/([\w.-]+\.js)/g)].flatMap(([, file]) => withImports(file));
    const awaited = [...new Set(later)].filter((file) => !loaded.includes(file) && messagesOf(file).length > 0);
    expect(
      awaited.filter((file) => !text.includes(file.replace(/js$/, 'messages'))),
      script,
    ).toEqual([]);
  }
});

test('the home page and the course’s opening need less than a fifth of the UI messages', () => {
  const needed = neededBy('start').flatMap((script) => messagesOf(script));
  expect(needed).toContain('course_start');
  expect(needed.length).toBeLessThan(Object.keys(en).length / 5);
});

test('the home page and the course’s opening load without the board and the explanations of rules and moves', () => {
  const needed = neededBy('start');
  expect(needed.filter((script) => texts.get(script).includes('data-seat'))).toEqual([]);
  const keys = needed.flatMap((script) => messagesOf(script));
  expect(keys.filter((key) => /^(rule_.*_(done|right|why)$|remark_|lesson_fault_)/.test(key))).toEqual([]);
});

test('the replay analyser’s bundle does not load the code of a live Paxos game', () => {
  expect(neededBy('analyser').filter((name) => /^paxos-(index|live)-/.test(name))).toEqual([]);
});

test('only Raft’s own files have its code and messages, apart from titles', () => {
  const isRaft = (name) => name.startsWith('raft-');
  const others = scripts().filter((name) => !isRaft(name));
  expect(
    scripts()
      .filter(isRaft)
      .flatMap((script) => messagesOf(script)),
  ).toContainEqual(expect.stringMatching(/^raft_/));
  expect(scripts().filter((name) => /^raft-(\w+Pages?|paxos)-/.test(name))).toEqual([]);
  expect(others.filter((name) => withImports(name).some(isRaft))).toEqual([]);
  expect(others.flatMap((script) => messagesOf(script)).filter((key) => /^raft_(?!.*title$)/.test(key))).toEqual([]);
});

test('Latin text needs two fonts of about 50 kB together, which come with their licences', () => {
  const fonts = [...texts.keys()].filter((name) => /-latin-(?!ext).*\.woff2$/.test(name));
  expect(fonts).toHaveLength(2);
  expect(fonts.reduce((sum, name) => sum + statSync(path.join(ASSETS, name)).size, 0)).toBeLessThan(52_000);
  const notices = readFileSync(path.join(ASSETS, '../licenses.txt'), 'utf8');
  for (const face of ['source-sans-3', 'source-serif-4'])
    expect(notices).toMatch(new RegExp(`/${face} [\\d.]+ \\(OFL-1.1\\)\\n[^]{0,200}SIL Open Font License`));
});

test('the first script begins with the hint that lets Chromium compile it while it downloads', () => {
  const [, text] = [...texts].find(([name]) => stem(name) === 'index' && name.endsWith('.js')) ?? [];
  expect(text?.split('\n')[0]).toBe('//# allFunctionsCalledOnLoad');
});

test.each([
  ['start', ['game', 'paxos-live', 'InRoom']],
  ['PuzzlePage', ['start', 'paxos-live', 'InRoom', 'StudentPages']],
  ['paxos-puzzles', ['start', 'paxos-live', 'InRoom', 'StudentPages', 'paxos-viewer', 'paxos-index']],
  ['ReplayPage', ['start', 'paxos-live', 'paxos-index']],
  ['paxos-viewer', ['start', 'paxos-live', 'paxos-index']],
  ['viewer', ['start', 'live', 'paxos-live', 'paxos-index']],
  ['live', ['InClass', 'PuzzlePage', 'paxos-viewer', 'paxos-index']],
  ['join', ['start', 'game', 'paxos-live', 'InRoom', 'InClass']],
  ['LessonPage', ['join', 'InRoom', 'paxos-index']],
  ['InRoom', ['InClass', 'paxos-index']],
  ['StudentPages', ['paxos-index', 'DashboardPage']],
])('the bundle %s loads without the bundles %s', (page, later) => {
  expect(scripts().map(stem)).toEqual(expect.arrayContaining([page, ...later]));
  expect(
    neededBy(page)
      .map(stem)
      .filter((name) => later.includes(name)),
  ).toEqual([]);
});
