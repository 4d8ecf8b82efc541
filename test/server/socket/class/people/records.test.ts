/** One record for each student: merging, the roster, leaving, deletion, personal links and the instructor's last word. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { averageOf, cellOf } from '#shared/class/marks/gradebook.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { eventually } from '../../../../support/eventually.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const ALL = [true, true, true, true, true];
const NONE = ALL.map(() => false);
const ROBERT = entry('Robert Lee', '001', 'lee@x.edu');
const ANN = entry('Ann Wu', '002');

let term: TermClass;
beforeEach(async () => {
  term = await TermClass.open();
});
afterEach(() => term.close());

/** One meeting, in which these students answer the ticket. Returns their tokens. */
async function meet(answers: Record<string, readonly boolean[]>): Promise<string[]> {
  await term.step('ticket');
  const tokens = [];
  for (const [name, own] of Object.entries(answers)) {
    tokens.push(await term.attend(name));
    await term.ticket(tokens.at(-1) ?? '', own);
  }
  await term.nextMeeting();
  return tokens;
}

const signIn = (secret: string, token = newToken()) =>
  term.phone.request('signIn', { code: term.code, token, by: { kind: 'link', secret } });

/** All personal data in the store. */
async function stored(): Promise<string> {
  const streams = [...(await term.store.idleSince(Infinity)), `roster/${term.code}`];
  return JSON.stringify(await Promise.all(streams.map(async (stream) => [...(await term.store.names(stream))])));
}

test('for merged students who are not on the roster, the dashboard is told the name of the merged record', async () => {
  await term.browserOf({ name: 'Rob' });
  await term.attend('Robert');
  await term.records({ type: 'merge', from: await term.recordOf('Robert'), into: await term.recordOf('Rob') });
  await term.enter(await term.attend('Rob'));
  expect((await term.desk()).students.map(({ recordName }) => recordName)).toEqual(['Rob']);
});

test('the dashboard is told which students were merged into another record, until that is undone', async () => {
  await term.upload([ROBERT, ANN]);
  await term.attend('Bobby');
  await term.attend('ann wu');
  const from = await term.recordOf('Bobby');
  const merged = async () => (await term.desk()).students.map((one) => one.merged);
  await term.records({ type: 'merge', from, into: await term.recordOf('Robert Lee') });
  expect(await merged()).toEqual([true, undefined]);
  await term.records({ type: 'unmerge', record: from });
  expect(await merged()).toEqual([undefined, undefined]);
});

test.each(['lee robert', '001'])(
  'a student who joined as "%s" sees the roster’s name only after opening their personal link',
  async (typed) => {
    await term.upload([ROBERT]);
    expect(JSON.stringify(await term.enter(await term.attend(typed)))).not.toContain('Robert Lee');
    const token = await term.signIn(await term.recordOf('Robert Lee'));
    expect((await term.enter(token)).name).toBe('Robert Lee');
  },
);

test('a personal link leaves the name that the instructor has given a student', async () => {
  await term.upload([ROBERT]);
  await term.attend('robert lee');
  accepted(await term.instructor.request('nameStudent', { student: 's1', name: 'Bobby' }));
  const token = await term.signIn(await term.recordOf('Robert Lee'));
  expect((await term.enter(token)).name).toBe('Bobby');
});

describe('merging student records', () => {
  beforeEach(async () => {
    await term.upload([ROBERT, ANN]);
    await meet({ 'Robert Lee': ALL });
    await meet({ Bob: NONE });
    await term.assign();
    await term.homework(1, { name: 'Bob' }, ALL);
  });

  test('moves meetings and homework in one action, and can be undone after a restart', async () => {
    const before = await term.table();
    const from = await term.recordOf('Robert Lee');
    const into = await term.recordOf('Bob');
    await term.records({ type: 'merge', from, into });
    await term.restart();
    expect(await term.table()).toEqual([
      ['Robert Lee', 100, 0, 100],
      ['Ann Wu', 'missing', 'missing', 'pending'],
    ]);
    await term.records({ type: 'unmerge', record: into });
    expect(await term.table()).toEqual(before);
  });

  test.each(['s2', 'p1'])('can be done with nameStudent, by matching %s to the roster entry', async (student) => {
    accepted(await term.instructor.request('nameStudent', { student, name: 'Robert Lee', key: 'id:001' }));
    expect((await term.table())[0]).toEqual(['Robert Lee', 100, 0, 100]);
  });

  test('never joins two students on the roster', async () => {
    const command = {
      type: 'merge',
      from: await term.recordOf('Ann Wu'),
      into: await term.recordOf('Robert Lee'),
    } as const;
    expect(await term.instructor.request('records', { command })).toMatchObject({ code: 'both-listed' });
  });
});

