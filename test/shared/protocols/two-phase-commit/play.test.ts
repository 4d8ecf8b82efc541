/** Live games: moves, help and bots. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { playerHeader, readinessOf } from '#shared/protocols/two-phase-commit/header.ts';
import { hintsOn, nextMove, botPatience } from '#shared/protocols/two-phase-commit/help.ts';
import { judgeRecord } from '#shared/protocols/two-phase-commit/judge.ts';
import { RULES } from '#shared/protocols/two-phase-commit/outline.ts';
import { hosted } from '#shared/protocols/two-phase-commit/hosted.ts';
import { prngOf } from '../../../support/prng.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { naiveVerdict } from './naive-referee.ts';
import { LOSSY, randomGame, send, write } from './random-game.ts';
import { newTable } from './table.ts';

const READY = [true, true, true];
const MINUTE = 60_000;
const lettersIn = ({ state }) => [...state.referee.messages.letters.values()];

/** Every two seconds, `meanwhile` runs and then each bot may move. */
function runBots(table, { bots = table.seats, lasting = 30 * MINUTE, meanwhile = () => {} } = {}) {
  const patience = botPatience(table.state.header.valley, [2000, 2000]);
  for (const until = table.now + lasting; table.now < until && !table.views.P1.ended; table.wait(2000)) {
    meanwhile();
    for (const seat of bots) {
      const move = nextMove(table.views[seat], table.now, patience);
      if (move === null) continue;
      expect([hintsOn(table.views[seat], move), table.command(seat, v.parse(hosted.hosting.move, move))]).toEqual([
        [],
        null,
      ]);
    }
  }
  return judgeRecord(table.record);
}

describe('random games with mistakes, copies and raids', () => {
  test('the referee agrees with a simple reference referee, and only an unsafe move breaks a game', () => {
    const met = new Set();
    for (const seed of seedsFrom(1, 4000)) {
      const { record } = randomGame(seed, 'exam', (table, seat, move) => expect(table.command(seat, move)).toBeNull());
      const verdict = judgeRecord(readRecord(PROTOCOLS, writeRecord(record)).record);
      expect(verdict, `seed ${seed}`).toEqual(naiveVerdict(record));
      expect(verdict.outcome === 'broken', `seed ${seed}`).toBe(verdict.quadrant === 'fatal');
      met.add(verdict.outcome);
      for (const { rule, root } of verdict.violations) met.add(rule).add(root);
    }
    const outcomes = ['broken', 'committed', 'aborted', 'blocked', 'undecided'];
    expect(met).toEqual(new Set([...RULES.map(({ id }) => id), ...outcomes, true, false]));
  });

  test('the guided level blocks exactly the harmful moves that get a hint, so only needless requests (T11) get through', () => {
    const broken = new Set<string>();
    for (const seed of seedsFrom(1, 2000)) {
      const { record } = randomGame(seed, 'guided', (table, seat, move) => {
        const [hint] = hintsOn(table.views[seat], move);
        expect(table.command(seat, move), `seed ${seed}`).toEqual(
          hint && hint.severity !== 'odd' ? { code: 'blocked', params: { rule: hint.rule } } : null,
        );
      });
      for (const { rule } of judgeRecord(record).violations) broken.add(rule);
    }
    expect([...broken]).toEqual(['T11']);
  });
});

