/** Work under a student's name is theirs at once, from any device. The expectations follow docs/instructors/students.md. */
import { describe, expect, test } from 'vitest';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { deviceClass, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { shortestWin } from '../../../../support/puzzles.ts';
import { assignLesson } from '../../../../support/quick-lesson.ts';
import { accepted, DAY, pick } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const ALL_RIGHT = Array(5).fill(true);
const ALL_WRONG = Array(5).fill(false);

describe('with nobody doing anything about it', () => {
  test('homework that a student does by name on a laptop counts, although she joined the class on her phone', async () => {
    const { term, type, flags, cellsOf } = await deviceClass();
    await term.attend(ANA);
    await type(ANA, 1, RIGHT);
    await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 'pending'], []]);
  });

  test('eight homeworks count, although each was done in a new browser session', async () => {
    const { term, type, flags } = await deviceClass();
    for (let assignment = 1; assignment <= 8; assignment += 1) {
      if (assignment > 2) await term.assign();
      await type(ANA, assignment, RIGHT);
    }
    await term.restart();
    const [ana, ...others] = await term.table();
    expect([ana, others.length, await flags()]).toEqual([[ANA, ...Array(8).fill(100)], 1, []]);
  });

  test('the instructor’s marks, evidence and gradebook agree with what the student’s link shows', async () => {
    const { term, type, shownTo, cellsOf } = await deviceClass();
    await type(ANA, 1, []);
    await type(ANA, 1, [true, true]);
    await type(ANA, 1, RIGHT);
    await term.teach({ type: 'set-assignment', assignment: 1, open: false, until: null });
    const scope = { assignment: 1 };
    const link = await term.signIn('r1');
    expect([await cellsOf(ANA), await shownTo(link)]).toEqual([
      [67, 'pending'],
      [67, null],
    ]);
    const { marks, counted } = accepted(await term.instructor.request('marks', { scope }));
    expect([counted, marks.p2]).toMatchObject([{ r1: 'p2' }, { understanding: 67, participation: 100 }]);
    for (const asker of [term.instructor, term.phone]) {
      const shown = accepted(await asker.request('evidence', { scope, who: 'r1' }));
      expect(shown).toMatchObject({ marks: { understanding: 67, participation: 100 }, evidence: { length: 2 } });
    }
  });
});

