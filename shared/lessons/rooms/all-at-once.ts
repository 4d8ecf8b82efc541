/**
 * All six have something to do from the first minute. After that nothing is scripted but the valley. It speaks of first
 * letters, whatever their numbers, so that a second try is free.
 */
import type { ScriptLine, Until } from '../../game/network.ts';
import type { SeatScript } from '../../game/script.ts';
import type { Acceptor, Proposer } from '../../paxos/seats.ts';
import type { Lesson } from '../lesson.ts';
import { LESSON_DEFAULTS, prepare, shortWalk, text } from '../ladder/notation.ts';

type Request = readonly [kind: 'prepare' | 'accept', from: Proposer, to: Acceptor];

const after = ([kind, from, to]: Request): Until => ({ type: 'answered', kind, from, to });
const first = ([kind, from, to]: Request, until: Until): ScriptLine => ({
  match: { kind, from, to, nth: 1 },
  do: 'hold',
  until,
});
const captured = ([kind, from, to]: Request): ScriptLine => ({ match: { kind, from, to, nth: 1 }, do: 'capture' });

const COLLISION: readonly ScriptLine[] = [
  // General 1 accepts the time of officer 1. The others have promised a higher number by then.
  first(['prepare', 'P2', 'A2'], after(['prepare', 'P1', 'A2'])),
  first(['prepare', 'P3', 'A3'], after(['prepare', 'P1', 'A3'])),
  first(['accept', 'P1', 'A2'], after(['prepare', 'P2', 'A2'])),
  first(['accept', 'P1', 'A3'], after(['prepare', 'P3', 'A3'])),
  // So officer 2 has no majority without general 1, who reports that time.
  first(['prepare', 'P2', 'A1'], after(['accept', 'P1', 'A1'])),
  captured(['prepare', 'P2', 'A3']),
  // Nor has officer 3, who hears of it when both have accepted, and so chosen it.
  first(['prepare', 'P3', 'A1'], after(['accept', 'P2', 'A1'])),
  { match: { kind: 'promise', from: 'A1', to: 'P3', nth: 1 }, do: 'hold', until: after(['accept', 'P2', 'A2']) },
  captured(['prepare', 'P3', 'A2']),
];

/** Whoever waits for people waits for long. */
const begins = (n: number): SeatScript => ({ cues: [prepare(null, n)], then: 'play', patience: 240_000 });

export const allAtOnce: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'all-at-once',
  title: text('All officers write at once', '三个参谋同时提议'),
  idea: text(
    'If a promise reports a time, the officer proposes that time instead of their own.',
    '承诺带回了进攻时间，参谋就沿用它，而不是自己想要的。',
  ),
  minutes: 5,
  before: [
    text(
      'All three officers are proposing, and each wants a different time.',
      '三个参谋现在就写信，各有各想要的时间。',
    ),
    text('Officer 1 is a little faster than the others.', '参谋1比别人快一点。'),
    text('Can they still agree on one time?', '他们还能约定同一个时间吗？'),
  ],
  after: [
    text(
      'General 1 accepted 07:00 under number 1. When number 2 arrived, general 1 promised it and reported 07:00.',
      '将军1在编号 1 下接受了 07:00，然后才收到编号 2。他承诺了编号 2，并带回 07:00。',
    ),
    text(
      'Officer 2 wanted 06:00 but proposed 07:00, and officer 3 has to do the same. That’s why only one time is chosen.',
      '参谋2想要 06:00，还是提议了 07:00。参谋3也必须这样做。所以只会选定一个时间。',
    ),
  ],
  wishes: ['07:00', '06:00', '08:00'],
  seats: ['P2'],
  level: 'guided',
  valley: { ...shortWalk(...COLLISION), ownCampAtOnce: false },
  stage: { P1: begins(1), P2: begins(2), P3: begins(3) },
  questions: [{ at: { type: 'delivered', kind: 'promise', to: 'P2', n: 2, times: 2 }, ask: 'chosen' }],
  decisions: [
    { by: 'P2', act: 'accept', n: 2 },
    { by: 'P3', act: 'accept', n: 3 },
  ],
  goals: [{ kind: 'consensus' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'O3',
      text: text(
        'A reported time may already have been chosen, so the officer proposes it again.',
        '承诺带回的进攻时间，可能已经选定了。所以参谋沿用它。',
      ),
    },
    {
      cites: 'quorum',
      text: text(
        'Any two majorities have a general in common, and that general reports what they accepted.',
        '任意两个多数派必有一个共同的将军。他会带回自己接受过的时间。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['07:00'] },
};
