/**
 * npm run verify: lint, the type check and the tests, as in CI. With `--long` it also runs the slow tests, and random
 * games use all their seeds (test/support/seeds.ts).
 */
import { run } from './command.ts';
import { ensureOtherBrowsers } from './other-browsers.ts';

const isLong = process.argv.includes('--long');
if (isLong) ensureOtherBrowsers();

const env = isLong ? { SEEDS: 'all' } : {};
const failed: string[] = [];
for (const script of ['lint', 'types', 'test']) {
  if ((await run(process.execPath, ['tools/run.mjs', `tools/${script}.ts`], env)) !== 0) failed.push(script);
}
if (failed.length > 0) {
  console.error(`Failed: ${failed.join(', ')}`);
  process.exitCode = 1;
}
