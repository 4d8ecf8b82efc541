import { expect, onTestFinished, test } from 'vitest';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { RequestQueue } from '#server/limits/request-queue.ts';
import { newRateLimits } from '#server/limits/rate-limiters.ts';
import { Scheduler } from '#server/limits/scheduler.ts';
import { startServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';
import { RawSocket } from '../../support/raw-socket.ts';

/** An event loop in simulated time. Work keeps it busy, and no timer fires until the work is over. */
function simulatedServer() {
  const timers = fakeClock();
  let busy = 0;
  let now = timers.now();
  const nextTurn = [];
  const clock = {
    now: () => now,
    busy: () => busy,
    soon: (run) => nextTurn.push(run),
    after: (ms, ring) => timers.after(now - timers.now() + ms, ring),
  };
  const rateLimits = newRateLimits(LIMITS, clock);
  const work = (ms) => {
    busy = busy + ms;
    now = now + ms;
  };
  function run(ms) {
    for (const end = now + ms; now < end;) {
      if (nextTurn.length === 0) now += 1;
      timers.advance(now - timers.now());
      for (const callback of nextTurn.splice(0)) callback();
    }
  }
  function connect(address = 'school', factor = 1) {
    const queue = new RequestQueue(address, { clock, limits: LIMITS, rateLimits });
    const waits = [];
    const served = [];
    function send(name, cost, done = () => undefined, sentAt = now) {
      const isTaken = queue.add(name, [{}], factor, () => {
        waits.push(now - sentAt);
        served.push(name);
        work(cost);
        done();
      });
      expect(isTaken).toBe(true);
    }
    function repeat(name, cost, pause) {
      const due = now + pause;
      clock.after(pause, () => send(name, cost, () => repeat(name, cost, pause), due));
      return waits;
    }
    return { queue, send, repeat, waits, served };
  }
  return { clock, rateLimits, run, connect };
}

function floodedServer() {
  const server = simulatedServer();
  for (let i = 0; i < 40; i += 1) server.connect().repeat('open', 5, 1);
  server.run(10_000);
  return server;
}

test('a quiet server starts every kind of request at once', () => {
  const { send, served } = simulatedServer().connect();
  for (const name of ['look', 'roster', 'act']) send(name, 0.1);
  expect(served).toEqual(['look', 'roster', 'act']);
});

test('a flood of requests gets only its share of server time, and light users at the same address hardly wait', () => {
  const { clock, run, connect } = floodedServer();
  const waits = [
    connect().repeat('act', 0.1, 1000),
    connect().repeat('study', 1, 1000),
    connect().repeat('act', 0.1, 50),
  ];
  const before = clock.busy();
  run(30_000);
  expect((clock.busy() - before) / 30_000).toBeCloseTo(LIMITS.busyShare, 1);
  expect(waits.flat().length).toBeGreaterThan(600);
  expect(Math.max(...waits.flat())).toBeLessThan(15);
});

test('400 students join at once from the address of a flood, and moves go on meanwhile', () => {
  const { run, connect } = floodedServer();
  const moves = connect().repeat('act', 0.1, 500);
  const students = Array.from({ length: 400 }, () => connect());
  for (const { send } of students) send('attend', 10);
  run(400 * 10 * 1.2);
  expect(students.flatMap(({ served }) => served)).toHaveLength(400);
  expect(moves.length).toBeGreaterThan(8);
  expect(Math.max(...moves)).toBeLessThan(25);
});

test('work that a handler does after an await counts towards the scheduler’s time slice', async () => {
  let busy = 0;
  let served = 0;
  let longestTurn = 0;
  const scheduler = new Scheduler({ now: () => busy, busy: () => busy, soon: setImmediate }, LIMITS.busyShare);
  const attend = () =>
    queueMicrotask(() => {
      busy = busy + 2;
      served = served + 1;
    });
  for (let i = 0; i < 400; i += 1) setImmediate(() => scheduler.addOne('school', 'normal', attend));
  for (let before = 0; served < 400; before = busy) {
    await new Promise(setImmediate);
    longestTurn = Math.max(longestTurn, busy - before);
  }
  expect(longestTurn).toBeLessThan(10);
});

test.each([1, 400])("an instructor's command does not wait behind 400 students at %i addresses", (addresses) => {
  const { run, connect } = simulatedServer();
  for (let i = 0; i < 400; i += 1) connect(`address ${i % addresses}`).send('record', 5);
  const instructor = connect('address 0', 10);
  for (const name of ['shortlist', 'teach']) instructor.send(name, 1);
  run(3000);
  expect(instructor.served).toEqual(['shortlist', 'teach']);
  expect(Math.max(...instructor.waits)).toBeLessThan(25);
});

test('when moves saturate the server, 400 other requests still get a fifth of its time', () => {
  const { clock, run, connect } = simulatedServer();
  (function moveAll() {
    clock.soon(moveAll);
    connect().send('act', 100);
  })();
  const students = Array.from({ length: 400 }, () => connect());
  for (const { send } of students) send('enter', 2);
  run(400 * 2 * 5 * 1.2);
  expect(students.flatMap(({ served }) => served)).toHaveLength(400);
});

test('bulk work from another address does not wait behind the whole flood', () => {
  const { run, connect } = floodedServer();
  const near = connect();
  const far = connect('elsewhere');
  for (const { send } of [near, far]) send('roster', 5);
  run(100);
  expect([near.served, far.served]).toEqual([[], ['roster']]);
});

test('an address that is flooding can upload only one forked game of the largest size at a time', async () => {
  const { rateLimits } = floodedServer();
  const maySend = async (address) => (await rateLimits.sendFork(address, LIMITS.forkBytes)) === 0;
  expect([await maySend('school'), await maySend('school')]).toEqual([true, false]);
  expect([await maySend('elsewhere'), await maySend('elsewhere')]).toEqual([true, true]);
});

test('on a server that is never idle, background requests are still served within five seconds', () => {
  const { run, connect } = simulatedServer();
  connect().repeat('act', 5, 0);
  const teachers = Array.from({ length: 400 }, () => connect());
  for (const { send } of teachers) send('links', 1);
  run(5000);
  expect(teachers.flatMap(({ served }) => served)).toHaveLength(400);
});

test('a move does not overtake an earlier request of its own connection', () => {
  const { run, connect } = floodedServer();
  const { send, served } = connect();
  for (const name of ['roster', 'enter', 'act']) send(name, 1);
  run(3000);
  expect(served).toEqual(['roster', 'enter', 'act']);
});

test('when a client hangs up, its last command is served and its background work is dropped', () => {
  const { rateLimits, run, connect } = simulatedServer();
  const { queue, send, served } = connect();
  for (const name of ['enter', 'arrange', 'roster']) send(name, 5);
  const cancel = rateLimits.scheduler.addOne('school', 'background', () => served.push('upload'));
  expect(served).toEqual(['enter']);
  queue.close();
  cancel();
  run(5000);
  expect(served).toEqual(['enter', 'arrange']);
});

test('a connection can queue only so many bytes, and has room again once they are served', () => {
  const { run, connect } = floodedServer();
  const { queue } = connect();
  const add = () => queue.add('roster', ['x'.repeat(LIMITS.waitingBytes / 2)], 1, () => undefined);
  expect([add(), add(), add()]).toEqual([true, true, false]);
  run(10_000);
  expect([add(), add()]).toEqual([true, true]);
});

test('a busy server serves a move before an upload and bulk work, which follow when it has time', async () => {
  let busy = 0;
  const clock = { ...fakeClock(), busy: () => busy };
  const server = await startServer({ clock });
  onTestFinished(() => server.close());
  const { at, close } = await seatTable(server);
  const other = await RawSocket.connect(server.origin);
  const openClass = (letter) => JSON.stringify({ token: letter.repeat(32) });
  busy = 10_000;
  await other.request('openClass', openClass('a'));
  const id = other.ask('openClass', openClass('b'));
  let status = null;
  const upload = fetch(`${server.origin}/forks`, { method: 'POST' }).then((response) => (status = response.status));
  for (let n = 1; n <= 20; n += 1) await at('P1').do({ type: 'prepare', to: ['A2'], n });
  expect([other.answersTo(id), status]).toEqual([[], null]);
  clock.advance(1000);
  await other.until(() => other.answersTo(id).length > 0, 'the class');
  expect(other.answersTo(id)[0].ok).toBe(true);
  expect(await upload).toBe(400);
  other.close();
  close();
});
