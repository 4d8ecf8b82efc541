import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { averageOf, cellOf } from '#shared/class/marks/gradebook.ts';
import { MARK_KINDS } from '#shared/class/base/columns.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { DAY, entry, TermClass } from '../../../support/term-class.ts';

const question = { text: 'Is it chosen?', options: ['Yes', 'No'], answer: 0 };
const STEPS = ['arrive', 'warm-up', 'vote', 'ticket', 'end'].map((kind) => ({
  kind,
  minutes: 3,
  ...(kind === 'vote' && { question }),
}));
const puzzle = 'accept-everything';
const SOLUTION = shortestSolution(PROTOCOLS, puzzle);
const right = (count) => Array(count).fill(true);

const IDLE = { warmUp: null, votes: false, ticket: [], late: [], homework: [] };
const KEEN = { warmUp: 'solve', votes: true, ticket: right(5), late: [], homework: right(3) };
const HELD = { seconds: 60, ticks: [] };
const PASSED = { seconds: 5, ticks: [] };

/** Ann and Bo come, and Cy is absent. Returns their grades, which must outlast the meeting and a restart. */
async function week(paces, ann, bo, hasHomework = false) {
  const term = await TermClass.open();
  try {
    await term.upload(['Ann', 'Bo', 'Cy'].map((name) => entry(name)));
    await term.teach({ type: 'set-steps', steps: STEPS });
    const students = [
      [await term.attend('Ann'), ann],
      [await term.attend('Bo'), bo],
    ];
    for (const [from, { seconds, ticks }] of paces.entries()) {
      await term.teach({ type: 'go', from, to: from + 1 });
      for (const [token, { warmUp, votes, ticket }] of students) {
        if (from === 0 && warmUp)
          await term.study(token, { type: warmUp, puzzle, moves: warmUp === 'try' ? SOLUTION.slice(0, 1) : SOLUTION });
        if (from === 1 && votes) await term.study(token, { type: 'vote', discussion: 1, option: 'a' });
        if (from === 2) await term.study(token, { type: 'pose' }).then(() => term.ticket(token, ticket));
      }
      term.now += 1000 * seconds;
      if (from === 1) await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
      for (const on of ticks)
        await term.teach({ type: 'count-activity', activity: (await term.desk()).counting.activity, on });
    }
    await term.teach({ type: 'go', from: 3, to: 4 });
    for (const [token, { late }] of students)
      for (const answer of late) if ((await term.enter(token)).quiz) await term.ticket(token, [answer]);
    if (hasHomework) {
      await term.assign(term.now + DAY);
      for (const [as, { homework }] of students) if (homework.length > 0) await term.homework(1, { as }, homework);
      term.now += 2 * DAY;
    }
    const grades = gradesIn(await term.book());
    await term.nextMeeting();
    await term.restart();
    expect(gradesIn(await term.book())).toEqual(grades);
    return grades;
  } finally {
    await term.close();
  }
}

function gradesIn(book) {
  const meeting = book.columns.findIndex(({ kind }) => kind === 'meeting');
  return book.rows.map((row) => ({
    meeting: MARK_KINDS.map((kind) => (meeting === -1 ? null : cellOf(book, row, meeting, kind).grade)),
    average: MARK_KINDS.map((kind) => averageOf(book, row, kind)),
  }));
}

const meeting = async (...given) => (await week(...given)).map((one) => one.meeting.join('/'));

test('trying the warm-up earns participation, and a step that ran long enough counts for every student', async () => {
  expect(await meeting([HELD, HELD, HELD], KEEN, { ...KEEN, warmUp: 'try' })).toEqual(['100/100', '100/100', '0/0']);
  expect(await meeting([HELD, HELD, HELD], IDLE, { ...IDLE, votes: true })).toEqual(['0/0', '0/33', '0/0']);
});

test('a skipped step costs nobody anything, even a student who had begun it', async () => {
  const hasty = { ...IDLE, warmUp: 'try', ticket: [false] };
  expect(await meeting([HELD, PASSED, PASSED], KEEN, hasty)).toEqual(['100/100', '/100', '/0']);
  expect(await meeting([PASSED, PASSED, PASSED], KEEN, IDLE)).toEqual(['100/100', '/', '/']);
});

test('the instructor can make a short step count towards marks, and exclude a long one', async () => {
  const counted = { ...PASSED, ticks: [true] };
  const ruledOut = { ...HELD, ticks: [true, false] };
  expect(await meeting([counted, counted, counted], KEEN, { ...IDLE, votes: true })).toEqual([
    '100/100',
    '0/33',
    '0/0',
  ]);
  expect(await meeting([HELD, ruledOut, ruledOut], KEEN, { ...IDLE, warmUp: 'try' })).toEqual(['/100', '/100', '/0']);
});

test('the instructor can count or exclude a brief exit ticket in the wrap-up, and students see why it doesn’t count', async () => {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  const ann = await term.attend('Ann');
  const bo = await term.attend('Bo');
  await term.attend('Cy');
  const uncounted = async () => (await term.enter(bo)).marks.uncounted;
  const grades = async () => (await term.table()).map(([, grade]) => grade);
  await term.teach({ type: 'go', from: 0, to: 1 });
  await term.ticket(ann, right(5));
  await term.ticket(bo, right(4));
  expect(await uncounted()).toBeUndefined();
  await term.teach({ type: 'go', from: 1, to: 2 });
  term.now += 60_000;
  expect((await term.desk()).counting).toMatchObject({ counts: false, marksFinishers: true, isPast: true });
  expect([await uncounted(), await grades()]).toEqual(['unfinished', [100, 'ungraded', 'pending']]);
  await term.teach({ type: 'count-activity', activity: 'ticket', on: true });
  expect([await uncounted(), await grades()]).toEqual([undefined, [100, 80, 'incomplete']]);
  await term.teach({ type: 'count-activity', activity: 'ticket', on: false });
  expect(await uncounted()).toBe('unticked');
});

test('changing one student’s answers changes no other student’s mark', async () => {
  const answers = (maxLength) => fc.array(fc.boolean(), { maxLength });
  const pace = fc.record({ seconds: fc.constantFrom(5, 60), ticks: fc.oneof(fc.constant([]), answers(2)) });
  const any = fc.record({
    warmUp: fc.constantFrom(null, 'try', 'solve'),
    votes: fc.boolean(),
    ticket: answers(5),
    late: answers(5),
    homework: answers(3),
  });
  await fc.assert(
    fc.property(
      fc.tuple(pace, pace, pace),
      fc.oneof(any, fc.constant(KEEN)),
      fc.oneof(any, fc.constant(IDLE)),
      async (paces, ann, bo) => {
        const [, ...others] = await week(paces, ann, bo, true);
        expect((await week(paces, IDLE, bo, true)).slice(1)).toEqual(others);
      },
    ),
    { seed: 70, numRuns: 25 },
  );
});
