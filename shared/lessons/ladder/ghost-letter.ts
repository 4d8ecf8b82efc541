import type { Lesson } from '../lesson.ts';
import {
  ASIDE,
  LESSON_DEFAULTS,
  answered,
  capture,
  claim,
  commit,
  delivered,
  hold,
  order,
  prepare,
  text,
  shortWalk,
} from './notation.ts';

export const ghostLetter: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'ghost-letter',
  title: text('The ghost letter', '迟到的旧信'),
  idea: text(
    'However late a letter arrives, it counts only towards the number it carries.',
    '一封信只能算在它所带的编号上，不管它多晚才到。',
  ),
  minutes: 5,
  before: [
    text(
      'Officer 1 sends number 1. General 2 says “ok”, but the messenger is delayed.',
      '参谋1送出编号 1。将军2回了 ok，通信兵却迟迟不到。',
    ),
    text(
      'Officer 1 tries again with number 3. Then the old “ok” arrives.',
      '参谋1改用编号 3 重试。这时，旧的 ok 到了。',
    ),
    text('Does it count?', '它算数吗？'),
  ],
  after: [
    text(
      'General 2’s “ok” was for number 1. Only general 1 had promised number 3, and one general isn’t a majority. Meanwhile, 07:00 had been chosen under number 2, so sending accept letters for 06:00 under number 3 could have broken agreement.',
      '将军2的 ok 是给编号 1 的。给编号 3 的只有将军1一个，不是多数派。而这期间，07:00 已经在编号 2 下选定。这时用编号 3 commit 06:00，就可能破坏一致性。',
    ),
    text(
      'In the story, “ok” is short for “ok to number 1”. A bare “ok” would be dangerous, which is why every letter here carries its number.',
      '故事里的“ok”，意思是“对编号 1 ok”。如果真的只写 ok，就很危险。所以这里的每封信都带着编号。',
    ),
    text(
      'If officer 1 tries again with a higher number, the generals will report 07:00.',
      '用更大的编号再试一次，将军们就会把 07:00 带回来。',
    ),
  ],
  seats: ['P1'],
  valley: shortWalk(
    capture('prepare', 1, ['P1', 'A3']),
    hold('promise', 1, ['A2', 'P1'], answered('prepare', 3, ['P1', 'A1'])),
    capture('prepare', 3, ['P1', 'A2']),
    capture('prepare', 3, ['P1', 'A3']),
  ),
  stage: {
    P1: { cues: [prepare(null, 1), prepare(delivered('accepted', 2, 'P2', 2), 3)], then: 'play', patience: 9000 },
    P2: {
      cues: [
        prepare(answered('prepare', 1, ['P1', 'A2']), 2, ['A2', 'A3']),
        commit(delivered('promise', 2, 'P2', 2), 2, '07:00', ['A2', 'A3']),
        claim(delivered('accepted', 2, 'P2', 2), 2, '07:00'),
        order(null, '07:00'),
      ],
      then: 'rest',
    },
    P3: ASIDE,
  },
  questions: [
    { at: { type: 'delivered', kind: 'promise', from: 'A2', to: 'P1', n: 1 }, ask: 'open' },
    // The first report of the next try.
    { at: { type: 'delivered', kind: 'promise', to: 'P1', times: 5 }, ask: 'chosen' },
  ],
  decisions: [
    { by: 'P1', act: 'accept', n: 3 },
    { by: 'P1', act: 'claim' },
    { by: 'P1', act: 'prepare', n: 4 },
  ],
  goals: [{ kind: 'chosen', value: '07:00' }, { kind: 'clean' }, { kind: 'know' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'O2',
      text: text(
        'Promises from two different rounds don’t add up to a majority.',
        '两轮的承诺不能加在一起凑成多数派。',
      ),
    },
    {
      cites: 'duty',
      text: text(
        'A promise binds the general from the moment it’s sealed, however late it arrives. By then, they may have promised a higher number.',
        '承诺从盖印的那一刻起就有约束力，不管多晚送到。等它送到，将军可能早已承诺了更大的编号。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['07:00'] },
};
