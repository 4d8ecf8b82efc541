import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { StudentCommand } from '#shared/class/meetings/types.ts';
import type { DiscussionStage } from '#shared/class/meetings/discussion/discussion.ts';
import type { OwnQuestion } from '#shared/class/base/questions.ts';
import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { shelfStream } from '#shared/host/base/stream-names.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { eventually } from '../../../support/eventually.ts';
import { LiveInstructor, LiveStudent } from '../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../support/live-server.ts';

const QUORUM: OwnQuestion = {
  text: 'How many of `5` make a majority?',
  options: ['2', '3', '4'],
  answer: 1,
  explanation: 'More than half.',
  concept: 'majorities',
};
const AUTHOR: OwnQuestion = { text: 'Who wrote it?', options: ['Lamport', 'Gray'], answer: 0, explanation: 'In 1989.' };
const EDITED: OwnQuestion = { text: 'Something else?', options: ['Yes', 'No'], answer: 0 };
/** A ticket of three minutes has this many generated questions. */
const GENERATED = 5;
const VOTE = 1;
const TICKET = 2;
const END = 3;

const planWith = (question: OwnQuestion, questions: readonly OwnQuestion[]): readonly MeetingStep[] => [
  { id: 'a', kind: 'arrive', minutes: 1 },
  { id: 'v', kind: 'vote', minutes: 3, question },
  { id: 't', kind: 'ticket', minutes: 3, questions },
  { id: 'e', kind: 'end', minutes: 1 },
];

let starts = 0;
let store: Store;
let server: LiveServer;
let instructor: LiveInstructor;
let ada: LiveStudent;
let bo: LiveStudent;

async function start(): Promise<void> {
  server = await startServer({ store });
  // The ids of commands begin with the name, and must not be repeated after a restart.
  starts += 1;
  instructor = new LiveInstructor(server.origin, `instructor-${starts}`);
  ada = new LiveStudent(server.origin, `ada-${starts}`);
  bo = new LiveStudent(server.origin, `bo-${starts}`);
}

async function stop(): Promise<void> {
  for (const one of [instructor, ada, bo]) one.close();
  await server.close();
}

async function restart(): Promise<void> {
  const { code, token } = instructor;
  const students = [ada, bo];
  await stop();
  await start();
  instructor.code = code;
  await instructor.enterClass(token);
  for (const [i, student] of [ada, bo].entries()) await student.enterClass(code, students[i]?.token ?? '');
}

beforeEach(async () => {
  store = memoryStore(Date.now);
  await start();
  await instructor.openClass();
  await setSteps(planWith(QUORUM, [QUORUM, AUTHOR]));
  await ada.attend(instructor.code, 'Ada');
  await bo.attend(instructor.code, 'Bo');
});
afterEach(stop);

/** Views follow their answers, so every step here ends by fetching the latest. */
async function refresh(...students: readonly LiveStudent[]): Promise<void> {
  await instructor.enterClass(instructor.token);
  for (const student of students) await student.enterClass(instructor.code, student.token);
}

async function setSteps(steps: readonly MeetingStep[]): Promise<void> {
  expect(await instructor.teach({ type: 'set-steps', steps })).toEqual({ ok: true });
  await refresh();
}

async function go(to: number): Promise<void> {
  await instructor.teach({ type: 'go', from: instructor.desk.agenda.at, to });
  await refresh(ada, bo);
}

const study = (student: LiveStudent, command: StudentCommand) =>
  student.request('study', { id: student.newId(), command });

async function evidenceOf(who: string, meeting = 1, reader: LiveStudent | LiveInstructor = instructor) {
  const reply = await reader.request('evidence', { scope: { meeting }, who });
  return reply.ok ? reply : expect.fail(reply.code);
}

