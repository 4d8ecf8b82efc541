/** `grade` and Gradescope's file, with submissions as an LMS's download has them. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import Papa from 'papaparse';
import { afterAll, expect, test } from 'vitest';
import { writeGradescope } from '../../server/programs/gradescope.ts';
import { findProgram, findSubmissions } from '../../server/programs/grading/submissions.ts';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { AREAS, NO_SCORES } from '../../shared/paxos/programs/check.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { CLI } from '../support/server-process.ts';

const ROOT = path.join(import.meta.dirname, '..', '..');
const scratch = mkdtempSync(path.join(tmpdir(), 'grade-'));
afterAll(() => rmSync(scratch, { recursive: true }));

const read = (...parts) => readFileSync(path.join(...parts), 'utf8');
const shell = (script) => `#!/bin/sh\n${script}\n`;
const sample = (trait = '') => shell(`exec "${process.execPath}" "${ROOT}/test/support/programs/paxos.mjs" ${trait}`);
const STARTER = read(ROOT, 'examples/starters/python/acceptor.py');

/** Ignores signals, and has a child in its own group and, on Linux, one in a session of its own. */
const STUBBORN = `trap '' INT TERM HUP; sleep 600 & near=$!
${process.platform === 'linux' ? 'setsid' : ''} sleep 600 & echo $$ $near $! >> "$PIDS"`;

