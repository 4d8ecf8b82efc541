import type { Acceptor } from '../../paxos/seats.ts';
import type { Lesson } from '../lesson.ts';
import {
  ASIDE,
  LESSON_DEFAULTS,
  answered,
  capture,
  commit,
  delivered,
  hold,
  prepare,
  text,
  shortWalk,
} from './notation.ts';

const FIVE: readonly Acceptor[] = ['A1', 'A2', 'A3', 'A4', 'A5'];

export const fiveArmies: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'five-armies',
  title: text('Five armies', '五支蓝军'),
  idea: text(
    'The officer uses the reported time with the highest number, not the time that is reported most often.',
    '沿用哪个进攻时间，看谁的编号最大，不看人数。',
  ),
  minutes: 6,
  before: [
    text('With five armies, a majority is three generals.', '现在有五支蓝军，三个将军才是多数派。'),
    text(
      'Officer 1 proposed 06:00, then officer 5 proposed 10:00. Both have gone silent.',
      '参谋1提议过 06:00，接着参谋5提议过 10:00。现在两人都没了音讯。',
    ),
    text('Officer 2 takes over. Which time is right?', '参谋2接着提议。哪个时间才对？'),
  ],
  after: [
    text(
      'Two generals reported 06:00 under number 1, and only one reported 10:00 under number 2. Even so, 10:00 was right, because its number is higher.',
      '两个将军带回编号 1 的 06:00，一个将军带回编号 2 的 10:00。二比一，但对的还是 10:00，因为编号更大。',
    ),
    text(
      'A majority had promised number 2 without having accepted anything, so 06:00 could no longer be chosen under number 1. But 10:00 might already have been chosen.',
      '编号 2 commit 之前，已有多数将军承诺了它，而且什么也没接受过。所以 06:00 不可能再在编号 1 下选定。10:00 却可能已经选定了。',
    ),
  ],
  armies: 5,
  wishes: ['06:00', '07:00', '08:00', '09:00', '10:00'],
  seats: ['P2', 'A4', 'A2'],
  valley: shortWalk(
    capture('prepare', 1, ['P1', 'A4']),
    capture('prepare', 1, ['P1', 'A5']),
    hold('accept', 1, ['P1', 'A3'], answered('prepare', 2, ['P5', 'A3'])),
    capture('accept', 2, ['P5', 'A3']),
  ),
  stage: {
    P1: {
      cues: [prepare(null, 1, FIVE), commit(delivered('promise', 1, 'P1', 3), 1, '06:00', ['A1', 'A2', 'A3'])],
      then: 'rest',
    },
    P2: { cues: [prepare(answered('accept', 2, ['P5', 'A4']), 3, ['A1', 'A2', 'A4'])], then: 'play' },
    P3: ASIDE,
    P4: ASIDE,
    P5: {
      cues: [
        prepare(answered('accept', 1, ['P1', 'A2']), 2, ['A3', 'A4', 'A5']),
        commit(delivered('promise', 2, 'P5', 3), 2, '10:00', ['A3', 'A4', 'A5']),
      ],
      then: 'rest',
    },
  },
  questions: [
    { at: { type: 'delivered', kind: 'promise', to: 'P2', n: 3, times: 3 }, ask: 'chosen' },
    { at: { type: 'answered', kind: 'accept', to: 'A4', n: 2 }, ask: 'open' },
    { at: { type: 'answered', kind: 'accept', to: 'A2', n: 1 }, ask: 'chosen' },
    { at: { type: 'delivered', kind: 'accepted', to: 'P2', n: 3, times: 3 }, ask: 'you-know' },
  ],
  decisions: [
    { by: 'P2', act: 'accept', n: 3 },
    { by: 'A4', act: 'answer-prepare', n: 3 },
    { by: 'A2', act: 'answer-prepare', n: 3 },
  ],
  goals: [{ kind: 'chosen', value: '10:00' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'O4',
      text: text(
        'Compare the numbers in the reports. It doesn’t matter how many generals report each time.',
        '沿用哪个进攻时间，看编号大小，从来不数人头。',
      ),
    },
    {
      cites: 'quorum',
      text: text(
        'With five generals, three make a majority, so the rest can carry on if two go silent.',
        '五个将军，三个就是多数派；少两个也不影响。',
      ),
    },
    {
      cites: 'chosen',
      text: text(
        'Two acceptances out of five aren’t consensus yet, but they could still lead to it.',
        '五个里有两个接受，还不是共识，但可能成为共识。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['10:00'] },
};
