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

const RESULTS = path.join(ROOT, 'test-results');

interface Summary {
  readonly passed: number;
  /** One line for each failure. */
  readonly failures: readonly string[];
}

interface Runner extends Step {
  /** The JSON report's name in test-results/. */
  readonly report: string;
  readonly summarise: (report: never) => Summary;
}

interface VitestReport {
  readonly numPassedTests: number;
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}

interface PlaywrightSuite {
  readonly specs?: readonly { readonly ok: boolean; readonly file: string; readonly title: string }[];
  readonly suites?: readonly PlaywrightSuite[];
}

interface PlaywrightReport extends PlaywrightSuite {
  readonly stats: { readonly expected: number; readonly flaky: number };
}

const vitest = (args: readonly string[]): Runner => ({
  ...packageStep('unit', 'vitest/vitest.mjs', [
    ...['run', '--reporter=default', '--reporter=json', `--outputFile.json=${path.join(RESULTS, 'vitest.json')}`],
    ...args,
  ]),
  report: 'vitest.json',
  summarise: ({ numPassedTests, testResults }: VitestReport) => ({
    passed: numPassedTests,
    // A file that fails to load has a message, but no failed test.
    failures: testResults.flatMap(({ name, message, assertionResults }) =>
      [...assertionResults.filter(({ status }) => status === 'failed').map(({ fullName }) => fullName), message]
        .filter((what) => what !== '')
        .map((what) => `${path.relative(ROOT, name)}: ${what}`),
    ),
  }),
});

const failedSpecs = ({ specs = [], suites = [] }: PlaywrightSuite): readonly string[] => [
  ...specs.filter(({ ok }) => !ok).map(({ file, title }) => `test/e2e/${file}: ${title}`),
  ...suites.flatMap(failedSpecs),
];

const playwright = (args: readonly string[]): Runner => ({
  name: 'browser',
  async run(label) {
    const trouble = ensureChromium();
    if (trouble === null) return runPackage('@playwright/test/cli.js', ['test', ...args], {}, label);
    console.error(trouble);
    return 1;
  },
  report: 'playwright.json',
  summarise: (report: PlaywrightReport) => ({
    passed: report.stats.expected + report.stats.flaky,
    failures: failedSpecs(report),
  }),
});

function runnersFor(args: readonly string[]): readonly Runner[] {
  if (args.length === 0) return [playwright(['--grep=@journey']), vitest(['--project=!slow*'])];
  if (args[0] === '--rest') return [playwright(['--grep-invert=@journey']), vitest(['--project=slow*'])];
  return [args.some((arg) => /\be2e\b|\.spec\b/.test(arg)) ? playwright(args) : vitest(args)];
}

function summaryOf({ name, report, summarise }: Runner): Summary {
  const file = path.join(RESULTS, report);
  if (!existsSync(file)) return { passed: 0, failures: [`The ${name} tests did not run.`] };
  return summarise(JSON.parse(readFileSync(file, 'utf8')) as never);
}

rmSync(RESULTS, { recursive: true, force: true });
mkdirSync(RESULTS);
compileMessages();
const runners = runnersFor(process.argv.slice(2));
// Both runners have tests that start the built server, and they must not both build it.
if (runners.length > 1) await buildIfStale();
// The long run's browser tests would leave the unit tests too little of the processor to finish in time.
if (process.env['SEEDS'] === 'all') for (const runner of runners) await runAll([runner]);
else await runAll(runners);

const summaries = runners.map(summaryOf);
const failures = summaries.flatMap((summary) => summary.failures);
if (process.exitCode === 1 && failures.length === 0) failures.push('A test runner reported an error. See above.');
const passed = summaries.reduce((total, summary) => total + summary.passed, 0);
console.log(['', ...failures, `${passed} passed, ${failures.length} failed`].join('\n'));
