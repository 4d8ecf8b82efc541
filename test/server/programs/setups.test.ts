/** A program that never answers gets a score only if its toolchain is known to work. */
import { chmodSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { gradedAt } from '../../support/programs/graded.ts';
import { SANDBOX_IF_POSSIBLE } from '../../support/programs/sandbox.ts';
import { folderWith } from '../../support/programs/uploads.ts';

const shell = (script) => `#!/bin/sh\n${script}\n`;
const CORRECT = readFileSync(path.join(import.meta.dirname, '../../support/programs/javascript/acceptor.mjs'));
const RUN = `"${process.execPath}" main.mjs`;
const BLANK = { status: 'ungraded', total: '', reason: expect.stringMatching(/^The fault may lie with this machine/) };

/** Grades on a machine whose PATH starts with these scripts. */
function gradedWith(tools, submissions, options = []) {
  const scripts = Object.entries(tools).map(([name, script]) => [`bin/${name}`, shell(script)]);
  const home = folderWith({ ...Object.fromEntries(scripts), ...submissions });
  for (const [file] of scripts) chmodSync(path.join(home, file), 0o755);
  const variables = { PATH: `${home}/bin:${process.env.PATH}` };
  return gradedAt(home, [...SANDBOX_IF_POSSIBLE, '--jobs=1', ...options], variables);
}

test.each([
  ['exits', 'echo No settings >&2; exit 1', 'No settings', []],
  ['complains on stdout', 'echo No plugin; echo Try again; exit 1', 'No plugin', []],
  ['hangs', 'exec sleep 600', 'time limit', ['--time-limit=2']],
])(
  'a build tool that %s leaves correct work ungraded, with its error in the feedback',
  async (_, build, error, limit) => {
    const options = ['--acceptor', `build && ${RUN}`, ...limit];
    const { ann } = await gradedWith({ build }, { 'in/ann/main.mjs': CORRECT }, options);
    expect(ann).toMatchObject(BLANK);
    expect(ann.feedback).toMatch(new RegExp(`^The fault may lie with this machine[^]*${error}`));
  },
);

test('broken work gets 0 once a later submission shows that its setup works, but not if its build file differs', async () => {
  const submissions = {
    'in/ann/main.mjs': 'not JavaScript',
    'in/ann/pom.xml': 'usual',
    'in/bo/main.mjs': CORRECT,
    'in/bo/pom.xml': 'usual',
    'in/cy/main.mjs': CORRECT,
    'in/cy/pom.xml': 'with a plugin that this machine lacks',
  };
  const graded = await gradedWith({ build: 'grep -q usual pom.xml' }, submissions, ['--acceptor', `build && ${RUN}`]);
  expect(graded).toMatchObject({ ann: { status: 'error', total: '0' }, bo: { total: '5' }, cy: BLANK });
  expect(graded.ann.feedback).not.toContain('The fault may lie');
});

test("a classmate's script that works says nothing about the tools of another script", async () => {
  const submissions = {
    'in/ann/acceptor.sh': shell(`make && ${RUN}`),
    'in/ann/main.mjs': CORRECT,
    'in/bo/acceptor.sh': shell(RUN),
    'in/bo/main.mjs': CORRECT,
  };
  expect(await gradedWith({ make: 'exit 2' }, submissions)).toMatchObject({ ann: BLANK, bo: { total: '5' } });
});

test('a file that crashes gets 0 by itself only if its interpreter can run an empty program', async () => {
  const submissions = { 'in/ann/acceptor.py': 'pass', 'in/bo/acceptor.mjs': 'null.x' };
  expect(await gradedWith({ python3: 'test "$1" = --version' }, submissions)).toMatchObject({
    ann: BLANK,
    bo: { status: 'error', total: '0' },
  });
});
