/** Answers to a lesson's questions, judged by what this player has read. */
import { describe, expect, test } from 'vitest';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { FIXED_QUESTION_KINDS } from '#shared/protocols/paxos/lessons/scripts/format.ts';
import { isRightReply, fixedAnswerKey, type OldAnswer } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
import type { Pair, Reply } from '#shared/protocols/paxos/letters.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

const HEADER: PlayerView['header'] = {
  format: 'three-armies.record/1',
  id: 'g',
  armies: 3,
  acceptRule: 'textbook',
  tent: 'separate',
  level: 'guided',
  wish: null,
} as const;

const from = (army: number, reply: Reply): PlayerEvent => ({
  at: army,
  type: 'delivered',
  letter: { ...reply, id: `${reply.kind} ${army}`, from: `A${army}`, to: 'P1', re: 'r' },
});
const promise = (army: number, n: number, accepted: Pair | null = null) => from(army, { kind: 'promise', n, accepted });
const accepted = (army: number) => from(army, { kind: 'accepted', n: 1, value: '06:00' });
const sent = (army: number): PlayerEvent => ({
  at: 0,
  type: 'sent',
  letter: { id: `accept ${army}`, from: 'P1', to: `A${army}`, kind: 'accept', n: 1, value: '06:00' },
});

const PROMISED = [promise(1, 1), promise(2, 1)];
const ONE_VOTE = [...PROMISED, sent(1), sent(2), accepted(1)];
const PROOF = [...ONE_VOTE, accepted(2)];

function seen(seat: Seat, events: readonly PlayerEvent[] = [], header = HEADER): PlayerView {
  return events.reduce(viewEvent, newView(header, seat));
}

const right = (view: PlayerView, ask: (typeof FIXED_QUESTION_KINDS)[number]) =>
  ([true, false, null] satisfies OldAnswer[]).filter((answer) => isRightReply(view, ask, answer));

describe('the right answer to “has a time been chosen?”', () => {
  test('is “I can’t tell” for an officer who has promises but no acceptances', () => {
    expect(right(seen('P1', PROMISED), 'chosen')).toEqual([null]);
  });

  test('may be “no” for a game’s only officer, until they have sent a proposal to a majority', () => {
    const alone = { ...HEADER, alone: true } as const;
    expect(right(seen('P1', [...PROMISED, sent(1)], alone), 'chosen')).toEqual([false, null]);
    expect(right(seen('P1', [...PROMISED, sent(1)], alone), 'open')).toEqual([true, null]);
    expect(right(seen('P1', ONE_VOTE, alone), 'chosen')).toEqual([null]);
  });

  test('is “no” for a general whose missing vote is needed, and in a game of announcements only', () => {
    expect(right(seen('A1', [], { ...HEADER, armies: 2 }), 'chosen')).toEqual([false]);
    expect(right(seen('P1', [], { ...HEADER, letters: 'announcements' }), 'chosen')).toEqual([false]);
  });

  test('is “yes” after two acceptances under one number, but not after one', () => {
    expect(right(seen('P1', ONE_VOTE), 'chosen')).toEqual([null]);
    expect(right(seen('P1', PROOF), 'chosen')).toEqual([true]);
    expect(fixedAnswerKey(seen('P1', PROOF), 'chosen').reason).toMatchObject({ code: 'proven', generals: [1, 2] });
  });

  test('is either “yes” or “I can’t tell” for a player who has only received an announcement', () => {
    const letter = { id: 'news', from: 'P2', to: 'P1', kind: 'announce', value: '06:00' } as const;
    const view = seen('P1', [{ at: 1, type: 'delivered', letter }]);
    expect(right(view, 'chosen')).toEqual([true, null]);
    expect(right(view, 'you-know')).toEqual([true, false, null]);
  });
});

describe('the right answer to “can a new time still be chosen?”', () => {
  test('is “I can’t tell” after one acceptance, and “no” once there is proof of a choice', () => {
    expect(right(seen('P1', ONE_VOTE), 'open')).toEqual([null]);
    expect(right(seen('P1', PROOF), 'open')).toEqual([false]);
  });

  test('is “no” after reports of two different times from a majority, although neither is known to be chosen', () => {
    const view = seen('P1', [promise(1, 3, { n: 1, value: '06:00' }), promise(2, 3, { n: 2, value: '07:00' })]);
    expect([right(view, 'open'), right(view, 'chosen')]).toEqual([[false], [null]]);
    expect(fixedAnswerKey(view, 'open').reason).toEqual({
      code: 'closed',
      generals: [1, 2],
      values: ['06:00', '07:00'],
    });
  });
});

test('“do you know?” is answered with yes only by a player who has proof', () => {
  expect(right(seen('P1', ONE_VOTE), 'you-know')).toEqual([false, null]);
  expect(right(seen('P1', PROOF), 'you-know')).toEqual([true]);
});

test('“who knows it?” is graded only on the player’s own knowledge', () => {
  const view = seen('P1', PROOF);
  expect(isRightReply(view, 'known', ['P1', 'P2'])).toBe(true);
  expect(isRightReply(view, 'known', ['P2'])).toBe(false);
  expect(isRightReply(seen('A1'), 'known', null)).toBe(true);
});

test('asked whether one army is sure of the other, both “no” and “I can’t tell” count as right', () => {
  expect(right(seen('P1'), 'sure')).toEqual([false, null]);
});
