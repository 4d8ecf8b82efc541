/** Each release's sample bot and `play` command, in a room that today's page hosts. */
import { describe, expect, test } from 'vitest';
import { InProcessServer } from '../../../bench/support/in-process-server.ts';
import { outline as march } from '../../../shared/protocols/paxos/march/outline.ts';
import { outline as paxos } from '../../../shared/protocols/paxos/outline.ts';
import { battleSettings } from '../../../shared/engine/room/battle.ts';
import { campaignSettings } from '../../../shared/engine/room/campaign.ts';
import { WIRE_VERSION } from '../../../shared/wire/wire.ts';
import { Client, RELEASES } from './clients.ts';

const BATTLE = battleSettings(paxos);
const MARCH = campaignSettings(march, 3);
const ADVISED = { code: 'old-version', params: { advice: expect.stringContaining('One battle') as unknown } };
const PROGRAMS = RELEASES.flatMap(({ name, wire, bot, hasPlay }) => [
  { name: `the bot of ${name}`, version: bot, isPlay: false },
  ...(hasPlay ? [{ name: `play of ${name}`, version: wire, isPlay: true }] : []),
]);

async function openRoom(settings: object) {
  const server = new InProcessServer('mixed');
  const host = new Client(server, WIRE_VERSION);
  const opened = await host.ask('open', { name: 'Host', settings });
  if (!opened.ok) throw new Error(opened.code);
  await host.enter(opened.code, opened.token);
  async function arrange(command: object): Promise<void> {
    expect(await host.command('arrange', command)).toEqual({ ok: true });
    await server.settle();
  }
  return { server, host, code: opened.code, token: opened.token, arrange };
}

describe.each([...PROGRAMS, { name: 'today’s play', version: WIRE_VERSION, isPlay: true }])(
  'a bot program ($name) in a room',
  ({ version, isPlay }) => {
    /** `told`: the answer at which it gives up, if it does. */
    async function run({ server, code }: Awaited<ReturnType<typeof openRoom>>) {
      const program = new Client(server, version, isPlay ? { home: code, version } : {});
      const card = isPlay ? await program.ask('look', { code }) : null;
      if (card !== null && 'room' in card && card.room.protocol !== 'paxos') return { program, told: card };
      const joined = await program.ask('join', { code, name: 'bot A1', token: program.token });
      if (!joined.ok) return { program, told: joined };
      await program.enter(code);
      await program.command('arrange', { type: 'sit', seat: 'A1', ...(isPlay && { program: true }) });
      await server.settle();
      return { program, told: null };
    }

    test('plays two battles in the default room, and keeps its seat', async () => {
      const room = await openRoom(BATTLE);
      const { program } = await run(room);
      for (const start of [{ type: 'start' }, { type: 'start', swap: true }]) {
        await room.arrange(start);
        for (let second = 0; second < 600 && room.host.room?.phase === 'playing'; second += 1) {
          await program.play(room.code);
          room.server.clock.advance(1000);
          await room.server.settle();
        }
        expect(program).toMatchObject({ room: { phase: 'over', you: { seat: 'A1' } }, refusals: [] });
      }
      expect(program.played.size).toBe(2);
      expect(room.host.room?.turnedAway).toBe(false);
    });

    test('is refused by a campaign room, the host is told, and it is seated once the host chooses a battle', async () => {
      const room = await openRoom(MARCH);
      await room.arrange({ type: 'start' });
      await room.host.command('act', { type: 'end' });
      expect((await run(room)).told).toMatchObject(isPlay ? { room: { protocol: 'march' } } : ADVISED);
      await room.server.settle();
      expect(room.host.room?.turnedAway).toBe(true);
      await room.arrange({ type: 'settle', settings: BATTLE });
      expect(room.host.room?.turnedAway).toBe(false);
      expect((await run(room)).program).toMatchObject({ room: { you: { seat: 'A1' } }, refusals: [] });
    });

    test('loses its seat when the host switches to the campaign, and can rejoin after a switch back to battles', async () => {
      const room = await openRoom(BATTLE);
      const { program } = await run(room);
      await room.arrange({ type: 'settle', settings: MARCH });
      expect(program.room?.protocol).toBe(isPlay ? 'march' : 'paxos');
      const last = isPlay
        ? program.command('arrange', { type: 'leave' })
        : new Client(room.server, version).enter(room.code, program.token);
      expect(await last).toMatchObject(isPlay ? { ok: true } : ADVISED);
      await room.server.settle();
      expect(room.host.room?.turnedAway).toBe(true);
      expect(room.host.room?.seats.filter(({ member }) => member !== null)).toEqual([]);
      await room.arrange({ type: 'settle', settings: BATTLE });
      expect((await run(room)).program).toMatchObject({ room: { you: { seat: 'A1' }, watchers: [{}] }, refusals: [] });
    });
  },
);

