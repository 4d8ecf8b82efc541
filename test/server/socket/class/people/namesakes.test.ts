/** A student is their key, and a name is only a label: at the door, in assignments, and when the roster changes. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import type { SelfIdentification } from '#shared/class/people/roster/identify.ts';
import type { RosterEntry } from '#shared/class/people/roster/roster.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { attendByName } from '../../../../support/by-name.ts';
import { instructorAt, LiveStudent, type LiveInstructor } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let code: string;

beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
  instructor = instructorAt(server);
  code = await instructor.openClass();
});
afterEach(async () => {
  await server.close();
});

const entry = (name: string, id: string | null = null, email: string | null = null): RosterEntry => ({
  name,
  id,
  email,
  username: null,
});
const ROSTER = [entry('王伟', '001', 'one@x.edu'), entry('王伟', '002', 'two@x.edu'), entry("Sean O'Dell", '003')];

const upload = (students: readonly RosterEntry[], only = false) =>
  instructor.request('roster', { students: [...students], only });
const stranger = () => new LiveStudent(server.origin, 'stranger');
function attend(name: string, said: Omit<SelfIdentification, 'name'> = {}) {
  const line = stranger();
  return attendByName((request) => line.request('attend', request), { code, name, token: newToken(), ...said });
}

async function desk() {
  const answer = await instructor.request('enterClass', { code, token: instructor.token });
  if (!answer.ok || answer.class.role !== 'instructor') throw new Error('no dashboard');
  return answer.class;
}

/** Each participant's name, and the id of their roster entry. */
async function matched(people?: readonly { name: string | null; record: string }[]) {
  const { students } = await desk();
  const answer = await instructor.request('records', {});
  const records = answer.ok ? answer.records : [];
  return (people ?? students).map((one) => [one.name, records.find(({ record }) => record === one.record)?.id]);
}

/** Each record's pseudonyms. */
async function pseudonyms() {
  const { records } = await instructor.request('records', {});
  return records.map(({ aliases }) => aliases.map(({ who }) => who));
}

async function restart(): Promise<void> {
  const { token } = instructor;
  await server.close();
  server = await startServer({ store });
  instructor = instructorAt(server);
  instructor.code = code;
  await instructor.enterClass(token);
}

async function bothJoin(only = false): Promise<void> {
  await upload(ROSTER, only);
  await attend('王伟', { identifier: '００２' });
  await attend('王伟', { identifier: 'ONE@x。edu' });
}

