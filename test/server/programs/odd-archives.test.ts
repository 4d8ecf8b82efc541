/** Downloads with names, sizes and damage that must cost neither other students their rows nor the marker minutes. */
import * as fs from 'node:fs';
import path from 'node:path';
import { createSync } from 'tar';
import { expect, test, vi } from 'vitest';
import { Budget, unpack } from '#server/programs/grading/archives.ts';
import { openDownload } from '#server/programs/grading/download.ts';
import { findProgram } from '#server/programs/grading/find-program.ts';
import { gradeSubmission } from '#server/programs/grading/grade-submission.ts';
import { GradesWriter } from '#server/programs/grading/output.ts';
import { paxosLab } from '#shared/protocols/paxos/programs/lab.ts';
import { roleNamed } from '../../support/programs/roles.ts';
import { copyOf, folderWith, NEVER, open, uploaded, zipOf } from '../../support/programs/uploads.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('node:fs', async (original) => {
  const real = await original();
  return { ...real, existsSync: vi.fn(real.existsSync), readFileSync: vi.fn(real.readFileSync) };
});

const ACCEPTOR = roleNamed('acceptor');
const LONG = '实验报告'.repeat(22);
const ANN = 'Ann_1_assignsubmission_file';
const BO = { 'Bo_2_assignsubmission_file/acceptor.py': 'Bo’s' };

const openZip = (zip) => open(path.join(folderWith({ 'download.zip': zip }), 'download.zip'));
const replaced = (zip, from, to) => Buffer.from(zip.toString('latin1').replaceAll(from, to), 'latin1');
const filesIn = (folder) =>
  fs.readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());

async function programOf(submission) {
  const { cwd, command } = findProgram(await copyOf(submission), ACCEPTOR, null);
  return fs.readFileSync(path.join(cwd, command[1]), 'utf8');
}

test.each([
  ['a file', { [`${ANN}/${LONG}.pdf`]: '', [`${ANN}/acceptor.py`]: 'mine' }],
  ['a file without a folder', { [`${ANN}_${LONG}.pdf`]: '', [`${ANN}_acceptor.py`]: 'mine' }],
  ['an archive', { [`${ANN}_${LONG}.zip`]: zipOf({ 'acceptor.py': 'mine' }) }],
  ['a folder in an archive', { [`${ANN}/lab.zip`]: zipOf({ [`${LONG}/acceptor.py`]: 'mine' }) }],
  ['a student', { [`A${LONG}_1_assignsubmission_file_${LONG}.zip`]: zipOf({ 'acceptor.py': 'mine' }) }],
  ['a path', { [`${ANN}/${'folder/'.repeat(700)}notes.txt`]: '', [`${ANN}/acceptor.py`]: 'mine' }],
])('a name that is too long for the disk, of %s, stops nobody from being graded', async (_, files) => {
  const { submissions } = await openZip(zipOf({ ...files, ...BO }));
  expect(submissions.map(({ students }) => students[0].id)).toEqual(['1', '2']);
  expect(await Promise.all(submissions.map(programOf))).toEqual(['mine', 'Bo’s']);
});

test('two long names that differ only in the middle stay two folders', async () => {
  const { levels } = await uploaded({
    'a.zip': zipOf({ [`${LONG}1${LONG}/a.py`]: '', [`${LONG}2${LONG}/a.py`]: '' }),
  });
  expect(levels.flat().map((file) => path.basename(file))).toEqual(['a.py', 'a.py']);
});

test('a submission with a very long name gets its feedback', () => {
  const folder = temporaryFolder();
  const writer = new GradesWriter(path.join(folder, 'grades.csv'), paxosLab, [ACCEPTOR], '1');
  const marks = [{ role: ACCEPTOR, status: 'missing', scores: null, reason: '', feedback: 'Well done' }];
  const result = { submission: { name: LONG, students: [{ name: LONG, id: '', email: '' }] }, marks };
  writer.saveFeedback(result);
  const [row] = writer.save([result]).rows;
  expect(fs.readFileSync(path.join(folder, row.acceptor_feedback), 'utf8')).toBe('Well done');
});

