/** Nothing makes progress sheets or polls any more, but a class's log may contain them. */
import { expect, test } from 'vitest';
import { classStream } from '#shared/host/base/stream-names.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted } from '../../../../support/term-class.ts';

const SHEET = { lessons: { 'a-lesson-on-a-sheet': { times: 2, best: 2, goals: 2, done: 1000 } }, mistakes: { G4: 3 } };
const GUESS = { chosen: false, value: null, open: true, known: [] };
const GRADES = { chosen: 'right', value: null, open: 'lucky', known: null };

/** A sheet's key is a hash, of which the instructor sees eight digits. */
const handedIn = (digit: string, student: string | null, sheet: object | null = SHEET) => ({
  type: 'handed-in',
  key: digit.repeat(24),
  student,
  sheet,
});

const pollIn = (room: string) => [
  { type: 'frozen', ask: 1, rooms: [room], truths: { [room]: { chosen: [], open: true, known: [] } } },
  ...['s1', 's2'].map((student) => ({ type: 'guessed', ask: 1, student, guess: GUESS, grades: GRADES })),
  { type: 'thawed', ask: 1 },
];

/** Appends the events to the class's log while the server is stopped. */
async function restartWith(term, events: readonly object[]): Promise<void> {
  await term.restart(async () => {
    const stream = classStream(term.code);
    const after = (await term.store.read(stream)).flatMap(({ lines }) => lines).length;
    await term.store.commit([{ stream, after, lines: events.map((event) => JSON.stringify(event)), commands: [] }]);
    return term.store;
  });
}

const sheetsIn = async (term) => accepted(await term.instructor.request('sheets', {})).sheets;

test('stored sheets are listed by key, not in order of arrival, and an anonymous one does not reveal its student', async () => {
  const { term } = await teamClass();
  await restartWith(term, [{ type: 'collecting', on: true }, ...['b', 'c', 'a'].map((digit) => handedIn(digit, null))]);
  expect(await sheetsIn(term)).toEqual(
    ['a', 'b', 'c'].map((digit) => ({ key: digit.repeat(8), name: null, sheet: SHEET })),
  );
  expect((await term.desk()).sheets).toMatchObject({ count: 3, changes: 3 });
});

test.each([
  ['replaced by an anonymous one', handedIn('a', null), [null]],
  ['withdrawn', handedIn('a', null, null), []],
  ['deleted by the instructor', { type: 'sheets-dropped' }, []],
])('a stored sheet that was %s is no longer listed under its student’s name', async (_, later, names) => {
  const { term } = await teamClass();
  await restartWith(term, [handedIn('a', 's1'), later]);
  expect((await sheetsIn(term)).map(({ name }) => name)).toEqual(names);
  expect((await term.desk()).sheets).toMatchObject({ count: names.length, changes: 2 });
});

test('a stored sheet shows its student’s name until the name is deleted', async () => {
  const { term } = await teamClass();
  await restartWith(term, [handedIn('a', 's1')]);
  expect(await sheetsIn(term)).toMatchObject([{ name: 'Ada' }]);
  accepted(await term.instructor.request('nameStudent', { student: 's1', name: null }));
  expect(await sheetsIn(term)).toMatchObject([{ name: null }]);
});

test('deleting a student erases their stored sheet and guesses', async () => {
  const { term, room } = await teamClass();
  await restartWith(term, [handedIn('a', 's1'), handedIn('b', 's2'), ...pollIn(room)]);
  await term.records({ type: 'delete', record: 'r1' });
  expect(await sheetsIn(term)).toMatchObject([{ name: 'Zebulon' }]);
  expect((await term.desk()).asks).toMatchObject([
    { on: false, asked: [{ student: 's2' }], guesses: [{ student: 's2', grades: GRADES }] },
  ]);
});

test('neither a student nor an assistant who is limited to a section can read stored sheets or polls', async () => {
  const { term, room, tokens, invite, connect } = await teamClass();
  const { token } = await invite('Tam', 'assistant', ['Mon']);
  await restartWith(term, [handedIn('a', 's2'), ...pollIn(room)]);
  const assistant = await connect(token);
  const student = await connect(tokens[0]);
  expect([(await term.desk()).asks.length, assistant.desk.asks.length]).toEqual([1, 0]);
  expect(await assistant.request('sheets', {})).toMatchObject({ code: 'not-permitted' });
  expect(await student.request('sheets', {})).toMatchObject({ code: 'not-instructor' });
  expect(JSON.stringify([assistant.received, student.received])).not.toMatch(/a-lesson-on-a-sheet|lucky/);
});
