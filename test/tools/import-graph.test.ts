/** The shape of the import graph. Types, `import()` and components count as imports. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const ROOT = path.join(import.meta.dirname, '../..');

type Sources = ReadonlyMap<string, string>;
type Graph = ReadonlyMap<string, ReadonlySet<string>>;

function sourcesIn(...trees: readonly string[]): Sources {
  const files = trees.flatMap((tree) =>
    readdirSync(path.join(ROOT, tree), { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(ts|svelte)$/.test(file))
      .map((file) => path.join(tree, file)),
  );
  return new Map(files.map((file) => [file, readFileSync(path.join(ROOT, file), 'utf8')]));
}

function importsOf(file: string, text: string, sources: Sources): readonly string[] {
  return [...text.matchAll(/\b(?:from|import)\s*\(?\s*'(\.[^'?]+)/g)]
    .map(([, from = '']) => path.join(path.dirname(file), from))
    .filter((target) => sources.has(target));
}

function filesOf(sources: Sources): Graph {
  return new Map([...sources].map(([file, text]) => [file, new Set(importsOf(file, text, sources))]));
}

/** The folders of the same sources that each folder imports. */
function foldersOf(sources: Sources): Graph {
  const graph = new Map<string, Set<string>>();
  for (const [file, text] of sources) {
    const folder = path.dirname(file);
    const imported = graph.get(folder) ?? new Set();
    graph.set(folder, imported);
    for (const target of importsOf(file, text, sources)) {
      if (path.dirname(target) !== folder) imported.add(path.dirname(target));
    }
  }
  return graph;
}

/** Every import that leads back to where it began. */
function circlesIn(graph: Graph): readonly string[] {
  const reached = new Map(
    [...graph].map(([from, imported]) => {
      const found = new Set(imported);
      for (const one of found) for (const next of graph.get(one) ?? []) found.add(next);
      return [from, found];
    }),
  );
  return [...graph].flatMap(([from, imported]) =>
    [...imported].filter((to) => reached.get(to)?.has(from)).map((to) => `${from} -> ${to}`),
  );
}

const FILES = filesOf(sourcesIn('client', 'server', 'shared'));

test('no files import each other in a circle', () => {
  expect(FILES.size).toBeGreaterThan(1000);
  expect(circlesIn(FILES)).toEqual([]);
});

test.each([
  ['client/protocols/registry.ts', ['client/main.ts', 'client/pages/first-screen.ts', 'client/pages/pages.ts']],
  [
    'shared/protocols/registry.ts',
    ['server/commands/judge.ts', 'server/commands/site.ts', 'server/judge/judge-thread.ts', 'server/main.ts'],
  ],
])('only entry points import %s', (registry, entryPoints) => {
  const importers = [...FILES].filter(([, imported]) => imported.has(path.normalize(registry))).map(([file]) => file);
  expect(importers.sort()).toEqual(entryPoints.map((file) => path.normalize(file)));
});

/** The seam and each protocol's bundles gather from many folders, and the past plugs into those that it builds on. */
const ACROSS_FOLDERS =
  /^client[/\\]((protocol|registry|(paxos([/\\]march)?|two-phase-commit)[/\\](index|table|viewer))\.ts|compat\b)/;

test.each(['client', 'server'])('no circle between the folders of %s/', (tree) => {
  const graph = foldersOf(new Map([...sourcesIn(tree)].filter(([file]) => !ACROSS_FOLDERS.test(file))));
  expect(graph.size).toBeGreaterThan(5);
  expect(circlesIn(graph)).toEqual([]);
});

test('a circle is found, whatever kind of import closes it', () => {
  const closedBy = (text: string) =>
    circlesIn(
      foldersOf(
        new Map([
          ['a/One.svelte', "<script>\n  import { two } from '../b/two.ts';\n</script>"],
          ['b/two.ts', "import { three } from '../c/three.ts';"],
          ['c/three.ts', text],
        ]),
      ),
    );
  const circle = ['a -> b', 'b -> c', 'c -> a'];
  expect(closedBy("import type { Props } from '../a/One.svelte';")).toEqual(circle);
  expect(closedBy("const one = () => import('../a/One.svelte');")).toEqual(circle);
  expect(closedBy("import '../a/One.svelte';")).toEqual(circle);
  expect(closedBy("import { b } from '../b/two.ts';")).toEqual(['b -> c', 'c -> b']);
  expect(closedBy("import { other } from './other.ts';")).toEqual([]);
});
