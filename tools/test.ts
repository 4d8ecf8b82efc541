/**
 * npm test: runs the quick tests and the browser journeys side by side. `npm run test:rest` runs all the other tests, and
 * `npm run test:unit` only the quick tests of the pure core.
 * Arguments select from both sets: they go to Playwright if one names a browser test, and otherwise to Vitest.
 */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { buildIfStale } from './build.ts';
import { ensureChromium } from './chromium.ts';
import { packageStep, ROOT, runAll, runPackage, type Step } from './command.ts';
import { compileMessages } from './messages.ts';
import { playwrightResults, summaryOf, vitestResults, type TestResult } from './test-reports.ts';

const RESULTS = path.join(ROOT, 'test-results');

interface Runner extends Step {
  /** The JSON report's name in test-results/. */
  readonly report: string;
  readonly read: (report: never) => readonly TestResult[];
}

const vitest = (args: readonly string[]): Runner => ({
  ...packageStep('unit', 'vitest/vitest.mjs', [
    ...['run', '--reporter=default', '--reporter=json', `--outputFile.json=${path.join(RESULTS, 'vitest.json')}`],
    ...args,
  ]),
  report: 'vitest.json',
  read: vitestResults,
});

const playwright = (args: readonly string[]): Runner => ({
  name: 'browser',
  async run(label) {
    const trouble = ensureChromium();
    if (trouble === null) return runPackage('@playwright/test/cli.js', ['test', ...args], {}, label);
    console.error(trouble);
    return 1;
  },
  report: 'playwright.json',
  read: playwrightResults,
});

function runnersFor(args: readonly string[]): readonly Runner[] {
  if (args.length === 0) return [playwright(['--grep=@journey', '--workers=2']), vitest(['--project=!slow*'])];
  if (args[0] === '--rest') return [vitest(['--project=slow*']), playwright(['--grep-invert=@journey'])];
  return [args.some((arg) => /\be2e\b|\.spec\b/.test(arg)) ? playwright(args) : vitest(args)];
}

const failure = (title: string): TestResult => ({ file: 'tools/test.ts', title, outcome: 'failed' });

function resultsOf({ name, report, read }: Runner): readonly TestResult[] {
  const file = path.join(RESULTS, report);
  if (!existsSync(file)) return [failure(`The ${name} tests did not run.`)];
  return read(JSON.parse(readFileSync(file, 'utf8')) as never);
}

rmSync(RESULTS, { recursive: true, force: true });
mkdirSync(RESULTS);
compileMessages();
const args = process.argv.slice(2);
const runners = runnersFor(args);
// Both runners have tests that start the built server, and they must not both build it.
if (runners.length > 1) await buildIfStale();
// Linux gives each browser as much of the processor as all of Vitest, so only the few journeys may run beside it.
if (args.length === 0 && process.env['SEEDS'] !== 'all') await runAll(runners);
else for (const runner of runners) await runAll([runner]);

const results = runners.flatMap(resultsOf);
if (results.some(({ outcome }) => outcome === 'failed')) process.exitCode = 1;
else if (process.exitCode === 1) results.push(failure('A test runner reported an error. See above.'));
console.log(['', ...summaryOf(results)].join('\n'));
