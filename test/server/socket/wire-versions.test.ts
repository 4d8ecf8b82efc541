/** Which wire versions the server speaks, and what it allows copies of release 0.10.0's sample bot, which name version 2. */
import { io } from 'socket.io-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';
import { WELL_FORMED } from '../../support/hostile.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';

const COMMIT = defaultSettings(twoPhaseCommit);
const OLD_VERSION = { ok: false, code: 'old-version' };

let server: LiveServer;
beforeEach(async () => {
  server = await startServer();
});
afterEach(() => server.close());

describe('the handshake', () => {
  async function shakeHands(version: unknown): Promise<string> {
    const socket = io(server.origin, {
      auth: { version },
      forceNew: true,
      reconnection: false,
      transports: ['websocket'],
    });
    const answer = await new Promise<string>((resolve) => {
      socket.on('connect', () => resolve('connected')).on('connect_error', ({ message }) => resolve(message));
    });
    socket.disconnect();
    return answer;
  }

  test.each([12, 2])('accepts version %j', async (version) => {
    expect(await shakeHands(version)).toBe('connected');
  });

  test.each([0, 1, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, undefined, '12', '2', 2.5])(
    'refuses version %j with old-version',
    async (version) => {
      expect(await shakeHands(version)).toBe('old-version');
    },
  );
});

describe('a client of version 2', () => {
  const newBot = () => new LivePlayer(server.origin, 'Sample bot', { version: 2 });
  const openRoom = (settings = ROOM_DEFAULTS) => new LivePlayer(server.origin, 'host').open(settings);

  test('gets old-version for every request that the sample bot doesn’t send', async () => {
    const bot = newBot();
    const served = new Set(WELL_FORMED.map(([name]) => name));
    for (const [name, request] of WELL_FORMED) {
      const { code } = await bot.request(name, request);
      if (code === 'old-version') served.delete(name);
    }
    expect([...served].toSorted()).toEqual(['act', 'arrange', 'enter', 'join', 'look']);
  });

  test('sits as a program in a room of Paxos, and its moves count', async () => {
    const host = await openRoom();
    const bot = await newBot().join(host.code);
    await bot.sit('P1');
    for (const type of ['fill', 'start']) await host.arrange({ type });
    await bot.enter(true);
    await bot.do({ type: 'prepare', to: ['A2'], n: 1 });
    expect(host.room.seats.find(({ seat }) => seat === 'P1')).toMatchObject({ name: bot.name, program: true });
    expect(bot.log).toMatchObject([{ type: 'sent' }]);
  });

  test('can’t join a room of another protocol, whose host is told', async () => {
    const host = await openRoom(COMMIT);
    expect(host.room.turnedAway).toBeFalsy();
    expect(await newBot().request('join', { code: host.code, name: 'Sample bot' })).toMatchObject(OLD_VERSION);
    await host.until(() => host.room.turnedAway === true, 'the notice');
  });

  test('loses its seat and its name when the host chooses another protocol', async () => {
    const host = await openRoom();
    const bot = await newBot().join(host.code);
    await bot.sit('A2');
    await host.arrange({ type: 'settle', settings: COMMIT });
    await bot.until(() => !bot.socket.connected, 'the disconnection');

    // The sample bot reconnects by itself, and enters again.
    const reconnected = Object.assign(newBot(), { code: bot.code, token: bot.token });
    expect(await reconnected.enter()).toMatchObject(OLD_VERSION);
    await host.until(() => host.room.turnedAway === true, 'the notice');
    expect(host.room.seats.find(({ seat }) => seat === 'A2').name).toBeNull();

    await host.arrange({ type: 'settle', settings: ROOM_DEFAULTS });
    expect(await newBot().request('join', { code: host.code, name: bot.name })).toMatchObject({ ok: true });
  });
});
