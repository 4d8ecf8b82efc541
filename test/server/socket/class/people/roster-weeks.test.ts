/** A term's uploads from an LMS, by file and from a connected course, as the preview plans them and the server stores them. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { courseSource, NO_PLAN_CHOICES, planOf } from '#client/class/people/roster/roster-plan.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import { registerFromRows } from '#shared/class/people/records/stored-records.ts';
import { isLeftOut } from '#shared/class/people/roster/left-out.ts';
import { rosterStream } from '#shared/host/base/stream-names.ts';
import { MESSAGE_BYTES } from '#shared/wire/wire.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

const PARTICIPANTS = `First name,Last name,Email address,Groups
Ada,Moss,amoss@x.edu,Monday
Bo,Lee,blee@x.edu,Thursday
Cy,Ng,cng@x.edu,"Monday, Thursday"
Tess,Teacher,tess@x.edu,"Monday, Thursday"`;
const GRADEBOOK = `First name,Last name,ID number,Email address
Ada,Moss,0071,amoss@x.edu
Bo,Lee,0072,blee@x.edu
Cy,Ng,0073,cng@x.edu`;
const MODES = ['add', 'replace'];

let term: TermClass;
beforeEach(async () => {
  term = await TermClass.open();
});
afterEach(() => term.close());

const send = async (request) => accepted(await term.instructor.request('roster', { only: false, ...request }));
const account = (sub, name, email = null) => ({ ...entry(name, null, email), lmsId: `moodle:${sub}` });
const names = async () => (await term.desk()).roster.map(({ name }) => name);
const column = async (field) => (await term.records()).map((one) => one[field] ?? null);
const unticked = ({ people }) => people.filter(({ isTicked }) => !isTicked).map((one) => one.entry.name);
const rows = () => term.store.names(rosterStream(term.code));

/** `list`: a file's text, or a course's students. `ticks` are by name. */
async function plan(list, { mode = 'add', ticks = {}, ...choices } = {}) {
  const source = typeof list === 'string' ? parseRoster(list) : courseSource(list);
  const { remembered = [] } = await send({ students: [], mode: 'add', preview: true });
  const stored = { ...(await term.desk()), remembered };
  const { people } = planOf(source, stored, mode, NO_PLAN_CHOICES);
  const byKey = Object.entries(ticks).map(([name, on]) => [people.find((one) => one.entry.name === name).key, on]);
  return planOf(source, stored, mode, { ...NO_PLAN_CHOICES, ...choices, ticks: new Map(byKey) });
}

async function upload(list, choices = {}) {
  const planned = (await plan(list, choices)).upload ?? expect.fail('the preview still has a question');
  const { effect, digest } = await send({ ...planned, preview: true });
  await send({ ...planned, seen: digest });
  return effect;
}

async function firstWeek(ticks = {}) {
  const groups = { ticks: new Map(['Monday', 'Thursday'].map((name) => [name, true])), picks: new Map() };
  const { members } = (await plan(PARTICIPANTS, { groups })).grouping;
  await upload(PARTICIPANTS, {
    ticks,
    groups: { ...groups, picks: new Map(members.map(({ key }) => [key, 'Thursday'])) },
  });
}