test.each(['001', 'LEE@x.edu', 'lee, robert'])(
  'a student who returns as %s in another browser works in the same record',
  async (name) => {
    await term.upload([ROBERT]);
    await term.assign();
    await term.attend('Robert Lee');
    await term.homework(1, { name }, ALL);
    expect(await term.table()).toEqual([['Robert Lee', 100]]);
  },
);

describe('the roster', () => {
  test('matches students who joined before it was uploaded, and adding a section keeps everyone', async () => {
    await meet({ 'lee robert': ALL });
    await term.upload([ROBERT]);
    await term.upload([ANN, entry('Robert Lee', '077')], 'add');
    expect(await term.table()).toEqual([
      ['Robert Lee', 100],
      ['Ann Wu', 'unassigned'],
      ['Robert Lee', 'unassigned'],
    ]);
  });

  test('keeps a mark that was given by hand to a student who never came', async () => {
    await term.upload([ROBERT, ANN]);
    await term.assign();
    const record = await term.recordOf('Ann Wu');
    await term.records({ type: 'adjust', record, columns: ['homework_1'], adjustment: { understanding: 80 } });
    await term.upload([]);
    expect(await term.table()).toEqual([['Ann Wu', 'overridden']]);
  });

  test('never gives a removed student’s marks to a namesake, and restores them when the student is listed again', async () => {
    await term.upload([ROBERT]);
    await meet({ 'Robert Lee': ALL });
    await term.upload([entry('Robert Lee', '077')]);
    const marks = async () => (await term.book()).rows.map(({ id, marks: [first] }) => [id, first?.understanding]);
    expect(await marks()).toEqual([
      ['077', undefined],
      [null, 100],
    ]);
    await term.restart();
    await term.upload([entry('Bob Lee', '001')]);
    expect(await marks()).toEqual([['001', 100]]);
  });
});

describe('leaving and deleting', () => {
  let token: string;
  beforeEach(async () => {
    await term.upload([ROBERT, ANN]);
    [token = ''] = await meet({ 'Robert Lee': ALL, 'Ann Wu': ALL });
    await term.assign();
    await term.homework(1, { as: token }, ALL);
  });

  test('leaving keeps the marks, requests deletion, and gives no second try at the exit ticket', async () => {
    await term.enter(token);
    await term.step('ticket');
    await term.ticket(token, NONE);
    await term.study(token, { type: 'leave' });
    await term.restart();
    expect(await term.phone.enterClass(term.code, token)).toMatchObject({ code: 'bad-token' });
    expect((await term.records())[0]).toMatchObject({ name: 'Robert Lee', asksDeletion: true });
    await term.records({ type: 'keep', record: await term.recordOf('Robert Lee') });
    expect((await term.desk()).records.requests).toBe(0);
    await term.ticket(await term.attend('Robert Lee'), ALL);
    expect((await term.table())[0]).toEqual(['Robert Lee', 100, 0, 100]);
  });

  test('a student can leave without asking to be deleted', async () => {
    await term.study(token, { type: 'leave', keep: true });
    expect((await term.desk()).records.requests).toBe(0);
  });

  test('deleting removes the names, the entry, the link, the notes, the marks and the attempts', async () => {
    const record = await term.recordOf('Robert Lee');
    const link = await term.linkOf(record);
    await term.records({ type: 'adjust', record, columns: ['meeting_1'], adjustment: { note: 'In hospital' } });
    await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
    const wish = { code: term.code, assignment: 2, role: 'P1', token } as const;
    const room = accepted(await term.phone.request('attempt', wish)).code;
    await term.records({ type: 'delete', record });
    await eventually(async () => (await term.store.read(`room/${room}`)).length === 0, 'the deletion');
    await term.restart();
    expect(await stored()).not.toMatch(new RegExp(`Robert|lee@|hospital|${link}`));
    expect((await stored()).match(/salt/g), 'only Ann’s PIN is left').toHaveLength(1);
    expect(await term.table()).toEqual([['Ann Wu', 100, 'pending', 'pending']]);
    const { instructor } = term;
    expect(Object.keys(accepted(await instructor.request('marks', { scope: { meeting: 1 } })).marks)).toEqual(['s2']);
    expect(await instructor.request('evidence', { scope: { meeting: 1 }, who: 's1' })).toMatchObject({ evidence: [] });
    expect(await instructor.request('results', { assignment: 1 })).toMatchObject({ worksheets: [] });
    expect(await instructor.request('results', { assignment: 2 })).toMatchObject({ attempts: [] });
    expect(await signIn(link)).toMatchObject({ code: 'bad-personal-link' });
  });

  test('the remove command deletes a student, and their homework too', async () => {
    await term.upload([]);
    await term.teach({ type: 'remove', student: 's1' });
    await eventually(async () => !(await stored()).includes('Robert'), 'the deletion');
    expect(await term.table()).toEqual([['Ann Wu', 100, 'pending']]);
  });
});

