import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readMessages } from '../../messages/catalogue.ts';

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

test('joins the files of every folder', () => {
  expect(readMessages('zh', folderWith(FILES))).toEqual({ yes: '是', no: '否' });
});

test.each([
  ['a key repeated in one file', { 'ui/en.json': '{ "yes": "Yes", "yes": "Aye" }' }, /"yes" is in .* and again/],
  ['a key in two folders', { 'ui/en.json': '{ "no": "No" }' }, /"no" is in .*room.* and again in .*ui/],
  ['a key in one language', { 'ui/zh.json': '{}' }, /"yes" is missing from .*zh\.json/],
  ['a file in one language', { 'pages/en.json': '{ "home": "Home" }' }, /"home" is missing from .*zh\.json/],
  ['broken JSON', { 'ui/en.json': '{\n"yes" "Yes" }' }, /en\.json:2 is not valid JSON/],
])('refuses %s', (_, changes, error) => {
  expect(() => readMessages('en', folderWith({ ...FILES, ...changes }))).toThrow(error);
});
