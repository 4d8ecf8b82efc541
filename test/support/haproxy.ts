/** The real HAProxy in front of three servers, set up as the documents say. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { freePort } from '../../tools/free-port.ts';
import { programEnv } from '../../tools/programs.ts';
import { eventually } from './eventually.ts';
import type { Balancer } from './nginx.ts';
import { PATIENCE_MS } from './patience.ts';

const PAGE = path.join(import.meta.dirname, '../../docs/hosting/many-servers.md');

export async function startHaproxy(servers: readonly string[], folder: string): Promise<Balancer> {
  const port = await freePort();
  const [, recipe = ''] = /```haproxy\n(.*?)```/s.exec(readFileSync(PAGE, 'utf8')) ?? [];
  // It takes no slow server for a dead one.
  const patient = recipe
    .replace('timeout connect', 'timeout check 1s\n    $&')
    .replaceAll(/^( +timeout \w+) \w+/gm, `$1 ${PATIENCE_MS}ms`);
  const file = path.join(folder, 'haproxy.cfg');
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    file,
    servers.reduce(
      (said, origin, i) => said.replace(`10.0.0.${i + 1}:3000`, origin.replace('http://', '')),
      patient.replace('bind :80', `bind 127.0.0.1:${port}`),
    ),
  );
  const child = spawn('haproxy', ['-db', '-f', file], { env: programEnv(), stdio: ['ignore', 'ignore', 'inherit'] });
  const ended = once(child, 'exit');
  const origin = `http://127.0.0.1:${port}`;
  await eventually(
    () =>
      fetch(`${origin}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      ),
    'HAProxy',
  );
  return {
    origin,
    end: async () => {
      child.kill('SIGKILL');
      await ended;
    },
  };
}
