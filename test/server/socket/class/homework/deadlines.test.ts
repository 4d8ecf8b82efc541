/** Deadlines, keys and retention through outages and wrong clocks. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { averageOf } from '#shared/class/marks/gradebook.ts';
import { InProcessServer } from '../../../../../tools/bench/support/in-process-server.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { ClockedClass, DAY, HOUR, MINUTE, YEAR } from '../../../../support/clocked-class.ts';

const OPEN = { open: true, keys: false };
const CLOSED = { open: false, keys: true };
const SHUT_AND_SEALED = { open: false, keys: false };

/** Ben has answered each homework, and nobody else has. */
async function homeworkDueIn(...times) {
  const term = await ClockedClass.open();
  for (const time of times) await term.answer('Ben', await term.assign(term.began + time));
  return term;
}

const timesLeft = async (term) => (await term.deadlines()).map((one) => one.class - term.now);

/** The two ways in which a clock changes. */
const CHANGES = [
  ['at a restart', (term, by) => term.restart(by)],
  ['while the server runs', (term, by) => term.jump(by)],
];

describe('after an outage', () => {
  test.each([
    ['2 hours', '3 days', 2 * HOUR, 3 * DAY, 2 * HOUR],
    ['a week', 'all but its last minute', 7 * DAY, 7 * DAY - MINUTE, 7 * DAY],
    ['10 days', '5 days', 10 * DAY, 5 * DAY, 7 * DAY],
    ['10 days', 'a month', 10 * DAY, 30 * DAY, 7 * DAY],
    ['10 days', 'a day', 10 * DAY, DAY, 9 * DAY],
    ['a day', '14 minutes', DAY, 14 * MINUTE, DAY - 14 * MINUTE],
  ])('homework that had %s left when the server stopped for %s can still be done', async (_, __, due, off, left) => {
    const term = await homeworkDueIn(due);
    await term.restart(off);
    expect(await timesLeft(term)).toEqual([left]);
    await term.run(left - MINUTE);
    await term.answer('Ana', 1);
    await term.run(MINUTE);
    expect(await term.cells(1)).toEqual({ Ana: 100, Ben: 100, Cai: 'missing' });
  });

  test.each(CHANGES)(
    'that is repeated %s, homework stays open, blank and sealed until it is closed',
    async (_, off) => {
      const term = await homeworkDueIn(2 * DAY);
      for (const hours of [1, 2, 3]) {
        await off(term, 7 * DAY);
        await term.run(HOUR);
        expect(await timesLeft(term)).toEqual([2 * DAY - hours * HOUR]);
        expect(await term.seenBy('Ben', 1)).toEqual(OPEN);
      }
      const [{ until, movedTo }] = await term.homework();
      expect([movedTo, (await term.cells(1)).Ana]).toEqual([until, 'pending']);
      await term.teach({ type: 'set-assignment', assignment: 1, open: false, until });
      await off(term, 7 * DAY);
      expect((await term.homework()).map((one) => [one.until, one.movedTo])).toEqual([[until, undefined]]);
      expect((await term.cells(1)).Ana).toBe('missing');
    },
  );

  test('a class that is loaded only after several makes up for each in turn', async () => {
    const term = await homeworkDueIn(2 * HOUR, 4 * HOUR);
    for (let outage = 0; outage < 3; outage += 1) {
      await term.restart(DAY);
      await term.run(HOUR);
    }
    expect((await term.deadlines()).map((one) => one.class - term.began)).toEqual([
      2 * DAY + 2 * HOUR,
      3 * DAY + 4 * HOUR,
    ]);
  });

  test('a section’s deadline and an extension move too, and the class’s stays if it has passed', async () => {
    const term = await homeworkDueIn(HOUR);
    const { began } = term;
    await term.teach({ type: 'set-section-deadline', assignment: 1, section: 'Mon', until: began + DAY });
    await term.extend('Cai', 1, began + 2 * DAY);
    await term.run(2 * HOUR);
    await term.restart(3 * DAY);
    expect(await term.deadlines()).toEqual([{ class: began + HOUR, Mon: began + 4 * DAY, Cai: began + 5 * DAY }]);
  });

  test('a crash between moving the extensions and logging the outage moves nothing twice', async () => {
    const term = await homeworkDueIn(DAY);
    await term.extend('Ana', 1, term.began + 2 * DAY);
    await term.restart(DAY);
    const { commit } = term.store;
    term.store.commit = (appends) => (term.store.crash(), commit(appends));
    await term.homework();
    term.store.commit = commit;
    await term.restart();
    expect(await term.deadlines()).toEqual([{ class: term.began + 2 * DAY, Ana: term.began + 3 * DAY }]);
  });

  test('a deadline that is set afterwards stays, also in a new class', async () => {
    const term = await homeworkDueIn(DAY);
    await term.restart(2 * DAY);
    await term.teach({ type: 'set-assignment', assignment: 1, open: true, until: term.began + DAY });
    await term.restart(MINUTE);
    expect(await term.deadlines()).toEqual([{ class: term.began + DAY }]);
    await term.openClass();
    await term.assign(term.began + 3 * DAY);
    await term.restart(MINUTE);
    expect(await term.deadlines()).toEqual([{ class: term.began + 3 * DAY }]);
  });

  test.each([
    ['an upgrade from a release without a heartbeat', null],
    ['the restore of a backup', 'restored'],
  ])('that is really %s, no deadline moves', async (_, heartbeat) => {
    const term = await homeworkDueIn(DAY);
    await term.restart(8 * DAY, () => term.store.setHeartbeat(heartbeat));
    expect(await term.deadlines()).toEqual([{ class: term.began + DAY }]);
  });
});

