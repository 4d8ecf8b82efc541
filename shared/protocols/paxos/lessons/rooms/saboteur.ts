/** All officers write at the same time again, and the last of them breaks a rule. */
import type { SceneLesson } from '../lesson.ts';
import { ask, card, LESSON_DEFAULTS, order, text } from '../ladder/notation.ts';
import { allAtOnce, COLLISION } from './all-at-once.ts';

export const saboteurLesson: SceneLesson = {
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
      'Two generals had accepted a time, so it was chosen, and general 2’s promise reported it to officer 3.',
      '两个将军接受了一个时间，它就选定了。将军2的承诺把它报告给了参谋3。',
    ),
    text(
      'Officer 3 sent a different time anyway. The generals can’t see what an officer has been told, so they accepted it, and two different times were chosen.',
      '参谋3还是发出了别的时间。将军看不见参谋收到过什么，所以接受了它，结果选定了两个时间。',
    ),
  ],
  headline: text('One saboteur, two different attack times', '一人违规，两个时间都被选定'),
  wishes: allAtOnce.wishes,
  seats: ['P3'],
  level: 'exam',
  saboteur: { seat: 'P3', rule: 'O3' },
  scene: { ...allAtOnce.scene, steps: [...COLLISION, order('P2', 'A1', 'A2'), order('P3'), ask('choosing')] },
  goals: [{ kind: 'break', rule: 'O3' }, { kind: 'broken' }, { kind: 'answer' }],
  cards: [
    card(
      'O3',
      'An officer who ignores the reported times can cause a different time to be chosen.',
      '参谋不理会承诺报告的时间，就可能让将军们选定第二个时间。',
    ),
    card(
      'agreement',
      'Paxos tolerates lost letters and slow players, but not players who break its rules.',
      'Paxos 不怕丢信，也不怕有人慢。它怕的是有人违反规则。',
    ),
  ],
  expect: { outcome: ['broken'], breaks: ['O3'] },
};
