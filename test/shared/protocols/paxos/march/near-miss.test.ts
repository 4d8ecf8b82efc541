/** The continuation that dawn shows after a harmless mistake is a real game, in which that mistake splits the fort. */
import { expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { protocol as paxos } from '#shared/protocols/paxos/protocol.ts';
import { randomNight } from '../../../../support/random-night.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { accountOfNight, ScriptedNight } from './scripted-night.ts';

function expectReal({ mistake, record, steps }) {
  const { verdict } = judgeText([paxos], writeRecord(record));
  expect(verdict.outcome).toBe('broken');
  expect(verdict.blame.map(({ seq }) => seq)).toContain(mistake.seq);
  expect(verdict.violations.filter((one) => one.seq > mistake.seq && one.root && isMistake(one))).toEqual([]);
  const told = steps.flatMap(({ isChosen, proposal: { n, value } }) => (isChosen ? [{ n, value }] : []));
  expect(verdict.chosen.filter(({ seq }) => seq > mistake.seq)).toMatchObject(told);
  expect(steps.length).toBeLessThanOrEqual(5);
}

/** The majorities `left` and `right` share only the general `both`. */
const SLIPS = {
  O1: (night, { left }) => night.propose('P2', 2, '06:00', left),
  O3(night, { left, right }) {
    night.ask('P1', 1, left);
    night.propose('P1', 1, '06:00', left);
    night.ask('P2', 2, right);
    night.propose('P2', 2, '07:00', right.slice(-1));
  },
  O5(night, { left, right }) {
    night.ask('P1', 1, left);
    night.propose('P1', 1, '06:00', ['A1']);
    night.propose('P1', 1, '07:00', right);
  },
  G2: (night, { left, both }) => night.ask('P2', 2, left, { [both]: { entry: {} } }),
  G3(night, { left, right, both }) {
    night.ask('P1', 1, left);
    night.ask('P2', 2, right);
    const entry = { accepted: { n: 1, value: '06:00' } };
    night.propose('P1', 1, '06:00', left, { [both]: { entry, reply: { kind: 'accepted' } } });
  },
  G4(night, { left, right, both }) {
    night.ask('P1', 1, left);
    night.propose('P1', 1, '06:00', [both]);
    night.ask('P2', 2, right, { [both]: { reply: { kind: 'promise', accepted: null } } });
  },
  G8(night, { left }) {
    night.ask('P1', 1, left);
    night.propose('P1', 1, '06:00', left, { A1: { entry: {} } });
  },
};

const TABLES = [
  { armies: 3, left: ['A1', 'A2'], both: 'A2', right: ['A2', 'A3'] },
  { armies: 5, left: ['A1', 'A2', 'A3'], both: 'A3', right: ['A3', 'A4', 'A5'] },
];

test.each(Object.keys(SLIPS))(
  'a harmless violation of rule %s gets a what-if in which two times are chosen for the fort',
  (rule) => {
    for (const table of TABLES) {
      const night = Object.assign(new ScriptedNight('first', { armies: table.armies }), { fort: table.armies + 1 });
      SLIPS[rule](night, table);
      const { nearMiss } = night.dawn().forts.at(-1);
      expect(nearMiss?.mistake.rule, `${table.armies} armies`).toBe(rule);
      expectReal(nearMiss);
    }
  },
);

test('a proposal without promises (O1) gets no near-miss what-if under the lowest number, where it can do no harm', () => {
  const night = new ScriptedNight();
  night.propose('P1', 1, '06:00', ['A1']);
  const { mistakes, forts } = night.dawn();
  expect([mistakes.length, forts.at(-1).nearMiss]).toEqual([1, null]);
});

test('the judge confirms every near-miss what-if from random nights', () => {
  const forts = seedsFrom(1, 100).flatMap((seed) => accountOfNight(randomNight(seed, true)).forts);
  const found = forts.flatMap(({ nearMiss }) => nearMiss ?? []);
  expect(found.length).toBeGreaterThan(5);
  found.forEach(expectReal);
});
