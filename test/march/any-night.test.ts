/** Random nights, with every fault at once and with players who choose freely, or also slip. */
import { describe, expect, test } from 'vitest';
import { Dice } from '../../shared/game/dice.ts';
import { writeRecord } from '../../shared/game/record.ts';
import { acceptorsOf, isAcceptor, proposersOf } from '../../shared/game/seats.ts';
import { isMistake } from '../../shared/game/verdict.ts';
import { judgeText, readRecord } from '../../shared/judge/judge.ts';
import { battleOf } from '../../shared/paxos/judge/battle.ts';
import { nextMove, USUAL } from '../../shared/paxos/march/bots.ts';
import { SIGNALS } from '../../shared/paxos/march/events.ts';
import { TIMES } from '../../shared/paxos/march/nights.ts';
import { protocol as march } from '../../shared/paxos/march/protocol.ts';
import { statusesIn, statusOf } from '../../shared/paxos/march/referee.ts';
import { newNumber } from '../../shared/paxos/march/view.ts';
import { adviceOn } from '../../shared/paxos/play/help.ts';
import { protocol as paxos } from '../../shared/paxos/protocol.ts';
import { Night } from '../support/march.ts';
import { seedsFrom } from '../support/seeds.ts';

/** Within the rules, but not what a bot would do. */
function whim(view, dice) {
  const { armies } = view.header;
  const page = dice.pick(view.pages);
  if (dice.below(30) === 0) return { type: 'accuse', seat: dice.pick(proposersOf(armies)) };
  if (dice.below(4) === 0) return { type: 'signal', fort: page.fort, say: dice.pick(SIGNALS) };
  if (!isAcceptor(view.seat)) {
    return { type: 'prepare', fort: page.fort, n: newNumber(page), to: dice.shuffled(acceptorsOf(armies)).slice(1) };
  }
  const re = dice.pick([...page.view.received.keys(), 'none']);
  return { type: 'answer', fort: page.fort, re, ...adviceOn(page.view, re) };
}

function slip(view, move, dice) {
  const value = dice.pick(TIMES);
  if (move.type === 'accept') return { ...move, value };
  if (move.type === 'prepare') return { ...move, type: dice.pick(['accept', 'attack']), value, evidence: [] };
  if (move.type !== 'answer') return move;
  const { kind } = view.received.get(move.re).letter;
  return { ...move, entry: {}, reply: kind === 'prepare' ? { kind: 'promise', accepted: null } : { kind: 'accepted' } };
}

function play(seed, slips) {
  const dice = new Dice(`players ${seed}`);
  const options = { seed: `night ${seed}`, armies: 3 + (seed % 3) };
  const dealt = (id) => new Night(id, options).header;
  const { valley, floods } = dealt('storm');
  const everything = { valley, floods, raids: dealt('raids').raids };
  const night =
    seed % 2
      ? new Night('turncoat', { ...options, header: everything })
      : new Night(dice.pick(march.outline.nights), options);
  const way = { ...USUAL, triage: dice.below(2) === 0, takeOver: dice.pick([5000, 35_000]) };
  while (!night.game.ended) {
    const seat = dice.pick(night.seats);
    const view = night.views[seat];
    const move = nextMove(view, night.game.now(), way);
    if (dice.below(8) === 0) night.act(seat, whim(view, dice));
    else if (move !== null) night.act(seat, slips && dice.below(5) === 0 ? slip(view, move, dice) : move);
    night.wait(dice.below(900));
  }
  return night;
}

describe.each([
  ['keep the rules', false, ['chosen', 'open', 'taken']],
  ['slip', true, ['chosen', 'open', 'routed', 'split', 'taken']],
])('players who %s', (_, slips, expected) => {
  const met = new Set();

  test.each(seedsFrom(1, 200))('seed %i: each fort’s live verdict is the judge’s on its record', (seed) => {
    const night = play(seed, slips);
    const { record } = readRecord([march], night.text);
    const { referee } = night.game.state;
    const verdicts = march.instances(record).map((fort) => judgeText([paxos], writeRecord(fort)).verdict);
    const live = referee.forts.map((fort) => ({ chosen: fort.referee.chosen, battle: battleOf(fort.referee) }));
    expect(verdicts).toMatchObject(live);
    expect(verdicts.map(statusOf)).toEqual(statusesIn(referee));

    const verdict = march.judge(record);
    expect(verdict.forts.map((fort) => fort.verdict)).toEqual(verdicts);
    const watch = march.watcher(march.newReferee(night.header));
    const broken = record.events.flatMap((event) => watch(event).broken.map((rule) => [event.seq, rule]));
    // An unproven order is judged only at the end.
    const mistakes = verdict.violations.filter((one) => isMistake(one) && one.rule !== 'X1');
    expect(broken).toEqual(mistakes.map(({ seq, rule }) => [seq, rule]));

    for (const status of statusesIn(referee)) met.add(status);
    if (slips) return;
    expect(statusesIn(referee)).not.toContain('split');
    expect(verdict.violations.filter(isMistake)).toEqual([]);
  });

  test('these nights end in every way', () => {
    expect([...met]).toEqual(expect.arrayContaining(expected));
  });
});

test.each(seedsFrom(1, 60))('seed %i: a seat is sent only its own letters and moves', (seed) => {
  const night = play(seed, true);
  for (const seat of night.seats) {
    let isTurncoat = false;
    const foreign = night.logs[seat].filter((event) => {
      if (event.type === 'turned') isTurncoat = true;
      if (event.type === 'accused' && event.seat === seat) isTurncoat = false;
      if (event.type === 'spotted' || event.type === 'caught') return !isTurncoat;
      const owner = { sent: event.letter?.from, delivered: event.letter?.to, accused: seat }[event.type];
      return 'seq' in event || (owner ?? event.reply?.from ?? event.by ?? event.seat ?? seat) !== seat;
    });
    expect(foreign).toEqual([]);
    const shown = Object.keys(night.game.view(seat).header);
    expect(shown).toEqual(['format', 'protocol', 'id', 'armies', 'level', 'march', 'wishes', 'mission', 'campaign']);
  }
});