describe('a vote on the instructor’s own question', () => {
  const number = (): number => instructor.desk.discussion?.number ?? 0;
  const vote = (student: LiveStudent, option: string) => study(student, { type: 'vote', discussion: number(), option });

  async function advance(stage: DiscussionStage, skip = false): Promise<void> {
    await instructor.teach({ type: 'advance-discussion', discussion: number(), stage, ...(skip && { skip }) });
    await refresh(ada, bo);
  }

  test('hides its answer key until the reveal, and then counts towards marks although nobody is seated', async () => {
    await go(VOTE);
    expect(ada.desk.discussion?.question).toMatchObject({ text: QUORUM.text, options: [{ id: 'a' }, {}, {}] });
    expect(await vote(ada, 'd')).toMatchObject({ code: 'no-such-option' });
    await vote(ada, 'a');
    await advance('talk');
    await advance('second-vote');
    await vote(ada, 'b');
    expect((await evidenceOf('s1', 1, ada)).evidence).toEqual([]);
    expect([...ada.frames, ...bo.frames].join()).not.toMatch(/"key"|"explanation"|More than half|Who wrote/);

    await instructor.teach({ type: 'count-activity', activity: 'vote 1', on: true });
    await advance('revealed');
    expect(bo.desk.discussion?.outcome).toMatchObject({ question: { key: 'b' }, first: { a: 1 }, second: { b: 1 } });
    expect(ada.desk.marks).toMatchObject({ participation: 100, byConcept: { majorities: { asked: 1, wrong: 1 } } });
    expect(bo.desk.marks.activities).toEqual({ done: 0, offered: 1 });
  });

  test('accepts a corrected answer key until the reveal, and keeps its votes', async () => {
    await go(VOTE);
    await vote(ada, 'a');
    await setSteps(planWith({ ...QUORUM, answer: 0 }, []));
    await advance('revealed', true);
    await setSteps(planWith(QUORUM, []));
    expect(instructor.desk.discussion?.outcome).toMatchObject({ question: { key: 'a' }, first: { a: 1 } });
    expect((await evidenceOf('s1')).evidence).toMatchObject([{ outcome: 'right' }]);
  });

  test('follows edits until the first vote, and keeps its votes through edits, Back and a restart', async () => {
    await go(VOTE);
    const first = number();
    await setSteps(planWith(QUORUM, []));
    expect(number()).toBe(first);
    await setSteps(planWith(AUTHOR, []));
    expect(await study(ada, { type: 'vote', discussion: first, option: 'a' })).toMatchObject({ code: 'vote-closed' });
    await vote(ada, 'b');
    await setSteps(planWith(EDITED, []));
    await go(TICKET);
    expect(ada.desk.discussion).toBeNull();
    await restart();
    await go(VOTE);
    expect(ada.desk.discussion).toMatchObject({ question: { text: AUTHOR.text }, first: 'b' });

    await advance('revealed', true);
    expect(ada.desk.marks).toMatchObject({ participation: 100, weakest: [] });
    expect((await evidenceOf('s1')).evidence).toMatchObject([{ concept: null, outcome: 'wrong', graded: false }]);
  });

  test('cannot be replaced by a discussion question taken from a game', async () => {
    await go(VOTE);
    expect(await instructor.teach({ type: 'discuss', after: number() })).toMatchObject({ code: 'no-discussion' });
  });
});

