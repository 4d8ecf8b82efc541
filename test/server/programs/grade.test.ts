/** `grade` and Gradescope's file, with submissions as an LMS's download has them. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import Papa from 'papaparse';
import { expect, test } from 'vitest';
import { writeGradescope } from '#server/programs/gradescope.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { folderWith, zipOf } from '../../support/programs/uploads.ts';
import { isAlive, PATIENT, pidsIn, start } from '../../support/programs/cli.ts';
import { PAXOS_AREAS, roleNamed } from '../../support/programs/roles.ts';
import { SANDBOX_IF_POSSIBLE } from '../../support/programs/sandbox.ts';
import { isLong } from '../../support/seeds.ts';

const ROOT = path.join(import.meta.dirname, '../../..');

const read = (...parts) => readFileSync(path.join(...parts), 'utf8');
const shell = (script) => `#!/bin/sh\n${script}\n`;
const sample = (trait = '') => shell(`exec "${process.execPath}" "${ROOT}/test/support/programs/paxos.mjs" ${trait}`);
const grade = (cwd, ...args) => start(cwd, 'grade', ...SANDBOX_IF_POSSIBLE, ...args);
/** Only without a sandbox can a program report its process ids. */
const gradeUnconfined = (cwd, ...args) => start(cwd, 'grade', '--no-sandbox', ...args);

/** Ignores signals, and has a child in its own group and, on Linux, one in a session of its own. */
const STUBBORN = `trap '' INT TERM HUP; sleep 600 & near=$!
${process.platform === 'linux' ? 'setsid' : ''} sleep 600 & echo $$ $near $! >> "$PIDS"`;

const rowsIn = (cwd) => Papa.parse(read(cwd, 'grades.csv'), { header: true }).data;

test('every kind of submission gets its row, and none is changed or left running', async () => {
  const cwd = folderWith({
    'in/王伟 2024/lab 3/acceptor': sample(),
    'in/王伟 2024/__MACOSX/acceptor': '',
    'in/=1+1/acceptor': sample('invents-vote'),
    'in/-empty/': '',
    'in/flood/acceptor': shell(`${STUBBORN}; touch litter; yes | head -c 1000000 >&2; yes`),
    'in/quits/acceptor.js': "console.error('Oops'); process.exit(3)",
    'in/zipped/lab.zip': '',
    'in/late.zip': '',
    'in/__MACOSX/quits/': '',
    'in/index.html': '',
  });
  const files = () => readdirSync(path.join(cwd, 'in'), { recursive: true });
  const before = files();
  const { code, stderr } = await gradeUnconfined(cwd, 'acceptor', 'in', '--seed=7', '--jobs=2', ...PATIENT).ended;
  expect([code, stderr]).toEqual([0, expect.stringMatching(/Skipping .*index\.html[^]*\[7\/7\]/)]);

  const rows = rowsIn(cwd);
  expect(rows.map(({ submission, total, status, reason }) => [submission, total, status, reason])).toEqual([
    ["'-empty", '0', 'missing', 'The submission has no files.'],
    ["'=1+1", '0', 'failed', expect.stringMatching(/G6/)],
    ['flood', '', 'ungraded', expect.stringContaining('not valid')],
    ['late.zip', '', 'unopened', expect.stringMatching(/^late.zip is not a zip.*grade again/)],
    ['quits', '0', 'error', expect.stringContaining('exited with code 3')],
    ['zipped', '', 'unopened', expect.stringMatching(/^lab.zip is not a zip.*grade again/)],
    ['王伟 2024', '5', 'passed', ''],
  ]);
  expect(PAXOS_AREAS.map((area) => rows[6][`acceptor_${area}`])).toEqual(['1', '1', '1', '1', '1']);
  expect(read(cwd, rows[6].acceptor_feedback)).toMatch(
    /^Passed \d+ games with seed 7\.\n\nScores: 5 of 5(\n.* passed){5}/,
  );
  expect(read(cwd, rows[4].acceptor_feedback)).toContain('Oops');
  expect([rows[1].rules, rows[1].seed]).toEqual(['G6', '7']);
  expect(readRecord(read(cwd, rows[1].acceptor_record)).ok).toBe(true);
  expect(files()).toEqual(before);
  expect(pidsIn(cwd).map(isAlive)).toEqual([false, false, false]);
});

