import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { dictionaries } from './tools/dictionaries.ts';
import { compileMessages } from './tools/messages.ts';

/**
 * Each file is a request, and costs a slow phone more than its length. So the first page is one. What a game needs is two: the
 * first page fetches them while nothing else is to do. Each has all that its modules import. The rest is what many parts share.
 */
const GROUPS = [
  { name: 'first', tags: ['$initial' as const] },
  { name: 'room', test: /\/client\/pages\/Room(Page|Pages)\.svelte$/ },
  { name: 'table', test: /\/client\/table\/PlayerTable\.svelte$/ },
  {
    name: 'common',
    minShareCount: 7,
    test: (id: string) => !/\/shared\/(diagram|replay)\/|\/client\/library\//.test(id),
  },
];

export default defineConfig({
  root: 'client',
  // The server may stand under a path: the page's files find each other wherever they are.
  base: './',
  plugins: [svelte(), { name: 'messages', buildStart: compileMessages }, dictionaries()],
  build: {
    outDir: '../dist/client',
    emptyOutDir: true,
    // What these lack besides is in client/browser/older-browsers.ts.
    target: ['chrome109', 'edge109', 'firefox115', 'safari15.4'],
    // A data: address would need a hole in the content security policy.
    assetsInlineLimit: 0,
    // All styles are 25 kB. In 80 files they cost more time, and a part could come without its own.
    cssCodeSplit: false,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      checks: { pluginTimings: false, ineffectiveDynamicImport: false },
      output: { codeSplitting: { groups: GROUPS } },
    },
  },
  worker: { format: 'es' },
  // The examples are served from the repository's own folder.
  server: { fs: { allow: ['..'] } },
});
