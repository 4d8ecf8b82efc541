/** What a change of step costs must not grow with the number of rooms. Each commit to a class rebuilds every student's view. */
import { expect, test, vi } from 'vitest';
import { classStream, sessionStream } from '#shared/host/base/stream-names.ts';
import { BattleClass } from '../../../../support/battle-class.ts';

const ROOMS = 9;

async function classOf(students) {
  const live = await BattleClass.open('full hall');
  // A server takes the store's methods when it starts.
  vi.spyOn(live.server.store, 'commit');
  await live.restart();
  await live.arrive(students);
  return live;
}

/** Presses Next, and returns the types of the events in each commit to the class's log. */
async function commitsOfNext(live, isDone) {
  const commit = live.server.store.commit.mockClear();
  await live.next();
  expect(await live.pass(60, isDone)).toBe(true);
  return commit.mock.calls
    .flatMap(([appends]) => appends.filter(({ stream }) => stream === classStream(live.code)))
    .map(({ lines }) => lines.map((line) => JSON.parse(line).type));
}

test('starting battles in nine rooms takes no more database commits than starting one', async () => {
  const counts = [];
  for (const rooms of [1, ROOMS]) {
    const live = await classOf(6 * rooms);
    counts.push((await commitsOfNext(live, () => live.classroom.state.games.length === rooms)).length);
  }
  expect(counts[0]).toBeGreaterThan(0);
  expect(counts[1]).toBe(counts[0]);
});

test('battles that end together are marked in at most two commits, and everybody who moved earns participation', async () => {
  const live = await classOf(6 * ROOMS);
  await live.next();
  await live.pass(30);
  const isMarked = () => [...live.classroom.state.gradebook.games.values()].every(({ marked }) => marked);
  const marks = (await commitsOfNext(live, isMarked)).filter((types) => types.includes('marked'));
  expect(marks.flat().filter((type) => type === 'marked')).toHaveLength(ROOMS);
  expect(marks.length).toBeLessThanOrEqual(2);
  const movers = live.people.filter(({ received }) => received.some(({ name }) => name === 'act'));
  expect(movers.length).toBeGreaterThan(ROOMS);
  const took = live.classroom.state.turnout.flatMap(({ who, done }) => (done ? who : []));
  expect(took.toSorted()).toEqual(movers.map(({ student }) => student).toSorted());
});

test('a game that cannot be read does not keep the others from being marked, and is marked later', async () => {
  const live = await classOf(18);
  await live.next();
  const { store } = live.server;
  const broken = sessionStream(live.rooms[1].state.session);
  const read = store.read;
  const failing = vi.spyOn(store, 'read');
  failing.mockImplementation((stream, after) =>
    stream === broken ? Promise.reject(new Error()) : read(stream, after),
  );
  const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const marked = () => [...live.classroom.state.gradebook.games.values()].map((game) => game.marked);
  await live.next();
  await live.desk.ask('shortlist', {});
  errors.mockRestore();
  expect(marked()).toEqual([true, false, true]);
  failing.mockRestore();
  await live.desk.ask('shortlist', {});
  expect(marked()).toEqual([true, true, true]);
});

test('a battle’s record is served to all its players with at most one store read, and not after it is deleted', async () => {
  const live = await classOf(6);
  await live.next();
  await live.pass(10);
  await live.next();
  const { session } = live.rooms[0].state;
  const stored = await live.server.host.verdicts.record(session);
  const read = vi.spyOn(live.server.store, 'read');
  for (const { line } of live.people) expect((await line.ask('record', { session })).text).toBe(stored);
  expect(read.mock.calls.length).toBeLessThanOrEqual(1);
  await live.desk.ask('deleteSession', { session });
  expect(await live.people[0].line.ask('record', { session })).toMatchObject({ ok: false });
  expect(await live.server.host.verdicts.finishedRecord(session)).toBe('');
});
