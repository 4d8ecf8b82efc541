/** Wiring only: reads the environment, listens, stops when told to. */
import path from 'node:path';
import type { Logger } from 'pino';
import { newLog } from './system/log.ts';
import { lanAddresses, listensEverywhere } from './system/network-addresses.ts';
import { packageRoot } from './system/package-root.ts';
import { createApplication } from './application.ts';
import { wallTime } from './system/system-clock.ts';
import { judgeDesignsInThread, judgeInThread } from './judge/judge-in-thread.ts';
import { sharedGuessCounter } from './limits/shared-guess-counter.ts';
import { configFrom, type Config } from './config.ts';
import { memoryStore } from '../shared/host/base/memory-store.ts';
import { nameOf, openDatabase } from './store/open-postgres.ts';
import { openFolder } from './store/open-data-folder.ts';
import type { Store } from '../shared/host/base/store.ts';
import { ALL_PROTOCOLS } from '../shared/protocols/registry.ts';
import { signInReport } from './sign-in/settings.ts';
import { COMPAT } from './compat/api.ts';

const ROOT = packageRoot();

function fail(sentence: string): never {
  console.error(sentence);
  process.exit(1);
}

function readConfig(): Config {
  try {
    return configFrom(process.env, ROOT);
  } catch (error) {
    return fail((error as Error).message);
  }
}

async function openStore({ data, database, limits }: Config, log: Logger): Promise<Store> {
  if (database === null && data === ':memory:') return memoryStore(wallTime);
  const opened = await (database === null ? openFolder(data, log) : openDatabase(database, log, limits));
  return typeof opened === 'string' ? fail(opened) : opened;
}

function whereGamesAre({ data, database }: Config): string {
  if (database !== null) return `Games are stored in ${nameOf(database)}`;
  return data === ':memory:'
    ? 'Games are held in memory only and will be lost when the server stops.'
    : `Games are stored in ${path.resolve(data)}`;
}

const config = readConfig();
const { port, host, base } = config;
const log = newLog(config.logLevel);
const { http, close } = createApplication({
  protocols: ALL_PROTOCOLS,
  compat: COMPAT,
  page: path.join(ROOT, 'dist', 'client'),
  config,
  store: await openStore(config, log),
  judge: judgeInThread(),
  judgeDesign: judgeDesignsInThread(),
  shared: config.database !== null,
  sharedCounter: config.database === null ? null : sharedGuessCounter(config.database, config.limits),
  log,
});

http.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EADDRINUSE') {
    fail(
      `Port ${port} is already in use, possibly by another Three Armies server. Stop that process, or choose another port: --port ${port + 1}, or PORT=${port + 1} npm start`,
    );
  }
  if (error.code === 'EACCES') {
    fail(`Permission denied for port ${port}. Choose a port above 1023: --port 3000, or PORT=3000 npm start`);
  }
  fail(`Cannot listen on ${host ?? 'all interfaces'}, port ${port}: ${error.message}\nCheck HOST and PORT.`);
});

http.listen(port, host, () => {
  const address = http.address();
  const real = typeof address === 'object' && address !== null ? address.port : port;
  const everywhere = listensEverywhere(host);
  console.log(`Three Armies is ready: http://${everywhere ? 'localhost' : host}:${real}${base}`);
  if (everywhere) {
    for (const lan of lanAddresses(host)) console.log(`Students on this network can use: http://${lan}:${real}${base}`);
  }
  console.log(whereGamesAre(config));
  for (const line of signInReport(process.env, config.signIn)) console.log(line);
});

function stop(): void {
  setTimeout(() => process.exit(1), config.limits.stopMs).unref();
  void close().then(() => process.exit(0));
}
process.once('SIGTERM', stop);
process.once('SIGINT', stop);
