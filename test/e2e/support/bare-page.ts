/** A page that runs a test's own module, without the server. */
import path from 'node:path';
import type { Page, TestInfo } from '@playwright/test';
import { svelte } from '@sveltejs/vite-plugin-svelte';
import { build } from 'vite';

/** Builds and opens the index.html of a folder in test/e2e, and waits until its module has defined the global `name`. */
export async function openBarePage(page: Page, info: TestInfo, folder: string, name: string): Promise<void> {
  const outDir = info.outputPath(folder);
  await build({
    configFile: false,
    root: path.join(import.meta.dirname, '..', folder),
    logLevel: 'error',
    plugins: [svelte({ configFile: false })],
    build: { outDir, minify: false, rolldownOptions: { output: { codeSplitting: false } } },
  });
  await page.route('**/*', (route) => route.fulfill({ path: outDir + new URL(route.request().url()).pathname }));
  await page.goto('/index.html');
  await page.waitForFunction((global) => global in globalThis, name);
}
