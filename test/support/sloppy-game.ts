/** Whole games of any protocol by chance: with slips, lost and copied letters, raids, and bots that cover for people. */
import { nextDeadline } from '#shared/engine/game/delivery.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { hasEnded } from '#shared/engine/game/state.ts';
import { AnyGame, CLOCK, headerOf, player, randomRaids, RED } from './any-game.ts';
import { prngOf } from './prng.ts';
import { randomGame } from './random-game.ts';

/** What a player might do without being asked. */
const GUESSES = {
  paxos: (chance) => ({ type: 'order', value: chance.pick(['06:00', '07:00']) }),
  'two-phase-commit': (chance) =>
    chance.pick([
      { type: 'write', entry: { state: chance.pick(['committed', 'aborted', 'working']) } },
      { type: 'send', kind: 'ask', to: ['P1'] },
    ]),
};

export function sloppyGame(protocol, seed) {
  const chance = prngOf(seed);
  // The engine's bots rarely meet in a way that breaks Paxos, so half of its games come from a wilder source.
  const { header, events } =
    protocol === 'paxos' && seed % 2 === 0 ? randomGame(seed) : onEngine(protocol, seed, chance);
  return { header, events: withSeatings(events, chance) };
}

function onEngine(id, seed, chance) {
  const valley = { capture: chance.pick([0, 0.1, 0.3]), copy: chance.pick([0, 0.2]) };
  const game = new AnyGame(headerOf(id, `sloppy ${seed}`, valley));
  const { playing } = protocolIn(PROTOCOLS, game.header).teaching;
  const slips = chance.pick([0, 0.1, 0.3]);
  const raids = chance.chance(0.5) ? randomRaids(chance, game.seats).sort((a, b) => a.at - b.at) : [];
  const until = chance.pick([15_000, 40_000, 70_000]);
  for (let now = 0; now < until && !hasEnded(game.state);) {
    for (const [seat, view] of game.views) {
      const right = view.down ? null : playing.nextMove(view, now);
      const wrong = right && chance.chance(slips) ? chance.pickFrom(playing.variantsOf(view, right)) : undefined;
      const move = chance.chance(slips / 15) ? GUESSES[id](chance) : (wrong ?? right);
      if (move) game.act(move, player(seat), now);
    }
    now = Math.max(now + 500, Math.min(nextDeadline(game.state) ?? Infinity, now + 2000));
    game.act({ type: 'arrive' }, CLOCK, now);
    while (raids[0]?.at <= now) {
      const { type, seat } = raids.shift();
      game.act({ type, seat }, RED, now);
    }
  }
  return game;
}

/** A person, whose pseudonym is the seat, begins in every seat. In about half of them, a bot takes over at some point. */
function withSeatings(events, chance) {
  const seats = [...new Set(events.flatMap(({ by, letter }) => by ?? letter?.from ?? []))];
  const seated = (seat, bot, at) => ({ type: 'seated', seat, player: seat, bot, at });
  const takeovers = seats.flatMap((seat) => (chance.chance(0.5) ? [{ seat, before: chance.pickFrom(events) }] : []));
  const all = events.flatMap((event) => [
    ...takeovers.filter(({ before }) => before === event).map(({ seat }) => seated(seat, true, event.at)),
    event,
  ]);
  return [...seats.map((seat) => seated(seat, false, 0)), ...all].map((event, i) => ({ ...event, seq: i + 1 }));
}
