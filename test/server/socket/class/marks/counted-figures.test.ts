/** Standings and a meeting's live figures are about students, and about the try that counts. */
import { describe, expect, test } from 'vitest';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { deviceClass, RIGHT, WRONG } from '../../../../support/device-class.ts';
import { shortestWin } from '../../../../support/puzzles.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';
const ALL_RIGHT = Array(5).fill(true);
const ALL_WRONG = Array(5).fill(false);
const QUESTION = { text: 'Which?', options: ['This', 'That'], answer: 0, concept: 'promising' };

/** Ana's name is on two devices, and the meeting is at the first of these steps. */
async function twoDevices(...steps: readonly object[]) {
  const scene = await deviceClass();
  const { term, join } = scene;
  const known = await term.attend(ANA);
  const { token: unknown } = await join(ANA);
  const all = [{ kind: 'arrive' }, ...steps, { kind: 'ticket' }, { kind: 'end' }];
  await term.teach({ type: 'set-steps', steps: all.map((step) => ({ minutes: 3, ...step })) });
  await term.teach({ type: 'go', from: 0, to: 1 });
  const standingsIn = async (scope) => accepted(await term.instructor.request('standings', { scope })).standings.r1;
  /** Her right and missed attempts, on all concepts together. */
  async function attemptsIn(scope) {
    const standings = Object.values(await standingsIn(scope));
    return ['right', 'missed'].map((kind) => standings.reduce((sum, one) => sum + one[kind], 0));
  }
  return { ...scene, known, unknown, standingsIn, attemptsIn };
}

describe('a student’s standings', () => {
  test('follow the exit ticket that the instructor chooses, and keep her vote on the other device', async () => {
    const { term, known, unknown, settle, attemptsIn } = await twoDevices({ kind: 'vote', question: QUESTION });
    const { question } = (await term.enter(known)).discussion;
    await term.study(known, { type: 'vote', discussion: 1, option: question.options[0].id });
    await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
    await term.teach({ type: 'go', from: 1, to: 2 });
    await term.ticket(known, [false]);
    await term.ticket(unknown, ALL_RIGHT);
    expect(await attemptsIn({ meeting: 1 })).toEqual([1, 1]);
    await settle('r1', 'meeting_1', 's2');
    expect(await attemptsIn({ meeting: 1 })).toEqual([6, 0]);
  });

  test('follow the homework that the instructor chooses', async () => {
    const { term, known, unknown, settle, attemptsIn } = await twoDevices();
    await term.homework(1, { as: known }, WRONG);
    await term.homework(1, { as: unknown }, RIGHT);
    await term.nextMeeting();
    expect(await attemptsIn({ assignment: 1 })).toEqual([0, 3]);
    await settle('r1', 'homework_1', 'p2');
    expect(await attemptsIn({ assignment: 1 })).toEqual([3, 0]);
  });

  test('carry no need into later weeks from a shelved ticket that doesn’t count', async () => {
    const { term, known, unknown, settle, standingsIn, reopenFromSnapshot } = await twoDevices();
    const steps = [{ kind: 'arrive' }, { kind: 'ticket', concepts: ['promising'] }, { kind: 'end' }];
    await term.teach({ type: 'set-steps', steps: steps.map((step) => ({ minutes: 3, ...step })) });
    await term.ticket(known, ALL_WRONG);
    await term.ticket(unknown, ALL_RIGHT);
    await term.nextMeeting();
    await term.nextMeeting();
    await reopenFromSnapshot();
    expect(await standingsIn({ meeting: 3 })).toMatchObject({ promising: { standing: 'needs-work' } });
    await settle('r1', 'meeting_1', 's2');
    expect(await standingsIn({ meeting: 3 })).toMatchObject({ promising: { standing: 'understood', missed: 0 } });
  });
});

test('a meeting’s recap has the mean of the exit tickets that count', async () => {
  const { term, known, unknown } = await twoDevices();
  await term.ticket(unknown, ALL_WRONG);
  await term.ticket(known, ALL_RIGHT);
  await term.nextMeeting();
  const { recap } = accepted(await term.instructor.request('recap', { meeting: 1 }));
  expect(recap.steps.flatMap(({ result }) => result ?? [])).toEqual([{ of: 'ticket', mean: 100, count: 1 }]);
});

