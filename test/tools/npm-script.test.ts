/** Where a command that a package manager has started looks for the user's files. */
import { afterEach, expect, test, vi } from 'vitest';
import { runAsScript } from '../../tools/npm-script.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['npm', { INIT_CWD: '/clone/mine', npm_config_local_prefix: '/clone' }],
  ['Bun', { INIT_CWD: undefined, npm_config_local_prefix: '/clone/mine' }],
])('under %s, paths start from the folder in which the command was typed', async (_, env) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  const run = vi.fn();
  await runAsScript('judge', { usage: '', options: {}, run }, []);
  expect(run.mock.calls[0][2].cwd).toBe('/clone/mine');
});
