import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { MAX_ATTEMPTS } from '#shared/class/homework/homework.ts';
import { classStream, roomStream } from '#shared/host/base/stream-names.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import type { AttemptView } from '#shared/wire/class-view.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';
import { attendByName } from '../../../../support/by-name.ts';
import { eventually, metricAt } from '../../../../support/eventually.ts';
import { instructorAt, type LiveInstructor } from '../../../../support/live-class.ts';
import { LivePlayer } from '../../../../support/live-player.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';
import { modelMove } from '../../../../support/scene-table.ts';
import { scriptLesson } from '../../../../support/script-lesson.ts';
import { accepted } from '../../../../support/term-class.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const ALL = ['A1', 'A2', 'A3'] as const;
/** Letters at once, and bots that do not wait. */
const AT_ONCE = { pace: [0, 0], dawn: 0, valley: { ...oneOfficer.valley, walk: [0, 0] } } as const;
const QUICK: Lesson = { ...oneOfficer, ...AT_ONCE, id: 'quick' };
/** A version-1 lesson with three questions, in which officer 1 plays freely. */
const SCRIPTED: Lesson = {
  ...scriptLesson('one-after-another'),
  ...AT_ONCE,
  id: 'scripted',
  seats: ['P1'],
  questions: (['promise', 'accepted', 'accepted'] as const).map((kind) => {
    return { at: { type: 'delivered', kind, to: 'P1' }, ask: 'chosen' };
  }),
};

let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let code: string;
/** What the calendar says, in milliseconds since 1970. */
let today: number;
const open: LivePlayer[] = [];

beforeEach(async () => {
  today = 1_000_000;
  store = memoryStore(() => today);
  server = await startServer({ store, wallTime: () => today });
  instructor = instructorAt(server);
  code = await instructor.openClass();
  await instructor.rule({ type: 'keep-lesson', lesson: QUICK });
  await handOut();
});
afterEach(async () => {
  for (const player of open.splice(0)) player.close();
  instructor.close();
  await server.close();
});

const handOut = (until: number | null = null): Promise<void> =>
  instructor.rule({ type: 'assign', lesson: QUICK.id, own: true, title: 'Week 3', until });

/** Hands it out as assignment 2. */
async function handOutScripted(): Promise<void> {
  await instructor.rule({ type: 'keep-lesson', lesson: SCRIPTED });
  await instructor.rule({ type: 'assign', lesson: SCRIPTED.id, own: true, title: null, until: null });
}

/** A connection from home, which has entered no class. */
function stranger(name = 'Li'): LivePlayer {
  const player = new LivePlayer(server.origin, name);
  open.push(player);
  return player;
}

/** Signs a new browser in under this name, and returns its token. */
async function browserOf(name: string): Promise<string> {
  const browser = stranger(name);
  const request = { code, name, token: newToken(), fromHome: true };
  return accepted(await attendByName((one) => browser.request('attend', one), request)).token;
}

const begin = (token: string, rest: Partial<Requests['attempt']> = {}): Promise<Answer<'attempt'>> =>
  stranger().request('attempt', { code, assignment: 1, role: 'P1', token, ...rest });

/** At the table of a new attempt. */
async function playing(name = 'Li', assignment = 1): Promise<LivePlayer> {
  const player = stranger(name);
  const begun = accepted(await begin(await browserOf(name), { assignment }));
  player.code = begun.code;
  player.token = begun.token;
  expect(await player.enter()).toMatchObject({ ok: true });
  await player.until(() => player.room?.phase === 'playing', 'the game');
  await player.enter(true);
  return player;
}

/** As far as a time is chosen and P1 knows it. */
async function decideTime(player: LivePlayer): Promise<void> {
  const heard = (kind: string): number =>
    [...player.view.received.values()].filter((one) => one.letter.kind === kind).length;
  await player.do({ type: 'prepare', to: ALL, n: 1 });
  await player.until(() => heard('promise') >= 2, 'promises');
  await player.do({ type: 'accept', to: ALL, n: 1, value: '06:00' });
  await player.until(() => heard('accepted') >= 2, 'votes');
}

