/** The server for a term: the Caddyfile of compose.https.yaml in front of the built server. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { io } from 'socket.io-client';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { newToken } from '#server/system/random-ids.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { ROOT } from '../../tools/command.ts';
import { freePort } from '../../tools/free-port.ts';
import { isInstalled } from '../../tools/programs.ts';
import { eventually } from '../support/eventually.ts';
import { readyAt, SERVER } from '../support/server-process.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test.runIf(isInstalled('Caddy'))(
  'Caddy serves pages and WebSockets over HTTPS, and passes on no forged address',
  async () => {
    const port = await freePort();
    const folder = temporaryFolder();
    const DOMAIN = `localhost:${port}`;
    const { environment } = parse(readFileSync(path.join(ROOT, 'compose.https.yaml'), 'utf8')).services['three-armies'];
    const settings = { PUBLIC_URL: `https://${DOMAIN}`, TRUST_PROXY: environment.TRUST_PROXY, LOG_LEVEL: 'debug' };
    const env = {
      ...process.env,
      ...settings,
      HOST: '127.0.0.1',
      PORT: '0',
      DATA: ':memory:',
      CLASS_PASSWORD: 'school',
    };
    const server = spawn(process.execPath, SERVER, { cwd: ROOT, env });
    onTestFinished(() => void server.kill());
    let logged = '';
    server.stdout.on('data', (chunk) => (logged += chunk));
    const UPSTREAM = new URL(await readyAt(server)).host;

    // Caddy signs a certificate for localhost itself. These options keep it on loopback, and out of the machine's trust store.
    const options = ['admin off', 'skip_install_trust', 'default_bind 127.0.0.1', 'auto_https disable_redirects'];
    writeFileSync(
      path.join(folder, 'Caddyfile'),
      `{\n${options.join('\n')}\n}\nimport ${path.join(ROOT, 'deploy/Caddyfile')}\n`,
    );
    const home = { HOME: folder, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder };
    const caddy = spawn('caddy', ['run'], {
      cwd: folder,
      env: { ...process.env, ...home, DOMAIN, UPSTREAM },
      stdio: 'ignore',
    });
    onTestFinished(async () => {
      caddy.kill('SIGKILL');
      await new Promise((resolve) => caddy.once('exit', resolve));
    });
    const root = path.join(folder, 'caddy/pki/authorities/local/root.crt');
    await eventually(() => existsSync(root), 'Caddy’s root certificate');
    const get = (address, headers = {}) =>
      new Promise((resolve) => {
        const asked = request(
          `https://${DOMAIN}${address}`,
          { ca: readFileSync(root), family: 4, headers },
          (response) => resolve(text(response).then((body) => ({ status: response.statusCode, body }))),
        );
        asked.on('error', () => resolve(null)).end();
      });
    await eventually(async () => (await get('/healthz'))?.status === 200, 'Caddy');

    expect((await get('/', { 'x-forwarded-for': '203.0.113.9' })).body).toContain(
      `data-public-url="https://${DOMAIN}"`,
    );
    await eventually(() => logged.includes('"url":"/"'), 'the request in the log');
    expect(new Set(logged.match(/(?<="remoteAddress":")[^"]+/g))).toEqual(new Set(['127.0.0.1']));
    expect((await get('/metrics')).status).toBe(404);

    const socket = io(`https://${DOMAIN}`, {
      ca: readFileSync(root, 'utf8'),
      transports: ['websocket'],
      extraHeaders: { origin: `https://${DOMAIN}` },
      auth: { version: WIRE_VERSION },
    });
    onTestFinished(() => void socket.close());
    expect(await socket.emitWithAck('openClass', { token: newToken(), password: 'school' })).toMatchObject({
      ok: true,
    });
  },
);
