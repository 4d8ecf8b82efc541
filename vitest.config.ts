import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';
import { partsAtOnce } from './test/support/parts-at-once.ts';
import { PATIENCE_MS } from './test/support/patience.ts';

const files = (...names: readonly string[]): string[] => names.map((name) => `test/${name}.test.ts`);

/** These start real servers and programs, or read the built page. */
const WITH_SERVER = files('server/**/*', 'compat/**/*', 'tools/**/*', 'conformance/two-armies/*');

/** These need Svelte, or a page. */
const WITH_CLIENT = files('client/**/*', 'conformance/diagnosis/*');

/** Longer than any wait within a test, so that the wait says first what did not come. */
const LONGEST_MS = 5 * PATIENCE_MS;

export default defineConfig({
  test: {
    testTimeout: LONGEST_MS,
    hookTimeout: LONGEST_MS,
    // By default one core is left idle: of two that is half.
    maxWorkers: '100%',
    // The files of a worker share its modules, its judge's thread and its page. All workers share one PostgreSQL server.
    isolate: false,
    // Projects take turns. tools/test-plan.ts says which of their files each run has.
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: files('{shared,conformance}/**/*'),
          exclude: [...WITH_SERVER, ...WITH_CLIENT],
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: {
          name: 'server',
          include: WITH_SERVER,
          sequence: { groupOrder: 2 },
          // These spend much of their time waiting, so they get more workers than there are cores.
          maxWorkers: 4,
          globalSetup: 'test/support/postgres-end.ts',
        },
      },
      {
        extends: true,
        plugins: [partsAtOnce(), svelte({ configFile: false })],
        // Without this, Svelte's server build is taken and nothing can be mounted.
        resolve: { conditions: ['browser'] },
        test: {
          name: 'client',
          include: WITH_CLIENT,
          sequence: { groupOrder: 3 },
          environment: './test/client/support/page.ts',
          setupFiles: ['test/client/support/newcomer.ts'],
          expect: { poll: { timeout: PATIENCE_MS } },
          // An exported picture includes its style sheets as text.
          css: { include: [/\.css\?raw/] },
        },
      },
    ],
  },
});
