import { CALM_VALLEY } from '../../game/network.ts';
import type { Lesson } from '../lesson.ts';
import { ASIDE, LESSON_DEFAULTS, text } from './notation.ts';

export const twoArmies: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'two-armies',
  title: text('Two armies', '两军问题'),
  idea: text(
    'No matter how many messengers you send, the two armies can never both be sure.',
    '不管派多少通信兵，两军都无法同时确信对方会进攻。',
  ),
  minutes: 4,
  before: [
    text(
      'Two armies face the red army. They win only if they attack together.',
      '两支蓝军要进攻红军。一支单独进攻会输，两支同时进攻才赢。',
    ),
    text(
      'Messengers cross the enemy’s valley. Some are captured, and nobody tells you.',
      '通信兵要穿过红军的山谷。有的会被俘，没有人告诉你。',
    ),
    text('Agree on a time, and attack only if you’re sure.', '约定一个时间。确信对方也会进攻，才进攻。'),
  ],
  after: [
    text(
      'However many messengers got through, one letter had to be the last, and the army that sent it can’t know whether it arrived.',
      '不管有多少通信兵走通了，总有一封信是最后一封。发信的一方无法知道它到了没有：到了也好，没到也好，看到的情况完全一样。',
    ),
    text(
      'If the plan depends on that last letter, its sender can never be sure. If it doesn’t, drop the letter and apply the same argument to the one before, until no letters are left. There is always one more confirmation to wait for, so no plan can make both armies sure.',
      '如果约定离不开最后这封信，发信的一方就不能确信。如果用不着它，就把它去掉。这样一封一封去掉，最后一封信也不剩。所以永远有一个在途的确认（ACK），没有哪种约定能让双方都确信。',
    ),
    text(
      'Paxos doesn’t solve this problem. It guarantees something else: no matter which letters are lost, two different times are never chosen. And with three armies, any two are enough.',
      'Paxos 并没有解决这个问题，它保证的是另一件事。不管丢了什么信，绝不会选定两个不同的进攻时间。而且三支军队里，有两支就够了。',
    ),
  ],
  armies: 2,
  wishes: ['06:00', '07:00'],
  seats: ['P1', 'P2'],
  letters: 'announcements',
  level: 'coached',
  // Confirmations come, until one does not.
  valley: {
    ...CALM_VALLEY,
    walk: [1000, 2500],
    script: [
      { match: { kind: 'announce', to: 'P1', nth: 3 }, do: 'capture' },
      { match: { kind: 'announce', to: 'P2', nth: 4 }, do: 'capture' },
    ],
  },
  night: 120_000,
  stage: { P1: { temper: 'echo' }, P2: { temper: 'echo' }, A1: ASIDE, A2: ASIDE },
  questions: [
    { at: { type: 'delivered', kind: 'announce', to: 'P1' }, ask: 'sure' },
    { at: { type: 'delivered', kind: 'announce', to: 'P1', times: 2 }, ask: 'sure' },
    { at: { type: 'delivered', kind: 'announce', to: 'P2', times: 2 }, ask: 'sure' },
    { at: { type: 'delivered', kind: 'announce', to: 'P2', times: 3 }, ask: 'sure' },
  ],
  goals: [{ kind: 'answer' }],
  cards: [
    {
      cites: 'told',
      text: text(
        'An announcement tells you a time, but its sender can’t tell whether you received it.',
        '通告告诉你一个进攻时间，却不能告诉写信人你已经收到。',
      ),
    },
    {
      cites: 'battle',
      text: text('If no time was chosen, any victory is just luck.', '没有约定好就取胜，只是运气。'),
    },
  ],
  expect: { outcome: ['undecided'] },
};
