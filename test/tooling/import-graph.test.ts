/** No circle of imports between folders, nor between the files of the core's folders: types, `import()` and components included. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';

const ROOT = path.join(import.meta.dirname, '..', '..');
const TREES = ['client', 'server'];

type Sources = ReadonlyMap<string, string>;
type Graph = ReadonlyMap<string, ReadonlySet<string>>;

function sourcesIn(tree: string): Sources {
  const files = readdirSync(path.join(ROOT, tree), { recursive: true, encoding: 'utf8' })
    // The registry and its entries load protocols on demand for the folders that those protocols build on.
    .filter((file) => /\.(ts|svelte)$/.test(file) && !/^(protocols?|registry|[\w-]+[/\\]parts)\.ts$/.test(file))
    .map((file) => path.join(tree, file));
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
  const reached = (from: string, seen = new Set<string>()): ReadonlySet<string> => {
    for (const next of graph.get(from) ?? []) if (!seen.has(next)) reached(next, seen.add(next));
    return seen;
  };
  return [...graph].flatMap(([from, imported]) =>
    [...imported].filter((to) => reached(to).has(from)).map((to) => `${from} -> ${to}`),
  );
}

test.each(TREES)('no circle between the folders of %s/', (tree) => {
  const graph = foldersOf(sourcesIn(tree));
  expect(graph.size).toBeGreaterThan(5);
  expect(circlesIn(graph)).toEqual([]);
});

test.each(['shared/game', 'shared/host/room', 'shared/host/class', 'server/socket'])(
  'no circle between the files of %s/',
  (folder) => {
    const graph = filesOf(sourcesIn(folder));
    expect([...graph.values()].filter(({ size }) => size > 0).length).toBeGreaterThan(5);
    expect(circlesIn(graph)).toEqual([]);
  },
);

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
