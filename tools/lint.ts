import { compileMessages } from './messages.ts';
import { packageStep, runAll, type Step } from './command.ts';
import { faultsIn, importsIn } from './lint/imports.ts';

/** Makes the parser treat components as TypeScript from the start. Otherwise it rebuilds its program for each one. */
const COMPONENTS = { SVELTE_ESLINT_PARSER_EXPERIMENTAL_TS_SYS_HOOK: '1' };

const IMPORTS: Step = {
  name: 'imports',
  run() {
    const faults = faultsIn(importsIn('shared', 'client', 'server', 'tools'));
    for (const fault of faults) console.error(fault);
    return Promise.resolve(Math.sign(faults.length));
  },
};

/** With no files, both linters check everything. */
export const lint = (...files: readonly string[]): readonly Step[] => [
  IMPORTS,
  packageStep('eslint', 'eslint/bin/eslint.js', [...orAll(files), '--max-warnings=0', '--no-warn-ignored'], COMPONENTS),
  packageStep('oxlint', 'oxlint/bin/oxlint', [
    '--config=oxlint.config.js',
    '--no-error-on-unmatched-pattern',
    ...orAll(files),
  ]),
];
const orAll = (files: readonly string[]): readonly string[] => (files.length > 0 ? files : ['.']);

/** A second thread would only warm up a second compiler. */
const FORMAT = packageStep('format', 'oxfmt/bin/oxfmt', ['--check', '--threads=1']);
const KNIP = packageStep('knip', 'knip/bin/knip.js', ['--no-progress']);

if (import.meta.filename === process.argv[1]) {
  compileMessages();
  await runAll([...lint(), FORMAT, KNIP]);
}