test('a hanging program is stopped at the time limit, and the other role still gets its turn', async () => {
  const cwd = folderWith({
    'in/ann/hang.sh': `${STUBBORN}; wait`,
    'in/ann/hang.cjs': "require('node:child_process').execFileSync('sh', ['hang.sh'])",
  });
  const commands = ['--acceptor', 'node hang.cjs', '--proposer', 'node ./hang.cjs'];
  expect((await gradeUnconfined(cwd, 'in', '--time-limit=2', ...commands, ...PATIENT).ended).code).toBe(0);
  expect(rowsIn(cwd)).toMatchObject([
    { total: '0', max: '10', acceptor_status: 'timeout', proposer_status: 'timeout' },
  ]);
  expect(pidsIn(cwd).filter(isAlive)).toEqual([]);
});

const FREEZES_CHECK = `check=$PPID
until ps -o args= -p $check | grep -q ' check '; do check=$(ps -o ppid= -p $check) || exit; done
kill -STOP $check`;

test.runIf(isLong)('a check that stands still past its time limit gives no mark', async () => {
  const cwd = folderWith({ 'in/ann/freeze.sh': FREEZES_CHECK });
  await gradeUnconfined(cwd, 'in', '--time-limit=1', '--acceptor', 'sh freeze.sh').ended;
  expect(rowsIn(cwd)).toMatchObject([{ total: '', acceptor_status: 'ungraded' }]);
});

test('Ctrl+C keeps the finished rows, and leaves no process', async () => {
  const cwd = folderWith({ 'in/ann/': '', 'in/bo/lab/hang.sh': `${STUBBORN}; wait`, 'in/cy/': '' });
  const { child, ended } = gradeUnconfined(cwd, 'proposer', 'in', '--jobs=1', ...PATIENT, '--', 'sh', 'hang.sh');
  await expect.poll(() => pidsIn(cwd).map(isAlive), { timeout: PATIENCE_MS }).toEqual([true, true, true]);
  child.kill('SIGINT');
  expect(await ended).toMatchObject({ code: 1, stderr: expect.stringContaining('the scores of 1 of 3') });
  expect(rowsIn(cwd).map(({ status, total }) => `${status} ${total}`)).toEqual(['missing 0', 'ungraded ', 'ungraded ']);
  expect(pidsIn(cwd).filter(isAlive)).toEqual([]);
});

test.each([
  ['in/ann/grades.csv', /inside the submission "ann"/],
  ['roster.csv', /already exists/],
  ['roster.csv/grades.csv', /Cannot write.*--out/],
])('grade refuses --out %s, and writes nothing', async (out, message) => {
  const cwd = folderWith({ 'in/ann/': '', 'roster.csv': 'name' });
  expect(await grade(cwd, 'in', '--out', out).ended).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(message),
  });
  expect(readdirSync(cwd, { recursive: true }).sort()).toEqual(['in', 'in/ann', 'roster.csv']);
});

test("Canvas's zip file is graded as it comes, and a second run keeps a typed total", async () => {
  const download = zipOf({
    'holtmara_4410_99120_acceptor-1.js': 'const s = null; s.promised;',
    'diazleo_LATE_4411_99121_lab.zip': zipOf({ 'lab\\acceptor.sh': shell('exec ruby0 a.rb').replaceAll('\n', '\r\n') }),
    'lina_4412_link.html': '',
  });
  const cwd = folderWith({ 'submissions.zip': download });
  const { code, stderr } = await grade(cwd, 'acceptor', 'submissions.zip', '--jobs=2', ...PATIENT).ended;
  expect([code, stderr]).toEqual([0, expect.stringMatching(/3 submissions from Canvas[^]*ruby0 is not installed/)]);
  expect(rowsIn(cwd).map(({ name, id, late, total, reason }) => [name, id, late, total, reason])).toEqual([
    ['diazleo', '4411', 'late', '', expect.stringMatching(/^ruby0 is not installed/)],
    [
      'holtmara',
      '4410',
      '',
      '0',
      expect.stringMatching(
        /TypeError: Cannot read properties of null \(.*\)\. Used holtmara_4410_99120_acceptor-1\.js /,
      ),
    ],
    ['lina', '4412', '', '', expect.stringContaining('link.html')],
  ]);

  writeFileSync(path.join(cwd, 'grades.csv'), read(cwd, 'grades.csv').replace('lina_4412,,', 'lina_4412,4,'));
  writeFileSync(path.join(cwd, 'submissions.zip'), zipOf({ 'lina_4412_link.html': '' }));
  const { stdout } = await grade(cwd, 'acceptor', 'submissions.zip').ended;
  expect(stdout).toMatch(/grades\.backup\.csv[^]*Kept the typed total of lina \(4412\): 4/);
  expect(stdout).toContain("each group has one row, with one member's ID");
  expect(rowsIn(cwd)).toMatchObject([{ total: '4', edited: 'total', computed_total: '' }]);
});

