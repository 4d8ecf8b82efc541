/** Whose fault it is when a program doesn't answer, and which line of its stderr says why. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { diagnoseFailure } from '#server/programs/grading/diagnose.ts';
import { findProgram } from '#server/programs/grading/find-program.ts';
import { Program } from '#server/programs/program.ts';
import { errorMessageIn, stderrExcerpt, stderrInExcerpt } from '#server/programs/stderr.ts';
import { initFor, readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { folderWith, uploaded } from '../../support/programs/uploads.ts';
import { roleNamed } from '../../support/programs/roles.ts';

const patience = { first: PATIENCE_MS, later: PATIENCE_MS, grace: 0 };
const script = (text) => ({ 'acceptor.sh': `#!/bin/sh\n${text}\n` });

/** Runs the acceptor until it fails. */
async function obstacleOf(files, line) {
  const command = line === null ? null : ['/bin/sh', '-c', line];
  const copy = await uploaded(files, command);
  const launch = findProgram(copy, roleNamed('acceptor'), command);
  let stderr = '';
  const program = new Program(launch.command, {
    readOutput,
    cwd: launch.cwd,
    log: (text) => (stderr += text),
    patience,
  });
  const { message: error } = await program.ask(initFor('A1', 3, null)).catch((thrown) => thrown);
  program.stop();
  return diagnoseFailure({ copy, wrapper: [], role: roleNamed('acceptor'), launch, error, stderr });
}

test.each([
  ['the command', { 'acceptor.rb': '' }, 'ruby0 acceptor.rb', 'ruby0'],
  ['a later step', { 'a.c': '' }, 'true && X=1 exec gcc0 a.c && ./acceptor', 'gcc0'],
  ['a command that hides stderr', { 'a.c': '' }, 'gcc0 a.c 2>/dev/null && ./acceptor', 'gcc0'],
  ['a script', script('exec ruby0 a.rb'), null, 'ruby0'],
  ['a script that gives up', script('gcc0 a.c || exit 1'), null, 'gcc0'],
  ['a script, by its path', script('/opt/none/ruby a.rb'), null, '/opt/none/ruby'],
  ['a #! line', { acceptor: '#!/opt/none/ruby\n' }, null, '/opt/none/ruby'],
  ['a #! line with env', { acceptor: '#!/usr/bin/env ruby0\n' }, null, 'ruby0'],
  ['the #! line of a second script', { ...script('./b'), b: '#!/opt/none/ruby\n' }, null, '/opt/none/ruby'],
  ['a Makefile', { Makefile: 'CC = gcc0\nall:\n\t$(CC) a.c\n' }, 'make -s && ./acceptor', /gcc0|make/],
])('a tool that this machine lacks is named when it is in %s', async (_, files, line, tool) => {
  const { status, reason } = await obstacleOf(files, line);
  expect([status, reason.split(' is not installed')[0]]).toEqual(['ungraded', expect.stringMatching(tool)]);
});

test('a machine without Python leaves a Python program ungraded', async () => {
  vi.stubEnv('PATH', folderWith({}));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await obstacleOf({ 'acceptor.py': '' }, null)).reason).toMatch(/^python3 is not installed/);
});

test.each([
  ['a Windows program', { 'acceptor.exe': 'MZ\0\0' }, null, 'ungraded', 'another system'],
  [
    'a declared package',
    { 'acceptor.js': "require('left-out')", 'package.json': '{"dependencies":{"left-out":"1"}}' },
    null,
    'ungraded',
    'package left-out',
  ],
  ['a helper elsewhere', { 'acceptor.js': "require('./lib/util')", 'util.js': '' }, null, 'unclear', 'util.js'],
  [
    'a flattened folder',
    { 'acceptor.js': '' },
    `"${process.execPath}" src/acceptor.js`,
    'unclear',
    'no src/acceptor.js',
  ],
  ["make's echo", { Makefile: 'all:\n\ttouch a\n' }, 'make && ./acceptor', 'ungraded', 'make'],
  ['the wrong interpreter', { 'acceptor.py': 'def f(): pass' }, 'node acceptor.py', 'ungraded', "node can't run"],
  ['a file without an interpreter', { 'acceptor.py': '' }, 'acceptor.py', 'ungraded', 'Put its interpreter'],
  ['Python without an extension', { acceptor: 'def f():\n  print(1)\n' }, null, 'unclear', 'no #! line'],
  ['a Python package', { 'lab/acceptor.py': 'import lab.a', 'lab/a.py': '' }, null, 'unclear', 'as a package'],
  ['a relative import', { 'acceptor.py': 'from . import a', 'a.py': '' }, null, 'unclear', 'as a package'],
  [
    'a package with another name',
    { 'acceptor.py': 'import lo4', 'requirements.txt': 'left-out4==1.0' },
    null,
    'ungraded',
    'left-out4',
  ],
  ['another name', { 'main.sh': '' }, 'sh acceptor.sh', 'unclear', 'main.sh'],
  ['no program', { 'proposer.sh': '' }, 'sh acceptor.sh', 'missing', 'no acceptor.sh'],
])(
  'a submission with %s gets its own status and reason, and is not reported as a crash',
  async (_, files, line, status, words) => {
    expect(await obstacleOf(files, line)).toEqual({ status, reason: expect.stringContaining(words) });
  },
);

