import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { OFFLINE } from '#client/platform/net/response.ts';
import { refused } from '#shared/wire/refusal.ts';
import { roomView } from '../../support/rooms.ts';
import {
  answerAll,
  asked,
  begin,
  button,
  dashboard,
  end,
  judged,
  open,
  played,
  press,
  sessionIn,
  statuses,
} from '../../support/sessions-board.ts';

beforeEach(begin);
afterEach(end);

describe('how long games are kept', () => {
  test('an expired game is counted as deleted, and is neither fetched nor exported', async () => {
    const [one, two] = played(2);
    if (one === undefined || two === undefined) throw new Error('no game');
    open(dashboard({ played: [{ ...one, gone: true }, two] }));
    await answerAll(({ request }) => {
      expect(sessionIn(request)).toBe('g2');
      return judged('g2');
    });
    expect(screen.getByText('1 game has already been deleted.')).toBeTruthy();
    expect(screen.queryByRole('button', { name: /Meeting 1/ })).toBeNull();
    await press('All moves (CSV)');
    await answerAll();
    expect(statuses()).toContain('Downloaded 1 game.');
  });
});

describe('deleting', () => {
  test('a game is deleted only after a confirmation, which a double click doesn’t give and a blur cancels', async () => {
    open(dashboard({ played: played(2) }));
    await answerAll();
    await press('Delete: Meeting 2 · Room 1');
    await fireEvent.click(button('Yes, delete permanently'), { detail: 2 });
    await fireEvent.blur(button('Yes, delete permanently'));
    expect(asked).toEqual([]);
    await press('Delete: Meeting 2 · Room 1');
    await press('Yes, delete permanently');
    expect(asked.map(({ name, request }) => [name, request])).toEqual([['deleteSession', { session: 'g2' }]]);
    await answerAll(() => ({ ok: true }));
    expect(statuses()).toContain('Deleted 1 game.');
  });

  test('“Delete all” deletes finished games one by one, and names any that it couldn’t delete', async () => {
    const { rerender } = open(dashboard({ played: played(4) }), roomView({ session: 'g4' }));
    await answerAll();
    await press('Delete all');
    await press('Yes, permanently delete all 3 games');
    const order: string[] = [];
    await answerAll(({ name, request }) => {
      order.push(`${name} ${sessionIn(request)}`);
      return sessionIn(request) === 'g2' ? refused('unknown-session') : { ok: true };
    });
    expect(order).toEqual(['deleteSession g3', 'deleteSession g2', 'deleteSession g1']);
    expect(screen.getByRole('alert').textContent).toBe('Couldn’t delete Meeting 2 · Room 1.');
    await rerender({ view: dashboard() });
    expect(statuses()).toContain('Deleted 2 games.');
  });

  test('a failed deletion shows an error', async () => {
    open(dashboard({ played: played(1) }));
    await answerAll();
    await press(/^Delete: /);
    await press('Yes, delete permanently');
    await answerAll(() => OFFLINE);
    expect(screen.getByRole('alert').textContent).not.toBe('');
    expect(statuses().join('')).toBe('');
  });
});
