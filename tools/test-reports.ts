/** Reads the JSON reports of Vitest and Playwright, and sums them up in the last lines of a test run. */
import path from 'node:path';
import { ROOT } from './command.ts';

export interface TestResult {
  readonly file: string;
  readonly title: string;
  readonly outcome: 'passed' | 'failed' | 'flaky' | 'skipped';
  /** The first lines of a failure's message. The full report may be far above the summary. */
  readonly reason?: readonly string[];
}

/** A failure of the run itself, which belongs to no test. */
export const failure = (title: string): TestResult => ({ file: 'Error', title, outcome: 'failed' });

interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly message: string;
    readonly assertionResults: readonly {
      readonly fullName: string;
      readonly status: string;
      readonly failureMessages?: readonly string[];
    }[];
  }[];
}

export const vitestResults = ({ testResults }: VitestReport): readonly TestResult[] =>
  testResults.flatMap(({ name, message, assertionResults }) =>
    // A file that fails to load has a message, but no failed test.
    [
      ...assertionResults,
      ...(message === '' ? [] : [{ fullName: message, status: 'failed', failureMessages: [] }]),
    ].map(({ fullName, status, failureMessages: [failure] = [] }): TestResult => ({
      file: path.relative(ROOT, name).replaceAll(path.sep, '/'),
      title: fullName,
      outcome: status === 'passed' || status === 'failed' ? status : 'skipped',
      ...(failure !== undefined && { reason: failure.split('\n', 4) }),
    })),
  );

const OUTCOMES = { expected: 'passed', unexpected: 'failed', flaky: 'flaky', skipped: 'skipped' } as const;

interface PlaywrightSuite {
  readonly specs?: readonly {
    readonly file: string;
    readonly title: string;
    readonly tests: readonly { readonly status: keyof typeof OUTCOMES }[];
  }[];
  readonly suites?: readonly PlaywrightSuite[];
}

export const playwrightResults = ({ specs = [], suites = [] }: PlaywrightSuite): readonly TestResult[] => [
  ...specs.flatMap(({ file, title, tests }) =>
    tests.map(({ status }) => ({ file: `test/e2e/${file}`, title, outcome: OUTCOMES[status] })),
  ),
  ...suites.flatMap(playwrightResults),
];

/** Names whatever didn't simply pass. `advice` says how to run what was skipped. A test that passed only on a retry is in no total. */
export function summaryOf(results: readonly TestResult[], advice: readonly string[] = []): readonly string[] {
  const all = (wanted: TestResult['outcome']): readonly TestResult[] =>
    results.filter(({ outcome }) => outcome === wanted);
  const skipped = all('skipped').map(({ file }) => file);
  return [
    ...[...new Set(skipped)].map((file) => `Skipped: ${skipped.filter((one) => one === file).length} in ${file}`),
    ...advice,
    ...all('flaky').map(({ file, title }) => `Flaky, passed only on a retry: ${file}: ${title}`),
    ...all('failed').flatMap(({ file, title, reason = [] }) => [
      `${file}: ${title}`,
      ...reason.map((line) => `    ${line.slice(0, 300)}`),
    ]),
    `${all('passed').length} passed, ${all('failed').length} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`,
  ];
}
