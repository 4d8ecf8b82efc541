/** The prepared Raft class, with simulated students over the wire. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';
import { AGENDAS, minutesOf, presetAgendas } from '#shared/class/meetings/agenda/agenda.ts';
import { questionSet } from '#shared/class/homework/task-presets.ts';
import { outline } from '#shared/protocols/raft/outline.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';

const [PLAN] = presetAgendas(outline);
const SETTINGS = { room: defaultSettings(outline), leftovers: 'bots' };
let live;

const puzzlesIn = (steps) => steps.flatMap(({ puzzle }) => puzzle ?? []);

async function marksIn(scope) {
  const { marks } = await live.ask('marks', { scope });
  return Object.values(marks).toSorted((a, b) => b.understanding - a.understanding);
}

beforeAll(async () => {
  live = await openSimulatedClass(['correct', 'correct', 'guesser'], 'raft', 50);
});
afterAll(() => live.stop());

test('Raft gets no room, no seats and no step with games', async () => {
  await expect(live.ask('open', { name: 'Ada', settings: SETTINGS.room })).rejects.toThrow('bad-request');
  const opening = { token: 'r'.repeat(32), settings: SETTINGS, plan: AGENDAS[50] };
  await expect(live.ask('openClass', opening)).rejects.toThrow('no-rooms');
  await expect(live.teach({ type: 'settle', settings: SETTINGS })).rejects.toThrow('no-rooms');
  await expect(live.teach({ type: 'set-steps', steps: AGENDAS[50], protocol: 'raft' })).rejects.toThrow('no-rooms');
  await expect(live.teach({ type: 'set-steps', steps: PLAN })).rejects.toThrow('other-puzzle');
  await live.teach({ type: 'set-steps', steps: PLAN, protocol: 'raft' });
  await expect(live.teach({ type: 'set-steps', steps: AGENDAS.free })).rejects.toThrow('no-rooms');
  await expect(live.teach({ type: 'seat', all: true })).rejects.toThrow('no-rooms');
});

test('in 50 minutes, the class solves three puzzles, and votes on their rules first', async () => {
  const seen = [];
  await live.followPlan(async (kind) => {
    const { warmUp } = await live.view();
    if (kind === 'warm-up') seen.push(`${warmUp.puzzle} ${warmUp.solved}`);
  });
  expect(minutesOf(PLAN)).toBe(50);
  expect(seen).toEqual(['two-leaders 3', 'empty-handed 3', 'figure-8 3']);
  const { activities } = await live.ask('evidence', { scope: { meeting: 1 }, who: 's1' });
  expect(activities.filter(({ kind }) => kind === 'warm-up')).toHaveLength(3);
  // The simulated instructor asks two questions after each puzzle.
  const firstVotes = activities.flatMap(({ question }) => question?.concept ?? []).filter((_, i) => i % 2 === 0);
  expect(firstVotes).toEqual(outline.syllabus.core);
  expect((await live.view()).rooms).toEqual([]);
  expect(live.errors).toEqual([]);
});

test('everybody gets full participation, and a guesser a low mark for understanding', async () => {
  const marks = await marksIn({ meeting: 1 });
  expect(marks.map(({ participation }) => participation)).toEqual([100, 100, 100]);
  expect(marks[1].understanding).toBe(100);
  expect(marks[2].understanding).toBeLessThan(50);
  expect(Object.keys(marks[0].byConcept)).toEqual(outline.syllabus.concepts);
});

test('going back to an earlier puzzle shows a solution of that puzzle', async () => {
  await live.teach({ type: 'go', from: PLAN.length - 1, to: 4 });
  await live.teach({ type: 'show-solution', on: true });
  expect((await live.view()).warmUp).toMatchObject({ puzzle: 'empty-handed', shown: { moves: { length: 4 } } });
});

test('Raft questions can be homework, and the next meeting has new puzzles or can be on Paxos', async () => {
  await live.teach({ type: 'assign', task: questionSet(['matching']), title: null, until: null });
  await live.pass(300);
  expect((await marksIn({ assignment: 1 }))[0].understanding).toBe(100);
  await live.teach({ type: 'next-meeting', from: 1 });
  expect(puzzlesIn((await live.view()).agenda.steps)).toEqual(['march-at-once', 'old-leader', 'patchwork']);
  await live.teach({ type: 'set-steps', steps: AGENDAS[20], protocol: 'paxos' });
  expect((await live.view()).warmUp).toMatchObject({ puzzle: 'accept-everything', solved: 0 });
});

test('the prepared meetings go through every puzzle before one comes again', () => {
  const puzzles = [0, 1, 2, 3, 4].flatMap((earlier) => puzzlesIn(presetAgendas(outline, earlier)[0]));
  expect(new Set(puzzles.slice(0, outline.classPuzzles.length))).toEqual(new Set(outline.classPuzzles));
});
