import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { card, courseLesson, text } from './notation.ts';

const MINUTE = 60_000;
/** Capturing only the accept letters takes about 8 messengers. Capturing everything takes 30 or more. */
const BUDGET = 20;

export const redArmyLesson = courseLesson('red-army', {
  idea: text(
    'By controlling the valley, you can stop the armies from agreeing, but you can’t make them choose two different times.',
    '掌握山谷的人，可以阻止达成共识，却永远无法破坏一致性。',
  ),
  before: [
    text(
      'You command the red army. Every messenger must cross your valley.',
      '你指挥红军。所有通信兵都要穿过你的山谷。',
    ),
    text(
      'You can capture or delay them and copy their letters, but never alter one.',
      '你可以俘虏通信兵、拖延、把信再送一遍，但改不了信。',
    ),
    text(
      `Keep the blue armies from agreeing for one minute. You may stop only ${BUDGET} messengers.`,
      `让蓝军一分钟之内达不成共识。最多只能拦下 ${BUDGET} 个通信兵。`,
    ),
  ],
  after: [
    text(
      'Nothing you did to the messengers broke agreement. Any two majorities have a general in common, and although you can hold letters back, you can’t make that general lie.',
      '不管你怎样对付通信兵，一致性都没有被破坏。任意两个多数派必有一个共同的将军。你扣住再多的信，也不能让他说谎。',
    ),
    text(
      'What you can do is stop the armies from choosing a time. If no letters get through, nobody can agree, and no protocol can change that.',
      '至于能不能达成共识，那是另一回事。信都送不到，谁也达不成共识，什么协议都没有办法。',
    ),
    text(
      'This is what Paxos guarantees. As long as everyone follows the rules and forgets nothing, two different times are never chosen, whatever happens to the letters. And a time will be chosen once a single officer is left to propose for long enough and the letters get through.',
      '这就是 Paxos 的保证：只要人人守规则、不失忆，不管信遇到什么，绝不会选定两个不同的时间。如果有足够长的时间只剩一个参谋在提议，信又送得到，就会选定一个时间。',
    ),
  ],
  seats: ['red'],
  valley: CALM_VALLEY,
  night: MINUTE,
  dawn: 0,
  scene: { officers: ['P1', 'P2', 'P3'], steps: [{ do: 'play' }] },
  goals: [{ kind: 'delay', for: MINUTE, budget: BUDGET }],
  cards: [
    card(
      'agreement',
      'As long as everyone follows the rules, lost, delayed and copied letters can never break agreement.',
      '只要人人守规则，丢失、延迟和重放的信都不会破坏一致性。',
    ),
    card(
      'quorum',
      'Any two majorities have a general in common, and that general has written down what they did.',
      '任意两个多数派必有一个共同的将军，他做过的事都记在记录本上。',
    ),
    card(
      'chosen',
      'A chosen time stays chosen, because every later majority reports it.',
      '选定的时间不会再变，因为以后的每个多数派都会报告它。',
    ),
  ],
  expect: { outcome: ['consensus'] },
});
