/**
 * npm run --silent bench -- class
 *
 * Measures how long a whole class takes to join from one address, under the server's default limits. Prints a table,
 * then one line of JSON.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { LIMITS } from '../server/limits/limits.ts';
import { WIRE_VERSION } from '../shared/wire/wire.ts';
import { ServerProcess } from './support/server-process.ts';
import { SocketIoClient } from './support/socket-io-client.ts';
import { temporaryFolders } from './support/temporary-folders.ts';

const STUDENTS = LIMITS.students;

const newToken = (): string => randomBytes(24).toString('base64url');
const newFolder = temporaryFolders('bench-class-');

/** Students join at an even pace over `seconds`. */
async function comeIn(seconds: number) {
  const server = await ServerProcess.start({
    name: 'three-armies',
    command: ['server/main.ts'],
    env: { DATA: newFolder(), LOG_LEVEL: 'warn' },
  });
  const lines: SocketIoClient[] = [];
  const connect = async (): Promise<SocketIoClient> => {
    const line = await SocketIoClient.open(server.port, { version: WIRE_VERSION }, () => undefined);
    lines.push(line);
    return line;
  };
  const ask = async (line: SocketIoClient, name: string, payload: object): Promise<{ readonly code?: string }> => {
    const text = await line.ask(name, payload);
    const answer = JSON.parse(text) as { readonly ok: boolean; readonly code?: string };
    if (!answer.ok) throw new Error(`${name}: ${text}`);
    return answer;
  };
  /** Like the page, uses a new connection for each request before the student has entered. */
  const once = async (name: string, payload: object): Promise<void> => {
    const line = await connect();
    await ask(line, name, payload);
    line.close();
  };
  try {
    const instructor = await connect();
    const desk = newToken();
    const { code } = await ask(instructor, 'openClass', { token: desk });
    await ask(instructor, 'enterClass', { code, token: desk });
    const cpu = server.cpu();
    const begin = performance.now();
    const took = await Promise.all(
      Array.from({ length: STUDENTS }, async (_, i) => {
        await wait((seconds * 1000 * i) / STUDENTS);
        const from = performance.now();
        const token = newToken();
        await once('look', { code });
        await once('attend', { code, name: `Student ${i + 1}`, token });
        await ask(await connect(), 'enterClass', { code, token });
        return performance.now() - from;
      }),
    );
    const all = performance.now() - begin;
    took.sort((a, b) => a - b);
    return {
      students: STUDENTS,
      allInSeconds: Math.round(all / 10) / 100,
      medianMs: Math.round(took[Math.floor(STUDENTS / 2)] ?? NaN),
      slowestMs: Math.round(took.at(-1) ?? NaN),
      serverCpuMs: Math.round(server.cpu() - cpu),
    };
  } finally {
    for (const line of lines) line.close();
    await server.stop();
  }
}

const figures = { atOnce: await comeIn(0), overHalfAMinute: await comeIn(30) };
console.table(figures);
console.log(JSON.stringify(figures));
