/** The story's third conclusion, in its second scene before officer 1 tries again. */
import type { Lesson } from '../lesson.ts';
import { FIRST_ROUNDS, GENERAL_1, GENERAL_2, GENERAL_3, OFFICER_1, OFFICER_2 } from './second-scene.ts';
import { LESSON_DEFAULTS, delivered, order, text, shortWalk } from './notation.ts';

const CHOSEN = delivered('accepted', 2, 'P2', 2);

export const noGeneralKnows: Lesson = {
  ...LESSON_DEFAULTS,
  id: 'no-general-knows',
  title: text('Agreed, but no general knows', '达成了共识，却没有一个将军知道'),
  idea: text('Consensus can be reached without any general knowing it.', '系统已经达成共识，可没有一个将军能确定。'),
  minutes: 4,
  before: [
    text(
      'The two officers are proposing at once again. This time you’re a general.',
      '两个参谋又同时提议。这次你是将军。',
    ),
    text('Answer each letter and update your notebook.', '来信就答复，并写好记录本。'),
    text('Then ask yourself: did the others accept the same time?', '然后问问自己：别的将军接受的也是它吗？'),
  ],
  after: [
    text(
      'Generals 2 and 3 accepted 07:00, so it was chosen. Officer 2 has both replies and knows it. Meanwhile, general 1’s notebook says 06:00, a time that was never chosen.',
      '将军2和将军3接受了进攻时间 2，所以达成了共识。参谋2拿着两封回信，他知道。而将军1记录的是进攻时间 1，其实是一个错误的进攻时间。',
    ),
    text(
      'Generals 2 and 3 had the right time, but no way of knowing it, because each knew only what they themselves had accepted. For all any general can tell, they might be in general 1’s position.',
      '将军2和将军3记录的时间是对的，可他们无从判断：每个将军只知道自己接受了什么。任何一个将军在任何一个时刻，都无法判断自己不是处在将军1的场景下。',
    ),
    text(
      'Only officer 2 can order an attack and prove that the time is right. But nobody told the other armies, and if army 2 attacks alone, it loses. Basic Paxos doesn’t say how everyone learns the chosen time.',
      '只有参谋2下令时，拿得出证明。没有人把时间告诉别的军队，蓝军2如果孤军进攻，就会失败。怎样让所有人都知道，是另一件事，Basic Paxos 没有管。',
    ),
  ],
  seats: ['A1', 'A2', 'A3'],
  valley: shortWalk(...FIRST_ROUNDS),
  stage: {
    P1: { cues: [...OFFICER_1, order(CHOSEN, null)], then: 'rest' },
    P2: { cues: [...OFFICER_2, order(null, '07:00')], then: 'rest' },
    P3: { cues: [order(CHOSEN, null)], then: 'rest' },
    A1: { cues: GENERAL_1 },
    A2: { cues: GENERAL_2 },
    A3: { cues: GENERAL_3 },
  },
  questions: [
    { at: { type: 'answered', kind: 'accept', to: 'A1', n: 1 }, ask: 'chosen' },
    { at: { type: 'answered', kind: 'accept', to: 'A2', n: 2 }, ask: 'chosen' },
    { at: { type: 'answered', kind: 'accept', to: 'A3', n: 2 }, ask: 'chosen' },
    { at: { type: 'answered', kind: 'accept', to: 'A3', n: 2 }, ask: 'you-know' },
  ],
  decisions: [
    { by: 'A1', act: 'answer-accept' },
    { by: 'A2', act: 'answer-accept' },
    { by: 'A3', act: 'answer-accept' },
  ],
  goals: [{ kind: 'consensus' }, { kind: 'clean' }, { kind: 'decide' }],
  cards: [
    {
      cites: 'knows',
      text: text(
        'A general can’t know on their own that a time is chosen, because they never see the other generals’ acceptances.',
        '将军单凭自己无法知道是否达成了共识：没有人告诉他其他将军接受了什么。',
      ),
    },
    {
      cites: 'knows',
      text: text(
        'Proof takes acceptances from a majority of the generals under the same number. It’s the officer who collects them.',
        '要证明达成共识，得亲自收到多数将军在同一个编号下的接受。参谋收集的正是这些回信。',
      ),
    },
    {
      cites: 'X1',
      text: text(
        'One notebook isn’t proof. An army that attacks with nothing else to go on is guessing.',
        '只凭记录本上的时间就进攻，既拿不出证明，也没有收到通告，那只是猜测。',
      ),
    },
  ],
  expect: { outcome: ['consensus'], chosen: ['07:00'] },
};
