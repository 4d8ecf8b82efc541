/** Sends the requests with which the dashboard's Meetings, Students and Marks tabs open, to a server in a process of its own. */
import { setTimeout } from 'node:timers/promises';
import { io } from 'socket.io-client';
import { unpacked } from '#client/class/base/packed-response.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { WIRE_VERSION, type Answer } from '#shared/wire/wire.ts';
import { probe } from './probe.ts';
import { ServerProcess } from './server-process.ts';

interface Credential {
  readonly code: string;
  readonly token: string;
}

type Ask = <Name extends RequestName>(
  name: Name,
  request: Requests[Name],
) => Promise<Extract<Answer<Name>, { ok: true }>>;

const TABS: Readonly<Record<string, (ask: Ask) => Promise<unknown>>> = {
  meetings: (ask) => Promise.all([ask('trend', {}), ask('gradebook', {}), ask('gameResults', {})]),
  students: openStudents,
  marks: (ask) => ask('gradebook', {}),
};

/** Each figure is the median of this many servers. */
const OPENINGS = 3;
/** The pause in which a server that has just started finishes its first sweep. */
const SETTLE_MS = 4000;

/** The table, and then the panel of the student whose mistakes are spread over the most work. */
async function openStudents(ask: Ask): Promise<void> {
  const [{ standings }] = await Promise.all([ask('standings', {}), ask('gradebook', {})]);
  const placesOf = (record: string): number =>
    new Set(Object.values(standings[record] ?? {}).map((own) => JSON.stringify(own?.missedIn))).size;
  const [record = ''] = Object.keys(standings).toSorted((a, b) => placesOf(b) - placesOf(a));
  await Promise.all([ask('records', {}), ask('studentWork', { record })]);
}

/** A dashboard's connection, which counts the bytes of its answers, as sent and unpacked. */
function connect(origin: string) {
  const traffic = { json: 0, sent: 0 };
  const socket = io(origin, { auth: { version: WIRE_VERSION }, transports: ['websocket'], forceNew: true });
  socket.io.engine.on('data', (text: string) => (traffic.sent += Buffer.byteLength(text)));
  const ask: Ask = async (name, request) => {
    const answer = unpacked((await socket.emitWithAck(String(name), request)) as Answer<typeof name>);
    if (!answer.ok) throw new Error(`${name} was refused: ${answer.code}`);
    traffic.json += Buffer.byteLength(JSON.stringify(answer));
    return answer;
  };
  return { ask, socket, bytes: () => ({ ...traffic }) };
}

async function openTab(folder: string, credential: Credential, tab: (ask: Ask) => Promise<unknown>) {
  const env = { DATA: folder, LOG_LEVEL: 'warn' };
  const server = await ServerProcess.start({ name: 'The server', command: ['server/main.ts'], env });
  const origin = `http://127.0.0.1:${server.port}`;
  const { ask, socket, bytes } = connect(origin);
  await ask('enterClass', { ...credential, lean: true });
  await setTimeout(SETTLE_MS);
  const stopProbing = await probe(origin, WIRE_VERSION, credential);
  const before = { ...bytes(), cpu: server.cpu(), at: performance.now() };
  await tab(ask);
  const cold = { ...bytes(), cpu: server.cpu(), at: performance.now() };
  await tab(ask);
  const warmMs = performance.now() - cold.at;
  const waitMs = await stopProbing();
  socket.disconnect();
  await server.stop('SIGTERM');
  return {
    coldMs: cold.at - before.at,
    cpuMs: cold.cpu - before.cpu,
    warmMs,
    waitMs,
    sentKB: (cold.sent - before.sent) / 1000,
    jsonKB: (cold.json - before.json) / 1000,
  };
}

type Opening = Awaited<ReturnType<typeof openTab>>;

/** `folder` is a data folder with the class. `coldMs` is a tab's first opening after the class was loaded, and `warmMs` its second. */
export async function measureTabs(folder: string, credential: Credential): Promise<Record<string, object>> {
  const rows: Record<string, object> = {};
  for (const [name, tab] of Object.entries(TABS)) {
    const all: Opening[] = [];
    while (all.length < OPENINGS) all.push(await openTab(folder, credential, tab));
    const median = (figure: string): number =>
      Math.round(all.map((one) => one[figure as keyof Opening]).toSorted((a, b) => a - b)[OPENINGS >> 1] ?? NaN);
    rows[name] = Object.fromEntries(Object.keys(all[0] ?? {}).map((figure) => [figure, median(figure)]));
  }
  return rows;
}