describe('with the data of release 0.11.0', () => {
  test('an outage moves only the deadlines that passed in it', async () => {
    const term = await homeworkDueIn(DAY, 3 * DAY);
    const { began, store } = term;
    await term.restart(4 * DAY, async () => {
      await store.setName('server/outages', String(began), String(began + 2 * DAY));
      store.setHeartbeat(term.now);
    });
    expect(await term.deadlines()).toEqual([{ class: began + 3 * DAY }, { class: began + 3 * DAY }]);
  });

  test('an outage that ends in the future moves none', async () => {
    const term = await homeworkDueIn(DAY);
    await term.restart(0, () => term.store.setName('server/outages', String(term.began), String(term.began + YEAR)));
    expect(await timesLeft(term)).toEqual([DAY]);
  });

  test('a lapsed homework stays shut, blank and sealed under any clock, until it gets a new deadline', async () => {
    const term = await homeworkDueIn(DAY);
    await term.run(2 * DAY);
    const lapsed = { type: 'deadlines-passed', assignment: 1, moves: [], lapsed: [term.began + DAY] };
    await term.restart(0, () => term.write(`class/${term.code}`, lapsed));
    for (const jump of [0, 3 * DAY, -YEAR, YEAR]) {
      await term.restart(jump);
      expect(await term.seenBy('Ben', 1)).toEqual(SHUT_AND_SEALED);
      expect(await term.cells(1)).toEqual({ Ana: 'pending', Ben: 100, Cai: 'pending' });
    }
    await term.teach({ type: 'set-assignment', assignment: 1, open: true, until: term.now + HOUR });
    expect(await term.seenBy('Ben', 1)).toEqual(OPEN);
    await term.run(HOUR);
    expect([await term.seenBy('Ben', 1), (await term.cells(1)).Ana]).toEqual([CLOSED, 'missing']);
  });
});