/** A name that ends in a slash is an empty folder. No file is executable, as after unpacking a zip. */
function folderWith(files) {
  const folder = mkdtempSync(path.join(scratch, 'case-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.join(folder, name.replace(/[^/]*$/, '')), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

function start(cwd, ...args) {
  const env = { ...process.env, PIDS: path.join(cwd, 'pids') };
  const child = spawn(process.execPath, [...CLI, ...args], { cwd, env });
  let stderr = '';
  child.stderr.on('data', (text) => (stderr += text));
  return { child, ended: once(child, 'close').then(([code]) => ({ code, stderr })) };
}

const PATIENT = [`--startup=${PATIENCE_MS / 1000}`, `--per-line=${PATIENCE_MS / 1000}`];
const rowsIn = (cwd) => Papa.parse(read(cwd, 'grades.csv'), { header: true }).data;
const pidsIn = (cwd) => (existsSync(path.join(cwd, 'pids')) ? read(cwd, 'pids').match(/\d+/g) : null) ?? [];

function isAlive(pid) {
  try {
    // A killed process stays listed as a zombie until something reaps it.
    process.kill(Number(pid), 0);
    return !/\) Z/.test(process.platform === 'linux' ? read(`/proc/${pid}/stat`) : '');
  } catch {
    return false;
  }
}

test('every kind of submission gets its row, and none is changed or left running', async () => {
  const cwd = folderWith({
    'in/王伟 2024/lab 3/acceptor': sample(),
    'in/王伟 2024/__MACOSX/acceptor': '',
    'in/=1+1/acceptor': sample('invents-vote'),
    'in/-empty/': '',
    'in/flood/acceptor': shell(`${STUBBORN}; touch litter; yes | head -c 1000000 >&2; yes`),
    'in/quits/acceptor': shell('echo Oops >&2; exit 3'),
    'in/zipped/lab.zip': '',
    'in/late.zip': '',
    'in/__MACOSX/quits/': '',
    'in/index.html': '',
  });
  const files = () => readdirSync(path.join(cwd, 'in'), { recursive: true });
  const before = files();
  const { code, stderr } = await start(cwd, 'grade', 'acceptor', 'in', '--seed=7', '--jobs=2', ...PATIENT).ended;
  expect([code, stderr]).toEqual([0, expect.stringMatching(/Skipping .*index\.html[^]*\[7\/7\]/)]);

  const rows = rowsIn(cwd);
  expect(rows.map(({ submission, total, status, reason }) => [submission, total, status, reason])).toEqual([
    ["'-empty", '0', 'missing', 'The submission has no files.'],
    ["'=1+1", '0', 'failed', expect.stringMatching(/G6/)],
    ['flood', '0', 'error', expect.stringContaining('not valid')],
    ['late.zip', '', 'unopened', 'Unpack late.zip, and grade again.'],
    ['quits', '0', 'error', expect.stringContaining('exited with code 3')],
    ['zipped', '', 'unopened', 'Unpack lab.zip, and grade again.'],
    ['王伟 2024', '5', 'passed', ''],
  ]);
  expect(AREAS.map((area) => rows[6][`acceptor_${area}`])).toEqual(['1', '1', '1', '1', '1']);
  expect(read(cwd, rows[6].acceptor_feedback)).toMatch(/^Passed \d+ games with seed 7/);
  expect(read(cwd, rows[4].acceptor_feedback)).toContain('Oops');
  expect([rows[1].rules, rows[1].seed]).toEqual(['G6', '7']);
  expect(readRecord(read(cwd, rows[1].acceptor_record)).ok).toBe(true);
  expect(files()).toEqual(before);
  expect(pidsIn(cwd).map(isAlive)).toEqual([false, false, false]);
});

test('a hanging program is stopped at the time limit, and the other role still gets its turn', async () => {
  const cwd = folderWith({ 'in/ann/hang.sh': `${STUBBORN}; wait` });
  const commands = ['--acceptor', 'sh hang.sh', '--proposer', 'sh ./hang.sh'];
  expect((await start(cwd, 'grade', 'in', '--time-limit=2', ...commands, ...PATIENT).ended).code).toBe(0);
  expect(rowsIn(cwd)).toMatchObject([
    { total: '0', max: '10', acceptor_status: 'timeout', proposer_status: 'timeout' },
  ]);
  expect(pidsIn(cwd).filter(isAlive)).toEqual([]);
});

test('Ctrl+C keeps the finished rows, and leaves no process', async () => {
  const cwd = folderWith({ 'in/ann/': '', 'in/bo/lab/hang.sh': `${STUBBORN}; wait`, 'in/cy/': '' });
  const { child, ended } = start(cwd, 'grade', 'proposer', 'in', '--jobs=1', ...PATIENT, '--', 'sh', 'hang.sh');
  await expect.poll(() => pidsIn(cwd).map(isAlive), { timeout: PATIENCE_MS }).toEqual([true, true, true]);
  child.kill('SIGINT');
  expect(await ended).toEqual({ code: 1, stderr: expect.stringContaining('the scores of 1 of 3') });
  expect(rowsIn(cwd).map(({ status, total }) => `${status} ${total}`)).toEqual(['missing 0', 'ungraded ', 'ungraded ']);
  expect(pidsIn(cwd).filter(isAlive)).toEqual([]);
});

test.each([
  ['in/ann/grades.csv', /inside the submission "ann"/],
  ['roster.csv', /already exists/],
])('the output may not go to %s', async (out, message) => {
  const cwd = folderWith({ 'in/ann/': '', 'roster.csv': 'name' });
  expect(await start(cwd, 'grade', 'in', '--out', out).ended).toEqual({
    code: 1,
    stderr: expect.stringMatching(message),
  });
  expect(readdirSync(cwd, { recursive: true }).sort()).toEqual(['in', 'in/ann', 'roster.csv']);
});

test.each([
  [
    ['download/ann/acceptor.py', 'download/bo/', 'download/index.html', 'download.zip'],
    ['ann', 'bo'],
  ],
  [['ann/acceptor/', 'ann/proposer/'], ['ann']],
  [
    ['ann/', 'ann.zip', 'bo.tar.gz', '.git/', 'old-feedback/.three-armies-feedback'],
    ['ann', 'bo.tar.gz'],
  ],
])('the submissions among %j are %j', (files, names) => {
  const folder = folderWith(Object.fromEntries(files.map((file) => [file, ''])));
  expect(findSubmissions(Buffer.from(folder)).submissions.map(({ name }) => name)).toEqual(names);
});

test.each([
  [{ 'a/Acceptor.js': '', 'a/old/acceptor.py': '' }, null, { cwd: 'a', command: [process.execPath, './Acceptor.js'] }],
  [{ 'acceptor.py': STARTER, 'acceptor.mjs': '' }, null, { cwd: '', command: [process.execPath, './acceptor.mjs'] }],
  [{ 'acceptor.py': STARTER }, null, { command: ['python3', './acceptor.py'] }],
  [{ 'v1/acceptor.py': '', 'v2/acceptor.py': '' }, null, { status: 'unclear' }],
  [{ 'proposer.py': '', 'acceptor.c': '' }, null, { status: 'missing' }],
  [{ 'lab/src/a.rb': '', 'notes.txt': '' }, ['ruby', 'src/a.rb'], { cwd: 'lab' }],
  [{ 'lab/Makefile': '', 'lab.zip': '' }, ['make', 'run'], { cwd: 'lab' }],
  [{ 'lab.zip': '' }, ['make', 'run'], { status: 'unopened' }],
])('finding the acceptor, case %#', (files, command, expected) => {
  const root = folderWith(files);
  const found = findProgram(root, 'acceptor', command);
  expect({ ...found, cwd: path.relative(root, found.cwd ?? root) }).toMatchObject(expected);
});

test("Gradescope's file is valid after exit code 2, and keeps the other role's tests", async () => {
  const cwd = folderWith({ 'results.json': 'not JSON' });
  const file = path.join(cwd, 'results.json');
  writeGradescope(file, 'proposer', { ...NO_SCORES, basic: 1 }, 'Rule O3 is broken.');
  writeGradescope(file, 'acceptor', { ...NO_SCORES, basic: 1 }, 'From an earlier run.');
  expect((await start(cwd, 'check', 'acceptor', '--gradescope', 'results.json', '--', './none').ended).code).toBe(2);
  const { tests } = JSON.parse(read(file));
  expect(tests.map(({ score }) => score)).toEqual([0, 0, 0, 0, 0, 1, 0, 0, 0, 0]);
  expect([tests[0], tests[5], tests[6]]).toEqual([
    { name: 'acceptor: basic', score: 0, max_score: 1, status: 'failed', output: expect.stringMatching(/^Cannot run/) },
    { name: 'proposer: basic', score: 1, max_score: 1, status: 'passed', output: 'Passed.' },
    { name: 'proposer: rivals', score: 0, max_score: 1, status: 'failed', output: 'Rule O3 is broken.' },
  ]);
});
