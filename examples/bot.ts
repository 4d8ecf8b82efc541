/**
 * An honest general, by docs/reference/protocol.md alone: joins a room, takes a seat, and answers as Paxos asks.
 *
 * Node runs no TypeScript inside an installed package, so copy this file to a folder of your own as bot.mts, and run there:
 *
 *     npm install socket.io-client
 *     node bot.mts http://localhost:3000 ROOMCODE A2
 *
 * In a clone, `npm run --silent bot --` runs it as it is, with the same arguments.
 */
import { io } from 'socket.io-client';

interface Pair {
  n: number;
  value: string;
}
interface Letter extends Pair {
  id: string;
  kind: string;
}
interface Notebook {
  promised: number;
  accepted: Pair | null;
}
interface Log {
  session: string;
  from: number;
  events: { type: string; letter: Letter; re: string; notebook: Notebook; cue: { step: number; task: string } }[];
}
interface Room {
  protocol: string;
  phase: string;
  you: { seat: string | null };
  game: { session: string } | null;
}
type Answer = { ok: boolean; code: string; params: object; token: string; log: Log | null; room: Room };

const [, , server = 'http://localhost:3000', code = '', seat = 'A1'] = process.argv;
const socket = io(server, { auth: { version: 12 }, query: { home: code } });
let ids = 0;
let token = '';
/** What this socket reads: the game's id, how many events of its log it holds, and the notebook that they tell of. */
let session = '';
let have = 0;
let notebook: Notebook = { promised: 0, accepted: null };
/** Letters that wait for an answer. */
let waiting: Letter[] = [];
let busy = false;

async function ask(name: string, request: object): Promise<Answer> {
  const answer = (await socket.emitWithAck(name, request)) as Answer;
  if (!answer.ok) throw new Error(`${name}: ${answer.code} ${JSON.stringify(answer.params)}`);
  if (answer.log) take(answer.log);
  return answer;
}

const command = (request: string, what: object) =>
  ask(request, { id: `bot-${process.pid}-${(ids += 1)}`, command: what });

async function join(): Promise<void> {
  if (token === '') {
    const { room } = await ask('look', { code });
    if (room.protocol !== 'paxos') giveUp();
    ({ token } = await ask('join', { code, name: `bot ${seat}` }));
  }
  await enter();
}

async function enter(): Promise<void> {
  const { room } = await ask('enter', { code, token, session, have });
  if (room.protocol !== 'paxos') await leave();
  // A program keeps its seat from one battle to the next.
  if (room.you.seat !== seat) await command('arrange', { type: 'sit', seat, program: true });
}

/** Frees the seat and the name for the next start. */
async function leave(): Promise<never> {
  await command('arrange', { type: 'leave' }).catch(() => undefined);
  return giveUp();
}

function giveUp(): never {
  return fail(
    'This bot plays one instance of Paxos. Ask the host to choose "One battle", with "Paxos" under Settings.',
  );
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}

function take(log: Log): void {
  if (log.session !== session || log.from === 0) {
    session = log.session;
    have = 0;
    notebook = { promised: 0, accepted: null };
    waiting = [];
  }
  // Something was missed: enter again with what is there.
  if (log.from !== have) {
    void enter();
    return;
  }
  have += log.events.length;
  let question: number | null = null;
  for (const event of log.events) {
    if (event.type === 'answered' || event.type === 'wrote') notebook = event.notebook;
    if (event.type === 'answered') waiting = waiting.filter(({ id }) => id !== event.re);
    if (event.type === 'delivered') waiting.push(event.letter);
    if (event.type === 'crashed') waiting = [];
    if (event.type === 'cued' && event.cue.task === 'ask') question = event.cue.step;
    if (event.type === 'chose') question = null;
  }
  // A lesson's questions are for people. An empty answer lets the lesson go on.
  if (question !== null) command('act', { type: 'choose', step: question, option: '' }).catch(console.error);
  void work();
}

/** One letter after the other: each answer is in the log, and so in the notebook, before the next one is thought of. */
async function work(): Promise<void> {
  if (busy) return;
  busy = true;
  for (let next = waiting.shift(); next; next = waiting.shift()) await answer(next).catch(console.error);
  busy = false;
}

async function answer({ id: re, kind, n, value }: Letter): Promise<void> {
  const { promised, accepted } = notebook;
  const reply = (entry: object, sealed: object) => command('act', { type: 'answer', re, entry, reply: sealed });
  if (kind === 'prepare' && n > promised) await reply({ promised: n }, { kind: 'promise', accepted });
  else if (kind === 'accept' && n >= promised) {
    await reply({ promised: n, accepted: { n, value } }, { kind: 'accepted' });
  } else if (kind === 'prepare' || kind === 'accept') await reply({}, { kind: 'reject', promised });
  else if (kind === 'announce') await command('act', { type: 'order', value });
}

socket.on('log', take);
socket.on('room', ({ protocol, phase, you, game }: Room) => {
  console.log(`phase: ${phase}, seat: ${you.seat ?? 'none'}`);
  if (protocol !== 'paxos') void leave();
  else if (you.seat === seat && game !== null && game.session !== session) void enter();
});
socket.on('verdict', ({ verdict }: { verdict: { outcome: string; quadrant: string } }) => {
  console.log(`outcome: ${verdict.outcome}, quadrant: ${verdict.quadrant}`);
});
socket.on('connect', () => {
  join().catch((error: Error) => fail(`Could not take seat ${seat} in room "${code}" (${error.message}).`));
});
socket.on('connect_error', ({ message }) => {
  // A bot that has joined waits for its server to come back.
  if (token === '')
    fail(`Could not connect to ${server} (${message}). Check the address, and that the server is running.`);
});