test('a program that throws after a restart loses one point, and its harmless rule deviations are explained', async () => {
  const program = `import { createInterface } from 'node:readline';
    import { paxos } from './paxos.mjs';
    const answer = paxos('strict', 'exact');
    createInterface({ input: process.stdin }).on('line', (line) => {
      const input = JSON.parse(line);
      if (input.stored) throw new RangeError('Cannot restore');
      console.log(JSON.stringify(answer(input)));
    });`;
  const cwd = folderWith({
    'in/ann/acceptor.mjs': program,
    'in/ann/paxos.mjs': read(ROOT, 'test/support/programs/paxos.mjs'),
  });
  const { stdout } = await grade(cwd, 'acceptor', 'in', ...PATIENT).ended;
  const [row] = rowsIn(cwd);
  expect(row).toMatchObject({ total: '4', status: 'error', acceptor_crashes: '0', remarks: 'L1' });
  expect(row.reason).toMatch(/RangeError: Cannot restore$/);
  expect(read(cwd, row.acceptor_feedback)).toMatch(/Input line 3:[^]*shortest game[^]*crashes and restarts/);
  expect(stdout).toContain('Harmless (L1): It sometimes rejects');
});

test('a command with a Windows path runs the program', async () => {
  const cwd = folderWith({ 'in/ann/src/acceptor.sh': 'echo It ran >&2' });
  await grade(cwd, 'acceptor', 'in', '--acceptor', 'sh src\\acceptor.sh', ...PATIENT).ended;
  expect(rowsIn(cwd)).toMatchObject([{ reason: expect.stringMatching(/It ran$/) }]);
});

test('grade names a second copy of the program that it ignored, and warns if no program ever answered', async () => {
  const cwd = folderWith({ 'in/ann/acceptor.js': 'process.exit(1)', 'in/ann/old/acceptor.js': '' });
  const { stdout } = await grade(cwd, 'acceptor', 'in', ...PATIENT).ended;
  expect(stdout).toContain('Warning: every acceptor that ran failed before its first answer');
  expect(rowsIn(cwd)).toMatchObject([{ total: '0', reason: expect.stringContaining('passed over old/acceptor.js') }]);
});

test('on Gradescope, check finds a program in a folder, and elsewhere it names the folder', async () => {
  const cwd = folderWith({ 'paxos-lab/acceptor.sh': 'echo It ran >&2' });
  const check = (...args) => start(cwd, 'check', 'acceptor', ...args, ...PATIENT, '--', 'sh', 'acceptor.sh').ended;
  const [, { stderr }] = await Promise.all([check('--gradescope=results.json'), check()]);
  expect(JSON.parse(read(cwd, 'results.json')).tests[0].output).toMatch(/uses paxos-lab\/acceptor.sh[^]*It ran/);
  expect(stderr).toContain('Did you mean paxos-lab/acceptor.sh?');
});

test("Gradescope's file is valid after exit code 2, and keeps the other role's tests", async () => {
  const cwd = folderWith({ 'results.json': 'not JSON' });
  const file = path.join(cwd, 'results.json');
  writeGradescope(file, roleNamed('proposer'), { basic: 1 }, 'Rule O3 is broken.');
  writeGradescope(file, roleNamed('acceptor'), { basic: 1 }, 'From an earlier run.');
  expect((await start(cwd, 'check', 'acceptor', '--gradescope', 'results.json', '--', './none').ended).code).toBe(2);
  const { tests } = JSON.parse(read(file));
  expect(tests.map(({ score }) => score)).toEqual([0, 0, 0, 0, 0, 1, 0, 0, 0, 0]);
  expect([tests[0], tests[5], tests[6]]).toEqual([
    { name: 'acceptor: basic', score: 0, max_score: 1, status: 'failed', output: expect.stringMatching(/^Cannot run/) },
    { name: 'proposer: basic', score: 1, max_score: 1, status: 'passed', output: 'Passed.' },
    { name: 'proposer: rivals', score: 0, max_score: 1, status: 'failed', output: 'Rule O3 is broken.' },
  ]);
});
