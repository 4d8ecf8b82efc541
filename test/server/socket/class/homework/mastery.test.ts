/** Homework that goes on until each concept is mastered. */
import { expect, onTestFinished, test } from 'vitest';
import { practise } from '../../../../../tools/bench/support/practice.ts';
import { masterySet, questionSet } from '#shared/class/homework/task-presets.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { accepted, DAY, pick, TermClass } from '../../../../support/term-class.ts';

const MINUTE = 60_000;

async function assigned(concepts = ['promising', 'choosing']) {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  const task = { kind: 'questions', concepts, count: 2 * concepts.length, inARow: 2 };
  await term.teach({ type: 'assign', task, title: null, until: term.now + 7 * DAY, scheme: 2 });
  return term;
}

async function worksheetOf(term, name) {
  const { token } = accepted(await term.begin(1, { name }));
  const send = (command) => term.phone.request('worksheet', { code: term.code, assignment: 1, token, command });
  const pose = async () => accepted(await send({ type: 'pose' })).worksheet.quiz;
  /** Takes a minute for each answer, and returns the view after the last. */
  async function answer(...answers) {
    let quiz;
    for (const isRight of answers) {
      quiz = accepted(await send(pick(await pose(), isRight))).worksheet.quiz;
      term.now += MINUTE;
    }
    return quiz;
  }
  return { send, pose, answer };
}

const marksOf = async (term) => accepted(await term.instructor.request('marks', { scope: { assignment: 1 } })).marks;

test('wrong answers cost nothing, and the instructor sees how many tries each concept took', async () => {
  const term = await assigned();
  const ada = await worksheetOf(term, 'Ada');
  expect(await ada.answer(true, true, false, true)).toMatchObject({
    answered: 4,
    size: 6,
    mastery: { runs: { promising: 0, choosing: 2 } },
  });
  expect(await term.table()).toEqual([['Ada', 'pending']]);
  expect(await ada.answer(true, true)).toMatchObject({
    answered: 6,
    size: 6,
    current: { question: { concept: 'promising' } },
  });
  expect(await ada.pose()).toMatchObject({ answered: 6, current: { answer: expect.any(String) } });
  const marks = { understanding: 100, participation: 100, mastered: ['promising', 'choosing'] };
  expect((await marksOf(term)).p1.graded).toEqual({ size: 6, answered: 6, right: 5 });
  const byConcept = { promising: { asked: 4 }, choosing: { asked: 2 } };
  expect((await marksOf(term)).p1).toMatchObject({ ...marks, byConcept });

  await term.nextMeeting();
  await term.restart();
  expect([(await marksOf(term)).p1, await term.table()]).toMatchObject([{ ...marks, byConcept }, [['Ada', 100]]]);
});

test('the marks count the questions that were asked, answered and right, also once the work is archived', async () => {
  const term = await assigned();
  const ada = await worksheetOf(term, 'Ada');
  await ada.answer(true, false, true);
  await ada.pose();
  const graded = { size: 4, answered: 3, right: 2 };
  expect((await marksOf(term)).p1.graded).toEqual(graded);

  term.now += 8 * DAY;
  await term.nextMeeting();
  await term.restart();
  const work = await term.instructor.request('evidence', { scope: { assignment: 1 }, who: 'p1' });
  expect([(await marksOf(term)).p1.graded, work.marks.graded]).toEqual([graded, graded]);
});

test('the mark is the share of concepts mastered by the deadline', async () => {
  const term = await assigned();
  const ada = await worksheetOf(term, 'Ada');
  await ada.answer(true, false, true, true, false);
  term.now += 7 * DAY;
  expect(await ada.send({ type: 'pose' })).toMatchObject({ code: 'assignment-closed' });
  expect(await term.table()).toEqual([['Ada', 50]]);
  expect((await marksOf(term)).p1).toMatchObject({ participation: 50, mastered: ['promising'] });
});

test('a quick mistake delays the next question, even across a restart, but a right answer doesn’t', async () => {
  const term = await assigned();
  const ada = await worksheetOf(term, 'Ada');
  await ada.send(pick(await ada.pose(), true));
  const question = await ada.pose();
  term.now += 4000;
  expect(accepted(await ada.send(pick(question, false))).worksheet.quiz.mastery.waitMs).toBe(6000);
  await term.restart();
  expect(await ada.send({ type: 'pose' })).toMatchObject({ code: 'too-fast', params: { seconds: 6 } });
  term.now += 6000;
  expect((await ada.pose()).current.answer).toBeNull();
});

test('a question can’t be skipped in search of an easier one', async () => {
  const ada = await worksheetOf(await assigned(), 'Ada');
  const { current } = await ada.pose();
  expect(await ada.send({ type: 'skip', question: current.id })).toMatchObject({ code: 'not-offered' });
});

test('someone who uses up a day’s questions under a name affects neither the next day nor a classmate', async () => {
  const term = await assigned(['promising']);
  const ada = await worksheetOf(term, 'Ada');
  const bo = await worksheetOf(term, 'Bo');
  await ada.answer(...Array(100).fill(false));
  expect(await ada.send({ type: 'pose' })).toMatchObject({ code: 'daily-limit', params: { hours: 23 } });
  await bo.answer(true, true);
  term.now += DAY;
  await ada.answer(true, true);
  expect(await term.table()).toEqual([
    ['Ada', 100],
    ['Bo', 100],
  ]);
});

test.each(CONCEPTS.map((_, i) => i + 1))(
  'mastering %i concepts needs no more right answers than ordinary homework on them has questions',
  (count) => {
    const concepts = CONCEPTS.slice(0, count);
    expect(masterySet(concepts).inARow * count).toBeLessThanOrEqual(questionSet(concepts).count);
  },
);

test('five minutes of guessing earn at most 40, and a student who learns from the explanations reaches 100', () => {
  const concepts = CONCEPTS.slice(0, 5);
  for (const seed of ['a', 'b', 'c']) expect(practise('guesses', concepts, seed).mark).toBeLessThanOrEqual(40);
  expect(practise('learns', concepts, 'a').mark).toBe(100);
});
