/**
 * Loads scripts, stylesheets and workers. Each is downloaded into the browser's cache first, because the browser's own
 * request can't be aborted when it stalls, and many browsers never retry a module that has failed once.
 */
import { download } from './download.svelte.ts';
import { oncePerUrl } from './once-each.ts';

const newLink = (rel: string): HTMLLinkElement =>
  Object.assign(document.createElement('link'), { rel, crossOrigin: '' });

const linksTo = (url: string): HTMLLinkElement[] =>
  [...document.querySelectorAll('link')].filter(({ href }) => href === url);

/** public/early.js requests the first page's files before any of this code runs, and marks those that fail. */
export const hasFailedEarly = (url: string): boolean => linksTo(url).some(({ dataset }) => 'failed' in dataset);

const isRequested = (url: string): boolean => linksTo(url).length > 0 && !hasFailedEarly(url);

/** Downloads a file into the browser's cache. It does nothing in development. */
const cache = async (url: string): Promise<unknown> => import.meta.env.PROD && download(url);

/** Readies a module for `import()`, without running it. */
export const loadScript = oncePerUrl(async (url) => {
  if (isRequested(url)) return;
  await cache(url);
  document.head.append(Object.assign(newLink('modulepreload'), { href: url }));
});

/** If the browser's cache is off, the connection may fail again between a download and its use. */
const ATTEMPTS = 3;

/** Runs `use`, which makes the browser request these files. If it fails, it runs again once they can be downloaded. */
export async function withDownloadRetry<Result>(urls: readonly string[], use: () => Promise<Result>): Promise<Result> {
  for (let attempt = 1; attempt < ATTEMPTS; attempt += 1) {
    try {
      return await use();
    } catch {
      await Promise.all(urls.map(cache));
    }
  }
  return use();
}

export const loadStyles = oncePerUrl(async (url) => {
  if (linksTo(url).some(({ rel }) => rel === 'stylesheet')) return;
  // A placeholder reserves the stylesheet's position, so that the rules keep their order whichever sheet arrives first.
  const place = document.head.appendChild(document.createComment(''));
  const apply = (): Promise<unknown> =>
    new Promise((onload, reject) => {
      const link = Object.assign(newLink('stylesheet'), { href: url, onload });
      link.addEventListener('error', () => {
        link.remove();
        reject(new Error(`Cannot load ${url}`));
      });
      place.before(link);
    });
  if (!isRequested(url)) await cache(url);
  await withDownloadRetry([url], apply);
});

/** Never rejects: if the script is gone, the worker reports an `error` event. */
export async function loadWorker(url: string): Promise<Worker> {
  await cache(url).catch(() => undefined);
  return new Worker(url, { type: 'module' });
}
