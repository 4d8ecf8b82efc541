/**
 * npm run fleet: runs three servers on one PostgreSQL, behind nginx, all on this machine. PORT is their shared port. A
 * stopped server restarts, so you can see what happens to the games. No data is kept.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { BUILT_SERVER, buildIfStale } from './build.ts';
import { ROOT, run } from './command.ts';
import { freePort } from './free-port.ts';
import { nginxIn, recipeIn } from './local-nginx.ts';
import { isInstalled } from './programs.ts';
import { clusterIn } from './local-postgres.ts';

const SERVERS = 3;

if (!isInstalled('PostgreSQL') || !isInstalled('nginx')) {
  console.error('PostgreSQL and nginx are required. To install them on Debian: apt-get install postgresql nginx-light');
  process.exit(1);
}
await buildIfStale();

const port = Number(process.env['PORT'] || 3000);
const folder = mkdtempSync(path.join(tmpdir(), 'three-armies-fleet-'));
const database = await freePort();
const DATABASE_URL = `postgresql://postgres@127.0.0.1:${database}/postgres`;
const cluster = clusterIn(path.join(folder, 'postgres'), database);
cluster.start();
process.on('exit', () => {
  cluster.stop();
  rmSync(folder, { recursive: true, force: true });
});

let recipe = recipeIn(readFileSync(path.join(ROOT, 'docs/hosting/many-servers.md'), 'utf8')).replace(
  'listen 80',
  `listen ${port}`,
);
for (let i = 1; i <= SERVERS; i += 1) {
  const own = await freePort();
  recipe = recipe.replace(`10.0.0.${i}:3000`, `127.0.0.1:${own}`);
  void serve(own);
}
const endNginx = nginxIn(path.join(folder, 'nginx'), recipe);
process.on('exit', () => void endNginx());
const address = `http://localhost:${port}`;
const isReady = (): Promise<boolean> =>
  fetch(`${address}/readyz`).then(
    ({ ok }) => ok,
    () => false,
  );
while (!(await isReady())) await setTimeout(500);
console.log(`\nThe load balancer is ready: ${address}\nStarting a class there needs this password:`);
await run(process.execPath, [path.join(path.dirname(BUILT_SERVER), 'three-armies.js'), 'password'], { DATABASE_URL });

async function serve(own: number): Promise<void> {
  for (;;) {
    const code = await run(process.execPath, [BUILT_SERVER], { DATABASE_URL, HOST: '127.0.0.1', PORT: String(own) });
    console.log(`The server on port ${own} exited with code ${code}. Restarting it.`);
  }
}
