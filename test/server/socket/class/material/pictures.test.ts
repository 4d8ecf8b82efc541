import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { backUp } from '#server/store/backup.ts';
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { systemClock } from '#server/system/system-clock.ts';
import { inspectPicture } from '#shared/files/picture.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { pictureListStream, classStream } from '#shared/host/base/stream-names.ts';
import { DAY_MS } from '#shared/class/base/calendar-day.ts';
import { NO_DOWNTIMES } from '#shared/host/base/outages.ts';
import { deleteExpired } from '#shared/host/retention/sweep.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { isInstalled } from '../../../../../tools/programs.ts';
import { instructorAt, studentsAt } from '../../../../support/live-class.ts';
import { startServer } from '../../../../support/live-server.ts';
import { PATIENCE_MS } from '../../../../support/patience.ts';
import { EXECUTABLE, png, SCRIPTED_SVG, testPicture } from '../../../../support/pictures.ts';
import { newDatabase } from '../../../../support/postgres.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const shown = (shade) => `![A dot](picture:${testPicture(shade).id})`;
const slides = (shade) => ({ kind: 'slides', minutes: 1, rich: true, slides: [shown(shade)] });

async function serve(options = {}) {
  const server = await startServer(options);
  onTestFinished(server.close);
  const get = (shade) => fetch(`${server.origin}/pictures/${testPicture(shade).id}`);
  const has = (...shades) => Promise.all(shades.map(async (shade) => (await get(shade)).ok));

  async function open() {
    const owner = instructorAt(server);
    onTestFinished(() => owner.close());
    const code = await owner.openClass();
    async function upload(file, token = owner.token) {
      const body = JSON.stringify({ code, token, data: file.toString('base64') });
      const headers = { 'Content-Type': 'application/json' };
      return (await fetch(`${server.origin}/pictures`, { method: 'POST', headers, body })).json();
    }
    return { owner, code, upload, remove: () => owner.request('deleteClass', { code }) };
  }
  return { server, get, has, open, ...(await open()) };
}

test('a picture is served as an image that can run nothing, and the log holds only its id', async () => {
  const store = memoryStore(Date.now);
  const { upload, get, owner, code } = await serve({ store });
  expect(await upload(png(1))).toEqual({ ok: true, id: testPicture(1).id });
  await owner.rule({ type: 'set-steps', steps: [slides(1)] });
  const response = await get(1);
  expect(Buffer.from(await response.arrayBuffer())).toEqual(png(1));
  expect(Object.fromEntries(response.headers)).toMatchObject({
    'content-type': 'image/png',
    'x-content-type-options': 'nosniff',
    'content-security-policy': "default-src 'none'; sandbox",
  });
  expect(JSON.stringify([await store.read(classStream(code)), owner.desk])).not.toContain(testPicture(1).data);
});

test('bad files are refused, and nothing is stored', async () => {
  const store = memoryStore(Date.now);
  const { upload, code } = await serve({ store });
  for (const [file, refusal] of [
    [SCRIPTED_SVG, 'not-a-picture'],
    [EXECUTABLE, 'not-a-picture'],
    [Buffer.alloc(0), 'not-a-picture'],
    [Buffer.concat([png(1).subarray(0, 8), SCRIPTED_SVG]), 'picture-damaged'],
    [png(1).subarray(0, -5), 'picture-damaged'],
    [png(1, 50_000), 'picture-too-large'],
    [Buffer.concat([png(1)], 1_000_001), 'picture-too-large'],
    [Buffer.concat([png(1)], 3_000_000), 'too-large'],
  ])
    expect(await upload(file)).toMatchObject({ ok: false, code: refusal });
  expect((await store.names(pictureListStream(code))).size).toBe(0);
});

test('a truncated image is reported as damaged wherever it is cut, even after a complete embedded thumbnail', () => {
  const segments = ['ffd8', 'ffe10006ffd8ffd9', 'ffc0000b080002000301011100', 'ffda0008010100003f00', '7fffd9'];
  const jpeg = Buffer.from(segments.join(''), 'hex');
  expect(inspectPicture(jpeg)).toEqual({ type: 'image/jpeg', width: 3, height: 2 });
  for (const file of [jpeg, png(1)])
    for (let end = 8; end < file.length; end += 1)
      expect(inspectPicture(file.subarray(0, end))).toBe('picture-damaged');
});