test.each([
  ['exits with 127', script('exit 127'), null],
  ['exits with 127 under a command', script('exit 127'), 'cd . && sh acceptor.sh'],
  ['imitates a shell', script('echo "sh: 1: ruby0: not found" >&2; exit 127'), null],
  ['blames a tool that is there', script('echo "sh: 1: sh: not found" >&2; exit 127'), null],
  ['claims that the disk is full', script('echo "No space left on device" >&2; exit 1'), null],
  ['reads a file that it lacks', script('cat notes'), null],
  ['crashes after a harmless complaint', script('clear0; echo "TypeError: x" >&2; exit 1'), null],
  ['crashes and has an unused #! line', { 'acceptor.js': '#!/opt/none/node\nnull.x' }, null],
  ['prints a greeting', script('echo Hi'), 'sh acceptor.sh'],
  ['imports what it never declared', { 'acceptor.py': 'import lo4' }, null],
  ['is a shell script without a #! line', { acceptor: 'exit 1' }, null],
  ['omits an extension', { 'acceptor.mjs': "import './util'", 'util.mjs': '' }, null],
  ['imports what it never sent', { 'acceptor.js': "require('./util')" }, null],
  [
    'fails to compile',
    { 'acceptor.c': '' },
    'echo "acceptor.c:1: error: x.h: No such file" >&2 && false && ./acceptor',
  ],
])('a program that %s is blamed for its failure, not the grading machine', async (_, files, line) => {
  expect(await obstacleOf(files, line)).toBeNull();
});

test.each([
  [['java', 'Acceptor'], 'The program exited\n  Input line 1:', 'Could not find or load main class', 'Run javac first'],
  [['java'], 'The program did not answer\n  Input line 1:', '', 'no program to run'],
  [['java Acceptor.java'], 'Cannot run', '', 'in quotes'],
])('a faulty grading command %j leaves the submission ungraded, with advice', async (command, error, stderr, words) => {
  const copy = await uploaded({ 'Acceptor.java': '' }, command);
  const obstacle = diagnoseFailure({
    copy,
    wrapper: [],
    role: roleNamed('acceptor'),
    launch: { cwd: copy.root, command },
    error,
    stderr,
  });
  expect(obstacle).toEqual({ status: 'ungraded', reason: expect.stringContaining(words) });
});

const FRAMES = '    at f (a.js:1:1)\n'.repeat(40);

test.each([
  ['Node', 'a.js:1\ns.promised;\n  ^\n\n', 'TypeError: Cannot read properties', `${FRAMES}\nNode.js v20.20.2`],
  ['Node with a code', '', "Error [ERR_X]: Cannot find 'a'", `${FRAMES} {\n  code: 'ERR_X'\n}\n\nNode.js v20.20.2`],
  [
    'Node with a string',
    "a.js:1\nthrow 'no vote'\n^\n",
    'no vote',
    '(Use `node --trace-uncaught`)\n\nNode.js v20.20.2',
  ],
  ['Python', 'ValueError: old\nTraceback:\n  File "a.py", line 1\n    f()\n', 'Stale: round 3', 'and more'],
  ['Java', '', 'Exception in thread "main" java.lang.NullPointerException: s', '\tat A.main(A.java:3)'],
  ['Go', '', 'panic: assignment to entry in nil map', '\ngoroutine 1 [running]:\nmain.main()\nexit status 2'],
  ['Rust', "thread 'main' panicked at a.rs:2:5:\n", 'no promise', 'note: run with `RUST_BACKTRACE=1`'],
  ['Ruby', '', "a.rb:1:in 'f': undefined method 'n' for nil (NoMethodError)", "\tfrom a.rb:2:in '<main>'"],
  ['a compiler', '', "a.c:1:1: error: unknown type name 'x'", '    1 | x\nmake: *** [Makefile:2: a] Error 1'],
  ['anything else', 'starting\n', 'Oops', ''],
])('the message of an error is found in the output of %s', (_, before, message, after) => {
  expect(errorMessageIn(stderrInExcerpt(stderrExcerpt(`${before}${message}\n${after}\n`)))).toBe(message);
});
