/**
 * npm run verify: lint, the type check and every test, as in CI. With `--long`, the tests run their whole matrices of
 * seeds, sizes, themes, languages, browsers and server failures (test/support/seeds.ts).
 */
import { run } from './command.ts';
import { ensureOtherBrowsers } from './other-browsers.ts';

const STAGES: Readonly<Record<string, readonly string[]>> = {
  lint: ['tools/lint.ts'],
  types: ['tools/types.ts'],
  test: ['tools/test.ts'],
  'test:rest': ['tools/test.ts', '--rest'],
};

const isLong = process.argv.includes('--long');
if (isLong) ensureOtherBrowsers();

const env = isLong ? { SEEDS: 'all' } : {};
const failed: string[] = [];
for (const [name, args] of Object.entries(STAGES)) {
  if ((await run(process.execPath, ['tools/run.mjs', ...args], env)) !== 0) failed.push(name);
}
if (failed.length > 0) {
  console.error(`Failed: ${failed.join(', ')}`);
  process.exitCode = 1;
}
