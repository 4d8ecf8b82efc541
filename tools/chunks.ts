/** How the page's files are named and compiled. The bundler makes one for each page and protocol, and for what they share. */
import type { Plugin, Rolldown } from 'vite';

/** A protocol's bundles are named after it: `paxos-table` and `paxos-index`. */
export function chunkFileNames({ facadeModuleId }: Rolldown.PreRenderedChunk): string {
  const bundle = /client\/([\w-]+)\/(table|index)\.ts$/.exec(facadeModuleId ?? '');
  return `assets/${bundle === null ? '[name]' : `${bundle[1]}-${bundle[2]}`}-[hash].js`;
}

/** Much of each of these files runs as soon as it has loaded. */
const RUNS_AT_ONCE = ['index', 'HomePage', 'RoomPage', 'table', 'ReplayPage'];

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
