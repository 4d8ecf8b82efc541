/** A lesson for a full room: all three officers write at the start, and every general has letters to answer. */
import type { SceneStep } from '../../play/scene/scene.ts';
import type { SceneLesson } from '../lesson.ts';
import { accept, announce, ask, card, LESSON_DEFAULTS, prepare, text } from '../ladder/notation.ts';

/** Officer 1's time reaches one general. Officer 2 hears of it and gets it chosen, and officer 3 comes last. */
export const COLLISION: readonly SceneStep[] = [
  prepare('P1'),
  { ...accept('P1', 'A1'), letters: [{ match: { kind: 'accept', to: 'A3' }, do: 'hold' }] },
  prepare('P2', 'A1', 'A2'),
  accept('P2', 'A1', 'A2'),
  prepare('P3', 'A2', 'A3'),
  // The proposal that was held back arrives too late.
  accept('P1', 'A3'),
  accept('P3', 'A2', 'A3'),
];

export const allAtOnce: SceneLesson = {
  ...LESSON_DEFAULTS,
  id: 'all-at-once',
  title: text('All officers write at once', '三个参谋同时提议'),
  idea: text(
    'If a promise reports a time, the officer proposes that time instead of their own.',
    '承诺报告了进攻时间，参谋就采用它，而不是自己想要的。',
  ),
  minutes: 5,
  before: [
    text(
      'All three officers are proposing, and each wants a different time.',
      '三个参谋现在就写信，各有各想要的时间。',
    ),
    text('Officer 1 is a little faster than the others.', '参谋1比别人快一点。'),
    text('Can they still agree on one attack time?', '他们还能约定同一个时间吗？'),
  ],
  after: [
    text(
      'General 1 accepted officer 1’s time first. When officer 2 asked for a promise, general 1 gave it and reported that time.',
      '将军1先接受了参谋1的时间。参谋2来请他承诺时，他承诺了，并报告这个时间。',
    ),
    text(
      'So officer 2 proposed officer 1’s time, and officer 3 had to do the same. That’s why only one attack time was chosen.',
      '于是参谋2提议的是参谋1的时间，参谋3也只能这样做。所以只选定了一个时间。',
    ),
  ],
  wishes: ['07:00', '06:00', '08:00'],
  seats: ['P2'],
  level: 'guided',
  scene: { officers: ['P1', 'P2', 'P3'], together: true, steps: [...COLLISION, announce('P3'), ask('choosing')] },
  decisions: [
    { by: 'P2', act: 'accept' },
    { by: 'P3', act: 'accept' },
    { by: 'A2', act: 'answer-prepare', n: 3 },
    { by: 'A1', act: 'answer-prepare', n: 2 },
    { by: 'A3', act: 'answer-accept' },
  ],
  goals: [{ kind: 'consensus' }, { kind: 'clean' }, { kind: 'decide' }, { kind: 'answer' }],
  cards: [
    card(
      'O3',
      'A reported time may already have been chosen, so the officer proposes it again.',
      '承诺报告的进攻时间，可能已经选定了。所以参谋采用它。',
    ),
    card(
      'quorum',
      'Any two majorities have a general in common, and that general reports what they accepted.',
      '任意两个多数派必有一个共同的将军。他会报告自己接受过的时间。',
    ),
  ],
  expect: { outcome: ['consensus'] },
};