describe('homework with unlimited tries', () => {
  async function untilMastered() {
    const scene = await deviceClass();
    const { term } = scene;
    const task = { kind: 'questions', concepts: ['promising', 'choosing'], count: 4, inARow: 2 };
    await term.teach({ type: 'assign', task, title: null, until: term.now + DAY, scheme: 2 });
    const marks = async () => (await term.book()).rows[0].marks[2];
    /** Answers this concept's questions rightly and the others wrongly, until it is mastered. */
    async function master(concept, said) {
      const { token } = accepted(await term.begin(3, said));
      const send = async (command) =>
        accepted(await scene.ask('worksheet', { assignment: 3, token, command })).worksheet.quiz;
      for (let runs = {}; runs[concept] !== 2;) {
        const quiz = await send({ type: 'pose' });
        ({ runs } = (await send(pick(quiz, quiz.current.question.concept === concept))).mastery);
        term.now += 60_000;
      }
      return token;
    }
    return { ...scene, marks, master };
  }

  test('counts in full if a student begins it on her phone and finishes it on a laptop, before and after pairing', async () => {
    const { term, type, flags, cellsOf } = await untilMastered();
    const phone = await type(ANA, 3, [true]);
    const laptop = await type(ANA, 3, [true, true, true, true]);
    expect((await cellsOf(ANA))[2]).toBe(100);
    await term.pair(phone, laptop);
    for (const token of [phone, laptop])
      expect((await term.enter(token)).homework[2]).toMatchObject({ finished: true });
    term.now += 2 * DAY;
    expect([(await cellsOf(ANA))[2], await flags()]).toEqual([100, []]);
  });

  test('counts each concept that any device has mastered, also from a snapshot', async () => {
    const { term, marks, master, flags, shownTo, reopenFromSnapshot } = await untilMastered();
    const phone = await master('promising', { name: ANA });
    expect(await marks()).toMatchObject({ understanding: 50 });
    await master('choosing', { name: ANA, returning: true });
    const whole = { understanding: 100, participation: 100 };
    expect([await marks(), await flags(), (await shownTo(phone))[2]]).toEqual([whole, [], 50]);
    term.now += 2 * DAY;
    await term.nextMeeting();
    await reopenFromSnapshot();
    const shown = accepted(await term.instructor.request('evidence', { scope: { assignment: 3 }, who: 'r1' }));
    expect([await marks(), shown.marks]).toMatchObject([whole, whole]);
  });

  test('counts each puzzle that any device has solved, and only once', async () => {
    const { term, ask, flags } = await deviceClass();
    const puzzles = ['accept-everything', 'no-report'];
    await term.teach({ type: 'assign', task: { kind: 'puzzles', puzzles }, title: null, until: null });
    const marks = [];
    for (const puzzle of [puzzles[0], ...puzzles]) {
      const { token } = accepted(await term.begin(3, { name: ANA, returning: true }));
      const command = { type: 'solve', puzzle, moves: shortestWin(PUZZLES[puzzle]).map(moveId) };
      accepted(await ask('worksheet', { assignment: 3, token, command }));
      marks.push((await term.book()).rows[0].marks[2].understanding);
    }
    expect([marks, await flags()]).toEqual([[50, 50, 100], []]);
  });

  test('keeps a run of right answers that another device’s wrong answers would have broken', async () => {
    const { term, type, marks } = await untilMastered();
    const phone = await type(ANA, 3, [true, true]);
    await type(ANA, 3, [false]);
    await term.homework(3, { as: phone }, [true, true]);
    expect(await marks()).toEqual({ understanding: 100, participation: 100 });
  });
});

describe('of several tries', () => {
  test('the earliest on a device with proof counts, and else on a known one, and else on any', async () => {
    const { term, join, type, conflictIn, cellsOf } = await deviceClass();
    const phone = await term.attend(ANA);
    const { token: approved } = await join(ANA);
    await term.records({ type: 'approve', who: 's2' });
    const counted = async () => (await conflictIn('r1', 'homework_1')).entries.find(({ counts }) => counts).who;
    await type(ANA, 1, WRONG);
    await type(ANA, 1, RIGHT);
    expect(await counted()).toBe('p1');
    await term.homework(1, { as: phone }, [false]);
    expect(await counted()).toBe('p3');
    // A device with proof continues the known devices' work, so it gets no try of its own here.
    await term.homework(1, { as: approved }, [false, false]);
    expect([await counted(), await cellsOf(ANA)]).toEqual(['p3', [0, 'pending']]);
    await term.homework(2, { as: approved }, WRONG);
    await term.homework(2, { as: phone }, RIGHT);
    expect(await cellsOf(ANA)).toEqual([0, 0]);
  });

  test('the earliest is the one that was answered first, not opened or finished first', async () => {
    const { term, type, cellsOf } = await deviceClass();
    await term.attend(ANA);
    const openedFirst = await type(ANA, 1, []);
    const answeredFirst = await type(ANA, 1, [false]);
    await term.homework(1, { as: openedFirst }, RIGHT);
    expect(await cellsOf(ANA)).toEqual(['pending', 'pending']);
    await term.homework(1, { as: answeredFirst }, [false, false]);
    expect(await cellsOf(ANA)).toEqual([0, 'pending']);
  });

  test('a student cannot drop her bad exit tickets by calling their devices namesakes’, and pair the good one', async () => {
    const { term, ask, join, flags, conflictIn } = await deviceClass();
    const phone = await term.attend(ANA);
    await term.step('ticket');
    for (let i = 0; i < 3; i += 1) {
      const { token } = await join(ANA);
      await term.ticket(token, ALL_WRONG);
      expect(await ask('namesake', { token })).toEqual({ ok: true, flagged: true });
    }
    const { token: good } = await join(ANA);
    await term.ticket(good, ALL_RIGHT);
    await term.pair(phone, good);
    await term.nextMeeting();
    const [ana, ...others] = await term.table();
    expect([ana[1], others.length, await flags()]).toEqual([0, 1, ['r1 meeting_1']]);
    const { entries } = await conflictIn('r1', 'meeting_1');
    expect(entries.map(({ doubt }) => doubt)).toEqual(['namesake', 'namesake', 'namesake', undefined]);
  });

  test('an impostor’s earlier exit ticket does not displace that of the student’s own phone', async () => {
    const { term, join, flags, cellsOf, reopenFromSnapshot } = await deviceClass();
    const phone = await term.attend(ANA);
    await term.step('ticket');
    await term.ticket((await join(ANA)).token, ALL_WRONG);
    await term.ticket(phone, ALL_RIGHT);
    await term.nextMeeting();
    await reopenFromSnapshot();
    expect([(await cellsOf(ANA))[0], await flags()]).toEqual([100, ['r1 meeting_1']]);
  });
});

