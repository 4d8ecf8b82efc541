/** Finding the program among what a student has uploaded. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { createSync } from 'tar';
import { describe, expect, test } from 'vitest';
import { Budget, unpack } from '#server/programs/grading/archives.ts';
import { withSlashes } from '#server/programs/grading/command-words.ts';
import { findProgram } from '#server/programs/grading/find-program.ts';
import { folderWith, NEVER, uploaded, zipOf } from '../../support/programs/uploads.ts';
import { roleNamed } from '../../support/programs/roles.ts';

const STARTER = readFileSync(path.join(import.meta.dirname, '../../../examples/starters/python/acceptor.py'), 'utf8');
const LAB = zipOf({ 'lab/acceptor.py': 'mine' });
const tarOf = (files) => Buffer.concat([...createSync({ gzip: true, cwd: folderWith(files) }, ['.'])]);

/** A copy of the zip file with a field of its first entry changed, at this offset in the central directory. */
function patched(zip, offset, value) {
  const copy = Buffer.from(zip);
  copy.writeUInt32LE(value, copy.indexOf('PK\x01\x02') + offset);
  return copy;
}
const FLAGS = 8;
const SIZE = 24;

async function find(files, command = null) {
  const copy = await uploaded(files, command);
  const found = findProgram(copy, roleNamed('acceptor'), command);
  return { ...found, folder: found.cwd && path.relative(copy.root, found.cwd) };
}

test.each([
  ['a name from a second download', { 'acceptor (1).py': 'mine' }],
  ['a name from a second upload', { 'acceptor (1)-2.py': 'mine' }],
  ['a copy', { 'acceptor - 副本.py': 'mine' }],
  ['capitals', { 'Acceptor.PY': 'mine' }],
  ['a hidden extension', { 'acceptor.py.txt': 'mine' }],
  ['a doubled extension', { 'acceptor.py.py': 'mine' }],
  ['a backslash', { 'lab\\acceptor.py': 'mine' }],
  ['two equal copies', { 'acceptor.py': 'mine', 'acceptor (1).py': 'mine' }],
  ['a starter beside it', { 'acceptor.py': STARTER.replaceAll('\n', '\r\n'), 'acceptor-1.py': 'mine' }],
  ['an older version below it', { 'a/acceptor.py': 'mine', 'a/old/acceptor.py': '', 'a/acceptor_test.py': '' }],
  ['an old folder above it', { 'old/acceptor.py': '', 'lab/src/acceptor.py': 'mine' }],
  ['an old folder beside its archive', { 'old/acceptor.py': '', 'b.zip': LAB }],
  ['zeros after its zip file', { 'lab.zip': Buffer.concat([LAB, Buffer.alloc(100_000)]) }],
  ['text after its zip file', { 'lab.zip': Buffer.concat([LAB, Buffer.from('\r\n')]) }],
  [
    'zeros after its tar.gz file',
    () => ({ 'a.tgz': Buffer.concat([tarOf({ 'acceptor.py': 'mine' }), Buffer.alloc(9000)]) }),
  ],
  ['many folders', { 'a/b/c/d/e/f/acceptor.py': 'mine' }],
  ['clutter', { 'a/b/acceptor.py': 'mine', '__MACOSX/acceptor.py': '', 'node_modules/acceptor.py': '' }],
  ['a virtual environment', { 'a/b/acceptor.py': 'mine', 'venv/acceptor.py': '', 'venv/lib/acceptor.py': '' }],
  ['a zip file', { 'lab.zip': LAB, 'report.pdf': '' }],
  ['a zip file in a zip file', { 'all.zip': zipOf({ 'lab.zip': LAB }) }],
  ['a zip file with another extension', { 'lab.rar': LAB }],
  ['a tar.gz file that Canvas has numbered', () => ({ 'lab.tar-1.gz': tarOf({ 'lab/acceptor.py': 'mine' }) })],
  ['an archive that was unpacked and repaired', { 'a.zip': zipOf({ 'acceptor.py': '' }), 'a/acceptor.py': 'mine' }],
  ['UTF-16', { 'acceptor.py': Buffer.from('\uFEFFmine', 'utf16le') }],
  ['a folder with the name of its archive', { 'lab.zip': LAB, 'lab/report.pdf': '' }],
  ['an unreadable archive beside it', { 'acceptor.py': 'mine', 'notes.7z': '' }],
  ['a link within its archive', { 'a.zip': zipOf({ 'acceptor.py': { link: 'src/a.py' }, 'src/a.py': 'mine' }) }],
])('the program is found in spite of %s', async (_, files) => {
  for (const given of [null, ['python3', 'acceptor.py']]) {
    const { cwd, command, reason } = await find(typeof files === 'function' ? files() : files, given);
    expect([reason, command?.[0]]).toEqual([undefined, 'python3']);
    expect(readFileSync(path.join(cwd, command[1]), 'utf8')).toBe('mine');
  }
});

