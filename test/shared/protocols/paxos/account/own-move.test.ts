/** What dawn claims about a player's move is checked against the side line's record, as the judge reads it from text. */
import { describe, expect, test } from 'vitest';
import { playBattle } from '../../../../../tools/bench/support/battle-table.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { keyMoveIn, loneAttackRisk } from '#shared/protocols/paxos/account/own-move.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { sessionIndexOf } from '#shared/protocols/paxos/replay/session-index.ts';
import { exampleText } from '../../../../support/example-text.ts';
import { parseScene } from '../../../../support/scene/parse.ts';
import { playScene } from '../../../../support/scene/play.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { sloppyGame } from '../../../../support/sloppy-game.ts';

const RULES = {
  refused: /G3/,
  reported: /G4/,
  highest: /O4/,
  adopted: /O3/,
  copy: /O[12]/,
  stale: /O[12]/,
  waited: /O[12]/,
  unproven: /O8/,
};

function expectTrue(real, { army, value, from, record }, seat, rule) {
  const read = readRecord(
    [{ ...CROSSING.header, ...record.header }, ...record.events].map((line) => `${JSON.stringify(line)}\n`).join(''),
  );
  expect(read.flaw).toBeUndefined();
  const { violations, battle } = judgeRecord(read.record);
  expect(record.events.slice(0, from - 1)).toEqual(real.events.slice(0, from - 1));
  const [first, ...more] = violations.filter(({ seq }) => seq >= from);
  expect(first).toMatchObject({ seq: from, by: seat, rule: expect.stringMatching(rule) });
  expect(more.filter(({ seq }) => seq > from)).toEqual([]);
  expect(battle.armies.filter((one) => one.value === value)).toEqual([{ army, value, justified: true }]);
  const lost = real.events.slice(0, from - 1).flatMap(({ type, letter }) => (type === 'captured' ? letter : []));
  expect(record.events.slice(from).filter(({ letter }) => lost.includes(letter))).toEqual([]);
}

/** Every claim that it returns has been checked. */
function moveOf(record, seat, isOwn = (_seq) => true) {
  const move = keyMoveIn(record, judgeRecord(record), seat, isOwn);
  if (!move?.sideLine) return move;
  expectTrue(record, move.sideLine, seat, RULES[move.kind]);
  const seen = [record.header.wishes?.[seat], perspectiveOf(sessionIndexOf(record), seat).events];
  expect(JSON.stringify(seen)).toContain(move.sideLine.value);
  const { letter, reply } = move.sideLine.record.events[move.sideLine.from - 1];
  if (move.kind === 'refused') expect(reply).toMatchObject({ kind: 'accepted', n: move.n });
  else if (move.kind !== 'reported') expect(letter.value).toBe(move.instead ?? move.value);
  return move;
}

function scene(moves, armies = 3, pause = 3000) {
  const text = `title t\nchecks O1\narmies ${armies}\n${moves}\nverdict undecided stuck\nbattle stalemate`;
  const { header, events } = playScene(parseScene(text, 'own.scene')).record;
  return {
    header: { ...header, wishes: { P1: '06:00', P2: '07:00' } },
    events: events.map((one) => ({ ...one, at: one.seq * pause })),
  };
}

const promised = (officer, n, generals) =>
  `${officer} prepare ${n} -> ${generals}\ndeliver prepare ${n}\n${generals} promise\n`;
const asked = (officer, n, generals) => `${promised(officer, n, generals)}deliver promise ${n}\n`;
const proposed = (officer, n, generals) =>
  `${officer} accept ${n} 06:00 -> ${generals}\ndeliver accept ${n}\n${generals} accept\n`;
const CROSSING = readRecord(exampleText('story-crossing')).record;

