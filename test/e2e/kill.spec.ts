/** The server is killed in the middle of a game: everyone goes on, and no letter is lost or doubled. */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Acceptor } from '#shared/engine/game/seats.ts';
import { freePort } from '../../tools/free-port.ts';
import { PATIENT_SERVER } from '../support/patience.ts';
import { expect, NO_NETWORK, test as base } from './fixtures.ts';
import { accept, preparePromise, promise } from './support/general.ts';
import { announceOnly, ask, propose } from './support/officer.ts';
import { endGame, goHome, judgedTwice, sitDown, sixPeople } from './support/table.ts';

const ALL: readonly Acceptor[] = ['A1', 'A2', 'A3'];
const ROOT = path.join(import.meta.dirname, '../..');

/** The very server that players get, on a port and with a folder of its own. */
class Server {
  readonly origin: string;
  readonly #env: NodeJS.ProcessEnv;
  #child: ChildProcess | null = null;

  constructor(port: number, data: string) {
    this.origin = `http://127.0.0.1:${port}`;
    this.#env = { ...process.env, ...PATIENT_SERVER, PORT: String(port), HOST: '127.0.0.1', DATA: data };
  }

  async start(): Promise<void> {
    const child = spawn(process.execPath, ['tools/run.mjs', 'tools/start.ts'], {
      cwd: ROOT,
      env: this.#env,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.#child = child;
    await new Promise<void>((resolve, reject) => {
      child.stdout.on('data', (text: Buffer) => {
        if (text.includes('is ready')) resolve();
      });
      child.once('exit', () => {
        reject(new Error('the server did not start'));
      });
    });
  }

  async kill(): Promise<void> {
    const child = this.#child;
    if (child === null) return;
    this.#child = null;
    const gone = new Promise((resolve) => child.once('exit', resolve));
    child.kill('SIGKILL');
    await gone;
  }
}

const test = base.extend<{ server: Server }>({
  server: async ({ browserName: _ }, use) => {
    const data = mkdtempSync(path.join(tmpdir(), 'three-armies-kill-'));
    const server = new Server(await freePort(), data);
    await server.start();
    await use(server);
    await server.kill();
    rmSync(data, { recursive: true });
  },
});

test('a game reaches consensus although its server is killed twice, and no letter is repeated @ci', async ({
  browser,
  server,
  tolerate,
}) => {
  tolerate(NO_NETWORK);
  const people = await sixPeople(browser, { baseURL: server.origin });
  // A host's script makes the cunning red army stand down, so one round is enough.
  const script = [{ match: { from: 'P2' }, do: 'capture' }];
  const table = await sitDown(people, { level: 'Silent', walk: '1–2 s', script });
  const officer = table.at('P1');
  await ask(officer, 1);
  // Two messengers are still walking.
  await server.kill();
  await expect(officer.page.getByText(/Connection lost/)).toBeVisible();
  await server.start();
  for (const general of ['A1', 'A2'] as const) await promise(table.at(general), 1);

  // General 3 stamps an answer while there is nobody to send it to.
  const third = table.at('A3');
  const stamp = await preparePromise(third, 1);
  await server.kill();
  await expect(third.page.getByText(/Connection lost/)).toBeVisible();
  await third.press(stamp);
  await expect(third.page.getByText('Your move will be sent once you’re back online.')).toBeVisible();
  await server.start();
  // Whether it has been sent by now or not, it is sent once.
  await third.page.reload();

  await expect(officer.cells(1, 'promised')).toHaveCount(3);
  await propose(officer, 1, '06:00');
  for (const general of ALL) await accept(table.at(general), 1, '06:00');
  await expect(officer.cells(1, 'accepted')).toHaveCount(3);
  await announceOnly(officer, 1, '06:00');
  for (const person of table.people.filter((other) => other !== officer))
    await expect(person.page.getByRole('log')).toContainText('Letter from Olga: announce 06:00.');
  await endGame(table);
  const { text, record, page } = await judgedTwice(table.at('P1'));
  expect(record).toMatchObject({ ok: true, verdict: { outcome: 'consensus', quadrant: 'sound', violations: [] } });
  expect(page).toEqual(record.ok ? record.verdict : null);
  // Twelve letters and five announcements were sent, and each of them arrived: no more, no less.
  const count = (type: string) => text.split('\n').filter((line) => line.includes(`"type":"${type}"`)).length;
  expect([count('sent'), count('answered'), count('delivered'), count('claimed')]).toEqual([11, 6, 17, 1]);
  await goHome(people);
});
