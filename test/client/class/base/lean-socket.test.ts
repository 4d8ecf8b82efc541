import { deflateRawSync } from 'node:zlib';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { leanSocket } from '#client/class/base/lean-socket.ts';
import { dashboardView } from '../../support/classes.ts';
import { FakeLine, settled } from '../../support/fake-socket.ts';
import { OFFERED_PROTOCOLS } from '../../support/render.ts';
import { roomView } from '../../support/rooms.ts';

const PLACE = { code: 'CLASS2', token: 't'.repeat(32) };
const DASHBOARD = { ...dashboardView(), rooms: ['ROOM22'] };
const ROOM = roomView({ session: null, phase: 'lobby', rest: { code: 'ROOM22' } });

let line: FakeLine;
let model: ClassModel;

async function enter(planEdits: number, frozen: boolean): Promise<void> {
  const { request, answer } = line.take('enterClass');
  expect(request).toEqual({ ...PLACE, lean: true });
  answer({ ok: true, class: { ...DASHBOARD, planEdits } });
  await line.flush();
  line.take('enter').answer({ ok: true, room: { ...ROOM, frozen }, log: null, verdict: null });
  await line.flush();
}

const shown = () => [model.view?.planEdits, model.rooms.get('ROOM22')?.view?.frozen];

beforeEach(async () => {
  line = new FakeLine();
  model = new ClassModel(OFFERED_PROTOCOLS, new Connection(leanSocket(line)), PLACE);
  line.open();
  await settled();
  await enter(1, false);
});

afterEach(() => model.close());

test('patches change the views of the class and of its rooms', async () => {
  line.send('room', ROOM);
  line.send('patch', { number: 1, patch: { planEdits: 2 } });
  line.send('patch', { number: 2, room: 'ROOM22', patch: { frozen: true } });
  await line.flush();
  expect([shown(), line.asked]).toEqual([[2, true], []]);
});

test('after a missed patch, the dashboard applies no more until it has entered the class and its rooms again', async () => {
  line.send('patch', { number: 2, patch: { planEdits: 3 } });
  line.send('patch', { number: 3, patch: { planEdits: 4 } });
  await line.flush();
  expect([shown(), line.asked]).toEqual([[1, false], ['enterClass']]);
  await enter(4, true);
  line.send('patch', { number: 1, patch: { planEdits: 5 } });
  await line.flush();
  expect([shown(), line.asked]).toEqual([[5, true], []]);
});

test('the frames of a bundle take effect in order with the others', async () => {
  line.send('room', ROOM);
  line.send('bundle', [['patch', { number: 1, room: 'ROOM22', patch: { frozen: true } }]]);
  line.send('patch', { number: 2, patch: { planEdits: 2 } });
  await line.flush();
  expect([shown(), line.asked]).toEqual([[2, true], []]);
});

test('a packed response is handed on unpacked', async () => {
  const response = { ok: true, records: [{ name: '张伟' }] };
  const reply = model.request('records', {});
  line.take('records').answer({ packed: deflateRawSync(JSON.stringify(response)).toString('base64') });
  await line.flush();
  expect(await reply).toEqual(response);
});

test('a projector asks for a game’s log only once it shows that game', async () => {
  model.close();
  line = new FakeLine();
  model = new ClassModel(OFFERED_PROTOCOLS, new Connection(leanSocket(line)), PLACE, false);
  line.open();
  await settled();
  line.take('enterClass').answer({ ok: true, class: DASHBOARD });
  await line.flush();
  const first = line.take('enter');
  first.answer({ ok: true, room: roomView({ rest: { code: 'ROOM22' } }), log: null, verdict: null });
  await line.flush();
  expect([first.request.log, line.asked]).toEqual([false, []]);
  model.rooms.get('ROOM22').followLog();
  expect(line.take('enter').request).not.toHaveProperty('log');
});
