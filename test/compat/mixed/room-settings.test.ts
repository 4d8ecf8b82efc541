/** A host's program of each released wire version reads the settings that today's page has chosen, and changes the game. */
import { expect, test } from 'vitest';
import { InProcessServer } from '../../../bench/support/in-process-server.ts';
import { newToken } from '../../../server/system/random-ids.ts';
import { friendsSettings, storySettings } from '../../../shared/engine/room/battle.ts';
import { settingTableOf } from '../../../shared/engine/room/settings.ts';
import { outline as paxos } from '../../../shared/protocols/paxos/outline.ts';
import { PROTOCOLS } from '../../../shared/protocols/registry.ts';
import { WIRE_VERSION } from '../../../shared/wire/wire.ts';
import { Client } from './clients.ts';
import { VERSIONS } from './program.ts';

/** The settings that each version added. */
const ADDED = {
  1: 'armies acceptRule tent letters wishes level pace dawn night mission valley lesson',
  2: 'scene',
  3: 'ready',
  4: 'campaign',
  7: 'clock road',
  8: 'battle story',
  9: 'cunning keepLevel',
  10: 'sets',
  11: 'drawn versus predictions standingOrders',
};
const knownTo = (version) =>
  Object.entries(ADDED).flatMap(([since, names]) => (since <= version ? names.split(' ') : []));

/** The rooms that a page opens. Between them, they have every setting that is newer than some released program. */
const ROOMS = {
  'a set of battles': { ...friendsSettings(paxos), keepLevel: true },
  'a scene of the story': storySettings(paxos, 'crossing'),
};

const ONLY_PAXOS = [
  'acceptRule',
  'tent',
  'letters',
  'wishes',
  'story',
  'cunning',
  'keepLevel',
  'sets',
  ...ADDED[11].split(' '),
];
const ONLY_BATTLES = ['battle', 'story'];

/** The first version that could make each change, the settings that it must drop if it knows them, and those that it sets. */
const CHANGES = {
  'another level': [1, [], { level: 'exam' }],
  'five armies': [1, ['story'], { armies: 5 }],
  'announcements only': [1, ONLY_BATTLES, { letters: 'announcements' }],
  missions: [1, ONLY_BATTLES, { mission: 1 }],
  'two-phase commit': [3, ONLY_PAXOS, { protocol: 'two-phase-commit' }],
  'the old campaign': [4, ONLY_BATTLES, { campaign: true }],
  'the march': [7, [...ONLY_PAXOS, ...ONLY_BATTLES], { protocol: 'march', campaign: true }],
};

test('these tests cover every setting, and use each recent one in a test room', () => {
  const names = new Set(PROTOCOLS.flatMap(({ outline }) => Object.keys(settingTableOf(outline))));
  expect(knownTo(WIRE_VERSION).toSorted()).toEqual([...names].toSorted());
  const recent = knownTo(WIRE_VERSION).filter((name) => !knownTo(7).includes(name));
  expect(Object.values(ROOMS).flatMap(Object.keys)).toEqual(expect.arrayContaining(recent));
});

async function hostedBy(version, settings) {
  const server = new InProcessServer('settings');
  const page = new Client(server, WIRE_VERSION);
  const program = new Client(server, version);
  const { code, token } = await page.ask('open', { name: 'Host', settings });
  const { room } = await program.enter(code, token);
  return { program, read: room.settings, stored: async () => (await page.enter(code, token)).room.settings };
}

const cases = VERSIONS.flatMap((version) =>
  Object.keys(ROOMS).flatMap((room) =>
    Object.entries(CHANGES).flatMap(([change, [since]]) => (since <= version ? [[version, room, change]] : [])),
  ),
);

test.each(cases)(
  'version %s can change the room “%s” to %s while sending back settings that it doesn’t know',
  async (version, room, change) => {
    const [, dropped, added] = CHANGES[change];
    const { program, read, stored } = await hostedBy(version, ROOMS[room]);
    const isKept = ([name]) => !dropped.includes(name) || !knownTo(version).includes(name);
    const settings = { ...Object.fromEntries(Object.entries(read).filter(isKept)), ...added };
    await program.command('arrange', { type: 'settle', settings });
    expect(program.refusals).toEqual([]);
    expect(await stored()).toMatchObject(added);

    await program.ask('open', { name: 'Host', settings });
    if (added.protocol !== 'march') {
      const token = newToken();
      const inClass = { room: settings, leftovers: 'bots' };
      const { code } = await program.ask('openClass', { token, settings: inClass });
      await program.ask('enterClass', { code, token });
      await program.command('teach', { type: 'settle', settings: inClass });
      if (version >= 4)
        await program.command('teach', { type: 'set-steps', steps: [{ kind: 'play', minutes: 5, settings }] });
    }
    expect(program.refusals).toEqual([]);
  },
);

test.each(VERSIONS)('version %s loses no setting when it changes only the level', async (version) => {
  for (const settings of Object.values(ROOMS)) {
    const { program, read, stored } = await hostedBy(version, settings);
    await program.command('arrange', { type: 'settle', settings: { ...read, level: 'exam' } });
    expect(await stored()).toEqual({ ...settings, level: 'exam' });
  }
});

test.each(VERSIONS)('version %s is still refused a setting that it knows to be wrong', async (version) => {
  const { program, read } = await hostedBy(version, ROOMS['a set of battles']);
  const answer = await program.command('arrange', { type: 'settle', settings: { ...read, armies: 99 } });
  expect(answer).toMatchObject({ code: 'bad-request', params: { at: 'command.settings.armies' } });
});
