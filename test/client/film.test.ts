/** The film of a game: it plays by itself, can be paused and played again, and ends with the battle. */
import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { tick } from 'svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import Film from '../../client/paxos/film/Film.svelte';
import { language } from '../../client/i18n/language.svelte.ts';
import { readRecord } from '../../shared/paxos/play/record.ts';
import { judgeRecord } from '../../shared/paxos/judge/judge.ts';
import { filmOf } from '../../shared/paxos/replay/film.ts';
import { sessionIndexOf } from '../../shared/paxos/replay/session-index.ts';
import { exampleText } from '../support/example-text.ts';
import { fakeMotion } from './support/stand-ins.ts';

const motion = fakeMotion();

/** The page is drawn when the test says so. */
let frames: ((now: number) => void)[] = [];
let clock = 0;

async function pass(milliseconds: number): Promise<void> {
  clock += milliseconds;
  for (const frame of frames.splice(0)) frame(clock);
  await tick();
}

beforeEach(() => {
  language.choose('en');
  frames = [];
  vi.stubGlobal('requestAnimationFrame', (frame: (now: number) => void) => frames.push(frame));
  vi.stubGlobal('cancelAnimationFrame', () => frames.splice(0));
  vi.spyOn(performance, 'now').mockImplementation(() => clock);
});

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Army 1 attacks alone: its announcements were captured. */
async function show(): Promise<void> {
  const read = readRecord(exampleText('battle-defeat'));
  if (!read.ok) throw new Error('no record');
  const { battle } = judgeRecord(read.record);
  render(Film, { film: filmOf(sessionIndexOf(read.record)), battle, armies: 3, seat: 'P2' });
  await tick();
}

const picture = () => screen.getByRole('img', { name: 'An animation of this game in the valley' }).textContent;
const button = (name: string) => screen.getByRole('button', { name });

test('letters walk, a time is chosen, dawn comes, armies attack; then it can be played again', async () => {
  await show();
  await pass(100);
  expect(screen.getByText('Officer 1 asks, “Will you promise number 1?”')).toBeTruthy();
  await pass(1800);
  expect(screen.getByText('Officer 1 asks, “Will you accept 06:00?”')).toBeTruthy();
  expect(picture()).not.toContain('is chosen');
  await pass(1500);
  expect(picture()).toContain('06:00 is chosen');
  await fireEvent.click(button('Pause animation'));
  await pass(9000);
  expect(picture()).toContain('06:00 is chosen');
  await fireEvent.click(button('Play animation'));
  await pass(4000);
  await pass(4000);
  expect(picture()).toContain('holds');
  expect(picture()).toContain('08:00');
  await fireEvent.click(button('Play animation'));
  await pass(100);
  expect(picture()).not.toContain('holds');
});

test('who wants no motion sees the battle at once', async () => {
  motion.isReduced = true;
  await show();
  expect(picture()).toContain('holds');
  expect(frames).toEqual([]);
});