test('the host isn’t told that a program was turned away if it looks up a campaign room and then enters it', async () => {
  const { server, host, code } = await openRoom(MARCH);
  const program = new Client(server, 7, { home: code });
  await program.ask('look', { code });
  await program.ask('join', { code, name: 'Marcher', token: program.token });
  await program.enter(code);
  await server.settle();
  expect(host.room?.turnedAway).toBe(false);
});

test.each([
  [7, undefined],
  [8, 2],
  [WIRE_VERSION, 2],
])(
  'a version-%i general gets campaign rules of edition %s, and answers a prepare for many forts fort by fort',
  async (wire, edition) => {
    const { server, host, code, arrange } = await openRoom(campaignSettings(march, 3, 4));
    const general = new Client(server, wire, { home: code });
    await general.ask('join', { code, name: 'Marcher', token: general.token });
    await general.enter(code);
    await arrange({ type: 'sit', seat: 'P1' });
    await general.command('arrange', { type: 'sit', seat: 'A1' });
    await arrange({ type: 'start' });
    await host.command('act', { type: 'long-prepare', forts: [1, 4], n: 19, to: ['A1'] });
    server.clock.advance(2000);
    await server.settle();
    const { room, log } = await general.enter(code);
    expect(room.game.header.march.edition).toBe(edition);
    const letters = log.events.flatMap(({ letter }) => (letter?.n === 19 ? letter : []));
    expect(letters).toMatchObject([{ kind: 'prepare' }, { kind: 'prepare' }]);
    for (const { id: re } of letters)
      await general.command('act', {
        type: 'answer',
        fort: Number.parseInt(re),
        re,
        entry: { promised: 19 },
        reply: null,
      });
    expect([...host.refusals, ...general.refusals]).toEqual([]);
  },
);

describe('an older program that joins a campaign night that is running under the newer rules', () => {
  async function arriveAt(night: number, wire: number) {
    const room = await openRoom(campaignSettings(march, 3, night));
    const { server, host, code, arrange } = room;
    const program = new Client(server, wire, { home: code });
    await program.ask('join', { code, name: 'Marcher', token: program.token });
    await program.enter(code);
    await arrange({ type: 'sit', seat: 'A1' });
    await arrange({ type: 'start' });
    expect(host.room?.game?.header).toMatchObject({ march: { edition: 2 } });
    return { ...room, program, sit: () => program.command('arrange', { type: 'sit', seat: 'P1' }) };
  }
  const TOLD = { code: 'old-version', params: { advice: expect.stringContaining('turncoat') as unknown } };

  test('with version 7, is refused a seat on the night with a traitor, and gets the older rules on the next night', async () => {
    const { server, host, code, token, program, sit, arrange } = await arriveAt(5, 7);
    expect(await sit()).toMatchObject(TOLD);
    const inHostsSeat = new Client(server, 7, { home: code });
    await inHostsSeat.enter(code, token);
    expect(await inHostsSeat.command('act', { type: 'accuse', seat: 'P2' })).toMatchObject(TOLD);
    expect(await inHostsSeat.command('act', { type: 'ambush', fort: 1 })).toMatchObject(TOLD);
    inHostsSeat.line.close();
    await host.enter(code, token);
    await host.command('act', { type: 'end' });
    await server.settle();
    expect(await sit()).toEqual({ ok: true });
    await arrange({ type: 'start' });
    expect(program.room?.game?.header.march).not.toHaveProperty('edition');
  });

  test('with version 8, can take a seat on the night with a traitor', async () => {
    expect(await (await arriveAt(5, 8)).sit()).toEqual({ ok: true });
  });

  test.each([
    [7, true],
    [8, false],
  ])(
    'with version %i, on a night without a traitor, has its unproven attack order obeyed: %s',
    async (wire, isObeyed) => {
      const { server, host, code, token, program, sit } = await arriveAt(2, wire);
      await sit();
      await program.command('act', { type: 'attack', fort: 1, value: '06:00', n: 1, evidence: [] });
      const { log } = await program.enter(code);
      expect(log.events.some(({ type }) => type === 'ordered')).toBe(isObeyed);
      await host.command('act', { type: 'end' });
      await server.settle();
      expect(await host.enter(code, token)).toMatchObject({ verdict: { verdict: { taken: 0 } } });
    },
  );
});
