/**
 * What is checked after every step. With the model, this shows that:
 *
 * 1. All of a student's browsers show the same work and marks as the gradebook, apart from what is sealed or needs verifying.
 * 2. Signing in elsewhere restarts no seat, answer, lesson or run of right answers.
 * 3. Nobody reads or changes anything of hers without her PIN, link, account or browser, or the instructor.
 * 4. No mark is sent or exported while the list concerns its column.
 * 5. A second try never counts, unless an instructor chooses it.
 * 6. An honest student needs the instructor only if she has lost every way in, or somebody has taken her name or her browser.
 */
import { expect } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { averageOf, cellOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { REACTIONS } from '#shared/engine/room/events.ts';
import { accepted } from '../../support/term-class.ts';
import { ANA, CONCEPTS, TYPING_ERROR } from './material.ts';
import type { Column, Student } from './model.ts';
import { numberOf, type Term } from './term.ts';

/** A cell as a page shows it. It is empty if the gradebook has no such column. */
function shown(book: Gradebook, row: GradebookRow, { id }: Column) {
  const index = book.columns.findIndex((column) => column.id === id);
  if (index === -1) return {};
  const cells = ['understanding', 'participation'].map((mark) => cellOf(book, row, index, mark));
  const [understanding, participation] = cells.map(({ grade, computed }) => grade ?? computed ?? 0);
  const [{ state, grade, adjustment }] = cells;
  return { understanding, participation, counts: grade !== null, state, note: adjustment.note };
}

const idsOf = (columns: readonly { id: string }[]): string[] => columns.map(({ id }) => id).toSorted();
const recordsOf = (all: readonly { record: string }[]): string[] => all.map(({ record }) => record).toSorted();
const entering = (code: string) => ({ code, session: null, have: 0, log: false });

function checkRow({ model, meeting }: Term, student: Student, book: Gradebook, row: GradebookRow): void {
  expect(row.verified === true, `whether ${row.name} is verified`).toBe(student.keys.isVerified);
  expect(row.key !== undefined, `whether ${row.name} is on the roster`).toBe(student.isListed);
  for (const column of model.columns.filter((one) => one !== meeting)) {
    const cell = shown(book, row, column);
    const where = `${row.name} in ${column.id}`;
    expect(cell, where).toMatchObject(model.marksOf(student, column));
    expect(new Set(cell.note?.match(/Note \d+\./g)), where).toEqual(new Set(student.entryIn(column).notes));
  }
}

async function checkList({ server, model, records }: Term, book: Gradebook): Promise<void> {
  const { students, cells } = await server.request('unclear');
  expect(recordsOf(students), 'the list').toEqual(model.list.map((one) => records.get(one)).toSorted());
  expect(cells, 'the cells whose try is not chosen').toEqual([]);
  const held = model.columns.filter((column) => model.isHeld(column));
  expect(idsOf(book.columns.filter(({ unclear }) => unclear)), 'the columns that it holds').toEqual(idsOf(held));
  for (const student of model.list) {
    const { fits, columns } = students.find(({ record }) => record === records.get(student));
    expect(columns.toSorted(), student.name).toEqual(idsOf(held.filter((column) => student.hasMarkedWork(column))));
    const name = student.name === TYPING_ERROR ? ANA : student.name;
    const likely = model.students.find((one) => one.isListed && one.name === name);
    if (likely) expect(recordsOf(fits), `whom ${student.name} fits`).toContain(records.get(likely));
  }
}

function checkOwnMarks({ model }: Term, student: Student, own: Gradebook, book: Gradebook, where: string): void {
  const row = book.rows.find(({ record }) => record === own.rows[0].record);
  const { isVerified } = student.keys;
  for (const column of model.columns) {
    const hers = shown(own, own.rows[0], column);
    const cell = shown(book, row, column);
    const there = `${where} in ${column.id}`;
    if (column.kind === 'upload' && !isVerified) expect(hers, there).toEqual({});
    else if (!model.isSealed(column)) expect(hers, there).toEqual(isVerified ? cell : { ...cell, note: undefined });
    else if (student.entryIn(column).mark === undefined) expect(hers.understanding, `${there}, sealed`).toBe(0);
  }
  const hasHidden = !isVerified && model.columns.some(({ kind }) => kind === 'upload');
  expect(own.partial === true, `whether ${where} withholds the average`).toBe(hasHidden);
  if (hasHidden || model.columns.some((column) => model.isSealed(column))) return;
  expect(averageOf(own, own.rows[0], 'understanding'), where).toBe(averageOf(book, row, 'understanding'));
}

function checkQuiz(quiz, student: Student, column: Column, where: string): void {
  if (column.kind !== 'mastery') return expect(quiz?.answered ?? 0, where).toBe(student.progressIn(column));
  for (const concept of CONCEPTS) expect(quiz?.mastery.runs[concept] ?? 0, where).toBe(student.runOf(column, concept));
}

/** Returns all that the browser shows of her seat and her work. */
async function checkBrowser(term: Term, token: string, student: Student, book: Gradebook): Promise<object> {
  const { server, meeting } = term;
  const where = `browser ${term.tokens.indexOf(token)} of ${student.name}`;
  const line = server.connect();
  term.lines.set(token, line);
  // The server closes a connection that has to enter again.
  for (const frame of ['out', 'outOfClass']) line.on(frame, (reason) => reason === 'moved' && term.lines.delete(token));
  const { class: view } = accepted(await term.ask('enterClass', token, { attended: 0 }, line));
  const { gradebook: own } = accepted(await line.ask('ownTerm', {}));
  const { marks, place, quiz, discussion, warmUp, verified = false, hasPin = false } = view;
  expect(recordsOf(own.rows), where).toEqual([term.records.get(student)]);
  expect([verified, hasPin], where).toEqual([student.keys.isVerified, student.keys.pin !== undefined]);
  checkOwnMarks(term, student, own, book, where);
  if (term.activity === 'ticket') checkQuiz(quiz, student, meeting, `the ticket in ${where}`);
  if (quiz?.answered === 5) expect(marks.understanding, where).toBe(student.understandingIn(meeting));

  if (place !== null) {
    term.rooms.set(place.room, undefined);
    accepted(await term.ask('enter', token, entering(place.room), line));
  }
  const [lesson, work] = [...term.rooms].findLast(([, one]) => one !== undefined) ?? [];
  if (lesson !== undefined && !term.homework.some((column) => student.workIn(column).includes(work)))
    expect((await term.ask('enter', token, entering(lesson), line)).code, `another's lesson in ${where}`).toBe(
      'bad-token',
    );

  const homework = await Array.fromAsync(term.homework, async (column) => {
    const assignment = numberOf(column);
    const there = `${where} in ${column.id}`;
    const { assignment: card } = accepted(await line.ask('assignment', { code: server.code, assignment, as: token }));
    expect(card.open, `whether it is open to ${there}`).toBe(server.now < student.entryIn(column).until);
    const { room, isOver } = student.tryIn(column)?.attempt ?? {};
    expect(card.attempt, there).toEqual(room && { room, isOver });
    if (column.kind === 'lesson') return card.attempt;
    const { worksheet } = await term.ask('worksheet', token, { assignment }, line);
    checkQuiz(worksheet?.quiz, student, column, there);
    return worksheet?.quiz?.current;
  });
  return { marks, place, ticket: quiz?.current, discussion, warmUp, homework };
}

/** Whatever these requests changed would show in the next check. */
async function checkSignedOut(term: Term, token: string): Promise<void> {
  const line = term.server.connect();
  const requests: [string, object][] = [
    ['enterClass', {}],
    ['setPin', { pin: '906142' }],
    ...[...term.rooms.keys()].slice(-3).map((room) => ['enter', entering(room)]),
    ...term.homework.map((column) => {
      const assignment = numberOf(column);
      return column.kind === 'lesson' ? ['attempt', { assignment, role: 'P1' }] : ['worksheet', { assignment }];
    }),
  ];
  const where = `browser ${term.tokens.indexOf(token)}, which is signed out`;
  for (const [name, payload] of requests)
    expect((await term.ask(name, token, payload, line)).code, `${name} from ${where}`).toBe('bad-token');
}

/** A page that was open during the step shows nothing of a student whom it no longer is. */
export async function checkOpenPages(term: Term): Promise<void> {
  const { lines, model, records } = term;
  await term.matchRows();
  await term.server.wait(0);
  for (const [token, line] of lines) {
    const student = model.studentAt(token);
    const { gradebook } = await line.ask('ownTerm', {});
    if (gradebook) expect(recordsOf(gradebook.rows), 'the row on an open page').toEqual([records.get(student)]);
    const act = student
      ? null
      : await line.ask('arrange', { id: newToken(), command: { type: 'react', with: REACTIONS[0] } });
    if (act) expect(act.ok, 'whether a page that is signed out still acts in its room').toBe(false);
  }
}

/** Returns, for each student who has a browser, what her browsers show. */
export async function check(term: Term): Promise<Map<Student, object>> {
  const { server, model, records, tokens } = term;
  const book = await term.matchRows();
  expect(recordsOf(book.rows), 'the rows').toEqual(model.students.map((one) => records.get(one)).toSorted());
  for (const row of book.rows) checkRow(term, term.studentWith(row), book, row);
  await checkList(term, book);
  if (term.activity === 'battles') {
    const { students } = (await server.request('enterClass', server.credential)).class;
    const seated = recordsOf(students.filter(({ place }) => place !== null));
    expect(seated, 'the students who have a seat').toEqual([...new Set(seated)]);
  }

  const views = new Map<Student, object>();
  for (const token of tokens) {
    const student = model.studentAt(token);
    const view = await (student ? checkBrowser(term, token, student, book) : checkSignedOut(term, token));
    if (student) expect(view, `what the browsers of ${student.name} show`).toEqual(views.getOrInsert(student, view));
  }
  const valid = new Set(model.students.flatMap(({ parts }) => parts).map(({ link }) => link));
  for (const secret of term.links.difference(valid)) {
    const { code } = await term.ask('signIn', tokens[0], { by: { kind: 'link', secret }, preview: true });
    expect(code, 'a link that has been replaced or merged away').toBe('bad-personal-link');
  }
  return views;
}
