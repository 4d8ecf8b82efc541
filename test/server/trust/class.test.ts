import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { newToken } from '#server/system/random-ids.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { ClassCommand } from '#shared/class/whole/types.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { eventually } from '../../support/eventually.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { instructorAt, LiveStudent, ONE_GAME, studentsAt, type LiveInstructor } from '../../support/live-class.ts';
import { listed } from '../../support/listed.ts';
import type { LivePlayer } from '../../support/live-player.ts';
import { moodyStore } from '../../support/moody-store.ts';
import { RawSocket, type RawAnswer } from '../../support/raw-socket.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';

interface School {
  readonly instructor: LiveInstructor;
  readonly students: readonly LiveStudent[];
  readonly code: string;
  readonly room: string;
  readonly session: string;
}

let store: Store;
let server: LiveServer;

beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
});
afterEach(async () => {
  await server.close();
});

/** A class with two students, who play. */
async function school(): Promise<School> {
  const instructor = instructorAt(server);
  const code = await instructor.openClass(undefined, 'correct horse');
  const students = await studentsAt(server, code, 2);
  await instructor.rule({ type: 'seat', all: false });
  await Promise.all(students.map((student) => student.enterRoom()));
  const room = instructor.desk.rooms[0] ?? '';
  await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0, beside: true });
  for (const type of ['fill', 'start'] as const) {
    await instructor.request('arrange', { id: instructor.newId(), command: { type }, room });
  }
  await instructor.until(() => instructor.desk.played.length > 0, 'the game');
  return { instructor, students, code, room, session: instructor.desk.played[0]?.session ?? '' };
}

type Asking = { readonly [Name in RequestName]: readonly [Name, Requests[Name]] }[RequestName];

/** All that only the instructor may, about these ids. */
function instructorsRequests({ room, session }: Pick<School, 'room' | 'session'>, student: string): readonly Asking[] {
  const commands: readonly ClassCommand[] = [
    { type: 'settle', settings: CLASS_DEFAULTS },
    { type: 'lock', on: true },
    { type: 'set-joining', joining: 'no-pin' },
    { type: 'seat', all: true },
    { type: 'move', student, place: { room, seat: 'A1', role: 'player' } },
    { type: 'move', student, place: null },
    { type: 'swap', students: [student, student] },
    { type: 'remove', student },
    { type: 'close', room },
    { type: 'go', from: 0, to: 1 },
    { type: 'set-steps', steps: ONE_GAME },
    { type: 'keep-lesson', lesson: oneOfficer },
    { type: 'drop-lesson', lesson: oneOfficer.id },
    { type: 'advance-discussion', discussion: 1, stage: 'revealed' },
    { type: 'hold-nights', on: false },
  ];
  return [
    ...commands.map((command, i): Asking => ['teach', { id: `command-${i}-${student}`, command }]),
    ['relink', { token: newToken() }],
    ['records', { command: { type: 'let-in', students: [student] } }],
    ['records', { command: { type: 'replace-link', record: `r${student}` } }],
    ['unclear', { command: { type: 'merge', from: `r${student}`, into: 'rs1' } }],
    ['mergeTries', { from: `r${student}`, into: 'rs1' }],
    ['nameStudent', { student, name: 'Mallory' }],
    ['nameStudent', { student, name: null }],
    ['roster', { students: listed('Mallory'), only: true }],
    ['nudge', { student }],
    ['hint', { student }],
    ['session', { session }],
    ['lesson', { lesson: oneOfficer.id }],
    ['results', { assignment: 1 }],
    ['deleteSession', { session }],
    ['lead', { cursor: { session, seq: 1, at: 0, eyes: 'all' } }],
    ['lead', { cursor: null }],
  ];
}

const ask = async (player: LivePlayer, [name, payload]: Asking) => player.request(name, payload);
const logs = async ({ code, room }: School) => [await store.read(`class/${code}`), await store.read(`room/${room}`)];

