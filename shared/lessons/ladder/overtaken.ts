import type { Lesson } from '../lesson.ts';
import { ASIDE, LESSON_DEFAULTS, answered, capture, commit, delivered, prepare, text, shortWalk } from './notation.ts';

export const overtaken: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'overtaken',
  title: text('A minority is overtaken', '少数派接受的时间被取代'),
  idea: text(
    'A time that only one general has accepted may never be chosen, even when everyone follows the rules.',
    '只有一个将军接受的时间，可能最后没有选定，而且谁也没有违规。',
  ),
  minutes: 5,
  before: [
    text('Once again, officer 1 starts and vanishes.', '参谋1又开始提议，又消失了。'),
    text(
      'Officer 2 takes over with number 2. This time, different generals answer.',
      '参谋2用（编号 2）接着提议。这次答复他的将军换了人。',
    ),
    text('Can officer 2 pick the time now?', '这次他可以自己选时间吗？'),
  ],
  after: [
    text(
      'Officer 2 was free to pick any time, so proposing 07:00 broke no rule. A majority had promised number 2 without having accepted anything, which meant that 06:00 could never win a majority under number 1.',
      '参谋2可以自由选择，于是 commit 了 07:00，没有违反任何规则。多数将军承诺了（编号 2），之前什么也没接受过。所以（编号 1，06:00）再也凑不齐多数派。',
    ),
    text(
      'General 1’s notebook still says 06:00. The notebook isn’t wrong; it’s just that no other general accepted 06:00. One notebook on its own proves nothing.',
      '将军1的记录本上仍写着 06:00。记录本没有错，只是再没有第二个将军接受 06:00。单独一个记录本说明不了什么。',
    ),
  ],
  seats: ['P2', 'A1', 'A2'],
  valley: shortWalk(
    capture('accept', 1, ['P1', 'A2']),
    capture('accept', 1, ['P1', 'A3']),
    capture('prepare', 2, ['P2', 'A1']),
    capture('accept', 2, ['P2', 'A1']),
  ),
  stage: {
    P1: { cues: [prepare(null, 1), commit(delivered('promise', 1, 'P1', 2), 1, '06:00')], then: 'rest' },
    P2: { cues: [prepare(answered('accept', 1, ['P1', 'A1']), 2)], then: 'play' },
    P3: ASIDE,
  },
  questions: [
    { at: { type: 'answered', kind: 'accept', to: 'A1', n: 1 }, ask: 'chosen' },
    { at: { type: 'delivered', kind: 'promise', to: 'P2', n: 2, times: 2 }, ask: 'open' },
    { at: { type: 'delivered', kind: 'accepted', to: 'P2', n: 2, times: 2 }, ask: 'you-know' },
  ],
  goals: [{ kind: 'chosen', value: '07:00' }, { kind: 'clean' }],
  cards: [
    {
      cites: 'chosen',
      text: text(
        'One general’s acceptance doesn’t make a time chosen. That takes a majority under the same number.',
        '一个将军接受，不等于达成共识。共识要有同一个编号下的多数派。',
      ),
    },
    {
      cites: 'duty',
      text: text(
        'A general who has promised number 2 accepts nothing new under number 1.',
        '承诺了编号 2，就不会再在编号 1 下新接受任何时间。',
      ),
    },
    {
      cites: 'O3',
      text: text(
        'If a majority of the generals promise without reporting a time, the officer is free to propose any time.',
        '多数将军的承诺都没有带回进攻时间，参谋就可以自由提出。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['07:00'] },
};
