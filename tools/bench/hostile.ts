/**
 * npm run --silent bench -- hostile [--beside CHECKOUT]
 *
 * Measures response times for a class of forty while a hostile client floods the server with every public request. The
 * server has a heap of 256 MB. Prints a table, then one line of JSON. Fails if a student's move is refused.
 */
import { spawn } from 'node:child_process';
import { parseArgs } from 'node:util';
import { buildIfStale } from '../build.ts';
import { ROOT } from '../command.ts';
import { HostileClient } from './support/hostile-client.ts';
import { PlayingClass } from './support/playing-class.ts';
import { requireBuilt, startCheckout } from './support/server-process.ts';
import { rounded } from './support/speed.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const STUDENTS = 40;
const CONNECTIONS_PER_TRADE = 3;
const PAUSE_MS = 1000;

const { values, positionals } = parseArgs({
  options: { beside: { type: 'string' }, hostile: { type: 'boolean' } },
  allowPositionals: true,
});

/** Runs the hostile client in a separate process, so that it cannot block the measured clients. */
function disturb(port: number, code: string): () => void {
  const flags = ['tools/run.mjs', 'tools/bench/hostile.ts', '--hostile', String(port), code];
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

async function flood(checkout: string) {
  const env = { DATA: temporaryFolders('bench-hostile-')(), NODE_OPTIONS: '--max-old-space-size=256' };
  const { server } = await startCheckout(checkout, env);
  const playing = await PlayingClass.begin(server.port, STUDENTS);
  const alone = await measure(playing, 10);
  const stop = disturb(server.port, playing.code);
  const disturbed = await measure(playing, 30);
  const megabytes = Math.round(server.memory() / 1024);
  stop();
  playing.close();
  await server.stop();
  console.table({ alone, disturbed });
  return { alone, disturbed, slowdown: rounded(disturbed.p99Ms / alone.p99Ms), megabytes };
}

if (values.hostile) new HostileClient(Number(positionals[0]), positionals[1] ?? '', CONNECTIONS_PER_TRADE);
else {
  if (values.beside !== undefined) requireBuilt(values.beside);
  await buildIfStale();
  const ours = await flood(ROOT);
  const beside = values.beside === undefined ? undefined : await flood(values.beside);
  const p99PerBeside = beside && rounded(ours.disturbed.p99Ms / beside.disturbed.p99Ms);
  console.log(JSON.stringify({ ...ours, p99PerBeside, beside }));
  process.exit(0);
}
