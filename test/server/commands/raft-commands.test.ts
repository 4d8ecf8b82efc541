/** The Raft lab's commands, with real processes. */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { raftLab } from '#shared/protocols/raft/programs/lab.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { checkIn, isAlive, PATIENT, pidsIn, start } from '../../support/programs/cli.ts';
import { folderWith, open, zipOf } from '../../support/programs/uploads.ts';

/** Every server ignores signals and has a child. B does `act` in place of its first answer. */
const unruly = (act) => [
  '--',
  'sh',
  '-c',
  `trap '' INT TERM HUP; sleep 600 & echo $$ $! >> "$PIDS"
  while read line; do case "$line" in *'"id":"B"'*) ${act};; *) echo calm >&2; echo {};; esac; done`,
];

async function expectNoneLeft(cwd) {
  expect(pidsIn(cwd).length).toBeGreaterThanOrEqual(4);
  await expect.poll(() => pidsIn(cwd).filter(isAlive), { timeout: PATIENCE_MS }).toEqual([]);
}

test.each([
  ['exits', 'echo Oops >&2; exit 3', PATIENT, /code 3.* server B\.\n[^]*stderr of server B ends with:\n {2}Oops\n$/],
  ['floods stdout', 'yes {}', PATIENT, /too many lines.* server B\./],
  ['never ends its line', 'yes | tr -d "\\n"', PATIENT, /never ends.* server B\./],
  ['hangs and floods stderr', 'yes noise >&2', ['--startup=2'], /did not answer.* server B\.[^]*noise/],
])('the error names the Raft server that %s, and no process is left running', async (_, act, options, message) => {
  const cwd = folderWith({});
  const { code, stderr } = await checkIn(cwd, 'raft', ...options, ...unruly(act));
  expect([code, stderr]).toEqual([2, expect.stringMatching(message)]);
  expect(stderr.length).toBeLessThan(3000);
  await expectNoneLeft(cwd);
});

test('a server that hangs on a command keeps its point for elections, and no process is left', async () => {
  const cwd = folderWith({
    'raft.mjs': `import { appendFileSync } from 'node:fs';
      appendFileSync(process.env.PIDS, process.pid + '\\n');
      await import(${JSON.stringify(pathToFileURL('test/support/programs/raft.mjs'))});
      process.stdin.prependListener('data', (line) => { while (line.includes('"type":"command"')); });`,
  });
  const { code, stderr } = await checkIn(
    cwd,
    'raft',
    '--startup=60',
    '--per-line=4',
    '--',
    process.execPath,
    'raft.mjs',
  );
  expect([code, stderr]).toEqual([
    2,
    expect.stringMatching(/did not answer within 4 s\. It hung on "command"[^]*Election +passed[^]*endless loop/),
  ]);
  await expectNoneLeft(cwd);
});

test('a stage whose games an exception cuts short keeps its point, but is not said to have passed', async () => {
  const cwd = folderWith({});
  const program = [process.execPath, path.resolve('test/support/programs/raft.mjs'), 'indexPastEnd'];
  const { stderr, summary } = await checkIn(cwd, 'raft', ...PATIENT, '--gradescope=results.json', '--', ...program);
  expect(Object.values(summary.scores)).toEqual([1, 1, 0, 1, 1]);
  expect(stderr).toMatch(
    /Replication +passed\n +Network +failed .*\n( +\w+ +point kept, but not fully tested\n){2}"Not fully/,
  );
  const { tests } = JSON.parse(readFileSync(path.join(cwd, 'results.json'), 'utf8'));
  expect(tests.at(-1)).toMatchObject({ score: 1, output: expect.stringContaining('not fully tested') });
});

const ELECTS = [process.execPath, '--no-warnings', path.resolve('test/support/programs/raft.mjs'), 'commitsAtOnce'];

test('the report prints the scores before it explains the failure', async () => {
  const { stdout } = await checkIn(folderWith({}), 'raft', ...PATIENT, '--', ...ELECTS);
  expect(stdout).toMatch(/^Scores: 1 of 5\n +Election +passed\n[^]*Rule R8[^]*--stage replication/);
});