test.each([
  ['an override', { understanding: 70 }, [{ of: 'ticket', mean: 70, count: 1 }]],
  ['an excuse', { excused: true }, []],
])('a meeting’s recap follows %s, as the gradebook’s mean does', async (_, changes, results) => {
  const { term, known } = await twoDevices();
  await term.ticket(known, ALL_RIGHT);
  await term.nextMeeting();
  const command = { type: 'edit', record: 'r1', cells: [{ column: 'meeting_1', seen: {}, changes }] };
  accepted(await term.instructor.request('records', { command }));
  const { recap } = accepted(await term.instructor.request('recap', { meeting: 1 }));
  expect(recap.steps.flatMap(({ result }) => result ?? [])).toEqual(results);
});

describe('the dashboard', () => {
  test('reports a failed exit ticket once, and only if it is the try that counts', async () => {
    const { term, known, unknown, settle } = await twoDevices();
    await term.ticket(unknown, ALL_WRONG);
    await term.ticket(known, ALL_RIGHT);
    const failed = async () => (await term.desk()).students.flatMap(({ struggle }) => struggle?.failedTicket ?? []);
    expect(await failed()).toEqual([]);
    await settle('r1', 'meeting_1', 's2');
    expect(await failed()).toEqual([{ right: 0, answered: 5, size: 5 }]);
  });

  test('doesn’t wait for a ticket that a student has left to finish it on another device', async () => {
    const { term, known, unknown } = await twoDevices();
    await term.ticket(known, [true]);
    await term.ticket(unknown, ALL_RIGHT);
    expect((await term.desk()).ticket).toMatchObject({ students: 1, finished: 1, finishing: 0 });
  });

  test('waits for a student’s own ticket, although an impostor has finished one before it', async () => {
    const { term, known, unknown } = await twoDevices();
    await term.ticket(unknown, ALL_WRONG);
    await term.ticket(known, [true]);
    expect((await term.desk()).ticket).toMatchObject({ students: 1, finished: 0, finishing: 1 });
  });

  test('counts one vote for a student, which is her known device’s, and each phone keeps its own', async () => {
    const { term, known, unknown } = await twoDevices({ kind: 'vote', question: QUESTION });
    const [own, other] = (await term.enter(known)).discussion.question.options.map(({ id }) => id);
    await term.study(known, { type: 'vote', discussion: 1, option: own });
    await term.study(unknown, { type: 'vote', discussion: 1, option: other });
    expect((await term.desk()).discussion.voted).toEqual({ first: 1, second: 0 });
    const { notes } = accepted(await term.instructor.request('discussion', {}));
    expect(notes.votes).toEqual([{ student: 's1', first: own, second: null }]);
    await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
    const { first, outcome } = (await term.enter(unknown)).discussion;
    expect([first, outcome.first]).toEqual([other, { [own]: 1 }]);

    async function pastVotes() {
      const { recap } = accepted(await term.instructor.request('recap', { meeting: 1 }));
      const { meeting } = accepted(await term.instructor.request('meeting', { meeting: 1 }));
      return [recap.steps.find(({ kind }) => kind === 'vote').result.rounds[0].all, meeting.votes[0].first];
    }
    expect(await pastVotes()).toEqual([1, { [own]: 1 }]);
    await term.nextMeeting();
    expect(await pastVotes()).toEqual([1, { [own]: 1 }]);
  });

  test('counts a student once who solves the warm-up on two devices', async () => {
    const puzzle = 'accept-everything';
    const { term, known, unknown } = await twoDevices({ kind: 'warm-up', puzzle });
    const moves = shortestWin(PUZZLES[puzzle]).map(moveId);
    for (const token of [known, unknown]) await term.study(token, { type: 'solve', puzzle, moves });
    expect((await term.desk()).warmUp.solved).toBe(1);
  });
});
