/** Pins generated questions by their hashes, in test/shared/learning/questions/pinned (ADR 39). */
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { isLong } from './seeds.ts';

export const PINNED = path.join(import.meta.dirname, '../shared/learning/questions/pinned');

const BATCHES = 10;
const BATCHES_IN_SHORT_RUN = 4;

/** The order of an object's fields is no part of a question. */
const sortFields = (_key, value) =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value;

const hashOf = (questions) => hash('sha256', JSON.stringify(questions, sortFields)).slice(0, 16);

export const seedsOf = (batch: number, count: number) => Array.from({ length: count }, (_, i) => `${batch}-${i}`);

/** The text of a pinned file. A missing one is written, and its test fails once, so that it gets committed. */
export function pinnedText(name: string, create: () => string): string {
  const file = path.join(PINNED, name);
  if (existsSync(file)) return readFileSync(file, 'utf8');
  mkdirSync(path.dirname(file), { recursive: true });
  const text = create();
  writeFileSync(file, text);
  expect
    .soft(false, `These questions are new. Commit test/shared/learning/questions/pinned/${name}, which pins them.`)
    .toBe(true);
  return text;
}

/** `remedy` says how to change these questions without changing those that were answered. */
export function expectPinned(name: string, questionsIn: (batch: number) => unknown, remedy: string): void {
  const hashes = (count: number) => Array.from({ length: count }, (_, batch) => hashOf(questionsIn(batch)));
  const pinned = pinnedText(`${name}.txt`, () => `${hashes(BATCHES).join('\n')}\n`).split(/\s+/);
  const count = isLong ? BATCHES : BATCHES_IN_SHORT_RUN;
  const message = `The questions of ${name} have changed. Stored answers hold only a seed, so students would be shown questions that they never saw.
Undo the change, which may be in code that the generator imports. ${remedy}
Only if no release has had these questions, delete test/shared/learning/questions/pinned/${name}.txt to pin them again.`;
  expect(hashes(count), message).toEqual(pinned.slice(0, count));
}
