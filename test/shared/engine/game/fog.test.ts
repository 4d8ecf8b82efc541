import { describe, expect, test } from 'vitest';
import { evolve, newGame } from '#shared/engine/game/evolve.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { PROTOCOLS as ALL } from '#shared/protocols/registry.ts';
import { AnyGame, CLOCK, headerOf, HOST, player, PROTOCOLS, randomRaids, RED } from '../../../support/any-game.ts';
import { headerFor, newPlay, playWithBots, viewOf } from '../../../support/play.ts';
import { prngOf } from '../../../support/prng.ts';

const SEEDS = Array.from({ length: 40 }, (_, i) => i + 1);
const VALLEY = { capture: 0.2, copy: 0.2, delay: 0.2 } as const;

/**
 * What the suite needs of each protocol. `prepare`: the officer's first letters. `hidden`: moves by `others` that send
 * nothing to `viewer` and change no answer to it. `secrets`: words that only letters and notebooks contain.
 */
const MOVES = {
  paxos: {
    prepare: (to) => ({ type: 'prepare', to, n: 1 }),
    hidden(prng, viewer, others) {
      const generals = others.filter(isAcceptor);
      const general = prng.pickFrom(generals);
      return [
        [general, { type: 'write', entry: { promised: prng.between(0, 9) } }],
        [general, { type: 'announce', to: [generals.find((to) => to !== general)], value: '05:55' }],
        [
          prng.pickFrom(others.filter((seat) => !isAcceptor(seat))),
          { type: 'claim', n: 7, value: '05:55', evidence: [] },
        ],
        [prng.pickFrom(others.filter((seat) => seat[1] !== viewer[1])), { type: 'order', value: '05:55' }],
      ];
    },
    secrets: ['value', 'promise', 'accepted', '"n"'],
  },
  'two-phase-commit': {
    prepare: (to) => ({ type: 'send', kind: 'prepare', to }),
    // The end of the game is public, and comes once all have decided. So no hidden move is a decision.
    hidden: (prng, _viewer, others) => [
      [prng.pickFrom(others.filter(isAcceptor)), { type: 'write', entry: { state: 'prepared' } }],
      [prng.pickFrom(others), { type: 'write', entry: { state: 'working' } }],
    ],
    secrets: ['prepare', 'yes', 'commit', 'abort', 'ready'],
  },
};

/** The hidden half of another world: moves of others, and raids on a seat that is back before anything happens to it. */
function hiddenSteps(protocol, prng, viewer, played) {
  const others = played.seats.filter((seat) => seat !== viewer);
  const moves = Array.from({ length: 25 }, () => {
    const [seat, command] = prng.pickFrom(MOVES[protocol].hidden(prng, viewer, others));
    return { command, actor: player(seat), at: prng.between(0, played.state.at) };
  });
  const seat = prng.pickFrom(others);
  return [...['raid', 'recover'].map((type) => ({ command: { type, seat }, actor: RED, at: -1 })), ...moves];
}

function botGame(protocol, seed) {
  const game = new AnyGame(headerOf(protocol, `fog ${seed}`, VALLEY));
  game.play(120_000, randomRaids(prngOf(seed), game.seats)).act({ type: 'end' }, HOST);
  return game;
}