describe('personal links', () => {
  let record: string;
  let link: string;

  beforeEach(async () => {
    await term.upload([ROBERT, ANN]);
    await term.assign();
    record = await term.recordOf('Robert Lee');
    link = await term.linkOf(record);
  });

  test('sign the same student in on every device, also in a locked class, and survive an upload', async () => {
    await term.teach({ type: 'lock', on: true });
    accepted(await signIn(link));
    await term.upload([ANN, { ...ROBERT, name: 'Robert J. Lee' }]);
    await term.restart();
    expect(await term.linkOf(record)).toBe(link);
    const token = newToken();
    accepted(await signIn(link, token));
    expect(await term.enter(token)).toMatchObject({ student: 's1', name: 'Robert Lee' });
    expect(term.phone.desk).not.toHaveProperty('lockedOut');
    expect(JSON.stringify([await term.desk(), await term.book(), await term.records()])).not.toContain(link);
  });

  test('survive an upload of the wrong file, but not the removal of the roster', async () => {
    await term.upload([entry('Somebody Else', '900')]);
    expect(await term.table()).toEqual([['Somebody Else', 'pending']]);
    await term.restart();
    await term.upload([ROBERT], 'add');
    await term.upload([entry('lee@x.edu', null, 'lee@x.edu')], 'add');
    expect(await term.linkOf(await term.recordOf('Robert Lee'))).toBe(link);
    await term.upload([]);
    expect(await stored()).not.toMatch(/Robert|Ann/);
  });
});

describe('overrides, excusals and extensions', () => {
  let record: string;
  beforeEach(async () => {
    await term.upload([ROBERT, ANN]);
    await meet({ 'Robert Lee': NONE, 'Ann Wu': [true, true, true] });
    await term.assign(term.now + DAY);
    await term.homework(1, { name: 'Robert Lee' }, ALL);
    await term.homework(1, { name: 'Ann Wu' }, []);
    record = await term.recordOf('Ann Wu');
  });

  const averages = async () => {
    const book = await term.book();
    return book.rows.map((row) => averageOf(book, row, 'understanding'));
  };

  test('an override keeps the computed mark, and can be cleared', async () => {
    const adjustment = { understanding: 72.5, note: 'Phone died' };
    await term.records({ type: 'adjust', record, columns: ['meeting_1'], adjustment });
    await term.restart();
    const book = await term.book();
    const cells = book.rows.map((row) => cellOf(book, row, 0, 'understanding'));
    expect(cells[1]).toEqual({ state: 'overridden', grade: 72.5, computed: 60, adjustment });
    await term.records({ type: 'adjust', record, columns: ['meeting_1'], adjustment: {} });
    expect((await term.table())[1]).toEqual(['Ann Wu', 60, 'pending']);
  });

  test('an excused cell and a column that is left out are not averaged', async () => {
    expect(await averages()).toEqual([50, 60]);
    await term.records({ type: 'adjust', record, columns: ['meeting_1'], adjustment: { excused: true } });
    expect(await averages()).toEqual([50, null]);
    await term.teach({ type: 'count-column', column: 'meeting_1', on: false });
    expect(await averages()).toEqual([100, null]);
  });

  test('an extension opens the homework for one student, whose mark is blank until then', async () => {
    expect((await term.book()).staleIn).toBe(DAY);
    term.now += DAY;
    expect((await term.table())[1]?.[2]).toBe(0);
    await term.records({ type: 'adjust', record, columns: ['homework_1'], adjustment: { until: term.now + DAY } });
    expect((await term.table())[1]?.[2]).toBe('pending');
    const cardOf = async (name) =>
      term.phone.request('assignment', { code: term.code, assignment: 1, as: await term.attend(name) });
    expect(await cardOf('Robert Lee')).toMatchObject({ assignment: { open: false } });
    expect(await cardOf('Ann Wu')).toMatchObject({ assignment: { open: true, until: term.now + DAY, name: 'Ann Wu' } });
    await term.homework(1, { name: 'Ann Wu' }, ALL);
    expect((await term.table())[1]?.[2]).toBe(100);
  });
});

test('the instructor and the student both see that an exit ticket was missed', async () => {
  const [, token] = await meet({ 'Robert Lee': ALL, 'Ann Wu': [] });
  await term.enter(token);
  const request = { scope: { meeting: 1 }, who: await term.recordOf('Ann Wu') };
  for (const reader of [term.instructor, term.phone]) {
    expect(await reader.request('evidence', request)).toMatchObject({
      marks: { participation: 0 },
      activities: [{ kind: 'ticket', done: false }],
    });
  }
});
