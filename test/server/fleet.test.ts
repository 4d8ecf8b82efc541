/** A class plays while one server after another is killed, stopped, paused, and cut off from the database, which restarts as well. */
import { setTimeout } from 'node:timers/promises';
import { test } from 'vitest';
import { isInstalled } from '../../tools/programs.ts';
import { startFleet, type Fleet } from '../support/fleet.ts';
import { playingClass } from '../support/playing-class.ts';
import { isLong } from '../support/seeds.ts';
import { measureSlowness } from '../support/slowness.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const isPossible = isInstalled('nginx') && isInstalled('PostgreSQL');

const SIZE = isLong ? { students: 40, rounds: 3 } : { students: 8, rounds: 1 };
const PAUSE_MS = 20_000;

/** Each happens to the server that has the class. What it returns sets things right again. */
const ADVICE: Readonly<Record<string, (fleet: Fleet) => Promise<() => Promise<void> | void>>> = {
  'a server is killed': async (fleet) => {
    const server = await fleet.busiest();
    await server.end('SIGKILL');
    return () => server.start();
  },
  'a server is cut off from the database': async (fleet) => {
    const { line } = await fleet.busiest();
    line.state = 'dead';
    return () => void (line.state = 'whole');
  },
  'PostgreSQL restarts': (fleet) => {
    fleet.database.stop();
    fleet.database.start();
    return Promise.resolve(() => undefined);
  },
  'a server is stopped': async (fleet) => {
    const server = await fleet.busiest();
    await server.end('SIGTERM');
    return () => server.start();
  },
  'a server is paused': async (fleet) => {
    const server = await fleet.busiest();
    server.signal('SIGSTOP');
    const over = setTimeout(PAUSE_MS);
    return async () => {
      await over;
      server.signal('SIGCONT');
    };
  },
};

/** The default run has one crash and one outage of the database. */
const SAMPLE: ReadonlySet<string> = new Set(['a server is killed', 'PostgreSQL restarts']);

test.runIf(isPossible)(
  'a class continues however its server fails, and nothing acknowledged is lost or repeated',
  async ({ annotate }) => {
    const slowness = measureSlowness();
    await annotate(`timeouts × ${slowness}`);
    const fleet = await startFleet(temporaryFolder(), slowness);
    const playing = await playingClass(SIZE.students, fleet.at, slowness);
    await playing.allActAgain();
    const waits: { readonly after: string; readonly took: number; readonly late: number }[] = [];
    for (let round = 0; round < SIZE.rounds; round += 1) {
      for (const [name, harm] of Object.entries(ADVICE)) {
        if (!isLong && !SAMPLE.has(name)) continue;
        const since = performance.now();
        const heal = await harm(fleet);
        waits.push({ after: name, ...(await playing.allActAgain(since)) });
        await heal();
        waits.push({ after: `${name}, and is back`, ...(await playing.allActAgain()) });
      }
    }
    await playing.endAndExpectAll();
    // The waits depend on the machine's load, so they are only reported. failover.test.ts limits them in simulated time.
    await annotate(waits.map(({ after, took, late }) => `${after}: ${took} ms, ${late} late`).join('\n'));
  },
);
