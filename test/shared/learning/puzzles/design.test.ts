import { spawnSync } from 'node:child_process';
import { describe, expect, test, vi } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import {
  attackChallenge,
  CHOICES,
  lineAtFault,
  outageChallenge,
  TEXTBOOK,
} from '#shared/protocols/paxos/puzzles/design.ts';
import { challengeOf } from '#shared/protocols/paxos/puzzles/sandbox.ts';
import { workshop } from '#shared/protocols/paxos/puzzles/workshop.ts';
import { changedLines, readDesign, writeDesign } from '#shared/learning/puzzles/workshop.ts';
import { checkDesign, SUBJECTS } from '../../../../tools/explorers/designs.ts';
import { isSafe, survivesOneDown } from '../../../support/design-oracle.ts';
import { prngOf } from '../../../support/prng.ts';
import { endOf, randomMoves, recordAfter, shortestWin, solve } from '../../../support/puzzles.ts';
import { isLong, seedsFrom } from '../../../support/seeds.ts';

const textOf = (design) => writeDesign(workshop, design);
const designOf = (text: string) => readDesign(workshop, text).design;
const ALL = Object.entries(CHOICES).reduce(
  (designs, [line, choices]) => designs.flatMap((design) => choices.map((choice) => ({ ...design, [line]: choice }))),
  [TEXTBOOK],
);
const within = (lines: number) => ALL.filter((design) => changedLines(TEXTBOOK, design).length <= lines);

function judged(challenge, moves) {
  const result = readRecord(writeRecord(recordAfter(challenge, moves, 'design')));
  if (!result.ok) throw new Error(JSON.stringify(result.flaw));
  return judgeRecord(result.record);
}

test.each([
  ['ask=2', true, true],
  ['raise=no', false, true],
  ['accept=exactly,raise=no', true, true],
  ['ask=3,quorum=1', true, false],
  ['ask=1,quorum=3', true, false],
  ['accept=once', true, false],
])(
  'for the design %s, the search finds safety to be %s, and progress with one general down to be %s',
  (text, safe, survives) => {
    const attack = attackChallenge(designOf(text));
    expect(solve(attack).kind).toBe(safe ? 'none' : 'win');
    expect(solve(outageChallenge(attack, 1)).kind).toBe(survives ? 'none' : 'win');
  },
);

/** Each needs a straggler together with another fault, or is safe only because two changes cancel out. */
const SUBTLE = [
  'ask=1,accept=exactly',
  'report=promised-number,raise=no,quorum=3',
  'ask=3,count=any-round,accept=exactly,quorum=3',
  'numbers=forgotten,ask=3,quorum=3',
  'ask=3,value=first,raise=no',
].map(designOf);

describe('the search agrees with a model in which any letter can arrive at any time', () => {
  const designs = [...within(isLong ? 3 : 1), ...SUBTLE];
  test.each(designs.map((design) => [textOf(design), design] as const))(
    'on whether the design %s is safe',
    (_, design) => {
      const attack = attackChallenge(design);
      const found = solve(attack);
      if (found.kind !== 'win') return expect([found.kind, isSafe(design)]).toEqual(['none', true]);
      expect(changedLines(TEXTBOOK, design)).toContain(lineAtFault(design, attack, found.moves));
      if (design.quorum === '1') return expect(isSafe(design)).toBe(false);
      return expect(judged(attack, found.moves).outcome).toBe('broken');
    },
  );

  test('on surviving a lost general', () => {
    for (const design of within(isLong ? 2 : 1)) {
      const { kind } = solve(outageChallenge(attackChallenge(design), 1));
      expect(kind, textOf(design)).toBe(survivesOneDown(design) ? 'none' : 'win');
    }
  });
});

test('any game under a design with majority quorums is a valid record; referee and board agree on what is chosen', () => {
  const pairs = (chosen) => chosen.map(({ n, value }) => [n, value]);
  for (const seed of seedsFrom(1, 4000)) {
    const design = { ...TEXTBOOK, ...prngOf(seed).pickFrom(ALL), quorum: '2' } as const;
    const attack = challengeOf({ design, generals: 3, officers: 2 });
    const moves = randomMoves(attack, seed, 50);
    expect(pairs(judged(attack, moves).chosen), `seed ${seed}`).toEqual(pairs(endOf(attack, moves).chosen));
  }
});

test.each([
  ['ask=3,raise=no,value=own', 'value'],
  ['accept=exactly,store=memory', 'store'],
  ['count=letters,raise=no', 'count'],
])('the disagreement under the design %s is blamed on its setting %s', (text, line) => {
  const attack = attackChallenge(designOf(text));
  expect(lineAtFault(designOf(text), attack, shortestWin(attack))).toBe(line);
});

test('every design round-trips through its text form', () => {
  expect(ALL.filter((design) => textOf(designOf(textOf(design))) !== textOf(design))).toEqual([]);
  expect(new Set(ALL.map(textOf)).size).toBe(11_664);
});

test.each(['ask=4', 'ask', 'ask=1=2', 'ask=1,ask=3', 'ask=0', 'promise=no', 'constructor=1'])(
  'the invalid design text %s is refused',
  (text) => {
    expect(readDesign(workshop, text).faults).toHaveLength(1);
  },
);

describe('explore --design', () => {
  const explore = (design: string, ...flags) =>
    spawnSync(process.execPath, ['tools/run.mjs', 'tools/explore.ts', '--design', design, ...flags], {
      encoding: 'utf8',
    });

  test('ends with a line of JSON', () => {
    const { status, stdout } = explore('ask=3, quorum=1');
    expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([0, '{"safe":true,"survivesOneDown":false}']);
  });

  test('prints the shortest attack on Raft', () => {
    const { stdout } = explore('whom=last-term', '--protocol', 'raft');
    expect(stdout).toMatch(/ 11 {2}a[ABC]{2}\d\.\d .*\n\{"safe":false,"survivesOneDown":true\}\n$/);
  });

  test.each([
    ['commit=any', /may not be the shortest.*"safe":false/s],
    ['need=3', /undecided.*"safe":null,"survivesOneDown":false/s],
  ])('falls back on a stored attack, if any, when the search of %s is capped', (design, output) => {
    const log = vi.spyOn(console, 'log').mockReturnValue();
    checkDesign(SUBJECTS.raft, design, undefined, 100);
    expect(log.mock.calls.join('\n')).toMatch(output);
    log.mockRestore();
  });

  test('exits with 2 on an invalid setting, names it, and lists the valid values', () => {
    const { status, stderr } = explore('raise=never');
    expect(status).toBe(2);
    expect(stderr).toMatch(/"raise=never".*raise=yes\|no/s);
  });
});
