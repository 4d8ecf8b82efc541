/**
 * npm run verify: all that must hold before a change goes in. The last line gives the totals of the tests. With `--long`
 * games by chance are played with all seeds, not with a tenth.
 */
import { run, runAll, type Step } from './command.ts';
import { FORMAT, KNIP, lint } from './lint.ts';
import { compileMessages } from './messages.ts';
import { BROWSER_TESTS, forgetResults, totals, UNIT_TESTS } from './test.ts';
import { SVELTE_CHECK, TSC } from './types.ts';

const BUILD: Step = {
  name: 'build',
  run: (kept) => run(process.execPath, ['tools/run.mjs', 'tools/build.ts'], {}, kept),
};

if (process.argv.includes('--long')) process.env['SEEDS'] = 'all';
forgetResults();
compileMessages();
const failedSteps = [
  // Both kinds of tests start the built server.
  ...(await runAll([BUILD, FORMAT], 2)),
  // Two lanes for two cores. Both kinds of tests begin at once. The rest follows as a lane gets free.
  ...(await runAll([BROWSER_TESTS, UNIT_TESTS, ...lint(), SVELTE_CHECK, KNIP, ...TSC], 2)),
];
console.log(failedSteps.length === 0 ? '\nAll is well.' : `\nFailed: ${failedSteps.join(', ')}`);
console.log(totals());
process.exitCode = failedSteps.length > 0 ? 1 : 0;
