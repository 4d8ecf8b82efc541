/** Leaving a question of the exit ticket or of homework blank. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { cellOf } from '#shared/class/marks/gradebook.ts';
import { MARK_KINDS } from '#shared/class/base/columns.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { accepted, DAY, pick, TermClass } from '../../../support/term-class.ts';

const own = (text) => ({ text, options: ['Wrong', 'Right'], answer: 1 });
const SCHEMES = { 'the first scheme': { scheme: 1 }, 'the second scheme': { scheme: 2 } };

async function openClass() {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  return term;
}

/** A student's quiz is a function that sends a command and returns the view. */
const inTicket = (term, token) => async (command) => {
  await term.study(token, command);
  return (await term.enter(token)).quiz;
};

async function inHomework(term, name) {
  const { token } = accepted(await term.begin(1, { name }));
  const sheet = { code: term.code, assignment: 1, token };
  return async (command) => accepted(await term.phone.request('worksheet', { ...sheet, command })).worksheet.quiz;
}

const answerFor = (current, isRight) =>
  'text' in current.question
    ? { type: 'pick', question: current.id, option: isRight ? 'b' : 'a' }
    : pick({ current }, isRight);

/** True is a right answer, false a wrong one, and null a skip. Returns the last view. */
async function work(send, choices) {
  let quiz = await send({ type: 'pose' });
  for (const choice of choices) {
    const { current } = await send({ type: 'pose' });
    quiz = await send(choice === null ? { type: 'skip', question: current.id } : answerFor(current, choice));
  }
  return quiz;
}

/** At least one is a skip, and sometimes all are. */
function choicesFor(dice, size) {
  const skips = dice.pick([1, size, 1 + dice.below(size)]);
  return dice.shuffled(Array.from({ length: size }, (_, i) => (i < skips ? null : dice.below(4) > 0)));
}

/** Ada skips questions, and Bo gives the same answers and then stops. */
async function expectSameMarks(term, scope, [ada, bo]) {
  const book = await term.book();
  const cellsOf = (name) =>
    book.columns.flatMap((_, i) =>
      MARK_KINDS.map((kind) =>
        cellOf(
          book,
          book.rows.find((row) => row.name === name),
          i,
          kind,
        ),
      ).map(({ state, grade }) => [state, grade]),
    );
  expect(cellsOf('Ada')).toEqual(cellsOf('Bo'));
  const { marks } = accepted(await term.instructor.request('marks', { scope }));
  // The two were asked about other concepts.
  const graded = (who) => ({ ...marks[who], byConcept: null, weakest: null });
  expect(graded(ada)).toEqual(graded(bo));
}

describe.each(Object.entries(SCHEMES))('under %s, a skipped question is marked like an unanswered one', (_, scheme) => {
  test.each(seedsFrom(0, 40))('in the exit ticket: seed %s', async (seed) => {
    const term = await openClass();
    const dice = new Dice(`${seed}`);
    const ticket = { kind: 'ticket', minutes: 3, questions: [own('One?')] };
    await term.teach({
      type: 'set-steps',
      steps: [{ kind: 'arrive', minutes: 1 }, ticket, { kind: 'end', minutes: 1 }],
    });
    const ada = await term.attend('Ada');
    const bo = await term.attend('Bo');
    await term.teach({ type: 'go', from: 0, to: 1, ...scheme });
    const choices = choicesFor(dice, 6);
    await work(inTicket(term, ada), choices);
    await work(
      inTicket(term, bo),
      choices.filter((one) => one !== null),
    );
    await expectSameMarks(term, { meeting: 1 }, ['s1', 's2']);
    // A ticket that is closed at once counts only for those who finish it.
    term.now += dice.pick([1000, 60_000]);
    await term.teach({ type: 'go', from: 1, to: 2 });
    await expectSameMarks(term, { meeting: 1 }, ['s1', 's2']);
    await term.teach({ type: 'next-meeting', from: 1 });
    await term.restart();
    await expectSameMarks(term, { meeting: 1 }, ['s1', 's2']);
  });

  const TASKS = {
    'generated questions': { kind: 'questions', concepts: ['promising', 'choosing'], count: 4 },
    'sealed questions of the instructor’s': { kind: 'own', questions: ['1', '2', '3', '4'].map(own), sealed: true },
  };

  test.each(seedsFrom(0, 20).flatMap((seed) => Object.keys(TASKS).map((name) => [name, seed])))(
    'in homework of %s: seed %s',
    async (name, seed) => {
      const term = await openClass();
      const dice = new Dice(`${seed} ${name}`);
      await term.teach({ type: 'assign', task: TASKS[name], title: null, until: term.now + DAY, ...scheme });
      const choices = choicesFor(dice, 4);
      await work(await inHomework(term, 'Ada'), choices);
      await work(
        await inHomework(term, 'Bo'),
        choices.filter((one) => one !== null),
      );
      await expectSameMarks(term, { assignment: 1 }, ['p1', 'p2']);
      term.now += 2 * DAY;
      await expectSameMarks(term, { assignment: 1 }, ['p1', 'p2']);
    },
  );
});