describe('unticking', () => {
  test.each(MODES)('is remembered across a restart, until the person is ticked again: %s', async (mode) => {
    await firstWeek({ 'Tess Teacher': false });
    expect([...(await rows()).values()].join()).not.toMatch(/tess/i);
    await term.restart();
    await upload(PARTICIPANTS, { mode });
    expect(await names()).toEqual(['Ada Moss', 'Bo Lee', 'Cy Ng']);
    const again = `${GRADEBOOK}\nTess,Teacher,9,TESS@x.edu`;
    expect(unticked(await plan(again, { mode }))).toEqual(['Tess Teacher']);
    await upload(again, { mode, ticks: { 'Tess Teacher': true } });
    await upload(GRADEBOOK, { mode: 'replace' });
    expect(unticked(await plan(again, { mode }))).toEqual([]);
  });

  test.each(MODES)('takes people off the roster, and exports only those of them who have work: %s', async (mode) => {
    await firstWeek();
    await term.assign();
    await term.homework(1, { name: 'Bo Lee' }, [true, true, true]);
    await term.attend('Tess Teacher');
    await term.uploads({ type: 'add', title: 'Lab', marks: [{ record: await term.recordOf('Cy Ng'), mark: 0 }] });
    await upload(PARTICIPANTS, { mode, ticks: { 'Bo Lee': false, 'Cy Ng': false, 'Tess Teacher': false } });
    expect(await names()).toEqual(['Ada Moss']);
    const { text } = gradeFile(await term.book(), { format: 'spreadsheet', code: 'K7', columns: [] });
    expect(text).toMatch(/Bo Lee,,,,100/);
    expect(text).not.toMatch(/Tess|Cy/);
  });

  test('works for somebody who is on the roster but not in the list that is added', async () => {
    await firstWeek();
    await upload(GRADEBOOK, { ticks: { 'Tess Teacher': false } });
    expect(await names()).toEqual(['Ada Moss', 'Bo Lee', 'Cy Ng']);
  });

  test('leaves a namesake ticked', async () => {
    await upload('Bo Lee\nBo Lee', { ticks: { 'Bo Lee': false } });
    expect(unticked(await plan('Bo Lee\nBo Lee'))).toEqual(['Bo Lee']);
    await upload('Name,Email\nDi Wu,wu1@x.edu', { ticks: { 'Di Wu': false } });
    expect(unticked(await plan('Name,Email\nDi Wu,wu2@x.edu'))).toEqual([]);
  });
});

describe('a later file', () => {
  test.each([
    ['address', 'Bo,Lee,0072,blee@x.edu', 'Bo,Lee,,bo.lee@x.edu', 'add'],
    ['address', 'Bo,Lee,,blee@x.edu', 'Bo,Lee,,bo.lee@x.edu', 'replace'],
    ['domain and name', 'Bo,Lee,,blee@x.edu', 'Bo,Lee-Holt,,blee@y.edu', 'add'],
    ['ID and name', 'Bo,Lee,0072,blee@x.edu', 'Bo,Lee-Holt,0099,blee@x.edu', 'add'],
  ])('asks about a changed %s, and keeps the student’s record if it is he', async (_, before, after, mode) => {
    const [first, second] = [before, after].map((row) => `First name,Last name,ID number,Email address\n${row}`);
    await upload(first);
    const { questions, upload: early } = await plan(second, { mode });
    expect([questions.length, early]).toEqual([1, null]);
    const [{ key, keys }] = questions;
    const other = await plan(second, { answers: new Map([[key, null]]) });
    expect((await send({ ...other.upload, preview: true })).effect.total).toBe(2);
    await upload(second, { mode, answers: new Map([[key, keys[0]]]) });
    expect(await term.records()).toMatchObject([{ record: 'r1', email: after.split(',')[3] }]);
  });

  test('keeps the columns that it lacks when it replaces the roster, and the section of a student in two groups', async () => {
    await firstWeek({ 'Tess Teacher': false });
    for (const list of [GRADEBOOK, PARTICIPANTS, PARTICIPANTS.replaceAll('Monday, Thursday', 'Thursday, Monday')]) {
      await upload(list, { mode: 'replace' });
      expect(await column('section')).toEqual(['Monday', 'Thursday', 'Thursday']);
      expect(await column('id')).toEqual(['0071', '0072', '0073']);
    }
  });

  test('clears the blank cells of the columns that it has when it replaces the roster', async () => {
    await firstWeek({ 'Tess Teacher': false });
    await upload('Name,Email,Groups\nAda Moss,amoss@x.edu,\nBo Lee,,', { mode: 'replace' });
    expect(await column('section')).toEqual([null, null]);
    expect(await column('email')).toEqual(['amoss@x.edu', null]);
  });
});

