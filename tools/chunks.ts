/** Which modules of the page share a file. Each file is a request, and requests are slow on a phone. */
import path from 'node:path';
import { normalizePath, type Plugin, type Rolldown } from 'vite';
import { ROOT } from './command.ts';

/**
 * The bundles in the order in which a new visitor needs them. Each holds its files, with everything that they import and
 * that no earlier bundle has. The bundler splits the remaining pages by itself.
 */
const FIRST_VISIT = {
  first: ['index.html'],
  start: ['pages/HomePage.svelte', 'pages/CoursePage.svelte'],
  LessonsPage: ['pages/LessonsPage.svelte'],
  'paxos-live': ['protocols/paxos/live.ts'],
  LessonPage: ['pages/LessonPage.svelte'],
  join: ['pages/RoomPage.svelte', 'pages/ClassPage.svelte'],
  InRoom: ['pages/InRoom.svelte'],
  InClass: ['pages/InClass.svelte'],
  PuzzlePage: ['pages/PuzzlePage.svelte'],
  StudentPages: ['pages/StudentPages.svelte'],
  'paxos-puzzles': ['protocols/paxos/puzzles.ts'],
  'paxos-index': ['protocols/paxos/index.ts', 'protocols/paxos/viewer.ts'],
  ReplayPage: ['pages/ReplayPage.svelte'],
};

const OF_GAMES = {
  start: 'first',
  join: 'first',
  LessonsPage: 'first',
  'paxos-live': 'game',
  LessonPage: 'game',
  InRoom: 'game',
  InClass: 'game',
};

/** A join form, the march, a replay and a puzzle skip that order. What they need from a bundle moves as first named here. */
const SHORTCUTS: readonly { readonly files: readonly string[]; readonly moves: Readonly<Record<string, string>> }[] = [
  {
    files: FIRST_VISIT.join,
    moves: { start: 'first', LessonsPage: 'first', 'paxos-live': 'first', LessonPage: 'first' },
  },
  {
    files: ['protocols/paxos/march/live.ts'],
    moves: { PuzzlePage: 'game', 'paxos-puzzles': 'game', 'paxos-index': 'game' },
  },
  {
    files: [
      'pages/ReplayPage.svelte',
      'protocols/paxos/viewer.ts',
      'protocols/paxos/march/viewer.ts',
      // A replay loads this to find its questions.
      'protocols/paxos/replay/what-if/analyser.ts',
    ],
    moves: {
      ...OF_GAMES,
      PuzzlePage: 'game',
      StudentPages: 'game',
      'paxos-puzzles': 'game',
      'paxos-index': 'paxos-viewer',
    },
  },
  {
    files: ['pages/PuzzlePage.svelte', 'protocols/paxos/puzzles.ts'],
    moves: { ...OF_GAMES, StudentPages: 'PuzzlePage' },
  },
];

function withImports(files: readonly string[], graph: Rolldown.ChunkingContext): ReadonlySet<string> {
  const ids = new Set(files.map((file) => normalizePath(path.join(ROOT, 'client', file))));
  for (const id of ids) for (const imported of graph.getModuleInfo(id)?.importedIds ?? []) ids.add(imported);
  return ids;
}

function bundleByModule(graph: Rolldown.ChunkingContext): ReadonlyMap<string, string> {
  const shortcuts = SHORTCUTS.map(({ files, moves }) => ({ ids: withImports(files, graph), moves }));
  const bundles = new Map<string, string>();
  for (const [name, files] of Object.entries(FIRST_VISIT)) {
    for (const id of withImports(files, graph)) {
      if (!bundles.has(id))
        bundles.set(id, shortcuts.find(({ ids, moves }) => ids.has(id) && name in moves)?.moves[name] ?? name);
    }
  }
  return bundles;
}

/**
 * Svelte, its dependencies and the compiler's helpers are a third of the first code. In a file of their own, they let a
 * browser compile one part of that code while the other is still downloading.
 */
const OF_SVELTE = /node_modules[\\/](?:svelte|clsx|esm-env)[\\/]|@oxc-project\+runtime/;

export function codeSplitting(): Rolldown.CodeSplittingOptions {
  let bundles: ReadonlyMap<string, string> | undefined;
  return {
    includeDependenciesRecursively: false,
    groups: [{ name: 'svelte', test: OF_SVELTE }, { name: (id, graph) => (bundles ??= bundleByModule(graph)).get(id) }],
  };
}

/** Lists show a protocol by its outline and its cast, so every page has those. */
const OF_RAFT = /\/protocols\/raft\/(?!outline\.ts|cast\.ts)/;

/** A file with any of Raft's code says so in its name, which lets tests check that no other page loads it. */
export const chunkFileNames = ({ moduleIds }: Rolldown.PreRenderedChunk): string =>
  `assets/${moduleIds.some((id) => OF_RAFT.test(id)) ? 'raft-' : ''}[name]-[hash].js`;

/** Much of each of these files runs as soon as it has loaded. */
const RUNS_AT_ONCE = ['svelte', 'index', 'start', 'paxos-live', 'InRoom', 'ReplayPage'];

/** Chromium compiles a file with this first line in another thread, while it comes. That is a third of a page's first work. */
export const compileHints = (): Plugin => ({
  name: 'compile-hints',
  generateBundle: {
    // Vite puts a line of its own before a banner.
    order: 'post',
    handler(_options, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type === 'chunk' && RUNS_AT_ONCE.includes(file.name))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
      }
    },
  },
});

/** KaTeX has each font in three formats. Every supported browser reads the smallest. */
export const woff2Only = (): Plugin => ({
  name: 'woff2-only',
  enforce: 'pre',
  transform: {
    filter: { id: /katex\.min\.css/ },
    handler: (css) => css.replaceAll(/,url\([^)]+\) format\("(?:woff|truetype)"\)/g, ''),
  },
});
