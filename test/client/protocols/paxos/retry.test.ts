import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { PlayerLog } from '../../../../shared/engine/replay/perspective.ts';
import { tasksOf } from '../../../../client/protocols/paxos/replay/retry/tasks.ts';
import { RetrySession } from '../../../../client/protocols/paxos/replay/retry/retry-session.svelte.ts';
import { m } from '../../../../client/platform/i18n/generated/messages.js';
import { canTap, tap } from '../../support/desk.ts';
import RetryDesk from '../../../../client/protocols/paxos/replay/retry/RetryDesk.svelte';
import { gameView } from '../../support/rooms.ts';

/** General 1 promised 5, then promised 2 to another; then officer-like acts are none of its business. */
const GENERAL: PlayerLog = {
  header: gameView('g1', 'A1').header,
  seat: 'A1',
  events: [
    { at: 1000, type: 'delivered', letter: { id: 'a', from: 'P1', to: 'A1', kind: 'prepare', n: 5 } },
    {
      at: 2000,
      type: 'answered',
      re: 'a',
      notebook: { promised: 5, accepted: null },
      reply: { id: 'r', from: 'A1', to: 'P1', re: 'a', kind: 'promise', n: 5, accepted: null },
    },
    { at: 3000, type: 'delivered', letter: { id: 'b', from: 'P2', to: 'A1', kind: 'prepare', n: 2 } },
    {
      at: 4000,
      type: 'answered',
      re: 'b',
      notebook: { promised: 2, accepted: null },
      reply: { id: 's', from: 'A1', to: 'P2', re: 'b', kind: 'promise', n: 2, accepted: null },
    },
    { at: 5000, type: 'ordered', by: 'A1', value: '07:00' },
  ],
};

beforeEach(() => {
  localStorage.clear();
});
afterEach(() => {
  cleanup();
  localStorage.clear();
});

const REFUSAL = { type: 'answer', re: 'b', entry: {}, reply: { kind: 'reject', promised: 5 } } as const;

describe('a rehearsal', () => {
  const tasks = tasksOf('g1.A1', GENERAL);

  test('each mistake is one task; what is solved is remembered, and the next one is open', () => {
    expect(tasks.map(({ mistake }) => mistake.remarks.map(({ rule }) => rule))).toEqual([['G1'], ['X1']]);
    const rehearsal = new RetrySession(tasks);
    rehearsal.attempt(REFUSAL);
    expect([rehearsal.trial?.right, rehearsal.solved]).toEqual([true, 1]);
    const again = new RetrySession(tasks);
    expect([again.solved, again.index]).toEqual([1, 1]);
    again.attempt({ type: 'order', value: '07:00' });
    expect([again.trial?.right, again.solved]).toEqual([false, 1]);
    again.attempt('nothing');
    expect(again.solved).toBe(2);
  });

  test('what was shown first is not solved', () => {
    const rehearsal = new RetrySession(tasks);
    rehearsal.shown = true;
    rehearsal.attempt(REFUSAL);
    expect([rehearsal.trial?.right, rehearsal.solved]).toEqual([true, 0]);
  });

  test('a storage that holds anything else is no trouble', () => {
    localStorage.setItem('retry/g1.A1', '{"x":1');
    expect(new RetrySession(tasks).solved).toBe(0);
  });
});

describe('the desk', () => {
  test('it stands as it did before the mistake, with the letter open; nothing of it is kept', () => {
    render(RetryDesk, { tasks: tasksOf('g1.A1', GENERAL) });
    expect(screen.getByRole('heading', { name: /of 2/ }).textContent).toContain('Move 1 of 2 (0 solved)');
    expect(screen.getByText(/You’re general 1/).textContent).toContain('0:03 into the game');
    expect(canTap('Write down #2 as promised')).toBe(true);
    expect(localStorage.length).toBe(0);
  });

  test('a hint gives the rule with its facts, the solution a right act; nothing done is judged in words', async () => {
    render(RetryDesk, { tasks: tasksOf('g1.A1', GENERAL) });
    await fireEvent.click(screen.getByRole('button', { name: 'Do nothing' }));
    expect(screen.getByText('Not quite.')).toBeTruthy();
    expect(screen.getByText(/still needs a reply/)).toBeTruthy();
    expect(screen.queryByRole('note')).toBeNull();
    await fireEvent.click(screen.getByRole('button', { name: 'What went wrong?' }));
    expect(screen.getByRole('note', { name: 'What went wrong?' }).textContent).toContain(m.remark_G1({ promised: 5 }));
    await fireEvent.click(screen.getByRole('button', { name: /^Show a correct move/ }));
    expect(screen.getByRole('note', { name: /^Show a correct move/ }).textContent).toMatch(/5/);
    await tap('Refuse');
    await waitFor(() => screen.getByText(/^Correct, but you saw the answer/));
    expect(screen.getByRole('heading', { name: /of 2/ }).textContent).toContain('0 solved');
  });

  test('one mistake alone has none before and none after it', () => {
    render(RetryDesk, { tasks: tasksOf('g1.A1', GENERAL).slice(0, 1) });
    for (const name of ['Back', 'Skip']) expect(screen.queryByRole('button', { name })).toBeNull();
  });

  test('a stamped move is judged here: a wrong one is explained, and the right one solves it', async () => {
    render(RetryDesk, { tasks: tasksOf('g1.A1', GENERAL) });
    await tap('Write down #2 as promised', 'Promise');
    await waitFor(() => screen.getByText('Not quite.'));
    expect(document.activeElement?.textContent).toContain(m.remark_G1({ promised: 5 }));
    expect(screen.queryAllByRole('button', { pressed: true })).toEqual([]);
    await tap('Refuse');
    await waitFor(() => screen.getByText('Correct.'));
    expect(localStorage.getItem('retry/g1.A1')).toBe('[3]');
  });

  test('skip goes on; an order that nothing proves is rightly left out, and the focus is on what is said', async () => {
    render(RetryDesk, { tasks: tasksOf('g1.A1', GENERAL) });
    await fireEvent.click(screen.getByRole('button', { name: 'Skip' }));
    expect(screen.getByRole('heading', { name: /of 2/ }).textContent).toContain('Move 2 of 2 (0 solved)');
    await fireEvent.click(screen.getByRole('button', { name: 'Do nothing' }));
    const said = screen.getByText('Correct.').closest('.result');
    expect(document.activeElement).toBe(said);
    expect(screen.getByRole('heading', { name: /of 2/ }).textContent).toContain('Move 2 of 2 (1 solved)');
  });

  test('without a mistake there is nothing to try', () => {
    render(RetryDesk, { tasks: [] });
    expect(screen.getByText('There are no mistakes to retry here.')).toBeTruthy();
  });
});
