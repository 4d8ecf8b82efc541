/** Wiring only: reads the environment, listens, stops when told to. */
import path from 'node:path';
import type { Logger } from 'pino';
import { newLog } from './system/log.ts';
import { startMessage } from './start-message.ts';
import { awakeClock } from './system/awake-clock.ts';
import { coarseClock } from './system/coarse-clock.ts';
import { packageRoot } from './system/package-root.ts';
import { createApplication } from './application.ts';
import { systemClock, wallTime } from './system/system-clock.ts';
import { judgeDesignsInThread, judgeInThread } from './judge/judge-in-thread.ts';
import { sharedGuessCounter } from './limits/shared-guess-counter.ts';
import { configFrom, type Config } from './config.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { openPostgres } from './store/open-postgres.ts';
import { openDataFolder } from './store/open-data-folder.ts';
import { storedPassword } from './store/server-password.ts';
import type { ServerStore } from '#shared/host/base/store.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { signInReport } from './sign-in/settings.ts';
import { makesOwnPassword } from './socket/class-password.ts';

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

async function openStore({ data, database, limits }: Config, log: Logger): Promise<ServerStore> {
  if (database === null && data === ':memory:') return memoryStore(wallTime);
  const opened = await (database === null ? openDataFolder(data, log) : openPostgres(database, log, limits));
  return typeof opened === 'string' ? fail(opened) : opened;
}

const config = readConfig();
const { port, host } = config;
const log = newLog(config.logLevel);
const store = await openStore(config, log);
// The password is made now, because the `password` command can only read a folder that a server holds.
if (makesOwnPassword(config)) {
  await storedPassword(store).catch((error: unknown) => {
    log.error({ error }, 'failed to read or store the server password');
  });
}
const { http, close } = createApplication({
  protocols: ALL_PROTOCOLS,
  page: path.join(ROOT, 'dist', 'client'),
  config,
  clock: awakeClock(coarseClock(systemClock), wallTime),
  store,
  judge: judgeInThread(),
  judgeDesign: judgeDesignsInThread(),
  shared: config.database !== null,
  sharedCounter: config.database === null ? null : sharedGuessCounter(config.database, config.limits),
  log,
});

http.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EADDRINUSE') {
    fail(
      `Port ${port} is already in use, possibly by another Three Armies server. Stop that process, or choose another port with --port, as in: npm start -- --port ${port + 1}`,
    );
  }
  if (error.code === 'EACCES') {
    fail(`Permission denied for port ${port}. Choose a port above 1023 with --port, as in: npm start -- --port 3000`);
  }
  fail(`Cannot listen on ${host ?? 'all interfaces'}, port ${port}: ${error.message}\nCheck HOST and PORT.`);
});

http.listen(port, host, () => {
  const address = http.address();
  const real = typeof address === 'object' && address !== null ? address.port : port;
  const lines = startMessage(config, { port: real, isTerminal: process.stdout.isTTY });
  console.log([...lines, ...signInReport(process.env, config.signIn)].join('\n'));
});

let isStopping = false;

/** One Ctrl+C arrives twice: from the terminal, and again from npm. Without a listener, the second would kill the process. */
function stop(): void {
  if (isStopping) return;
  isStopping = true;
  setTimeout(() => process.exit(1), config.limits.stopMs).unref();
  void close().then(() => {
    console.log('Three Armies has stopped.');
    process.exit(0);
  });
}
process.on('SIGTERM', stop);
process.on('SIGINT', stop);