describe.each(PROTOCOLS)('what is hidden from each viewer in %s', (protocol) => {
  const { prepare, secrets } = MOVES[protocol];
  const games = SEEDS.map((seed) => botGame(protocol, seed));

  test.each(protocolIn(ALL, { protocol }).outline.seats(3))(
    'two games that differ only in what %s cannot know give it the identical log',
    (viewer) => {
      for (const [seed, played] of games.entries()) {
        const steps = [...played.commands, ...hiddenSteps(protocol, prngOf(seed), viewer, played)];
        const other = new AnyGame(played.header);
        for (const { command, actor, at } of steps.toSorted((a, b) => a.at - b.at)) other.act(command, actor, at);
        expect(other.events.length, `seed ${seed}`).toBeGreaterThan(played.events.length + 2);
        expect(JSON.stringify(other.logs.get(viewer)), `seed ${seed}`).toBe(JSON.stringify(played.logs.get(viewer)));
      }
    },
  );

  test('a sender cannot see that a letter was captured, held or copied, or its recipient raided', () => {
    const logs = ['capture', 'hold', 'copy', 'raid'].map((type) => {
      const game = new AnyGame(headerOf(protocol, 'messenger'));
      game.act(prepare(['A2']), player('P1'), 0);
      const [{ letter, copy }] = game.state.messengers.values();
      expect(game.act(type === 'raid' ? { type, seat: 'A2' } : { type, letter, copy }, RED, 10)).toBeNull();
      game.act({ type: 'arrive' }, CLOCK, 60_000);
      return JSON.stringify(game.logs.get('P1'));
    });
    expect(new Set(logs).size).toBe(1);
  });

  test("a player's log holds its own moves, the letters that reached it, raids on its seat, and public facts", () => {
    for (const game of games.slice(0, 10)) {
      for (const seat of game.seats) {
        const log = game.logs.get(seat);
        for (const event of log) {
          for (const field of ['seq', 'copy', 'due']) expect(event).not.toHaveProperty(field);
          if (event.type === 'sent') expect(event.letter.from).toBe(seat);
          if (event.type === 'delivered') expect(event.letter.to).toBe(seat);
          if (event.type === 'ordered') expect(event.by.slice(1)).toBe(seat.slice(1));
        }
        const isRaid = ({ type }) => type === 'crashed' || type === 'recovered';
        const own = game.events.filter((event) => isRaid(event) && event.seat === seat);
        expect(log.filter(isRaid)).toEqual(own.map(({ at, type }) => ({ at, type })));
      }
    }
  });

  test.each([
    ['spectator', ['ended']],
    ['red', ['captured', 'crashed', 'delivered', 'departed', 'ended', 'recovered']],
  ])('the %s viewer sees only the event types allowed for it, and no secret fields', (viewer, types) => {
    const seen = games.flatMap((game) => game.logs.get(viewer)).filter(({ type }) => type !== 'dawn');
    expect([...new Set(seen.map(({ type }) => type))].sort()).toEqual(types);
    const text = JSON.stringify(seen);
    for (const secret of [...secrets, 'due', 'fate', 'notebook']) expect(text).not.toContain(secret);
  });

  test('the red army sees whether a messenger is held, but not its arrival time or fate', () => {
    const seenAfter = (header, ...commands) => {
      const game = new AnyGame(header);
      game.act(prepare(['A2']), player('P1'), 0);
      const [{ letter }] = game.state.messengers.values();
      for (const [i, command] of commands.entries()) game.act({ ...command, letter, copy: 1 }, RED, i + 1);
      game.act({ type: 'arrive' }, CLOCK, 20_000);
      return game.logs.get('red');
    };
    const calm = headerOf(protocol, 'diverted');
    const one = { letter: seenAfter(calm)[0].letter, copy: 1 };
    expect(seenAfter(calm, { type: 'hold' }, { type: 'release' }, { type: 'delay', by: 9000 })).toEqual([
      { at: 0, type: 'departed', ...one, from: 'P1', to: 'A2' },
      { at: 1, type: 'diverted', ...one, held: true },
      { at: 2, type: 'diverted', ...one, held: false },
      { at: 3, type: 'diverted', ...one, held: false },
      { at: 20_000, type: 'delivered', ...one },
    ]);
    // What chance has in store for a messenger does not show in how it is diverted.
    const doomed = headerOf(protocol, 'diverted', { capture: 1 });
    expect(seenAfter(doomed, { type: 'hold' })).toEqual(seenAfter(calm, { type: 'hold' }));
  });

  test('the instructor sees every event as it is', () => {
    for (const game of games) expect(game.logs.get('instructor')).toEqual(game.events);
  });

  test('refolding the log gives the live state', () => {
    for (const game of games) {
      const state = newGame(game.protocol, game.header);
      for (const event of game.events) evolve(game.protocol, state, event);
      expect(state, game.header.id).toEqual(game.state);
    }
  });
});

describe('what only Paxos shows a player', () => {
  test('an officer sees their own general’s vote only if the two share a tent', () => {
    for (const tent of ['shared', 'separate'] as const) {
      const play = playWithBots(newPlay(headerFor('tent', {}, { tent })), { seats: ['P1', 'A1', 'A2', 'A3'] });
      const votes = (play.logs.get('P1') ?? []).filter(({ type }) => type === 'voted');
      expect(votes.length > 0).toBe(tent === 'shared');
      expect(play.state.referee.votes.size).toBeGreaterThan(0);
    }
  });

  test('the knowledge computed from a player’s own view matches what the referee computes for that seat', () => {
    for (const seed of SEEDS) {
      const play = playWithBots(newPlay(headerFor(`know ${seed}`, VALLEY)), { until: 120_000 });
      play.state.referee.generals.forEach(({ acceptor, notebook, knowledge }, i) => {
        const view = viewOf(play, `A${i + 1}`);
        expect(view.acceptor).toEqual(acceptor);
        expect(view.notebook).toEqual(notebook);
        expect([...view.knowledge.known.keys()]).toEqual([...knowledge.known.keys()]);
      });
      play.state.referee.officers.forEach(({ proposer, knowledge }, i) => {
        const view = viewOf(play, `P${i + 1}`);
        expect(view.proposer).toEqual(proposer);
        expect([...view.knowledge.known.keys()]).toEqual([...knowledge.known.keys()]);
        expect([...view.knowledge.told.keys()]).toEqual([...knowledge.told.keys()]);
      });
    }
  });
});
