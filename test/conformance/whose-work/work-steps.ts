/** The steps in which a student takes part in a meeting or does homework. */
import { newToken } from '#server/system/random-ids.ts';
import type { QuizView } from '#shared/class/evidence/quiz.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { modelMove } from '../../support/scene-table.ts';
import { accepted, pick } from '../../support/term-class.ts';
import { skip } from './class-server.ts';
import { introduce, signIn } from './device-steps.ts';
import { A_WHILE, type Driver } from './driver.ts';
import type { Deed } from './history.ts';
import { ACTIVITIES, CONCEPTS, SOLUTIONS } from './material.ts';
import { triesIn, workIn } from './model.ts';
import { HONEST, linkOf, TWIN, type Effort, type StepOf } from './random-term.ts';

type Work = StepOf<'work'>;

export async function work(driver: Driver, step: Work): Promise<void> {
  if (step.homework === undefined) return takePart(driver, step);
  const { kind } = driver.term.homework.get(driver.columnOf(step.homework));
  const deed = { device: step.device, column: driver.columnOf(step.homework), item: 'question' };
  const assignment = driver.assignments.get(step.homework);
  if (kind === 'lesson') return playLesson(driver, step, assignment, deed);
  const { code, token } = await introduce(driver, step, 'beginWorksheet', { assignment });
  const sheet = { code, assignment, token };
  if (step.amount === 0) return;
  if (kind === 'puzzles') return solvePuzzles(driver, step, sheet, deed);
  const line = driver.server.connect();
  await driver.ask('worksheet', { ...sheet, command: { type: 'pose' } });
  await answer(driver, step, deed, async (command) => {
    return accepted(await line.ask('worksheet', { ...sheet, command })).worksheet.quiz;
  });
}

/** The twin goes first, so that the honest student does nothing that her twin is refused. They make only one try. */
export async function workAsTwins(driver: Driver, step: StepOf<'twins'>): Promise<void> {
  const { term } = driver;
  const column = step.homework === undefined ? driver.sitting.column : driver.columnOf(step.homework);
  const hasTried = term.students.has(TWIN) && triesIn(term, workIn(term, TWIN, column)).length > 0;
  if (hasTried || (step.device === linkOf(HONEST) && !term.students.has(HONEST))) skip();
  await work(driver, { ...step, type: 'work', name: TWIN, device: TWIN });
  await work(driver, { ...step, type: 'work', name: HONEST });
}

/** Opens the class's page, which makes the student present in a meeting. */
export async function enter(driver: Driver, device: string, line = driver.server.connect()) {
  const { class: view } = await driver.ask('enterClass', { token: driver.tokenOf(device), sitIn: true }, line);
  const { column, section } = driver.sitting;
  driver.pseudonyms.set(device, view.student);
  if (driver.position > 0 && !view.lockedOut) driver.did({ device, column, section, who: view.student, item: 'came' });
  return view;
}

export async function letIn(driver: Driver, { device }: { device: string }): Promise<void> {
  const { student } = await enter(driver, device);
  await driver.rule({ type: 'let-in', students: [student] });
  await enter(driver, device);
}

/** In a meeting she takes part first, because whoever leaves without having done anything is absent. */
export async function leave(driver: Driver, { device }: StepOf<'leave'>): Promise<void> {
  const line = driver.server.connect();
  await enter(driver, device, line);
  await takePart(driver, { device, amount: 1, knows: Array(5).fill(true) });
  await driver.server.attempt(line, 'study', { id: newToken(), command: { type: 'leave', keep: true } });
}