test.each([
  ['paxos.h', 'mine\r\n'],
  ['paxos.hpp', 'mine\r\n'],
  ['Makefile', 'mine\n'],
  ['requirements.txt', 'mine\r\n'],
])('%s in UTF-16 is converted, so that the build can read it', async (name, expected) => {
  const { root } = await uploaded({ 'acceptor.c': '', [name]: Buffer.from('\uFEFFmine\r\n', 'utf16le') });
  expect(readFileSync(path.join(root, name), 'utf8')).toBe(expected);
});

test.each([
  ['two copies', { 'acceptor-2.py': 'a', 'acceptor (1).py': 'b' }, 'unclear', 'acceptor (1).py, acceptor-2.py'],
  ['two versions', { 'acceptor_v2.py': 'a', 'acceptor_final.py': 'b' }, 'unclear', 'acceptor_final.py'],
  ['two languages', { 'acceptor.py': 'a', 'acceptor.js': 'b' }, 'unclear', 'acceptor.js, acceptor.py'],
  ['one name twice', { 'a.zip': zipOf({ 'acceptor.py': 'a', './acceptor.py': 'b' }) }, 'unclear', 'several'],
  ['only an old version', { 'acceptor_old.py': '' }, 'unclear', 'Found acceptor_old.py'],
  ['a numbered file in another language', { 'acceptor-1.c': '' }, 'unclear', 'Found acceptor-1.c,'],
  ['two folders', { 'v1/acceptor.py': 'a', 'v2/acceptor.py': 'b' }, 'unclear', 'v1/acceptor.py, v2/acceptor.py'],
  ['two archives', { 'a.zip': zipOf({ 'acceptor.py': '' }), 'b.zip': LAB }, 'unclear', 'b.zip/lab/acceptor.py'],
  ['only a link', { 'README.md': 'See https://example.edu/lab' }, 'unclear', 'Read README.md'],
  ['a compressed file', { 'acceptor.py.gz': gzipSync('mine') }, 'unopened', 'one compressed file'],
  ['another language', { 'proposer.py': '', 'acceptor.c': '' }, 'unclear', 'acceptor.c'],
  ['another name', { 'accepter.py': '' }, 'unclear', 'accepter.py'],
  ['a starter and another name', { 'acceptor.py': STARTER, 'my_acceptor.py': '' }, 'unclear', 'my_acceptor.py'],
  ['a file of an unknown kind', { lab3: '', 'package.json': '' }, 'unclear', 'Found lab3, but'],
  ['only typed text', { 'onlinetext.html': '' }, 'unclear', 'onlinetext.html'],
  ['a rar file', { 'lab.rar': 'Rar!', 'acceptor.py': STARTER }, 'unopened', 'lab.rar is not a zip'],
  ['a truncated zip file', { 'lab.zip': LAB.subarray(0, 60) }, 'unopened', 'lab.zip is damaged'],
  ['a cut after an inner zip file', { 'a.zip': zipOf({ 'b.zip': zipOf({}) }).subarray(0, -30) }, 'unopened', 'damaged'],
  ['a wrong checksum', { 'lab.zip': patched(LAB, 16, 1) }, 'unopened', 'lab.zip is damaged'],
  ['a password', { 'lab.zip': patched(patched(LAB, FLAGS, 1), 20, 16) }, 'unopened', 'needs a password'],
  ['a bomb', { 'lab.zip': patched(patched(LAB, FLAGS, 8 << 16), SIZE, 4e9) }, 'unopened', 'more than 500 MB'],
  ['endless nesting', { 'a.zip': [1, 2, 3, 4].reduce((zip) => zipOf({ 'a.zip': zip }), LAB) }, 'unopened', 'too many'],
  ['a link out', { 'a.zip': zipOf({ 'acceptor.py': { link: '../../a.py' } }) }, 'unopened', 'is a link'],
  ['only a report', { 'report.pdf': '' }, 'missing', 'only report.pdf'],
  ['only the other role', { 'proposer.py': 'import common', 'common.py': '' }, 'missing', 'proposer.py'],
])('a submission with %s gets a status and a reason', async (_, files, status, words) => {
  expect(await find(files)).toMatchObject({ status, reason: expect.stringContaining(words) });
});

test.each([
  [{ 'a/Acceptor.js': '', 'a/old/acceptor.py': '' }, null, { command: [process.execPath, './Acceptor.js'] }],
  [{ 'acceptor.py': STARTER, 'acceptor.mjs': '' }, null, { command: [process.execPath, './acceptor.mjs'] }],
  [{ 'acceptor.py': STARTER, 'proposer.py': '', 'LAB.md': '' }, null, { command: ['python3', './acceptor.py'] }],
  [{ 'lab/src/a.rb': '', 'notes.txt': '' }, ['ruby', 'src/a.rb'], { folder: 'lab' }],
  [{ 'lab/src/a.rb': '' }, ['sh', '-c', 'cd src && ruby a.rb'], { folder: 'lab' }],
  [{ 'lab/Makefile': '', 'lab.zip': '' }, ['make', 'run'], { folder: 'lab' }],
  [{ 'lab/Makefile': '', 'lab/bin/acceptor': '' }, ['sh', '-c', 'make && ./acceptor'], { folder: 'lab' }],
  [{ 'a.zip': zipOf({ 'lab/A.java': '' }), 'report.pdf': '' }, ['java', 'A'], { folder: 'a.zip/lab' }],
  [{ 'src/A.java': '' }, ['java', '-cp', 'src', 'A'], { folder: '' }],
  [{ 'lab/part-1.py': 'a', 'lab/part-2.py': 'b' }, ['python3', 'part-1.py'], { file: 'lab/part-1.py' }],
  [{ 'acceptor.py': 'a', 'b/acceptor.py': 'b' }, null, { file: 'acceptor.py' }],
  [{ 'lab.zip': '' }, ['make', 'run'], { status: 'unopened' }],
])(
  'the grader picks the right file or folder to run for an upload and a command, case %#',
  async (files, command, expected) => {
    expect(await find(files, command)).toMatchObject(expected);
  },
);

