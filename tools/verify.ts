/**
 * npm run verify: lint, the type check and the tests, as in CI.
 * npm run verify -- --long [PART…]: every test of the named parts of test-plan.ts, over its whole matrix of seeds, sizes,
 * themes, languages and failures. Without a name, it runs lint, the type check and all parts.
 */
import { parseArgs } from 'node:util';
import { scriptStep } from './command.ts';
import { CI_RUNS, PARTS } from './test-plan.ts';
import { failure, type TestResult } from './test-reports.ts';
import { conclude, runTests } from './test.ts';

const { values, positionals: names } = parseArgs({ allowPositionals: true, strict: false });
const isLong = values['long'] !== undefined;
const named = PARTS.filter(({ name }) => names.includes(name));
if (named.length < new Set(names).size || (named.length > 0 && !isLong)) {
  const choices = PARTS.map(({ name }) => name).join(', ');
  console.error(`Usage: npm run verify -- --long [PART…], where each PART is one of: ${choices}`);
  process.exit(2);
}

const results: TestResult[] = [];
for (const script of named.length > 0 ? [] : ['lint', 'types']) {
  const code = await scriptStep(script).run();
  if (code !== 0) results.push(failure(`npm run ${script} failed. See above.`));
}

const all = isLong ? PARTS : CI_RUNS;
for (const tests of named.length > 0 ? named : all) {
  const start = performance.now();
  console.log(`== ${tests.name}`);
  results.push(...(await runTests(tests, isLong || process.env['CI'] !== undefined)));
  console.log(`== ${tests.name} took ${((performance.now() - start) / 60_000).toFixed(1)} min`);
}
conclude(results);
