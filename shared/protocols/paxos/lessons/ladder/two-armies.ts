import { ask, card, confirm, courseLesson, order, text } from './notation.ts';

const NO_REPLY = text('No reply came to your last letter, and dawn is near.', '你的最后一封信没有回音，天快亮了。');

export const twoArmies = courseLesson('two-armies', {
  idea: text(
    'No matter how many messengers you send, the two armies can never both be sure.',
    '不管派多少通信兵，两军都无法同时确信对方会进攻。',
  ),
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
      'Paxos doesn’t solve this problem. It guarantees something else: no matter which letters are lost, the armies never choose two different attack times. The rest of the course shows how.',
      'Paxos 并没有解决这个问题，它保证的是另一件事。不管丢了什么信，各军都不会定下两个不同的进攻时间。接下来就讲它是怎么做到的。',
    ),
  ],
  headline: text('Neither army can be sure', '两军都无法确信'),
  armies: 2,
  wishes: ['06:00', '07:00'],
  seats: ['P1', 'P2'],
  letters: 'announcements',
  scene: {
    officers: ['P1', 'P2'],
    steps: [
      confirm('P1'),
      {
        ...confirm('P2'),
        say: {
          P2: text('Army 1 won’t attack until it knows that you have its letter.', '蓝军1要确知你收到了信，才敢进攻。'),
        },
      },
      {
        ...confirm('P1'),
        say: {
          P1: text(
            'Army 2 won’t attack until it knows that you have its reply.',
            '蓝军2要确知你收到了回信，才敢进攻。',
          ),
        },
      },
      {
        ...confirm('P2'),
        say: {
          P2: text(
            'Now army 1 needs to know that its confirmation reached you.',
            '现在，蓝军1又想知道它的确认送到了没有。',
          ),
        },
      },
      {
        ...confirm('P1'),
        letters: [{ match: { kind: 'announce' }, do: 'capture' }],
        say: {
          P1: text(
            'Now army 2 needs to know that this confirmation reached you.',
            '现在，蓝军2又想知道这次的确认送到了没有。',
          ),
        },
      },
      ask('two-generals'),
      { ...order('P1'), say: { P1: NO_REPLY, P2: NO_REPLY } },
      order('P2'),
    ],
  },
  goals: [{ kind: 'answer' }],
  cards: [
    card(
      'told',
      'An announcement tells you a time, but its sender can’t tell whether you received it.',
      '通告告诉你一个进攻时间，却不能告诉写信人你已经收到。',
    ),
    card(
      'battle',
      'If the armies attack without being sure of each other, any victory is just luck.',
      '彼此没有把握就进攻，即使取胜也只是运气。',
    ),
  ],
  expect: { outcome: ['undecided'] },
});
