/** The dictionaries of the built page: each part brings what it says, and the first page little else. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { sentencesByPart } from '../../tools/dictionaries.ts';

const EN = JSON.parse(readFileSync(path.join(import.meta.dirname, '../../messages/en.json'), 'utf8')) as object;
const parts = sentencesByPart();

test('every sentence comes with a part that says it', () => {
  const found = new Set([...parts.values()].flat());
  expect(Object.keys(EN).filter((key) => !found.has(key))).toEqual([]);
});

test('the home page has what it says itself, what its imports say, and the families that they reach by an id', () => {
  const home = parts.get('HomePage');
  expect(home).toEqual(expect.arrayContaining(['home_heading', 'footer', 'refusal_unknown_room']));
  expect(home).not.toContain('replay_opening');
});
