/** The host runs where there is nothing of Node, and its record is the one that the server writes. */
import path from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { build, type Rolldown } from 'vite';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { honestBot } from '#shared/protocols/paxos/play/bots/honest-bot.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { hostTable, type HostModule } from '../../support/host-table.ts';
import { endAndRead } from '../../support/live-record.ts';
import { allHeard } from '../../support/live-return.ts';
import { startServer } from '../../support/live-server.ts';
import { seatTable, settingsWith } from '../../support/live-table.ts';

const SEED = 'one seed for both places';
const SETTINGS = settingsWith({ walk: [1000, 4000], capture: 0.2 });
const STEP_MS = 1000;
const STEPS = 40;

/** Bundled for a browser, and run where the language is all that there is, beside clocks and encodings. */
async function hostWithoutNode(): Promise<{ readonly module: HostModule; readonly files: readonly string[] }> {
  const built = (await build({
    configFile: false,
    logLevel: 'error',
    build: {
      write: false,
      minify: false,
      lib: { entry: path.join(import.meta.dirname, 'entry.ts'), formats: ['iife'], name: 'host' },
    },
  })) as readonly Rolldown.RolldownOutput[];
  const [chunk] = built[0]?.output ?? [];
  if (chunk === undefined) throw new Error('nothing was built');
  const module = runInNewContext(`${chunk.code}; host`, { TextEncoder, TextDecoder }) as HostModule;
  return { module, files: Object.keys(chunk.modules) };
}

test('a six-player game hosted without server, socket or Node gives the same record as on the server', async () => {
  const { module, files } = await hostWithoutNode();
  expect(files.filter((file) => /node:|__vite-browser-external|\/server\//.test(file))).toEqual([]);

  const table = await hostTable(module, fakeClock(), SEED, SETTINGS);
  const acts: { readonly step: number; readonly seat: Seat; readonly command: PlayerCommand }[] = [];
  for (let step = 0; step < STEPS; step += 1) {
    for (const seat of seatsOf(SETTINGS.armies)) {
      const temper = { wish: '06:00', patience: 20_000, used: 0 };
      const command = honestBot(table.view(seat), temper, step * STEP_MS);
      if (command === null) continue;
      acts.push({ step, seat, command });
      await table.act(seat, command);
    }
    await table.pass(STEP_MS);
  }
  const record = await table.end();
  const judged = judge(PROTOCOLS, readRecord(record));
  expect(judged.ok && judged.verdict.outcome).toBe('consensus');

  const clock = fakeClock();
  const server = await startServer({ clock, ids: { seed: () => SEED, session: () => 'the-session' } });
  const live = await seatTable(server, SETTINGS);
  for (let step = 0; step < STEPS; step += 1) {
    for (const act of acts) if (act.step === step) await live.at(act.seat).do(act.command);
    clock.advance(STEP_MS);
    await allHeard(live.host);
  }
  const { text } = await endAndRead(live.host);
  live.close();
  await server.close();
  expect(text.split('\n')).toEqual(record.split('\n'));
});
