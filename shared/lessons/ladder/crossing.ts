/** The story's second scene, step by step. */
import type { Lesson } from '../lesson.ts';
import {
  FIRST_ROUNDS,
  GENERAL_1,
  GENERAL_1_AGAIN,
  GENERAL_2,
  GENERAL_2_AGAIN,
  GENERAL_3,
  OFFICER_1,
  OFFICER_2,
  SECOND_TRY,
  TRIES_AGAIN,
} from './second-scene.ts';
import { LESSON_DEFAULTS, accepts, claim, commit, delivered, order, text, shortWalk } from './notation.ts';

/** All that the story tells has happened. */
const TOLD = delivered('accepted', 3, 'P1', 2);

export const crossing: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'crossing',
  title: text('Two officers at the same time', '两个参谋交叉提议'),
  idea: text(
    'A general who has promised a number rejects lower ones. If the promises report several times, the officer proposes the one with the highest number.',
    '承诺之后，更小的编号一律拒绝；承诺带回几个进攻时间时，用编号最大的那个。',
  ),
  minutes: 8,
  before: [
    text(
      'Two officers are proposing at once. Officer 1 wants 06:00; officer 2 wants 07:00.',
      '两个参谋同时提议。参谋1想要 06:00，参谋2想要 07:00。',
    ),
    text(
      'Some messengers are captured, so the generals hear different things.',
      '有的通信兵被俘，所以将军们听到的不一样。',
    ),
    text('Can they still agree on one time?', '他们还能约定同一个时间吗？'),
  ],
  after: [
    text(
      'The promises for number 3 reported two different times: 06:00 under number 1 and 07:00 under number 2. Officer 1 wanted 06:00, but took 07:00 because its number was higher. So 07:00 was chosen again.',
      '（编号 3）带回两个回复：（编号 1，进攻时间 1）和（编号 2，进攻时间 2）。参谋1比较编号大小，选择大编号对应的进攻时间，虽然那不是他自己的。进攻时间 2 再次被多数派接受。',
    ),
    text(
      'The officers aren’t rivals: everyone wants to agree on one time. If officer 1 had insisted on 06:00, two different times would have been chosen. Breaking the rules like that is called a Byzantine fault.',
      '参与的各方不是要针锋相对，而是要合作共赢，最终达成一个共识。如果参谋1逞英雄，强行提交进攻时间 1，就会选定两个不同的时间，无法达成一个共识。那是违反了规则，相当于产生了拜占庭错误。',
    ),
    text(
      'In a real system, the two officers could be two clients running concurrently. Later lessons cover two other cases: one client retries, or one client stops and another takes over.',
      '这里的“两个参谋”，可能是真的有两个并发的 client。后面的课讲另外两种情况。一种是同一个 client 重试；另一种是一个 client 中途停止，另一个接着操作。',
    ),
  ],
  seats: ['P1', 'P2', 'A2', 'A1', 'A3'],
  level: 'guided',
  valley: shortWalk(...FIRST_ROUNDS, ...SECOND_TRY),
  stage: {
    P1: {
      cues: [
        ...OFFICER_1,
        TRIES_AGAIN,
        // 12
        commit(delivered('promise', 3, 'P1', 2), 3, '07:00', ['A1', 'A2']),
        // 14
        claim(delivered('accepted', 3, 'P1', 2), 3, '07:00'),
        order(TOLD, '07:00'),
      ],
      then: 'rest',
    },
    P2: { cues: [...OFFICER_2, order(TOLD, '07:00')], then: 'rest' },
    P3: { cues: [order(TOLD, null)], then: 'rest' },
    // 13 is the last of each.
    A1: { cues: [...GENERAL_1, GENERAL_1_AGAIN, accepts(3, '07:00', ['P1', 'A1'])] },
    A2: { cues: [...GENERAL_2, GENERAL_2_AGAIN, accepts(3, '07:00', ['P1', 'A2'])] },
    A3: { cues: GENERAL_3 },
  },
  questions: [
    { at: { type: 'delivered', kind: 'reject', to: 'P1', n: 1 }, ask: 'chosen' },
    { at: { type: 'delivered', kind: 'promise', to: 'P1', n: 3, times: 2 }, ask: 'open' },
    { at: { type: 'delivered', kind: 'accepted', to: 'P2', n: 2, times: 2 }, ask: 'you-know' },
    { at: { type: 'answered', kind: 'accept', to: 'A1', n: 1 }, ask: 'you-know' },
    { at: { type: 'answered', kind: 'accept', to: 'A3', n: 2 }, ask: 'known' },
  ],
  decisions: [
    { by: 'P1', act: 'accept', n: 3 },
    { by: 'P2', act: 'claim' },
    { by: 'A2', act: 'answer-accept' },
    { by: 'A1', act: 'answer-prepare', n: 3 },
    { by: 'A3', act: 'answer-accept', n: 2 },
  ],
  goals: [{ kind: 'chosen', value: '07:00' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'G3',
      text: text(
        'A general who has promised number 2 accepts nothing new under number 1.',
        '承诺了编号 2，就不再接受编号 1 的新提议。',
      ),
    },
    {
      cites: 'O4',
      text: text(
        'If the promises report different times, it’s always safe to use the one with the highest number.',
        '承诺带回不同的进攻时间时，沿用编号最大的那个总是对的。',
      ),
    },
    {
      cites: 'quorum',
      text: text(
        'Any two majorities have a general in common, and that general has seen both numbers.',
        '任意两个多数派必有一个共同的将军。两个编号，他都见到过。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['07:00'] },
};