test('an extension changes nobody else’s cell, average or column for the instructor, and seals the keys again', async () => {
  const term = await homeworkDueIn(HOUR);
  await term.run(2 * HOUR);
  const others = async () => {
    const book = await term.book();
    return [book.columns, book.rows.slice(1).map((row) => [row, averageOf(book, row, 'understanding')])];
  };
  const before = await others();
  await term.extend('Ana', 1, term.now + DAY);
  await term.answer('Ana', 1);
  expect(await others()).toEqual(before);
  expect(await term.cells(1)).toEqual({ Ana: 'pending', Ben: 100, Cai: 'missing' });
  expect(await term.seenBy('Ben', 1)).toEqual(SHUT_AND_SEALED);
  await term.run(DAY);
  expect([(await term.cells(1)).Ana, await term.seenBy('Ben', 1)]).toEqual([100, CLOSED]);
});

describe.each(CHANGES)('with a clock that goes wrong and is corrected %s', (_, change) => {
  test.each([
    ['ahead', YEAR],
    ['behind', -YEAR],
  ])('a year %s neither opens nor closes homework, and leaves every deadline as it was', async (_, error) => {
    const term = await homeworkDueIn(HOUR, DAY, 7 * DAY, 30 * DAY);
    await term.teach({ type: 'set-section-deadline', assignment: 3, section: 'Mon', until: term.began + 9 * DAY });
    await term.extend('Ana', 4, term.began + 40 * DAY);
    await term.extend('Ana', 1, term.began + 2 * HOUR);
    await term.run(3 * HOUR);
    const seen = () => Promise.all([1, 2, 3, 4].map((number) => term.seenBy('Ben', number)));
    const before = await term.deadlines();
    await change(term, error);
    expect(await seen()).toEqual([CLOSED, OPEN, OPEN, OPEN]);
    await term.run(HOUR);
    await change(term, -error);
    const until = term.now + DAY;
    await term.assign(until);
    await term.restart();
    expect(await term.deadlines()).toEqual([...before, { class: until }]);
    expect(await seen()).toEqual([CLOSED, OPEN, OPEN, OPEN]);
    expect((await term.homework()).filter(({ movedTo }) => movedTo)).toEqual([]);
  });

  test('a deadline that the instructor puts back by hand releases no key, and holds afterwards', async () => {
    const term = await homeworkDueIn(DAY);
    await change(term, YEAR);
    await term.teach({ type: 'set-assignment', assignment: 1, open: true, until: term.began + 2 * DAY });
    expect(await term.seenBy('Ben', 1)).toEqual(SHUT_AND_SEALED);
    await change(term, -YEAR);
    expect([await timesLeft(term), await term.seenBy('Ben', 1)]).toEqual([[2 * DAY], OPEN]);
  });

  test('homework that has closed under the wrong clock stays closed', async () => {
    const term = await homeworkDueIn(30 * DAY);
    await change(term, YEAR);
    await term.run(8 * DAY);
    await change(term, -YEAR);
    expect(await term.seenBy('Ben', 1)).toEqual(CLOSED);
  });

  test('a section that is renamed meanwhile gets its deadline back', async () => {
    const term = await homeworkDueIn(DAY);
    await term.teach({ type: 'set-section-deadline', assignment: 1, section: 'Mon', until: term.began + 2 * DAY });
    await change(term, YEAR);
    await term.teach({ type: 'rename-section', section: 'Mon', to: 'Wed' });
    await change(term, -YEAR);
    expect(await term.deadlines()).toEqual([{ class: term.began + DAY, Wed: term.began + 2 * DAY }]);
  });

  test('nothing is deleted that was used before or under it', async () => {
    LIMITS.classDays = 180;
    onTestFinished(() => void (LIMITS.classDays = Infinity));
    const term = await homeworkDueIn(DAY);
    const deleted = async () => {
      await term.restart();
      return term.server.host.deleteOld();
    };
    await term.write('room/BEFORE', {});
    await change(term, YEAR);
    await term.run(3 * HOUR);
    expect(await deleted()).toEqual([]);
    await change(term, -YEAR);
    await change(term, -YEAR);
    await term.write('room/BEHIND', {});
    await term.assign(null);
    await change(term, YEAR);
    await term.run(2 * DAY);
    expect(await deleted()).toEqual([]);
    await term.run(29 * DAY);
    expect((await deleted()).toSorted()).toEqual(['room/BEFORE', 'room/BEHIND']);
  });
});

