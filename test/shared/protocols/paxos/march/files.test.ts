import { expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { instanceRecordText, splitInstanceId } from '#shared/engine/judge/instances.ts';
import { judgeText, readRecord } from '#shared/engine/judge/judge.ts';
import { protocol as march } from '#shared/protocols/paxos/march/protocol.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { playedNight } from '../../../../support/played-night.ts';

const { text, lines } = playedNight('turncoat');

test('SESSION.N names a fort, and any other id names a whole game', () => {
  expect(splitInstanceId('night.12')).toEqual({ game: 'night', instance: 12 });
  for (const id of ['night', 'night.0', 'night.03', 'night.A1', '.3'])
    expect(splitInstanceId(id)).toEqual({ game: id, instance: null });
  const fort = instanceRecordText(PROTOCOLS, text, 3);
  expect(judgeText(PROTOCOLS, fort).verdict).toEqual(judgeText(PROTOCOLS, text).verdict.forts[2].verdict);
  expect(instanceRecordText(PROTOCOLS, text, 13)).toBe('');
  expect(instanceRecordText(PROTOCOLS, fort, 1)).toBe('');
});

test.each([
  ['a letter of a fort beyond the road', '"1.vanguard.1"', '"13.vanguard.1"', 'unknown-fort'],
  ['a letter of no fort', '"1.vanguard.1"', '"stray"', 'unknown-fort'],
  ['a shortened road', '"forts":12', '"forts":2', 'unknown-fort'],
  ['a move at a fort beyond the road', /"fort":\d+/, '"fort":40', 'unknown-fort'],
  ['an unknown night', '"night":"turncoat"', '"night":"noon"', 'bad-field'],
])('a march record with %s is refused with the right error code', (_, before, after, code) => {
  expect(judgeText(PROTOCOLS, text.replace(before, after))).toMatchObject({ ok: false, flaw: { code } });
});

function* edits(value) {
  for (const key of Object.keys(value)) {
    const inner =
      typeof value[key] === 'object' && value[key] !== null && !Array.isArray(value[key]) ? edits(value[key]) : [];
    for (const other of [undefined, null, 99, 'A1', '2.vanguard.1', [null], ...inner]) yield { ...value, [key]: other };
  }
}

test('with any field edited, a night is refused, or it is judged and every fort is a valid record', () => {
  const kindOf = ({ type, letter, reply }) => [type, letter?.kind, reply?.kind].join();
  const kinds = lines.map((line) => kindOf(JSON.parse(line)));
  const results = new Set();
  for (const at of new Set(kinds.map((kind) => kinds.indexOf(kind)))) {
    for (const edited of edits(JSON.parse(lines[at]))) {
      const read = readRecord(
        PROTOCOLS,
        lines
          .slice(0, at + 10)
          .with(at, JSON.stringify(edited))
          .join('\n'),
      );
      results.add(read.ok);
      if (!read.ok) continue;
      expect(march.judge(read.record).forts).toHaveLength(12);
      const flaws = march.instances(read.record).flatMap((fort) => readRecord(PROTOCOLS, writeRecord(fort)).flaw ?? []);
      expect(flaws, JSON.stringify(edited)).toEqual([]);
    }
  }
  expect(results).toEqual(new Set([true, false]));
});
