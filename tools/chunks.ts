/** Which modules of the page share a file. Each file is a request, and requests are slow on a phone. */
import type { Plugin, Rolldown } from 'vite';

/**
 * The bundles in the order in which a new visitor needs them. Each holds one page or protocol, with everything that it
 * imports and that no earlier bundle has. The bundler splits the remaining pages by itself.
 */
const FIRST_VISIT = {
  HomePage: 'pages/HomePage.svelte',
  Opening: 'course/Opening.svelte',
  'paxos-table': 'paxos/table.ts',
  LessonPage: 'pages/LessonPage.svelte',
  RoomPage: 'pages/RoomPage.svelte',
  ClassPage: 'pages/ClassPage.svelte',
  StudentPages: 'pages/StudentPages.svelte',
  'paxos-index': 'paxos/index.ts',
  ReplayPage: 'pages/ReplayPage.svelte',
};

export const BUNDLES: Rolldown.CodeSplittingGroup[] = [
  { name: 'first', tags: ['$initial'] },
  ...Object.entries(FIRST_VISIT).map(([name, file]) => ({
    name,
    test: (id: string) => id.endsWith(`/client/${file}`),
  })),
];

/** Much of each of these files runs as soon as it has loaded. */
const RUNS_AT_ONCE = ['index', 'HomePage', 'paxos-table', 'RoomPage', 'ReplayPage'];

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
