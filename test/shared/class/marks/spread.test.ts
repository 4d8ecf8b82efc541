import { expect, test } from 'vitest';
import { columnSpread, spreadOf } from '#shared/class/marks/spread.ts';
import { bookOf, homework, pair, row } from '../../../client/support/gradebook.ts';

const spreadIn = (book) => columnSpread(book, 0, 'understanding', book.rows);

test.each([
  [[], null, null],
  [[70], 70, 70],
  [[100, 0, 90], 63, 90],
  [[100, 9, 80, 85], 69, 83],
])('the marks %j have the mean %s and the median %s', (marks, mean, median) => {
  expect(spreadOf(marks)).toMatchObject({ count: marks.length, mean, median });
});

test('a bin holds ten marks, and the last also holds 100 and a bonus', () => {
  expect(spreadOf([0, 9.5, 10, 89, 90, 100, 120]).bins).toEqual([2, 1, 0, 0, 0, 0, 0, 0, 1, 3]);
});

test('a meeting’s mean counts those who came and overrides, but nobody who was absent, excused or dropped', () => {
  const adjusted = (adjustment, computed) => ({ meeting_1: { adjustment, computed } });
  const rows = [
    row('Came', { marks: [pair(80)] }),
    row('Silent', { marks: [{ ...pair(0), incomplete: true }] }),
    row('Overridden', { marks: [pair(70)], adjusted: adjusted({ understanding: 70 }, null) }),
    row('Absent', { marks: [null] }),
    row('Excused', { marks: [pair(10)], adjusted: adjusted({ excused: true }, pair(10)) }),
    row('Dropped', { marks: [pair(10)], dropped: true }),
  ];
  expect(spreadIn(bookOf(rows))).toMatchObject({ count: 3, mean: 50, median: 70, missing: 1, pending: 0 });
});

test('open homework counts those who have finished, and says how many marks are still to come', () => {
  const pending = ['homework_1'];
  const rows = [
    row('Done', { marks: [pair(100)] }),
    row('Begun', { marks: [pair(20, 50)], pending }),
    row('Not begun', { marks: [null], pending }),
    row('Not given it', { marks: [null], unassigned: pending }),
  ];
  expect(spreadIn(bookOf(rows, [homework(1)]))).toMatchObject({ count: 1, mean: 100, missing: 0, pending: 2 });
});