/** Does what the scene asks, until `stop` holds. */
async function follow(player: LivePlayer, stop: () => boolean): Promise<void> {
  while (!stop()) await player.do(modelMove(player.view) ?? expect.fail('nothing is asked'));
}

async function end(player: LivePlayer): Promise<void> {
  await player.do({ type: 'dawn', within: 0 });
  await player.until(() => player.verdict !== null, 'the verdict');
}

async function results(assignment = 1): Promise<readonly AttemptView[]> {
  const answer = await instructor.request('results', { assignment });
  return answer.ok ? answer.attempts : expect.fail(answer.code);
}

const scored = (count: number): Promise<void> =>
  instructor.until(() => instructor.desk.assignments[0]?.scored === count, `${count} results`);

describe('a student with the assignment’s link', () => {
  test('sees the lesson without its secrets, and plays alone among bots at the exam level', async () => {
    const player = stranger();
    const looked = await player.request('assignment', { code, assignment: 1 });
    expect(looked).toMatchObject({
      ok: true,
      assignment: { assignment: 1, title: 'Week 3', lesson: { id: 'quick', level: 'exam' }, until: null, open: true },
    });
    expect(JSON.stringify(looked)).not.toMatch(/"valley"|"scene"|"expect"/);
    const { room } = await playing();
    expect(room).toMatchObject({
      class: code,
      attempt: 1,
      you: { seat: 'P1', role: 'player', host: false, name: 'Li' },
    });
    expect(room?.game?.header.level).toBe('exam');
    expect(room?.settings).toBeNull();
    expect(room?.seats.filter(({ bot }) => bot)).toHaveLength(5);
    // Nobody of them is in the class, nor is the room one that it seats.
    expect(instructor.desk.students).toEqual([]);
    expect(instructor.desk.rooms).toEqual([]);
  });

  test('cannot change seats or settings, end the game at once, or see the record', async () => {
    const player = await playing();
    const settings = { ...instructor.desk.settings.room };
    const refusals = [
      await player.arrange({ type: 'stand' }),
      await player.arrange({ type: 'sit', seat: 'A1' }),
      await player.arrange({ type: 'settle', settings }),
      await player.arrange({ type: 'speed', speed: 8 }),
      await player.arrange({ type: 'release' }),
      await player.act({ type: 'end' }),
      await player.request('record', {}),
      await player.request('results', { assignment: 1 }),
    ];
    expect(refusals.map((one) => (one.ok ? 'ok' : one.code))).toEqual([
      'class-seats',
      'class-seats',
      'not-host',
      'not-host',
      'not-host',
      'not-your-act',
      'record-closed',
      'not-entered',
    ]);
    // Alone they keep nobody waiting.
    expect(await player.act({ type: 'pause' })).toMatchObject({ ok: true });
    expect(await player.act({ type: 'resume' })).toMatchObject({ ok: true });
  });

  test('is sent no cues for the next move in a lesson of format version 1', async () => {
    await handOutScripted();
    const player = await playing('Li', 2);
    expect(player.room?.lesson).toMatchObject({ id: 'scripted' });
    expect(player.room?.you.part).toMatchObject({ cues: [], rests: false });
  });

  test('cannot begin an attempt with an unknown class, assignment or seat, or without signing in', async () => {
    const token = await browserOf('Li');
    expect(await begin(token, { code: 'ZZZZZZ' })).toMatchObject({ code: 'unknown-class' });
    expect(await begin(token, { assignment: 2 })).toMatchObject({ code: 'unknown-assignment' });
    expect(await begin(token, { role: 'A3' })).toMatchObject({ code: 'no-such-seat' });
    for (const other of [newToken(), instructor.token]) expect(await begin(other)).toMatchObject({ code: 'bad-token' });
    const looked = await stranger().request('assignment', { code, assignment: 9 });
    expect(looked).toMatchObject({ code: 'unknown-assignment' });
    expect(await results()).toEqual([]);
  });

  /** The server starts anew, and so many more attempts were begun and left. */
  async function abandon(count: number): Promise<void> {
    await server.close();
    const stream = classStream(code);
    const lines = Array.from({ length: count }, (_, i) =>
      JSON.stringify({
        type: 'attempted',
        assignment: 1,
        person: `p${i + 3}`,
        token: `t${i}`,
        room: `R${i}`,
        role: 'P1',
        at: 0,
      }),
    );
    await store.commit([{ stream, after: (await store.lengths([stream])).get(stream) ?? 0, lines, commands: [] }]);
    server = await startServer({ store, wallTime: () => today });
  }

  test('can begin a full assignment in place of an attempt that ended without a move, but never of an unfinished one', async () => {
    const unfinished = await playing('Wang');
    await unfinished.do({ type: 'accept', to: ALL, n: 1, value: '06:00' });
    const idle = await playing('Nobody');
    await end(idle);
    await scored(1);
    await abandon(MAX_ATTEMPTS - 2);
    expect(await begin(await browserOf('Li'))).toMatchObject({ ok: true, number: 1 });
    await eventually(async () => (await store.read(roomStream(idle.code))).length === 0, 'the end of its room');
    expect(await begin(await browserOf('Bo'))).toMatchObject({ code: 'attempts-used' });
    expect(await begin(unfinished.token)).toMatchObject({ code: unfinished.code, number: 1 });
  });
});

