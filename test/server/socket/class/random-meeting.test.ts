/** An instructor moves through an agenda at random and edits it, while students come and go and the server restarts. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { openSimulatedClass } from '../../../../tools/bench/support/simulated-class.ts';
import { STAGES } from '#shared/class/meetings/discussion/discussion.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import type { ClassView } from '#shared/wire/class-view.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { PATIENCE_MS } from '../../../support/patience.ts';
import { isLong, seedsFrom } from '../../../support/seeds.ts';

const HABITS = ['correct', 'correct', 'correct', 'correct', 'guesser', 'guesser', 'correct'];
const KINDS = ['arrive', 'slides', 'warm-up', 'missions', 'discuss', 'vote', 'play', 'discuss', 'ticket', 'end'];
const MOVES = isLong ? 80 : 40;
const QUESTION = { text: 'Why?', options: ['Because', 'No'], answer: 0, explanation: 'SECRET explanation' };
const OWN = { slides: { slides: ['slide 0', 'slide 1', 'slide 2'] }, vote: { question: QUESTION } };
/** What an instructor may be told for a command that doesn't fit the moment. */
const EXPECTED = /refused: (game-on|nobody-waits|no-discussion|current-step|unknown-step|seen-too-much)$/;

async function openMeeting(seed) {
  const live = await openSimulatedClass(HABITS, `walk ${seed}`, 20);
  onTestFinished(live.stop);
  const dice = new Dice(`walk ${seed}`);
  let ids = 0;
  const stepOf = (kind) => ({ kind, minutes: 3, id: `step-${(ids += 1)}`, notes: 'SECRET notes', ...OWN[kind] });
  await live.teach({ type: 'set-steps', steps: KINDS.map(stepOf), protocol: seed % 2 ? 'two-phase-commit' : 'paxos' });
  for (const late of live.students.slice(-2)) live.gone.add(late);
  await live.pass(2);
  const teach = (command) => live.teach(command).catch((error) => expect(error.message).toMatch(EXPECTED));
  const go = ({ agenda }, to) => teach({ type: 'go', from: agenda.at, to: Math.max(0, to) });
  const edit = ({ agenda }, change) => teach({ type: 'set-steps', steps: change(agenda.steps, anyStep({ agenda })) });
  const anyStep = ({ agenda }) => dice.below(agenda.steps.length);
  const next = (view) => go(view, view.agenda.at + 1);
  const moves = {
    next,
    nextAgain: next,
    back: (view) => go(view, view.agenda.at - 1),
    jump: (view) => go(view, anyStep(view)),
    playOn: (view) => go(view, view.agenda.at),
    insert: (view) => edit(view, (steps, at) => steps.toSpliced(at, 0, stepOf(dice.pick(KINDS)))),
    remove: (view) => edit(view, (steps, at) => steps.toSpliced(view.agenda.gamesAt ?? at, Number(steps.length > 3))),
    reorder: (view) => edit(view, (steps, at) => steps.toSpliced(at, 1).toSpliced(anyStep(view), 0, steps[at])),
    within: ({ discussion, agenda }) => {
      if (agenda.steps[agenda.at].kind === 'slides') return teach({ type: 'slide', slide: dice.below(3) });
      if (discussion === null) return teach({ type: 'open-moment' });
      const stage = STAGES[STAGES.indexOf(discussion.stage) + 1] ?? discussion.previous;
      return teach({ type: 'advance-discussion', discussion: discussion.number, stage, skip: true });
    },
    reveal: ({ discussion }) =>
      discussion && teach({ type: 'advance-discussion', discussion: discussion.number, stage: 'revealed', skip: true }),
    comeOrLeave: () => {
      const one = dice.pick(live.students.slice(-3));
      if (live.gone.delete(one)) return one.socket.connect();
      live.gone.add(one);
      return one.socket.disconnect();
    },
    reseat: () => teach({ type: 'seat', all: dice.pick([true, false]) }),
    rare: ({ meeting }) => (dice.below(3) === 0 ? teach({ type: 'next-meeting', from: meeting }) : live.restart()),
  };
  return { ...live, dice, moves };
}

