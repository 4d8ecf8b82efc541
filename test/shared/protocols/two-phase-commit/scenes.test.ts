/** Every scene is played and judged. `npm run scenes` rewrites their records in examples/two-phase-commit/. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { judgeRecord } from '#shared/protocols/two-phase-commit/judge.ts';
import { RULES } from '#shared/protocols/two-phase-commit/outline.ts';
import { naiveVerdict } from './naive-referee.ts';
import { playScene } from './scene.ts';

const SCENES = path.join(import.meta.dirname, 'scenes');
const EXAMPLES = path.join(import.meta.dirname, '../../../../examples/two-phase-commit');
const spec = readFileSync(path.join(import.meta.dirname, '../../../../docs/reference/two-phase-commit.md'), 'utf8');

const names = readdirSync(SCENES).flatMap((file) => /^(.*)\.scene$/.exec(file)?.[1] ?? []);
const sceneOf = (name) => playScene(readFileSync(path.join(SCENES, `${name}.scene`), 'utf8'), name);

describe.each(names)('%s', (name) => {
  const { record, expected } = sceneOf(name);

  test('the referee and the reference referee both give the verdict that the scene expects', () => {
    const verdict = judgeRecord(record);
    const { outcome, quadrant, violations } = verdict;
    expect({ outcome, quadrant, violations }).toEqual(expected);
    expect(naiveVerdict(record)).toEqual(verdict);
  });

  test('its record round-trips through writing and reading, and matches the file in examples/', async () => {
    const text = writeRecord(record);
    expect(readRecord(PROTOCOLS, text)).toEqual({ ok: true, record });
    await expect(text).toMatchFileSnapshot(path.join(EXAMPLES, `${name}.jsonl`));
  });
});

test.each(RULES.filter(({ severity }) => severity === 'unsafe'))(
  'breaking rule $id alone is enough to split the armies',
  ({ id }) => {
    const { broken, violations } = judgeRecord(sceneOf(`break-${id.toLowerCase()}`).record);
    expect(broken.atomicity).not.toBeNull();
    expect(violations.filter(({ root }) => root)).toMatchObject([{ rule: id }]);
  },
);

test.each(RULES)(
  '$id has its row in the specification, which names a scene that breaks it',
  ({ id, name, severity }) => {
    const row = spec.split('\n').find((line) => line.startsWith(`| ${id} |`));
    const [, , rowName, , rowSeverity, scene] = row.split('|').map((cell) => cell.replaceAll('`', '').trim());
    expect([rowName, rowSeverity]).toEqual([name, severity]);
    expect(sceneOf(scene).expected.violations.map(({ rule }) => rule)).toContain(id);
  },
);

test('the record in the specification gets the verdict that it prints', () => {
  const [lines, verdict] = [...spec.matchAll(/(?:^ {4}\{.*\n)+/gm)].map(([block]) => block.trim());
  expect(JSON.stringify(judgeRecord(readRecord(PROTOCOLS, lines).record))).toBe(verdict);
});
