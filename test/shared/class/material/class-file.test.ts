import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readClassFile } from '#shared/class/material/class-file.ts';
import { readAgendaFile } from '#shared/class/material/read-agenda-file.ts';
import { FILE_LIMITS, MEGABYTE } from '#shared/files/text-file.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { testPicture } from '../../../support/pictures.ts';

const [CLASS, AGENDA, QUESTION] = readFileSync('docs/reference/class-files.md', 'utf8').match(/(?<=```json\n)[^`]+/g);
const TEXT = CLASS.trimEnd().replace('Quorums', '多数派');
const FILE = JSON.parse(TEXT);
const read = (content) => readClassFile(ALL_PROTOCOLS, typeof content === 'string' ? Buffer.from(content) : content);
const changed = (fields) => JSON.stringify({ ...FILE, ...fields });
const { id } = testPicture(1);

test.each([
  ['Notepad', `\uFEFF${TEXT.replaceAll('\n', '\r\n')}\r\n`],
  ['PowerShell', Buffer.from(`\uFEFF${TEXT}`, 'utf16le')],
  ['a tool that rewrites times', TEXT.replaceAll(/T(\d\d:\d\d)/g, ' $1:00')],
  ['a tool that reorders keys', JSON.stringify(Object.fromEntries(Object.entries(FILE).toReversed()))],
])('the manual’s example opens after %s has saved it', (_, content) => {
  expect(read(content).material).toEqual({ ...FILE, format: undefined, version: undefined, lessons: [] });
});

test('the manual’s example question can be put to a vote', () => {
  const steps = [{ kind: 'vote', minutes: null, question: JSON.parse(QUESTION) }];
  const meetings = [{ topic: null, protocol: 'paxos', steps }];
  expect(read(changed({ meetings })).material.meetings).toEqual(meetings);
});

test('a plan file opens as one meeting, and the agenda editor recognises a class file', () => {
  expect(read(AGENDA).material.meetings).toMatchObject([{ steps: [{}, { rich: true }] }]);
  expect(readAgendaFile(ALL_PROTOCOLS, Buffer.from(TEXT)).fault).toMatchObject({
    code: 'other-file',
    params: { kind: 'class' },
  });
});

test.each([
  ['empty', [], ''],
  ['not-plan', [], gzipSync(TEXT)],
  ['not-json', [], TEXT.replace('1,', '1')],
  ['too-complex', [], TEXT.replace('[', '['.repeat(20_000))],
  ['too-complex', [], changed({ homework: Array(4_000_000).fill(0) })],
  ['newer', [], changed({ version: 2 })],
  ['unknown-field', ['students'], changed({ students: [] })],
  ['too-few', ['meetings'], changed({ meetings: [] })],
  ['too-many', ['homework'], changed({ homework: Array(100_000).fill(0) })],
  ['time', ['homework', 0, 'until'], TEXT.replace('09-12', '02-29')],
  ['unknown-lesson', ['homework', 0], TEXT.replace('crossing', 'nothing')],
  ['unknown-kind', ['meetings', 0, 'steps', 0, 'kind'], TEXT.replace('arrive', 'dance')],
  ['unknown-protocol', ['meetings', 0], TEXT.replace('paxos', 'zab')],
  ['no-rooms', ['meetings', 0, 'steps', 0], TEXT.replace('paxos', 'raft').replace('arrive', 'missions')],
  ['bad-picture', [], changed({ name: `picture:${id}`, pictures: { [id]: testPicture(2).data } })],
])('a file is refused as %s at %j', (code, path, content) => {
  expect(read(content).fault).toMatchObject({ code, path });
});

test('a file that is too large, or cut short anywhere, is refused', () => {
  expect(read(new Uint8Array(FILE_LIMITS.class * MEGABYTE + 1)).fault.code).toBe('file-too-large');
  const bytes = Buffer.from(TEXT);
  for (let end = 40; end < bytes.length; end += 1) expect(read(bytes.subarray(0, end)).fault.code).toBe('cut-short');
});
