import { compileMessages } from './messages.ts';
import { packageStep, runAll, type Step } from './command.ts';

/**
 * The native compiler checks everything in the time that the older one needs to start. The linter needs the older one.
 */
const tsc = (project: string): Step => packageStep(`tsc ${project}`, '@typescript/native/bin/tsc', ['-p', project]);

export const TSC: readonly Step[] = [tsc('.'), tsc('test/e2e'), tsc('shared')];

/** svelte-check also uses the native compiler, through an API that it still calls experimental. */
export const SVELTE_CHECK: Step = packageStep('svelte-check', 'svelte-check/bin/svelte-check', [
  '--tsgo-experimental-api',
  ...['--tsconfig', 'test/client/tsconfig.json', '--fail-on-warnings', '--output', 'human'],
]);

if (import.meta.filename === process.argv[1]) {
  compileMessages();
  process.exitCode = (await runAll([SVELTE_CHECK, ...TSC], 2)).length > 0 ? 1 : 0;
}
