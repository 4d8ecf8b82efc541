/** Two instructors, one gradebook: neither a merge nor a stale form discards what one of them entered. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const column = 'homework_1';

let term: TermClass;
let diaz: string;
let leo: string;
beforeEach(async () => {
  term = await TermClass.open();
  await term.upload([entry('Leo Diaz', '001')]);
  await term.assign();
  await term.homework(1, { name: 'Leo D' }, [true]);
  diaz = await term.recordOf('Leo Diaz');
  leo = await term.recordOf('Leo D');
});
afterEach(() => term.close());

const adjust = (record, adjustment) => term.records({ type: 'adjust', record, columns: [column], adjustment });
const edit = (record, seen, changes) =>
  term.instructor.request('records', { command: { type: 'edit', record, cells: [{ column, seen, changes }] } });
const merge = (from = leo, into = diaz) => term.records({ type: 'merge', from, into });
const cells = async () => (await term.book()).rows.map(({ adjusted }) => adjusted?.[column]?.adjustment);

describe('a merge of two student records', () => {
  test.each([
    [{ note: 'Ill' }, { understanding: 90 }, { note: 'Ill', understanding: 90 }],
    [{ understanding: 0 }, { participation: 50, until: 5 }, { understanding: 0, participation: 50, until: 5 }],
    [{ note: 'Ill' }, { note: 'Late', excused: true }, { note: 'Ill / Late', excused: true }],
    [
      { note: 'Ill', until: 5 },
      { note: 'Ill', until: 9 },
      { note: 'Ill', until: 9 },
    ],
    [{ understanding: 70 }, { understanding: 90, participation: 10 }, { understanding: 70, participation: 10 }],
  ])('with the overrides %j and %j gives %j, and undoing it restores both', async (first, second, both) => {
    await adjust(diaz, first);
    await adjust(leo, second);
    expect((await term.records()).map(({ adjustments }) => adjustments[column])).toEqual([first, second]);
    await merge();
    await term.restart();
    expect(await cells()).toEqual([both]);
    await term.records({ type: 'unmerge', record: leo });
    expect(await cells()).toEqual([first, second]);
  });

  test('can be edited field by field, and undone and repeated after that', async () => {
    await adjust(diaz, { note: 'Ill' });
    await adjust(leo, { understanding: 90, participation: 20, note: 'Late' });
    await merge();
    accepted(await edit(diaz, (await cells())[0], { note: 'Settled', participation: null }));
    expect(await cells()).toEqual([{ understanding: 90, note: 'Settled' }]);
    await term.records({ type: 'unmerge', record: leo });
    expect(await cells()).toEqual([{ note: 'Settled' }, { understanding: 90, participation: 20, note: 'Late' }]);
    await merge();
    expect(await cells()).toEqual([{ understanding: 90, participation: 20, note: 'Settled / Late' }]);
    await adjust(diaz, { excused: true });
    expect(await cells()).toEqual([{ excused: true }]);
  });

  test('of a third record keeps the override that counted, also after a restart', async () => {
    await term.homework(1, { name: 'LD' }, []);
    const third = await term.recordOf('LD');
    await adjust(leo, { understanding: 90 });
    await adjust(third, { understanding: 40 });
    await merge(third);
    await merge();
    await term.restart();
    expect(await cells()).toEqual([{ understanding: 40 }]);
    await term.records({ type: 'unmerge', record: third });
    expect(await cells()).toEqual([{ understanding: 90 }, { understanding: 40 }]);
  });

  test('that an earlier release stored gives the same marks as it did, also after an edit', async () => {
    const records = [
      {
        id: diaz,
        pseudonyms: [],
        entry: entry('Leo Diaz', '001'),
        line: 0,
        adjustments: { [column]: { note: 'Ill' } },
      },
      { id: leo, pseudonyms: ['s1', 'p1'], into: diaz, adjustments: { [column]: { understanding: 90 } } },
    ];
    const rows = new Map(records.map((one) => [`record ${one.id}`, JSON.stringify(one)]));
    await term.store.setNames(`roster/${term.code}`, rows);
    await term.restart();
    expect(await cells()).toEqual([{ note: 'Ill' }]);
    accepted(await edit(diaz, { note: 'Ill' }, { participation: 60 }));
    await term.restart();
    expect(await cells()).toEqual([{ note: 'Ill', participation: 60 }]);
    await term.records({ type: 'unmerge', record: leo });
    expect((await cells())[1]).toEqual({ understanding: 90 });
  });

  test('caused by a roster upload keeps both records’ overrides, and is left to the instructor if they conflict', async () => {
    await adjust(diaz, { understanding: 70 });
    await adjust(leo, { understanding: 90 });
    await term.upload([entry('Leo D', '001')]);
    expect(await cells()).toEqual([{ understanding: 70 }, { understanding: 90 }]);
    await adjust(diaz, { note: 'Ill' });
    await term.upload([entry('Leo D', '001')]);
    expect(await cells()).toEqual([{ understanding: 90, note: 'Ill' }]);
  });

  test('caused by renaming a student is left to the instructor if the records’ overrides conflict', async () => {
    await term.attend('Leo D');
    await adjust(diaz, { excused: true });
    await adjust(leo, { understanding: 90 });
    accepted(await term.instructor.request('nameStudent', { student: 's1', name: 'Leo Diaz' }));
    expect(await cells()).toEqual([{ excused: true }, { understanding: 90 }]);
  });
});

describe('an edit of a gradebook cell', () => {
  test("keeps a colleague's change to another field, and can be sent twice", async () => {
    await adjust(leo, { understanding: 85 });
    accepted(await edit(leo, {}, { note: 'Ill' }));
    accepted(await edit(leo, {}, { note: 'Ill' }));
    expect((await cells())[1]).toEqual({ understanding: 85, note: 'Ill' });
  });

  test.each([
    [{ understanding: 85 }, {}, { understanding: 70, note: 'Ill' }],
    [{ note: 'New' }, { note: 'Old' }, { note: null }],
    [{ note: 'Kept' }, { until: 5, note: 'Kept' }, { until: 9 }],
    [{ excused: true }, {}, { participation: 70 }],
    [{ understanding: 85 }, {}, { excused: true }],
  ])('is refused as stale if the cell is now %j, but the editor saw %j and sends %j', async (theirs, seen, changes) => {
    await adjust(leo, theirs);
    expect(await edit(leo, seen, changes)).toMatchObject({ code: 'changed-meanwhile' });
    expect((await cells())[1]).toEqual(theirs);
  });

  test('that arrives together with another one is stored only if it is the first', async () => {
    const replies = await Promise.all([60, 70].map((understanding) => edit(leo, {}, { understanding })));
    expect(replies.map(({ ok }) => ok)).toEqual([true, false]);
    expect((await cells())[1]).toEqual({ understanding: 60 });
  });

  test('applies to the merged record after a merge, and is refused after the student is deleted', async () => {
    await adjust(diaz, { understanding: 85 });
    await merge();
    expect(await edit(leo, {}, { understanding: 70 })).toMatchObject({ code: 'changed-meanwhile' });
    accepted(await edit(leo, {}, { note: 'Ill' }));
    expect(await cells()).toEqual([{ understanding: 85, note: 'Ill' }]);
    await term.records({ type: 'delete', record: diaz });
    expect(await edit(leo, {}, { note: 'Late' })).toMatchObject({ code: 'unknown-student' });
  });
});

test('closing a homework from a stale view keeps a colleague’s new deadline, and setting another one is refused', async () => {
  const set = (terms) =>
    term.instructor.teach(
      { type: 'set-assignment', assignment: 1, seen: { open: true, until: null }, ...terms },
      newToken(),
    );
  const until = term.now + DAY;
  accepted(await set({ open: true, until }));
  accepted(await set({ open: false, until: null }));
  expect(await set({ open: true, until: until + DAY })).toMatchObject({ code: 'changed-meanwhile' });
  expect((await term.desk()).assignments).toMatchObject([{ open: false, until }]);
});
