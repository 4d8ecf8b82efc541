/** The course's whole round and the lobby's try-outs, which the referee judges. */
import { cleanup, render, screen } from '../../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { tabStorage } from '#client/platform/browser/storage.ts';
import { ONE_ROUND } from '#client/protocols/paxos/course/one-round.ts';
import OneRound from '#client/protocols/paxos/course/OneRound.svelte';
import { GENERALS, headerOf, leadsOn, logAfter, standstillWords } from '#client/protocols/paxos/desk/drill.ts';
import { playOutMistake } from '#client/protocols/paxos/desk/played-out.ts';
import { tryOutFor } from '#client/protocols/paxos/desk/try-out.ts';
import TryOutDesk from '#client/protocols/paxos/desk/TryOutDesk.svelte';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
import { canTap, page, prompt, round, tap, warning } from '../../../support/desk.ts';

afterEach(() => {
  cleanup();
  progress.clear();
  sessionStorage.clear();
});

const RESEND = /^Resend/;
const ATTACK = /^Attack at 07:00/;
const RIGHT = ['Ask with #1', 'Ask again with #4', 'Wait', 'Wait', 'Propose 07:00', 'Wait', 'Continue', ATTACK];

async function playUpTo(presses: number): Promise<void> {
  render(OneRound);
  await vi.dynamicImportSettled();
  await tap(...RIGHT.slice(0, presses));
}

const heading = () => screen.getByRole('heading', { level: 2 }).textContent;

/** Each proposal of the game that is played out, with the generals who accepted it and whether it is chosen. */
const playedOut = () =>
  [...document.querySelectorAll('[data-round]')]
    .filter((row) => row.querySelector('th b'))
    .map((row) => {
      const voters = [...row.querySelectorAll('.cell')].flatMap((cell, i) => (cell.matches('.accepted') ? i + 1 : []));
      const mark = row.matches('.chosen, .clash') ? ' chosen' : '';
      return `#${row.dataset.round} ${row.querySelector('th b').textContent} by ${voters.join('+')}${mark}`;
    });

