/** Whose files are whose, in the downloads of Moodle, Canvas and Gradescope. */
import { execFileSync } from 'node:child_process';
import { renameSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { copyOf, folderWith, open, zipOf } from '../../support/programs/uploads.ts';
import { CLI } from '../../support/server-process.ts';

const empty = (...names) => Object.fromEntries(names.map((name) => [name, '']));
const within = (folder, files) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [`${folder}/${name}`, content]));

/** A line for each student, with the files that they are graded on. */
async function studentsIn(download) {
  const lines = [];
  for (const submission of (await open(download)).submissions) {
    const files = (await copyOf(submission)).levels.flat().join(' ');
    const late = submission.isLate ? ' late' : '';
    lines.push(...submission.students.map(({ name, id }) => `${name} #${id}${late}: ${files}`));
  }
  return lines;
}

const METADATA = `---
submission_5501:
  :submitters:
  - :name: Mara Holt
    :sid: 00123
    :email: mara@example.edu
  - :name: "Leo D\\xEDaz"
    :sid:
  :created_at: 2026-03-01 10:00:00.000000000 Z
  :results:
    output: |
      submission_9:
  :history:
  - :submitters:
    - :name: A former partner
...
submission_5502:
  :submitters:
  - :name: 李娜
    :sid: '77'
submission_5503:
  :submitters:
  - :name: Lost Folder
`;

const DOWNLOADS = [
  [
    'Moodle in folders',
    empty(
      'Mara Holt_9140_assignsubmission_file_/acceptor.py',
      'Mara Holt_9140_assignsubmission_onlinetext_/onlinetext.html',
      'Mara Holt_9141_assignsubmission_file/lab/acceptor.py',
    ),
    ['Mara Holt #9140: acceptor.py onlinetext.html', 'Mara Holt #9141: lab/acceptor.py'],
  ],
  [
    'Moodle without folders',
    {
      ...empty('李娜_7_assignsubmission_file_acceptor.py', '李娜_7_assignsubmission_file_my_helper.py'),
      'Bo_8_assignsubmission_file_lab.zip': zipOf(empty('acceptor.py')),
      'Bo_8_assignsubmission_onlinetext_onlinetext.html': '',
    },
    ['Bo #8: onlinetext.html lab.zip/acceptor.py', '李娜 #7: acceptor.py my_helper.py'],
  ],
  [
    "Moodle's groups, with an upload that came by email",
    empty('Default group_assignsubmission_file/a.py', 'Team 2_31_assignsubmission_file/b.py', 'zoe/c.py'),
    ['Default group #: a.py', 'Team 2 #31: b.py', 'zoe #: c.py'],
  ],
  [
    'Moodle with one student',
    empty('Bo_8_assignsubmission_file/docs/a.md', 'Bo_8_assignsubmission_file/lab/a.py'),
    ['Bo #8: docs/a.md lab/a.py'],
  ],
  [
    'Canvas',
    {
      ...empty('holtmara_4410_99120_acceptor-1.py', 'holtmara_4410_99121_paxos_util-2.py', 'lina_4412_text.html'),
      ...empty('team_1_4413_99123_acceptor.py', '王伟_4414_99124_2_notes.txt', 'old--ann-late_15_16_acceptor.py'),
      'diazleo_LATE_4411_99122_lab.zip': zipOf(empty('lab/acceptor.py')),
    },
    [
      'diazleo #4411 late: lab.zip/lab/acceptor.py',
      'holtmara #4410: acceptor.py paxos_util.py',
      'lina #4412: text.html',
      'old--ann #15 late: acceptor.py',
      'team_1 #4413: acceptor.py',
      '王伟 #4414: 2_notes.txt',
    ],
  ],
  [
    'Moodle in its folder, with a late student beside it',
    empty('Lab 3/Mara_1_assignsubmission_file/a.py', 'Lab 3/Bo_2_assignsubmission_file/b.py', 'Jo/c.py'),
    ['Jo #: c.py', 'Bo #2: b.py', 'Mara #1: a.py'],
  ],
  [
    "Moodle in teams' folders, with a student in two of them",
    empty(
      'A/Bo_2_assignsubmission_file/a.py',
      'B/x/Bo_2_assignsubmission_file/b.py',
      'B/x/Cy_3_assignsubmission_file_c.py',
    ),
    ['Bo #2: a.py b.py', 'Cy #3: c.py'],
  ],
  [
    "a section's zip file from Canvas, beside a student with numbered files",
    {
      'one.zip': zipOf(empty('bo_11_91_acceptor.py', 'cy_12_92_acceptor.py')),
      ...empty('jo/case_1_1_in.txt', 'jo/case_2_1_in.txt'),
    },
    ['jo #: case_1_1_in.txt case_2_1_in.txt', 'bo #11: acceptor.py', 'cy #12: acceptor.py'],
  ],
  [
    'Canvas with names that are empty or a number',
    empty('4417_99127_a.py', '4418_link.html', '20240_4419_99128_b.py', 'LATE_4427_99147_c.py'),
    [' #4417: a.py', ' #4418: link.html', '20240 #4419: b.py', ' #4427 late: c.py'],
  ],
  [
    'Canvas with short IDs, and files that begin with a number',
    empty('bo_LATE_7_99124_2024_b.py', 'holtmara_44_99123_20240043_a.py', 'team3_45_99125_425_c.py'),
    ['bo #7 late: 2024_b.py', 'holtmara #44: 20240043_a.py', 'team3 #45: 425_c.py'],
  ],
  [
    'Canvas with numbered groups',
    empty('paxos_1_44_991_a.py', 'paxos_2_45_992_b.py', 'paxos_3_LATE_46_993_c.py'),
    ['paxos_1 #44: a.py', 'paxos_2 #45: b.py', 'paxos_3 #46 late: c.py'],
  ],
  [
    'Canvas with anonymous grading',
    empty('anon_a3Bx9_99120_acceptor.py', 'LATE_anon_12345_99121_acceptor.py'),
    ['anon #a3Bx9: acceptor.py', 'anon #12345 late: acceptor.py'],
  ],
  [
    'Gradescope',
    within('assignment_12_export', {
      ...empty('submission_5501/acceptor.py', 'submission_5502/lab/acceptor.py'),
      'submission_metadata.yml': METADATA,
    }),
    ['Mara Holt #00123: acceptor.py', 'Leo Díaz #: acceptor.py', '李娜 #77: lab/acceptor.py', 'Lost Folder #: '],
  ],
  [
    'archives that are numbered like those of Canvas',
    { 'lab_3_1001_ann.zip': zipOf(empty('a.py')), 'lab_3_1002_bo.zip': zipOf(empty('b.py')) },
    ['lab_3_1001_ann #: lab_3_1001_ann.zip/a.py', 'lab_3_1002_bo #: lab_3_1002_bo.zip/b.py'],
  ],
  [
    'an archive beside an empty folder',
    { 'ann/': '', 'ann.zip': zipOf(empty('a.py')), 'bo/': '' },
    ['ann #: ann.zip/a.py', 'bo #: '],
  ],
  ['a zip file from Windows', empty('ann\\lab\\a.py', 'bo\\', 'bo\\b.py'), ['ann #: lab/a.py', 'bo #: b.py']],
];

