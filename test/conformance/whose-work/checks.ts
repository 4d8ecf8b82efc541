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
import { averageOf, cellOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
import { accepted } from '../../support/term-class.ts';
import { ANA, TYPING_ERROR } from './material.ts';
import type { Column, Student } from './model.ts';
import { numberOf, type Term } from './term.ts';

/** A cell as a page shows it. Undefined if the gradebook has no such column. */
function shown(book: Gradebook, row: GradebookRow, { id }: Column) {
  const index = book.columns.findIndex((column) => column.id === id);
  if (index === -1) return undefined;
  const [first, second] = ['understanding', 'participation'].map((mark) => cellOf(book, row, index, mark));
  const [understanding, participation] = [first, second].map(({ grade, computed }) => grade ?? computed ?? 0);
  return {
    understanding,
    participation,
    counts: first.grade !== null,
    state: first.state,
    note: first.adjustment.note,
  };
}

const idsOf = (columns: readonly { id: string }[]): string[] => columns.map(({ id }) => id).toSorted();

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
  const expected = model.list.map((one) => [
    records.get(one),
    idsOf(model.columns.filter((column) => one.hasMarkedWork(column))),
  ]);
  const listed = students.map(({ record, columns }) => [record, columns.toSorted()]);
  expect(Object.fromEntries(listed), 'the list').toEqual(Object.fromEntries(expected));
  expect(cells, 'the cells whose try is not chosen').toEqual([]);
  const held = model.columns.filter((column) => model.isHeld(column));
  expect(idsOf(book.columns.filter(({ unclear }) => unclear)), 'the columns that it holds').toEqual(idsOf(held));
  for (const student of model.list) {
    const name = student.name === TYPING_ERROR ? ANA : student.name;
    const likely = model.students.find((one) => one.isListed && one.name === name);
    const { fits } = students.find(({ record }) => record === records.get(student));
    if (likely)
      expect(
        fits.map(({ record }) => record),
        `whom ${student.name} fits`,
      ).toContain(records.get(likely));
  }
}

function checkQuiz(quiz, student: Student, column: Column, where: string): void {
  if (column.kind !== 'mastery')
    return expect(quiz?.answered ?? 0, where).toBe(student.tryIn(column)?.answers.length ?? 0);
  for (const concept of ['promising', 'accepting'])
    expect(quiz?.mastery.runs[concept] ?? 0, `${where}, ${concept}`).toBe(student.runOf(column, concept));
}

/** Returns all that the browser shows of her seat and her work. */
async function checkBrowser(term: Term, token: string, student: Student, book: Gradebook, row: GradebookRow) {
  const { model, server } = term;
  const where = `browser ${term.tokens.indexOf(token)} of ${row.name}`;
  const line = server.connect();
  const { class: view } = accepted(await term.ask('enterClass', token, { attended: 0 }, line));
  const { gradebook: own } = accepted(await line.ask('ownTerm', {}));
  const { isVerified, pin } = student.keys;
  expect([own.rows.map(({ record }) => record), view.verified === true, view.hasPin === true], where).toEqual([
    [row.record],
    isVerified,
    pin !== undefined,
  ]);

  for (const column of model.columns) {
    const [hers, cell] = [shown(own, own.rows[0], column), shown(book, row, column)];
    const there = `${where} in ${column.id}`;
    if (column.kind === 'upload' && !isVerified) expect(hers?.understanding ?? 0, there).toBe(0);
    else if (!model.isSealed(column))
      expect(hers, there).toEqual(isVerified ? cell : cell && { ...cell, note: undefined });
    else if (student.entryIn(column).mark === undefined) expect(hers.understanding, `${there}, sealed`).toBe(0);
  }
  const hasHidden = !isVerified && model.columns.some(({ kind }) => kind === 'upload');
  expect(own.partial === true, `whether ${where} withholds the average`).toBe(hasHidden);
  if (!hasHidden && !model.columns.some((column) => model.isSealed(column)))
    expect(averageOf(own, own.rows[0], 'understanding'), `the average in ${where}`).toBe(
      averageOf(book, row, 'understanding'),
    );

  if (term.activity === 'ticket') {
    checkQuiz(view.quiz, student, term.meeting, `the ticket in ${where}`);
    if (student.progressIn(term.meeting) === term.meeting.size)
      expect(view.marks.understanding, `its mark in ${where}`).toBe(student.understandingIn(term.meeting));
  }
  if (view.place !== null) {
    term.rooms.add(view.place.room);
    accepted(await line.ask('enter', { code: view.place.room, token, session: null, have: 0, log: false }));
  }
  const homework = await Array.fromAsync(term.homework, async (column) => {
    const assignment = numberOf(column);
    const there = `${where} in ${column.id}`;
    const { assignment: card } = accepted(await line.ask('assignment', { code: server.code, assignment, as: token }));
    expect(card.open, `whether it is open to ${there}`).toBe(server.now < student.entryIn(column).until);
    const { room, isOver } = student.tryIn(column)?.attempt ?? {};
    if (column.kind === 'lesson') return void expect(card.attempt, there).toEqual(room && { room, isOver });
    const { worksheet } = await term.ask('worksheet', token, { assignment }, line);
    checkQuiz(worksheet?.quiz, student, column, there);
    return worksheet?.quiz?.current;
  });
  return {
    marks: view.marks,
    place: view.place,
    ticket: view.quiz?.current,
    vote: view.discussion,
    warmUp: view.warmUp,
    homework,
  };
}

/** Whatever these requests changed would show in the next check. */
async function checkSignedOut(term: Term, token: string): Promise<void> {
  const { server } = term;
  const line = server.connect();
  const requests = [
    ['enterClass', {}],
    ['setPin', { pin: '906142' }],
    ...[...term.rooms].slice(-4).map((code) => ['enter', { code, session: null, have: 0 }]),
    ...term.homework.map((column) => [
      column.kind === 'lesson' ? 'attempt' : 'worksheet',
      { assignment: numberOf(column), ...(column.kind === 'lesson' ? { role: 'P1' } : { command: { type: 'pose' } }) },
    ]),
  ];
  for (const [name, payload] of requests) {
    const { code } = await term.ask(name, token, payload, line);
    expect(code, `${name} from browser ${term.tokens.indexOf(token)}, which is signed out`).toBe('bad-token');
  }
}

/** Returns, for each student who has a browser, what her browsers show. */
export async function check(term: Term): Promise<Map<Student, object>> {
  const { model, records } = term;
  const book = await term.matchRows();
  const rowOf = (student: Student): GradebookRow => book.rows.find(({ record }) => record === records.get(student));
  expect(book.rows.map(({ record }) => record).toSorted(), 'the rows').toEqual(
    model.students.map((one) => records.get(one)).toSorted(),
  );
  for (const student of model.students) checkRow(term, student, book, rowOf(student));
  await checkList(term, book);

  const views = new Map<Student, object>();
  for (const token of term.tokens) {
    const student = model.studentAt(token);
    if (student === undefined) await checkSignedOut(term, token);
    else {
      const view = await checkBrowser(term, token, student, book, rowOf(student));
      expect(view, `what the browsers of ${student.name} show`).toEqual(views.getOrInsert(student, view));
    }
  }
  for (const secret of term.links.difference(
    new Set(model.students.flatMap(({ parts }) => parts).map(({ link }) => link)),
  )) {
    const { code } = await term.ask('signIn', term.tokens[0], { by: { kind: 'link', secret }, preview: true });
    expect(code, 'a link that has been replaced or merged away').toBe('bad-personal-link');
  }
  return views;
}
