/** Correct programs in four languages pass the real command. The Python and JavaScript ones are finished starters. */
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { isInstalled } from '../../../tools/programs.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { LAB_ENV } from '../../support/programs/cli.ts';
import { isLong } from '../../support/seeds.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { CLI } from '../../support/server-process.ts';

const ROOT = path.join(import.meta.dirname, '../../..');
const source = (file) => path.join(ROOT, 'test/support/programs', file);
const run = promisify(execFile);

async function java(role, folder) {
  await run('javac', ['-d', folder, source('java/Paxos.java')]);
  return ['java', '-cp', folder, 'Paxos', role];
}

/** Every language and every role. The long run checks each language in all its roles. */
const SAMPLE = { Python: ['proposer', 'raft'], JavaScript: ['acceptor'], Perl: ['acceptor'], Java: ['proposer'] };

describe.each([
  ['Python', isInstalled('Python'), (role) => ['python3', source(`python/${role}.py`)]],
  ['JavaScript', true, (role) => [process.execPath, source(`javascript/${role}.mjs`)]],
  ['Perl', isInstalled('Perl'), (role) => ['perl', source(`perl/${role}.pl`)]],
  ['Java', isInstalled('Java'), java],
])('the sample solution in %s', (language, isAvailable, build) => {
  const roles = ['acceptor', 'proposer', ...(language === 'Python' ? ['raft'] : [])];
  describe.runIf(isAvailable).each(isLong ? roles : SAMPLE[language])('as %s', (role) => {
    test.each(isLong ? [1, 2] : [1])('passes the check with seed %i', async (seed) => {
      const folder = temporaryFolder();
      const seconds = PATIENCE_MS / 1000;
      const options = [`--seed=${seed}`, '--json', `--startup=${seconds}`, `--per-line=${seconds}`];
      const args = [...CLI, 'check', role, ...options, '--', ...(await build(role, folder))];
      const { stdout } = await run(process.execPath, args, { cwd: folder, env: LAB_ENV });
      expect(JSON.parse(stdout.trim().split('\n').at(-1))).toMatchObject({ passed: true, seed: String(seed) });
    });
  });
});
