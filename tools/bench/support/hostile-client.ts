/** A hostile client. It sends every public request on many connections, as fast as the server responds. */
import { setTimeout as wait } from 'node:timers/promises';
import { LIMITS } from '#server/limits/limits.ts';
import { newToken } from '#server/system/random-ids.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import { SIMULATED_PIN } from '#shared/simulation/student.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { SocketIoClient } from './socket-io-client.ts';

const HOUR = 3_600_000;
/** A script of the maximum length. */
const SCRIPT = Array.from({ length: 60 }, (_, i) => ({ match: { n: i + 1 }, do: 'delay', by: HOUR }) as const);
const SETTINGS = { ...ROOM_DEFAULTS, valley: { ...ROOM_DEFAULTS.valley, script: SCRIPT } };
const ALL = ['A1', 'A2', 'A3'];
const ROSTER = Array.from({ length: 400 }, (_, i) => ({
  name: `Listed ${i}`,
  id: `${i}`,
  email: `${i}@example.org`,
  username: null,
}));
/** A lesson in ASCII, because this client's socket sends nothing else. */
const LESSON: unknown = JSON.parse(JSON.stringify({ ...oneOfficer, id: 'own' }).replaceAll(/[^ -~]/g, 'x'));
const PASSPHRASE = 'correct horse';
const WRONG_PIN = '730194';

/** A record with as many letters as fit into `bytes`, as JSON. */
function recordOf(bytes: number): string {
  const letters = Array.from({ length: Math.floor(bytes / 140) }, (_, i) => {
    const letter = { id: `L${i}`, kind: 'prepare', from: 'P1', to: 'A2', n: 1 };
    return { seq: i + 1, at: 0, type: 'sent', letter };
  });
  return JSON.stringify(
    [{ format: RECORD_FORMAT, id: 'long' }, ...letters].map((line) => JSON.stringify(line)).join('\n'),
  );
}

/** The pause after a rate limit. A client that does not wait is disconnected and causes less load. */
const TOLD_TO_WAIT_MS = 50;

/** On a server without a sign-in provider or an LMS, these refusals are all that their requests can achieve. */
const NOT_SET_UP = ['no-sign-in', 'unknown-lms', 'bad-launch', 'stale-launch', 'no-course'];

interface Answer {
  readonly ok: boolean;
  readonly code: string;
  readonly token: string;
  readonly link?: string;
  readonly links?: readonly { readonly record: string; readonly link: string }[];
  readonly log?: { readonly session: string } | null;
}

/** An attack that the client repeats on one connection. */
type Trade = (client: HostileClient, socket: SocketIoClient, i: number) => Promise<unknown>;

const connect = (port: number) => SocketIoClient.open(port, { version: WIRE_VERSION }, () => undefined);

/** Forks a game, and makes the server read the new room. */
function forking(kind: string, bytes: number): Trade {
  // Built only once, because the measuring code may run in the same process.
  const text = recordOf(bytes);
  return async (client, socket) => {
    const body = `{"name":"h","seat":null,"token":"${newToken()}","text":${text}}`;
    const forked = await client.post('forks', body);
    if (!forked.ok) return;
    client.served.add(kind);
    await client.enter(socket, forked);
  };
}

/** Has a scene judged again and again while its closing question waits. */
const peeking: Trade = async (client, socket) => {
  const scene = { officers: ['P1'], steps: [{ do: 'ask', topic: 'majorities' }] };
  const { code, token } = await client.ask(socket, 'open', { name: 'peeker', settings: { ...ROOM_DEFAULTS, scene } });
  await client.enter(socket, { code, token });
  for (const command of [{ type: 'sit', seat: 'P1' }, { type: 'fill' }, { type: 'start' }])
    await client.arrange(socket, command);
  for (let n = 0; n < 5; n += 1) await client.ask(socket, 'ending', {});
};

