/** A plain setting takes one row. test/client/game/room/lobby.test.ts shows that the row's messages give it a control. */
import * as v from 'valibot';
import { afterAll, expect, test, vi } from 'vitest';

afterAll(() => vi.resetModules());

test.each([
  ['the common table', async () => (await import('#shared/engine/room/settings.ts')).COMMON_SETTINGS],
  ['Paxos’s table', async () => (await import('#shared/protocols/paxos/settings.ts')).SETTINGS],
])(
  'a setting added to %s is supported by the wire schema, lesson files, the game header and forks',
  async (_, table) => {
    // The schemas are built as their modules load, so the row goes into a fresh copy of the table first.
    vi.resetModules();
    (await table()).moon = { is: ['full', 'new'], fallback: 'full', label: 'lobby_moon' };
    const { paxos } = await import('#shared/protocols/paxos/index.ts');
    const { defaultSettings, gameHeader } = await import('#shared/engine/room/settings.ts');
    const { lessonRoomSettings: settingsOf } = await import('#shared/learning/lessons/settings-of.ts');

    const defaults = defaultSettings(paxos.outline);
    const accepts = (part) => v.is(paxos.settingsSchema, { ...defaults, ...part });
    expect(defaults).not.toHaveProperty('moon');
    expect([{}, { moon: 'new' }, { moon: 'blue' }].map(accepts)).toEqual([true, true, false]);

    const lessonWith = (moon) => paxos.lessonFiles.lessonIn({ ...paxos.lessons.builtIn[0], moon });
    expect(lessonWith('blue')).toBeNull();
    const settings = v.parse(paxos.settingsSchema, settingsOf(paxos, lessonWith('new'), true));
    expect(paxos.forking.settingsOf(gameHeader(paxos.outline, settings, 'game', 'seed')).moon).toBe('new');
  },
);
