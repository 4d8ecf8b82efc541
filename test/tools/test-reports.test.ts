import path from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../tools/command.ts';
import { playwrightResults, summaryOf, vitestResults } from '../../tools/test-reports.ts';

test('a browser test that passed on a retry is named, and is not counted as passed', () => {
  const spec = (title, status) => ({ file: 'a.spec.ts', title, tests: [{ status }] });
  const specs = [spec('steady', 'expected'), spec('broken', 'unexpected')];
  expect(summaryOf(playwrightResults({ suites: [{ specs, suites: [{ specs: [spec('lucky', 'flaky')] }] }] }))).toEqual([
    'Flaky, passed only on a retry: test/e2e/a.spec.ts: lucky',
    'test/e2e/a.spec.ts: broken',
    '1 passed, 1 failed',
  ]);
});

test('skipped tests are counted by file, and a file that does not load is a failure', () => {
  const assertionResults = ['passed', 'skipped', 'pending', 'failed'].map((status) => ({ fullName: 'adds', status }));
  const testResults = [
    { name: path.join(ROOT, 'a.test.ts'), message: '', assertionResults },
    { name: path.join(ROOT, 'b.test.ts'), message: 'No such module', assertionResults: [] },
  ];
  expect(summaryOf(vitestResults({ testResults }), ['Install nginx.'])).toEqual([
    'Skipped: 2 in a.test.ts',
    'Install nginx.',
    'a.test.ts: adds',
    'b.test.ts: No such module',
    '1 passed, 2 failed, 2 skipped',
  ]);
});

test('the summary says why a test failed', () => {
  const assertionResults = [{ fullName: 'it works', status: 'failed', failureMessages: ['Error: it does not'] }];
  const results = vitestResults({ testResults: [{ name: 'a.test.ts', message: '', assertionResults }] });
  expect(summaryOf(results)).toEqual(['a.test.ts: it works', '    Error: it does not', '0 passed, 1 failed']);
});
