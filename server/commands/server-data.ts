/** The settings and the store of a server, for the commands that its operator runs beside it. */
import { existsSync } from 'node:fs';
import type { Store } from '#shared/host/base/store.ts';
import { configFrom, type Config } from '../config.ts';
import { withSharedPasts } from '../demo/shared-pasts.ts';
import { databaseFileIn, openDataFolder } from '../store/open-data-folder.ts';
import { describeDatabase, openPostgres } from '../store/open-postgres.ts';
import { newLog } from '../system/log.ts';
import { packageRoot } from '../system/package-root.ts';
import { wallTime } from '../system/system-clock.ts';
import { CommandError, dataFolder, UsageError, type Invocation } from './command.ts';

export function readConfig(): Config {
  try {
    return configFrom(process.env, packageRoot());
  } catch (error) {
    throw new CommandError((error as Error).message);
  }
}

/**
 * Unlike a server, this creates no database, so that a wrong folder or URL is reported as such. `ifInUse` is the advice
 * for when a server has the folder.
 */
export async function openExisting(
  data: string | undefined,
  { database, limits }: Config,
  invocation: Invocation,
  ifInUse: string,
): Promise<{ readonly store: Store; readonly location: string }> {
  const log = newLog('warn', process.stderr);
  const opened = (store: Store | string, location: string) => {
    if (typeof store === 'string') throw new CommandError(store);
    return { store: withSharedPasts(store, wallTime), location };
  };
  if (database !== null && data === undefined)
    return opened(await openPostgres(database, log, { ...limits, mustExist: true }), describeDatabase(database));
  const folder = dataFolder(data, invocation);
  if (!existsSync(databaseFileIn(folder))) {
    throw new CommandError(
      `There is no database in ${folder}. Name the server's folder with --data, or set its DATABASE_URL.`,
    );
  }
  return opened(await openDataFolder(folder, log, ifInUse), folder);
}

/** The address of the home page, without a final slash. */
export function siteAt(url: string | undefined, { port, base, publicUrl }: Config): string {
  if (url === undefined) return publicUrl ?? `http://localhost:${port}${base}`;
  if (!/^https?:\/\//i.test(url) || !URL.canParse(url))
    throw new UsageError(`--url needs an address such as https://example.edu/paxos, not "${url}".`);
  const { origin, pathname } = new URL(url);
  return origin + (pathname.replace(/\/+$/, '') || base);
}
