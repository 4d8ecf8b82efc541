/** The disk fills up in the middle of a game, and then the machine is switched off: what was acknowledged is there. */
import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { pragma } from '#server/store/sqlite.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { Store } from '#shared/host/base/store.ts';
import { endAndRead, sentBy } from '../../support/live-record.ts';
import { startServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';
import { openWithConnection } from '../../support/sqlite-connection.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ACTS = 300;

async function eventsIn(store: Store, session: string): Promise<readonly GameEvent[]> {
  const [, ...lines] = (await store.read(`session/${session}`)).flatMap((stretch) => stretch.lines);
  return lines.map((line) => JSON.parse(line) as GameEvent);
}

test('a full disk loses no acknowledged move and stores none in part, and the game continues once there is space', async () => {
  const folder = temporaryFolder();
  const { store, db } = openWithConnection(path.join(folder, 'games.db'));
  const server = await startServer({ store });
  const { host, at, close } = await seatTable(server);
  const officer = at('P1');
  db.exec(`PRAGMA max_page_count = ${Number(pragma(db, 'page_count')) + 8}`);

  const acknowledged = new Set<number>();
  const acts = Array.from({ length: ACTS }, async (_, i) => {
    // One after another, as far as the disk lets them.
    while (acknowledged.size < i && officer.room?.stalled !== true) await new Promise(setImmediate);
    const answer = await officer.act({ type: 'prepare', to: ['A2'], n: i + 1 });
    if (answer.ok) acknowledged.add(i + 1);
  });
  await officer.until(() => officer.room?.stalled === true, 'the full disk');
  const before = [...acknowledged];
  expect(before.length).toBeGreaterThan(0);
  expect(before.length).toBeLessThan(ACTS);

  const copy = path.join(folder, 'switched-off');
  const files = readdirSync(folder).filter((file) => file.startsWith('games.db'));
  mkdirSync(copy);
  for (const file of files) copyFileSync(path.join(folder, file), path.join(copy, file));
  const found = sqliteStore(path.join(copy, 'games.db'));
  const events = await eventsIn(found, officer.session ?? '');
  await found.close();
  for (const n of before) expect(sentBy(events, 'P1', n), `prepare ${n}`).toBe(1);
  expect(events.map(({ seq }) => seq)).toEqual(events.map((_, i) => i + 1));

  db.exec('PRAGMA max_page_count = 100000');
  await Promise.all(acts);
  await host.until(() => host.room?.stalled === false, 'the disk with more room');
  await officer.do({ type: 'prepare', to: ['A2'], n: Math.max(...acknowledged) + 1 });
  const record = await endAndRead(host);
  for (const n of acknowledged) expect(sentBy(record.events, 'P1', n), `prepare ${n}`).toBe(1);
  close();
  await server.close();
});
