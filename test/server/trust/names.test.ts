import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { roomStream } from '#shared/host/base/stream-names.ts';
import { sameName, tidyName } from '#shared/engine/room/names.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { endAndRead } from '../../support/live-record.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { settingsWith } from '../../support/live-table.ts';
import { eventually } from '../../support/eventually.ts';

const hex = (...points: number[]) => String.fromCodePoint(...points);

describe('normalising a name', () => {
  test.each([
    ['plain', 'Li Wei', 'Li Wei'],
    ['Chinese', '王小明', '王小明'],
    ['script, as the text that it is', '<b>Ann</b>', '<b>Ann</b>'],
    ['spaces of any width, as one', `  Ann${hex(0x3000, 0xa0, 0x2003)}Lee `, 'Ann Lee'],
    ['zero width', `A${hex(0x200b, 0x200d, 0xfeff, 0x2060)}nn`, 'Ann'],
    ['a turned direction', `${hex(0x202e)}Ann${hex(0x202c, 0x2066, 0x200f)}`, 'Ann'],
    ['line breaks and other controls', `An${hex(10, 13, 9, 0, 0x1b, 0x2028, 0x2029)}n`, 'An n'],
    ['what shows nothing though it is a letter', `Ann${hex(0x3164, 0x115f, 0x1160, 0xffa0, 0x2800)}`, 'Ann'],
    ['variation selectors and tags', `Ann${hex(0xfe0f, 0xe0041, 0x180b)}`, 'Ann'],
    ['half a surrogate pair', `Ann${'\ud83d'}`, 'Ann'],
    ['a tower of marks', `A${hex(0x301, 0x302).repeat(50)}`, `${hex(0xc1)}${hex(0x302, 0x301)}`],
    ['an emoji', '🐼', '🐼'],
    ['60 characters', 'x'.repeat(60), 'x'.repeat(60)],
    ['60 characters beyond the basic plane', '🐼'.repeat(60), '🐼'.repeat(60)],
  ])('gives the expected name for this input: %s', (_what, raw, kept) => {
    expect(tidyName(raw)).toBe(kept);
  });

  test.each([
    ['nothing', ''],
    ['spaces', '   '],
    ['only what is invisible', hex(0x200b, 0x2060, 0x202e)],
    ['only letters that show nothing', hex(0x3164, 0x115f)],
    ['only a pattern of no dots', hex(0x2800)],
    ['only marks', hex(0x301, 0x302)],
    ['only points', '...'],
    ['61 characters', 'x'.repeat(61)],
    ['very long', 'x'.repeat(199)],
  ])('%s is refused as a name', (_what, raw) => {
    expect(tidyName(raw)).toBeNull();
  });

  test.each([
    ['Ann', 'ANN'],
    ['Ann', hex(0xff21, 0xff4e, 0xff4e)],
    [`Rene${hex(0x301)}`, `Ren${hex(0xe9)}`],
    [`${hex(0xfb01)}n`, 'Fin'],
    [hex(0x2160), 'I'],
  ])('%s and %s count as the same name', (a, b) => {
    expect(sameName(a, b)).toBe(true);
    expect(sameName(a, `${b}2`)).toBe(false);
  });
});

describe('over the wire', () => {
  const store = memoryStore(Date.now);
  let server: LiveServer;
  let host: LivePlayer;
  const open: LivePlayer[] = [];
  const guest = (name: string): LivePlayer => {
    const player = new LivePlayer(server.origin, name);
    open.push(player);
    return player;
  };
  beforeAll(async () => {
    server = await startServer({ store });
    host = await guest('Ann').open(settingsWith());
  });
  afterAll(async () => {
    for (const player of open) player.close();
    await server.close();
  });

  test.each(['ann', ' ANN ', `a${hex(0x200b)}nn`, hex(0xff21, 0xff4e, 0xff4e), `ann${hex(0x3164)}`])(
    'joining as %s is refused with name-taken when Ann is in the room',
    async (name) => {
      const answer = await guest(name).request('join', { code: host.code, name });
      expect(answer).toMatchObject({ ok: false, code: 'name-taken' });
    },
  );

  test.each(['', hex(0x200b), 'x'.repeat(61)])(
    'joining or opening a room as “%s” is refused with bad-name',
    async (name) => {
      const player = guest('nobody');
      expect(await player.request('join', { code: host.code, name })).toMatchObject({ code: 'bad-name' });
      expect(await player.request('open', { name })).toMatchObject({ ok: false, code: 'bad-name' });
    },
  );

  test('of two concurrent joins with the same name, one gets name-taken', async () => {
    const answers = await Promise.all(
      ['Bob', 'bob'].map((name) => guest(name).request('join', { code: host.code, name })),
    );
    expect(answers.map((answer) => (answer.ok ? 'in' : answer.code)).sort()).toEqual(['in', 'name-taken']);
  });

  test('a name is free again once its bearer has left', async () => {
    const first = await guest('Cem').join(host.code);
    await first.arrange({ type: 'leave' });
    const second = await guest('Cem').join(host.code);
    expect(second.room?.you.name).toBe('Cem');
  });

  test.each(['leave', 'remove'] as const)(
    'after a “%s” command, the member’s name is deleted from the store',
    async (type) => {
      host = await guest('Ann').open(settingsWith());
      const guests = async () => [...(await store.names(roomStream(host.code))).values()];
      const player = await guest('Eva').join(host.code);
      expect(await guests()).toContain('Eva');
      if (type === 'leave') await player.arrange({ type });
      else await host.arrange({ type, member: player.room?.you.member ?? '' });
      await eventually(async () => !(await guests()).includes('Eva'), 'the name to be forgotten');
      expect(await guests()).toContain('Ann');
    },
  );

  test('a game’s record contains no player names', async () => {
    const name = '<i>Dorothea</i>';
    host = await guest('Annabelle').open(settingsWith());
    const player = await guest(name).join(host.code);
    await player.sit('P1');
    await host.arrange({ type: 'fill' });
    await host.arrange({ type: 'start' });
    await host.until(() => host.room?.phase === 'playing', 'the game to begin');
    expect(host.room?.seats[0]).toMatchObject({ seat: 'P1', name });
    const { text } = await endAndRead(host);
    for (const someone of [name, 'Dorothea', 'Annabelle']) expect(text).not.toContain(someone);
  });
});