/** Keeps the student's latest views, and everything in them that came before its time. */
function watch({ socket }) {
  const seen: { class?: ClassView; room?: RoomView; leaks: unknown[] } = { leaks: [] };
  socket.on('class', (view) => {
    seen.class = view;
    const { outcome = null, ...asked } = view.discussion ?? {};
    const text = JSON.stringify({ ...view, discussion: asked });
    seen.leaks.push(...(text.match(/SECRET \w+/g) ?? []), ...(text.match(/"slide \d"/g) ?? []).slice(1));
    if (JSON.stringify(asked).includes('"key"') || (outcome !== null && asked.stage !== 'revealed'))
      seen.leaks.push(asked);
    if (outcome?.origin?.students) seen.leaks.push(outcome.origin);
  });
  socket.on('room', (view) => (seen.room = view));
  return seen;
}

/** Makes the scripted moves, or else random ones, and checks the meeting after each. Returns where they led. */
async function walk(seed: number, script?: readonly string[]): Promise<readonly string[]> {
  const { students, dice, moves, view, ask, pass, errors } = await openMeeting(seed);
  const watched = students.slice(0, 3).map(watch);
  const votes = new Map();
  const done = new Map();
  const history: string[] = [];
  const keeps = (counts, key, count) => {
    expect(count, `${key} after ${history.join()}`).toBeGreaterThanOrEqual(counts.get(key) ?? 0);
    counts.set(key, count);
  };

  for (let i = 0; i < (script?.length ?? MOVES); i += 1) {
    const before = await view();
    const name = script?.[i] ?? dice.pick(Object.keys(moves));
    await moves[name](before);
    await view();
    await pass(dice.pick([3, 3, 30]));
    const { agenda, meeting, discussion, played, rooms } = await view();
    history.push(`${name}:${agenda.steps[agenda.at].kind}:${agenda.games}`);
    const after = `after ${history.join()}`;

    if (before.agenda.games === 'paused' && agenda.games === 'paused') expect(played, after).toEqual(before.played);
    await vi.waitFor(async () => {
      await pass(1);
      for (const { room, class: own } of watched) {
        if (agenda.games === 'on' && ['none', 'paused'].includes(before.agenda.games))
          expect(own.place, after).not.toBeNull();
        if (room === undefined || room.code !== own.place?.room || !rooms.includes(room.code)) continue;
        const isPlaying = room.phase === 'playing';
        if (agenda.games === 'none') expect(isPlaying, after).toBe(false);
        if (agenda.games === 'paused' && isPlaying) expect(room.game.running, after).toBe(false);
        if (agenda.games !== 'paused') expect(room.frozen, after).toBe(false);
        if (agenda.games === 'on' && before.agenda.games === 'none') expect(isPlaying, after).toBe(true);
      }
    }, PATIENCE_MS);

    if (discussion !== null) keeps(votes, `${meeting} vote ${discussion.number}`, discussion.voted.first);
    for (const [who, marks] of Object.entries((await ask('marks', { scope: { meeting } })).marks)) {
      keeps(done, `${meeting} ${who} activities`, marks.activities.done);
      keeps(done, `${meeting} ${who} answers`, marks.graded.answered);
      keeps(done, `${meeting} ${who} right answers`, marks.graded.right);
    }
  }
  expect([...errors, ...watched.flatMap(({ leaks }) => leaks)]).toEqual([]);
  return history;
}

test.each(seedsFrom(1, 20))(
  'random meeting %i runs games only when it should, loses no votes or marks, and leaks nothing',
  (seed) => walk(seed),
);

test('games stay paused while the class is several steps back, a case that random meetings rarely reach', async () => {
  const history = await walk(2, ['next', 'next', 'next', 'back', 'back', 'next', 'next']);
  expect(history.slice(3).map((move) => move.split(':').at(-1))).toEqual(['paused', 'paused', 'paused', 'on']);
});