/** Plays its own game, longer each time. Then sends every request about that game. */
const playing: Trade = async (client, socket, i) => {
  const { code, token } = await client.ask(socket, 'open', { name: 'player' });
  await client.enter(socket, { code, token });
  await client.ask(socket, 'look', { code });
  await client.ask(socket, 'join', { code, name: 'twin' });
  await client.ask(socket, 'claim', { code, name: 'twin', token: newToken(), again: false });
  await client.ask(socket, 'answerClaim', { claim: 1, admit: true, room: code });
  for (const command of [{ type: 'sit', seat: 'P1' }, { type: 'fill' }, { type: 'start' }])
    await client.arrange(socket, command);
  for (let n = 1; n <= 1 + 200 * i; n += 1) await client.act(socket, { type: 'prepare', to: ALL, n });
  await client.act(socket, { type: 'end' });
  const session = (await client.enter(socket, { code, token })).log?.session;
  await client.ask(socket, 'record', {});
  await client.ask(socket, 'lead', { cursor: { session, seq: 1, at: 0, eyes: 'A1' } });
  await client.ask(socket, 'follow', { stance: 'follows' });
  await client.ask(socket, 'debrief', {});
  await client.post('shares/offer', JSON.stringify({ code, token, session }));
  const { link } = await client.post('shares', JSON.stringify({ code, token, session, seat: null, days: 1 }));
  await client.post('shared', JSON.stringify({ link }));
};

