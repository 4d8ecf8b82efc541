/** The `starter` command and the programs that it writes. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { isInstalled } from '../../../tools/programs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { CLI } from '../../support/server-process.ts';

const starter = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, [...CLI, 'starter', ...args], { cwd, encoding: 'utf8' });

const init = { type: 'init', acceptors: ['A1', 'A2', 'A3'], stored: null };
const INPUT = {
  acceptor: [
    { ...init, id: 'A1' },
    { type: 'prepare', from: 'P1', n: 1 },
    { type: 'accept', from: 'P1', n: 1, value: '六点' },
  ],
  proposer: [
    { ...init, id: 'P1', value: '六点', first: 1, step: 3 },
    { type: 'timeout' },
    { type: 'promise', from: 'A1', n: 1, accepted: null },
    { type: 'accepted', from: 'A1', n: 1, value: '六点' },
    { type: 'reject', from: 'A2', n: 1, promised: 2 },
  ],
  raft: [
    { type: 'init', id: 'A', servers: ['A', 'B', 'C'], stored: null },
    { type: 'command', command: '六点' },
    ...['timeout', 'heartbeat', 'requestVote', 'requestVoteReply', 'appendEntries', 'appendEntriesReply'].map(
      (type) => ({ type }),
    ),
  ],
};

test.for([
  ['javascript', process.execPath, 'mjs'],
  ['python', 'python3', 'py'],
])(
  'the %s starters answer every line with {}, even in a CommonJS package and an ASCII locale',
  ([language, interpreter, extension], { skip }) => {
    skip(language === 'python' && !isInstalled('Python'));
    const cwd = temporaryFolder();
    writeFileSync(path.join(cwd, 'package.json'), '{"type":"commonjs"}');
    expect(starter(cwd, language).status).toBe(0);
    expect(starter(cwd, 'raft', language).stdout).toMatch(/Wrote RAFT-LAB\.md[^]*check raft -- /);
    for (const [role, lines] of Object.entries(INPUT)) {
      const input = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
      const env = { ...process.env, PYTHONIOENCODING: 'ascii' };
      const run = spawnSync(interpreter, [`${role}.${extension}`], { cwd, env, input, encoding: 'utf8' });
      expect(run).toMatchObject({ status: 0, stdout: '{}\n'.repeat(lines.length) });
    }
  },
);

test('the starter command creates the folder, keeps existing files, and prints the next command with its path quoted', () => {
  const cwd = temporaryFolder();
  expect(starter(cwd, 'python', 'my lab').stdout).toContain("acceptor -- python3 'my lab/acceptor.py'");
  const folder = path.join(cwd, 'my lab');
  expect(readdirSync(folder).sort()).toEqual(['LAB.md', 'LAB.zh.md', 'acceptor.py', 'proposer.py']);
  writeFileSync(path.join(folder, 'acceptor.py'), 'mine');
  expect(starter(folder, 'python')).toMatchObject({ status: 0, stdout: expect.stringContaining('Kept acceptor.py') });
  expect(readFileSync(path.join(folder, 'acceptor.py'), 'utf8')).toBe('mine');
});

test('“raft” given after the language argument is read as a folder name, and gets the Paxos starters', () => {
  const cwd = temporaryFolder();
  expect(starter(cwd, 'python', 'raft').stdout).toContain('three-armies starter raft python');
  expect(readdirSync(path.join(cwd, 'raft')).sort()).toEqual(['LAB.md', 'LAB.zh.md', 'acceptor.py', 'proposer.py']);
});

test.each([
  [['rust'], 2, 'There is no starter for "rust". Use python or javascript.'],
  [['python', 'file'], 1, 'Cannot write to the folder'],
])('%j exits with %i and writes nothing', (args, status, words) => {
  const cwd = temporaryFolder();
  writeFileSync(path.join(cwd, 'file'), '');
  expect(starter(cwd, ...args)).toMatchObject({ status, stderr: expect.stringContaining(words) });
  expect(readdirSync(cwd)).toEqual(['file']);
});
