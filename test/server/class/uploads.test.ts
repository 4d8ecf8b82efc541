import { afterEach, beforeEach, expect, test } from 'vitest';
import { gradeFile } from '../../../client/dashboard/gradebook/grade-files.ts';
import { averageOf } from '../../../shared/class/marks/gradebook.ts';
import { clashesBetween } from '../../../shared/class/students/adjustments.ts';
import { rosterStream } from '../../../shared/host/base/stream-names.ts';
import { accepted, entry, TermClass } from '../../support/term-class.ts';

const ROSTER = [entry('Ann', '701'), entry('Bo', '702'), entry('Cy', '703')];
const column = 'upload_1';
let term: TermClass;

const marksOf = (marks) => Object.entries(marks).map(([record, mark]) => ({ record, mark }));
const update = (marks) => term.uploads({ type: 'update', column, marks: marksOf(marks) });
const codeOf = async (command) => (await term.instructor.request('uploads', { command })).code;
const table = async () => (await term.table()).map((row) => row.join(' '));
const stored = async () => [...(await term.store.names(rosterStream(term.code))).values()].join();
const override = () =>
  term.records({ type: 'adjust', record: 'r1', columns: [column], adjustment: { understanding: 99 } });

beforeEach(async () => {
  term = await TermClass.open();
  await term.upload(ROSTER);
  await term.uploads({ type: 'add', title: 'Lab', marks: marksOf({ r1: 87.5, r2: 0 }) });
});
afterEach(() => term.close());

test('a second upload keeps overrides and the marks of other students, and says who made it', async () => {
  await override();
  await update({ r1: 60, r3: 70 });
  await update({ r1: 60 });
  await term.restart();
  expect(await table()).toEqual(['Ann overridden', 'Bo 0', 'Cy 70']);
  const { changes } = accepted(await term.instructor.request('markHistory', { record: 'r1', column }));
  expect(changes).toMatchObject([
    { uploaded: 87.5 },
    { understanding: 99 },
    { uploaded: 60, by: 'owner', at: term.now },
  ]);
  await term.records({ type: 'adjust', record: 'r1', columns: [column], adjustment: {} });
  await update({ r2: null });
  expect(await table()).toEqual(['Ann 60', 'Bo pending', 'Cy 70']);
});

test('the weighted average is the same for the student, Moodle and Canvas', async () => {
  await term.assign();
  const token = await term.attend('Bo');
  await term.homework(1, { as: token }, [true, true, true]);
  await term.uploads({ type: 'set', column, changes: { title: '=Paxos', weight: 3 } });
  await term.enter(token);
  const own = accepted(await term.phone.request('ownTerm', {})).gradebook;
  expect(own.rows.map((row) => averageOf(own, row, 'understanding'))).toEqual([25]);
  const lines = async (format) =>
    gradeFile(await term.book(), { format, code: 'K7', columns: [column], withAverage: true }).text.split('\r\n');
  expect(await lines('moodle')).toEqual([
    'ID number,Three Armies K7: =Paxos,Three Armies K7 average',
    '701,87.5,88',
    '702,0,25',
    '703,,',
  ]);
  await term.uploads({ type: 'set', column, changes: { missingIsZero: true } });
  expect((await lines('canvas')).slice(1)).toEqual([
    '"    Points Possible",,,,,100,100',
    'Ann,,701,701,,87.5,88',
    'Bo,,702,702,,0,25',
    'Cy,,703,703,,0,0',
  ]);
});

test('marks follow merges, splits, the roster and deletions', async () => {
  await term.attend('Nick');
  await update({ rs1: 41.25 });
  await term.records({ type: 'merge', from: 'rs1', into: 'r3' });
  expect(await table()).toEqual(['Ann 87.5', 'Bo 0', 'Cy 41.25']);
  expect(await codeOf({ type: 'update', column, marks: marksOf({ rs1: 5 }) })).toBe('changed-meanwhile');
  await update({ r3: 70 });
  const records = await term.records({ type: 'split', who: 's1' });
  expect(clashesBetween(records[2], records[3])).toEqual([{ column, field: 'uploaded', counts: 70, other: 41.25 }]);
  await term.upload([entry('Wrong File', '999')]);
  await term.upload(ROSTER);
  expect(await table()).toEqual(['Ann 87.5', 'Bo 0', 'Cy 70', 'Nick 41.25']);
  await term.records({ type: 'delete', record: 'rs1' });
  expect(await stored()).not.toContain('41.25');
});

test('a removed column leaves nothing in the records, and its id is not reused', async () => {
  await override();
  await term.uploads({ type: 'drop', column });
  expect(await stored()).not.toContain(column);
  expect(await codeOf({ type: 'update', column, marks: marksOf({ r1: 5 }) })).toBe('unknown-column');
  expect(await term.uploads({ type: 'add', title: 'Lab', marks: marksOf({ r3: 5 }) })).toBe('upload_2');
  expect(await table()).toEqual(['Ann pending', 'Bo pending', 'Cy 5']);
});

test('a refused upload stores nothing', async () => {
  const before = await term.book();
  const good = { record: 'r3', mark: 50 };
  for (const bad of [{ record: 'r1', mark: 101 }, { record: 'r1', mark: '7,5' }, good, { record: 'r9', mark: 1 }])
    expect(await codeOf({ type: 'add', title: 'Other', marks: [good, bad] })).toBeDefined();
  expect(await codeOf({ type: 'add', title: 'LAB', marks: [good] })).toBe('column-exists');
  expect(await term.book()).toEqual(before);
});

test('of two uploads from the same preview, the later is refused', async () => {
  const send = (mark) => codeOf({ type: 'update', column, marks: [{ record: 'r2', mark, seen: 0 }] });
  expect(await Promise.all([send(10), send(20)])).toEqual([undefined, 'changed-meanwhile']);
  expect(await table()).toContain('Bo 10');
});

test('an upload can excuse students, and its column remembers the scale', async () => {
  await term.uploads({ type: 'update', column, marks: marksOf({ r1: 'excused', r2: 95, r3: 'excused' }), outOf: 20 });
  await term.restart();
  expect(await table()).toEqual(['Ann excused', 'Bo 95', 'Cy excused']);
  expect((await term.book()).columns).toMatchObject([{ outOf: 20 }]);
});