/** Opens its own class, and sends every request about it, as its instructor and as a student. */
const teaching: Trade = async (client, socket) => {
  const ask = (name: RequestName, payload: object) => client.ask(socket, name, payload);
  const { code, token } = await ask('openClass', { token: newToken(), passphrase: PASSPHRASE });
  await ask('enterClass', { code, token });
  const pupil = await ask('attend', { code, name: 'pupil', token: newToken(), newPin: SIMULATED_PIN });
  for (const pin of [WRONG_PIN, SIMULATED_PIN]) await ask('attend', { code, name: 'pupil', token: newToken(), pin });
  await ask('setPin', { code, token: pupil.token, pin: SIMULATED_PIN });
  const typo = await ask('attend', { code, name: 'pupli', token: newToken(), newPin: SIMULATED_PIN });
  await ask('dropName', { code, token: typo.token });
  await ask('nudge', { student: 's1' });
  await ask('hint', { student: 's1' });
  await ask('nameStudent', { student: 's1', name: 'other' });
  const commands = [
    { type: 'keep-lesson', lesson: LESSON },
    { type: 'assign', lesson: 'own', own: true, title: null, until: null },
    { type: 'assign', task: { kind: 'puzzles', puzzles: ['accept-everything'] }, title: null, until: null },
    { type: 'save-draft', homework: { lesson: 'own', own: true, title: null, until: null } },
    {
      type: 'set-steps',
      steps: [
        { kind: 'arrive' },
        { kind: 'discuss' },
        { kind: 'warm-up', puzzle: 'accept-everything' },
        { kind: 'vote', question: { text: 'Why?', options: ['This', 'That'], answer: 0 }, reasons: true },
      ].map((step) => ({ ...step, minutes: null })),
    },
    { type: 'seat', all: true },
    { type: 'go', from: 0, to: 1 },
  ];
  for (const command of commands) await ask('teach', { id: newToken(), command });
  await ask('lesson', { lesson: 'own' });
  const attempt = await client.attempt(socket, code);
  const session = (await client.enter(socket, { code: attempt.code, token })).log?.session;
  await client.act(socket, { type: 'end' });
  await client.post('shares/games', JSON.stringify({ code, token }));
  await client.post('shares/game', JSON.stringify({ code, token, session }));
  await client.post('shares/titles', JSON.stringify({ code, token, sessions: [session] }));
  await ask('results', { assignment: 1 });
  await ask('attemptEvidence', { code, token: attempt.token, room: attempt.code });
  const worksheet = { code, assignment: 2, token: attempt.token };
  await ask('beginWorksheet', worksheet);
  await ask('worksheet', worksheet);
  await ask('marks', { scope: { meeting: 1 } });
  await ask('evidence', { scope: { meeting: 1 }, who: 's1' });
  for (const name of ['gradebook', 'records', 'discussion', 'shortlist', 'ticketAnswers'] as const) await ask(name, {});
  await ask('sheets', {});
  for (const name of ['breaches', 'deeds'] as const) await ask(name, { sessions: [session] });
  await ask('draft', { draft: 1 });
  await ask('material', { part: 0 });
  for (const name of ['session', 'deleteSession'] as const) await ask(name, { session });
  await ask('roster', { students: ROSTER, only: true });
  const { links } = await ask('links', {});
  const records = links?.map(({ record }) => record) ?? [];
  await ask('mergeTries', { from: records.at(-1), into: records[0] });
  await ask('unclear', { command: { type: 'merge-all', records } });
  await ask('markHistory', { record: 'r1', column: 'meeting_1' });
  for (const name of ['meeting', 'recap'] as const) await ask(name, { meeting: 1 });
  await ask('gameResults', {});
  await ask('team', { command: { type: 'invite', token: newToken(), name: 'Tam', role: 'marker', sections: null } });
  await ask('uploads', { command: { type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 80 }] } });
  await ask('teach', { id: newToken(), command: { type: 'go', from: 1, to: 2 } });
  await ask('puzzleAttempts', {});
  await ask('standings', { scope: { meeting: 1 } });
  await ask('trend', {});
  await ask('studentWork', { record: 'r1' });
  await ask('beginSignIn', { to: 'http://127.0.0.1/' });
  await ask('finishSignIn', { flow: newToken(), response: '' });
  await ask('accountClasses', { proof: newToken() });
  await ask('tieAccount', {});
  await ask('waitingAccounts', {});
  await ask('beginLaunch', { issuer: 'http://127.0.0.1', loginHint: '1' });
  await ask('finishLaunch', { flow: newToken(), state: '', idToken: '' });
  await ask('enterCourse', { code, proof: newToken() });
  await ask('course', {});
  await ask('courseRoster', {});
  await ask('previewGrades', { again: true });
  await ask('sendGrades', { again: true, seen: '' });
  await ask('sentGrades', {});
  await ask('passphrase', { passphrase: PASSPHRASE });
  await ask('relink', { token: newToken() });
  await ask('recover', { code, passphrase: PASSPHRASE, token });
  const student = { code, token: newToken() };
  await ask('signIn', { ...student, by: { kind: 'link', secret: links?.[0]?.link }, mine: true });
  await ask('enterClass', student);
  await ask('ownTerm', {});
  await ask('puzzleProgress', { puzzle: 'accept-everything', moves: [], lost: false, hinted: false });
  await ask('enterClass', { code, token });
  await ask('teach', { id: newToken(), command: { type: 'go', from: 2, to: 3 } });
  for (const stage of ['talk', 'second-vote'])
    await ask('teach', { id: newToken(), command: { type: 'advance-discussion', discussion: 1, stage } });
  await ask('enterClass', student);
  await ask('study', { id: newToken(), command: { type: 'vote', discussion: 1, option: 'a' } });
  await ask('reason', { discussion: 1, text: 'Because' });
  await ask('enterClass', { code, token });
  await ask('showReason', { discussion: 1, student: 's1', line: null });
  await ask('revokeToken', student);
  await ask('deleteClass', { code });
};

