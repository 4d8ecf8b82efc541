/** `check` and the program's process, with programs that go wrong as a beginner's do. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { Program } from '#server/programs/program.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { initFor, readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { checkIn, isAlive, start } from '../../support/programs/cli.ts';

const ROOT = path.join(import.meta.dirname, '../../..');
const SAMPLE = [process.execPath, path.join(ROOT, 'test/support/programs/paxos.mjs')];
const cwd = mkdtempSync(path.join(tmpdir(), 'check-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const shell = (script) => ['sh', '-c', script];

const check = (...args) => checkIn(cwd, ...args);

// This bug fails in basic play, which ends the check. grade.test.ts has a program that plays every game.
test('a bug gives exit code 1, the rule, the messages and a record', async () => {
  const { code, stdout, summary } = await check('acceptor', '--', ...SAMPLE, 'invents-vote', '--help');
  expect(code).toBe(1);
  expect(summary).toEqual({
    passed: false,
    games: expect.any(Number),
    rules: ['G6'],
    record: expect.any(String),
    seed: '1',
    role: 'acceptor',
    remarks: [],
    scores: { basic: 0, rivals: 0, network: 0, crashes: 0, progress: 0 },
  });
  expect(stdout).toMatch(/Rule G6 is broken[^]*← prepare\(\d\) from P\d\n {2}→ store \{"promised":\d/);
  expect(readRecord(readFileSync(summary.record, 'utf8')).ok).toBe(true);
});

test('a program that keeps state across init messages is told that this is the cause', async () => {
  const program = `let [promised, accepted] = [0, null];
    require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { type, from: to, n, value } = JSON.parse(line);
      if (type === 'init' || n < promised) return console.log('{}');
      const reply = type === 'prepare' ? { type: 'promise', accepted } : { type: 'accepted', value };
      [promised, accepted] = [n, type === 'accept' ? { n, value } : accepted];
      console.log(JSON.stringify({ store: { promised, accepted }, send: [{ to, n, ...reply }] }));
    });`;
  const { code, stdout } = await check('acceptor', '--', process.execPath, '-e', program);
  expect([code, stdout]).toEqual([1, expect.stringContaining('keep something from an earlier game')]);
});

test("a crash gives exit code 2, the input line and the program's stderr", async () => {
  const { code, stderr, summary } = await check(
    'proposer',
    '--',
    ...shell('read a; echo {}; read a; echo Oops >&2; exit 3'),
  );
  expect([code, summary.passed]).toEqual([2, false]);
  expect(stderr).toMatch(/exited with code 3[^]*Input line 2: \{"type":"timeout"\}[^]*Oops/);
});

test.each(['SIGINT', 'SIGKILL'])(
  'a program that ignores signals is ended with its children when the command gets %s',
  async (signal) => {
    const stubborn = shell(`trap '' INT TERM HUP; sleep 600 & echo "pids $$ $!" >&2; wait`);
    const { child, output } = start(cwd, 'check', 'acceptor', '--verbose', '--', ...stubborn);
    await expect.poll(() => output.stderr, { timeout: PATIENCE_MS }).toMatch(/pids \d+ \d+\n/);
    const pids = /pids (\d+) (\d+)/.exec(output.stderr).slice(1).map(Number);
    expect(pids.map(isAlive)).toEqual([true, true]);
    child.kill(signal);
    await expect.poll(() => pids.map(isAlive), { timeout: PATIENCE_MS }).toEqual([false, false]);
  },
);

const PROMPT = { first: PATIENCE_MS, later: PATIENCE_MS, grace: PATIENCE_MS };
const SECOND_LINE_LATE = { ...PROMPT, later: 50 };

test.each([
  ['is missing', ['./no-such-program'], PROMPT, /Cannot run "\.\/no-such-program": no such program/],
  ['prints debug output', shell('read a; echo Starting; echo {}; cat'), PROMPT, /line 1[^]*Starting[^]*stderr/],
  ['echoes its input', shell('while read a; do echo "$a"; echo {}; done'), PROMPT, /too many lines/],
  ['never ends its line', shell('yes | tr -d "\\n"'), PROMPT, /never ends[^]*line 1/],
  ['ends its line one byte too late', shell('read a; printf "%1048576s\\n" {}; cat'), PROMPT, /within 1 MB/],
  ['omits the newline', shell('read a; echo {}; read a; printf {}; sleep 600'), { ...PROMPT, later: 1000 }, /newline/],
  ['does not flush', shell('read a; echo {}; cat >/dev/null; echo {}'), SECOND_LINE_LATE, /line 2[^]*Flush stdout/],
  ['hangs', shell('read a; echo {}; sleep 600'), { ...SECOND_LINE_LATE, grace: 50 }, /line 2[^]*endless loop/],
  ['exits and leaves a child', shell('sleep 600 & exit 0'), PROMPT, /exited with code 0[^]*line 1/],
])('the error for a program that %s explains that cause', async (_, command, patience, message) => {
  const program = new Program(command, { readOutput, cwd, log: () => undefined, patience });
  const talk = async () => {
    await program.ask(initFor('A1', 3, null));
    await program.ask({ type: 'prepare', from: 'P1', n: 1 });
    await program.confirmLockstep();
  };
  await expect(talk()).rejects.toThrow(message);
  program.stop();
});