test('only the owner and co-instructors may upload', async () => {
  const { server, owner, code, upload } = await serve();
  const tokenOf = (role) => role.padEnd(32, '-');
  for (const role of ['co-instructor', 'marker', 'assistant']) {
    await owner.request('team', {
      command: { type: 'invite', name: role, role, sections: null, token: tokenOf(role) },
    });
    expect(await upload(png(1), tokenOf(role))).toMatchObject(
      role === 'co-instructor' ? { ok: true } : { code: 'not-permitted' },
    );
  }
  await owner.request('team', { command: { type: 'revoke', colleague: 't1' } });
  expect(await upload(png(1), tokenOf('co-instructor'))).toMatchObject({ code: 'bad-token' });
  const [student] = await studentsAt(server, code, 1);
  student.close();
  expect(await upload(png(1), student.token)).toMatchObject({ code: 'not-instructor' });
});

test('a class at its picture quota drops unused pictures after a day, and keeps those of its agenda, votes and homework', async () => {
  let now = Date.now();
  const { upload, has, owner } = await serve({ wallTime: () => now, limits: { classPictureBytes: 80_000 } });
  const question = (shade) => ({ text: 'Which?', options: [shown(shade), 'Neither'], answer: 0, rich: true });
  for (const shade of [1, 2, 3, 4]) await upload(png(shade));
  const vote = { id: 'v', kind: 'vote', minutes: 1, question: question(2) };
  const end = { id: 'e', kind: 'end', minutes: 1 };
  await owner.rule({ type: 'set-steps', steps: [slides(4), vote, end] });
  for (const to of [1, 2]) await owner.rule({ type: 'go', from: to - 1, to });
  await owner.rule({ type: 'set-steps', steps: [slides(1), end] });
  await owner.rule({
    type: 'assign',
    task: { kind: 'own', questions: [question(3)], sealed: false },
    title: null,
    until: null,
  });
  expect(await upload(png(5))).toMatchObject({ code: 'pictures-full' });
  now += 2 * DAY_MS;
  expect(await upload(png(5))).toMatchObject({ ok: true });
  expect(await has(1, 2, 3, 4, 5)).toEqual([true, true, true, false, true]);
});

test('pictures expire with their class, and not before', async () => {
  const store = memoryStore(Date.now);
  const { upload, has, code } = await serve({ store });
  await upload(png(1));
  const later = {
    protocols: PROTOCOLS,
    store,
    clock: systemClock,
    limits: LIMITS,
    now: Date.now() + 999 * DAY_MS,
    downtimes: NO_DOWNTIMES,
    loaded: () => null,
  };
  await deleteExpired({ ...later, inUse: () => new Set([classStream(code)]) });
  expect(await has(1)).toEqual([true]);
  await deleteExpired({ ...later, inUse: () => new Set() });
  expect(await has(1)).toEqual([false]);
});

describe('in a database', () => {
  test('a backup of SQLite has the pictures', async () => {
    const folder = temporaryFolder();
    const { upload } = await serve({ store: sqliteStore(databaseFileIn(folder)) });
    await upload(png(1));
    const file = path.join(folder, 'backup.sqlite');
    expect(await backUp(folder, file)).toBeNull();
    expect(await (await serve({ store: sqliteStore(file) })).has(1)).toEqual([true]);
  });

  test.runIf(isInstalled('PostgreSQL'))(
    'every server on PostgreSQL shows a picture until its class is deleted',
    async () => {
      const address = await newDatabase();
      const start = async () => serve({ store: await openPostgres(address, console, { databaseMs: PATIENCE_MS }) });
      const one = await start();
      const other = await start();
      await one.upload(png(1));
      expect(await other.has(1)).toEqual([true]);
      await one.remove();
      expect(await other.has(1)).toEqual([false]);
    },
  );
});

test('deleting a class keeps a picture that another class uses, but not one that only a rehearsal uses', async () => {
  const { upload, has, open, remove, owner } = await serve();
  for (const shade of [1, 2]) await upload(png(shade));
  const other = await open();
  await other.owner.rule({ type: 'set-steps', steps: [slides(1)] });
  const rehearsal = { token: 'rehearsal'.padEnd(32, '-'), plan: [slides(2)], rehearsal: true };
  expect(await owner.request('openClass', rehearsal)).toMatchObject({ ok: true });
  await remove();
  expect(await has(1, 2)).toEqual([true, false]);
  await other.remove();
  expect(await has(1)).toEqual([false]);
});
