/** npm run check: lints, type-checks and tests what has changed since main. It runs no browser or long-run test. */
import { spawnSync } from 'node:child_process';
import { posix as path } from 'node:path';
import { ROOT, run, runAll, runPackage, scriptStep, type Step } from './command.ts';
import { importsIn, type Import } from './lint/imports.ts';
import { compileMessages } from './messages.ts';
import { IN_NODE } from './test-plan.ts';
import { failure } from './test-reports.ts';
import { conclude, runTests } from './test.ts';

/** Where code is tested, apart from the folder that mirrors it. Nearly every test imports the core, so imports alone select too much. */
const ALSO_TESTED_IN: Readonly<Record<string, readonly string[]>> = {
  'shared/': ['compat/golden'],
  'shared/engine/': ['conformance', 'shared/protocols', 'shared/host'],
  'shared/protocols/': ['conformance', 'shared', 'server/programs'],
  'shared/learning/lab/': ['server/programs'],
  'shared/class/': ['shared/host', 'server/socket/class'],
  'shared/host/': ['server/socket', 'server/trust'],
  'shared/wire/': ['server/socket', 'server/trust'],
  'shared/simulation/': ['server/socket/class'],
  'examples/': [''],
  'tools/bench/': [''],
  'test/': [''],
};

/** Code that runs in another process or thread, which no import shows. */
const STARTED: readonly Import[] = [
  ['test/support/server-process.ts', 'server/main.ts'],
  ['test/support/server-process.ts', 'server/commands/cli.ts'],
  ['server/judge/judge-in-thread.ts', 'server/judge/judge-thread.ts'],
  ['server/store/store-in-thread.ts', 'server/store/sqlite-thread.ts'],
];

/** These read the source, the messages and the manual as text. */
const ALWAYS = ['documents', 'messages', 'vocabulary'].map((name) => `test/tools/${name}.test.ts`);

/** shared/engine/game/decide.ts is mirrored by test/shared/engine, and all of the server by test/server. */
function foldersFor(file: string): readonly string[] {
  const mirror = /^(shared\/)?[^/]+/.exec(file)?.[0] ?? '';
  const others = Object.entries(ALSO_TESTED_IN).flatMap(([source, tests]) => (file.startsWith(source) ? tests : []));
  return [mirror, ...others].map((folder) => path.join('test', folder, '/'));
}

/** The tests that import a changed file directly, and those in its folders that reach it in any way. */
export function testsFor(changed: readonly string[]): readonly string[] {
  const importers = new Map<string, string[]>();
  for (const [from, to] of [...importsIn('shared', 'client', 'server', 'tools', 'examples', 'test'), ...STARTED])
    importers.getOrInsert(to, []).push(from);
  const selected = changed.flatMap((file) => {
    const reaching = new Set([file]);
    for (const one of reaching) for (const importer of importers.get(one) ?? []) reaching.add(importer);
    const folders = foldersFor(file);
    const near = [...reaching].filter((one) => folders.some((folder) => one.startsWith(folder)));
    return [...near, ...(importers.get(file) ?? [])];
  });
  // Scenes and other fixtures are read by the tests in their folder or above it.
  const fixtures = changed.filter((file) => !file.endsWith('.ts'));
  const hasFixture = (test: string): boolean => fixtures.some((file) => file.startsWith(`${path.dirname(test)}/`));
  return IN_NODE.filter((test) => ALWAYS.includes(test) || selected.includes(test) || hasFixture(test));
}

const git = (...args: readonly string[]): readonly string[] =>
  spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' })
    .stdout.split('\n')
    .filter((line) => line !== '');

/** `npm run lint`, with the two linters given only these files. */
const lint = (files: readonly string[]): readonly Step[] => [
  { name: 'imports', run: (label) => run(process.execPath, ['tools/lint/imports.ts'], {}, label) },
  {
    name: 'eslint',
    run: (label) => runPackage('eslint/bin/eslint.js', [...files, '--max-warnings=0', '--no-warn-ignored'], {}, label),
  },
  {
    name: 'oxlint',
    run: (label) =>
      runPackage(
        'oxlint/bin/oxlint',
        ['-c', 'oxlint.config.js', '--no-error-on-unmatched-pattern', ...files],
        {},
        label,
      ),
  },
];

async function check(): Promise<void> {
  // Without a main branch, check the uncommitted changes.
  const [since = 'HEAD'] = git('merge-base', 'HEAD', 'main');
  const changed = [
    ...git('diff', '--name-only', '--diff-filter=d', since),
    ...git('ls-files', '--others', '--exclude-standard'),
  ];
  if (changed.length === 0) return console.error(`Nothing has changed since ${since}.`);
  const code = changed.filter((file) => /\.(ts|mjs|js|svelte)$/.test(file));
  compileMessages();
  const isClean = await runAll([scriptStep('types'), ...(code.length > 0 ? lint(code) : [])]);
  const results = await runTests({ name: 'check', files: testsFor(changed) }, false);
  conclude(isClean ? results : [...results, failure('Lint or the type check failed. See above.')]);
}

if (import.meta.filename === process.argv[1]) await check();