describe('an attempt’s result', () => {
  test('is computed by the server when the game ends, and reaches the dashboard at once', async () => {
    const player = await playing();
    today += 5000;
    await follow(player, () => player.view.ended);
    await scored(1);
    expect(instructor.desk.assignments).toMatchObject([{ attempts: 1, scored: 1, lesson: { questions: 1 } }]);
    const [attempt] = await results();
    expect(attempt).toMatchObject({
      person: 'p1',
      name: 'Li',
      number: 1,
      role: 'P1',
      begun: 1_000_000,
      kept: true,
      result: {
        ended: 1_005_000,
        outcome: 'consensus',
        goals: [true, true, true, true],
        broken: [],
        answers: ['right'],
      },
    });
    // The whole of it, for whoever played, and for the instructor.
    expect(await player.request('record', {})).toMatchObject({ ok: true });
    const session = await instructor.request('session', { session: attempt?.session ?? '' });
    expect(session).toMatchObject({ ok: true, players: { m2: 'p1' } });
    expect(instructor.desk.played).toMatchObject([{ assignment: 1, lesson: 'quick', session: attempt?.session }]);
  });

  test('lists the rules that the student broke', async () => {
    const player = await playing();
    await player.do({ type: 'accept', to: ALL, n: 1, value: '06:00' });
    await end(player);
    await scored(1);
    const [attempt] = await results();
    expect(attempt?.result).toMatchObject({ goals: [false, false, false, false] });
    expect(attempt?.result?.broken).toContainEqual({ rule: 'O1', root: true });
  });

  test('is numbered per person, and is empty for an unfinished attempt', async () => {
    const first = await playing('Li');
    await end(first);
    await begin(first.token);
    await playing('Wang');
    await scored(1);
    expect((await results()).map(({ person, number, result }) => [person, number, result?.outcome ?? null])).toEqual([
      ['p1', 1, 'undecided'],
      ['p1', 2, null],
      ['p2', 1, null],
    ]);
    expect(instructor.desk.played.map(({ session }) => session)).toEqual([first.session]);
  });

  test('a lesson’s question is marked by the first answer, and earns nothing if the game ends before it is answered', async () => {
    const wrong = await playing('Li');
    const early = await playing('Wang');
    for (const player of [wrong, early]) await follow(player, () => player.view.cue?.task === 'ask');
    const { key, options } = cuedQuestion(paxos, wrong.view) ?? expect.fail('no question');
    const choice = { type: 'choose', step: wrong.view.cue?.step ?? 0 } as const;
    await wrong.do({ ...choice, option: options.find(({ id }) => id !== key)?.id ?? '' });
    expect(await wrong.act({ ...choice, option: key })).toMatchObject({ code: 'after-end' });
    await end(early);
    expect(await early.act({ ...choice, option: key })).toMatchObject({ ok: false });
    await scored(2);
    expect((await results()).map(({ result }) => result?.answers)).toEqual([['wrong'], [null]]);
  });

  test('a scene goes on past a skipped question, which is marked like one that was never answered', async () => {
    const skipping = await playing('Li');
    const early = await playing('Wang');
    for (const player of [skipping, early]) await follow(player, () => player.view.cue?.task === 'ask');
    await skipping.do({ type: 'choose', step: skipping.view.cue.step, option: null });
    await end(early);
    await scored(2);
    expect((await results()).map(({ result }) => result.answers)).toEqual([[null], [null]]);
    const { marks } = await instructor.request('marks', { scope: { assignment: 1 } });
    expect(marks.p1).toMatchObject({ understanding: marks.p2.understanding, byConcept: marks.p2.byConcept });
  });

  test('in a lesson of format version 1, only the first answer given after the question is due counts', async () => {
    await handOutScripted();
    const player = await playing('Li', 2);
    const say = (question: number, answer: boolean) => player.arrange({ type: 'reply', question, answer });
    // Before anything has happened: it is logged, and counts for nothing.
    expect(await say(1, true)).toEqual({ ok: true });
    await decideTime(player);
    expect(await say(0, true)).toEqual({ ok: true });
    expect(await say(0, false)).toMatchObject({ code: 'no-question' });
    await end(player);
    expect(await say(2, true)).toMatchObject({ code: 'no-question' });
    await instructor.until(() => instructor.desk.assignments[1]?.scored === 1, 'the result');
    expect((await results(2))[0]?.result?.answers).toEqual(['right', null, null]);
  });

  test.each(['scored', 'played'])(
    'is restored after a restart if the events from "%s" on were never written',
    async (type) => {
      const player = await playing();
      await end(player);
      await scored(1);
      await server.close();
      await unwrite(classStream(code), type);
      server = await startServer({ store, wallTime: () => today });
      const { token } = instructor;
      instructor = instructorAt(server);
      instructor.code = code;
      expect(await instructor.enterClass(token)).toMatchObject({ ok: true });
      await scored(1);
      expect(await results()).toMatchObject([{ session: player.session, result: { outcome: 'undecided' } }]);
    },
  );

  test('stays empty for an abandoned game, which opening the dashboard does not resume', async () => {
    const player = await playing();
    await server.close();
    const before = await store.read(`session/${player.session ?? ''}`);
    server = await startServer({ store, wallTime: () => today });
    const { token } = instructor;
    instructor = instructorAt(server);
    instructor.code = code;
    await instructor.enterClass(token);
    expect(await results()).toMatchObject([{ result: null }]);
    expect(await metricAt(server.origin, 'rooms')).toBe(0);
    expect(await store.read(`session/${player.session ?? ''}`)).toEqual(before);
  });
});

