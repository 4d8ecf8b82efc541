/**
 * npm run --silent bench -- hostile
 *
 * Measures response times for a class of forty while a hostile client floods the server with every public request. The
 * server has a heap of 256 MB. Prints a table, then one line of JSON. Fails if a student's move is refused.
 */
import { spawn } from 'node:child_process';
import { buildIfStale, BUILT_SERVER } from '../build.ts';
import { HostileClient } from './support/hostile-client.ts';
import { PlayingClass } from './support/playing-class.ts';
import { ServerProcess } from './support/server-process.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const STUDENTS = 40;
const CONNECTIONS_PER_TRADE = 3;
const PAUSE_MS = 1000;
const [, , ...args] = process.argv;
const SELF = '--hostile';

/** Runs the hostile client in a separate process, so that it cannot block the measured clients. */
function disturb(port: number, code: string): () => void {
  const flags = ['tools/run.mjs', 'tools/bench/hostile.ts', SELF, String(port), code];
  const child = spawn(process.execPath, flags, { stdio: 'inherit' });
  process.once('exit', () => child.kill('SIGKILL'));
  return () => child.kill('SIGKILL');
}

async function measure(playing: PlayingClass, acts: number) {
  playing.waits.length = 0;
  await playing.play(acts, PAUSE_MS);
  if (playing.refusals.length > 0) throw new Error(`Refused: ${playing.refusals.join(' ')}`);
  const waits = [...playing.waits].sort((a, b) => a - b);
  const at = (part: number) => Math.round(waits[Math.floor(part * (waits.length - 1))] ?? NaN);
  return { acts: waits.length, medianMs: at(0.5), p99Ms: at(0.99), slowestMs: at(1) };
}

if (args[0] === SELF) new HostileClient(Number(args[1]), args[2] ?? '', CONNECTIONS_PER_TRADE);
else {
  await buildIfStale();
  const server = await ServerProcess.start({
    name: 'three-armies',
    command: [BUILT_SERVER],
    env: { DATA: temporaryFolders('bench-hostile-')(), NODE_OPTIONS: '--max-old-space-size=256' },
  });
  const playing = await PlayingClass.begin(server.port, STUDENTS);
  const alone = await measure(playing, 10);
  const stop = disturb(server.port, playing.code);
  const disturbed = await measure(playing, 30);
  const megabytes = Math.round(server.memory() / 1024);
  stop();
  playing.close();
  await server.stop();
  const slowdown = Math.round((10 * disturbed.p99Ms) / alone.p99Ms) / 10;
  console.table({ alone, disturbed });
  console.log(JSON.stringify({ alone, disturbed, slowdown, megabytes }));
  process.exit(0);
}
