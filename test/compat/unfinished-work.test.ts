/** Homework that was open at an upgrade can still be done, and games of retired modes come to an end. See README.md in this folder. */
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { classStream, sessionStream } from '#shared/host/base/stream-names.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';
import { RETURN_VISIT } from './driver.ts';
import { storedMarks } from './marks-files.ts';
import { attend, clientsOf, conversationWith, PROMISE, type Client } from './recording.ts';
import { drive } from './replay.ts';
import { finishScene } from './scenario-term.ts';
import { CUSTOM_LESSON } from './scenario.ts';
import { openCopy } from './stored-data.ts';
import { MARKS_FOLDER, readReleases, readVisit, type Release } from './transcript.ts';

const RELEASES = readReleases();
const releaseWith = (number: string) => RELEASES.find((release) => release.number === number);
const byNumber = (releases: readonly Release[]) => releases.map((release) => [release.number, release] as const);

const linesOf = async (store: Store, stream: string) => (await store.read(stream)).flatMap(({ lines }) => lines);

async function clientsOn<Name extends string>(store: Store, ...names: Name[]) {
  const driver = await drive({ store: () => store, start: RETURN_VISIT });
  return clientsOf(conversationWith(driver), ...names);
}

/** The release's class in marks/. Its first homework is an open lesson, which Zoe has finished. Ned has done nothing. */
async function markedClass({ commit }: Release) {
  const { code } = storedMarks(commit);
  const { teacher, ned } = await clientsOn(await openCopy(path.join(MARKS_FOLDER, `${commit}.db`)), 'teacher', 'ned');
  const desk = (await teacher.send('enterClass', { code, token: teacher.token })).class;
  await attend(ned, code, 'Ned', { fromHome: true });
  async function marksOf(student: string, assignment: number) {
    const { columns, rows } = (await teacher.send('gradebook', {})).gradebook;
    const column = columns.findIndex(({ id }) => id === `homework_${assignment}`);
    return rows.find(({ name }) => name === student).marks[column];
  }
  return { code, desk, teacher, ned, marksOf };
}

/** Returns the attempt's room. */
async function beginAttempt(student: Client, code: string, assignment: number, role: string) {
  const attempt = await student.send('attempt', { code, assignment, role, token: student.token });
  return (await student.enter(attempt.code)).room;
}

/** Plays `CUSTOM_LESSON` from its first letter to its end. */
async function finishScript(student: Client): Promise<void> {
  await student.arrange('reply', { question: 0, answer: false });
  await student.answer(PROMISE);
  await student.act('dawn', { within: 500 });
  await student.wait(1500);
}