describe('the instructor', () => {
  test('can close an assignment, which refuses new attempts but still scores a running one', async () => {
    const player = await playing();
    await instructor.rule({ type: 'set-assignment', assignment: 1, open: false, until: null });
    const wang = await browserOf('Wang');
    expect(await begin(wang)).toMatchObject({ code: 'assignment-closed' });
    const looked = await stranger().request('assignment', { code, assignment: 1 });
    expect(looked).toMatchObject({ ok: true, assignment: { open: false } });
    await end(player);
    await scored(1);
    expect(await begin(player.token)).toMatchObject({ code: 'assignment-closed' });
    await instructor.rule({ type: 'set-assignment', assignment: 1, open: true, until: today + 1000 });
    expect(await begin(player.token)).toMatchObject({ ok: true });
    today += 1000;
    expect(await begin(wang)).toMatchObject({ code: 'assignment-closed' });
  });

  test('can delete an assignment with its names, while a running game goes on', async () => {
    const player = await playing();
    expect((await store.names(classStream(code))).get('p1')).toBe('Li');
    await instructor.rule({ type: 'drop-assignment', assignment: 1 });
    expect(instructor.desk.assignments).toEqual([]);
    expect(await instructor.request('results', { assignment: 1 })).toMatchObject({ code: 'unknown-assignment' });
    expect(await begin(player.token)).toMatchObject({ code: 'unknown-assignment' });
    await eventually(async () => !(await store.names(classStream(code))).has('p1'), 'the name to be forgotten');
    expect(await store.names(`room/${player.code}`)).toEqual(new Map());
    await end(player);
  });

  test('can erase a name from the results, the roster and the room, and the results keep the pseudonym', async () => {
    const player = await playing();
    const [li, bo] = ['Li', 'Bo'].map((name) => ({
      name,
      id: `id of ${name}`,
      email: `${name}@x.edu`,
      username: null,
    }));
    await instructor.request('roster', { students: [li, bo].filter((one) => one !== undefined), only: false });
    await end(player);
    await scored(1);
    expect(await instructor.request('nameStudent', { student: 'p1', name: 'Wu' })).toMatchObject({
      code: 'unknown-student',
    });
    expect(await instructor.request('nameStudent', { student: 'p1', name: null })).toEqual({ ok: true });
    expect(await results()).toMatchObject([{ person: 'p1', name: null, result: { outcome: 'undecided' } }]);
    await eventually(
      async () => (await store.names(`room/${player.code}`)).size === 0,
      'the name in the room to be forgotten',
    );
    expect(JSON.stringify(await store.names(classStream(code)))).not.toContain('Li');
    const listed = [...(await store.names(`roster/${code}`)).values()];
    expect(listed.join().match(/[\w ]+(?=@x.edu)|id of \w+/g)).toEqual(['id of Bo', 'Bo']);
  });

  test('can delete an attempt’s record, which deletes its result too', async () => {
    const player = await playing();
    await end(player);
    await scored(1);
    expect(await instructor.request('deleteSession', { session: player.session ?? '' })).toEqual({ ok: true });
    await instructor.until(() => instructor.desk.played.length === 0, 'the game to be gone');
    expect(await results()).toEqual([]);
    expect(await store.read(`session/${player.session ?? ''}`)).toEqual([]);
  });

  test('hosts the room of every attempt, and needs the new link once the old one is replaced', async () => {
    const player = await playing();
    const enter = (token: string) =>
      instructor.request('enter', { code: player.code, token, session: null, have: 0, beside: true });
    const old = instructor.token;
    expect(await enter(old)).toMatchObject({ ok: true, room: { you: { host: true, role: 'instructor' } } });
    const next = newToken();
    expect(await instructor.request('relink', { token: next })).toEqual({ ok: true });
    await eventually(async () => (await enter(next)).ok, 'the new link to open the room');
    expect(await enter(old)).toMatchObject({ ok: false });
  });
});

/** The class as it was before the first event of this type was written. */
async function unwrite(stream: string, type: string): Promise<void> {
  const lines = (await store.read(stream)).flatMap((stretch) => stretch.lines);
  const first = lines.findIndex((line) => line.includes(`"type":"${type}"`));
  expect(first).toBeGreaterThan(0);
  await store.remove(stream);
  await store.commit([{ stream, after: 0, lines: lines.slice(0, first), commands: [] }]);
}