describe.each(DOWNLOADS)('a download of submissions: %s', (_, files, students) => {
  test('has one entry for each student when it is unpacked', async () => {
    expect(await studentsIn(folderWith(files))).toEqual(students);
  });

  test('has one entry for each student when it is zipped', async () => {
    const folder = folderWith({ 'download.zip': zipOf({ ...files, '__MACOSX/._x': '' }) });
    expect(await studentsIn(path.join(folder, 'download.zip'))).toEqual(students);
    expect(await studentsIn(folder)).toEqual(students);
  });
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
  [['Bo_8_assignsubmission_onlinetext_/', 'Bo_8_assignsubmission_file_/'], ['Bo_8_assignsubmission_file_']],
])('the submissions among %j are called %j', async (files, names) => {
  const { submissions } = await open(folderWith(empty(...files)));
  expect(submissions.map(({ name }) => name)).toEqual(names);
});

test.each([
  ['GBK', 'cdf5ceb0', '王伟'],
  ['CP437', '4d816c6c', 'Müll'],
  ['UTF-8 without its flag', 'c3a9c3a9', 'éé'],
])('a name in %s is decoded', async (_, hex, name) => {
  const bytes = Buffer.from(hex, 'hex');
  const zip = zipOf(empty('NAME/NAME.py')).toString('latin1').replaceAll('NAME', bytes.toString('latin1'));
  const folder = folderWith({ 'a.zip': Buffer.from(zip, 'latin1') });
  expect(await studentsIn(path.join(folder, 'a.zip'))).toEqual([`${name} #: ${name}.py`]);
  // Other systems refuse names that aren't Unicode.
  if (process.platform !== 'linux') return;
  const unpacked = folderWith(empty('x/a.py'));
  renameSync(`${unpacked}/x`, Buffer.concat([Buffer.from(`${unpacked}/`), bytes]));
  expect(await studentsIn(unpacked)).toEqual([`${name} #: a.py`]);
});

test.each([
  ['projectgroups2_44_991_a.py', true],
  ['第3组_44_991_a.py', true],
  ['Lab Team B_31_assignsubmission_file_a.py', true],
  ['whiteamy_44_991_a.py', false],
])('for the file %s, the guess that it is a group’s submission is %s', async (file, seemsGroup) => {
  expect((await open(folderWith(empty(file)))).submissions).toMatchObject([{ seemsGroup }]);
});

test.each([
  ['CRLF and a byte order mark', '\uFEFFs:\r\n  :score: 1\r\n  :submitters:\r\n  - :name: Bo\r\n'],
  ['an unindented closing quote', "s:\n  :output: 'a\n\n'\n  :submitters:\n    - :name: Bo\n"],
  ['an alias into the history', 's:\n  :history:\n  - :submitters: &1\n    - :name: Bo\n  :submitters: *1\n'],
  ['flow style', JSON.stringify({ s: { score: 1, submitters: [{ name: 'Bo' }] } }, null, 2)],
])('metadata with %s is read', async (_, metadata) => {
  expect(await studentsIn(folderWith({ 'submission_metadata.yml': metadata }))).toEqual(['Bo #: ']);
});

test('30 MB of metadata fit in a small heap, and a file over the limit is refused', async () => {
  const history = `  :history:\n${'  - :score: 1.0\n    :status: ok\n'.repeat(1e6)}`;
  const cwd = folderWith({ 'in/submission_metadata.yml': METADATA.replace('  :history:\n', history) });
  const args = ['--max-old-space-size=200', ...CLI, 'grade', 'in', '--no-sandbox'];
  expect(String(execFileSync(process.execPath, args, { cwd, stdio: 'pipe' }))).toContain('3 ungraded');
  truncateSync(path.join(cwd, 'in/submission_metadata.yml'), 600e6);
  await expect(open(path.join(cwd, 'in'))).rejects.toThrow('larger than 500 MB');
});

test('damaged metadata stops the run instead of leaving students unnamed', async () => {
  const folder = folderWith({ 'submission_1/': '', 'submission_metadata.yml': 'submission_1: [' });
  await expect(open(folder)).rejects.toThrow(/submission_metadata.yml is damaged/);
});
