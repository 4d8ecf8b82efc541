/** The story's first conclusion: its second scene, in which officer 1 plays the hero. */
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
import { LESSON_DEFAULTS, delivered, order, text, shortWalk } from './notation.ts';

export const stubbornOfficer: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'stubborn-officer',
  title: text('The stubborn officer', '逞英雄的参谋'),
  idea: text('Paxos can’t tolerate players who break its rules.', 'Paxos 不能容忍违反规则的参与者（拜占庭错误）。'),
  minutes: 6,
  before: [
    text('The two officers are proposing at once again.', '两个参谋又同时提议。'),
    text(
      'One player is a saboteur, with secret orders to break one rule.',
      '参与者里有一个破坏者。他接到秘密任务：违反一条规则。',
    ),
    text('Everyone else follows the rules. Is that enough?', '其他人都守规则。这样就够了吗？'),
  ],
  after: [
    text(
      'Every general did their duty, yet two times were chosen. To generals 1 and 2, the accept letter for number 3 looked like any other: they couldn’t see what had been reported to officer 1.',
      '每个将军都尽了义务，还是选定了两个不同的进攻时间。在将军1和将军2看来，（编号 3）的 commit 和别的没有两样。参谋1收到过什么回信，他们看不见。',
    ),
    text(
      'Officers 1 and 2 can each prove that their time was chosen, and both proofs are genuine. Agreement depends on everyone following the rules, so a single player can break it.',
      '参谋1和参谋2各有一份证明，两份都是真的。一致性靠的是人人守规则；只要有一个人不守，就能破坏它。',
    ),
    text(
      'Some protocols do tolerate players like this, but they need more generals and more letters.',
      '能容忍这种参与者的协议是有的，它们需要更多的将军、更多的信。',
    ),
  ],
  seats: ['P1'],
  level: 'exam',
  valley: shortWalk(...FIRST_ROUNDS, ...SECOND_TRY),
  stage: {
    P1: { cues: [...OFFICER_1, TRIES_AGAIN], then: 'play', temper: 'stubborn', breaks: 'O4', patience: 15_000 },
    P2: { cues: [...OFFICER_2, order(null, '07:00')], then: 'rest' },
    P3: { cues: [order(delivered('accepted', 2, 'P2', 2), null)], then: 'rest' },
    A1: { cues: [...GENERAL_1, GENERAL_1_AGAIN] },
    A2: { cues: [...GENERAL_2, GENERAL_2_AGAIN] },
    A3: { cues: GENERAL_3 },
  },
  questions: [{ at: { type: 'delivered', kind: 'promise', to: 'P1', n: 3, times: 2 }, ask: 'chosen' }],
  goals: [{ kind: 'break', rule: 'O4' }, { kind: 'broken' }],
  cards: [
    {
      cites: 'O4',
      text: text(
        'Of the reported times, only the one with the highest number is guaranteed to be safe.',
        '带回的进攻时间里，只有编号最大的那个肯定是安全的。',
      ),
    },
    {
      cites: 'blame',
      text: text(
        'A single unsafe move can lead to two times being chosen. Correct that move, and agreement holds.',
        '只要一个不安全的操作，就可能选定两个进攻时间。改正它，就只会选定一个。',
      ),
    },
    {
      cites: 'agreement',
      text: text(
        'Agreement can only be broken if someone makes an unsafe move, and one can be enough.',
        '没有不安全的操作，一致性绝不会被破坏；有了，就可能被破坏。',
      ),
    },
  ],
  expect: { outcome: ['broken'], chosen: ['06:00', '07:00'], breaks: ['O4'] },
};