describe('the wrong move that “What if?” offers to a player who made none', () => {
  test.each([
    ['A2', { kind: 'refused', n: 1 }],
    ['P1', { kind: 'highest', value: '07:00', instead: '06:00' }],
  ])('makes army 1 attack alone at 06:00, for %s in the crossing scene', (seat, move) => {
    expect(moveOf(CROSSING, seat)).toMatchObject({ ...move, sideLine: { army: 1, value: '06:00' } });
  });

  test.each([3, 5, 7, 9])('can be to hide a report or to ignore one, among %i armies', (armies) => {
    const generals = seatsOf(armies).filter((seat) => seat[0] === 'A');
    const middle = (armies - 1) / 2;
    const left = generals.slice(0, middle + 1).join(' ');
    const right = generals.slice(middle).join(' ');
    const moves = asked('P1', 1, left) + proposed('P1', 1, left) + asked('P2', 2, right) + proposed('P2', 2, right);
    const sideLine = { army: 2, value: '07:00' };
    expect(moveOf(scene(moves, armies), generals[middle])).toMatchObject({
      kind: 'reported',
      sideLine: { army: 1, value: '06:00' },
    });
    expect(moveOf(scene(moves, armies), 'P2')).toMatchObject({ kind: 'adopted', sideLine });
  });

  test.each([
    ['waited', asked('P2', 2, 'A1')],
    ['copy', `${asked('P2', 2, 'A1')}deliver again promise 2\n`],
    ['stale', `${promised('P2', 2, 'A1')}${asked('P2', 5, 'A2')}deliver promise 2\n`],
  ])('can be to propose too soon: %s', (kind, moves) => {
    expect(moveOf(scene(`${moves}P2 prepare 8 -> A1`), 'P2')).toMatchObject({
      kind,
      sideLine: { army: expect.any(Number) },
    });
  });

  test('can be to announce without proof', () => {
    const record = scene(`${asked('P1', 1, 'A1 A2')}${proposed('P1', 1, 'A1')}deliver accepted 1\nP1 prepare 4 -> A1`);
    const move = moveOf(record, 'P1', (seq) => seq === record.events.length);
    expect(move).toMatchObject({ kind: 'unproven', sideLine: { army: 1, value: '06:00' } });
  });

  test('is never an early proposal if the next promise came almost at once', () => {
    const record = scene(`${asked('P2', 2, 'A1 A2')}P2 accept 2 07:00 -> A1`, 3, 100);
    record.events.at(-1).at += 10_000;
    expect(moveOf(record, 'P2')).toBeNull();
  });

  test('comes without a what-if replay if it could have done no harm', () => {
    expect(moveOf(CROSSING, 'A1')).toMatchObject({ kind: 'reported', sideLine: null });
  });

  test('is never about a refusal of the time that was chosen anyway', () => {
    const verdict = judgeRecord(CROSSING);
    const { kind, value } = keyMoveIn(CROSSING, verdict, 'A2', () => true);
    const won = { ...verdict, chosen: verdict.chosen.map((one) => ({ ...one, value })) };
    expect([kind, keyMoveIn(CROSSING, won, 'A2', () => true).kind]).toEqual(['refused', 'reported']);
  });

  test('is never about a move that somebody else made in the player’s seat', () => {
    const { seq: refusal } = moveOf(CROSSING, 'A2');
    expect(moveOf(CROSSING, 'A2', (seq) => seq > refusal).kind).toBe('reported');
    expect(moveOf(CROSSING, 'A2', () => false)).toBeNull();
  });
});

test('in random games with mistakes, losses and raids, the judge confirms every what-if in which an army attacks alone', () => {
  let claims = 0;
  let risks = 0;
  for (const seed of seedsFrom(1, 600)) {
    const record = sloppyGame('paxos', seed);
    const verdict = judgeRecord(record);
    claims += seatsOf(record.header.armies).filter((seat) => moveOf(record, seat)?.sideLine).length;
    for (const { seq, by, rule } of verdict.violations.slice(0, 1)) {
      const risk = loneAttackRisk(record, verdict, by, seq);
      if (risk !== null) expectTrue(record, risk, by, rule);
      risks += Number(risk !== null);
    }
  }
  expect(claims).toBeGreaterThan(20);
  expect(risks).toBeGreaterThan(2);
});

test.each([
  ['P1', 3],
  ['A2', 3],
  ['P1 P2 A1 A2', 3],
  ['P2 A3', 5],
])(
  'against the automatic red army, most players get a confirmed what-if: seats %s, %i armies',
  async (people, armies) => {
    const seats = people.split(' ');
    const moves = [];
    for (const seed of seedsFrom(1, 40)) {
      const record = await playBattle({ seed: `own ${seed}`, seats, settings: { armies } });
      moves.push(...seats.map((seat) => moveOf(record, seat)));
    }
    expect(moves.filter((move) => move?.sideLine).length / moves.length).toBeGreaterThan(0.7);
  },
);