test.each([
  ['is damaged', replaced(zipOf({ [`${ANN}/acceptor.py`]: 'sound', ...BO }), 'sound', 'wrong')],
  ['is damaged', replaced(zipOf({ [`${ANN}_acceptor.py`]: 'sound', ...BO }), 'sound', 'wrong')],
  ['could not be unpacked', zipOf({ [`${ANN}/lab`]: '', [`${ANN}/lab/acceptor.py`]: '', ...BO })],
])('a file of the download that %s leaves only its owner without scores (%#)', async (words, zip) => {
  const [ann, bo] = (await openZip(zip)).submissions;
  const plan = { commands: new Map([[ACCEPTOR, null]]), sandbox: null };
  expect(await gradeSubmission(ann, plan, temporaryFolder(), NEVER)).toMatchObject([
    { status: 'unopened', scores: null, reason: expect.stringContaining(`acceptor.py ${words}`) },
  ]);
  expect(await programOf(bo)).toBe('Bo’s');
});

test('a download whose list of students is damaged is refused', async () => {
  const zip = replaced(zipOf({ 'submission_metadata.yml': 'sound', 'submission_1/acceptor.py': '' }), 'sound', 'wrong');
  await expect(openZip(zip)).rejects.toThrow('submission_metadata.yml is damaged');
});

test.each([
  ['two students', { 'ann.zip': zipOf({ 'lab/acceptor.py': '' }), 'bo.zip': zipOf({ 'acceptor.py': '' }) }],
  ['one student', { 'ann.zip': zipOf({ 'lab/acceptor.py': '', 'lab/data/a.txt': '' }) }],
])('the archives of %s aren’t unpacked to find out whose they are', async (_, files) => {
  const scratch = temporaryFolder();
  const { submissions } = await openDownload(folderWith(files), paxosLab, scratch, NEVER);
  expect([submissions.map(({ name }) => name), filesIn(scratch)]).toEqual([Object.keys(files), []]);
});

test.each([
  ['zip', zipOf],
  ['tar.gz', (files) => Buffer.concat([...createSync({ gzip: true, cwd: folderWith(files) }, ['.'])])],
])('a %s file over a limit is refused before anything is written, and uses up none of it', async (_, pack) => {
  const folder = folderWith({
    large: pack({ a: 'a'.repeat(600), b: 'b'.repeat(600) }),
    small: zipOf({ a: 'a'.repeat(600) }),
  });
  for (const limits of [
    { megabytes: 0.001, files: 10 },
    { megabytes: 1, files: 1 },
  ]) {
    const target = temporaryFolder();
    const budget = new Budget(limits);
    await expect(unpack(path.join(folder, 'large'), target, budget, NEVER)).rejects.toThrow('more than');
    expect(filesIn(target)).toEqual([]);
    await unpack(path.join(folder, 'small'), target, budget, NEVER);
  }
});

const COUNT = 200;
const many = (nameOf) => zipOf(Object.fromEntries(Array.from({ length: COUNT }, (_, i) => [nameOf(1000 + i), 'x'])));

test.each([
  [
    'repeat one name',
    replaced(
      many((n) => `copy${n}.txt`),
      /copy\d{4}/g,
      'repeated',
    ),
  ],
  [
    'repeat the name of a source file',
    replaced(
      many((n) => `copy${n}.py`),
      /copy\d{4}/g,
      'acceptor',
    ),
  ],
  ['all look like second copies', many((n) => `case${n}-1.py`)],
  ['are all code under another name', many((n) => `part${n}.py`)],
])('files that %s cost a few looks at the disk each', async (_, zip) => {
  vi.clearAllMocks();
  const copy = await uploaded({ 'a.zip': zip });
  findProgram(copy, ACCEPTOR, null);
  expect(copy.levels.flat()).toHaveLength(COUNT);
  expect(fs.existsSync.mock.calls.length + fs.readFileSync.mock.calls.length).toBeLessThan(20 * COUNT);
});