describe('a lesson on two devices', () => {
  async function withLesson() {
    const scene = await deviceClass();
    await scene.term.attend(ANA);
    const begin = await assignLesson(scene.term);
    return { ...scene, begin, mark: async () => (await scene.cellsOf(ANA))[2] };
  }

  test('counts from a laptop, if the attempt on the phone was never finished', async () => {
    const { term, begin, mark, flags } = await withLesson();
    await begin({ as: await term.deviceOf(ANA) });
    await (await begin({ name: ANA })).playWell();
    expect([await mark(), await flags()]).toEqual([100, []]);
  });

  test('counts the first finished attempt, and flags the other until the instructor chooses', async () => {
    const { term, begin, mark, flags, settle, reopenFromSnapshot } = await withLesson();
    await (await begin({ name: ANA })).playBadly();
    const laptop = await (await begin({ name: ANA })).playWell();
    await term.pair(await term.deviceOf(ANA), laptop);
    await reopenFromSnapshot();
    expect([await mark(), await flags()]).toEqual([0, ['r1 homework_3']]);
    await settle('r1', 'homework_3', 'p2');
    expect([await mark(), await flags()]).toEqual([100, []]);
  });

  test('counts the known device’s attempt before an unknown one’s, even if that is paired while it is played', async () => {
    const { term, begin, mark, conflictIn } = await withLesson();
    const phone = await term.deviceOf(ANA);
    const token = await term.attend(ANA);
    const own = await begin({ as: phone });
    const other = await begin({ as: token });
    await term.pair(phone, token);
    await other.playWell();
    await own.playBadly();
    expect(await mark()).toBe(0);
    expect(await conflictIn('r1', 'homework_3')).toMatchObject({
      flagged: true,
      entries: [{ trust: 'unknown' }, { trust: 'known', counts: true }],
    });
  });
});

describe('a personal link that has not been opened', () => {
  test.each([
    ['closed', 2, 'assignment-closed'],
    ['unknown', 9, 'unknown-assignment'],
  ])('changes nothing when it is refused for a homework that is %s', async (_, assignment, code) => {
    const { term, type, shownTo } = await deviceClass();
    const phone = await type(ANA, 1, RIGHT);
    await term.teach({ type: 'set-assignment', assignment: 2, open: false, until: null });
    const as = await term.linkOf('r1');
    const everything = async () => [await term.book(), await term.records(), await term.enter(phone)];
    await shownTo(phone);
    const before = await everything();
    expect(await term.begin(assignment, { as })).toMatchObject({ code });
    expect(await everything()).toEqual(before);
  });

  test('leaves the marks under the typed name in the record when it begins an open homework', async () => {
    const { term, type, flags, cellsOf } = await deviceClass();
    await type(ANA, 1, RIGHT);
    await term.homework(2, { as: await term.linkOf('r1') }, WRONG);
    expect([await cellsOf(ANA), await flags()]).toEqual([[100, 0], []]);
  });
});
