import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig, type TestProjectInlineConfiguration as Project } from 'vitest/config';
import { partsAtOnce } from './test/support/parts-at-once.ts';
import { PATIENCE_MS } from './test/support/patience.ts';
import { SHORT_RUN } from './tools/command.ts';

const files = (...names: readonly string[]): string[] => names.map((name) => `test/${name}.test.ts`);

/** These start real servers and programs, or read the built page. */
const WITH_SERVER = files('server/**/*', 'compat/**/*', 'tools/**/*', 'conformance/two-armies/*');

/** `npm run test:rest` runs these, and `npm test` doesn't. They replay releases, start many processes or search many games. */
const SLOW = files(
  ...['compat/*', 'compat/mixed/*', 'tools/{fences,package,start,bench/teaching}'],
  ...['server/{damaged-records,fleet,kill,many-servers,two-versions}', 'server/{programs,trust,commands}/*'],
  ...['server/store/{mend-file,store-processes}', 'server/socket/class/records-property'],
  ...['shared/host/march', 'shared/protocols/{raft/search,paxos/march/any-night,paxos/march/near-miss}'],
  'shared/learning/{questions/pinned,questions/answer-keys,puzzles/design,puzzles/puzzles,lessons/any-play}',
);
const SLOW_CLIENT = files(
  ...['client/game/{dawn/one-account,seat/steady-controls}', 'client/ui/diagram/diagram-labels'],
  'client/learning/{puzzles/puzzle-repairs,puzzles/puzzle-words,questions/question-words,course/pinned-exams}',
  'client/protocols/paxos/desk/desk-{lessons,mistakes,scenes}',
  'client/protocols/raft/raft-{board,workshop}',
  'client/learning/{puzzles/puzzle-wins,questions/question-board,workshop/workshop}',
);

/** Longer than any wait within a test, so that the wait says first what did not come. */
const LONGEST_MS = 5 * PATIENCE_MS;

const withServer = (test: Project['test']): Project => ({
  extends: true,
  test: { ...test, globalSetup: 'test/support/postgres-end.ts' },
});

const withPage = (test: Project['test']): Project => ({
  extends: true,
  plugins: [partsAtOnce(), svelte()],
  // Without this, Svelte's server build is taken and nothing can be mounted.
  resolve: { conditions: ['browser'] },
  test: {
    ...test,
    environment: './test/client/support/page.ts',
    setupFiles: ['test/client/support/newcomer.ts'],
    expect: { poll: { timeout: PATIENCE_MS } },
    // An exported picture includes its style sheets as text.
    css: { include: [/\.css\?raw/] },
  },
});

const inTurn = (groupOrder: number) => ({ sequence: { groupOrder } });

export default defineConfig({
  test: {
    execArgv: SHORT_RUN,
    testTimeout: LONGEST_MS,
    hookTimeout: LONGEST_MS,
    // By default one core is left idle: of two that is half.
    maxWorkers: '100%',
    // The files of a worker share its modules, its judge's thread and its page. All workers share one PostgreSQL server.
    isolate: false,
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: files('{shared,conformance}/**/*'),
          exclude: [...WITH_SERVER, ...SLOW],
          ...inTurn(1),
        },
      },
      // These spend most of their time waiting, so they get more workers than there are cores.
      withServer({ name: 'server', include: WITH_SERVER, exclude: SLOW, maxWorkers: 4, ...inTurn(2) }),
      withPage({ name: 'client', include: files('client/**/*'), exclude: SLOW_CLIENT, ...inTurn(3) }),
      withServer({ name: 'slow', include: SLOW, maxWorkers: 3, ...inTurn(4) }),
      withPage({ name: 'slow-client', include: SLOW_CLIENT, ...inTurn(5) }),
    ],
  },
});
