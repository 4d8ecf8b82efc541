/** Opens copies of the stored databases, so that the fixtures stay as their releases wrote them. */
import { cpSync } from 'node:fs';
import { onTestFinished, vi } from 'vitest';
import { databaseFileIn, openDataFolder } from '#server/store/open-data-folder.ts';
import type { Store } from '#shared/host/base/store.ts';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { startServer } from '../support/live-server.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { Driver } from './driver.ts';

/** A data folder with a copy of this SQLite file, until the test ends. */
export function folderWith(database: string): string {
  const folder = temporaryFolder();
  cpSync(database, databaseFileIn(folder));
  return folder;
}

/** Opens a data folder as the server does when it starts, with any migrations. */
export async function openFolder(folder: string): Promise<Store> {
  const store = await openDataFolder(folder, console);
  if (typeof store === 'string') throw new Error(store);
  return store;
}

export const openCopy = (database: string): Promise<Store> => openFolder(folderWith(database));

/** Starts today's server on the store, on this date, and stops it once `play` has ended. */
export async function visit<Result>(store: Store, start: number, play: (driver: Driver) => Promise<Result>) {
  const driver = new Driver(start, WIRE_VERSION);
  const server = await startServer({
    store: driver.tracked(store),
    clock: driver.clock,
    wallTime: driver.wallTime,
    judge: (text) => Promise.resolve(judgeGame(PROTOCOLS, text)),
  });
  driver.origin = server.origin;
  try {
    return await play(driver);
  } finally {
    driver.close();
    await server.close();
  }
}

/** The CSV writer takes its separator from the browser's language. */
export function useEnglishBrowser(): void {
  vi.stubGlobal('navigator', { language: 'en' });
  onTestFinished(() => void vi.unstubAllGlobals());
}
