/** A student who is in the meeting on two devices counts once. */
import { expect, test } from 'vitest';
import { countStudents, FILTERS, seatingEntries } from '#client/class/meetings/rooms/seating-list.ts';
import { answerRowsOf } from '#client/class/evidence/grids/answer-rows.ts';
import { studentStatuses } from '#client/class/meetings/rooms/people.ts';
import { waitingStudents } from '#client/class/meetings/rooms/seat-options.ts';
import { votedWords } from '#client/ui/words/discussion.ts';
import { dashboardView, ROOM, student } from '../../support/dashboard.ts';

const SEAT = { room: ROOM, seat: 'P1', role: 'player' };
const phone = (is, place = null) => student('s1', 'Ann', place, { is });
const LAPTOP = student('s2', 'Ann', null, { record: 'rs1' });

function rowsOf(students) {
  const view = dashboardView({ students });
  return seatingEntries(view, studentStatuses(view, []), []);
}

test.each(['here', 'away'])('with her first device %s, she is listed, waits and is expected to vote once', (is) => {
  const students = [phone(is), LAPTOP];
  expect(rowsOf(students).map(({ id }) => id)).toEqual(['s2']);
  expect(waitingStudents(dashboardView({ students }))).toEqual([LAPTOP]);
  expect(votedWords(null, students)).toMatch(/0 of 1/);
});

test('a device that she has left in a seat stays in its room’s list, but she isn’t counted twice or as offline', () => {
  const rows = rowsOf([phone('away', SEAT), LAPTOP]);
  expect([rows.length, countStudents(rows), rows.filter(FILTERS.away).length]).toEqual([2, 1, 0]);
});

test.each(['s1', 's2'])('her one row of answers is that of the device that has answered, %s', (answering) => {
  const cellsOf = (device) => [{ state: device === answering ? 'right' : 'blank' }];
  expect(answerRowsOf([phone('away'), LAPTOP], cellsOf, { showsAnswers: true, shuffle: null })).toEqual([
    { student: answering, name: 'Ann', isOffline: false, cells: [{ state: 'right' }] },
  ]);
});
