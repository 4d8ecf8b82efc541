/**
 * npm run check: a quick check during development. It runs types, lint and tests for the changes since main. It runs
 * only the test folders that mirror the changed files. npm run verify runs all tests.
 */
import { spawnSync } from 'node:child_process';
import { packageStep, ROOT, runAll, type Step } from './command.ts';
import { lint } from './lint.ts';
import { compileMessages } from './messages.ts';
import { SVELTE_CHECK, TSC } from './types.ts';

const git = (...args: readonly string[]): readonly string[] =>
  spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' })
    .stdout.split('\n')
    .filter((line) => line !== '');

/** shared/engine/game/decide.ts is tested in test/shared/engine/, everything of the server in test/server/. */
function testsOf(file: string): string {
  const [top = '', folder = ''] = file.split('/');
  if (top === 'test' && folder === 'support') return 'test/';
  if (top === 'bench') return 'test/tools/';
  if (top === 'shared') return `test/shared/${folder}/`;
  return `test/${top === 'test' ? folder : top}/`;
}

// Without a main branch, check the uncommitted changes.
const [since = 'HEAD'] = git('merge-base', 'HEAD', 'main');
const changed = [
  ...git('diff', '--name-only', '--diff-filter=d', since),
  ...git('ls-files', '--others', '--exclude-standard'),
];
const code = changed.filter((file) => /\.(ts|mjs|js|svelte)$/.test(file));
const client = changed.some((file) => /^(client|shared|messages)\//.test(file));

const steps: readonly Step[] = [
  ...(client ? [SVELTE_CHECK] : []),
  ...lint(...code),
  packageStep('unit', 'vitest/vitest.mjs', [
    ...['run', `--changed=${since}`, '--passWithNoTests', ...new Set(code.map(testsOf))],
  ]),
  ...TSC,
];

if (code.length === 0) console.error(`No code changed since ${since}.`);
else {
  compileMessages();
  await runAll(steps);
}