describe('a connected course', () => {
  const ADA = account('a', 'Ada Moss', 'amoss@x.edu');
  const BO = account('b', 'Bo Lee', 'blee@x.edu');
  const matches = ({ students }) => students.filter(({ kind }) => kind === 'matched');

  test('shows both sides of a match, keeps sections, and takes off only on request those whom it lacks', async () => {
    await firstWeek();
    expect(matches(await upload([ADA, BO]))).toMatchObject([
      { student: ADA, before: { name: 'Ada Moss' } },
      { student: BO, before: { name: 'Bo Lee' } },
    ]);
    expect(await names()).toHaveLength(4);
    expect(matches(await upload([ADA, BO], { removesLeavers: true }))).toEqual([]);
    expect(await column('section')).toEqual(['Monday', 'Thursday']);
  });

  test.each(MODES)('keeps its accounts through a file, and out of keys and exports: %s', async (mode) => {
    await upload([ADA, BO]);
    await upload(GRADEBOOK, { mode });
    await send({
      students: [],
      mode: 'add',
      corrections: [{ key: 'id:0071', name: 'Ada M', id: null, username: null }],
    });
    expect(await column('lmsId')).toEqual(['moodle:a', 'moodle:b', null]);
    const book = await term.book();
    const files = ['spreadsheet', 'moodle', 'canvas'].map(
      (format) => gradeFile(book, { format, code: 'K7', columns: [] }).text,
    );
    expect([...files, ...(await column('key'))].join()).not.toContain('moodle:');
  });

  test('knows students by their accounts, even when they swap all their details', async () => {
    await upload([ADA, BO]);
    await upload([
      { ...ADA, lmsId: BO.lmsId },
      { ...BO, lmsId: ADA.lmsId },
    ]);
    expect(await term.records()).toMatchObject([
      { record: 'r1', lmsId: ADA.lmsId, name: 'Bo Lee' },
      { record: 'r2', lmsId: BO.lmsId, name: 'Ada Moss' },
    ]);
  });

  test.each([
    ['moodle:A', 2],
    ['canvas:z', 1],
  ])('with the same details under the account %s, the roster has %i', async (lmsId, total) => {
    await upload([ADA]);
    expect((await upload([{ ...ADA, lmsId }])).total).toBe(total);
  });

  test('gives a returning account its own record, and not that of a student whose address it has taken', async () => {
    await upload([ADA]);
    await term.attend('Ada Moss');
    await term.upload([entry('Bo Lee', null, 'blee@x.edu')]);
    await upload([{ ...BO, lmsId: ADA.lmsId }]);
    expect((await term.records()).map(({ record, lmsId }) => [record, lmsId])).toEqual([
      ['r2', undefined],
      ['r1', ADA.lmsId],
    ]);
  });

  test('makes a new student of an account whose match is unticked, also at the next refresh', async () => {
    await upload('Name,Email\nAda Moss,amoss@x.edu');
    await term.attend('Bo Lee');
    const { effect } = await send({ ...(await plan([ADA, BO])).upload, preview: true });
    expect(matches(effect).map(({ name }) => name)).toEqual(['Ada Moss', 'Bo Lee']);
    await upload([ADA, BO], { apart: [ADA.lmsId, BO.lmsId] });
    await upload([ADA, BO]);
    expect(await column('lmsId')).toEqual([null, ADA.lmsId, BO.lmsId, null]);
  });

  test('takes an unticked teacher off the roster, but not the student whose address an unticked account has', async () => {
    await firstWeek();
    const course = [BO, account('t', 'Tess Teacher', 'tess@x.edu'), account('m', 'Mal Roy', 'amoss@x.edu')];
    await upload(course, { ticks: { 'Tess Teacher': false, 'Mal Roy': false } });
    await upload(course);
    expect(await names()).toEqual(['Ada Moss', 'Bo Lee', 'Cy Ng']);
    expect(unticked(await plan([...course, ADA]))).toEqual(['Tess Teacher', 'Mal Roy']);
  });

  test('doesn’t revive a deleted student, and stores no more about them', async () => {
    await upload([ADA, BO]);
    await term.records({ type: 'delete', record: 'r2' });
    const stored = (await rows()).get('left out');
    const course = [ADA, { ...BO, name: 'Robert Lee', email: null }];
    await upload(course);
    expect([await names(), (await rows()).get('left out')]).toEqual([['Ada Moss'], stored]);
    const register = registerFromRows(await rows(), [], () => null);
    expect(course.map((one) => isLeftOut(register, one))).toEqual([false, true]);
  });

  test('of 400 students with the longest accounts that LTI allows fits in one message', async () => {
    const course = Array.from({ length: 400 }, (_, i) => ({
      ...entry(`Maria-Fernanda de la Cruz ${i}`, `2027000${i}`, `maria-fernanda.delacruz${i}@students.example.edu`),
      lmsId: `${'p'.repeat(32)}:${String(i).padStart(255, 's')}`,
    }));
    expect(Buffer.byteLength(JSON.stringify((await plan(course)).upload))).toBeLessThan(MESSAGE_BYTES - 200);
    expect((await upload(course)).total).toBe(400);
  });
});
