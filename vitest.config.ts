import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { partsAtOnce } from './test/support/parts-at-once.ts';
import { PATIENCE_MS } from './test/support/patience.ts';
import { SHORT_RUN } from './tools/command.ts';

/** Tests that need modules and globals of their own: they start servers and programs. */
const APART = [
  'test/compat/**/*.test.ts',
  'test/shared/host/**/*.test.ts',
  'test/server/**/*.test.ts',
  'test/tools/**/*.test.ts',
];
/** Tests that start many processes or search through many games. `npm run test:rest` runs them, and `npm test` doesn't. */
const SLOW = [
  'test/tools/bench/teaching.test.ts',
  'test/server/programs/{breakdowns,faults,languages,mutants,scores,variants}.test.ts',
  'test/server/{fleet,kill,many-servers,store/store-processes,two-versions}.test.ts',
  'test/server/trust/{hostile,silent-line}.test.ts',
  'test/tools/fences.test.ts',
  'test/server/commands/{backup,check-command,judge-command}.test.ts',
  'test/tools/{package,start}.test.ts',
];
/** Longer than any wait within a test, so that the wait says first what did not come. */
const LONGEST_MS = 5 * PATIENCE_MS;

export default defineConfig({
  test: {
    execArgv: SHORT_RUN,
    testTimeout: LONGEST_MS,
    hookTimeout: LONGEST_MS,
    // By default one core is left idle: of two that is half.
    maxWorkers: '100%',
    sequence: { groupOrder: 2 },
    projects: [
      {
        extends: true,
        test: {
          name: 'core',
          environment: 'node',
          include: ['test/**/*.test.ts'],
          exclude: [...APART, ...SLOW, 'test/client/**', 'test/e2e/**'],
          // They come last. They only compute, so no core is idle while the last browser tests wait.
          sequence: { groupOrder: 3 },
          // What is pure has no state that one file could leave to the next: modules are loaded once.
          isolate: false,
        },
      },
      {
        extends: true,
        test: {
          name: 'server',
          environment: 'node',
          include: APART,
          exclude: SLOW,
          // They wait much, so they come first, while the browser tests use the cores.
          sequence: { groupOrder: 1 },
          maxWorkers: 3,
          isolate: false,
          globalSetup: 'test/support/postgres-end.ts',
        },
      },
      {
        extends: true,
        test: {
          name: 'slow',
          environment: 'node',
          include: SLOW,
          sequence: { groupOrder: 4 },
          isolate: false,
          globalSetup: 'test/support/postgres-end.ts',
        },
      },
      {
        extends: true,
        plugins: [partsAtOnce(), svelte()],
        // Without this, Svelte's server build is taken and nothing can be mounted.
        resolve: { conditions: ['browser'] },
        test: {
          name: 'client',
          include: ['test/client/**/*.test.ts'],
          environment: './test/client/support/page.ts',
          setupFiles: ['test/client/support/newcomer.ts'],
          expect: { poll: { timeout: PATIENCE_MS } },
          // A picture that is saved takes its rules along: as texts they are not empty.
          css: { include: [/\.css\?raw/] },
          isolate: false,
        },
      },
    ],
  },
});
