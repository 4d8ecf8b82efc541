/** The steps in which a student takes part in a meeting or does homework. */
import { expect } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { modelMove } from '../../support/scene-table.ts';
import { accepted, pick } from '../../support/term-class.ts';
import { SOLUTION } from './material.ts';
import type { Column } from './model.ts';
import { anyBrowser, comeBack } from './sign-in-steps.ts';
import { A_WHILE, numberOf, skip, type Term } from './term.ts';

/** She does some work. Then her phone may die, and she goes on in another browser. */
async function onTwoPhones(term: Term, column: Column, phone: string, work: (token: string) => Promise<boolean>) {
  const student = term.model.studentAt(phone);
  if (!(await work(phone)) || term.random.chance(0.5)) return;
  term.server.hangUp();
  if (student.keys.pin !== undefined && term.random.chance(0.6)) await comeBack(term, student);
  const other = student.browsers.findLast((token) => token !== phone) ?? skip();
  if (await work(other)) term.tell(`dead phone in ${column.kind === 'meeting' ? term.activity : column.kind}`);
}

/** Opens the class's page, which makes the student present. */
export async function come(term: Term, token: string) {
  const line = term.server.connect();
  const look = async () => accepted(await term.ask('enterClass', token, {}, line)).class;
  const view = await look();
  term.model.studentAt(token).goOn(term.meeting);
  return { line, view, look };
}

export function takePart(term: Term): Promise<void> {
  const { activity, meeting = skip() } = term;
  let seat: object | null = null;
  return onTwoPhones(term, meeting, anyBrowser(term), async (token) => {
    const student = term.model.studentAt(token);
    term.tell(activity, student, token);
    const { line, view, look } = await come(term, token);
    const study = (command: object) => line.ask('study', { id: newToken(), command });
    if (activity === 'battles') {
      expect(view.place, 'her seat').toEqual((seat ??= view.place));
      return seat !== null;
    }
    if (activity === 'ticket') return answer(term, token, meeting, async (one) => (await study(one), await look()));
    accepted(
      await study(activity === 'vote' ? { type: 'vote', discussion: view.discussion.number, option: 'a' } : SOLUTION),
    );
    if (activity === 'vote') term.votes.push(student.goOn(meeting));
    else student.goOn(meeting).activities.add(activity);
    return true;
  });
}

export function doHomework(term: Term, column = term.any(term.homework.slice(-3)), phone = anyBrowser(term)) {
  const assignment = numberOf(column);
  return onTwoPhones(term, column, phone, async (token) => {
    const student = term.model.studentAt(token);
    const isOpen = term.server.now < student.entryIn(column).until;
    term.tell(isOpen ? column.kind : 'too late', column, student, token);
    if (isOpen && term.server.now > column.ends) term.tell('work in an extension');
    if (column.kind === 'lesson') return playLesson(term, token, column, isOpen);
    const begun = await term.ask('beginWorksheet', token, { assignment });
    if (isOpen) accepted(begun);
    const send = async (command: object) => (await term.ask('worksheet', token, { assignment, command })).worksheet;
    return answer(term, token, column, send, isOpen);
  });
}

/** Answers some questions, and returns whether the server took any. `send` sends a command, and returns what has the quiz. */
async function answer(term: Term, token: string, column: Column, send, isOpen = true): Promise<boolean> {
  const student = term.model.studentAt(token);
  const given: boolean[] = [];
  for (let left = term.random.pick([1, 1, 2, 2, 6]); left > 0; left -= 1) {
    const quiz = (await send({ type: 'pose' }))?.quiz;
    const isOffered = quiz?.current?.answer === null;
    if (isOpen) expect(isOffered, 'whether she has a question').toBe(student.progressIn(column) < column.size);
    if (!isOffered) break;
    const { id, question } = quiz.current;
    const isRight = term.random.chance(0.75);
    const option = question.concept === null ? 'ba'[Number(isRight)] : pick(quiz, isRight).option;
    await send({ type: 'pick', question: id, option });
    if (!isOpen) break;
    if (column.kind === 'mastery') student.practise(column, question.concept, isRight);
    else student.goOn(column).answers.push(isRight);
    given.push(isRight);
    await term.server.wait(column.kind === 'mastery' && !isRight ? A_WHILE : 1000);
  }
  term.tell('answers', given);
  return given.length > 0;
}

/** Makes one move, or plays to the end. Both decisions are right, and the answer may be wrong. */
async function playLesson(term: Term, token: string, column: Column, isOpen: boolean): Promise<boolean> {
  const { server, random } = term;
  const student = term.model.studentAt(token);
  if (!isOpen && student.tryIn(column)?.attempt.isOver === false) skip();
  const begun = await term.ask('attempt', token, { assignment: numberOf(column), role: 'P1' });
  expect(begun.ok, 'whether she gets an attempt').toBe(isOpen);
  if (!isOpen) return false;
  const work = student.goOn(column);
  if (work.attempt?.isOver === false) expect(begun.code, 'the room of her unfinished lesson').toBe(work.attempt.room);
  else work.attempt = { room: begun.code, isOver: false, isRight: random.chance(0.5) };
  term.rooms.set(begun.code, work);
  const line = server.connect();
  const look = async () => {
    await server.wait(1000);
    const { room, log } = accepted(await line.ask('enter', { code: begun.code, token, session: null, have: 0 }));
    const view = paxos.newView(room.game.header, 'P1');
    for (const event of log.events) paxos.viewEvent(view, event);
    return view;
  };
  let view = await look();
  for (let left = random.pick([1, 1, Infinity, Infinity]); left > 0 && !view.ended; left -= 1, view = await look()) {
    const move = modelMove(view);
    const wrong = cuedQuestion(paxos, view)?.options.find(({ id }) => id !== move.option);
    const command = wrong === undefined || work.attempt.isRight ? move : { ...move, option: wrong.id };
    accepted(await line.ask('act', { id: newToken(), command }));
  }
  work.attempt.isOver = Boolean(view.ended);
  term.tell('attempt', work.attempt);
  if (view.ended && work.answers.length === 0) work.answers.push(true, true, work.attempt.isRight);
  return true;
}
