/** Programs that don't start, start slowly, or come with a banner. */
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { checkCommand } from '#server/commands/check.ts';
import { runCommand } from '#server/commands/command.ts';
import { timeoutsFrom } from '#server/commands/patience.ts';
import { playCommand } from '#server/commands/play.ts';
import { Program } from '#server/programs/program.ts';
import { bannerAdvice, spawnErrorWords } from '#server/programs/start-advice.ts';
import { initFor, readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ROOT = path.join(import.meta.dirname, '../../..');
const PATIENT = { first: PATIENCE_MS, later: PATIENCE_MS, grace: PATIENCE_MS };
const ANSWERS = 'while read a; do echo {}; done';
const INIT = initFor('A1', 3, null);

function folderWith(files) {
  const cwd = temporaryFolder();
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text, { mode: 0o755 });
  return cwd;
}

function start(command, files = {}) {
  const program = new Program(command, { readOutput, cwd: folderWith(files), log: () => undefined, patience: PATIENT });
  onTestFinished(() => program.stop());
  return program;
}

/** `check` asks at once, while `play` watches the program until a game begins. */
async function expectFromBoth(command, files, words) {
  await expect(start(command, files).ask(INIT)).rejects.toThrow(words);
  const waiting = start(command, files);
  await vi.waitFor(() => expect(() => waiting.confirmRunning()).toThrow(words), { timeout: PATIENCE_MS, interval: 5 });
}

test.each([
  ['a file as a folder', ['./a/x'], '', 'a part of its path is a file'],
  ['a folder', ['./'], '', 'it is a folder'],
  ['a NUL', ['sh', 'a\0'], '', 'NUL character'],
  ['an endless argument', ['sh', 'x'.repeat(3_000_000)], '', 'too long'],
  ['a file without its folder', ['a'], '#!/bin/sh\n', 'Write ./a'],
  ['CRLF after #!', ['./a'], '#!/bin/sh\r\n', 'Windows line ends (CRLF)'],
  ['CRLF after #! and env', ['./a'], '#!/usr/bin/env sh\r\n', 'Windows line ends (CRLF)'],
  ['CRLF in a shell script', ['sh', 'a'], 'while read a; do\r\necho {}\r\ndone\r\n', 'Windows line ends (CRLF)'],
  ['a missing interpreter', ['./a'], '#!/opt/none/python3\n', 'interpreter "/opt/none/python3"'],
  ['a missing interpreter after env', ['./a'], '#!/usr/bin/env python0\n', 'interpreter "python0"'],
  ['a byte-order mark before #!', ['./a'], '\uFEFF#!/usr/bin/env python3\nprint({})\n', 'byte-order mark'],
  ['a script without #!', ['./a'], 'print({})\n', 'no #! line'],
  ['a sound script that exits', ['./a'], '#!/usr/bin/env sh\nexit 3\n', 'keep reading until stdin closes'],
])('when a program fails to start, %s is named as the cause', (_, command, text, words) =>
  expectFromBoth(command, { a: text }, words),
);

test('a kind of file that the system refuses is named as the cause', () => {
  const error = Object.assign(new Error('spawn EINVAL'), { code: 'EINVAL' });
  expect(spawnErrorWords(['a.ps1'], ROOT, error)).toContain("can't start that kind of file");
});

test('a byte-order mark, the colour reset of a quiet Maven, and CRLF in the output are accepted', async () => {
  const program = start(['sh', '-c', String.raw`printf '\357\273\277\033[0m'; while read a; do printf '{}\r\n'; done`]);
  for (const input of [INIT, INIT]) await expect(program.ask(input)).resolves.toMatchObject({ send: [] });
});

