/**
 * Every scene of this folder is played and judged; README.md has the notation. `npm run scenes` rewrites the records in
 * examples/ from the scenes.
 */
import { describe, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { timeline } from '#shared/protocols/paxos/judge/timeline.ts';
import { RULES } from '#shared/protocols/paxos/rules.ts';
import { expectedVerdict } from '../../support/scene/expected.ts';
import { exampleFileOf, exampleNames, readScenes } from '../../support/scene/files.ts';
import { playScene } from '../../support/scene/play.ts';
import { sayVerdict } from '../../support/scene/say-verdict.ts';

const scenes = readScenes();

describe.each(scenes.map((scene) => [[...scene.checks, scene.name].join(' '), scene] as const))('%s', (_, scene) => {
  const played = playScene(scene);
  const { record } = played;

  test('the judge gives the verdict that the scene expects', () => {
    const verdict = judgeRecord(record);
    const expected = expectedVerdict(scene, played);
    expect(sayVerdict(verdict, played)).toEqual(sayVerdict(expected, played));
    expect(verdict).toEqual(expected);
  });

  test('the choosable values are those that the scene says', () => {
    const moments = [...timeline(record)];
    for (const { line, seq } of played.lines) {
      if (line.act.type !== 'choosable') continue;
      const { choosable } = moments[seq - 1] ?? { choosable: ['open'] };
      expect(choosable, `${line.place.file}:${line.place.line}`).toEqual(line.act.values);
    }
  });

  test('its record survives a round trip, and matches the file in examples/', async () => {
    const text = writeRecord(record);
    expect(readRecord(text)).toEqual({ ok: true, record });
    await expect(text).toMatchFileSnapshot(exampleFileOf(scene));
  });
});

const UNSAFE_ALONE = ['G1', 'G2', 'G3', 'G4', 'G5', 'G6', 'G7', 'G8', 'G9', 'G10', 'O1', 'O2', 'O3', 'O4', 'O5'];

test.each(UNSAFE_ALONE)(
  'violating rule %s alone breaks agreement: it is the only root violation in its scene',
  (rule) => {
    const scene = scenes.find(({ name }) => name === `break-${rule.toLowerCase()}`);
    if (!scene) expect.fail('there is no such scene');
    const { outcome, violations } = judgeRecord(playScene(scene).record);
    expect(outcome).toBe('broken');
    expect(violations.filter(({ root }) => root)).toMatchObject([{ rule, severity: 'unsafe' }]);
  },
);

test('every rule is broken in some scene', () => {
  const found = new Set(
    scenes.flatMap((scene) => judgeRecord(playScene(scene).record).violations.map(({ rule }) => rule)),
  );
  expect(RULES.filter(({ id }) => !found.has(id))).toEqual([]);
});

test('every record in examples/ has its scene', () => {
  expect(exampleNames()).toEqual(scenes.map(({ name }) => name).sort());
});
