import { describe, expect, test } from 'vitest';
import type { ScriptLine } from '#shared/engine/game/network.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { readScript, writeScript } from '#client/game/room/settings/script-text.ts';

const SCRIPT: readonly ScriptLine[] = [
  { match: { from: 'P1', to: 'A3', kind: 'prepare', nth: 1 }, do: 'capture' },
  { match: { from: 'A2' }, do: 'hold', until: { type: 'answered', to: 'P1' } },
  { match: {}, do: 'delay', by: 2000 },
  { match: { n: 2 }, do: 'copy', after: 500 },
];

test('a script survives a round trip through writeScript and readScript', () => {
  expect(readScript(paxos, writeScript(SCRIPT))).toEqual({ ok: true, script: SCRIPT });
});

test('an empty script is written as empty text, and blank text is read as an empty script', () => {
  expect([writeScript([]), readScript(paxos, ' \n')]).toEqual(['', { ok: true, script: [] }]);
});

describe('an invalid script is reported by line and field', () => {
  test.each([
    ['[{"match":{}', [[null, '', 'json']]],
    ['{}', [[null, '', 'list']]],
    [JSON.stringify(Array(61).fill({ match: {}, do: 'capture' })), [[null, '', 'shorter']]],
    ['[3]', [[1, '', 'line']]],
    ['[{"do":"capture"}]', [[1, 'match', 'match']]],
    ['[{"match":{"form":"P1"},"do":"capture"}]', [[1, 'match.form', 'nothing']]],
    ['[{"match":{"from":"X1"},"do":"capture"}]', [[1, 'match.from', 'seat']]],
    ['[{"match":{"kind":"ok"},"do":"capture"}]', [[1, 'match.kind', 'kind']]],
    ['[{"match":{},"do":"kill"}]', [[1, 'do', 'action']]],
    ['[{"match":{},"do":"hold"}]', [[1, 'until', 'until']]],
    ['[{"match":{},"do":"hold","until":{"type":"lost"}}]', [[1, 'until.type', 'until']]],
    [
      '[{"match":{},"do":"capture"},{"match":{"n":0},"do":"delay","by":-1}]',
      [
        [2, 'match.n', 'number'],
        [2, 'by', 'milliseconds'],
      ],
    ],
  ] as const)('%s', (text, wanted) => {
    const result = readScript(paxos, text);
    expect(result.ok ? [] : result.faults.map(({ line, field, want }) => [line, field, want])).toEqual(wanted);
  });
});