describe('the exit ticket with the instructor’s own questions', () => {
  async function pose(student: LiveStudent) {
    await study(student, { type: 'pose' });
    await student.until(() => student.desk.quiz?.current?.answer === null, 'a question');
    return student.desk.quiz?.current ?? expect.fail('no question');
  }

  /** Without an option, it gives a generated question's right answer. */
  async function answer(student: LiveStudent, option?: string): Promise<void> {
    const { id, question } = await pose(student);
    const picked = option ?? protocolIn(PROTOCOLS, {}).questions.solve(question as never) ?? '';
    await study(student, { type: 'pick', question: id, option: picked });
    await student.until(() => student.desk.quiz?.current?.answer === picked, 'the mark');
  }

  async function answerGenerated(student: LiveStudent): Promise<void> {
    for (let i = 0; i < GENERATED; i += 1) await answer(student);
  }

  test('marks them like generated questions, and sends a released answer key only after the student has answered', async () => {
    await go(TICKET);
    await answerGenerated(ada);
    const { id, question } = await pose(ada);
    expect(Object.keys(question)).toEqual(['concept', 'text', 'options']);
    await evidenceOf('s1', 1, ada);
    expect(ada.frames.join()).not.toMatch(/More than half|Who wrote/);
    expect(await study(ada, { type: 'pick', question: id, option: 'd' })).toMatchObject({ code: 'not-offered' });
    await answer(ada, 'a');
    await study(ada, { type: 'pick', question: id, option: 'b' });
    await instructor.teach({ type: 'release-keys', meeting: 1 });
    await refresh(ada);
    expect(ada.desk.quiz?.current).toMatchObject({ answer: 'a', question: { key: 'b' } });

    // The last question is answered in the wrap-up's extra time.
    await go(END);
    await study(ada, { type: 'pick', question: (await pose(ada)).id, option: 'a' });
    await refresh(ada);
    expect(ada.desk.marks).toMatchObject({ understanding: 81, graded: { size: 7, answered: 7, right: 6 } });
    expect(ada.desk.marks.byConcept.majorities).toMatchObject({ wrong: 1 });
    expect(instructor.desk.ticket).toMatchObject({ finished: 1, own: [{ tally: { a: 1 } }, { tally: { a: 1 } }] });
    expect(bo.frames.join()).not.toMatch(/More than half|In 1989/);
  });

  test('follows edits to the agenda until the first answer, and keeps its wording and answer key from then on', async () => {
    await go(TICKET);
    await pose(ada);
    await setSteps(planWith(QUORUM, [AUTHOR]));
    expect(instructor.desk.ticket.fixed).toBe(false);
    await answerGenerated(ada);
    await pose(ada);
    await setSteps(planWith(QUORUM, [EDITED, QUORUM]));
    await restart();
    expect(instructor.desk.ticket).toMatchObject({ fixed: true, own: [{ question: { text: AUTHOR.text } }] });
    expect(bo.desk.quiz?.size).toBe(GENERATED + 1);
    await answer(ada, 'a');

    for (const from of [1, 2, 3]) await instructor.teach({ type: 'next-meeting', from });
    await restart();
    expect(instructor.desk.ticket).toMatchObject({ fixed: false, own: [] });
    const { marks, evidence } = await evidenceOf('s1');
    expect(marks.understanding).toBe(100);
    expect(evidence.at(-1)).toMatchObject({
      concept: null,
      graded: true,
      outcome: 'right',
      source: { answered: { question: { text: AUTHOR.text, key: 'a' }, option: 'a' } },
    });
  });

  test.each([0, 1, 3])('marks everybody again when a key is corrected %i meetings later', async (later) => {
    await setSteps(planWith(QUORUM, [AUTHOR]));
    await go(TICKET);
    for (const [student, option] of [[ada, 'a'] as const, [bo, 'b'] as const]) {
      await answerGenerated(student);
      await answer(student, option);
    }
    // A large agenda makes a snapshot worth its cost, which shelves the answers of old meetings.
    const slides = { kind: 'slides', minutes: 1, slides: Array(20).fill('x'.repeat(2000)) };
    for (let from = 1; from <= later; from += 1) {
      await setSteps([...instructor.desk.agenda.steps, { ...slides, id: 'large' }]);
      await instructor.teach({ type: 'next-meeting', from });
      await refresh();
    }
    if (later === 3)
      await eventually(
        async () => (await store.names(shelfStream(instructor.code, 'meeting 1'))).size > 0,
        'the shelf',
      );
    const correct = (key: string, keep = false) =>
      instructor.teach({ type: 'correct-key', meeting: 1, question: 0, key, keep });
    const marks = async () => {
      const reply = await instructor.request('gradebook', {});
      const works = [await evidenceOf('s1'), await evidenceOf('s2')];
      expect(reply.gradebook.rows.map((row) => row.marks[0].understanding)).toEqual(
        works.map((work) => work.marks.understanding),
      );
      return works.map((work) => [work.marks.understanding, work.evidence.at(-1).outcome]);
    };
    expect(await marks()).toEqual([
      [100, 'right'],
      [78, 'wrong'],
    ]);
    expect(await correct('c')).toMatchObject({ code: 'not-offered' });
    await bo.enterClass(instructor.code, bo.token);
    expect(bo.desk.corrections).toEqual({});
    expect(await correct('b', true)).toEqual({ ok: true });
    await bo.until(() => bo.desk.corrections[1] === 1, 'word of the correction');
    expect((await marks()).flat()).toEqual([100, 'right', 100, 'right']);
    const stale = { type: 'correct-key', meeting: 1, question: 0, key: 'b', seen: ['a'] } as const;
    expect(await instructor.teach(stale)).toMatchObject({ code: 'changed-meanwhile' });
    expect(await correct('b')).toEqual({ ok: true });
    expect(await marks()).toEqual([
      [78, 'wrong'],
      [100, 'right'],
    ]);
    await restart();
    expect(await marks()).toEqual([
      [78, 'wrong'],
      [100, 'right'],
    ]);
    expect((await instructor.request('marks', { scope: { meeting: 1 } })).own).toMatchObject([
      { question: { key: 'b' }, tally: { a: 1, b: 1 } },
    ]);
    if (later > 0) return;
    await instructor.teach({ type: 'release-keys', meeting: 1 });
    await refresh(bo);
    expect(bo.desk.quiz?.current).toMatchObject({ question: { key: 'b' } });
    expect(instructor.desk.agenda.steps[TICKET]).toMatchObject({ questions: [{ answer: 1 }] });
  });

  test('asks the questions of all ticket steps once each, and drops a concept tag that belongs to another protocol', async () => {
    const second = {
      id: 't2',
      kind: 'ticket',
      minutes: 9,
      questions: [AUTHOR, { ...EDITED, concept: 'doubt' }],
    } as const;
    await setSteps([...planWith(QUORUM, [AUTHOR]), second]);
    await go(TICKET);
    expect(ada.desk.quiz?.size).toBe(GENERATED + 2);
    expect(instructor.desk.ticket.own.map(({ question }) => question.concept)).toEqual([null, null]);
  });
});
