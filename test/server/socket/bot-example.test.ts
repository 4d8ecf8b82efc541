import { execFile, spawn } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { oneGeneral } from '#shared/protocols/paxos/lessons/ladder/one-general.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { outline as paxos } from '#shared/protocols/paxos/outline.ts';
import { battleSettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { freePort } from '../../../tools/free-port.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { settingsWith } from '../../support/live-table.ts';

const ROOT = path.join(import.meta.dirname, '../../..');

let server: LiveServer;
beforeEach(async () => {
  server = await startServer();
});
afterEach(async () => {
  await server.close();
});

test.each([
  ['a free game', { pace: [40, 60] }],
  ['a lesson that asks it a question', { scene: oneGeneral.scene }],
] as const)('the example bot plays %s to consensus, with no rule broken', async (_, settings) => {
  const host = await new LivePlayer(server.origin, 'host').open(settingsWith({}, settings));
  const bot = spawn(process.execPath, ['tools/run.mjs', 'examples/bot.ts', server.origin, host.code, 'A2'], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const said: string[] = [];
    bot.stdout.on('data', (text: Buffer) => said.push(text.toString()));
    await host.until(() => host.room?.seats.some(({ seat, here }) => seat === 'A2' && here) ?? false, 'the bot to sit');
    for (const seat of seatsOf(3)) if (seat !== 'A2') await host.arrange({ type: 'bot', seat, on: true });
    expect(await host.arrange({ type: 'start' })).toEqual({ ok: true });
    await host.until(() => host.room?.phase === 'playing', 'the game to begin');
    await host.enter(true);
    const ordered = () => host.log.some((event) => event.type === 'ordered' && event.by === 'A2');
    await host.until(ordered, 'the bot to order the attack that it was told of');
    // A scene ends the game by itself.
    if (!('scene' in settings)) await host.do({ type: 'end' });
    await host.until(() => host.verdict !== null, 'the verdict');
    expect(host.verdict?.verdict).toMatchObject({ quadrant: 'sound', violations: [] });
    expect(host.log.some((event) => event.type === 'answered' && 'by' in event && event.by === 'A2')).toBe(true);
  } finally {
    bot.kill();
    host.close();
  }
});

test('the example bot plays in a new room’s battles, and keeps its seat when the roles are swapped', async () => {
  const battle = battleSettings(paxos);
  const settings = { ...battle, pace: [10, 20], valley: { ...battle.valley, walk: [10, 20] } };
  const host = await new LivePlayer(server.origin, 'host').open(settings);
  const args = ['tools/run.mjs', 'examples/bot.ts', server.origin, host.code, 'A2'];
  const bot = spawn(process.execPath, args, { cwd: ROOT, stdio: 'ignore' });
  const isSeated = () => host.room?.seats.some(({ seat, here }) => seat === 'A2' && here) ?? false;
  try {
    await host.until(isSeated, 'the bot to sit');
    await host.arrange({ type: 'speed', speed: 8 });
    expect(await host.arrange({ type: 'start', swap: true })).toEqual({ ok: true });
    await host.until(() => host.verdict !== null, 'the battle to end by itself');
    expect([isSeated(), host.verdict?.verdict.quadrant]).toEqual([true, 'sound']);
  } finally {
    bot.kill();
    host.close();
  }
});

const runBot = ({ code, origin = server.origin }) =>
  promisify(execFile)(process.execPath, ['tools/run.mjs', 'examples/bot.ts', origin, code, 'A2'], { cwd: ROOT });
const ADVICE = { code: 1, stderr: expect.stringContaining('"One battle"') };

test('the example bot asks for a battle in place of a march without joining, and the host is told', async () => {
  const host = await new LivePlayer(server.origin, 'host').open(campaignSettings(march));
  await expect(runBot(host)).rejects.toMatchObject(ADVICE);
  await host.until(() => host.room.turnedAway === true, 'the notice');
  expect(JSON.stringify(host.received)).not.toContain('bot A2');
  host.close();
});

test('the example bot gives up its seat and its name when the host chooses another protocol, and the host is told', async () => {
  const host = await new LivePlayer(server.origin, 'host').open(battleSettings(paxos));
  const run = runBot(host);
  const stopped = run.catch((error: unknown) => error);
  try {
    await host.until(() => host.room.seats.some(({ name }) => name === 'bot A2'), 'the bot to sit');
    await host.arrange({ type: 'settle', settings: defaultSettings(twoPhaseCommit) });
    await host.until(() => host.room.turnedAway === true, 'the notice');
    expect(await stopped).toMatchObject(ADVICE);
    await host.until(() => !JSON.stringify(host.room).includes('bot A2'), 'the bot to leave');
  } finally {
    run.child.kill();
    host.close();
  }
});

test('the example bot says in one line that there is no such room, or no server', async () => {
  await expect(runBot({ code: 'ABCDEF' })).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^Could not take seat A2 in room "ABCDEF" .*unknown-room.*\n$/),
  });
  await expect(runBot({ code: 'ABCDEF', origin: `http://127.0.0.1:${await freePort()}` })).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^Could not connect to .*Check the address.*\n$/),
  });
});