const TRADES: readonly Trade[] = [
  // Opens rooms, starts their games, and stays in all of them.
  async (client, socket, i) => {
    const { ok, code, token } = await client.ask(socket, 'open', { name: `h${i}`, settings: SETTINGS });
    if (!ok) return;
    await client.ask(socket, 'enter', { code, token, session: null, have: 0, beside: true });
    for (const type of ['fill', 'start']) await client.arrange(socket, { type });
  },
  // Sets the settings of one room again and again.
  async (client, socket, i) => {
    if (i === 0) {
      const { code, token } = await client.ask(socket, 'open', { name: 'settler' });
      await client.ask(socket, 'enter', { code, token, session: null, have: 0 });
    }
    await client.arrange(socket, { type: 'settle', settings: SETTINGS });
  },
  // Joins the class under new names, and guesses the PINs of its students.
  async (client, socket, i) => {
    const { code } = client;
    const token = newToken();
    const { ok } = await client.ask(socket, 'attend', { code, name: `x${i} ${token}`, token, newPin: SIMULATED_PIN });
    if (ok) await client.ask(socket, 'enterClass', { code, token });
    await client.ask(socket, 'stuck', { on: null });
    await client.ask(socket, 'study', { id: newToken(), command: { type: 'leave' } });
    await client.ask(socket, 'attend', { code, name: `Student ${i % 40}`, token: newToken(), pin: WRONG_PIN });
  },
  (client, socket) => client.ask(socket, 'openClass', { token: newToken() }),
  (client, socket, i) => client.ask(socket, 'look', { code: `ZZ${String(i % 10_000).padStart(4, '2')}` }),
  async (client) => {
    (await connect(client.port)).close();
  },
  // Attempts the homework of the class under invented names.
  async (client, socket) => {
    await client.ask(socket, 'assignment', { code: client.code, assignment: 1 });
    await client.attempt(socket, client.code);
  },
  playing,
  peeking,
  teaching,
  forking('largest fork', LIMITS.forkBytes),
  forking('usual fork', LIMITS.forkBytes / 8),
  (client) => client.post('shared', '{"link":"xxxxxxxxxxxx"}'),
];

export class HostileClient {
  readonly port: number;
  /** The code of the attacked class. */
  readonly code: string;
  /** The kinds of requests that the server has carried out. */
  readonly served = new Set<string>();
  #isOn = true;
  readonly #sockets = new Set<SocketIoClient>();
  readonly #working: Promise<void>[];

  constructor(port: number, code: string, connectionsPerTrade: number) {
    this.port = port;
    this.code = code;
    const all = Array.from({ length: connectionsPerTrade }, () => TRADES).flat();
    this.#working = all.map((trade) => this.#work(trade));
  }

  async stop(): Promise<void> {
    this.#isOn = false;
    // Queued requests would not get a response soon.
    for (const socket of this.#sockets) socket.close();
    await Promise.all(this.#working);
  }

  async ask(socket: SocketIoClient, name: RequestName, payload: object): Promise<Answer> {
    if (!this.#isOn) throw new Error('It is over.');
    const answer = JSON.parse(await socket.ask(name, payload)) as Answer;
    if (answer.ok || NOT_SET_UP.includes(answer.code)) this.served.add(name);
    if (answer.code !== 'too-fast') return answer;
    await wait(TOLD_TO_WAIT_MS);
    return this.ask(socket, name, payload);
  }

  enter(socket: SocketIoClient, { code, token }: Pick<Answer, 'code' | 'token'>): Promise<Answer> {
    return this.ask(socket, 'enter', { code, token, session: null, have: 0 });
  }

  async attempt(socket: SocketIoClient, code: string): Promise<Answer> {
    const token = newToken();
    await this.ask(socket, 'attend', { code, name: `x${token}`, token, newPin: SIMULATED_PIN, fromHome: true });
    return this.ask(socket, 'attempt', { code, assignment: 1, role: 'P1', token });
  }

  act(socket: SocketIoClient, command: object): Promise<Answer> {
    return this.ask(socket, 'act', { id: newToken(), command });
  }

  arrange(socket: SocketIoClient, command: object): Promise<Answer> {
    return this.ask(socket, 'arrange', { id: newToken(), command });
  }

  async post(path: string, body: string): Promise<Answer> {
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(`http://127.0.0.1:${this.port}/${path}`, { method: 'POST', headers, body });
    const answer = (await response.json()) as Answer;
    if (answer.ok) this.served.add(path);
    if (response.status === 429) await wait(TOLD_TO_WAIT_MS);
    return answer;
  }

  async #work(trade: Trade): Promise<void> {
    const goesOn = () => this.#isOn;
    while (goesOn()) {
      try {
        const socket = await connect(this.port);
        this.#sockets.add(socket);
        for (let i = 0; goesOn(); i += 1) await trade(this, socket, i);
        socket.close();
      } catch {
        // The client was disconnected. It waits and reconnects.
        await wait(TOLD_TO_WAIT_MS);
      }
    }
  }
}
