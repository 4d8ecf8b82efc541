/** A random night of the march, whose players choose freely, or also slip. */
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, isAcceptor, proposersOf } from '#shared/engine/game/seats.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { SIGNALS } from '#shared/protocols/paxos/march/events.ts';
import { hasLongLetters } from '#shared/protocols/paxos/march/header.ts';
import { TIMES } from '#shared/protocols/paxos/march/nights.ts';
import { newNumber, prepareFor } from '#shared/protocols/paxos/march/view.ts';
import { advisedAnswer } from '#shared/protocols/paxos/play/help.ts';
import { Night } from './march.ts';

/** Within the rules, but not what a bot would do. */
function whim(view, dice) {
  const { armies } = view.header;
  const page = dice.pick(view.pages);
  if (dice.below(30) === 0) return { type: 'accuse', seat: dice.pick(proposersOf(armies)) };
  if (dice.below(4) === 0) return { type: 'signal', fort: page.fort, say: dice.pick(SIGNALS) };
  if (!isAcceptor(view.seat)) {
    const pages = view.pages.filter(
      (one) => one === page || (hasLongLetters(view.header.march) && dice.below(3) === 0),
    );
    return prepareFor(pages, Math.max(...pages.map(newNumber)), dice.shuffled(acceptorsOf(armies)).slice(1));
  }
  const re = dice.pick([...page.view.received.keys(), 'none']);
  return { type: 'answer', fort: page.fort, re, ...advisedAnswer(page.view, re) };
}

function slip(view, move, dice) {
  const value = dice.pick(TIMES);
  if (move.type === 'accept')
    return dice.below(4) === 0 ? { ...move, type: 'attack', evidence: [] } : { ...move, value };
  if (move.type === 'prepare') return { ...move, type: dice.pick(['accept', 'attack']), value, evidence: [] };
  if (move.type === 'long-prepare') return { ...move, n: move.n + 1 };
  if (move.type === 'long-answer')
    return { ...move, answers: move.answers.map((page) => ({ ...page, reply: { kind: 'promise', accepted: null } })) };
  if (move.type !== 'answer') return move;
  const { kind } = view.received.get(move.re).letter;
  return { ...move, entry: {}, reply: kind === 'prepare' ? { kind: 'promise', accepted: null } : { kind: 'accepted' } };
}

/** The turncoat tries to break the rules even among players who keep them. */
export function randomNight(seed, slips) {
  const dice = new Dice(`players ${seed}`);
  const options = { seed: `night ${seed}`, armies: 3 + (seed % 3) };
  const dealt = (id) => new Night(id, options).header;
  const { valley, floods } = dealt('storm');
  const everything = { valley, floods, raids: dealt('raids').raids };
  const night =
    seed % 2
      ? new Night('turncoat', { ...options, header: everything })
      : new Night(dice.pick(outline.nights), options);
  const way = { ...DEFAULT_STRATEGY, triage: dice.below(2) === 0, takeOver: dice.pick([5000, 35_000]) };
  while (!night.game.ended) {
    const seat = dice.pick(night.seats);
    const view = night.views[seat];
    const move = nextMarchMove(view, night.game.now(), way);
    const isSlip = view.isTurncoat ? dice.below(2) === 0 : slips && dice.below(5) === 0;
    if (dice.below(8) === 0) night.act(seat, whim(view, dice));
    else if (move !== null) night.act(seat, isSlip ? slip(view, move, dice) : move);
    night.wait(dice.below(900));
  }
  return night;
}
