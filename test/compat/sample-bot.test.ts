/** People have copied the sample bot from the manual, so an unchanged copy of the latest release's must keep playing. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { battleSettings } from '#shared/engine/room/battle.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { outline as paxos } from '#shared/protocols/paxos/outline.ts';
import { outline as commit } from '#shared/protocols/two-phase-commit/outline.ts';
import { LivePlayer } from '../support/live-player.ts';
import { startServer } from '../support/live-server.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { readReleases } from './transcript.ts';

const NODE_MODULES = path.join(import.meta.dirname, '../../node_modules');
const SEAT = 'A2';
const [release] = readReleases().slice(-1);

/** Opens a room, and runs the bot from a folder of its own, as somebody who has copied it would. */
async function roomWithBot(settings: RoomSettings) {
  const server = await startServer();
  const host = await new LivePlayer(server.origin, 'host').open(settings);
  const folder = temporaryFolder();
  cpSync(path.join(release.folder, 'bot.ts.txt'), path.join(folder, 'bot.mts'));
  symlinkSync(NODE_MODULES, path.join(folder, 'node_modules'), 'junction');
  const bot = spawn(process.execPath, ['bot.mts', server.origin, host.code, SEAT], {
    cwd: folder,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const exited = once(bot, 'exit');
  onTestFinished(async () => {
    bot.kill();
    await exited;
    host.close();
    await server.close();
  });
  return { host, exited, errors: text(bot.stderr) };
}

describe(`an unchanged copy of the sample bot of release ${release.number}`, () => {
  test('takes a seat, plays a battle to its end, and keeps that seat when the roles are swapped for the next', async () => {
    const battle = battleSettings(paxos);
    const { host } = await roomWithBot({ ...battle, pace: [10, 20], valley: { ...battle.valley, walk: [10, 20] } });
    const chair = () => host.room?.seats.find(({ seat }) => seat === SEAT);
    await host.until(() => chair()?.here === true, 'the bot to sit');
    await host.arrange({ type: 'speed', speed: 8 });

    for (const start of [{ type: 'start' }, { type: 'start', swap: true }] as const) {
      host.verdict = null;
      expect(await host.arrange(start)).toEqual({ ok: true });
      await host.until(() => host.verdict !== null && host.room?.phase === 'over', 'the battle to end by itself');
      await host.enter(true);
      expect(host.verdict?.verdict.quadrant).toBe('sound');
      expect(host.log).toContainEqual(expect.objectContaining({ type: 'answered', by: SEAT }));
      expect(chair()).toMatchObject({ name: `bot ${SEAT}`, bot: false, program: true });
    }
  });

  test.each([
    ['the march', campaignSettings(march)],
    ['two-phase commit', battleSettings(commit)],
  ])('exits with its advice in a room that plays %s', async (_, settings) => {
    const { exited, errors } = await roomWithBot(settings);
    expect(await errors).toContain('Ask the host to choose "One battle"');
    expect(await exited).toEqual([1, null]);
  });
});
