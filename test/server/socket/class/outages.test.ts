/** Deadlines that pass while the server is off. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { Dice } from '#shared/engine/game/dice.ts';
import { BattleClass } from '../../../support/battle-class.ts';
import { mortalStore } from '../../../support/mortal-store.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { accepted, DAY, entry, TermClass } from '../../../support/term-class.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const RIGHT = [true, true, true];

/** Ada has done the homework, and Bo hasn't. */
async function homeworkDueIn(time) {
  const clock = { now: () => 1000 * DAY };
  const store = mortalStore(() => clock.now());
  const term = await TermClass.open(store);
  clock.now = () => term.now;
  onTestFinished(() => term.close());
  await term.upload([
    { ...entry('Ada'), section: 'Mon' },
    { ...entry('Bo'), section: 'Tue' },
  ]);
  const began = term.now;
  await term.assign(began + time);
  await term.homework(1, { name: 'Ada' }, RIGHT);
  const restartAfter = (pause, change = () => undefined) =>
    term.restart(() => {
      term.now += pause;
      change();
      return Promise.resolve(store);
    });
  return {
    term,
    store,
    began,
    offFor: restartAfter,
    /** The server's heartbeat goes on. */
    onFor: (pause) => restartAfter(pause, () => store.setHeartbeat(term.now)),
    homework: async () => (await term.desk()).assignments[0],
    bo: async () => (await term.table())[1][1],
  };
}

describe('a deadline that passes while the server is off', () => {
  test.each([
    ['by the length of the outage', 2 * HOUR, 5 * HOUR, 7 * HOUR],
    ['to a week after the restart at most', 7 * DAY, 30 * DAY, 37 * DAY],
  ])('moves %s, and the student can still do the work', async (_, due, pause, moved) => {
    const { term, began, offFor, homework, bo } = await homeworkDueIn(due);
    await offFor(pause);
    expect(await homework()).toMatchObject({ until: began + moved, movedTo: began + moved });
    expect(await bo()).toBe('pending');
    await term.homework(1, { name: 'Bo' }, RIGHT);
    expect(await bo()).toBe(100);
  });

  test('moves no further at later restarts, and then closes the homework as usual', async () => {
    const { began, offFor, onFor, homework, bo } = await homeworkDueIn(7 * DAY);
    await offFor(8 * DAY);
    await offFor(DAY);
    expect((await homework()).until).toBe(began + 15 * DAY);
    await onFor(7 * DAY);
    expect(await bo()).toBe('missing');
  });

  test('stays in a second outage, but gives nobody a 0 until the instructor closes the homework', async () => {
    const { term, began, offFor, homework, bo } = await homeworkDueIn(7 * DAY);
    await offFor(8 * DAY);
    await offFor(8 * DAY);
    expect(await homework()).toMatchObject({ until: began + 15 * DAY, lapsed: true });
    expect(await bo()).toBe('pending');
    await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: began + 15 * DAY });
    expect(await homework()).not.toHaveProperty('lapsed');
    expect(await bo()).toBe('missing');
  });

  test('moves also if it is a section’s or a student’s own', async () => {
    const { term, began, offFor, onFor, homework } = await homeworkDueIn(HOUR);
    await term.teach({ type: 'set-section-deadline', assignment: 1, section: 'Mon', until: began + DAY });
    const record = await term.recordOf('Bo');
    await term.records({ type: 'adjust', record, columns: ['homework_1'], adjustment: { until: began + 2 * DAY } });
    await onFor(2 * HOUR);
    await offFor(3 * DAY);
    expect(await homework()).toMatchObject({ until: began + HOUR, deadlines: [{ until: began + 4 * DAY }] });
    expect((await term.book()).rows[1].adjusted.homework_1.adjustment.until).toBe(began + 5 * DAY);
    accepted(await term.begin(1, { name: 'Bo' }));
  });

  test('moves when a sleeping laptop wakes, with the class still in memory', async () => {
    const live = await BattleClass.open('sleep');
    const until = live.server.wallTime() + HOUR;
    await live.teach({
      type: 'assign',
      task: { kind: 'questions', concepts: ['promising'], count: 3 },
      title: null,
      until,
    });
    await live.server.sleep(10 * HOUR, false);
    expect(live.classroom.state.assignments[0].until).toBe(until + 10 * HOUR);
  });
});

describe('a deadline stays where it is after', () => {
  test.each([
    ['a restart of a few minutes', 10 * MINUTE, undefined],
    ['an upgrade from a release that recorded no outages', 8 * DAY, null],
    ['the restore of a backup', 8 * DAY, 'restored'],
  ])('%s', async (_, pause, heartbeat) => {
    const { store, began, offFor, homework, bo } = await homeworkDueIn(MINUTE);
    await offFor(pause, () => heartbeat === undefined || store.setHeartbeat(heartbeat));
    expect((await homework()).until).toBe(began + MINUTE);
    expect(await bo()).toBe('missing');
  });

  test('an outage, if the instructor had closed the homework', async () => {
    const { term, began, offFor, homework } = await homeworkDueIn(DAY);
    await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: began + DAY });
    await offFor(2 * DAY);
    expect(await homework()).toEqual(expect.not.objectContaining({ movedTo: expect.anything() }));
  });

  test('an outage, if the instructor sets it afterwards to a time within that outage', async () => {
    const { term, began, offFor, homework } = await homeworkDueIn(DAY);
    await offFor(2 * DAY);
    await term.teach({ type: 'set-assignment', assignment: 1, open: true, until: began + DAY });
    await offFor(MINUTE);
    expect((await homework()).until).toBe(began + DAY);
  });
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
