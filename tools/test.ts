/**
 * npm test: the quick run of test-plan.ts, or with `--rest` the rest of CI's tests. Any other arguments select from all
 * tests: paths of browser tests go to Playwright, and the others to Vitest.
 */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { buildIfStale } from './build.ts';
import { chromiumPath } from './chromium.ts';
import { ROOT, runAll, runPackage, type Step } from './command.ts';
import { compileMessages } from './messages.ts';
import { howToInstall, installWithApt, isInstalled, missingFor } from './programs.ts';
import { CI_RUNS, isBrowserTest, splitByRunner, type Run } from './test-plan.ts';
import { failure, playwrightResults, summaryOf, vitestResults, type TestResult } from './test-reports.ts';

interface Runner extends Step {
  /** Where it writes its JSON report. */
  readonly report: string;
  readonly read: (report: never) => readonly TestResult[];
}

/** Tests run in one time zone on every machine. It is far from UTC and changes its clocks, which exposes careless dates. */
const envOf = ({ env }: Run): NodeJS.ProcessEnv => ({ TZ: 'Pacific/Auckland', ...env });
const folderOf = ({ name }: Run): string => path.join(ROOT, 'test-results', name);

function vitest(run: Run, args: readonly string[]): Runner {
  const report = path.join(folderOf(run), 'vitest.json');
  // The minimal reporter prints only failures.
  const reporters = ['--reporter=minimal', '--reporter=json', `--outputFile.json=${report}`];
  const start = (label?: string) => runPackage('vitest/vitest.mjs', ['run', ...reporters, ...args], envOf(run), label);
  return { name: 'node', run: start, report, read: vitestResults };
}

function playwright(run: Run, args: readonly string[]): Runner {
  const report = path.join(folderOf(run), 'playwright.json');
  const env = { ...envOf(run), PLAYWRIGHT_JSON_OUTPUT_FILE: report };
  // Without a browser, the tests are only listed, which reports them as skipped.
  const canRun = isInstalled('Chromium');
  const mode = canRun ? ['--reporter=list,json'] : ['--reporter=json', '--list'];
  const options = [...mode, `--output=${path.join(folderOf(run), 'e2e')}`];
  const start = (label?: string) => runPackage('@playwright/test/cli.js', ['test', ...options, ...args], env, label);
  return { name: canRun ? 'browser' : 'browser listing', run: start, report, read: playwrightResults };
}

async function resultsOf(run: Run, runners: readonly Runner[]): Promise<readonly TestResult[]> {
  const browser = chromiumPath();
  if (browser !== null && !existsSync(browser) && runners.some(({ name }) => name === 'browser'))
    return [failure(`CHROMIUM_PATH is ${browser}, but there is no such file.`)];
  rmSync(folderOf(run), { recursive: true, force: true });
  compileMessages();
  // Both runners have tests that start the built server, and they must not both build it.
  if (runners.length > 1) await buildIfStale();
  // Linux gives each browser as much of the processor as all of Vitest, so only the few journeys may run beside it.
  const turns = run.name === 'quick' ? [runners] : runners.map((runner) => [runner]);
  let hasPassed = true;
  for (const turn of turns) hasPassed = (await runAll(turn)) && hasPassed;
  const results = runners.flatMap(({ name, report, read }) =>
    existsSync(report)
      ? read(JSON.parse(readFileSync(report, 'utf8')) as never)
      : [failure(`The ${name} tests did not run.`)],
  );
  const isExplained = hasPassed || results.some(({ outcome }) => outcome === 'failed');
  return isExplained ? results : [...results, failure('A test runner reported an error. See above.')];
}

/** A strict run installs every program that its tests need, and fails without one. Any other run installs only a browser. */
export async function runTests(run: Run, isStrict: boolean): Promise<readonly TestResult[]> {
  const { files, tag } = run;
  installWithApt(missingFor(files).filter((program) => isStrict || program === 'Chromium'));
  const inBrowser = files.filter(isBrowserTest);
  const inNode = files.filter((file) => !isBrowserTest(file));
  const options = [...(tag === undefined ? [] : [`--grep=${tag}`]), ...(run.name === 'quick' ? ['--workers=2'] : [])];
  const results = await resultsOf(run, [
    ...(inNode.length > 0 ? [vitest(run, inNode)] : []),
    ...(inBrowser.length > 0 ? [playwright(run, [...options, ...inBrowser])] : []),
  ]);
  const missing = isStrict ? missingFor(skippedIn(results)) : [];
  return [...results, ...missing.map((program) => failure(`This run needs ${program}.`))];
}

const skippedIn = (results: readonly TestResult[]): readonly string[] => [
  ...new Set(results.filter(({ outcome }) => outcome === 'skipped').map(({ file }) => file)),
];

/** Prints the summary, and sets the exit code. */
export function conclude(results: readonly TestResult[]): void {
  if (results.some(({ outcome }) => outcome === 'failed')) process.exitCode = 1;
  console.log(['', ...summaryOf(results, missingFor(skippedIn(results)).map(howToInstall))].join('\n'));
}

function selected(args: readonly string[]): Promise<readonly TestResult[]> {
  const run = { name: 'selected', files: [] };
  const { inNode, inBrowser } = splitByRunner(args);
  if (inBrowser !== null && !isInstalled('Chromium')) installWithApt(['Chromium']);
  return resultsOf(run, [...(inNode ? [vitest(run, inNode)] : []), ...(inBrowser ? [playwright(run, inBrowser)] : [])]);
}

if (import.meta.filename === process.argv[1]) {
  const args = process.argv.slice(2);
  const run = CI_RUNS.find(({ name }) => `--${name}` === (args[0] ?? '--quick'));
  conclude(await (run === undefined ? selected(args) : runTests(run, process.env['CI'] !== undefined)));
}
