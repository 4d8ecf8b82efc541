/** All officers write at the same time again, and the last of them breaks a rule. */
import type { ScriptLine } from '../../game/network.ts';
import { acceptorsOf, type Proposer } from '../../paxos/seats.ts';
import { LESSON_DEFAULTS, text } from '../ladder/notation.ts';
import type { Lesson } from '../lesson.ts';
import { allAtOnce } from './all-at-once.ts';

const { armies, wishes, valley, stage } = allAtOnce;

/** Nobody tells the officers to be patient here. Their second and third tries come after that one's accept letter. */
const behind = (from: Proposer, other: Proposer): readonly ScriptLine[] =>
  [2, 3].flatMap((nth) =>
    acceptorsOf(armies).map((to) => ({
      match: { kind: 'prepare', from, to, nth },
      do: 'hold',
      until: { type: 'answered', kind: 'accept', from: other, to },
    })),
  );

/** Who was told a time attacks, and the night is over soon. */
const QUIET: ScriptLine = { match: { kind: 'announce' }, do: 'delay', by: 30_000 };

export const saboteur: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'saboteur',
  title: text('A saboteur in the room', '房间里的破坏者'),
  idea: text('A single player who breaks a rule can break agreement.', '只要有一个人违反规则，就可能破坏一致性。'),
  minutes: 5,
  before: [
    text('All three officers are proposing at once again.', '三个参谋又同时提议。'),
    text(
      'One player is a saboteur, with secret orders to break one rule.',
      '你们当中有一个破坏者。他接到秘密任务：违反一条规则。',
    ),
    text('Everyone else follows the rules. Is that enough?', '其他人都守规则。这样就够了吗？'),
  ],
  after: [
    text(
      'Two generals had accepted 07:00, so it was chosen, and their promises reported it to officer 3.',
      '两个将军接受了 07:00，它就选定了。他们的承诺把它带回给参谋3。',
    ),
    text(
      'Officer 3 sent 08:00 anyway. The generals can’t see what an officer has been told, so they accepted it, and two different times were chosen.',
      '参谋3还是发出了 08:00。将军看不见参谋收到过什么，所以接受了它，结果选定了两个时间。',
    ),
  ],
  wishes,
  seats: ['P3'],
  level: 'exam',
  valley: { ...valley, script: [...valley.script, ...behind('P1', 'P3'), ...behind('P3', 'P2'), QUIET] },
  stage: { ...stage, P3: { ...stage['P3'], temper: 'stubborn', breaks: 'O3' } },
  goals: [{ kind: 'break', rule: 'O3' }, { kind: 'broken' }],
  cards: [
    {
      cites: 'O3',
      text: text(
        'An officer who ignores the reported times can cause a second time to be chosen.',
        '参谋不理会承诺带回的时间，就可能让将军们选定第二个时间。',
      ),
    },
    {
      cites: 'agreement',
      text: text(
        'Paxos tolerates lost letters and slow players, but not players who break its rules.',
        'Paxos 不怕丢信，也不怕有人慢。它怕的是有人违反规则。',
      ),
    },
  ],
  expect: { outcome: ['broken'], chosen: ['07:00', '08:00'], breaks: ['O3'] },
};
