/** Many requests at once on one socket: what is decided first, and what is told first. */
import { randomBytes } from 'node:crypto';
import { afterEach, expect, test } from 'vitest';
import { RawSocket } from '../../support/raw-socket.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';

let server: LiveServer;
afterEach(() => server.close());

test('commands for the room and for its game are carried out in the order in which they come', async () => {
  server = await startServer();
  const table = await seatTable(server);
  const { code, token } = table.at('P1');
  const socket = await RawSocket.connect(server.origin);
  await socket.request('enter', JSON.stringify({ code, token, session: null, have: 0 }));
  const order = ['act', { type: 'order', value: '06:00' }] as const;
  const commands = [
    order,
    ['arrange', { type: 'stand' }],
    order,
    ['arrange', { type: 'sit', seat: 'P1' }],
    order,
  ] as const;
  const asked = commands.map(([name, command], i) => socket.ask(name, JSON.stringify({ id: `command-${i}`, command })));
  await socket.until(() => asked.every((id) => socket.answersTo(id).length > 0), 'all answers');
  const codes = asked.flatMap((id) => socket.answersTo(id)).map((answer) => answer.code ?? 'ok');
  expect(codes).toEqual(['ok', 'ok', 'no-seat', 'ok', 'ok']);
  socket.close();
  table.close();
});

test('a request is answered before the events that it causes are sent', async () => {
  server = await startServer();
  const [first, second] = [1, 2].map(() => randomBytes(24).toString('base64url'));
  const instructor = await RawSocket.connect(server.origin);
  const { code } = await instructor.request('openClass', JSON.stringify({ token: first }));
  await instructor.request('enterClass', JSON.stringify({ code, token: first }));
  const id = instructor.ask('relink', JSON.stringify({ token: second }));
  await instructor.until(() => instructor.events('outOfClass').length > 0, 'the end of the old link');
  const place = (start: string) => instructor.frames.findIndex((frame) => frame.startsWith(start));
  expect(instructor.answersTo(id)).toMatchObject([{ ok: true }]);
  expect(place(`43${id}`)).toBeLessThan(place('42["outOfClass"'));
  instructor.close();
});
