/** The search behind `explore --slip`: each unsafe rule breaks agreement on its own, and the other rules never do. */
import { describe, expect, test } from 'vitest';
import { SETTINGS } from '../../../tools/explorers/paxos/setting.ts';
import { shortestBreak, type ShortestBreak } from '../../../tools/explorers/paxos/slips/shortest-break.ts';
import type { SlipId } from '../../../tools/explorers/paxos/slips/id.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { readRecord, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { isLong } from '../../support/seeds.ts';

function explorationRecord(result: ShortestBreak): SessionRecord {
  if (!result.found) throw new Error('the explorer found no such game');
  return { header: { format: RECORD_FORMAT, id: 'explored', ...SETTINGS }, events: result.events };
}

const BREAKING: readonly (readonly [slip: SlipId, numbers: number, acts: number])[] = [
  ['G1', 2, 16],
  ['G2', 2, 16],
  ['G3', 2, 16],
  ['G4', 2, 16],
  ['G5', 2, 16],
  ['G6', 2, 16],
  ['G7', 2, 16],
  ['G8', 2, 16],
  ['G9', 3, 22],
  ['G10', 2, 16],
  ['O1', 2, 12],
  ['O2', 2, 13],
  ['O3', 2, 16],
  ['O4', 3, 22],
  ['O5', 2, 17],
];

const HARMLESS: readonly SlipId[] = ['G1-odd', 'G11', 'O6', 'L1', 'L2', 'D1', 'D2', 'D3', 'D4'];

describe('the search for a game in which one rule violation alone breaks agreement', () => {
  test.each(BREAKING.filter(([slip]) => isLong || slip === 'O1'))(
    'finds one for rule %s with %i ballot numbers in %i moves, and the judge blames that violation',
    (slip, numbers, acts) => {
      const result = shortestBreak(numbers, [slip]);
      expect(result).toMatchObject({ found: true, acts });
      const record = explorationRecord(result);
      expect(readRecord(writeRecord(record))).toMatchObject({ ok: true });

      const { outcome, quadrant, violations, blame } = judgeRecord(record);
      expect([outcome, quadrant]).toEqual(['broken', 'fatal']);
      const roots = violations.filter(({ root }) => root);
      expect(roots).toMatchObject([{ rule: slip, severity: 'unsafe' }]);
      expect(blame).toEqual(roots);
    },
  );

  if (isLong)
    test.each(BREAKING.filter(([, numbers]) => numbers === 3))(
      'finds none for rule %s with only two ballot numbers',
      (slip) => {
        expect(shortestBreak(2, [slip])).toMatchObject({ found: false });
      },
    );
});

describe('a rule violation that is harmless by itself', () => {
  test.each(isLong ? HARMLESS : (['D4'] as const))(
    'violating rule %s leaves agreement intact in every state with two ballot numbers',
    (slip) => {
      expect(shortestBreak(2, [slip])).toMatchObject({ found: false });
    },
  );
});

if (isLong)
  test('G11 and O6 together break agreement: two officers share a number, and a general promises it to both', () => {
    const result = shortestBreak(2, ['G11', 'O6']);
    const { outcome, violations } = judgeRecord(explorationRecord(result));
    expect(outcome).toBe('broken');
    expect(violations.map(({ rule, root }) => [rule, root])).toEqual([
      ['O6', true],
      ['G11', true],
    ]);
  });
