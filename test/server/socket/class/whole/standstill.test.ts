/** A server that sleeps, is stopped or crashes for two minutes during a meeting, in simulated time. */
import { describe, expect, test } from 'vitest';
import { BattleClass } from '../../../../support/battle-class.ts';

const TWO_MINUTES = 120_000;
const STANDSTILLS = {
  'a sleep in which the clock runs on': ({ server }, ms) => server.sleep(ms, true),
  'a sleep in which the clock stands still': ({ server }, ms) => server.sleep(ms, false),
  'a stop and a later start': ({ server }, ms) => server.restart(ms),
  'a crash and a later start': async ({ server }, ms) => {
    await server.settle();
    server.store.crash();
    await server.restart(ms);
  },
};

/** The phones come back one after another, within twenty seconds. */
async function reconnect(live, onEachSecond = () => false) {
  for (const person of live.people) person.page = null;
  await live.openDesk();
  for (const person of live.people) {
    live.connect(person);
    await live.pass(Math.floor(20 / live.people.length), onEachSecond);
  }
}

const coveredIn = (live) =>
  live.rooms.flatMap((room) => [...(room?.state.chairs.values() ?? [])].filter(({ member, bot }) => member && bot));

async function participationIn(live) {
  const { marks } = await live.desk.ask('marks', { scope: { meeting: 1 } });
  return live.people.map(({ student }) => marks[student]?.participation ?? null);
}

describe.each(Object.entries(STANDSTILLS))('after the server is suspended by %s', (_, standStill) => {
  test.each([12, 40])('no bot takes a seat, %i seconds into a battle of slow players', async (seconds) => {
    const live = await BattleClass.open('standstill');
    await live.arrive(6, 'correct', { pace: [45_000, 50_000] });
    await live.next();
    await live.pass(seconds);
    const places = live.people.map((person) => live.placeOf(person));
    await standStill(live, TWO_MINUTES);
    const covered = [];
    await reconnect(live, () => void covered.push(...coveredIn(live)));
    await live.pass(10, () => void covered.push(...coveredIn(live)));
    expect(covered).toEqual([]);
    expect(live.people.map((person) => live.placeOf(person))).toEqual(places);
    expect(live.rooms[0].game.now()).toBeLessThan((seconds + 35) * 1000);
  });

  /** Two students answer, and one never does. Returns their marks after a step that was open for this many seconds. */
  async function afterStep(step, seconds, interrupt) {
    const live = await BattleClass.open('standstill');
    const steps = [{ kind: 'arrive' }, step, { kind: 'end' }].map((one) => ({ minutes: 5, ...one }));
    await live.teach({ type: 'set-steps', steps });
    await live.arrive(2, 'correct', { pace: [500, 1000] });
    await live.arrive(1, 'idle');
    await live.next();
    await live.pass(10);
    await interrupt(live);
    await reconnect(live);
    await live.pass(seconds - 29);
    const { elapsed } = (await live.desk.ask('enterClass', { code: live.code, token: live.token })).class.agenda;
    await live.next();
    return { marks: await participationIn(live), elapsed: Math.round(elapsed / 5000) };
  }

  const VOTE = { kind: 'vote', question: { text: 'Which?', options: ['This', 'That'], answer: 0 } };
  test.each([{ kind: 'warm-up' }, VOTE, { kind: 'ticket' }, { kind: 'battles' }])(
    'a $kind step has the same marks and timer as without the server’s outage',
    async (step) => {
      const idleMarks = [];
      for (const seconds of [35, 100]) {
        const usual = await afterStep(step, seconds, ({ server }) => server.sleep(0, true));
        expect(await afterStep(step, seconds, (live) => standStill(live, TWO_MINUTES))).toEqual(usual);
        idleMarks.push(usual.marks[2]);
      }
      expect(idleMarks).toEqual([null, 0]);
    },
  );
});

test('the countdown to the next battle resumes where it stopped after the server’s machine sleeps', async () => {
  const live = await BattleClass.open('standstill');
  await live.arrive(2);
  await live.next();
  const [room] = live.rooms;
  await live.pass(400, () => room.countdown.nextIn > 0);
  const left = room.countdown.nextIn;
  await live.server.sleep(TWO_MINUTES, true);
  expect([room.playing, room.countdown.nextIn]).toEqual([false, left]);
});
