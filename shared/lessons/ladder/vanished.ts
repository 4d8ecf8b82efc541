import type { Lesson } from '../lesson.ts';
import { ASIDE, LESSON_DEFAULTS, answered, capture, commit, delivered, prepare, text, shortWalk } from './notation.ts';

export const vanished: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'vanished',
  title: text('An officer vanishes', '参谋消失了，另一个接着来'),
  idea: text(
    'There’s no need to wait for an officer to come back. If a time may already have been chosen, the next officer always hears about it.',
    '不必等谁回来：接着提议的参谋，一定会听到可能已经选定的进攻时间。',
  ),
  minutes: 5,
  before: [
    text('Officer 1 starts proposing a time, then vanishes.', '参谋1开始提议，然后消失了。'),
    text('Officer 2, who wants 07:00, takes over with number 2.', '参谋2用（编号 2）接着提议，他想要 07:00。'),
    text('Can officer 2 propose 07:00?', '他可以提出自己的时间吗？'),
  ],
  after: [
    text(
      'One acceptance isn’t consensus. But general 3 never answered, so officer 2 couldn’t rule out a second acceptance and had to propose 06:00.',
      '一个将军接受，还不是共识。但将军3没有回音，参谋2无法断定是不是只有这一个。所以他只能沿用 06:00。',
    ),
    text(
      'Officer 1 was gone, but their time survived in the notebooks and was chosen without them.',
      '参谋1不在，他的进攻时间却选定了：是记录本把它留了下来。',
    ),
    text(
      'In a real system, these are two clients, one after the other. The first stops partway through, and the second later works on the same data.',
      '这就是两个 client 一先一后。第一个执行到某个步骤停止了；过了一段时间，另外一个接着操作同一个数据。',
    ),
  ],
  seats: ['P2', 'A1', 'A2'],
  valley: shortWalk(
    capture('accept', 1, ['P1', 'A2']),
    capture('accept', 1, ['P1', 'A3']),
    capture('prepare', 2, ['P2', 'A3']),
    // Two letters of one general, before a second general has answered.
    { match: { kind: 'promise', n: 2, from: 'A1', to: 'P2' }, do: 'copy', after: 800 },
    { match: { kind: 'promise', n: 2, from: 'A2', to: 'P2' }, do: 'delay', by: 4000 },
  ),
  stage: {
    P1: { cues: [prepare(null, 1), commit(delivered('promise', 1, 'P1', 2), 1, '06:00')], then: 'rest' },
    P2: { cues: [prepare(answered('accept', 1, ['P1', 'A1']), 2)], then: 'play' },
    P3: ASIDE,
  },
  questions: [
    { at: { type: 'delivered', kind: 'promise', to: 'P2', n: 2, times: 2 }, ask: 'chosen' },
    { at: { type: 'answered', kind: 'accept', to: 'A1', n: 1 }, ask: 'chosen' },
    { at: { type: 'delivered', kind: 'accepted', to: 'P2', n: 2, times: 2 }, ask: 'you-know' },
  ],
  decisions: [
    { by: 'P2', act: 'accept', n: 2 },
    { by: 'A1', act: 'answer-prepare', n: 2 },
    { by: 'A2', act: 'answer-prepare', n: 2 },
  ],
  goals: [{ kind: 'chosen', value: '06:00' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'O3',
      text: text(
        'If only two of the three generals have promised and one of them reports a time, the officer must use that time.',
        '三个将军里只有两个承诺时，只要有一个带回进攻时间，参谋就必须用它。',
      ),
    },
    {
      cites: 'choosable',
      text: text(
        'A time that one general has accepted may still be chosen. Silence from the others proves nothing.',
        '一个将军接受过的时间，仍有可能选定。其他人没有回音，什么也说明不了。',
      ),
    },
    {
      cites: 'quorum',
      text: text(
        'Count generals, not letters. A letter that arrives twice counts only once.',
        '数将军，不数信。送来两次的信只算一次。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['06:00'] },
};