test('--stage passes a finished stage, and gives no scores', async () => {
  const { code, summary } = await checkIn(folderWith({}), 'raft', '--stage=Election', ...PATIENT, '--', ...ELECTS);
  expect([code, summary]).toMatchObject([0, { passed: true, stage: 'election', scores: null }]);
});

test.each([
  [['--stage=basic'], 'Name election, replication'],
  [['--stage=election', '--gradescope=results.json'], 'gives no scores'],
])('check raft refuses the options %j', async (options, message) => {
  const { code, stderr } = await checkIn(folderWith({}), 'raft', ...options, '--', ...ELECTS);
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});

test('`grade` accepts a command without --, but refuses a second zip file', async () => {
  const cwd = folderWith({ 'all/ann/notes.txt': 'Elections work.' });
  const { stderr } = await start(cwd, 'grade', 'raft', 'all', '--no-sandbox', ...PATIENT, ...ELECTS).ended;
  expect(stderr).toContain('ann: failed, 1 of 5');
  expect((await start(cwd, 'grade', 'raft', 'all', 'more.zip').ended).stderr).toContain('Name one zip file');
});

test.each(['SIGINT', 'SIGKILL'])('--verbose names each server, and %s ends them all', async (signal) => {
  const cwd = folderWith({});
  const { child, output } = start(cwd, 'check', 'raft', '--verbose', ...PATIENT, ...unruly('echo stuck >&2; wait'));
  await expect
    .poll(() => output.stderr, { timeout: PATIENCE_MS })
    .toMatch(/\[server A\] → \{\}\n[^]*\[server B\] stuck/);
  child.kill(signal);
  await expectNoneLeft(cwd);
});

test('grade raft scores elections, keeps the instructor’s edits, and its file can’t be overwritten by a Paxos run', async () => {
  const sample = path.resolve('test/support/programs/raft.mjs');
  const files = {
    'Ann_1_assignsubmission_file/raft/raft.sh': `#!/bin/sh\nexec "${process.execPath}" "${sample}" throwsOnCommands\n`,
    'Bo_2_assignsubmission_file/Raft (1).mjs': readFileSync('examples/starters/javascript/raft.mjs'),
  };
  const last = { 'Cy_3_assignsubmission_file/draft.txt': 'Sorry.' };
  const cwd = folderWith({ 'all.zip': zipOf({ ...files, ...last }), 'last.zip': zipOf(last), 'raft/ann/': '' });
  const file = path.join(cwd, 'grades.csv');
  const rows = () => Papa.parse(readFileSync(file, 'utf8'), { header: true }).data;
  const grade = (...args) => start(cwd, 'grade', '--no-sandbox', ...args, ...PATIENT).ended;

  await grade('raft', 'last.zip');
  writeFileSync(file, Papa.unparse(rows().map((row) => ({ ...row, total: '2', comment: 'Oral exam' }))));
  expect((await grade('raft', 'all.zip')).code).toBe(0);
  expect(rows()).toMatchObject([
    { name: 'Ann', total: '1', max: '5', status: 'error', raft_election: '1', raft_replication: '0' },
    { name: 'Bo', total: '0', status: 'failed', reason: expect.stringMatching(/No progress.* for the Raft server\.$/) },
    { name: 'Cy', total: '2', computed_total: '0', status: 'missing', comment: 'Oral exam' },
  ]);
  for (const row of rows().slice(0, 2)) {
    expect(raftLab.roles[0].load(readFileSync(path.join(cwd, row.raft_record), 'utf8'))).not.toBeNull();
    expect(readFileSync(path.join(cwd, row.raft_feedback), 'utf8')).not.toMatch(/--open|--replay/);
  }

  // Alone, "raft" is the name of the download.
  expect(await grade('raft')).toMatchObject({ code: 1, stderr: expect.stringContaining('the grades of another lab') });
  expect(rows()).toHaveLength(3);
});

test.each([
  [
    ['class/raft-ann/raft.py', 'class/raft-bo/raft.py'],
    ['raft-ann', 'raft-bo'],
  ],
  [['ann/raft/raft.py', 'ann/notes/a.md'], ['ann']],
])('the files %j are read as the submissions %j', async (files, names) => {
  const { submissions } = await open(folderWith(Object.fromEntries(files.map((file) => [file, '']))), raftLab);
  expect(submissions.map(({ name }) => name)).toEqual(names);
});