describe('one whole round', () => {
  const MIXED_NUMBERS = ['#2 07:00 by 2', '#3 09:00 by 1', '#4 07:00 by 3', '#5 09:00 by 1+2 chosen'];

  test('resending an outbid number gets its own reason, and draws no round that was never sent', async () => {
    await playUpTo(1);
    await tap('More', RESEND);
    expect(prompt()).toMatch(/^Resending breaks no rule, but two generals will always refuse #1/);
    expect(round(4)).toBe('');
  });

  test('resending to the silent generals is as right as waiting for them', async () => {
    await playUpTo(2);
    await tap('More', RESEND);
    expect(prompt()).toContain('promise for #1 turns up');
    await tap('More', RESEND, 'Propose 07:00', 'More', RESEND);
    expect(playedOut()).toEqual(MIXED_NUMBERS);
  });

  test.each([
    [2, /^Ask again/, 'it gives up #4'],
    [4, RESEND, 'Resending breaks no rule, but the third reply may never come'],
    [4, 'Stay in camp', 'Staying in camp breaks no rule'],
  ])('after %i presses, the needless move %s is told “%s”', async (presses, move, reason) => {
    await playUpTo(presses);
    await tap('More', move);
    expect(prompt()).toContain(reason);
  });

  test('a proposal under an outbid number gets the referee’s reason', async () => {
    await playUpTo(1);
    await tap('More', 'Propose 06:00');
    expect(warning()).toContain('No general has promised #1');
  });

  test('an attack before any round is played out, with the referee’s reason', async () => {
    await playUpTo(0);
    await tap('More', 'Attack at 06:00');
    expect(heading()).toBe('09:00 can be chosen, and you attack at 06:00 alone');
    expect(page()).toContain('You have no proof of 06:00');
  });

  test.each([
    ['a copied promise', 2, 'The others may have chosen a time already', '04:00'],
    ['a stale promise', 3, 'since the older promises', '04:00'],
    ['a report that is ignored', 4, '07:00 may already be chosen', '07:00'],
  ])('proposing despite %s gets two times chosen, and can be rewound', async (_, presses, reason, first) => {
    await playUpTo(presses);
    const question = prompt();
    await tap('Propose 06:00');
    expect(playedOut()).toEqual([`#2 ${first} by 1+2 chosen`, '#4 06:00 by 1+2 chosen']);
    expect(page()).toContain(reason);
    await tap('Rewind');
    expect(prompt()).toBe(question);
  });

  test('a student who makes no mistake still sees two acceptances under different numbers lose', async () => {
    await playUpTo(6);
    expect(playedOut()).toEqual(MIXED_NUMBERS);
    expect(page()).toContain('A rival’s #3 outranks #2, so #5 adopts 09:00');
    await tap(...RIGHT.slice(6));
    expect(progress.isDone('one-round')).toBe(true);
  });

  test('a student who attacks on those two acceptances sees that game, and only once', async () => {
    await playUpTo(5);
    await tap(ATTACK);
    expect(heading()).toBe('09:00 can be chosen, and you attack at 07:00 alone');
    expect(playedOut()).toEqual(MIXED_NUMBERS);
    await tap('Rewind', 'Wait');
    expect(prompt()).toContain('general 2 now accepts #4');
  });

  test('an order under More finishes the round once there is proof', async () => {
    await playUpTo(7);
    await tap('More', 'Attack at 07:00');
    expect(progress.isDone('one-round')).toBe(true);
  });

  test('a place that the last release stored opens at the same decision', () => {
    tabStorage.remember('place:one-round', JSON.stringify({ made: 5 }));
    render(OneRound);
    expect(prompt()).toContain('Is it chosen?');
    expect(round(4)).toMatch(/07:00.*reported #2.*accepted/);
  });
});

describe('trying a general’s seat', () => {
  const nothing = createRawSnippet(() => ({ render: () => '<span></span>' }));

  async function open(): Promise<void> {
    render(TryOutDesk, { seat: 'A1', top: nothing, next: nothing });
    await vi.dynamicImportSettled();
  }

  test.each([
    ['Stay in camp', 'Staying in camp breaks no rule'],
    ['No reply', 'Silence breaks no rule'],
  ])('“%s” is told “%s”, and leaves the letter open', async (move, reason) => {
    await open();
    await tap('More', move);
    expect(prompt()).toContain(reason);
    expect(canTap(/promise$/)).toBe(true);
  });

  test('a needless refusal gets the referee’s reason', async () => {
    await open();
    await tap('Refuse');
    expect(warning()).toContain('No promise of yours forbids #2');
  });

  test('a broken promise gets two times chosen', async () => {
    await open();
    await tap(/promise$/, /accept$/);
    expect(playedOut()).toEqual(['#1 06:00 by 1+2 chosen', '#2 04:00 by 2+3 chosen']);
  });
});

/** What Write freely can send, as a sample. */
function freeMoves({ seat, received }) {
  const numbers = [1, 2, 3, 4, 5, 7, 1000];
  const times = ['06:00', '07:00', '09:00', 'noon'];
  const orders = [...times, null].map((value) => ({ type: 'order', value }));
  if (seat.startsWith('P')) {
    const pairs = numbers.flatMap((n) => times.map((value) => ({ n, value })));
    const requests = [
      ...numbers.map((n) => ({ type: 'prepare', n })),
      ...pairs.map((one) => ({ type: 'accept', ...one })),
    ];
    const sendings = requests.flatMap((one) => [GENERALS, ['A1'], []].map((to) => ({ ...one, to })));
    return [...orders, ...sendings, ...pairs.map((pair) => ({ type: 'claim', ...pair, evidence: [] }))];
  }
  const pair = { n: 1, value: '06:00' };
  const entries = [{}, { promised: 1 }, { promised: 2 }, { promised: 9 }, { accepted: pair }];
  const promises = [null, pair, { n: 8, value: 'noon' }].map((accepted) => ({ kind: 'promise', accepted }));
  const replies = [null, { kind: 'accepted' }, { kind: 'reject', promised: 2 }, ...promises];
  const answers = [...received.keys()].flatMap((re) => replies.map((reply) => ({ type: 'answer', re, reply })));
  return [...orders, ...entries.flatMap((entry) => [{ type: 'write' }, ...answers].map((one) => ({ ...one, entry })))];
}

test.each([
  ['the whole round', ONE_ROUND],
  ...['A1', 'A2', 'A3', 'P1', 'P2', 'P3'].map((seat) => [`the try-out of ${seat}`, tryOutFor(seat)]),
])('in %s, no mistake leads on, and no other move is played out or left without a reason', (_, drill) => {
  for (const [made, decision] of drill.decisions.entries()) {
    const view = logAfter(drill, made).reduce(viewEvent, newView(headerOf(drill), drill.seat));
    for (const move of freeMoves(view)) {
      const isMistake = hintsOn(view, move).length > 0;
      const game = playOutMistake(view, move, decision);
      const about = JSON.stringify([made, move]);
      if (isMistake) expect(leadsOn(view, move, decision), about).toBe(false);
      else
        expect([game, standstillWords(view, move, decision)], about).toEqual([null, expect.stringMatching(/no rule/)]);
    }
  }
});
