/** Random nights, with every fault at once and with players who choose freely, or also slip. */
import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { judgeText, readRecord } from '#shared/engine/judge/judge.ts';
import { battleOutcomeOf, fortStatusOf } from '#shared/protocols/paxos/judge/battle.ts';
import { protocol as march } from '#shared/protocols/paxos/march/protocol.ts';
import { fortStatuses } from '#shared/protocols/paxos/march/referee.ts';
import { protocol as paxos } from '#shared/protocols/paxos/protocol.ts';
import { firstEditionNight } from '../../../../support/first-edition.ts';
import { randomNight } from '../../../../support/random-night.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

describe.each([
  ['keep the rules', false, ['chosen', 'open', 'taken', 'long letter', 'long answer']],
  ['slip', true, ['chosen', 'open', 'split', 'taken', 'long letter', 'long answer', 'refused order']],
])('players who %s', (_, slips, expected) => {
  const met = new Set();

  test.each(seedsFrom(1, 200))('seed %i: each fort’s live result matches the judge’s verdict on its record', (seed) => {
    const night = randomNight(seed, slips);
    const { record } = readRecord([march], night.text);
    const { referee } = night.game.state;
    const verdicts = march.instances(record).map((fort) => judgeText([paxos], writeRecord(fort)).verdict);
    const live = referee.forts.map((fort) => ({ chosen: fort.referee.chosen, battle: battleOutcomeOf(fort.referee) }));
    expect(verdicts).toMatchObject(live);
    expect(verdicts.map(fortStatusOf)).toEqual(fortStatuses(referee, true));

    const verdict = march.judge(record);
    expect(verdict.forts.map((fort) => fort.verdict)).toEqual(verdicts);
    const watch = march.watcher(march.newReferee(night.header));
    const broken = record.events.flatMap((event) => watch(event).broken.map((rule) => [event.seq, rule]));
    // An unproven order is judged only at the end.
    const mistakes = verdict.violations.filter((one) => isMistake(one) && one.rule !== 'X1');
    expect(broken).toEqual(mistakes.map(({ seq, rule }) => [seq, rule]));

    for (const status of fortStatuses(referee, true)) met.add(status);
    for (const { letter, reply } of record.events) {
      if (letter?.envelope) met.add('long letter');
      if (reply?.envelope) met.add('long answer');
      if (letter?.say === 'unproven') met.add('refused order');
    }
    if (slips) return;
    expect(fortStatuses(referee, true)).not.toContain('split');
    const running = march.newReferee(night.header);
    const follow = march.watcher(running);
    for (const event of record.events) {
      follow(event);
      if (event.type === 'ordered') expect(fortStatuses(running)).not.toContain('routed');
    }
    expect(verdict.violations.filter(isMistake)).toEqual([]);
  });

  test('the random nights cover every kind of ending and letter', () => {
    expect([...met]).toEqual(expect.arrayContaining(expected));
  });
});

test('a stored night of the first edition is judged fort by fort, as it was when it was played', () => {
  const { record } = readRecord([march], firstEditionNight('ambushes').text);
  const verdicts = march.instances(record).map((fort) => judgeText([paxos], writeRecord(fort)).verdict);
  const { forts, edition } = march.judge(record);
  expect(edition).toBeUndefined();
  expect(forts.map((fort) => fort.verdict)).toEqual(verdicts);
  expect(forts.map(({ status }) => status).join(' ')).toBe(
    'taken taken taken split taken split taken open taken routed routed routed',
  );
});

test.each(seedsFrom(1, 60))('seed %i: a seat is sent only its own letters and moves', (seed) => {
  const night = randomNight(seed, true);
  const common = ['accused', 'suspected', 'flooded'];
  for (const seat of night.seats) {
    const foreign = night.logs[seat].filter((event) => {
      if (common.includes(event.type)) return 'seq' in event;
      const owner = { sent: event.letter?.from, delivered: event.letter?.to }[event.type];
      return 'seq' in event || (owner ?? event.reply?.from ?? event.by ?? event.seat ?? seat) !== seat;
    });
    expect(foreign).toEqual([]);
    const shown = Object.keys(night.game.view(seat).header);
    expect(shown).toEqual(['format', 'protocol', 'id', 'armies', 'level', 'march', 'wishes', 'mission', 'campaign']);
  }
});
