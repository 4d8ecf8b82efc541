import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

// These lie below the ports that a system hands out by itself. One of those could go to another socket before its server has
// started, or while that server is restarting.
const LOWEST = 11_000;
const HIGHEST = 32_000;
let next = randomInt(LOWEST, HIGHEST);

/** Returns a port that is free right now, and another one each time. */
export async function freePort(): Promise<number> {
  const port = next;
  next += 1;
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return freePort();
    throw error;
  }
  server.close();
  await once(server, 'close');
  return port;
}
