/** npm run types: type-checks the source. Tests are linted, but not type-checked. */
import { compileMessages } from './messages.ts';
import { packageStep, runAll, type Step } from './command.ts';

/** The native compiler checks everything in the time that the classic one needs to start. ESLint needs the classic one. */
const tsc = (project: string): Step => packageStep(`tsc ${project}`, '@typescript/native/bin/tsc', ['-p', project]);

export const TSC: readonly Step[] = [tsc('.'), tsc('shared')];

/** svelte-check also uses the native compiler, through an API that it still calls experimental. */
export const SVELTE_CHECK: Step = packageStep('svelte-check', 'svelte-check/bin/svelte-check', [
  '--tsgo-experimental-api',
  '--tsconfig',
  'client/tsconfig.json',
  '--fail-on-warnings',
  '--output',
  'human',
]);

if (import.meta.filename === process.argv[1]) {
  compileMessages();
  await runAll([SVELTE_CHECK, ...TSC]);
}