describe('acting for others', () => {
  test('every instructor’s request is refused for students and strangers, whatever ids it names, and has no effect', async () => {
    const here = await school();
    const elsewhere = await school();
    const waiting = new LiveStudent(server.origin, 'waiting');
    await waiting.attend(here.code, 'Late');
    const stranger = new LiveStudent(server.origin, 'stranger');
    for (const { instructor } of [here, elsewhere]) await instructor.rule({ type: 'keep-lesson', lesson: oneOfficer });
    const before = [await logs(here), await logs(elsewhere)];
    const own = { room: here.room, session: here.session };
    const others = { room: elsewhere.room, session: elsewhere.session };
    const nothing = { room: 'NNNNNN', session: 'nothing' };
    const roles: readonly (readonly [LivePlayer | undefined, string])[] = [
      [here.students[0], 'not-instructor'],
      [waiting, 'not-instructor'],
      [elsewhere.students[0], 'not-instructor'],
      [stranger, 'not-entered'],
    ];
    for (const [player, code] of roles) {
      for (const [ids, student] of [
        [own, 's1'],
        [own, 's2'],
        [others, 's1'],
        [nothing, 's99'],
      ] as const) {
        for (const request of instructorsRequests(ids, student)) {
          expect(player && (await ask(player, request)), `${request[0]} ${student}`).toEqual({
            ok: false,
            code,
            params: {},
          });
        }
      }
    }
    expect([await logs(here), await logs(elsewhere)]).toEqual(before);
  });

  test('an instructor cannot act on the rooms or games of another class', async () => {
    const here = await school();
    const elsewhere = await school();
    const before = await logs(elsewhere);
    const foreign = { room: elsewhere.room, session: elsewhere.session };
    const told = async (request: Asking) => {
      const answer = await ask(here.instructor, request);
      return answer.ok ? 'ok' : answer.code;
    };
    expect(await told(['teach', { id: 'foreign-close', command: { type: 'close', room: foreign.room } }])).toBe(
      'not-in-class',
    );
    const place = { room: foreign.room, seat: 'A1', role: 'player' } as const;
    expect(await told(['teach', { id: 'foreign-move', command: { type: 'move', student: 's1', place } }])).toBe(
      'not-in-class',
    );
    expect(await told(['session', { session: foreign.session }])).toBe('unknown-session');
    expect(await told(['deleteSession', { session: foreign.session }])).toBe('unknown-session');
    expect(await told(['nudge', { student: 's9' }])).toBe('unknown-student');
    expect(await told(['hint', { student: 's9' }])).toBe('unknown-student');
    const { token } = here.instructor;
    expect(await told(['enter', { code: foreign.room, token, session: null, have: 0 }])).toBe('bad-token');
    expect(await told(['enterClass', { code: elsewhere.code, token }])).toBe('bad-token');
    expect(await logs(elsewhere)).toEqual(before);
  });

  test('the instructor is refused when answering a question as a student', async () => {
    const { instructor } = await school();
    const command = { type: 'vote', discussion: 1, option: 'a' } as const;
    const answer = await instructor.request('study', { id: 'a-vote-by-hand', command });
    expect(answer).toMatchObject({ ok: false, code: 'not-student' });
  });
});

