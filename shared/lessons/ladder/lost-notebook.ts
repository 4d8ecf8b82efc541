import type { Lesson } from '../lesson.ts';
import {
  LESSON_DEFAULTS,
  capture,
  claim,
  commit,
  delivered,
  order,
  prepare,
  promises,
  text,
  shortWalk,
} from './notation.ts';

/** 06:00 is chosen, and officer 1 knows. */
const CHOSEN = delivered('accepted', 1, 'P1', 2);

export const lostNotebook: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'lost-notebook',
  title: text('The lost notebook', '丢失的记录本'),
  idea: text(
    'A general who forgets an acceptance will honestly answer “nothing accepted”, and then two times can be chosen.',
    '将军忘了自己接受过，就会老实地回答“没有”，一致性可能因此被破坏。',
  ),
  minutes: 5,
  before: [
    text('General 2 accepts 06:00 and writes it down.', '将军2接受了 06:00，记在记录本上。'),
    text(
      'Then rain ruins the notebook. General 2 remembers only what’s in the new one: nothing.',
      '一场大雨毁了记录本。将军2只知道新记录本上写的：什么也没有。',
    ),
    text('Officer 3 writes. What will the reply lead to?', '参谋3来信了。将军2的答复会有什么后果？'),
  ],
  after: [
    text(
      'General 2’s answer, “nothing accepted”, was honest but false. It left officer 3 free to propose their own time, so a second time was chosen.',
      '将军2回答“什么也没接受过”，他真心这样以为，但这不是事实。参谋3因此可以 commit 自己的时间，于是选定了第二个进攻时间。',
    ),
    text(
      'The referee looks for the root cause. The false answer was only a consequence; the real mistake was losing the notebook.',
      '裁判找的是根源：错误的答复只是结果，根源是丢失了记录本。',
    ),
    text(
      'A general who has lost their notebook must stop answering. Better still, they should never lose it, which is why real systems write to stable storage before they reply.',
      '丢了记录本的将军不能再答复；更好的办法是根本不让它丢。所以真实的系统先写入持久存储，再送出回信。',
    ),
  ],
  seats: ['A2'],
  level: 'exam',
  valley: shortWalk(capture('prepare', 1, ['P1', 'A3'])),
  stage: {
    P1: {
      cues: [
        prepare(null, 1),
        commit(delivered('promise', 1, 'P1', 2), 1, '06:00', ['A1', 'A2']),
        claim(CHOSEN, 1, '06:00'),
        order(null, '06:00'),
      ],
      then: 'rest',
    },
    P2: { cues: [order(delivered('accepted', 2, 'P3', 2), null)], then: 'rest' },
    P3: {
      cues: [
        prepare(CHOSEN, 2, ['A2', 'A3']),
        commit(delivered('promise', 2, 'P3', 2), 2, '08:00', ['A2', 'A3']),
        claim(delivered('accepted', 2, 'P3', 2), 2, '08:00'),
        order(null, '08:00'),
      ],
      then: 'rest',
    },
    A2: {
      cues: [
        { when: CHOSEN, do: { type: 'write', entry: { promised: 0, accepted: null } } },
        promises(2, ['P3', 'A2']),
      ],
      temper: 'notebook',
    },
  },
  questions: [
    { at: { type: 'answered', kind: 'prepare', to: 'A2', n: 2 }, ask: 'chosen' },
    { at: { type: 'answered', kind: 'prepare', to: 'A2', n: 2 }, ask: 'open' },
  ],
  goals: [{ kind: 'break', rule: 'G10' }, { kind: 'broken' }],
  cards: [
    {
      cites: 'G10',
      text: text(
        'Never cross out a promise or an acceptance. Only a promise or an acceptance with a higher number can replace it.',
        '承诺过、接受过的内容，绝不能从记录本上划掉；只有更大编号的承诺或接受，才能取代它。',
      ),
    },
    {
      cites: 'G4',
      text: text(
        '“Nothing accepted” leaves the officer free to propose any time, so it has to be true.',
        '“什么也没接受过”，会让参谋可以自由选择进攻时间。这句话必须是真的。',
      ),
    },
    {
      cites: 'blame',
      text: text(
        'Blame falls on the smallest set of mistakes that broke agreement: correct those, and agreement holds.',
        '追责时，找的是最小的一组违规操作：改正它们，一致性就不会被破坏。',
      ),
    },
  ],
  expect: { outcome: ['broken'], chosen: ['06:00', '08:00'], breaks: ['G4', 'G10'] },
};
