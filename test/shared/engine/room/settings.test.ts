/** A setting of a room has to be known in several places. Those that the compiler does not check are checked here. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { playerHeader } from '#shared/protocols/paxos/play/header.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import { CUNNING_SETTINGS, gameHeader, settingTableOf } from '#shared/engine/room/settings.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { fieldsOf } from '../../../support/union-members.ts';

const textOf = (file: string): string => readFileSync(path.join(import.meta.dirname, '../../../..', file), 'utf8');
const names = [...Object.keys(settingTableOf(paxos.outline)), 'stage'];
/** No host chooses these one by one: the kind of game sets them, or the whole valley has a form of its own. */
const WITHOUT_CHOICE = [
  'valley',
  'wishes',
  'pace',
  'night',
  'letters',
  'mission',
  'campaign',
  'lesson',
  'scene',
  'stage',
  'battle',
  'story',
  ...Object.keys(CUNNING_SETTINGS),
];

describe.each(names)('the setting %s', (name) => {
  test('is described in the wire reference and in docs/reference/lesson-files.md', () => {
    const section = textOf('docs/reference/protocol.md').split('\n## Settings\n')[1]?.split('\n## ')[0];
    expect(section + textOf('docs/reference/protocol-modes.md')).toMatch(new RegExp(`["\`]${name}["\`]`));
    const fields = textOf('docs/reference/lesson-files.md').split('\n## Fields\n')[1]?.split('\n## ')[0];
    if (!['lesson', 'mission', 'campaign', 'battle', 'story', ...Object.keys(CUNNING_SETTINGS)].includes(name))
      expect(fields).toMatch(new RegExp(`^\\|.*\`${name}\`.*\\|`, 'm'));
  });
});

test.each(names.filter((name) => !WITHOUT_CHOICE.includes(name)))('the host can choose the setting %s', (name) => {
  expect(settingTableOf(paxos.outline)[name].label).toBeDefined();
});

test('a lesson passes on every setting that a room has by default', () => {
  expect(Object.keys(lessonRoomSettings(paxos, oneOfficer, false))).toEqual(
    expect.arrayContaining(Object.keys(ROOM_DEFAULTS)),
  );
});

test('a player is given every field of PlayerHeader, the optional ones included', () => {
  const header = gameHeader(
    paxos.outline,
    {
      ...ROOM_DEFAULTS,
      letters: 'announcements',
      scene: oneOfficer.scene,
      mission: 2,
      battle: true,
      story: 'crossing',
    },
    'game',
    'seed',
  );
  const all = {
    format: header.format,
    id: 'game',
    armies: 3,
    acceptRule: 'textbook',
    tent: 'separate',
    letters: 'announcements',
    level: 'coached',
    wish: '06:00',
    alone: true,
    officers: ['P1'],
    mission: 2,
    battle: true,
    story: 'crossing',
    campaign: { ends: 1000 },
    redLimits: { moves: 3 },
  };
  const whole = { ...header, campaign: { ends: 1000 }, redLimits: { moves: 3 } };
  expect(playerHeader(whole, 'P1')).toEqual(all);

  const ambush = { opening: 'another', trick: 'copy' };
  const inSet = playerHeader({ ...whole, ambush, generator: 2, uncoached: ['P1'], learnt: { P1: ['O3'] } }, 'P1');
  // A game of Paxos leaves its protocol out.
  const declared = fieldsOf('shared/protocols/paxos/play/header.ts', 'PlayerHeader').filter(
    (one) => one !== 'protocol',
  );
  const advice =
    'Copy a new field in `playerHeader` or `playerHeaderWith`, and give the header in this test a value for it.';
  expect(Object.keys(inSet).sort(), advice).toEqual(declared);
});

test('the handshake in docs/reference/protocol.md has the current WIRE_VERSION', () => {
  expect(/auth: \{"version": (\d+)\}/.exec(textOf('docs/reference/protocol.md'))?.[1]).toBe(String(WIRE_VERSION));
});

describe('what players are told of a room', () => {
  const view = textOf('shared/wire/room-view.ts').split('interface RoomView {')[1] ?? '';
  const fields = view.match(/(?<=^ {2}readonly )\w+/gm) ?? [];
  const page = readdirSync(path.join(import.meta.dirname, '../../../../client'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(svelte|ts)$/.test(file))
    .map((file) => textOf(`client/${file}`))
    .join('\n');

  test('has every field that docs/reference/protocol.md describes', () => {
    const section = textOf('docs/reference/protocol.md').split('\n### `room`\n')[1].split('\n### ')[0];
    const described = section.match(/^\| `[^|]*/gm).flatMap((cell) => cell.match(/\w+/g));
    expect(described).toContain('phase');
    expect(described.filter((name) => !fields.includes(name))).toEqual([]);
  });

  test('has no optional field, which the host could forget', () => {
    expect(view.match(/(?<=^ {2}readonly )\w+(?=\?)/gm)).toBeNull();
  });

  test('is read by the page', () => {
    // The red army's commander is told for programs, and the page reads `battle` through `modeOf`.
    const shown = fields.filter((name) => name !== 'red' && name !== 'battle');
    expect(shown.filter((name) => !new RegExp(`\\b(view|room)\\??\\.${name}\\b`).test(page))).toEqual([]);
  });
});
