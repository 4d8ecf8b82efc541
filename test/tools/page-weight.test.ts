/** What a page weighs on the line, read from the built files: a newcomer on a slow phone waits for all of it. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { buildIfStale } from '../../tools/build.ts';

/** Bytes of scripts and sentences, compressed: of the first page, and of each further part. */
const MOST = 60_000;

const ASSETS = path.join(import.meta.dirname, '../../dist/client/assets');
const STATIC = /(?:\bfrom|\bimport)\s*["'`]\.\/([\w.-]+\.js)["'`]/g;
const LATER = /\bimport\(\s*["'`]\.\/([\w.-]+\.js)["'`]\s*\)/g;

const texts = new Map<string, string>();
const weights = new Map<string, number>();

beforeAll(async () => {
  await buildIfStale();
  for (const name of readdirSync(ASSETS)) {
    if (!/\.js(on)?$/.test(name)) continue;
    const content = readFileSync(path.join(ASSETS, name));
    texts.set(name, content.toString());
    weights.set(name, gzipSync(content).length);
  }
});

const namesIn = (file: string, pattern: RegExp): readonly string[] =>
  [...(texts.get(file) ?? '').matchAll(pattern)].map(([, name = '']) => name);

/** A file and all that it cannot do without. */
function whole(file: string, found = new Set<string>()): ReadonlySet<string> {
  if (found.has(file)) return found;
  found.add(file);
  for (const other of namesIn(file, STATIC)) whole(other, found);
  return found;
}

const stem = (file: string): string => file.replace(/-[\w-]{8}\.\w+$/, '');

/** The first page, and what a game needs: the first page fetches that while nothing else is to do (client/pages/ahead.ts). */
const SOON = ['HomePage', 'rules', 'lessons', 'room', 'table'];
/** Whose sentences a file has, where that is not its own name. */
const SAYS: Readonly<Record<string, readonly string[]>> = {
  HomePage: ['main', 'HomePage'],
  room: ['RoomPage', 'RoomPages'],
  table: ['PlayerTable'],
};

/** The longer of the two languages. */
function sentencesOf(chunk: string): readonly string[] {
  return (SAYS[chunk] ?? [chunk]).flatMap((part) => {
    const all = [...texts.keys()].filter((name) => [`${part}-en`, `${part}-zh`].includes(stem(name)));
    return all.sort((a, b) => (weights.get(b) ?? 0) - (weights.get(a) ?? 0)).slice(0, 1);
  });
}

/** Null where it is light enough; else what it is made of, the biggest first. */
function tooMuch(part: string, files: readonly string[]): string | null {
  const heavy = [...files].sort((a, b) => (weights.get(b) ?? 0) - (weights.get(a) ?? 0));
  const sum = heavy.reduce((all, file) => all + (weights.get(file) ?? 0), 0);
  const most = heavy.slice(0, 6).map((file) => `${stem(file)} ${weights.get(file)}`);
  return sum <= MOST ? null : `${part}: ${sum} bytes: ${most.join(', ')}`;
}

/** By part: what is there before it. Several files may ask for it, and then only what they share is. */
const before = new Map<string, ReadonlySet<string>>();

function come(part: string, there: ReadonlySet<string>): void {
  const known = before.get(part);
  const now = known === undefined ? there : new Set([...known].filter((file) => there.has(file)));
  if (now.size === known?.size) return;
  before.set(part, now);
  const all = whole(part);
  for (const later of [...all].flatMap((file) => namesIn(file, LATER))) come(later, new Set([...now, ...all]));
}

test('the first page, and each part that comes later, is light', () => {
  let there: ReadonlySet<string> = new Set();
  for (const name of SOON) {
    const file = [...texts.keys()].find((one) => stem(one) === name) ?? '';
    before.set(file, there);
    there = new Set([...there, ...whole(file)]);
  }
  for (const later of [...there].flatMap((file) => namesIn(file, LATER))) come(later, there);
  const trouble = [...before].map(([part, known]) =>
    tooMuch(stem(part), [...[...whole(part)].filter((file) => !known.has(file)), ...sentencesOf(stem(part))]),
  );
  expect(before.size).toBeGreaterThan(20);
  expect(trouble.filter((one) => one !== null)).toEqual([]);
});

test('the first script begins with the line that lets Chromium compile it on its way', () => {
  const [, text] = [...texts].find(([name]) => stem(name) === 'index') ?? [];
  expect(text?.split('\n')[0]).toBe('//# allFunctionsCalledOnLoad');
});

test('each page is fetched by itself: no script needs the home page', () => {
  const scripts = [...texts.keys()].filter((name) => name.endsWith('.js'));
  const withHome = scripts.filter((name) => [...whole(name)].some((other) => stem(other) === 'HomePage'));
  expect(withHome.map(stem)).toEqual(['HomePage']);
});
