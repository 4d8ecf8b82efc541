/** A balancer finds the server of a page by the address of its socket. */
import { Manager } from 'socket.io-client';
import { expect, test, vi } from 'vitest';
import { lookUpCode } from '#client/accounts/join-requests.ts';
import { openSocket } from '#client/platform/net/open-socket.ts';
import * as socket from '#client/platform/net/socket-interface.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { FakeLine } from '../support/fake-socket.ts';

/** What the real library is about to put into the address. */
async function queryFor(code: string): Promise<unknown> {
  const opened = new Promise((resolve) => {
    vi.spyOn(Manager.prototype, 'open').mockImplementation(function (this: Manager) {
      resolve(this.opts.query);
      return this;
    });
  });
  const line = openSocket(code);
  return opened.finally(line.disconnect);
}

test('a room’s socket sends the room’s code as `home`, or its class’s code once a lookup has returned it', async () => {
  const code = 'RRRR22';
  expect(await queryFor(code)).toEqual({ home: code, version: WIRE_VERSION });
  const line = new FakeLine();
  vi.spyOn(socket, 'connectSocket').mockReturnValueOnce(line);
  const looked = lookUpCode(code);
  line.open();
  await line.flush();
  line.take('look').answer({ ok: true, room: { code, phase: 'lobby', armies: 3, free: 6 }, home: 'CCCC33' });
  await line.flush();
  await looked;
  expect(await queryFor(code)).toEqual({ home: 'CCCC33', version: WIRE_VERSION });
});