async function classInTicket() {
  const term = await openClass();
  const token = await term.attend('Ada');
  await term.teach({ type: 'go', from: 0, to: 1, scheme: 2 });
  return { term, token, send: inTicket(term, token) };
}

test('a skip poses the next question once, however often it is sent, and gives no key away', async () => {
  const { send } = await classInTicket();
  const { current } = await send({ type: 'pose' });
  const skip = { type: 'skip', question: current.id };
  const quiz = await send(skip);
  expect(quiz).toMatchObject({ answered: 0, current: { id: 'ticket-1-s1-2' }, skipped: [{ ...current, number: 1 }] });
  expect(quiz.skipped[0].question).not.toHaveProperty('key');
  expect([await send(skip), await send({ type: 'pose' })]).toEqual([quiz, quiz]);
});

test('a skip that arrives after the answer changes nothing', async () => {
  const { send } = await classInTicket();
  const answered = await work(send, [true]);
  expect(await send({ type: 'skip', question: answered.current.id })).toEqual(answered);
});

test('the dashboard shows skipped questions as blank, and their student as finished after the last question', async () => {
  const { term, token, send } = await classInTicket();
  const row = async () => accepted(await term.instructor.request('ticketAnswers', {})).rows.s1;
  const { changes } = (await term.desk()).marking;
  await work(send, [null]);
  expect([await row(), (await term.desk()).marking.changes]).toEqual(['-?---', changes + 1]);
  await work(send, [true]);
  expect([await row(), (await term.desk()).ticket.finished]).toEqual(['-r?--', 0]);
  const { skipped } = await work(send, [false, null, null]);
  expect([await row(), (await term.desk()).ticket.finished]).toEqual(['-rw--', 1]);

  const quiz = await send(answerFor(skipped[1], true));
  expect(quiz).toMatchObject({ answered: 3, right: 2, current: { answer: null } });
  expect(quiz.skipped.map(({ question }) => 'key' in question)).toEqual([false, true, false]);
  expect(await row()).toBe('-rwr-');
  term.now += 60_000;
  await term.teach({ type: 'go', from: 1, to: 2 });
  expect((await term.desk()).ticket.finishing).toBe(0);
  expect((await term.enter(token)).marks).toMatchObject({ participation: 100, understanding: 33 });
  await term.study(token, answerFor(skipped[0], true));
  expect((await term.enter(token)).marks.understanding).toBe(53);
});

test('homework is finished by going back to its skipped questions, whose keys stay sealed', async () => {
  const term = await openClass();
  const task = { kind: 'own', questions: ['1', '2'].map(own), sealed: true };
  await term.teach({ type: 'assign', task, title: null, until: term.now + DAY, scheme: 2 });
  const send = await inHomework(term, 'Ada');
  const { skipped } = await work(send, [null, true]);
  const quiz = await send(answerFor(skipped[0], true));
  expect(quiz).toMatchObject({ answered: 2, right: null, skipped: [{ answer: 'b' }] });
  expect(JSON.stringify(quiz)).not.toContain('"key"');
  const { marks } = accepted(await term.instructor.request('marks', { scope: { assignment: 1 } }));
  expect(marks.p1).toMatchObject({ participation: 100, understanding: 100 });
});
