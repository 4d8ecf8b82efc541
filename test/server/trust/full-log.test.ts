/** What still goes on once a room or a class has all that its logs may have. */
import { afterEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { PIN } from '../../support/by-name.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { instructorAt, LiveStudent, QUICK, studentsAt } from '../../support/live-class.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';

let server: LiveServer;
afterEach(async () => {
  await server.close();
});

test('a room whose log is full ends its game and refuses changes, also after a restart; its record can be read', async () => {
  const store = memoryStore(Date.now);
  const limits = { roomLog: 12_000 };
  server = await startServer({ store, limits });
  const { host, at } = await seatTable(server);
  const officer = at('P1');
  for (let n = 1; officer.room?.phase === 'playing' && n < 200; n += 1) {
    await officer.act({ type: 'prepare', to: ['A1', 'A2', 'A3'], n });
  }
  await host.until(() => host.room?.phase === 'over' && host.verdict !== null, 'the end and the verdict');
  expect(await host.arrange({ type: 'start' })).toMatchObject({ ok: false, code: 'log-full' });
  await server.close();

  server = await startServer({ store, limits });
  const again = new LivePlayer(server.origin, 'the host again');
  again.code = host.code;
  again.token = host.token;
  await again.enter();
  expect(await again.arrange({ type: 'speed', speed: 8 })).toMatchObject({ ok: false, code: 'log-full' });
  expect(await again.request('join', { code: host.code, name: 'late' })).toMatchObject({ ok: false, code: 'log-full' });
  expect(await again.arrange({ type: 'release' })).toMatchObject({ ok: true });
  expect(await again.request('record', {})).toMatchObject({ ok: true });
});

test('a class whose log is full warns and refuses more work, but people still get in, and its instructor can tidy up', async () => {
  server = await startServer({ limits: { classLog: 12_000 } });
  const instructor = instructorAt(server);
  const code = await instructor.openClass(QUICK, 'a passphrase');
  const [student, other] = await studentsAt(server, code, 2);
  if (!student || !other) throw new Error('nobody came');
  await instructor.rule({ type: 'seat', all: true });
  for (const room of instructor.desk.rooms) await instructor.begin(room);
  expect(instructor.desk.warnings).toEqual([]);
  const assign = { type: 'assign', lesson: 'one-officer', own: false, title: null, until: null } as const;
  for (let i = 0; i < 20 && (await instructor.teach(assign)).ok; i += 1);
  expect(await instructor.teach(assign)).toMatchObject({ ok: false, code: 'log-full' });
  await instructor.until(() => instructor.desk.warnings[0]?.used === 100, 'the warning');
  expect(instructor.desk.warnings).toEqual([{ limit: 'size', used: 100, most: 100 }]);
  expect(await other.request('attend', { code, name: 'New', token: newToken(), newPin: PIN })).toMatchObject({
    code: 'log-full',
  });

  expect(await other.request('study', { id: 'a-command', command: { type: 'leave' } })).toMatchObject({ ok: true });
  student.close();
  expect(await instructor.teach({ type: 'next-meeting', from: 1 })).toMatchObject({ ok: true });
  const back = new LiveStudent(server.origin, 'back');
  await back.enterClass(code, student.token);
  await instructor.until(() => instructor.desk.meeting === 2 && instructor.desk.students.length === 1, 'the return');
  expect(await instructor.teach({ type: 'drop-assignment', assignment: 1 })).toMatchObject({ ok: true });
  expect(await instructor.request('gradebook', {})).toMatchObject({ ok: true });
  const record = instructor.desk.students[0]?.record ?? '';
  expect(await instructor.request('records', { command: { type: 'delete', record } })).toMatchObject({ ok: true });
  expect(await instructor.request('passphrase', { passphrase: 'another one' })).toMatchObject({ ok: true });
  const recovery = { code, passphrase: 'another one', token: newToken() };
  expect(await back.request('recover', recovery)).toMatchObject({ ok: true });
});

test('a player who fills a room’s log under several names cannot end the game for the others', async () => {
  server = await startServer({ limits: { roomLog: 200_000, members: 10 } });
  const { host, at } = await seatTable(server);
  await at('P3').arrange({ type: 'leave' });
  let refusal = '';
  for (let i = 0; refusal !== 'log-full'; i += 1) {
    const hostile = new LivePlayer(server.origin, 'hostile');
    const admitted = await enterByName(hostile, host, `hostile ${i}`);
    refusal = admitted.ok ? '' : admitted.code;
    if (admitted.ok) {
      await hostile.enter();
      await hostile.arrange({ type: 'sit', seat: 'P3' });
      for (let n = 1; n <= 60; n += 1) await hostile.act({ type: 'announce', to: ['A1', 'A2', 'A3'], value: '06:00' });
      await hostile.arrange({ type: 'leave' });
    }
    hostile.close();
  }
  for (let n = 1; n <= 5; n += 1) await at('P1').do({ type: 'prepare', to: ['A2'], n });
  expect(host.room?.phase).toBe('playing');
  await host.do({ type: 'end' });
});

/** While a game is on, the host lets people in: somebody kind lets everybody in. */
async function enterByName(guest: LivePlayer, host: LivePlayer, name: string) {
  guest.code = host.code;
  guest.token = name.padEnd(32, '-').replaceAll(' ', '-');
  await guest.request('claim', { code: host.code, name, token: guest.token, again: false });
  await host.until(() => (host.room?.claims.length ?? 0) > 0, 'somebody at the door');
  const claim = host.room?.claims[0]?.claim ?? 0;
  return host.request('answerClaim', { claim, admit: true, room: host.code });
}
