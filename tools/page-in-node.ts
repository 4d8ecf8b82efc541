/** Parts of the page drawn without a browser: what tools/first-screen.ts and tools/moving-picture.ts need. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { ROOT } from './command.ts';

/** What modules of the page ask a browser for as they are loaded. */
const browser = (server: 'some' | 'none') => ({
  addEventListener: () => undefined,
  document: { documentElement: { dataset: { base: '.', server } } },
  // One who leads a class: others do not see the way back to it (styles/base.css).
  localStorage: { getItem: (key: string) => (key.endsWith('desks') ? 'AAAAAA' : null) },
  location: { pathname: '/', search: '', hash: '' },
  matchMedia: () => ({ matches: false, addEventListener: () => undefined }),
  navigator: { languages: [] },
});

export function standInForBrowser(server: 'some' | 'none'): void {
  for (const [name, value] of Object.entries(browser(server)))
    Object.defineProperty(globalThis, name, { value, configurable: true });
}

/** Gives the address of the module. Its styles lie beside it, in `page.css`. */
export async function buildForNode(entry: string, folder: string): Promise<string> {
  await build({
    configFile: path.join(ROOT, 'vite.config.ts'),
    mode: 'production',
    logLevel: 'warn',
    // Its libraries come along: the folder has none.
    ssr: { noExternal: true },
    build: {
      ...{ ssr: entry, outDir: folder, copyPublicDir: false, ssrEmitAssets: true },
      // One file: what is loaded anew is new as a whole.
      rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'page.js', assetFileNames: 'page[extname]' } },
    },
  });
  return pathToFileURL(path.join(folder, 'page.js')).href;
}

/** Those that the page shows, and those in them. */
export function symbolsOf(all: string, page: string): string {
  const symbols = [...all.matchAll(/<symbol id="([^"]+)".*?<\/symbol>/gs)];
  const names = new Set<string>();
  const find = (html: string): void => {
    for (const [, name = ''] of html.matchAll(/href="#([^"]+)"/g)) {
      if (names.has(name)) continue;
      names.add(name);
      find(symbols.find(([, own]) => own === name)?.[0] ?? '');
    }
  };
  find(page);
  return symbols.flatMap(([symbol, name = '']) => (names.has(name) ? [symbol] : [])).join('');
}
