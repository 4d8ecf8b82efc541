/** The instructor deletes one student's work on a homework, so that she can do it again. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { eventually } from '../../../../support/eventually.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

const [RIGHT, WRONG] = [true, false].map((answer) => [answer, answer, answer]);

let term: TermClass;
let record: string;
beforeEach(async () => {
  term = await TermClass.open();
  await term.upload([entry('Ann Wu', '001'), entry('Bo Li', '002')]);
  await term.assign();
  await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
  record = await term.recordOf('Ann Wu');
});
afterEach(() => term.close());

const sheet = (token, command?, assignment = 1) =>
  term.phone.request('worksheet', { code: term.code, assignment, token, ...(command && { command }) });
async function attempt(said) {
  const { token } = accepted(await term.browserOf(said));
  return accepted(await term.phone.request('attempt', { code: term.code, assignment: 2, role: 'P1', token }));
}
const enterRoom = ({ code, token }) => term.phone.request('enter', { code, token, session: null, have: 0 });
const restart = (assignment: number) => term.records({ type: 'restart', record, assignment });

describe('restarting a homework', () => {
  test('gives one student new questions, and keeps her other work and everyone else’s', async () => {
    await term.assign();
    const old = await term.homework(1, { name: 'Ann Wu' }, WRONG);
    await term.homework(3, { name: 'Ann Wu' }, RIGHT);
    await term.homework(1, { name: 'Bo Li' }, RIGHT);
    const questions = async () =>
      accepted(await term.instructor.request('evidence', { scope: { assignment: 1 }, who: record })).evidence.map(
        ({ source }) => source.answered.question,
      );
    const before = await questions();
    await restart(1);
    expect(await sheet(old)).toMatchObject({ code: 'no-worksheet' });
    expect(await questions()).toEqual([]);
    expect((await term.table())[0]).toEqual(['Ann Wu', 'pending', 'pending', 100]);
    await term.restart();
    await term.homework(1, { name: 'Ann Wu' }, RIGHT);
    expect(await questions()).not.toEqual(before);
    expect(await term.table()).toEqual([
      ['Ann Wu', 100, 'pending', 100],
      ['Bo Li', 100, 'pending', 'pending'],
    ]);
  });

  test('keeps the record and the note of a student who has nothing else, until they are deleted', async () => {
    await term.homework(1, { name: 'Guest' }, WRONG);
    record = await term.recordOf('Guest');
    await term.records({ type: 'adjust', record, columns: ['homework_1'], adjustment: { note: 'Again' } });
    await restart(1);
    await term.restart();
    await term.homework(1, { name: 'Guest' }, WRONG);
    await restart(1);
    await term.homework(1, { name: 'Guest' }, RIGHT);
    expect((await term.book()).rows.slice(2)).toMatchObject([
      { record, marks: [{ understanding: 100 }, null], adjusted: { homework_1: { adjustment: { note: 'Again' } } } },
    ]);
    await term.records({ type: 'delete', record });
    await term.restart();
    expect(await term.records()).toHaveLength(2);
  });

  test('deletes the attempts at a lesson with their rooms', async () => {
    const old = await attempt({ name: 'Ann Wu' });
    await attempt({ name: 'Bo Li' });
    await restart(2);
    await eventually(async () => (await term.store.read(`room/${old.code}`)).length === 0, 'the deletion');
    expect(await enterRoom(old)).toMatchObject({ ok: false });
    expect(await attempt({ as: old.token })).toMatchObject({ number: 1 });
    const { attempts } = accepted(await term.instructor.request('results', { assignment: 2 }));
    expect(attempts.map(({ name }) => name)).toEqual(['Bo Li', 'Ann Wu']);
  });

  test('closes a worksheet of puzzles, and the student stays among those who were given it', async () => {
    const task = { kind: 'puzzles', puzzles: ['no-report'] } as const;
    await term.teach({ type: 'assign', task, title: null, until: null, records: [record] });
    const as = await term.signIn(record);
    const { token } = accepted(await term.begin(3, { as }));
    await restart(3);
    expect(await sheet(token, undefined, 3)).toMatchObject({ code: 'no-worksheet' });
    expect(await term.instructor.request('results', { assignment: 3 })).toMatchObject({ worksheets: [] });
    accepted(await term.begin(3, { as }));
  });

  test('is refused for an unknown homework, and for a record that has been merged since', async () => {
    await term.homework(1, { name: 'Annie' }, RIGHT);
    const from = await term.recordOf('Annie');
    await term.records({ type: 'merge', from, into: record });
    const ask = (id, assignment) =>
      term.instructor.request('records', { command: { type: 'restart', record: id, assignment } });
    expect(await ask(record, 9)).toMatchObject({ code: 'unknown-assignment' });
    expect(await ask(from, 1)).toMatchObject({ code: 'changed-meanwhile' });
    expect((await term.table())[0][1]).toBe(100);
  });
});
