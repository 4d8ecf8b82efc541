/** Random live games, in which any player may make any move. */
import { expect } from 'vitest';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { hintsOn, nextMove } from '#shared/protocols/two-phase-commit/help.ts';
import { kindsSentBy, REPLIES, writableStates } from '#shared/protocols/two-phase-commit/letters.ts';
import { prngOf } from '../../../support/prng.ts';
import { newTable } from './table.ts';

export const LOSSY = { ...CALM_VALLEY, capture: 0.2, delay: 0.2, copy: 0.2 };
export const send = (kind, ...to) => ({ type: 'send', kind, to });
export const write = (state) => ({ type: 'write', entry: { state } });

function randomMove({ seat, received }, seats, random) {
  const state = random.pick(writableStates(seat));
  const letter = random.pickFrom([...received.values()])?.letter;
  if (letter && random.chance(0.7)) {
    const kind = random.pick([...REPLIES[letter.kind], null]);
    return { type: 'answer', re: letter.id, entry: random.chance(0.3) ? {} : { state }, reply: kind && { kind } };
  }
  if (random.chance(0.4)) return write(state);
  return send(random.pick(kindsSentBy(seat)), random.pick(seats.filter((other) => other !== seat)));
}

/** Mostly correct play, with raids and copies. `slip` gets each random move, and has to make it. */
export function randomGame(seed, level, slip) {
  const random = prngOf(seed);
  const table = newTable({ seed: `${seed}`, armies: random.between(2, 5), valley: LOSSY, level });
  const carelessness = random.pick([0.02, 0.1, 0.4]);
  for (let turns = random.between(10, 150); turns > 0 && !table.views.P1.ended; turns -= 1) {
    const seat = random.chance(0.2) ? 'P1' : random.pick(table.seats);
    const view = table.views[seat];
    const correct = nextMove(view, table.now);
    if (view.down || random.chance(0.06)) table.command('red', { type: view.down ? 'recover' : 'raid', seat });
    else if (random.chance(carelessness)) slip(table, seat, randomMove(view, table.seats, random));
    else if (correct !== null)
      expect([hintsOn(view, correct), table.command(seat, correct)], `seed ${seed}`).toEqual([[], null]);
    table.wait(random.between(0, 3000));
  }
  if (random.chance(0.5)) table.command('red', { type: 'raid', seat: 'P1' });
  return table;
}
