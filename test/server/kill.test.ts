import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { BusyTable } from '../support/busy-table.ts';
import { expectEachOnce } from '../support/each-once.ts';
import { endAndRead } from '../support/live-record.ts';
import { secondTab } from '../support/live-return.ts';
import { RawSocket } from '../support/raw-socket.ts';
import { isLong } from '../support/seeds.ts';

let data: string;
let table: BusyTable;

beforeEach(async () => {
  data = mkdtempSync(path.join(tmpdir(), 'three-armies-data-'));
  table = await BusyTable.open(data);
});
afterEach(async () => {
  for (const { line } of table.all) line.close();
  await table.server.end('SIGKILL');
  rmSync(data, { recursive: true });
});

async function expectWhole(): Promise<void> {
  const { text, events } = await endAndRead(table.host.line);
  expectEachOnce(table.players, events);
  expect(events.map(({ seq }) => seq)).toEqual(events.map((_, i) => i + 1));
  // Every messenger that set out, before whatever happened, is there.
  expect(events.filter(({ type }) => type === 'departed').length).toBeGreaterThan(0);
  expect(table.underWay).toBe(0);
  const judged = judge(PROTOCOLS, readRecord(text));
  await table.host.line.until(() => table.host.line.verdict !== null, 'the verdict');
  const { verdict, extent } = table.host.line.verdict ?? {};
  expect(judged).toEqual({ ok: true, verdict, extent });
  expect(table.host.log).toEqual(events);
  for (const [seat, { line }] of table.players) {
    expect(line.gaps, seat).toBe(0);
    const reloaded = await secondTab(table.server.origin, line, `reloaded ${seat}`);
    expect(reloaded.log, seat).toEqual(line.log);
    reloaded.close();
  }
}

test('a server that is killed during play loses and repeats no acknowledged move', async ({ annotate }) => {
  // The first time before anybody has acted: who sits where is kept as well.
  const seats = () => table.host.line.room?.seats.map(({ seat, member, bot }) => ({ seat, member, bot }));
  const before = seats();
  const times = [await table.interrupt('SIGKILL', 0)];
  expect(seats()).toEqual(before);

  const playing = table.playAll();
  for (const after of isLong ? [30, 110, 200] : [110]) {
    const logs = table.all.map(({ log }) => [...log]);
    const interrupted = table.interrupt('SIGKILL', after);
    times.push(await interrupted);
    table.all.forEach(({ log }, i) => {
      expect(log.slice(0, logs[i]?.length)).toEqual(logs[i]);
    });
  }
  await playing;
  await expectWhole();
  await annotate(`serving again, everyone back in the room: ${times.map(({ ms }) => `${ms} ms`).join(', ')}`);
});

test('a server that gets SIGTERM during play exits cleanly and loses no acknowledged move', async () => {
  // Somebody whose phone is asleep: nothing that it is sent is read, no farewell is answered.
  const { code, token } = table.host.line;
  const sleeper = await RawSocket.connect(table.server.origin);
  await sleeper.request('enter', JSON.stringify({ code, token, session: null, have: 0 }));
  sleeper.ws.pause();
  const playing = table.playAll();
  const { code: exit } = await table.interrupt('SIGTERM', 60);
  expect(exit).toBe(0);
  sleeper.close();
  await playing;
  await expectWhole();
});