async function takePart(driver: Driver, step: Work): Promise<void> {
  const { server, sitting } = driver;
  const { device, name } = step;
  if (!driver.tokens.has(device)) {
    await (device === linkOf(name) ? signIn(driver, { name }) : introduce(driver, step, 'attend'));
  }
  if (name === HONEST && (await enter(driver, device)).lockedOut) await letIn(driver, step);
  const line = server.connect();
  const view = await enter(driver, device, line);
  const item = ACTIVITIES[driver.position - 1];
  if (item === undefined || step.amount === 0) return;

  const commands = {
    'warm-up': SOLUTIONS[0],
    vote: { type: 'vote', discussion: view.discussion?.number ?? 1, option: step.knows[0] ? 'a' : 'b' },
    ticket: { type: 'pose' },
  };
  await server.attempt(line, 'study', { id: newToken(), command: commands[item] });
  if (view.lockedOut) server.faults.push(`${device} has taken part although it is locked out`);
  const deed = { device, column: sitting.column, section: sitting.section, who: view.student, item };
  if (item !== 'ticket') return driver.did(deed);
  await answer(driver, step, deed, async (command) => {
    accepted(await line.ask('study', { id: newToken(), command }));
    const again = { code: server.code, token: driver.tokenOf(device), sitIn: true };
    return accepted(await line.ask('enterClass', again)).class.quiz;
  });
}

/** Answers a quiz's questions. `send` sends a command, and returns the quiz. */
async function answer(
  driver: Driver,
  effort: Effort,
  deed: Omit<Deed, 'who'>,
  send: (command: object) => Promise<QuizView | null>,
) {
  for (let i = 0; i < effort.amount; i += 1) {
    const quiz = await send({ type: 'pose' });
    if (quiz?.current?.answer !== null) return;
    const { id, question } = quiz.current;
    const item = quiz.mastery === undefined ? deed.item : question.concept;
    const isRight = effort.knows[quiz.mastery === undefined ? quiz.answered : CONCEPTS.indexOf(item)];
    const isOwn = question.concept === null;
    await send(isOwn ? { type: 'pick', question: id, option: isRight ? 'a' : 'b' } : pick(quiz, isRight));
    // A question's id has the pseudonym that it was put to, as in `ticket-1-s1-1`.
    driver.did({ ...deed, who: /\b[ps]\d+\b/.exec(id)[0], item, isRight });
    await driver.server.wait(isRight || quiz.mastery === undefined ? 1000 : A_WHILE);
  }
}

async function solvePuzzles(driver: Driver, effort: Effort, sheet: object, deed: Omit<Deed, 'who'>): Promise<void> {
  const worksheets = async () => (await driver.server.request('results', { assignment: sheet.assignment })).worksheets;
  for (const command of SOLUTIONS.filter((_, i) => i < effort.amount && effort.knows[i])) {
    const before = await worksheets();
    await driver.ask('worksheet', { ...sheet, command });
    const changed = (await worksheets()).find(({ done }, i) => done !== before[i].done);
    if (changed !== undefined) driver.did({ ...deed, who: changed.person, item: command.puzzle, isRight: true });
  }
}

/** Makes both of the lesson's decisions correctly, and answers its question. With no effort, it abandons the attempt. */
async function playLesson(driver: Driver, step: Work, assignment: number, deed: Omit<Deed, 'who'>): Promise<void> {
  const { server } = driver;
  const { code, token } = await introduce(driver, step, 'attempt', { assignment, role: 'P1' });
  if (step.amount === 0) return;
  const line = server.connect();
  const look = async () => {
    await server.wait(1000);
    const { room, log } = accepted(await line.ask('enter', { code, token, session: null, have: 0 }));
    const view = paxos.newView(room.game.header, 'P1');
    for (const event of log.events) paxos.viewEvent(view, event);
    return view;
  };
  for (let view = await look(); !view.ended; view = await look()) {
    const move = modelMove(view);
    const wrong = cuedQuestion(paxos, view)?.options.find(({ id }) => id !== move.option);
    const command = wrong === undefined || step.knows[0] ? move : { ...move, option: wrong.id };
    accepted(await line.ask('act', { id: newToken(), command }));
  }
  await server.wait(1000);
  const { attempts } = await server.request('results', { assignment });
  const { person } = attempts.find(({ room }) => room === code);
  for (const isRight of [true, true, step.knows[0]]) driver.did({ ...deed, who: person, isRight });
}
