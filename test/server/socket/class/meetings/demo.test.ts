/** The demo's students, on the real handlers. The page only gives them sockets and a timer. */
import { expect, test } from 'vitest';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { DEMO_STUDENTS, habitOf, isOffline } from '#shared/simulation/casts.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

test.each(seedsFrom(1, 20))(
  'within a minute, the demo has a stuck student, an offline student and a room that chose two values: seed %s',
  async (seed) => {
    const live = await BattleClass.open(`demo ${seed}`);
    for (const part of DEMO_STUDENTS) await live.arrive(1, habitOf(part, CONCEPTS), part);
    await live.next();
    const isBroken = ({ game }) => new Set(game.state.referee.chosenValues).size > 1;
    // Joining takes the rest of the minute.
    const hasBroken = await live.pass(50, () => live.rooms.some(isBroken));
    expect(hasBroken).toBe(true);
    expect(live.rooms.map(({ state }) => state.members.size - 1)).toEqual([6, 6, 6, 6]);
    const stops = live.rooms[0].state.aids.filter(({ aid }) => aid.type === 'stopped');
    expect(stops.length).toBeGreaterThanOrEqual(2);
    expect(DEMO_STUDENTS.filter((part) => isOffline(part, 45_000))).toHaveLength(1);
  },
);

test('the stuck student is reported to the dashboard, and gets going after a hint', async () => {
  const live = await BattleClass.open('demo 1');
  for (const part of DEMO_STUDENTS) await live.arrive(1, habitOf(part, CONCEPTS), part);
  await live.next();
  const stuck = () => live.desk.view.students.filter((one) => one.stuck).map(({ student }) => student);
  expect(await live.pass(50, () => stuck().length > 0)).toBe(true);
  const [student] = stuck();
  await live.pass(15);
  expect(stuck()).toEqual([student]);
  await live.desk.ask('hint', { student });
  expect(await live.pass(20, () => stuck().length === 0)).toBe(true);
});
