import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { chunkFileNames, codeSplitting, compileHints, woff2Only } from './tools/chunks.ts';
import { licenses } from './tools/licenses.ts';
import { messageChunks } from './tools/message-chunks.ts';

const notices = licenses();
/** Rooms need our server, so run `npm start` beside `npm run dev`. */
const target = `http://127.0.0.1:${process.env['SERVER_PORT'] || 3000}`;

export default defineConfig({
  root: 'client',
  // The server may stand under a path: the page's files find each other wherever they are.
  base: './',
  plugins: [svelte(), messageChunks(), compileHints(), woff2Only(), notices.page],
  build: {
    outDir: '../dist/client',
    emptyOutDir: true,
    // The oldest supported browsers. client/platform/browser/older-browsers.ts has their polyfills.
    target: ['chrome109', 'edge109', 'firefox115', 'safari15.4'],
    // A data: address would need a hole in the content security policy.
    assetsInlineLimit: 0,
    // In kB. The largest file is the dashboard's, which students never load.
    chunkSizeWarningLimit: 600,
    // For tools/first-screen.ts.
    manifest: true,
    modulePreload: { polyfill: false },
    rolldownOptions: {
      checks: { pluginTimings: false, ineffectiveDynamicImport: false },
      // Svelte doesn't declare this, so its unused classes would be in the first script.
      treeshake: { moduleSideEffects: [{ test: /svelte\/src\/reactivity\//, sideEffects: false }] },
      output: { codeSplitting: codeSplitting(), chunkFileNames },
    },
  },
  worker: {
    format: 'es',
    plugins: () => [notices.worker],
    rolldownOptions: {
      checks: { ineffectiveDynamicImport: false },
      // A worker can't preload, so everything that it starts with is in its first file.
      output: { codeSplitting: { groups: [{ name: 'worker', tags: ['$initial'] }] } },
    },
  },
  server: {
    port: Number(process.env['PORT'] || 5173),
    // The examples are served from the repository's own folder.
    fs: { allow: ['..'] },
    // The proxy passes on the page's origin, because the server requires it.
    proxy: {
      '/socket.io': { target, ws: true },
      '/forks': { target },
      '/keyring': { target },
      '/pictures': { target },
      '/shared': { target },
    },
  },
});
