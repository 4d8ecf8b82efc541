/** The booking system of the course's last step, under every design that wins the workshop. */
import { describe, expect, it } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { planOf, TEXTBOOK } from '#shared/protocols/paxos/puzzles/design.ts';
import { officerIn, timesChosen } from '#shared/protocols/paxos/puzzles/position.ts';
import {
  buyerKnownTo,
  isSettled,
  isStalled,
  SALE,
  saleUnder,
  SERVERS,
  STALL_HEAD_START,
} from '#shared/protocols/paxos/puzzles/sale.ts';

const GAMES = 300;
const setupOf = (changes) => saleUnder(planOf({ ...TEXTBOOK, ...changes }));

function after(setup, ids) {
  const moves = SALE.movesNamed(setup, ids);
  expect(moves).toHaveLength(ids.length);
  return SALE.positionsOf(setup, moves).at(-1);
}

/** Deliveries are likelier than the other moves, so that most games get as far as a sale. */
function randomGame(setup, seed) {
  const dice = new Dice(`sale ${seed}`);
  const positions = [SALE.opening(setup)];
  for (let left = 5 + dice.below(60); left > 0; left -= 1) {
    const moves = SALE.legalMoves(setup, positions.at(-1));
    const useful = moves.filter(({ kind }) => kind !== 'lose' && kind !== 'crash');
    const move = dice.pick(useful.length > 0 && dice.below(4) > 0 ? useful : moves);
    positions.push(SALE.play(setup, positions.at(-1), move));
  }
  return positions;
}

/** Restarts the replicas, and then lets one server at a time work undisturbed. */
function finished(setup, from) {
  let position = from;
  for (let moves = 0; moves < 60 && !isSettled(setup, position); moves += 1) {
    const server = SERVERS.find((one) => buyerKnownTo(setup, position, one) === null);
    const legal = SALE.legalMoves(setup, position);
    const find = (kind) => legal.find((move) => move.kind === kind && (move.server ?? server) === server);
    position = SALE.play(setup, position, find('restart') ?? find('deliver') ?? find('retry'));
  }
  return position;
}

const buyersIn = (setup, position) => new Set(SERVERS.flatMap((one) => buyerKnownTo(setup, position, one) ?? []));

describe.each([{}, { accept: 'exactly' }, { accept: 'exactly', raise: 'no' }])(
  'with the textbook’s rules and %j',
  (changes) => {
    const setup = setupOf(changes);

    it('no sequence of moves sells the seat twice, and the sale can always be completed', () => {
      const buyers = new Set();
      for (let seed = 0; seed < GAMES; seed += 1) {
        const positions = randomGame(setup, seed);
        const end = finished(setup, positions.at(-1));
        expect([isSettled(setup, end), timesChosen(end).length, buyersIn(setup, end).size], `${seed}`).toEqual([
          true,
          1,
          1,
        ]);
        buyers.add(buyerKnownTo(setup, end, 1));
      }
      expect(buyers.size).toBe(2);
    });

    it('the servers can stall the sale by overtaking each other', () => {
      const ids = [...STALL_HEAD_START, 'd21', 'd22', 'd11', 's10', 'd11', 'd12'];
      expect([isStalled(after(setup, ids)), isStalled(after(setup, [...ids, 'd21']))]).toEqual([false, true]);
    });
  },
);

it.each([{ store: 'memory' }, { value: 'own' }])('the same games do sell the seat twice with the flaw %j', (flaw) => {
  const setup = setupOf(flaw);
  const ends = Array.from({ length: GAMES }, (_, seed) => finished(setup, randomGame(setup, seed).at(-1)));
  expect(ends.some((end) => buyersIn(setup, end).size > 1)).toBe(true);
});

it('a crashed replica gets no message until it restarts, and then still reports the sale', () => {
  const setup = setupOf({});
  const crashed = ['d11', 'd12', 'd11', 'd12', 'c01'];
  expect(SALE.legalMove(setup, after(setup, crashed), 'd21')).toBeUndefined();
  expect(officerIn(after(setup, [...crashed, 'r01', 'd23', 'd21']), 2).value).toBe('06:00');
});
