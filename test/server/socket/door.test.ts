/** The door of a room that is no class's: who comes in by themselves, whom the host lets in, and the way back to a place. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { settingsWith } from '../../support/live-table.ts';

let server: LiveServer;
let host: LivePlayer;
let ann: LivePlayer;
const open: LivePlayer[] = [];
const guest = (name: string): LivePlayer => {
  const player = new LivePlayer(server.origin, name);
  open.push(player);
  return player;
};

beforeEach(async () => {
  server = await startServer();
  host = await guest('Host').open(settingsWith());
  ann = await guest('Ann').join(host.code);
  await ann.sit('P1');
});
afterEach(async () => {
  for (const player of open.splice(0)) player.close();
  await server.close();
});

async function begin(): Promise<void> {
  await host.arrange({ type: 'fill' });
  expect(await host.arrange({ type: 'start' })).toEqual({ ok: true });
}

async function ask(name: string, token = newToken(), again = false) {
  return guest(name).request('claim', { code: host.code, name, token, again });
}

const asked = () => (host.room?.claims ?? []).map(({ name, member }) => [name, member]);
async function answer(by: LivePlayer, admit: boolean) {
  await by.until(() => by.room?.claims.length === 1, 'somebody at the door');
  const claim = by.room?.claims[0]?.claim ?? 0;
  return by.request('answerClaim', { claim, admit, room: host.code });
}

const join = (name: string) => guest(name).request('join', { code: host.code, name, token: newToken() });

describe('joins that need the host’s approval', () => {
  test('a newcomer needs approval during a game, so no player can read a bot’s seat under a second name', async () => {
    await begin();
    expect(await join('Ann again')).toMatchObject({ ok: false, code: 'ask-host' });
    const late = await guest('Bea').joinLate(host);
    expect(await late.arrange({ type: 'sit', seat: 'A2' })).toEqual({ ok: true });
    await host.until(() => asked().length === 0, 'nobody at the door');
  });

  test('a removed player cannot rejoin without approval, even under another name', async () => {
    expect(await host.arrange({ type: 'remove', member: ann.room?.you.member ?? '' })).toEqual({ ok: true });
    expect(await join('Ann')).toMatchObject({ ok: false, code: 'ask-host' });
    expect(await join('Another')).toMatchObject({ ok: false, code: 'ask-host' });
    const token = newToken();
    expect(await ask('Another', token)).toEqual({ ok: true, in: false });
    expect(await answer(host, false)).toEqual({ ok: true });
    expect(await ask('Another', token, true)).toMatchObject({ ok: false, code: 'claim-over' });
  });

  test('a player who left voluntarily can rejoin without approval', async () => {
    await ann.arrange({ type: 'leave' });
    expect(await join('Ann')).toMatchObject({ ok: true });
    expect(await ask('Cem')).toMatchObject({ ok: false, code: 'unknown-member' });
  });
});

describe('rejoining after losing the token', () => {
  test('a player gets their seat back once the host agrees, and the old browser is told', async () => {
    await begin();
    await ann.until(() => ann.room?.phase === 'playing', 'the game');
    const token = newToken();
    expect(await join('Ann')).toMatchObject({ ok: false, code: 'name-taken' });
    expect(await ask(' ann ', token)).toEqual({ ok: true, in: false });
    expect(ann.room?.claims).toEqual([]);
    await host.until(() => asked().length === 1, 'the claim');
    expect(asked()).toEqual([['Ann', ann.room?.you.member]]);
    expect(await answer(host, true)).toEqual({ ok: true });
    await ann.until(() => ann.received.some(({ name, data }) => name === 'out' && data === 'elsewhere'), 'to be told');
    expect(await ask('Ann', token, true)).toEqual({ ok: true, in: true });
    const back = guest('back');
    const entered = await back.request('enter', { code: host.code, token, session: null, have: 0 });
    expect(entered).toMatchObject({ ok: true, room: { you: { name: 'Ann', seat: 'P1', role: 'player' } } });
    expect(await ann.enter()).toMatchObject({ ok: false, code: 'bad-token' });
  });

  test('a player can approve only the host’s own request to rejoin, and only while the host is offline', async () => {
    const token = newToken();
    await ask('Host', token);
    await host.until(() => asked().length === 1, 'the claim');
    const claim = host.room?.claims[0]?.claim ?? 0;
    const admit = { claim, admit: true, room: host.code };
    expect(await ann.request('answerClaim', admit)).toMatchObject({ ok: false, code: 'claim-over' });
    host.close();
    expect(await answer(ann, true)).toEqual({ ok: true });
    const back = guest('back');
    const entered = await back.request('enter', { code: host.code, token, session: null, have: 0 });
    expect(entered).toMatchObject({ ok: true, room: { you: { name: 'Host', host: true } } });
  });
});

test('requests under invented names block neither a returning player nor a newcomer', async () => {
  await begin();
  const pest = guest('pest');
  for (let i = 0; i < 60; i += 1)
    await pest.request('claim', { code: host.code, name: `Nobody ${i}`, token: newToken(), again: false });
  for (const name of ['Ann', 'Bea']) expect(await ask(name)).toEqual({ ok: true, in: false });
  await host.until(() => asked().at(-1)?.[0] === 'Bea', 'the newcomer');
  expect(asked()).toContainEqual(['Ann', 'm2']);
  expect(asked()).toHaveLength(51);
});