test.each([
  ['ahead', YEAR],
  ['back', -YEAR],
])('a request that comes before the server has noticed a jump %s is judged by the earlier time', async (_, error) => {
  const term = await homeworkDueIn(HOUR, DAY);
  await term.run(2 * HOUR);
  let seen;
  await term.jump(error, async () => (seen = [await term.seenBy('Ben', 1), await term.seenBy('Ben', 2)]));
  expect(seen).toEqual([CLOSED, OPEN]);
});

test('a meeting’s steps last as long as they should after a start with the clock ahead', async () => {
  const live = await BattleClass.open('wrong clock');
  await live.arrive(1);
  await live.next();
  for (const jump of [YEAR, -YEAR]) {
    await live.server.restart(jump);
    await live.openDesk();
  }
  const before = live.desk.view.agenda.elapsed;
  await live.pass(20);
  await live.openDesk();
  expect(live.desk.view.agenda.elapsed - before).toBe(20_000);
});

test('a backup that was made while the clock was ahead gets its deadlines back when it is restored', async () => {
  const term = await homeworkDueIn(DAY);
  await term.restart(YEAR);
  await term.homework();
  await term.restart(HOUR - YEAR, () => term.store.setHeartbeat('restored'));
  expect(await term.deadlines()).toEqual([{ class: term.began + DAY }]);
});

test.each([
  ['runs on', 25, 0],
  ['runs for three hours a day', 9, 21 * HOUR],
])(
  'a server that was off for a year and then %s deletes what has expired after a day of running',
  async (_, turns, off) => {
    const term = await ClockedClass.open();
    await term.write('room/OLD', {});
    await term.restart(YEAR);
    const deleted = [];
    for (let turn = 0; turn < turns; turn += 1) {
      deleted.push(await term.server.host.deleteOld());
      await term.run(off === 0 ? HOUR : 3 * HOUR);
      await term.restart(off);
    }
    expect(deleted).toEqual([...Array(turns - 1).fill([]), ['room/OLD']]);
  },
);

describe('with two servers on one store', () => {
  /** The second server starts with its clock this far ahead of the first one's. */
  async function secondServer(term, error) {
    const store = { ...term.store, heartbeat: undefined };
    const server = new InProcessServer('second', store);
    await server.restart(term.now - server.wallTime() + error);
    store.heartbeat = term.store.heartbeat;
    return server;
  }

  test('an outage that both record is given back once', async () => {
    const term = await homeworkDueIn(DAY);
    const second = await secondServer(term, 2 * HOUR + 1000);
    // Each has read the outages before either records one.
    const { setName } = term.store;
    const recorded = Promise.withResolvers();
    term.store.setName = (...row) => recorded.promise.then(() => setName(...row));
    await term.restart(2 * HOUR);
    await second.restart();
    await second.settle();
    recorded.resolve();
    await second.settle();
    expect((await term.store.names('server/outages')).size).toBe(2);
    expect(await timesLeft(term)).toEqual([DAY]);
  });

  test.each([
    ['ahead', YEAR],
    ['behind', -YEAR],
  ])('one that is a year %s opens and closes nothing, and the other undoes its moves', async (_, error) => {
    const term = await homeworkDueIn(HOUR, DAY);
    await term.run(2 * HOUR);
    const before = await term.deadlines();
    const first = term.server;
    const second = await secondServer(term, error);
    await second.restart();
    for (const server of [second, first, second, first]) {
      await term.server.host.handOver(() => Promise.resolve());
      term.server = server;
      expect([await term.seenBy('Ben', 1), await term.seenBy('Ben', 2)]).toEqual([CLOSED, OPEN]);
    }
    expect(await term.deadlines()).toEqual(before);
  });
});