test.each([
  'acceptor_old.py',
  'acceptor_final.py',
  'acceptor2.py',
  'acceptor (1).py',
  'acceptor-1.js',
  'a/b/acceptor.py',
])('the file with the exact name is graded beside %s, with a note', async (other) => {
  const rival = other.includes('/') ? other : `lab/${other}`;
  for (const command of [null, ['python3', 'acceptor.py']]) {
    expect(await find({ 'lab/acceptor.py': 'a', [rival]: 'b' }, command)).toMatchObject({
      file: 'lab/acceptor.py',
      note: `Used lab/acceptor.py, and passed over ${rival}.`,
    });
  }
});

test.each([
  [{ 'acceptor_final.py': '' }, 'Used acceptor_final.py for the acceptor.'],
  [{ 'acceptor.py.txt': '' }, 'Used acceptor.py.txt for the acceptor.'],
  [{ 'acceptor.py': STARTER, 'acceptor_old.py': '' }, 'Used acceptor.py, and passed over acceptor_old.py.'],
  [{ 'acceptor.py': 'import acceptor_state', 'acceptor_state.py': '', 'test_acceptor.py': '' }, ''],
])('the note names the file as it was uploaded, case %#', async (files, note) => {
  expect(await find(files)).toMatchObject({ note });
});

test('a helper file renamed to util-3.js gets its name back, unless the student’s code uses the numbered name', async () => {
  const { levels } = await uploaded({ 'acceptor.js': "require('./phase-1')", 'phase-1.js': '', 'util-3.js': '' });
  expect(levels.flat()).toEqual(['acceptor.js', 'phase-1.js', 'util.js']);
});

test('a script from Windows becomes executable, and other files keep their bytes', async () => {
  const { root } = await uploaded({ 'a.zip': zipOf({ acceptor: '\uFEFF#!/bin/sh\r\necho é\r\n', data: 'a\r\n' }) });
  const read = (name) => readFileSync(path.join(root, 'a.zip', name), 'utf8');
  expect([read('acceptor'), read('data')]).toEqual(['#!/bin/sh\necho é\n', 'a\r\n']);
  expect(statSync(path.join(root, 'a.zip/acceptor')).mode & 0o100).toBe(0o100);
});

test.each([
  ['python3 src\\acceptor.py', 'python3 src/acceptor.py'],
  ['make && .\\bin\\acceptor', 'make && ./bin/acceptor'],
  ['python3 "src\\acceptor.py"', 'python3 "src/acceptor.py"'],
  ['printf "a\\nb" | python3 my\\ lab.py', 'printf "a\\nb" | python3 my\\ lab.py'],
])('the command %s runs as %s', (typed, run) => expect(withSlashes(typed)).toBe(run));

describe('unpacking', () => {
  function unpacked(archive, limits = { megabytes: 1, files: 10 }) {
    const folder = folderWith({ archive, 'outside/': '' });
    const done = unpack(path.join(folder, 'archive'), path.join(folder, 'target'), new Budget(limits), NEVER);
    return { folder, done };
  }

  test('writes nothing outside its folder', async () => {
    const names = { '../outside/a': '', '..\\outside\\b': '', 'C:\\c': '', up: { link: '../outside' }, 'up/d': '' };
    const { folder, done } = unpacked(zipOf(names));
    await done;
    expect(readdirSync(path.join(folder, 'outside'))).toEqual([]);
    const files = readdirSync(path.join(folder, 'target'), { recursive: true }).sort();
    expect(files).toEqual(['c', 'outside', 'outside/a', 'outside/b', 'up', 'up/d']);
  });

  test.each([
    ['zip', zipOf],
    ['tar.gz', tarOf],
  ])('fails for a %s file that is too large, has too many files or is truncated', async (_, pack) => {
    const archive = pack({ a: 'a'.repeat(600), b: 'b'.repeat(600), c: '' });
    await expect(unpacked(archive, { megabytes: 0.001, files: 10 }).done).rejects.toThrow('more than 0.001 MB');
    await expect(unpacked(archive, { megabytes: 1, files: 2 }).done).rejects.toThrow('more than 2 files');
    await expect(unpacked(archive.subarray(0, archive.length / 2)).done).rejects.toThrow('damaged');
  });
});
