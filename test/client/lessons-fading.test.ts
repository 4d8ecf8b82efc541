/** At the guided level, what is said to a player lets go as the player gets it right alone. */
import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { language } from '../../client/i18n/language.svelte.ts';
import { progress } from '../../client/lessons/progress.svelte.ts';
import { GeneralSeat } from './support/general-seat.ts';
import { button, field, open, press, radio, seal, settled, sit, type, voice } from './support/player-table.ts';
import InLesson from './support/InLesson.svelte';
import { OfficerSeat } from './support/officer-seat.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

const PROMISED = 'New promised number';

/** A general who gets so many prepare letters, one after the other, and answers them alone. */
async function answering(letters: number, level: 'guided' | 'coached' = 'guided') {
  const seat = new GeneralSeat(level);
  sit(seat);
  for (let n = 1; n <= letters; n += 1) {
    seat.prepare(n, 1);
    await settled();
    await open();
    await type(PROMISED, String(n));
    await press(radio(/^ok/));
    await seal();
  }
  return seat;
}

describe('a general', () => {
  test('two right answers in a row, and it can', async () => {
    await answering(1);
    expect(progress.can('answer-prepare')).toBe(false);
    cleanup();
    await answering(1);
    expect(progress.can('answer-prepare')).toBe(true);
  });

  test('nothing is written for it; “Write it for me” writes this act, which then proves nothing', async () => {
    const seat = await answering(1);
    seat.prepare(2, 1);
    await settled();
    await open();
    expect(field(PROMISED).value).toBe('');
    await press(button('Write it for me'));
    expect(field(PROMISED).value).toBe('2');
    await seal();
    expect(seat.commands).toHaveLength(2);
    expect(progress.can('answer-prepare')).toBe(false);
  });

  test('G2: a wrong attempt is blocked, and brings the help back', async () => {
    const seat = await answering(2);
    expect(progress.can('answer-prepare')).toBe(true);
    seat.prepare(3, 1);
    await settled();
    await open();
    await press(radio(/^ok/));
    await seal();
    expect(screen.getByRole('alert').textContent).toContain('“Write the number down before you promise it”');
    expect(progress.can('answer-prepare')).toBe(false);
    await type(PROMISED, '3');
    await seal();
    expect(seat.commands).toHaveLength(3);
  });

  test('each kind of act is learned by itself', async () => {
    await answering(2);
    expect([progress.can('answer-prepare'), progress.can('answer-accept')]).toEqual([true, false]);
  });

  test('at other levels no answer is learned or shown', async () => {
    const seat = await answering(1, 'coached');
    expect(screen.queryByRole('button', { name: 'Write it for me' })).toBeNull();
    expect(seat.commands).toHaveLength(1);
    expect(progress.kept.streaks).toEqual({ open: 1 });
  });
});

describe('an officer', () => {
  test('who can prepare alone is told nothing, and may ask', async () => {
    progress.practised('prepare', true);
    progress.practised('prepare', true);
    const seat = new OfficerSeat({ level: 'guided' });
    render(InLesson, { seat });
    await settled();
    expect(voice()).toBe('It’s your turn. You’ve done this before.');
    expect(field('Number').value).toBe('');
    await press(button('Write it for me'));
    expect(field('Number').value).toBe('1');
    await seal();
    expect(seat.commands).toEqual([{ type: 'prepare', to: ['A1', 'A2', 'A3'], n: 1 }]);
  });
});
