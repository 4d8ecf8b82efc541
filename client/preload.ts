/**
 * The build passes every `import()` through here, so no code runs before its styles and messages have arrived. This
 * replaces Vite's own helper, which knows no messages and never retries a stylesheet.
 */
import { onceEach } from './platform/browser/once-each.ts';
import { loadMessages } from './platform/i18n/catalogues.ts';

function addLink(rel: string, href: string): HTMLLinkElement {
  return document.head.appendChild(Object.assign(document.createElement('link'), { rel, href, crossOrigin: '' }));
}

/** Stylesheets that failed. A retry takes the same place, which keeps the order of the rules. */
const failed = new Map<string, HTMLLinkElement>();

const loadStyles = onceEach(
  (url) =>
    new Promise((resolve, reject) => {
      if (!failed.has(url) && [...document.styleSheets].some(({ href }) => href === url)) return resolve();
      const link = addLink('stylesheet', url);
      failed.get(url)?.replaceWith(link);
      link.addEventListener('load', () => resolve());
      link.addEventListener('error', () => {
        failed.set(url, link);
        reject(new Error(`Cannot load ${url}`));
      });
    }),
);

/** Only a hint. The import itself waits for the script, and reports a failure. */
const hintScript = onceEach((url) => Promise.resolve(void addLink('modulepreload', url)));

function load(url: string): Promise<void> {
  if (url.endsWith('.messages')) return loadMessages(url.replace(/messages$/, ''));
  return url.endsWith('.css') ? loadStyles(url) : hintScript(url);
}

async function preload<Module>(run: () => Promise<Module>, files: readonly string[] = []): Promise<Module> {
  await Promise.all(files.map((file) => load(new URL(file, import.meta.url).href)));
  return run();
}

export { preload as __vitePreload };
