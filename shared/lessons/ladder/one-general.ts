/** What a promise is, from a general's tent: the second scene of the story, as general 2 lives it. */
import type { Lesson } from '../lesson.ts';
import { FIRST_ROUNDS, GENERAL_1, GENERAL_2, GENERAL_3, OFFICER_1, OFFICER_2 } from './second-scene.ts';
import { ASIDE, LESSON_DEFAULTS, announce, shortWalk, text } from './notation.ts';

export const oneGeneral: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'one-general',
  title: text('One general', '一个将军'),
  idea: text(
    'A general’s “ok” is a promise to reject every lower number.',
    '将军回了 ok，就是承诺：从此拒绝更小的编号。',
  ),
  minutes: 3,
  before: [
    text('Now there are three armies. They win if two attack together.', '现在有三支蓝军，两支同时进攻就能赢。'),
    text(
      'In each army, an officer proposes and a general decides. You are general 2.',
      '每支军队有一个参谋提议，一个将军批准。你是将军2。',
    ),
    text(
      'Officers send you numbers. Answering “ok” is a promise to reject lower numbers.',
      '参谋送来编号。你回 ok 就是承诺：从此拒绝更小的编号。',
    ),
  ],
  after: [
    text(
      'You promised number 1 and then number 2, so the letter proposing 06:00 under number 1 came too late.',
      '你承诺了编号 1，又承诺了编号 2。所以带着编号 1 和 06:00 的那封信来晚了。',
    ),
    text(
      'Officer 2 asked for your promise before sending 07:00. That promise kept the older proposal out of the way.',
      '参谋2先请你承诺，再送出 07:00。正是你的承诺，为它挡住了旧的提议。',
    ),
  ],
  seats: ['A2'],
  valley: shortWalk(...FIRST_ROUNDS),
  stage: {
    P1: { cues: OFFICER_1, then: 'rest' },
    // Who knows the time tells everybody; so all attack.
    P2: { cues: [...OFFICER_2, announce(null, '07:00', ['A1', 'A2', 'A3'])], then: 'rest' },
    P3: ASIDE,
    A1: { cues: GENERAL_1 },
    A2: { cues: GENERAL_2 },
    A3: { cues: GENERAL_3 },
  },
  decisions: [{ by: 'A2', act: 'answer-accept' }],
  goals: [{ kind: 'consensus' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'duty',
      text: text(
        'An “ok” is a promise. It rules out lower numbers, but not higher ones.',
        'ok 是承诺：它拒绝更小的编号，不拒绝更大的。',
      ),
    },
    {
      cites: 'G2',
      text: text(
        'Write the number down before you promise it. Anything you don’t write down, you forget.',
        '先把编号记在记录本上，再承诺。没有记下来的，就会忘掉。',
      ),
    },
    {
      cites: 'G3',
      text: text(
        'A general who has promised number 2 accepts nothing new under number 1.',
        '承诺了编号 2，就不再接受编号 1 的新提议。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['07:00'] },
};
