import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { attackChallenge, ATTACK_LIMITS, storedAttack } from '#shared/protocols/raft/attacks.ts';
import { CHOICES, RAFT } from '#shared/protocols/raft/design.ts';
import { positionKey } from '#shared/protocols/raft/key.ts';
import { game } from '#shared/protocols/raft/moves.ts';
import { moveId, NAMES, divergenceStep } from '#shared/protocols/raft/position.ts';
import { isLong } from '../../../support/seeds.ts';
import * as plain from './plain-model.ts';

const model = { ...game, keyOf: positionKey, isWon: (_, position) => divergenceStep(position) !== null };

/** Most lines keep Raft's choice, because a design with many flaws falls at once. */
const designs = fc.record(
  Object.fromEntries(
    Object.entries(CHOICES).map(([line, all]) => [line, fc.constantFrom(all[0], all[0], all[0], ...all)]),
  ),
);
const runs = (count) => ({ seed: 8, numRuns: isLong ? 10 * count : count, unbiased: true });
const plainly = (design, ids) => ids.reduce((world, id) => plain.after(design, world, id), plain.opening());
const lengthOf = (found) => ({ win: found.moves?.length, none: null })[found.kind];

test.each([
  [{}, null],
  [{ whom: 'last-term' }, 11],
  [{ commit: 'any' }, 14],
  [{ votes: 'newer', store: 'lose-vote' }, null],
  [{ need: '3', quorum: '1' }, null],
])('the shortest attack on Raft with %j has %s moves', (lines, moves) => {
  expect(lengthOf(runSearch(searchForWin(model, attackChallenge({ ...RAFT, ...lines }))))).toBe(moves);
});

test('an independent reference model of Raft agrees with the game on every move of random games', async () => {
  const property = fc.property(designs, fc.array(fc.nat(), { minLength: 50, maxLength: 50 }), (design, dice) => {
    const challenge = attackChallenge(design);
    let position = game.opening(challenge);
    let world = plain.opening();
    for (const die of dice) {
      const legal = game.legalMoves(challenge, position);
      expect(legal.map(moveId).sort()).toEqual(plain.movesIn(world, ATTACK_LIMITS).sort());
      const calm = legal.filter(({ kind }) => kind !== 'raid' && kind !== 'timeout');
      const moves = die % 5 > 0 && calm.length > 0 ? calm : legal;
      const move = moves[Math.floor(die / 5) % moves.length];
      position = game.play(challenge, position, move);
      world = plain.after(design, world, moveId(move));
      const state = ({ term, role, log }) => [term, role, log.map((entry) => `${entry.term}:${entry.place}`)];
      expect(
        position.generals.map((one) => [state(one), NAMES[one.votedFor] ?? null, one.route.map(({ place }) => place)]),
      ).toEqual(NAMES.map((name) => [state(world[name]), world[name].vote, world[name].route]));
      expect(divergenceStep(position) !== null).toBe(plain.hasParted(world));
    }
  });
  await fc.assert(property, runs(150));
});

test.each([
  [{ terms: 2, entries: 1 }, 'tA vAB1 vAC1 oA'],
  [{ terms: 2, entries: 2 }, 'tA vAB1 vAC1 oA oA aAB1-1 tC vCA2'],
])(
  'the reference model and the search find equally short attacks, or none, within %j after %s',
  async (bound, script) => {
    const lengths = (await fc.sample(designs, runs(12))).map((design) => {
      const challenge = { ...attackChallenge(design), ...bound };
      const ids = [];
      for (const id of script.split(' ')) if (plain.movesIn(plainly(design, ids), bound).includes(id)) ids.push(id);
      const start = game.positionsOf(challenge, game.movesNamed(challenge, ids)).at(-1);
      const length = lengthOf(runSearch(searchForWin(model, challenge, start)));
      expect(length, JSON.stringify(design)).toBe(plain.fewestMoves(design, bound, plainly(design, ids)));
      return length;
    });
    expect(lengths).toContain(null);
    expect(lengths.some(Boolean)).toBe(true);
  },
);

test('stored attacks break most designs, and make the servers diverge in the reference model too', async () => {
  const sample = await fc.sample(designs, runs(100));
  const broken = sample.filter((design) => {
    const attack = storedAttack(attackChallenge(design));
    if (attack !== undefined) expect(plain.hasParted(plainly(design, attack.map(moveId)))).toBe(true);
    return attack !== undefined;
  });
  expect(broken.length).toBeGreaterThan(sample.length / 2);
});
