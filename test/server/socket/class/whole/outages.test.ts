/** Students who are at work when the server stops. */
import { describe, expect, test } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

test('a deadline moves as soon as a sleeping laptop wakes', async () => {
  const live = await BattleClass.open('sleep');
  const until = live.server.wallTime() + HOUR;
  const task = { kind: 'questions', concepts: ['promising'], count: 3 };
  await live.teach({ type: 'assign', task, title: null, until });
  await live.server.sleep(10 * HOUR, false);
  expect(live.classroom.state.assignments[0].until).toBe(until + 10 * HOUR);
});

describe('wherever a crash or a stop falls, a student who does all that is open to them loses no mark', () => {
  const VOTE = { kind: 'vote', question: { text: 'Which?', options: ['This', 'That'], answer: 0 } };
  const STEPS = [{ kind: 'arrive' }, { kind: 'warm-up' }, VOTE, { kind: 'ticket' }, { kind: 'end' }];
  /** The server is back after between half a minute and two days. */
  async function interrupt(live, dice, pause = 30_000 * 2 ** dice.below(13)) {
    if (dice.below(3) > 0) live.server.store.crash();
    await live.server.restart(pause);
    await live.openDesk();
    for (const person of live.people) live.connect(person);
  }
  const cellsOf = async (live) => (await live.desk.ask('gradebook', {})).gradebook;

  test.each(seedsFrom(1, 100))('in a meeting (seed %i)', async (seed) => {
    const dice = new Dice(`meeting ${seed}`);
    const live = await BattleClass.open(`outage ${seed}`);
    await live.teach({ type: 'set-steps', steps: STEPS.map((step) => ({ minutes: 1, ...step })) });
    await live.arrive(3, 'correct', { pace: [1000, 2000] });
    const falls = 1 + dice.below(3);
    for (const step of [1, 2, 3]) {
      await live.next();
      if (step !== falls) {
        await live.pass(60);
        continue;
      }
      await live.pass(dice.below(12));
      await interrupt(live, dice);
      // The instructor may go on before the phones have had time to finish.
      await live.pass([0, 3, 60][dice.below(3)]);
    }
    await live.next();
    await live.pass(60);
    await live.teach({ type: 'next-meeting', from: 1 });
    for (const { marks } of (await cellsOf(live)).rows) {
      expect(marks[0]).toMatchObject({ participation: 100, understanding: marks[0].ungraded ? 0 : 100 });
      expect(marks[0]).not.toHaveProperty('incomplete');
    }
  });

  test.each(seedsFrom(1, 60))('in a homework (seed %i)', async (seed) => {
    const dice = new Dice(`homework ${seed}`);
    const live = await BattleClass.open(`outage ${seed}`);
    await live.arrive(3, 'correct', { pace: [2000, 6000] });
    const task = { kind: 'questions', concepts: ['promising', 'accepting'], count: 6 };
    await live.teach({ type: 'assign', task, title: null, until: live.server.wallTime() + 10 * MINUTE });
    await live.pass(dice.below(30));
    await interrupt(live, dice, 16 * MINUTE * 2 ** dice.below(12));
    await live.pass(90);
    const { rows } = await cellsOf(live);
    expect(rows.map(({ marks }) => marks[0])).toEqual(Array(3).fill({ participation: 100, understanding: 100 }));
  });
});
