/** The wrap-up can decide on every activity of its sitting. */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { BattleClass } from '../../../support/battle-class.ts';
import { seedsFrom } from '../../../support/seeds.ts';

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
