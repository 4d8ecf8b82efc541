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

/** Ana has joined twice, the second time as Annie, and the meeting is at the first of these steps. */
async function twoNames(...steps: readonly object[]) {
  const scene = await deviceClass();
  const { term } = scene;
  const ana = await term.attend(ANA);
  const annie = await term.attend('Annie');
  /** `who`: the pseudonym whose try counts, if both have one in this column. */
  const merge = (who?: string, column = 'meeting_1') =>
    term.records({ type: 'merge', from: 'rs2', into: 'r1', counts: who ? [{ column, who }] : [] });
  const all = [{ kind: 'arrive' }, ...steps, { kind: 'ticket' }, { kind: 'end' }];
  await term.teach({ type: 'set-steps', steps: all.map((step) => ({ minutes: 3, ...step })) });
  await term.teach({ type: 'go', from: 0, to: 1 });
  const standingsIn = async (scope) => accepted(await term.instructor.request('standings', { scope })).standings.r1;
  /** Her right and missed attempts, on all concepts together. */
  async function attemptsIn(scope) {
    const standings = Object.values(await standingsIn(scope));
    return ['right', 'missed'].map((kind) => standings.reduce((sum, one) => sum + one[kind], 0));
  }
  return { ...scene, ana, annie, merge, standingsIn, attemptsIn };
}

describe('a merged student’s standings', () => {
  test('follow the exit ticket that the instructor chooses, and keep her vote under the other name', async () => {
    const { term, ana, annie, merge, settle, attemptsIn } = await twoNames({ kind: 'vote', question: QUESTION });
    const { question } = (await term.enter(ana)).discussion;
    await term.study(ana, { type: 'vote', discussion: 1, option: question.options[0].id });
    await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
    await term.teach({ type: 'go', from: 1, to: 2 });
    await term.ticket(ana, [false]);
    await term.ticket(annie, ALL_RIGHT);
    await merge('s1');
    expect(await attemptsIn({ meeting: 1 })).toEqual([1, 1]);
    await settle('r1', 'meeting_1', 's2');
    expect(await attemptsIn({ meeting: 1 })).toEqual([6, 0]);
  });

  test('follow the homework that the instructor chooses', async () => {
    const { term, ana, annie, merge, settle, attemptsIn } = await twoNames();
    await term.homework(1, { as: ana }, WRONG);
    await term.homework(1, { as: annie }, RIGHT);
    await term.nextMeeting();
    await merge('p1', 'homework_1');
    expect(await attemptsIn({ assignment: 1 })).toEqual([0, 3]);
    await settle('r1', 'homework_1', 'p2');
    expect(await attemptsIn({ assignment: 1 })).toEqual([3, 0]);
  });

  test('carry no need into later weeks from a shelved ticket that doesn’t count', async () => {
    const { term, ana, annie, merge, settle, standingsIn, reopenFromSnapshot } = await twoNames();
    const steps = [{ kind: 'arrive' }, { kind: 'ticket', concepts: ['promising'] }, { kind: 'end' }];
    await term.teach({ type: 'set-steps', steps: steps.map((step) => ({ minutes: 3, ...step })) });
    await term.ticket(ana, ALL_WRONG);
    await term.ticket(annie, ALL_RIGHT);
    await term.nextMeeting();
    await term.nextMeeting();
    await reopenFromSnapshot();
    await merge('s1');
    expect(await standingsIn({ meeting: 3 })).toMatchObject({ promising: { standing: 'needs-work' } });
    await settle('r1', 'meeting_1', 's2');
    expect(await standingsIn({ meeting: 3 })).toMatchObject({ promising: { standing: 'understood', missed: 0 } });
  });
});

test('a meeting’s recap has the mean of the exit tickets that count', async () => {
  const { term, ana, annie, merge } = await twoNames();
  await term.ticket(annie, ALL_WRONG);
  await term.ticket(ana, ALL_RIGHT);
  await term.nextMeeting();
  await merge('s1');
  const { recap } = accepted(await term.instructor.request('recap', { meeting: 1 }));
  expect(recap.steps.flatMap(({ result }) => result ?? [])).toEqual([{ of: 'ticket', mean: 100, count: 1 }]);
});

