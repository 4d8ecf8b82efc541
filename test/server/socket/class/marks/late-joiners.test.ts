/** What had ended before a student was first listed or seen isn't assigned to them. */
import { expect, onTestFinished, test } from 'vitest';
import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
import { averageOf } from '#shared/class/marks/gradebook.ts';
import { deviceClass, RIGHT } from '../../../../support/device-class.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const BEN = 'Ben Okafor';

/** Ana has 100 in meeting 1, homework 1 and an upload, which are over. Ben has missed them, and homework 2 is still open. */
async function secondWeek() {
  const scene = await deviceClass();
  const { term } = scene;
  const ana = await term.attend(ANA);
  await term.teach({ type: 'set-assignment', assignment: 1, open: true, until: term.now + DAY });
  await term.homework(1, { as: ana }, RIGHT);
  await term.step('ticket');
  await term.ticket(ana, Array(5).fill(true));
  await term.nextMeeting();
  const column = await term.uploads({ type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 100 }] });
  await term.uploads({ type: 'set', column, changes: { missingIsZero: true } });
  term.now += 7 * DAY;
  return scene;
}

test.each([
  ['is added to the roster', (term) => term.upload([entry('Cy', '003')], 'add')],
  ['joins under a name of her own', (term) => term.attend('Cy')],
  ['begins homework under a name of her own', (term) => term.begin(2, { name: 'Cy' })],
])('a student who %s in the second week has no 0 and no absence for the first', async (_, arrive) => {
  const { term, cellsOf } = await secondWeek();
  await arrive(term);
  await term.restart();
  expect(await cellsOf('Cy')).toEqual(['unassigned', 'unassigned', 'pending', 'unassigned']);
  expect(await cellsOf(BEN)).toEqual(['missing', 'missing', 'pending', 'missing']);
  const book = await term.book();
  expect(book.rows.map((row) => averageOf(book, row, 'understanding'))).toEqual([100, 0, null]);
  const { students } = accepted(await term.instructor.request('meeting', { meeting: 1 })).meeting;
  expect(students.map(({ name, present }) => [name, present])).toEqual([
    [ANA, true],
    [BEN, false],
  ]);
});

test('a late student gets 0 for the work that she misses after joining', async () => {
  const { term, cellsOf } = await secondWeek();
  await term.upload([entry('Cy', '003')], 'add');
  await term.homework(2, { name: ANA }, RIGHT);
  await term.teach({ type: 'set-assignment', assignment: 2, open: false, until: null });
  await term.step('ticket');
  await term.ticket(await term.attend(ANA), Array(5).fill(true));
  await term.nextMeeting();
  expect(await cellsOf('Cy')).toEqual(['unassigned', 'missing', 'unassigned', 'missing', 'unassigned']);
});

test('homework that was closed when a student joined is hers once it has been reopened', async () => {
  const { term, cellsOf } = await secondWeek();
  const setOpen = (open) => term.teach({ type: 'set-assignment', assignment: 2, open, until: null });
  await term.homework(2, { name: ANA }, RIGHT);
  await setOpen(false);
  await term.upload([entry('Cy', '003')], 'add');
  expect((await cellsOf('Cy'))[2]).toBe('unassigned');
  await setOpen(true);
  await setOpen(false);
  expect((await cellsOf('Cy'))[2]).toBe('missing');
});

test('an extension assigns earlier homework to a late student, and her work in it counts', async () => {
  const { term, adjust, cellsOf } = await secondWeek();
  await term.upload([entry('Cy', '003'), entry('Di', '004')], 'add');
  for (const name of ['Cy', 'Di']) await adjust(await term.recordOf(name), 'homework_1', { until: term.now + DAY });
  await term.homework(1, { name: 'Cy' }, RIGHT);
  term.now += 2 * DAY;
  expect([(await cellsOf('Cy'))[1], (await cellsOf('Di'))[1]]).toEqual([100, 'missing']);
});

test('a student on the roster is not excused by first coming late, in another browser, or through a merge', async () => {
  const { term, cellsOf } = await secondWeek();
  for (const name of [BEN, BEN, 'Benny']) await term.attend(name);
  await term.records({ type: 'merge', from: await term.recordOf('Benny'), into: 'r2' });
  await term.upload([entry(ANA, '001'), entry(BEN, '002')]);
  expect(await cellsOf(BEN)).toEqual(['missing', 'missing', 'pending', 'missing']);
});

test('a class’s first roster counts from the start, even if it is uploaded late', async () => {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  const ana = await term.attend(ANA);
  await term.step('ticket');
  await term.ticket(ana, Array(5).fill(true));
  await term.nextMeeting();
  await term.upload([entry(ANA, '001'), entry(BEN, '002')]);
  expect(await term.table()).toEqual([
    [ANA, 100],
    [BEN, 'missing'],
  ]);
});

test('a student who is added between two sections’ sittings isn’t absent from the one that is over', async () => {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  const inSection = (name, id, section) => ({ ...entry(name, id), section });
  await term.upload([inSection(ANA, '001', 'Monday'), inSection(BEN, '002', 'Thursday')]);
  await term.hold(1, 'Monday');
  const ana = await term.attend(ANA);
  await term.step('ticket');
  await term.ticket(ana, Array(5).fill(true));
  term.now += SHORTEST_ACTIVITY_MS;
  await term.teach({ type: 'hold-meeting', from: 1, meeting: 1, recess: true });
  await term.upload([inSection('Cy', '003', 'Monday'), inSection('Di', '004', 'Thursday')], 'add');
  expect((await term.table()).slice(2)).toEqual([
    ['Cy', 'unassigned'],
    ['Di', 'pending'],
  ]);
});