describe('bots', () => {
  test.each([
    [READY, 'committed'],
    [[true, false, true], 'aborted'],
  ])('with readiness %j and no message faults, the game ends by itself as %s', (ready, outcome) => {
    const table = newTable({ ready });
    expect(runBots(table)).toMatchObject({ outcome, quadrant: 'sound' });
    expect(lettersIn(table).length).toBeLessThanOrEqual(9);
    const [dawn, ended] = table.record.events.filter(({ type }) => type === 'dawn' || type === 'ended');
    expect(ended.at - dawn.at).toBe(3000);
  });

  test('they finish lossy games with raids, without breaking a rule or sending too many letters', () => {
    const outcomes = new Set();
    for (const seed of seedsFrom(1, 1500)) {
      const random = prngOf(seed);
      const table = newTable({ seed: `${seed}`, armies: random.between(2, 5), valley: LOSSY });
      const meanwhile = () =>
        random.chance(0.03) && table.command('red', { type: 'raid', seat: random.pick(table.seats) });
      const { outcome, quadrant, violations } = runBots(table, { meanwhile });
      expect([table.views.P1.ended, quadrant, violations], `seed ${seed}`).toEqual([true, 'sound', []]);
      expect(lettersIn(table).length, `seed ${seed}`).toBeLessThan(25 * table.seats.length);
      outcomes.add(outcome);
    }
    expect(outcomes).toEqual(new Set(['committed', 'aborted']));
  });

  test('the officer asks a silent general three times, aborts, and at last stops repeating itself', () => {
    const table = newTable({ ready: READY });
    expect(runBots(table, { bots: ['P1', 'A1', 'A2'], lasting: 60 * MINUTE }).decided.P1.value).toBe('abort');
    const kinds = lettersIn(table).flatMap(({ from, to, kind }) => (from === 'P1' && to === 'A3' ? [kind] : []));
    expect(kinds).toEqual([...Array(3).fill('prepare'), ...Array(10).fill('abort')]);
  });

  test('a general in doubt asks the officer, then everyone, and never decides alone', () => {
    const table = newTable({ ready: READY });
    table.command('P1', send('prepare', 'A1', 'A2', 'A3'));
    expect(runBots(table, { bots: ['A1', 'A2', 'A3'] }).inDoubt).toEqual(['A1', 'A2', 'A3']);
    const asked = table.views.A1.sent.flatMap(({ kind, to }) => (kind === 'ask' ? [to] : []));
    expect(asked.slice(0, 4)).toEqual(['P1', 'P1', 'A2', 'A3']);
    expect(asked).toHaveLength(1 + 9 * 3);
  });

  test.each([
    ['aborts if its notebook has no decision', [], write('aborted')],
    [
      'repeats the decision in its notebook',
      [write('committed'), send('commit', 'A1')],
      send('commit', 'A1', 'A2', 'A3'),
    ],
  ])('a raided officer %s', (_, moves, next) => {
    const table = newTable({ ready: READY });
    table.command('P1', send('prepare', 'A1', 'A2', 'A3'));
    runBots(table, { bots: ['A1', 'A2', 'A3'], lasting: 20_000 });
    for (const move of moves) table.command('P1', move);
    table.command('red', { type: 'raid', seat: 'P1' });
    expect(nextMove(table.views.P1, table.now)).toBeNull();
    table.command('red', { type: 'recover', seat: 'P1' });
    expect(nextMove(table.views.P1, table.now)).toEqual(next);
  });
});

describe('moves', () => {
  test.each([
    ['bad-addressees', 'P1', send('prepare')],
    ['bad-addressees', 'P1', send('prepare', 'A1', 'A1')],
    ['unknown-seat', 'P1', send('prepare', 'A1', 'A4')],
    ['wrong-way', 'A1', send('commit', 'A2')],
    ['bad-field', 'P1', write('prepared')],
    ['bad-field', 'A1', { type: 'write', entry: { promised: 1 } }],
    ['letter-unknown', 'A1', { type: 'answer', re: 'L1', entry: {}, reply: null }],
    ['not-your-act', 'P1', { type: 'prepare', to: ['A1'], n: 1 }],
  ])('the error %s is returned when %s sends %j', (code, seat, move) => {
    const table = newTable();
    expect([table.command(seat, move)?.code, table.record.events]).toEqual([code, []]);
  });

  test('the officer shares no camp with general 1, so a letter between them is not delivered instantly', () => {
    const table = newTable();
    table.command('P1', send('prepare', 'A1'));
    expect(table.record.events.map(({ type }) => type)).toEqual(['sent', 'departed']);
  });

  test('the schemas reject unknown fields and values', () => {
    const moves = [send('yes', 'P1'), send('ask', 'P2'), { ...write('aborted'), world: true }, write('ready')];
    expect(moves.filter((move) => v.is(hosted.hosting.move, move))).toEqual([]);
    const isValid = (change) => v.is(hosted.settingsSchema, { ...defaultSettings(hosted.outline), ...change });
    expect([{}, { ready: READY }, { armies: 6 }, { ready: ['yes'] }].map(isValid)).toEqual([true, true, false, false]);
  });
});

describe('whether each general is ready to commit', () => {
  const { header } = newTable().record;

  test('a general is told only its own, and nobody else is told any', () => {
    const seen = (ready, seat) => playerHeader({ ...header, ready }, seat);
    for (const seat of ['P1', 'A1', null]) expect(seen([true, false, false], seat)).toEqual(seen(READY, seat));
    expect(['P1', 'A1', 'A2'].map((seat) => seen([true, false], seat).ready)).toEqual([null, true, false]);
    expect(seen(READY, 'A1')).not.toHaveProperty('seed');
  });

  test.each([2, 5])('with %i armies, all are ready in about two games of three', (armies) => {
    const deals = Array.from({ length: 300 }, (_, seed) => readinessOf({ ...header, armies, seed: `${seed}` }));
    expect(deals.filter((deal) => deal.every(Boolean)).length / deals.length).toBeCloseTo(2 / 3, 1);
  });
});
