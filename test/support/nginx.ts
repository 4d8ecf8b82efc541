/** The real nginx in front of servers, set up as the documents say. */
import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { nginxIn, recipeIn } from '../../tools/local-nginx.ts';
import { eventually } from './eventually.ts';
import { PATIENCE_MS } from './patience.ts';
import { freePort } from '../../tools/free-port.ts';

export interface Balancer {
  readonly origin: string;
  readonly end: () => Promise<void>;
}

async function start(folder: string, httpAt: (port: number) => string): Promise<Balancer> {
  const port = await freePort();
  const end = nginxIn(folder, httpAt(port));
  const origin = `http://127.0.0.1:${port}`;
  const answers = () =>
    fetch(origin).then(
      () => true,
      () => false,
    );
  await eventually(answers, 'nginx');
  return { origin, end };
}

const recipe = (name: string): string =>
  recipeIn(readFileSync(path.join(import.meta.dirname, '../../docs/hosting', name), 'utf8'));

/** In front of one server. `change`: what another recipe would have instead. */
export function startNginx(
  to: string,
  folder: string,
  change: (recipe: string) => string = (said) => said,
): Promise<Balancer> {
  const location = change(recipe('deployment.md')).replace('http://127.0.0.1:3000', to);
  return start(folder, (port) => `server { listen 127.0.0.1:${port}; ${location} }`);
}

/** In front of three. `timeout` is given each timeout of the recipe. By default no slow server is taken for a dead one. */
export function startBalancer(
  servers: readonly string[],
  folder: string,
  timeout: (ms: number) => number = () => PATIENCE_MS,
): Promise<Balancer> {
  const timed = recipe('many-servers.md').replaceAll(
    /(?<=proxy_\w+_timeout )(\d+)(m?s)/g,
    (_, count: string, unit: string) => `${timeout(Number(count) * (unit === 's' ? 1000 : 1))}ms`,
  );
  return start(folder, (port) =>
    servers.reduce(
      (said, origin, i) => said.replace(`10.0.0.${i + 1}:3000`, origin.replace('http://', '')),
      timed.replace('listen 80', `listen 127.0.0.1:${port}`),
    ),
  );
}

const SPELLINGS = [
  '/metrics',
  '/metrics/',
  '/Metrics',
  '/METRICS/',
  '/metrics?x',
  '/metrics#x',
  '/metrics\\#',
  '//metrics',
  '/%6detrics',
  '/x/../metrics',
];

/** The paths under which a proxy gives the metrics away. They are sent as written, which `fetch` would not do. */
export async function spellingsWithMetrics(origin: string, bases: readonly string[]): Promise<readonly string[]> {
  const found: string[] = [];
  for (const spelling of bases.flatMap((base) => SPELLINGS.map((one) => base + one))) {
    const body = await new Promise<string>((resolve, reject) => {
      get(origin, { path: spelling }, (response) => resolve(text(response))).on('error', reject);
    });
    if (body.includes('three_armies_rooms')) found.push(spelling);
  }
  return found;
}
