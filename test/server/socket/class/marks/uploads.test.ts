import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { readMarks } from '#client/class/marks/uploads/marks-sheet.ts';
import { matchMarks } from '#client/class/marks/uploads/match-marks.ts';
import { previewUpload } from '#client/class/marks/uploads/upload-preview.ts';
import { averageOf, cellOf } from '#shared/class/marks/gradebook.ts';
import { clashesBetween } from '#shared/class/people/records/adjustments.ts';
import { rosterStream } from '#shared/host/base/stream-names.ts';
import { accepted, entry, TermClass } from '../../../../support/term-class.ts';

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
  const token = await term.signIn('r2');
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

test('uploaded marks stay with their student through a merge, its undoing and roster uploads, and are deleted with them', async () => {
  await term.attend('Nick');
  await update({ rs1: 41.25 });
  await term.records({ type: 'merge', from: 'rs1', into: 'r3' });
  expect(await table()).toEqual(['Ann 87.5', 'Bo 0', 'Cy 41.25']);
  expect(await codeOf({ type: 'update', column, marks: marksOf({ rs1: 5 }) })).toBe('changed-meanwhile');
  await update({ r3: 70 });
  const records = await term.records({ type: 'unmerge', record: 'rs1' });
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

async function preview(rows, outOf, answers = {}) {
  const book = await term.book();
  const { lines } = readMarks(['Name,Mark', ...rows].join('\n'), { outOf });
  return previewUpload(book, book.columns[0], matchMarks(lines, book.rows), outOf, answers);
}
const save = async (...sheet) => term.uploads({ type: 'update', column, ...(await preview(...sheet)).sheet });

test('an upload with a different maximum score asks how to rescale the stored marks that it does not replace', async () => {
  await save(['Ann,14', 'Bo,10', 'Cy,50%'], 100);
  const again = ['Ann,14', 'Ann,15', 'Bo,10'];
  expect(await preview(again, 20)).toMatchObject({ hasTwoScales: true, sheet: null });
  await save(again, 20, { earlier: 'points' });
  expect(await table()).toEqual(['Ann 70', 'Bo 50', 'Cy 50']);
  await save(['Bo,4'], 5, { earlier: 'percent' });
  expect(await table()).toEqual(['Ann 70', 'Bo 80', 'Cy 50']);
});

test('a new column asks what each blank, word and missing row counts as, and stores the answers', async () => {
  await term.upload(['Ann', 'Bo', 'Cy', 'Di', 'Ed', 'Flo', 'Gus', 'Hal'].map((name, i) => entry(name, `70${i + 1}`)));
  const book = await term.book();
  const { lines } = readMarks('Name,Mark /10\nAnn,8\nBo,\nCy,Missing\nDi,MISSING\nEd,缺交\nFlo,—\nHal,8/10/2026');
  const plan = (gaps) => previewUpload(book, undefined, matchMarks(lines, book.rows), 10, { gaps });
  const { gaps } = plan({});
  expect(
    gaps.map(({ kind, written, students }) => [kind, written, ...students.map(({ name }) => name)].join()),
  ).toEqual(['blank,,Bo', 'word,Missing,Cy,Di', 'word,缺交,Ed', 'blank,—,Flo', 'unlisted,,Gus']);
  const answers = ['none', 'zero', 'zero', 'excused', 'zero'].map((answer, i) => [gaps[i].key, answer]);
  for (const i of answers.keys()) expect(plan(Object.fromEntries(answers.toSpliced(i, 1))).sheet).toBeNull();
  await term.uploads({ type: 'add', title: 'Lab 2', ...plan(Object.fromEntries(answers)).sheet });
  expect((await term.table()).map((row) => row[2])).toEqual([80, 'pending', 0, 0, 0, 'excused', 0, 'pending']);
});

test('a blank or a missing row leaves a stored mark alone, and a word replaces it only on request', async () => {
  const { gaps } = await preview(['Ann,', 'Cy,'], 100);
  expect(gaps).toMatchObject([{ students: [{ name: 'Cy' }] }]);
  await save(['Ann,', 'Cy,'], 100, { gaps: { [gaps[0].key]: 'zero' } });
  expect(await table()).toEqual(['Ann 87.5', 'Bo 0', 'Cy 0']);
  const [{ key }] = (await preview(['Ann,absent'], 100)).gaps;
  await save(['Ann,absent'], 100, { gaps: { [key]: 'none' } });
  expect(await table()).toContain('Ann 87.5');
  await save(['Ann,absent'], 100, { gaps: { [key]: 'zero' } });
  expect(await table()).toContain('Ann 0');
});

test('a bonus is kept or capped as the instructor says, and a cap loses no points', async () => {
  const sheet = ['Ann,21', 'Bo,10'];
  expect(await preview(sheet, 20)).toMatchObject({ bonuses: 1, sheet: null });
  await save(sheet, 20, { bonus: 'keep' });
  expect(await table()).toContain('Ann 105');
  await save(sheet, 20, { bonus: 'cap' });
  expect(await table()).toContain('Ann 100');
  await term.restart();
  await save([], 25, { earlier: 'points' });
  expect(await table()).toContain('Ann 84');
  expect(await preview([], 2, { earlier: 'points', bonus: 'cap' })).toMatchObject({ tooHigh: 2, sheet: null });
});

test('the scale of marks that were stored without points can be corrected exactly, in merged records too', async () => {
  await term.attend('Nick');
  await term.uploads({ type: 'update', column, outOf: 425, marks: marksOf({ r1: 20.24, r2: 20.06, rs1: 20 }) });
  await term.records({ type: 'merge', from: 'rs1', into: 'r3' });
  await save([], 100, { earlier: 'points' });
  await term.records({ type: 'unmerge', record: 'rs1' });
  expect(await table()).toEqual(['Ann 86', 'Bo 85.25', 'Cy pending', 'Nick 85']);
});

test('a new scale is refused if a colleague has added a mark since its preview', async () => {
  const { sheet } = await preview([], 200, { earlier: 'points' });
  await update({ r3: 50 });
  expect(await codeOf({ type: 'update', column, ...sheet })).toBe('changed-meanwhile');
  expect((await term.book()).columns[0].outOf).toBeUndefined();
});

test('an upload changes exactly what its preview said, whatever the order of its rows', async () => {
  const mark = fc.oneof(
    fc.nat(100).map((n) => n / 4),
    fc.constantFrom('', '80%', '2/3', 'B+', '-1', 'EX'),
  );
  const rows = fc.array(fc.tuple(fc.constantFrom('Ann', 'Bo', 'Cy', 'Zed'), mark).map(String), { maxLength: 5 });
  const orders = rows.chain((all) => fc.tuple(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })));
  const gap = fc.constantFrom('zero', 'excused', 'none');
  const answers = fc.record({
    bonus: fc.constantFrom('keep', 'cap'),
    earlier: fc.constantFrom('points', 'percent', 'remove'),
    gaps: fc.record({ '""': gap, '"b+"': gap, unlisted: gap }),
  });
  await fc.assert(
    fc.property(orders, fc.constantFrom(15, 20, 60, 425), answers, async ([sheet, shuffled], outOf, chosen) => {
      const plan = await preview(sheet, outOf, chosen);
      expect((await preview(shuffled, outOf, chosen)).sheet).toEqual(plan.sheet);
      fc.pre(plan.sheet !== null);
      await term.uploads({ type: 'update', column, ...plan.sheet });
      const book = await term.book();
      for (const [i, { after, cell }] of plan.changes.entries()) {
        const { computed, adjustment } = cellOf(book, book.rows[i], 0, 'understanding');
        expect([computed, adjustment]).toEqual(
          after === 'excused' ? [cell.computed, { excused: true }] : [after, cell.adjustment],
        );
      }
    }),
    { seed: 70, numRuns: 120 },
  );
});

test.each(['Lab Final Score', 'Current Points', 'Override Grade (2)'])(
  'the Canvas export rewords the column title %s so that Canvas does not ignore it',
  async (title) => {
    await term.uploads({ type: 'set', column, changes: { title } });
    const [head] = gradeFile(await term.book(), { format: 'canvas', code: 'K7', columns: [column] }).text.split('\r\n');
    expect(head).toMatch(/K7: (Lab Final-Score|Current-Points|Override-Grade 2)$/);
  },
);