describe('homework that an earlier release assigned', () => {
  test.each(byNumber(RELEASES))(
    'a new attempt at a lesson of release %s earns the same marks as a stored one with the same moves',
    async (_, release) => {
      const { code, ned, marksOf } = await markedClass(release);
      expect(await marksOf('Ned', 1)).toBeNull();
      const { lesson } = await beginAttempt(ned, code, 1, 'A1');
      await ned.wait(2000);
      if (lesson.id === CUSTOM_LESSON.id) await finishScript(ned);
      else {
        await ned.answer(PROMISE);
        await ned.wait(1000);
        await finishScene(ned);
      }
      expect(await marksOf('Ned', 1)).toEqual({ ...(await marksOf('Zoe', 1)), participation: 100 });
    },
  );

  // Worksheets came with 0.3.0.
  test.each(byNumber(RELEASES.slice(2)))(
    'a new worksheet of puzzles of release %s is solved and marked',
    async (_, release) => {
      const { code, desk, ned, marksOf } = await markedClass(release);
      const { assignment, task } = desk.assignments.find((one) => one.open && one.task?.kind === 'puzzles');
      const sheet = { code, assignment, token: ned.token };
      expect(await marksOf('Ned', assignment)).toBeNull();
      await ned.send('beginWorksheet', sheet);
      for (const puzzle of task.puzzles) {
        const command = { type: 'solve', puzzle, moves: shortestSolution(ALL_PROTOCOLS, puzzle) };
        await ned.send('worksheet', { ...sheet, command });
      }
      expect(await marksOf('Ned', assignment)).toMatchObject({ participation: 100, understanding: 100 });
    },
  );

  test('a stored version-1 lesson is sent to the student with its questions', async () => {
    const { code, ned } = await markedClass(releaseWith('0.2.0'));
    const { questions } = CUSTOM_LESSON;
    expect(await ned.send('assignment', { code, assignment: 1 })).toMatchObject({
      assignment: { lesson: { questions } },
    });
    expect(await beginAttempt(ned, code, 1, 'A1')).toMatchObject({ lesson: { own: { questions } } });
  });

  test('a version-1 lesson hides its script from the student who plays a scripted role', async () => {
    const { code, desk, teacher, ned } = await markedClass(releaseWith('0.2.0'));
    // The stored lesson has a script for officer 1, but offers only general 1's seat.
    const { lesson } = await teacher.send('lesson', { lesson: CUSTOM_LESSON.id });
    expect(lesson.stage.P1.cues).not.toEqual([]);
    await teacher.teach('keep-lesson', { lesson: { ...lesson, seats: ['P1', 'A1'] } });
    await teacher.teach('assign', { lesson: lesson.id, own: true, title: null, until: null });
    const room = await beginAttempt(ned, code, desk.assignments.length + 1, 'P1');
    expect(room.you.part).toMatchObject({ cues: [], rests: false });
  });

  test('a built-in lesson of release 0.2.0 is sent to the student, because today’s lesson of that name differs', async () => {
    // This class assigned the lesson and then dropped it, so its log is copied up to that moment.
    const code = 'NZ7RPW';
    const stored = await openCopy(releaseWith('0.2.0').database);
    const log = await linesOf(stored, classStream(code));
    await stored.close();
    const lines = log.slice(
      0,
      log.findIndex((line) => JSON.parse(line).type === 'assignment-dropped'),
    );
    const store = memoryStore(() => RETURN_VISIT);
    await store.commit([{ stream: classStream(code), after: 0, lines, commands: [] }]);

    const { lesson, own } = JSON.parse(lines.at(-1));
    expect(own).toBe(false);
    const { ned } = await clientsOn(store, 'ned');
    await attend(ned, code, 'Ned', { fromHome: true });
    const room = await beginAttempt(ned, code, 1, 'P1');
    expect(room.lesson).toMatchObject({ id: 'one-officer', own: { questions: lesson.questions } });
  });
});

describe('a game of a retired mode that was running at the upgrade', () => {
  /** The room's game is over and has its verdict, and its record still begins with the lines that were stored `before`. */
  async function expectJudgedWhole(entered, store: Store, before: readonly string[]) {
    const { phase, game } = entered.room;
    expect(phase).toBe('over');
    const lines = await linesOf(store, sessionStream(game.session));
    expect(lines.slice(0, before.length)).toEqual(before);
    const judged = judgeText(PROTOCOLS, `${lines.join('\n')}\n`);
    expect(judged).toMatchObject({ ok: true, extent: { ended: true } });
    expect(entered.verdict?.verdict).toMatchObject({ outcome: judged.verdict.outcome });
  }

  test.each([
    { where: 'among friends', who: 'Bea', code: 'BSRGDB', session: 'Cy8Lwnol8dcl' },
    { where: 'in a class', who: 'Lea', code: '9YTPH2', session: 'tUdWXWJkWH4Z' },
  ])(
    'a night of the march’s first edition is over and judged once its room is entered: $where',
    async ({ who, code, session }) => {
      const store = await openCopy(releaseWith('0.5.0').database);
      const before = await linesOf(store, sessionStream(session));
      expect(JSON.parse(before[0]).march).not.toHaveProperty('edition');
      const { [who]: player } = await clientsOn(store, who);
      await player.enter(code);
      await expectJudgedWhole(await player.enter(code), store, before);
    },
  );

  test('a night of the old campaign can be resumed and ended, and is judged', async () => {
    const release = releaseWith('0.4.0');
    const { payload, answer } = readVisit(release, 'return-visit').find(({ who }) => who === 'kai');
    const store = await openCopy(release.database);
    const before = await linesOf(store, sessionStream(answer.room.game.session));
    expect(JSON.parse(before[0]).campaign).toHaveProperty('backOff');
    const { kai } = await clientsOn(store, 'kai');
    await kai.send('enter', payload);
    await kai.act('resume');
    await kai.wait();
    await kai.act('end');
    await expectJudgedWhole(await kai.send('enter', payload), store, before);
  });
});