describe('a build tool’s banner in the output', () => {
  test('is attributed to npm, and the suggested command works', async () => {
    const files = { 'package.json': JSON.stringify({ name: 'lab', version: '1.0.0', scripts: { start: ANSWERS } }) };
    // `npm run --silent` would hand its level down.
    vi.stubEnv('npm_config_loglevel', 'notice');
    vi.stubEnv('npm_config_update_notifier', 'false');
    onTestFinished(() => void vi.unstubAllEnvs());
    await expectFromBoth(['npm', 'start'], files, /> lab@1.0.0 start[^]*npm wrote this[^]*-- npm --silent start/);
    await expect(start(['npm', '--silent', 'start'], files).ask(INIT)).resolves.toMatchObject({ send: [] });
  });

  test.each([
    ['yarn run v1.22.22\n$ node a.js\n', 'yarn --silent'],
    ['\n> lab@1.0.0 start /home/lab\n> node a.js\n', 'pnpm --silent'],
    ['[\x1b[1;34mINFO\x1b[m] Scanning for projects...\n', 'mvn --quiet'],
    ['\n> Task :compileJava\n', 'gradle --quiet'],
    ['   Compiling lab v0.1.0\n', 'cargo run --quiet'],
    ['Building...\n', 'dotnet run --no-build'],
  ])('%j is recognised behind a script', (text, quiet) => {
    expect(bannerAdvice(['./run.sh'], text)).toContain(quiet);
  });

  test("is suspected from the command, but a program's own mistakes are not blamed on a tool", () => {
    expect(bannerAdvice(['make', 'run'], 'cc -o a a.c\n')).toMatch(/If your program wrote this.*make --silent/);
    expect(bannerAdvice(['npm', '-s', 'start'], "{ send: 'x' }\n")).toBeNull();
    expect(bannerAdvice(['python3', 'a.py'], '[INFO] starting\n')).toBeNull();
  });
});

describe('the commands', () => {
  afterEach(() => {
    vi.restoreAllMocks();
    process.exitCode = undefined;
  });

  async function run(command, ...args) {
    const [log, error] = ['log', 'error'].map((name) => vi.spyOn(console, name).mockImplementation(() => undefined));
    await runCommand(command, { name: 'three-armies', args, cwd: folderWith({ a: '' }) });
    return { code: process.exitCode, last: log.mock.lastCall?.[0], error: error.mock.lastCall?.[0] };
  }

  test('check ends with its JSON and exit code 2 when spawn throws', async () => {
    const { code, last } = await run(checkCommand, 'acceptor', '--json', '--', './a/x');
    expect(code).toBe(2);
    expect(JSON.parse(last)).toMatchObject({ passed: false, error: expect.stringContaining('Cannot run "./a/x"') });
  });

  test('a slow start is not called a loop, and the message names --startup', async () => {
    const { code, error } = await run(checkCommand, 'acceptor', '--startup', '0.05', '--', 'sleep', '600');
    expect(code).toBe(2);
    expect(error).toMatch(/within 0.05 s[^]*compiling or starting[^]*--startup SECONDS[^]*build it first/);
    expect(error).not.toContain('loop');
  });

  test('a slow answer names --per-line', async () => {
    const times = ['--startup', '600', '--per-line', '0.05'];
    const { error } = await run(checkCommand, 'acceptor', ...times, '--', 'sh', '-c', 'read a; echo {}; sleep 600');
    expect(error).toMatch(/within 0.05 s[^]*--per-line SECONDS/);
  });

  test('the timeouts are 10 s at startup and 2 s per line, unless an option raises them', () => {
    expect(timeoutsFrom({})).toMatchObject({ first: 10_000, later: 2000 });
    expect(timeoutsFrom({ startup: '30', 'per-line': '5' })).toMatchObject({ first: 30_000, later: 5000 });
  });

  test.each(['0', 'soon', '1e9'])('--startup %s is refused by check and play', async (seconds) => {
    const refusal = { code: 2, error: expect.stringContaining('--startup needs a number above 0') };
    const rest = ['--startup', seconds, '--', 'true'];
    expect(await run(checkCommand, 'acceptor', ...rest)).toMatchObject(refusal);
    expect(await run(playCommand, '127.0.0.1:1', 'K7Q4MX', 'A1', ...rest)).toMatchObject(refusal);
  });
});

test('on Windows, a .cmd file is started through cmd.exe, and taskkill ends its tree', () => {
  const cwd = folderWith({
    'run.cmd': '@node acceptor.mjs\r\n',
    'cmd.exe': `#!/bin/sh\necho $$ "$@" > "$0.log"\n${ANSWERS}\n`,
    taskkill: '#!/bin/sh\necho "$@" > "$0.log"\n',
  });
  const env = { ...process.env, comspec: path.join(cwd, 'cmd.exe'), PATH: `${cwd}:${process.env.PATH}` };
  const args = ['tools/run.mjs', 'test/support/programs/as-windows.ts', cwd, './run.cmd', 'a&b'];
  expect(spawnSync(process.execPath, args, { cwd: ROOT, env, encoding: 'utf8' }).stdout).toContain('"send":[]');
  const [pid, ...words] = readFileSync(path.join(cwd, 'cmd.exe.log'), 'utf8').trim().split(' ');
  expect(words.join(' ')).toMatch(/ \/c "".*run\.cmd" "a&b""$/);
  expect(readFileSync(path.join(cwd, 'taskkill.log'), 'utf8')).toBe(`/pid ${pid} /T /F\n`);
});
