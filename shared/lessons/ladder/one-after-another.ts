/** The story's first scene, step by step. The numbers in the comments are its own. */
import type { Acceptor } from '../../paxos/seats.ts';
import type { ScriptLine } from '../../game/network.ts';
import type { SeatScript } from '../../game/script.ts';
import type { Lesson } from '../lesson.ts';
import {
  LESSON_DEFAULTS,
  accepts,
  answered,
  claim,
  commit,
  delivered,
  hold,
  order,
  prepare,
  promises,
  text,
  shortWalk,
} from './notation.ts';

/** Steps 2, 4 and 7 are the same for all three. */
const general = (seat: Acceptor): SeatScript => ({
  cues: [
    promises(1, ['P1', seat]),
    accepts(1, '06:00', ['P1', seat]),
    promises(2, ['P2', seat], { n: 1, value: '06:00' }),
  ],
});

/** Officers wait for two answers, as everybody does. The valley sees to it that the third general has answered by then. */
const TOGETHER: readonly ScriptLine[] = (
  [
    ['A1', 'A2'],
    ['A2', 'A3'],
    ['A3', 'A1'],
  ] as const
).flatMap(([from, other]) => [
  hold('promise', 1, [from, 'P1'], answered('prepare', 1, ['P1', other])),
  hold('accepted', 1, [from, 'P1'], answered('accept', 1, ['P1', other])),
  hold('promise', 2, [from, 'P2'], answered('prepare', 2, ['P2', other])),
]);

/** All that the story tells has happened. */
const TOLD = delivered('promise', 2, 'P2', 2);

export const oneAfterAnother: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'one-after-another',
  title: text('One officer after another', '两个参谋先后提议'),
  idea: text(
    'An officer who comes later adopts the time that the promises report.',
    '后来的参谋，沿用承诺带回来的进攻时间。',
  ),
  minutes: 5,
  before: [
    text('Officer 1 goes first, proposing 06:00.', '先由参谋1提议 06:00。'),
    text('Then officer 2, who wants 07:00, starts with number 2.', '然后参谋2用（编号 2）开始提议，他想要 07:00。'),
    text('How will the generals answer?', '将军们会怎样回信？'),
  ],
  after: [
    text(
      'The replies to number 2 said more than “ok”: they also reported 06:00 under number 1. So officer 2 adopted officer 1’s time instead of proposing a new one.',
      '对（编号 2）的回信不只是 ok，还带回了（编号 1，进攻时间 1）。参谋2因此不再提出新的进攻时间，接受参谋1提出的时间。',
    ),
    text(
      'In most protocols, a reply says only whether the request succeeded or failed. In Basic Paxos, a general also reports what has already happened. Even a rejection does this: it gives the number that the general has promised.',
      '常规的通信协议，写操作只返回成功或失败。Basic Paxos 的将军还会把之前已经发生的状态带回给参谋。拒绝时也一样：会带回将军承诺过的编号。',
    ),
    text(
      'Two generals reported the same time under the same number, which proves that it was chosen. Officer 2 knew this without sending a single accept letter.',
      '两个将军带回了同样的编号和同样的进攻时间，这就证明已经达成共识。参谋2不用自己 commit，就已经知道。',
    ),
  ],
  // Officer 1 is free to choose: whoever plays alone has met that part in the lesson before.
  seats: ['P2', 'A2', 'A1', 'A3'],
  level: 'guided',
  valley: { ...shortWalk(...TOGETHER), ownCampAtOnce: false },
  stage: {
    P1: {
      cues: [
        // 1
        prepare(null, 1),
        // 3
        commit(delivered('promise', 1, 'P1', 2), 1, '06:00'),
        // 5
        claim(delivered('accepted', 1, 'P1', 2), 1, '06:00'),
        order(TOLD, '06:00'),
      ],
      then: 'rest',
    },
    P2: {
      cues: [
        // 6
        prepare(delivered('accepted', 1, 'P1', 2), 2),
        // 8
        claim(delivered('promise', 2, 'P2', 2), 1, '06:00'),
        order(TOLD, '06:00'),
      ],
      then: 'rest',
    },
    P3: { cues: [order(TOLD, null)], then: 'rest' },
    A1: general('A1'),
    A2: general('A2'),
    A3: general('A3'),
  },
  questions: [
    { at: { type: 'answered', kind: 'accept', to: 'A2', n: 1 }, ask: 'you-know' },
    { at: { type: 'delivered', kind: 'promise', to: 'P2', n: 2, times: 2 }, ask: 'open' },
  ],
  decisions: [
    { by: 'P2', act: 'claim' },
    { by: 'P1', act: 'accept' },
    { by: 'A1', act: 'answer-prepare', n: 2 },
    { by: 'A2', act: 'answer-prepare', n: 2 },
    { by: 'A3', act: 'answer-prepare', n: 2 },
  ],
  goals: [{ kind: 'chosen', value: '06:00' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'G4',
      text: text(
        'Once a general has accepted a time, they report it in every later promise.',
        '将军接受过进攻时间，以后的每次承诺都必须带上它。',
      ),
    },
    {
      cites: 'O3',
      text: text(
        'If promises from a majority all report the same time, the officer proposes that time instead of their own.',
        '多数将军的承诺都带回同一个进攻时间时，参谋必须 commit 它，而不是自己想要的。',
      ),
    },
    {
      cites: 'knows',
      text: text(
        'When a majority of the generals report the same time under the same number, that proves it was chosen. Reports in promises count too.',
        '多数将军报出同样的编号和进攻时间，就是证明。写在承诺里的也算。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['06:00'] },
};
