import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readLessonTexts, readMessages } from '../../tools/message-catalogue.ts';

function folderWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(path.join(tmpdir(), 'messages-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    writeFileSync(path.join(root, name), text);
  }
  return root;
}

const FILES = {
  'ui/en.json': '{ "yes": "Yes" }',
  'ui/zh.json': '{ "yes": "是" }',
  'game/room/en.json': '{ "no": "No" }',
  'game/room/zh.json': '{ "no": "否" }',
};

test('readMessages merges the message files of every folder', () => {
  expect(readMessages('zh', 'story', folderWith(FILES))).toEqual({ yes: '是', no: '否' });
});

test.each([
  ['a key repeated in one file', { 'ui/en.json': '{ "yes": "Yes", "yes": "Aye" }' }, /"yes" is in .* and again/],
  ['a key in two folders', { 'ui/en.json': '{ "no": "No" }' }, /"no" is in .*room.* and again in .*ui/],
  ['a key in one language', { 'ui/zh.json': '{}' }, /"yes" is missing from .*zh\.json/],
  ['a file in one language', { 'pages/en.json': '{ "home": "Home" }' }, /"home" is missing from .*zh\.json/],
  ['broken JSON', { 'ui/en.json': '{\n"yes" "Yes" }' }, /en\.json:2 is not valid JSON/],
])('refuses %s', (_, changes, error) => {
  expect(() => readMessages('en', 'story', folderWith({ ...FILES, ...changes }))).toThrow(error);
});

test('messages in a protocol’s folder use that protocol’s textbook terms', () => {
  const root = folderWith({
    ...FILES,
    'ui/en.json': '{ "yes": "[A general]" }',
    'protocols/raft/puzzles/en.json': '{ "raft": "[A general]’s [letter]" }',
    'protocols/raft/puzzles/zh.json': '{ "raft": "[将军]的[信]" }',
  });
  expect(readMessages('en', 'textbook', root)).toMatchObject({ yes: 'An acceptor', raft: 'A server’s message' });
});

test('refuses the textbook-term version of a lesson’s text once the original has changed in either language', () => {
  const root = folderWith({ 'lesson-texts.json': '[{ "en": "A [letter]", "zh": "[信]" }]' });
  const story = { en: 'A letter', zh: '信' };
  expect(readLessonTexts([story], root)).toEqual([{ story, textbook: { en: 'A message', zh: '消息' } }]);
  expect(() => readLessonTexts([{ ...story, en: 'One letter' }], root)).toThrow('No lesson has this text');
  expect(() => readLessonTexts([{ ...story, zh: '一封信' }], root)).toThrow('No lesson has this text');
});
