/** Renders parts of the page without a browser, for tools/first-screen.ts. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'vite';
import { ROOT } from './command.ts';

/** Stubs for the browser globals that the page's modules use while they load. */
const browser = (server: 'some' | 'none') => ({
  addEventListener: () => undefined,
  document: { documentElement: { dataset: { base: '.', server } } },
  // Pretend that the user has a campaign to go back to. For other users, styles/base.css hides the link.
  localStorage: {
    getItem: (key: string) =>
      key.endsWith('recent') ? `room/0AAAAAA/${Date.now()}` : key.endsWith('room/0AAAAAA') ? 'token' : null,
  },
  location: { pathname: '/', search: '', hash: '' },
  matchMedia: () => ({ matches: false, addEventListener: () => undefined }),
  navigator: { languages: [] },
});

export function standInForBrowser(server: 'some' | 'none'): void {
  for (const [name, value] of Object.entries(browser(server)))
    Object.defineProperty(globalThis, name, { value, configurable: true });
}

/** Builds the module and returns its URL. */
export async function buildForNode(entry: string, folder: string): Promise<string> {
  await build({
    configFile: path.join(ROOT, 'vite.config.ts'),
    mode: 'production',
    logLevel: 'warn',
    // Bundle the libraries, because the output folder has none.
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      outDir: folder,
      copyPublicDir: false,
      ssrEmitAssets: true,
      // Emit one file, so that importing it again reloads all of its modules.
      rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'page.js', assetFileNames: 'page[extname]' } },
    },
  });
  return pathToFileURL(path.join(folder, 'page.js')).href;
}

/** The SVG symbols that the page uses, including nested ones. */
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