describe('the instructor’s link', () => {
  test('stops working once it is replaced, and everyone who was using it is removed at once', async () => {
    const { instructor, code, room } = await school();
    const thief = instructorAt(server);
    thief.code = code;
    await thief.enterClass(instructor.token);
    const old = instructor.token;
    const token = newToken();
    await thief.request('enter', { code: room, token: old, session: null, have: 0, beside: true });
    expect(await instructor.request('relink', { token })).toEqual({ ok: true });
    await thief.until(() => thief.received.some(({ name }) => name === 'outOfClass'), 'being out of the class');
    await thief.until(() => thief.received.some(({ name }) => name === 'out'), 'being out of the room');
    expect(await thief.teach({ type: 'lock', on: true })).toMatchObject({ ok: false, code: 'not-entered' });
    const pause = { id: 'stolen-command', command: { type: 'pause' }, room } as const;
    expect(await thief.request('act', pause)).toMatchObject({ ok: false, code: 'not-entered' });
    expect(await thief.enterClass(old)).toMatchObject({ ok: false, code: 'bad-token' });
    const again = await thief.request('enter', { code: room, token: old, session: null, have: 0 });
    expect(again).toMatchObject({ ok: false, code: 'bad-token' });
    expect(await instructor.enterClass(token)).toMatchObject({ ok: true });
    const entered = await instructor.request('enter', { code: room, token, session: null, have: 0, beside: true });
    expect(entered).toMatchObject({ ok: true, room: { you: { host: true } } });
  });

  test('opens no room with the old link while its replacement is being stored there', async () => {
    const slow = moodyStore();
    const other = await startServer({ store: slow });
    const instructor = instructorAt(other);
    const code = await instructor.openClass();
    const [student] = await studentsAt(other, code, 1);
    await instructor.rule({ type: 'seat', all: false });
    // Else the commit that is held below may be that of the seating.
    await student?.enterRoom();
    const room = instructor.desk.rooms[0] ?? '';
    const thief = instructorAt(other);
    slow.slowCommits = true;
    const relinked = instructor.request('relink', { token: newToken() });
    await eventually(() => slow.waiting() === 1, 'the class to be on its way');
    slow.letGo();
    expect(await relinked).toEqual({ ok: true });
    await eventually(() => slow.waiting() === 1, 'the room to be on its way');
    const place = { code: room, token: instructor.token, session: null, have: 0, beside: true } as const;
    expect(await thief.request('enter', place)).toMatchObject({ ok: false, code: 'bad-token' });
    slow.slowCommits = false;
    slow.letGo();
    expect(await thief.request('enter', place)).toMatchObject({ ok: false, code: 'bad-token' });
    await other.close();
  });

  test('can be recovered with the right passphrase only', async () => {
    const { instructor, code } = await school();
    const owner = instructorAt(server);
    owner.code = code;
    const token = newToken();
    const wrong = await owner.request('recover', { code, passphrase: 'a guess', token });
    expect(wrong).toMatchObject({ ok: false, code: 'wrong-passphrase' });
    expect(await owner.request('recover', { code, passphrase: 'correct horse', token })).toEqual({ ok: true });
    expect(await owner.enterClass(token)).toMatchObject({ ok: true });
    expect(await owner.enterClass(instructor.token)).toMatchObject({ ok: true });
  });

  const recover = async (from: string, code: string, passphrase: string) => {
    const socket = await RawSocket.connect(server.origin, { localAddress: from });
    const answer = await socket.request('recover', JSON.stringify({ code, passphrase, token: newToken() }));
    socket.close();
    return answer.ok === true ? 'ok' : answer.code;
  };

  test('throttles a flood of passphrase guesses, but the right one still gets in from the same address', async () => {
    await server.close();
    const clock = fakeClock();
    server = await startServer({ store, clock });
    const code = await instructorAt(server).openClass(undefined, 'correct horse');
    const guesser = await RawSocket.connect(server.origin);
    const ask = (passphrase: string) =>
      guesser.request('recover', JSON.stringify({ code, passphrase, token: newToken() }));
    const answers: RawAnswer[] = [];
    const tried = LIMITS.passphrasesPerAddress + 1;
    const guesses = Array.from({ length: tried + 10 }, async (_, i) => answers.push(await ask(`a guess, ${i}`)));
    await eventually(() => answers.length === tried, 'the first answers');
    if (process.platform === 'linux') {
      // Elsewhere nobody has to wait at all.
      expect(await recover('127.0.0.2', code, 'correct horse')).toBe('ok');
    }
    expect(answers).toHaveLength(tried);
    const owner = recover('127.0.0.1', code, 'correct horse');
    let isIn = false;
    void owner.then(() => (isIn = true));
    await eventually(() => {
      clock.advance(LIMITS.passphraseMs);
      return isIn;
    }, 'the owner');
    expect(await owner).toBe('ok');
    guesser.close();
    await Promise.allSettled(guesses);
  });

  test('needs a passphrase of at least 8 characters if one is set', async () => {
    const open = async (passphrase: string) =>
      instructorAt(server).request('openClass', { token: newToken(), passphrase });
    expect(await open('  1234567  ')).toEqual({ ok: false, code: 'short-passphrase', params: { least: 8 } });
    expect(await open('12345678')).toMatchObject({ ok: true });
    expect(await open('六点一起进攻呀啊')).toMatchObject({ ok: true });
  });

  test('cannot be recovered if the class has no passphrase', async () => {
    const instructor = instructorAt(server);
    const code = await instructor.openClass();
    expect(instructor.desk.recoverable).toBe(false);
    const answer = await instructor.request('recover', { code, passphrase: ' ', token: newToken() });
    expect(answer).toMatchObject({ ok: false, code: 'wrong-passphrase' });
  });

  test('a server that has a class password opens no class without it', async () => {
    const guarded = await startServer({ classPassword: 'school' });
    const instructor = instructorAt(guarded);
    const token = newToken();
    for (const given of [{}, { password: 'wrong' }]) {
      expect(await instructor.request('openClass', { token, ...given })).toMatchObject({
        ok: false,
        code: 'wrong-password',
      });
    }
    expect(await instructor.request('openClass', { token, password: 'school' })).toMatchObject({ ok: true });
    await guarded.close();
  });
});

