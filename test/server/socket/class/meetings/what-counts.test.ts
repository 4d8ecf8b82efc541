/** The wrap-up can decide on every activity of its sitting. */
import { describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { seedsFrom } from '../../../../support/seeds.ts';

const question = { text: 'Is it chosen?', options: ['Yes', 'No'], answer: 0 };
const teach = (live, command) => live.desk.ask('teach', { id: newToken(), command });
const step = (kind, more = {}) => ({ kind, minutes: null, ...more });

/** A random meeting, in which the instructor decides on each activity either before leaving it or in the wrap-up. */
async function marksOfMeeting(seed, decidesLater) {
  const dice = new Dice(`${seed} counts`);
  const live = await BattleClass.open(`${seed}`);
  const scheme = dice.pick([{ scheme: 1 }, { scheme: 2 }]);
  const middle = dice.shuffled([
    step('warm-up'),
    step('battles', dice.pick([{}, { optional: true }])),
    step('vote', { question }),
    step('vote', { question }),
    step('ticket'),
  ]);
  await teach(live, { type: 'set-steps', steps: [step('arrive'), ...middle, step('end')] });
  const arrive = () => live.arrive(dice.below(3), dice.pick(['idle', 'correct']));
  await live.arrive(1, 'idle');
  await arrive();
  const later = [];
  for (const [from, { kind }] of middle.entries()) {
    await teach(live, { type: 'go', from, to: from + 1, ...scheme });
    await arrive();
    await live.pass(dice.pick([1, 20, 60]));
    const { counting, discussion } = live.desk.view;
    const decisions = dice.pick([[], [true], [false], [false, true], [true, false]]);
    for (const on of decisions) {
      const command = { type: 'count-activity', activity: counting.activity, on };
      if (decidesLater) later.push(command);
      else await teach(live, command);
    }
    if (kind === 'vote' && dice.pick([true, false]))
      await teach(live, { type: 'advance-discussion', discussion: discussion.number, stage: 'revealed', skip: true });
  }
  await teach(live, { type: 'go', from: middle.length, to: middle.length + 1 });
  for (const one of live.people) live.disconnect(one);
  await arrive();
  await live.pass(1);
  expect(live.desk.view.countables).toHaveLength(middle.length);
  for (const command of later) await teach(live, command);
  await teach(live, { type: 'next-meeting', from: 1 });
  const activities = await Promise.all(live.people.map(async (one) => (await live.activitiesOf(one)).toSorted()));
  const { rows } = (await live.desk.ask('gradebook', {})).gradebook;
  return rows.map(({ marks, pending, ungraded }, i) => ({ marks, pending, ungraded, activities: activities[i] }));
}

test.each(seedsFrom(1, 100))(
  'choosing in the wrap-up which activities count gives the same marks as choosing during each step: seed %s',
  async (seed) => {
    expect(await marksOfMeeting(seed, true)).toEqual(await marksOfMeeting(seed, false));
  },
);

/** An idle student sits through a short warm-up, and another comes for the wrap-up. */
async function afterShortWarmUp() {
  const live = await BattleClass.open('short');
  await teach(live, { type: 'set-steps', steps: ['arrive', 'warm-up', 'end'].map((kind) => step(kind)) });
  await live.arrive(1, 'idle');
  await live.next();
  await live.next();
  await live.arrive(1, 'idle');
  return live;
}
const COUNT = { type: 'count-activity', activity: 'warm-up', on: true };

test('passing through a step again doesn’t count it against those who came later', async () => {
  const live = await afterShortWarmUp();
  await live.teach({ type: 'go', from: 2, to: 1 });
  await live.next();
  await live.teach(COUNT);
  expect(Object.keys((await live.desk.ask('marks', { scope: { meeting: 1 } })).marks)).toEqual(['s1']);
});

test('counting a past activity is refused once the sitting has ended', async () => {
  const live = await afterShortWarmUp();
  await live.teach({ type: 'next-meeting', from: 1 });
  await expect(live.teach(COUNT)).rejects.toThrow('changed-meanwhile');
});

describe.each(['missions', 'play'])('the games of a %s step', (kind) => {
  const count = (live, on) => live.teach({ type: 'count-activity', activity: 'game', on });
  const tickOf = (live) => live.desk.view.countables?.find(({ activity }) => activity === 'game');
  const listsOf = (live) => Promise.all(live.people.map(async (one) => (await live.activitiesOf(one)).toSorted()));
  const rowsOf = async (live) => (await live.desk.ask('gradebook', {})).gradebook.rows;
  const participationOf = async (live) => (await rowsOf(live)).map(({ marks }) => marks[0]?.participation ?? null);

  /** The first student is idle, the next three play, and the fifth has left before the start. */
  async function playing() {
    const live = await BattleClass.open('games', { kind });
    await live.arrive(1, 'idle');
    await live.arrive(3);
    live.disconnect((await live.arrive(1))[0]);
    await live.pass(120);
    await live.teach({ type: 'go', from: 0, to: 1, scheme: 2 });
    await live.pass(100);
    return live;
  }

  /** A sixth student comes only for the exit ticket, which all but the idle one answer. */
  async function atWrapUp() {
    const live = await playing();
    await live.teach({ type: 'go', from: 1, to: 3 });
    await live.arrive(1);
    await live.pass(120);
    await live.next();
    return live;
  }

  test('leave the marks of players, latecomers and absent students when unticked, and return when ticked', async () => {
    const live = await atWrapUp();
    expect(live.desk.view.countables).toMatchObject([{ activity: 'game', counts: true }, { activity: 'ticket' }]);
    const before = { lists: await listsOf(live), marks: await participationOf(live) };
    expect(before.lists.filter((list) => !list.some((one) => one.startsWith('game')))).toEqual([]);
    expect(before.marks.at(-1)).toBe(50);

    await count(live, false);
    await live.restart();
    expect(tickOf(live).counts).toBe(false);
    expect(await listsOf(live)).toEqual([false, true, true, true, false, true].map((done) => [`ticket ${done}`]));
    expect((await participationOf(live)).at(-1)).toBe(100);

    await count(live, true);
    await live.teach({ type: 'next-meeting', from: 1 });
    expect({ lists: await listsOf(live), marks: await participationOf(live) }).toEqual(before);
  });

  test('give nobody a mark if they are unticked while running, and the meeting has nothing else', async () => {
    const live = await playing();
    expect(tickOf(live).counts).toBe(true);
    await count(live, false);
    await live.teach({ type: 'next-meeting', from: 1 });
    expect(live.classroom.state.term.ended[0].marks).toEqual({});
    expect((await listsOf(live)).flat()).toEqual([]);
  });

  test('keep a student’s excuse while they are unticked', async () => {
    const live = await playing();
    await live.teach({ type: 'go', from: 1, to: 4 });
    await live.pass(120);
    const missed = async () => (await live.desk.ask('evidence', { scope: { meeting: 1 }, who: 's1' })).activities;
    const [{ id: activity }] = await missed();
    await live.desk.ask('records', { command: { type: 'excuse', record: 'rs1', meeting: 1, activity, on: true } });
    await count(live, false);
    expect((await participationOf(live)).filter((mark) => mark !== null)).toEqual([]);
    await count(live, true);
    expect((await missed())[0]).toMatchObject({ id: activity, excused: true });
  });
});

test('a meeting whose games are all battles has no tick for single games', async () => {
  const live = await BattleClass.open('battles');
  await live.arrive(3);
  await live.next();
  await live.pass(60);
  expect(live.desk.view.countables.map(({ activity }) => activity)).toEqual(['play battles']);
  await expect(live.teach({ type: 'count-activity', activity: 'game', on: false })).rejects.toThrow(
    'changed-meanwhile',
  );
});
