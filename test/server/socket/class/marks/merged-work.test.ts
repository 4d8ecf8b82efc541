/** Which work counts once two students are merged, and what the student goes on with. */
import { describe, expect, test } from 'vitest';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { deviceClass, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { shortestWin } from '../../../../support/puzzles.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { accepted, DAY, pick } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const MERGE = { type: 'merge', from: 'rs2', into: 'r1' };

/** Ana's own try at homework 1 is `p1`. A second later, somebody who typed Annie began `p2`. */
async function twoTries(own = WRONG, other = RIGHT) {
  const scene = await deviceClass();
  const { term, type } = scene;
  const ana = await type(ANA, 1, own);
  term.now += 1000;
  await type('Annie', 1, other);
  const run = (command) => term.instructor.request('records', { command });
  const merge = (who?: string) => run({ ...MERGE, counts: who ? [{ column: 'homework_1', who }] : [] });
  return { ...scene, ana, run, merge };
}

describe('where both have a try', () => {
  test('the instructor is shown when each began and how far it got, and has to choose one of them', async () => {
    const { term, merge } = await twoTries(WRONG, [true]);
    const before = await term.book();
    const { tries } = accepted(await term.instructor.request('mergeTries', { from: 'rs2', into: 'r1' }));
    expect(tries.homework_1.entries).toMatchObject([
      { who: 'p1', name: ANA, at: term.now - 1000, done: 3, size: 3, marks: { understanding: 0 } },
      { who: 'p2', name: 'Annie', at: term.now, done: 1, size: 3, marks: { understanding: 33 } },
    ]);
    for (const who of [undefined, 'p9']) expect(await merge(who)).toMatchObject({ code: 'two-tries' });
    expect(await term.book()).toEqual(before);
  });

  test.each([
    ['p1', 0],
    ['p2', 100],
  ])(
    'choosing %s gives %i in the gradebook, the marks, the evidence and her browser, also from a snapshot',
    async (who, understanding) => {
      const { term, ana, merge, shownTo, cellsOf, reopenFromSnapshot } = await twoTries();
      accepted(await merge(who));
      await reopenFromSnapshot();
      expect([(await cellsOf(ANA))[0], (await shownTo(ana))[0]]).toEqual([understanding, understanding]);
      expect(JSON.stringify(term.phone.received.at(-1))).not.toContain('conflicts');
      const scope = { assignment: 1 };
      expect(accepted(await term.instructor.request('marks', { scope })).counted).toEqual({ r1: who });
      for (const asker of [term.instructor, term.phone])
        expect(await asker.request('evidence', { scope, who: 'r1' })).toMatchObject({ marks: { understanding } });
      expect(await term.desk()).not.toHaveProperty('unclear');
    },
  );

  test('the student goes on with the homework that was chosen', async () => {
    const { term, ana, merge, cellsOf } = await twoTries([false], [true, true]);
    accepted(await merge('p2'));
    await term.homework(1, { as: ana }, [true]);
    expect(await cellsOf(ANA)).toEqual([100, 'pending']);
  });

  test('the student goes on with the exit ticket that was chosen, which is in the instructor’s grid once', async () => {
    const { term, cellsOf } = await deviceClass();
    const ana = await term.attend(ANA);
    const annie = await term.attend('Annie');
    await term.step('ticket');
    await term.ticket(ana, [false]);
    await term.ticket(annie, [true, true]);
    await term.records({ ...MERGE, counts: [{ column: 'meeting_1', who: 's2' }] });
    await term.ticket(ana, RIGHT);
    const { rows } = accepted(await term.instructor.request('ticketAnswers', {}));
    expect(rows).toEqual({ s1: 'rrrrr' });
    await term.nextMeeting();
    expect((await cellsOf(ANA))[0]).toBe(100);
  });

  test('the instructor can choose again, having seen all the tries, and the cell’s history says so', async () => {
    const { merge, run, settle, historyOf, cellsOf } = await twoTries();
    accepted(await merge('p1'));
    const cell = { type: 'settle', record: 'r1', column: 'homework_1', seen: ['p1', 'p2'], counts: 'p2' };
    for (const stale of [{ seen: ['p2'] }, { counts: 'p4' }, { column: 'homework_2' }])
      expect(await run({ ...cell, ...stale })).toMatchObject({ code: 'changed-meanwhile' });
    expect(await run({ ...cell, record: 'r9' })).toMatchObject({ code: 'unknown-student' });
    expect(await cellsOf(ANA)).toEqual([0, 'pending']);
    await settle('r1', 'homework_1', 'p2');
    expect(await cellsOf(ANA)).toEqual([100, 'pending']);
    expect((await historyOf('r1', 'homework_1')).map(({ action }) => action).sort()).toEqual(['choose', 'merge']);
  });

  test('restarting the homework gives the student one new try', async () => {
    const { term, ana, merge, cellsOf } = await twoTries();
    accepted(await merge('p2'));
    await term.records({ type: 'restart', record: 'r1', assignment: 1 });
    expect(await cellsOf(ANA)).toEqual(['pending', 'pending']);
    for (const answers of [WRONG, RIGHT]) await term.homework(1, { as: ana }, answers);
    expect([await cellsOf(ANA), (await term.desk()).unclear]).toEqual([[0, 'pending'], undefined]);
  });

  test('undoing the merge gives each their own try again, and the other gets back in with their PIN', async () => {
    const { term, merge, unclear, shownTo } = await twoTries();
    const before = [await term.table(), await unclear()];
    accepted(await merge('p2'));
    await term.restart();
    await term.records({ type: 'unmerge', record: 'rs2' });
    expect([await term.table(), await unclear()]).toEqual(before);
    expect(await shownTo(await term.attend('Annie'))).toEqual([100, null]);
  });
});

test('a worksheet that was merely opened is no try', async () => {
  const { merge, cellsOf } = await twoTries([], RIGHT);
  accepted(await merge());
  expect(await cellsOf(ANA)).toEqual([100, 'pending']);
});

test.each([
  ['was played badly', (attempt) => attempt.playBadly()],
  ['was left unfinished', () => {}],
])(
  'an attempt at a lesson that %s gives way to a good attempt under another name only if the instructor chooses that',
  async (_, end) => {
    const { term, cellsOf } = await deviceClass();
    const begin = await assignLesson(term);
    await end(await begin({ name: ANA }));
    await (await begin({ name: 'Annie' })).playWell();
    expect(await term.instructor.request('records', { command: MERGE })).toMatchObject({ code: 'two-tries' });
    await term.records({ ...MERGE, counts: [{ column: 'homework_3', who: 'p2' }] });
    expect((await cellsOf(ANA))[2]).toBe(100);
  },
);

describe('homework with unlimited tries', () => {
  async function untilMastered(concepts, inARow) {
    const scene = await deviceClass();
    const { term } = scene;
    const task = { kind: 'questions', concepts, count: concepts.length * inARow, inARow };
    await term.teach({ type: 'assign', task, title: null, until: term.now + DAY, scheme: 2 });
    return { ...scene, marks: async () => (await term.book()).rows[0].marks[2] };
  }
  const WHOLE = { understanding: 100, participation: 100 };

  test('counts each concept that was mastered under either name, also from a snapshot', async () => {
    const { term, ask, marks, reopenFromSnapshot } = await untilMastered(['promising', 'choosing'], 2);
    for (const [name, concept] of [
      [ANA, 'promising'],
      ['Annie', 'choosing'],
    ]) {
      const { token } = accepted(await term.begin(3, { name }));
      const send = async (command) =>
        accepted(await ask('worksheet', { assignment: 3, token, command })).worksheet.quiz;
      for (let runs = {}; runs[concept] !== 2; term.now += 60_000) {
        const quiz = await send({ type: 'pose' });
        ({ runs } = (await send(pick(quiz, quiz.current.question.concept === concept))).mastery);
      }
    }
    expect(await marks()).toMatchObject({ understanding: 50 });
    await term.records(MERGE);
    expect(await marks()).toEqual(WHOLE);
    term.now += 2 * DAY;
    await term.nextMeeting();
    await reopenFromSnapshot();
    const shown = accepted(await term.instructor.request('evidence', { scope: { assignment: 3 }, who: 'r1' }));
    expect([await marks(), shown.marks]).toMatchObject([WHOLE, WHOLE]);
  });

  test('goes on with the longer run of right answers', async () => {
    const { term, type, marks } = await untilMastered(['promising'], 3);
    await type(ANA, 3, [true]);
    await type('Annie', 3, [true, true]);
    await term.records(MERGE);
    expect(await marks()).not.toEqual(WHOLE);
    await type(ANA, 3, [true]);
    expect(await marks()).toEqual(WHOLE);
  });

  test('counts each puzzle that was solved under either name, and only once', async () => {
    const { term, ask } = await deviceClass();
    const puzzles = ['accept-everything', 'no-report'];
    await term.teach({ type: 'assign', task: { kind: 'puzzles', puzzles }, title: null, until: null });
    await term.attend(ANA);
    const marks = [];
    for (const [i, puzzle] of [puzzles[0], ...puzzles].entries()) {
      const { token } = accepted(await term.begin(3, { name: `Annie ${i}` }));
      const command = { type: 'solve', puzzle, moves: shortestWin(PUZZLES[puzzle]).map(moveId) };
      accepted(await ask('worksheet', { assignment: 3, token, command }));
      await term.records({ ...MERGE, from: `rs${i + 2}` });
      marks.push((await term.book()).rows[0].marks[2].understanding);
    }
    expect(marks).toEqual([50, 50, 100]);
  });
});
