/**
 * The build passes every `import()` through here, so no code runs before its styles and messages have arrived, and an
 * import survives a network outage. This replaces Vite's own helper, which doesn't load messages and never retries.
 */
import { hasFailedEarly, loadScript, loadStyles, withDownloadRetry } from './platform/browser/assets.ts';
import { loadMessages } from './platform/i18n/catalogues.ts';

function load(url: string): Promise<void> {
  if (url.endsWith('.messages')) return loadMessages(url.replace(/messages$/, ''));
  return url.endsWith('.css') ? loadStyles(url) : loadScript(url);
}

async function preload<Module>(run: () => Promise<Module>, files: readonly string[] = []): Promise<Module> {
  const urls = files.map((file) => new URL(file, import.meta.url).href);
  const scripts = urls.filter((url) => url.endsWith('.js'));
  await Promise.all(urls.map(load));
  return withDownloadRetry(scripts, run).catch((error: unknown) => {
    // The browser remembers that failure for as long as this document lives. See public/early.js.
    if (scripts.some(hasFailedEarly)) dispatchEvent(new Event('unstartable'));
    throw error;
  });
}

export { preload as __vitePreload };