test.each([
  ['an override', { understanding: 70 }, [{ of: 'ticket', mean: 70, count: 1 }]],
  ['an excuse', { excused: true }, []],
])('a meeting’s recap follows %s, as the gradebook’s mean does', async (_, changes, results) => {
  const { term, ana, merge } = await twoNames();
  await merge();
  await term.ticket(ana, ALL_RIGHT);
  await term.nextMeeting();
  const command = { type: 'edit', record: 'r1', cells: [{ column: 'meeting_1', seen: {}, changes }] };
  accepted(await term.instructor.request('records', { command }));
  const { recap } = accepted(await term.instructor.request('recap', { meeting: 1 }));
  expect(recap.steps.flatMap(({ result }) => result ?? [])).toEqual(results);
});

describe('the dashboard', () => {
  test('reports a failed exit ticket once, and only if it is the try that counts', async () => {
    const { term, ana, annie, merge, settle } = await twoNames();
    await term.ticket(annie, ALL_WRONG);
    await term.ticket(ana, ALL_RIGHT);
    await merge('s1');
    const failed = async () => (await term.desk()).students.flatMap(({ struggle }) => struggle?.failedTicket ?? []);
    expect(await failed()).toEqual([]);
    await settle('r1', 'meeting_1', 's2');
    expect(await failed()).toEqual([{ right: 0, answered: 5, size: 5 }]);
  });

  test('waits only for the exit ticket that a merged student goes on with', async () => {
    const { term, ana, annie, merge, settle } = await twoNames();
    await term.ticket(ana, [true]);
    await term.ticket(annie, ALL_RIGHT);
    await merge('s1');
    expect((await term.desk()).ticket).toMatchObject({ students: 1, finished: 0, finishing: 1 });
    await settle('r1', 'meeting_1', 's2');
    expect((await term.desk()).ticket).toMatchObject({ students: 1, finished: 1, finishing: 0 });
  });

  test('counts one vote for a merged student, which is her last', async () => {
    const { term, ana, annie, merge } = await twoNames({ kind: 'vote', question: QUESTION });
    const [own, other] = (await term.enter(ana)).discussion.question.options.map(({ id }) => id);
    await term.study(annie, { type: 'vote', discussion: 1, option: other });
    await term.study(ana, { type: 'vote', discussion: 1, option: own });
    await merge();
    expect((await term.desk()).discussion.voted).toEqual({ first: 1, second: 0 });
    const { notes } = accepted(await term.instructor.request('discussion', {}));
    expect(notes.votes).toEqual([{ student: 's1', first: own, second: null }]);
    await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
    const { first, outcome } = (await term.enter(ana)).discussion;
    expect([first, outcome.first]).toEqual([own, { [own]: 1 }]);

    async function pastVotes() {
      const { recap } = accepted(await term.instructor.request('recap', { meeting: 1 }));
      const { meeting } = accepted(await term.instructor.request('meeting', { meeting: 1 }));
      return [recap.steps.find(({ kind }) => kind === 'vote').result.rounds[0].all, meeting.votes[0].first];
    }
    expect(await pastVotes()).toEqual([1, { [own]: 1 }]);
    await term.nextMeeting();
    expect(await pastVotes()).toEqual([1, { [own]: 1 }]);
  });

  test('counts a merged student once who has solved the warm-up under both names', async () => {
    const puzzle = 'accept-everything';
    const { term, ana, annie, merge } = await twoNames({ kind: 'warm-up', puzzle });
    const moves = shortestWin(PUZZLES[puzzle]).map(moveId);
    for (const token of [ana, annie]) await term.study(token, { type: 'solve', puzzle, moves });
    await merge();
    expect((await term.desk()).warmUp.solved).toBe(1);
  });
});