test('a student is never sent the roster, other students’ answers or the instructor’s token', async () => {
  const { instructor, students, code } = await school();
  const [one, other] = students;
  const from = one?.received.length ?? 0;
  await instructor.request('roster', {
    students: [{ name: 'Secret Name', id: 'Secret Id', email: 'secret@x.edu', username: null }],
    only: false,
  });
  await new LiveStudent(server.origin, 'late').attend(code, 'Late');
  const question = { text: 'When?', options: ['At dawn', 'At dusk'], answer: 0 };
  const vote = { kind: 'vote', minutes: null, question, reasons: true } as const;
  await instructor.rule({ type: 'set-steps', steps: [{ kind: 'arrive', minutes: null }, vote] });
  await instructor.go(1);
  for (const stage of ['talk', 'second-vote'] as const)
    await instructor.rule({ type: 'advance-discussion', discussion: 1, stage });
  const command = { type: 'vote', discussion: 1, option: 'b' } as const;
  expect(await other?.request('study', { id: 'a-private-vote', command })).toEqual({ ok: true });
  expect(await other?.request('reason', { discussion: 1, text: 'Secret Reason' })).toEqual({ ok: true });
  await one?.enterClass(code, one.token);
  expect(one?.desk.discussion).toMatchObject({ stage: 'second-vote', outcome: null });
  const seen = (one?.received ?? []).slice(from);
  const text = JSON.stringify(seen);
  for (const hidden of [
    'Secret Name',
    'Secret Id',
    'secret@',
    'Late',
    'Secret Reason',
    '"key"',
    'roster',
    'students',
    '"s2"',
    instructor.token,
  ]) {
    expect(text, hidden).not.toContain(hidden);
  }
  const allowed = [
    'role',
    'code',
    'student',
    'name',
    'more',
    'place',
    'roomNumber',
    'waiting',
    'partners',
    'marks',
    'activity',
    'warmUp',
    'quiz',
    'discussion',
    'homework',
    'corrections',
    'termStamp',
    'hasPin',
    'stalled',
  ];
  const frames = seen.filter(({ name }) => name === 'class');
  expect(frames.length).toBeGreaterThan(0);
  for (const { data } of frames) expect(Object.keys(data as object).sort()).toEqual([...allowed].sort());
});

test('a strict roster and a lock keep newcomers out, while existing students can still enter', async () => {
  const { instructor, students, code } = await school();
  const come = async (name: string) => {
    const answer = await new LiveStudent(server.origin, name).attend(code, name);
    return answer.ok ? 'ok' : answer.code;
  };
  await instructor.request('roster', { students: listed('王小明', 'Anna'), only: true });
  expect(await come('Mallory')).toBe('not-on-roster');
  expect(await come('anna')).toBe('ok');
  await instructor.rule({ type: 'lock', on: true });
  expect(await come('王小明')).toBe('class-locked');
  const [one] = students;
  expect(await one?.enterClass(code, one.token)).toMatchObject({ ok: true });
});
