/** The real nginx in front of servers, set up as the documents say. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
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
  recipeIn(readFileSync(path.join(import.meta.dirname, '../../docs', name), 'utf8'));

/** In front of one server. `change`: what another recipe would have instead. */
export function startNginx(
  to: string,
  folder: string,
  change: (recipe: string) => string = (said) => said,
): Promise<Balancer> {
  const location = change(recipe('behind-a-proxy.md')).replace('http://127.0.0.1:3000', to);
  return start(folder, (port) => `server { listen 127.0.0.1:${port}; ${location} }`);
}

/** It takes no slow server for a dead one. */
const patient = (said: string): string => said.replaceAll(/(proxy_\w+_timeout) \w+/g, `$1 ${PATIENCE_MS}ms`);

/** In front of three. */
export function startBalancer(servers: readonly string[], folder: string, change = patient): Promise<Balancer> {
  return start(folder, (port) =>
    servers.reduce(
      (said, origin, i) => said.replace(`10.0.0.${i + 1}:3000`, origin.replace('http://', '')),
      change(recipe('many-servers.md')).replace('listen 80', `listen 127.0.0.1:${port}`),
    ),
  );
}
