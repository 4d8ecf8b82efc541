/**
 * Writes licenses.txt, with the licence of this project and of every package in the built page. Vite's own
 * `build.license` misses packages that only a worker imports.
 */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';
import { ROOT } from './command.ts';

/** The folder of the innermost package that a module belongs to. */
const PACKAGE = /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/;
/** Code that reaches the page without being imported: the bundlers' helpers. */
const UNIMPORTED = ['vite', 'rolldown'].map((name) => path.join(ROOT, 'node_modules', name));

function noticeOf(folder: string): string {
  const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
  const { name, version, license } = JSON.parse(read('package.json')) as Record<string, string>;
  const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
  if (file === undefined) throw new Error(`${name} is bundled into the page, but has no licence file.`);
  // Vite's file goes on to list the packages inside Vite itself. None of those reaches the page.
  const [text = ''] = read(file).split('# Licenses of bundled dependencies');
  return `${name} ${version} (${license})\n\n${text.trim()}\n`;
}

/** Workers are built first, so the page's plugin sees what theirs collected. */
export function licenses(): { readonly page: Plugin; readonly worker: Plugin } {
  const folders = new Set(UNIMPORTED);
  function note(file: string): void {
    const [folder] = PACKAGE.exec(file) ?? [];
    if (folder !== undefined) folders.add(folder);
  }
  const worker: Plugin = {
    name: 'licenses',
    renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) note(id.replace('\0', ''));
    },
  };
  const page: Plugin = {
    ...worker,
    apply: ({ build }) => build?.ssr === undefined,
    generateBundle(_options, bundle) {
      // A font is no module: only a stylesheet names it.
      const assets = Object.values(bundle).flatMap((file) => (file.type === 'asset' ? file.originalFileNames : []));
      for (const file of assets) note(path.resolve(this.environment.config.root, file));
      const notices = [noticeOf(ROOT), ...[...folders].map(noticeOf).sort()];
      this.emitFile({ type: 'asset', fileName: 'licenses.txt', source: notices.join(`\n${'-'.repeat(80)}\n\n`) });
    },
  };
  return { page, worker };
}
