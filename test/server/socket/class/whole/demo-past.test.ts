/** The demonstration's shared past, as the build plays it, on the real handlers. */
import { brotliCompressSync } from 'node:zlib';
import { beforeAll, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import { classStream, pastStream, rosterStream, snapshotStream } from '#shared/host/base/stream-names.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { pastStudentToken } from '#shared/simulation/casts.ts';
import { InProcessServer } from '../../../../../tools/bench/support/in-process-server.ts';
import { SimulatedDashboard } from '../../../../../tools/bench/support/simulated-dashboard.ts';
import { packPast } from '../../../../../tools/demo/pack-past.ts';
import { playPast } from '../../../../../tools/demo/play-past.ts';
import { PIN } from '../../../../support/by-name.ts';
import { mortalStore } from '../../../../support/mortal-store.ts';

const NOW = Date.UTC(2027, 2, 15, 9, 20);

let built;
beforeAll(async () => {
  built = await packPast(await playPast());
});

function serverWith(past = built, store = undefined) {
  return new InProcessServer('visit', store, {
    protocols: ALL_PROTOCOLS,
    begins: NOW,
    demoPast: () => Promise.resolve(past),
  });
}

async function enter(server, credential) {
  const desk = new SimulatedDashboard(server.connect(), credential);
  await desk.enter();
  return Object.assign(desk, { credential });
}

async function visit(server, demo = 'en') {
  const { code, token } = await server.connect().ask('openClass', { token: newToken(), demo });
  return enter(server, { code, token });
}

/** What the tabs show of the past. */
async function pastOn(desk) {
  const { played, assignments, meetings, roster } = desk.view;
  return {
    view: { played, assignments, meetings, roster },
    gradebook: await desk.ask('gradebook', {}),
    standings: await desk.ask('standings', {}),
    recap: await desk.ask('recap', { meeting: 1 }),
    game: (await desk.ask('session', { session: played[0].session, review: true })).review,
  };
}

test('the demonstration opens in its third meeting, between two past weeks and two planned ones', async () => {
  const desk = await visit(serverWith());
  const { meeting, meetings, assignments, rehearsal, played } = desk.view;
  const daysAway = (at) => Math.round((at - NOW) / DAY_MS) + 0;
  expect([meeting, rehearsal]).toEqual([3, 'on']);
  expect(meetings.map(({ dates }) => daysAway(dates[0].at))).toEqual([-14, -7, 0, 7, 14]);
  expect([...new Set(played.map(({ at }) => daysAway(at)))]).toEqual([-14, -7]);
  expect(assignments.map(({ until }) => daysAway(until))).toEqual([-8, 2]);
  expect(assignments.map(({ scored }) => scored)).toEqual([23, 15]);
  const { rows } = (await desk.ask('gradebook', {})).gradebook;
  expect(rows.filter(({ marks }) => marks.slice(0, 2).includes(null))).toHaveLength(2);
});

test('an outage before a demonstration opens doesn’t move its deadlines, but a later one does', async () => {
  let now = () => NOW;
  const server = serverWith(
    built,
    mortalStore(() => now()),
  );
  now = server.wallTime;
  const restartAfter = async (pause) => {
    await server.restart(pause);
    await server.settle();
  };
  const { credential } = await visit(server);
  const dueIn = async (opened) => {
    const { assignments } = (await enter(server, opened)).view;
    return Math.round((assignments[1].until - server.wallTime()) / DAY_MS);
  };
  await restartAfter(DAY_MS);
  const later = (await visit(server)).credential;
  expect(await dueIn(later)).toBe(2);
  await restartAfter(0);
  expect([await dueIn(credential), await dueIn(later)]).toEqual([2, 2]);
});

test('five students keep their misconception, and others lose theirs in the second week', async () => {
  const desk = await visit(serverWith());
  const names = new Map(desk.view.absent.map(({ record, name }) => [record, name]));
  async function needsAfter(meeting) {
    const { standings } = await desk.ask('standings', { scope: { meeting } });
    return Object.entries(standings).flatMap(([record, own]) =>
      Object.keys(own).flatMap((concept) =>
        own[concept].standing === 'needs-work' ? `${names.get(record)} ${concept}` : [],
      ),
    );
  }
  const first = await needsAfter(1);
  const second = await needsAfter(2);
  const kept = ['Cem choosing', 'Eli promising', 'Kai choosing', 'Sam choosing', 'Zoe accepting'];
  const lost = ['Fay promising', 'Hana accepting', 'Jun choosing', 'Omar majorities', 'Tara reporting'];
  expect(first).toEqual(expect.arrayContaining([...kept, ...lost]));
  expect(second).toEqual(expect.arrayContaining(kept));
  expect(second.filter((need) => lost.includes(need))).toEqual([]);
  expect(second.length).toBeLessThan(first.length * 0.6);
});

test('each visitor gets the names and titles in their own language, with no blank or date left to fill in', async () => {
  const server = serverWith();
  const english = await visit(server);
  const chinese = await visit(server, 'zh');
  expect([english.view.name, chinese.view.name]).toEqual(['Distributed Systems', '分布式系统']);
  expect(english.view.roster[0]).toMatchObject({ name: 'Ada', email: 'ada@example.edu' });
  expect(chinese.view.roster[0]).toMatchObject({ name: '小安', email: 'an@example.edu' });
  expect(JSON.stringify(await pastOn(chinese))).not.toMatch(/blank-|PLAYED|\b41\d{11}\b/);
});

test('the students of the past come back as themselves, and a visitor can join beside them', async () => {
  const server = serverWith();
  const desk = await visit(server);
  const { code } = desk.credential;
  for (const [name, token] of [
    ['Ada', pastStudentToken(0)],
    ['Ms Wu', newToken()],
  ]) {
    const phone = server.connect();
    await phone.ask('attend', { code, name, token, newPin: PIN });
    await phone.ask('enterClass', { code, token });
  }
  await server.settle();
  const { view } = await enter(server, desk.credential);
  expect(view.students.map(({ name, listed }) => [name, listed])).toEqual([
    ['Ada', true],
    ['Ms Wu', false],
  ]);
  expect(view.students[0].student).toBe('s1');
  expect(view.absent).toHaveLength(23);
});

test('nothing that one visitor changes or deletes shows in another’s demonstration, even after a restart', async () => {
  const server = serverWith();
  const meddler = await visit(server);
  const other = await visit(server);
  const before = await pastOn(other);
  const games = meddler.view.played.filter(({ meeting }) => meeting === 1).map(({ session }) => session);
  for (const session of games.slice(0, -1)) await meddler.ask('deleteSession', { session });
  await meddler.ask('records', { command: { type: 'delete', record: 'r3' } });
  const adjustment = { understanding: 12 };
  const [{ id: column }] = before.gradebook.gradebook.columns;
  await meddler.ask('records', { command: { type: 'adjust', record: 'r1', columns: [column], adjustment } });
  await meddler.ask('teach', { id: newToken(), command: { type: 'drop-assignment', assignment: 1 } });
  expect(await pastOn(other)).toEqual(before);

  await server.restart();
  const again = await enter(server, meddler.credential);
  const changed = await pastOn(again);
  expect(changed.view.played).toHaveLength(before.view.played.length - games.length + 1);
  expect(changed.recap.recap.games).toHaveLength(1);
  expect(changed.view.roster.map(({ name }) => name)).not.toContain('Cem');
  expect(changed.gradebook.gradebook.rows[0].marks[0].understanding).toBe(12);
  await again.ask('deleteClass', { code: meddler.credential.code });
  expect(await pastOn(await enter(server, other.credential))).toEqual(before);
  expect(await pastOn(await visit(server))).toEqual(before);
});

test('a visitor who looks at everything stores under 12 kB, and that is deleted after a day without the past', async () => {
  const server = serverWith();
  const desk = await visit(server);
  await pastOn(desk);
  await server.restart();
  const { store } = server;
  const { code } = desk.credential;
  const names = [classStream, rosterStream, snapshotStream].map(async (stream) => [
    ...(await store.names(stream(code))),
  ]);
  expect(await store.idleSince(Infinity)).toEqual([classStream(code)]);
  expect(JSON.stringify([await store.read(classStream(code)), await Promise.all(names)]).length).toBeLessThan(12_000);

  server.clock.advance(DAY_MS + 1000);
  await server.host.deleteOld();
  expect(await store.idleSince(Infinity)).toEqual([]);
  expect((await pastOn(await visit(server))).game.names).toHaveLength(6);
});

test('a demonstration opens on a server of another build, which works out from the log what it can’t reuse', async () => {
  const expected = await pastOn(await visit(serverWith()));
  const outdated = brotliCompressSync('"an earlier version"\nnull').toString('base64');
  const caches = ['state', 'digests-1'].map((part) => [pastStream(built.id, part), outdated]);
  const earlier = serverWith({ ...built, streams: { ...built.streams, ...Object.fromEntries(caches) } });
  const { credential } = await visit(earlier);
  await earlier.restart();
  const later = serverWith({ id: 'past-00000000', streams: {} }, earlier.store);
  expect(await pastOn(await enter(later, credential))).toEqual(expected);
});

test('a demonstration that is long enough for a snapshot takes none, since that would copy the past', async () => {
  const server = serverWith();
  const desk = await visit(server);
  for (let i = 0; i < 200; i += 1) {
    await desk.ask('teach', { id: newToken(), command: { type: 'name-class', name: `Name ${i}` } });
    server.clock.advance(1000);
  }
  await server.restart();
  expect((await enter(server, desk.credential)).view.name).toBe('Name 199');
  await server.restart();
  expect((await server.store.names(snapshotStream(desk.credential.code))).size).toBe(0);
});