describe('with a roster', () => {
  test('a line is a duplicate only if both its identifier and its name are repeated', async () => {
    const others = [entry('Wang Wei', '001'), entry('Li'), entry('Li')];
    await upload([...ROSTER, entry('王伟', '001'), ...others]);
    expect((await desk()).roster).toEqual([...ROSTER, ...others]);
  });

  test.each([true, false])(
    'students with the same name must say which one they are, and keep their entries after a restart (strict: %s)',
    async (only) => {
      await bothJoin(only);
      expect(await attend('王伟')).toEqual({ ok: false, code: 'which-student', params: { name: '王伟' } });
      await restart();
      expect(await matched()).toEqual([
        ['王伟', '002'],
        ['王伟 (2)', '001'],
      ]);
    },
  );

  test('a namesake’s new browser goes to their own entry, although both have the same PIN', async () => {
    await bothJoin();
    const { token } = await attend('王伟', { identifier: '001' });
    expect(await stranger().enterClass(code, token)).toMatchObject({ class: { student: 's2' } });
    expect(await pseudonyms()).toEqual([['s2'], ['s1'], []]);
  });

  test('the replies to a join do not reveal whether an id belongs to another student', async () => {
    await upload(ROSTER);
    expect(await attend('王伟', { identifier: '003' })).toEqual(await attend('王伟', { identifier: '999' }));
    expect(await attend('王伟', { identifier: '999' })).toMatchObject({ code: 'wrong-identifier' });
    expect(await attend('003')).toMatchObject({ ok: true });
    expect(await attend('Sean O’Dell', { identifier: '999' })).toMatchObject({ ok: true });
  });

  test('without an identifier, a namesake is unlisted until the instructor matches them', async () => {
    await upload(ROSTER, true);
    expect(await attend('王伟', { identifier: null })).toMatchObject({ code: 'which-student' });
    await upload(ROSTER);
    await attend('王伟', { identifier: '001' });
    expect(await attend('王伟', { identifier: null })).toMatchObject({ ok: true, name: '王伟 (2)' });
    expect((await matched())[1]).toEqual(['王伟 (2)', null]);
    const match = (key: string) => instructor.request('nameStudent', { student: 's2', name: '王伟', key });
    expect(await match('id:009')).toMatchObject({ code: 'not-on-roster' });
    await match('id:002');
    expect((await matched())[1]).toEqual(['王伟 (2)', '002']);
  });

  test('a strict roster of names gives each namesake an entry, and any further one is off the roster', async () => {
    await upload([entry('Li'), entry('Li')], true);
    await attend('Li');
    expect(await attend('Li', { namesake: true })).toMatchObject({ ok: true });
    expect(await attend('Li', { namesake: true })).toMatchObject({ name: 'Li (3)' });
    expect((await desk()).students.map(({ listed }) => listed)).toEqual([true, true, false]);
  });

  test.each(['Sean O’Dell', 'sean odell', 'O`Dell, Sean', 'Ｓｅａｎ　Ｏ＇Ｄｅｌｌ'])(
    'the spelling %s matches the student’s roster entry',
    async (name) => {
      await upload(ROSTER, true);
      await attend(name);
      expect((await matched())[0]?.[1]).toBe('003');
    },
  );

  test.each([
    ['reordered', [ROSTER.toReversed()], ['002', '001', '003']],
    [
      'with corrected names',
      [[entry('王玮', '001'), entry('王伟', '002'), entry('Shaun Odell', '003')]],
      ['002', '001', '003'],
    ],
    [
      'with corrected ids',
      [[entry('王伟', '1', 'one@x.edu'), entry('王伟', '2', 'two@x.edu'), entry("Sean O'Dell", '3')]],
      ['2', '1', '3'],
    ],
    ['without one namesake', [[entry('王伟', '001')]], [null, '001', null]],
    ['removed and uploaded again', [[], ROSTER], ['002', '001', '003']],
  ])('students keep their entries when the roster is %s', async (_how, rosters, ids) => {
    await bothJoin();
    await attend('Sean ODell');
    for (const roster of rosters) await upload(roster);
    await restart();
    expect((await matched()).map(([, id]) => id)).toEqual(ids);
  });

  test('a student stored without a roster key keeps their roster entry when a namesake is added', async () => {
    await attend('王伟');
    await store.setNames(`roster/${code}`, new Map(Object.entries({ r1: '王伟', 'r1.id': '002' })));
    await restart();
    await upload(ROSTER);
    expect(await matched()).toEqual([['王伟', '002']]);
  });

  test('renaming keeps the entry, and deleting a name deletes only that namesake', async () => {
    await bothJoin();
    await instructor.request('nameStudent', { student: 's2', name: 'Wei' });
    await instructor.request('nameStudent', { student: 's1', name: null });
    expect(await matched()).toEqual([
      [null, null],
      ['Wei', '001'],
    ]);
    expect([...(await store.names(`roster/${code}`)).values()].join(' ')).not.toMatch(/002|two@/);
  });
});

describe('without a roster', () => {
  test('somebody else with a taken name gets a number, and can type that name in another browser', async () => {
    await attend('Ann');
    expect(await attend('Ann', { namesake: true })).toMatchObject({ ok: true, name: 'Ann (2)' });
    const { token } = await attend('Ann (2)');
    expect(await stranger().enterClass(code, token)).toMatchObject({ class: { student: 's2' } });
  });

  test('a namesake in a room outside a class gets a number too', async () => {
    const opened = await stranger().request('open', { name: 'Ann' });
    const join = (namesake: boolean) =>
      stranger().request('join', { code: opened.ok ? opened.code : '', name: 'Ann', namesake });
    expect(await join(false)).toMatchObject({ code: 'name-taken' });
    expect(await join(true)).toMatchObject({ ok: true, name: 'Ann (2)' });
  });
});

test('namesakes on the roster have their own attempts at a lesson', async () => {
  await instructor.rule({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
  await upload(ROSTER);
  for (const identifier of ['002', '001', 'two@x.edu']) {
    const { token } = await attend('王伟', { identifier });
    await stranger().request('attempt', { code, assignment: 1, role: 'P1', token });
  }
  await restart();
  const { attempts } = await instructor.request('results', { assignment: 1 });
  expect((await matched(attempts)).map(([, id]) => id)).toEqual(['002', '001']);
});
