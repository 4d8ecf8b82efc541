import { cleanup, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { GeneralSeat } from './support/general-seat.ts';
import { button, drawer, field, press, radio, sit, type } from './support/player-table.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
});

describe('the order', () => {
  test('attack or hold, and the order that stands is shown', async () => {
    const seat = new GeneralSeat();
    sit(seat);
    await drawer('Attack');
    expect(screen.getByText('No order yet, so your army will hold.')).toBeTruthy();
    await type('Attack time', '600');
    await press(button('Give the order'));
    expect(await screen.findByText('Your army will attack at 06:00.')).toBeTruthy();
    await drawer('Attack');
    await press(radio(/^hold/));
    await press(button('Give the order'));
    expect(await screen.findByText('Your army has been ordered to hold.')).toBeTruthy();
    expect(seat.commands).toEqual([
      { type: 'order', value: '06:00' },
      { type: 'order', value: null },
    ]);
  });

  test('nothing chosen, or no time: nothing is sent', async () => {
    const seat = new GeneralSeat();
    sit(seat);
    await drawer('Attack');
    await press(button('Give the order'));
    expect(screen.getByText('Choose whether to attack or hold.')).toBeTruthy();
    await press(radio(/^attack at/));
    await press(button('Give the order'));
    expect(screen.getByText('Fill this in.')).toBeTruthy();
    expect(seat.commands).toEqual([]);
  });

  test('at dawn it comes forward, with what was typed and the time that is left', async () => {
    const seat = new GeneralSeat();
    seat.prepare(1);
    sit(seat, { now: () => 10_000 });
    const dialog = await drawer('Attack');
    await type('Attack time', '06:00');
    dialog.dispatchEvent(new Event('close'));
    seat.dawn(70_000);
    await tick();
    const orders = screen.getAllByRole('form', { name: /last order/ });
    expect(orders).toHaveLength(1);
    expect(screen.getByRole('timer').textContent).toBe('60 s');
    expect(field('Attack time').value).toBe('06:00');
    // Nothing else lies on the table until it is given.
    expect(screen.getAllByRole('form')).toEqual(orders);
  });

  test('after the end there is nothing to send', async () => {
    const seat = new GeneralSeat();
    seat.prepare(1);
    sit(seat);
    seat.take({ at: 99_000, type: 'ended' });
    await tick();
    expect(screen.queryAllByRole('form')).toEqual([]);
  });
});
