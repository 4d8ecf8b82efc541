/** A room whose host has gone. */
import { expect, test } from 'vitest';
import { SimulatedHost } from '../../../tools/bench/support/simulated-host.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';

const nothing = (): undefined => undefined;
const TAKE_OVER = { type: 'take-over' } as const;

/** Ines (m1) is the host, and has no seat. Bo (m2) plays, and Cy (m3) watches. */
async function friends(settings = ROOM_DEFAULTS) {
  const world = new SimulatedHost('take-over');
  let room = await world.host.rooms.open(settings);
  const views = new Map();
  const tabs = new Map();
  const send = (how: 'arrange' | 'act') => async (member: string, command: object) => {
    let answer;
    room[how](member, world.id(), command, (refusal) => (answer = refusal?.code ?? 'ok'));
    await world.settle();
    return answer;
  };
  const it = {
    views,
    arrange: send('arrange'),
    act: send('act'),
    enter(member: string) {
      const frames = { log: nothing, verdict: nothing, led: nothing, followers: nothing, out: nothing };
      tabs.set(member, { member, atServer: false, room: (view) => views.set(member, view), ...frames });
      room.presence.enter(tabs.get(member));
    },
    leave: (member: string) => room.presence.leave(tabs.get(member)),
    async pass(seconds: number) {
      world.clock.advance(seconds * 1000);
      await world.settle();
    },
    async loadAgain() {
      room.outdated();
      room = await world.host.rooms.find(room.code);
    },
  };
  for (const name of ['Ines', 'Bo', 'Cy']) room.members.add(name, name, nothing);
  await world.settle();
  for (const member of ['m1', 'm2', 'm3']) it.enter(member);
  await it.arrange('m2', { type: 'sit', seat: 'P1' });
  await it.arrange('m1', { type: 'fill' });
  return it;
}

test.each([
  ['in the lobby', ROOM_DEFAULTS, [], 'start'],
  ['in a campaign’s lobby', campaignSettings(march), [], 'start'],
  ['between two nights', campaignSettings(march), ['start', 'end'], 'start'],
  ['after a game', ROOM_DEFAULTS, ['start', 'end'], 'release'],
  ['in a paused game', ROOM_DEFAULTS, ['start', 'pause'], 'resume'],
  ['in a game that only the host can end', ROOM_DEFAULTS, ['start'], 'end'],
])('%s, the others are told that the host has gone, and one takes over', async (_, settings, before, next) => {
  const it = await friends(settings);
  const send = (member: string, type: string) =>
    it[['start', 'release'].includes(type) ? 'arrange' : 'act'](member, { type });
  for (const type of before) expect(await send('m1', type)).toBe('ok');
  it.leave('m1');
  await it.pass(20);
  expect(it.views.get('m2').hostGone).toBe(true);
  expect(await send('m2', next)).not.toBe('ok');
  expect(await it.arrange('m2', TAKE_OVER)).toBe('ok');
  expect(it.views.get('m2').you.host).toBe(true);
  expect(it.views.get('m3').hostGone).toBe(false);
  expect(await send('m2', next)).toBe('ok');
});

test('a host who reloads, or returns before anybody takes over, stays the host', async () => {
  const it = await friends();
  for (const seconds of [15, 15, 60]) {
    it.leave('m1');
    await it.pass(seconds);
    if (seconds < 20) expect(await it.arrange('m2', TAKE_OVER)).toBe('host-here');
    it.enter('m1');
    expect(await it.arrange('m2', TAKE_OVER)).toBe('host-here');
    expect(it.views.get('m2').hostGone).toBe(false);
  }
  expect(await it.arrange('m1', { type: 'start' })).toBe('ok');
});

test('of two who take over at once the first wins, and can be replaced in turn', async () => {
  const it = await friends();
  it.leave('m1');
  await it.pass(20);
  expect(await Promise.all([it.arrange('m2', TAKE_OVER), it.arrange('m3', TAKE_OVER)])).toEqual(['ok', 'host-here']);
  it.leave('m2');
  await it.pass(20);
  expect(await it.arrange('m3', TAKE_OVER)).toBe('ok');
});

test('after a restart the host has time to reconnect, and a new host is remembered', async () => {
  const it = await friends();
  await it.loadAgain();
  it.enter('m2');
  expect(await it.arrange('m2', TAKE_OVER)).toBe('host-here');
  await it.pass(20);
  expect(await it.arrange('m2', TAKE_OVER)).toBe('ok');
  await it.loadAgain();
  it.enter('m1');
  expect(await it.arrange('m1', { type: 'start' })).toBe('not-host');
  expect(it.views.get('m1')).toMatchObject({ host: 'm2', settings: null, you: { host: false } });
});

test('nobody who has seen the whole game as its host can take a seat in it', async () => {
  const it = await friends();
  await it.arrange('m1', { type: 'start' });
  await it.arrange('m2', { type: 'stand' });
  it.leave('m1');
  await it.pass(20);
  await it.arrange('m2', TAKE_OVER);
  for (const member of ['m1', 'm2'])
    expect(await it.arrange(member, { type: 'sit', seat: 'P1' })).toBe('seen-too-much');
  await it.act('m2', { type: 'end' });
  await it.arrange('m2', { type: 'start' });
  expect(await it.arrange('m1', { type: 'sit', seat: 'P1' })).toBe('ok');
});
