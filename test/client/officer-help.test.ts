import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { progress } from '../../client/lessons/progress.svelte.ts';
import {
  button,
  compose,
  field,
  kind,
  openAll,
  press,
  seal,
  settled,
  sit,
  to,
  type,
  voice,
} from './support/player-table.ts';
import InLesson from './support/InLesson.svelte';
import { crossing, OfficerSeat } from './support/officer-seat.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

describe('help', () => {
  const ANYWAY = 'Seal and send anyway';

  async function writeWrong(): Promise<void> {
    await openAll();
    await kind('accept');
    await type('Number', '4');
    await type('Attack time', '06:00');
    await to('general 1', 'general 2');
  }

  test('O4: coached, the referee warns of what this officer holds, and lets the letter go', async () => {
    const seat = crossing({ level: 'coached' });
    sit(seat);
    await writeWrong();
    await seal();
    const alert = within(compose()).getByRole('alert');
    expect(alert.textContent).toContain('“Use the reported time with the highest number”');
    expect(alert.textContent).toContain(
      'The highest-numbered report is 07:00 under number 2. That time may already have been chosen.',
    );
    expect(seat.commands).toEqual([]);
    await seal(ANYWAY);
    expect(seat.commands).toEqual([{ type: 'accept', to: ['A1', 'A2'], n: 4, value: '06:00' }]);
    expect(screen.getByText('Sealed and sent with 2 messengers.')).toBeTruthy();
    expect(screen.queryByRole('form')).toBeNull();
  });

  test('coached, the letter may be changed instead: the remark goes, and what was written stays', async () => {
    const seat = crossing({ level: 'coached' });
    sit(seat);
    await writeWrong();
    await seal();
    await press(button('Go back and edit'));
    expect(within(compose()).queryByRole('alert')).toBeNull();
    await type('Attack time', '07:00');
    await seal();
    expect(seat.commands).toEqual([{ type: 'accept', to: ['A1', 'A2'], n: 4, value: '07:00' }]);
  });

  test('guided, a wrong act is stopped with its rule, what is right and why', async () => {
    const seat = crossing({ level: 'guided' });
    sit(seat);
    await writeWrong();
    await seal();
    const alert = within(compose()).getByRole('alert');
    expect(alert.textContent).toContain('Blocked by the referee: “Use the reported time with the highest number”');
    expect(alert.textContent).toContain('Do this instead: use the reported time with the highest number.');
    expect(alert.textContent).toContain('If a time has already been chosen');
    expect(within(compose()).queryByRole('button', { name: ANYWAY })).toBeNull();
    expect(seat.commands).toEqual([]);
  });

  test('guided, the right act is said, and written for whoever asks, from the first letter to the order', async () => {
    const seat = new OfficerSeat({ level: 'guided' });
    render(InLesson, { seat });
    await settled();
    async function askAndSeal(words: string): Promise<void> {
      expect(voice()).toContain(words);
      await press(button('Write it for me'));
      await settled();
      await seal();
    }
    await askAndSeal('number 1');
    expect(screen.getByText('Sealed and sent with 3 messengers.')).toBeTruthy();
    expect(voice()).toBe('Your letters are on their way. Wait for replies.');
    seat.answer('A1', 'A3');
    await settled();
    expect(voice()).toBe('general 1 has written to you');
    await openAll();
    await askAndSeal('Ask the generals to accept 06:00 under number 1');
    seat.answer('A1', 'A3');
    await openAll();
    await askAndSeal('Show their letters as proof');
    await askAndSeal('Announce it to everyone');
    await askAndSeal('attack at 06:00');
    expect(seat.commands.map((command) => command.type)).toEqual(['prepare', 'accept', 'claim', 'announce', 'order']);
    expect(seat.commands.at(-1)).toEqual({ type: 'order', value: '06:00' });
    expect(voice()).toContain('You’re done');
  });

  test('guided, what was done is not asked for again, though a new letter lies unopened', async () => {
    const seat = new OfficerSeat({ level: 'guided' });
    render(InLesson, { seat });
    await settled();
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
    seat.answer('A1', 'A2');
    await openAll();
    seat.by('P1', { type: 'accept', to: ['A1', 'A2', 'A3'], n: 1, value: '06:00' });
    seat.answer('A1', 'A2');
    await openAll();
    const votes = [...seat.play.view.received.values()].map(({ letter }) => letter);
    const evidence = votes.filter(({ kind }) => kind === 'accepted').map(({ id }) => id);
    seat.by('P1', { type: 'claim', n: 1, value: '06:00', evidence });
    await settled();
    expect(voice()).toContain('Announce it to everyone');
    seat.answer('A3');
    await settled();
    seat.by('P1', { type: 'announce', to: ['A2', 'P2', 'A3', 'P3'], value: '06:00' });
    await settled();
    expect(voice()).not.toContain('Announce it to everyone');
  });

  test('guided among people, a refused officer is told whom to wait for', async () => {
    const seat = new OfficerSeat({ level: 'guided' });
    seat.by('P2', { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 2 });
    seat.answer('A1', 'A2', 'A3');
    seat.by('P1', { type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 });
    seat.answer('A1', 'A2', 'A3');
    render(InLesson, { seat, company: true });
    await openAll();
    expect(voice()).toBe('Another officer has a higher number. Let them finish first.');
  });

  test('guided, what the player has written is left alone', async () => {
    const seat = new OfficerSeat({ level: 'guided' });
    render(InLesson, { seat });
    await settled();
    await type('Number', '9');
    await settled();
    expect(field('Number').value).toBe('9');
  });

  test('exam: silence, whatever is sent', async () => {
    const seat = crossing({ level: 'exam' });
    sit(seat);
    await writeWrong();
    await seal();
    expect(seat.commands).toEqual([{ type: 'accept', to: ['A1', 'A2'], n: 4, value: '06:00' }]);
    expect(document.body.textContent).not.toContain('O4');
  });

  test.each(['guided', 'coached', 'exam'] as const)('%s: no time is filled in, whatever has arrived', async (level) => {
    sit(crossing({ level }));
    await openAll();
    for (const name of ['prepare', 'accept', 'claim', 'announce']) {
      await kind(name);
      const fields = screen.getAllByRole<HTMLInputElement>('textbox');
      expect(fields.map(({ value }) => value).filter((value) => value !== '')).toEqual(name === 'accept' ? ['4'] : []);
    }
    expect(screen.getByRole('checkbox', { name: 'everyone' })).toHaveProperty('checked', true);
  });
});
