/** The player: one board, one caption, and controls that step through a game's moves. */
import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { keepApart, pointOn } from '../../../../client/ui/board/layout.ts';
import { language } from '../../../../client/platform/i18n/language.svelte.ts';
import { campText, caption, exampleSession, openDesk } from '../../support/replays.ts';

const crossing = exampleSession('story-crossing');
const stubborn = exampleSession('story-stubborn');

afterEach(() => {
  cleanup();
  language.choose('en');
});

const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const texts = (selector: string) => [...document.querySelectorAll(selector)].map((one) => one.textContent.trim());
const seatsWith = (selector: string) =>
  [...document.querySelectorAll(`[data-seat] ${selector}`)].map((one) => one.closest('[data-seat]').dataset.seat);

describe('the controls', () => {
  test('go from one move to the next and back, and stop at the end', async () => {
    const { head } = openDesk(crossing);
    expect(caption()).toContain('There are 3 armies.');
    for (let i = 0; i < 14; i += 1) await press('Next move');
    expect(head.seq).toBe(32);
    expect(screen.getByText(/^Turning point 5 of/)).toBeTruthy();
    expect(caption()).toMatch(/^General 2 and general 3 accepted #2\s07:00, and so it was chosen\.$/);
    expect(screen.getByText(/^From this moment the time is fixed/)).toBeTruthy();
    await press('Previous move');
    expect(head.seq).toBe(31);
    for (let i = 0; i < 15; i += 1) await press('Next move');
    expect(head.seq).toBe(57);
    expect(screen.getByRole('button', { name: 'Next move' }).getAttribute('aria-disabled')).toBe('true');
  });

  test('step through every move of the list, which numbers them from 1', async () => {
    openDesk(stubborn);
    const numbers = texts('.seq').slice(1);
    expect(numbers).toEqual(Array.from({ length: 24 }, (_, i) => `${i + 1}`));
    for (const number of numbers) {
      await press('Next move');
      expect(texts('[aria-current] .seq')).toEqual([number]);
    }
  });

  test('tell an event that lies between two moves', () => {
    openDesk(crossing, { at: 29 });
    expect(caption()).toBe('Accept #2, 07:00 from officer 2 reaches general 2');
  });

  test('have a slider that says where it is, in the language of the page', async () => {
    const { head } = openDesk(crossing);
    const slider = screen.getByRole('slider');
    await fireEvent.input(slider, { target: { value: '13' } });
    expect(head.seq).toBe(31);
    expect(slider.getAttribute('aria-valuetext')).toBe(`Move 13 of 25: ${caption()}`);
    language.choose('zh');
    flushSync();
    expect(slider.getAttribute('aria-valuetext')).toMatch(/^第 13 步，共 25 步：.*将军2/);
  });

  test('mark a broken rule only if there was one', () => {
    openDesk(crossing);
    expect([texts('.slider .diamond').length, texts('.slider .warn').length]).toEqual([1, 0]);
    cleanup();
    openDesk(stubborn);
    expect(texts('.slider .warn')).not.toEqual([]);
  });

  test('tell a follower nothing of what is to come', () => {
    openDesk(stubborn, { at: 32, presenter: { follows: true, onrejoin: () => undefined } });
    expect(texts('.slider i')).toEqual([]);
    expect(document.body.textContent).not.toMatch(/Turning point|broken/);
  });
});

describe('the board', () => {
  test('shows each notebook, each round and who knows, forwards and back', () => {
    const { head } = openDesk(crossing, { at: 46 });
    expect(campText('A2')).toContain('promised #3 accepted #2 07:00');
    expect(campText('P1')).toContain('asks #3 1 of 2 promises');
    expect(campText('P2')).toContain('proposes #2 07:00 knows 07:00');
    head.seek(0);
    flushSync();
    expect(['A2', 'P2'].map(campText)).toEqual([
      expect.stringMatching(/nothing yet$/),
      expect.stringMatching(/no number$/),
    ]);
  });

  test('is gold only for one number’s majority, and shows a second time as a conflict', () => {
    const { head } = openDesk(stubborn);
    const at = (seq: number) => {
      head.seek(seq);
      flushSync();
      return [seatsWith('.chosen'), seatsWith('.conflict')];
    };
    expect(at(31)).toEqual([[], []]);
    expect(at(32)).toEqual([['A2', 'A3'], []]);
    expect(at(57)).toEqual([['A3'], ['A1', 'A2']]);
  });

  test('has no gold for a majority that holds one time under different numbers', () => {
    const { head } = openDesk(exampleSession('trap-same-time'));
    const [first] = exampleSession('trap-same-time').index.drawing.chosen;
    head.seek((first?.seq ?? Infinity) - 1);
    flushSync();
    expect([texts('.page b').length > 2, seatsWith('.chosen')]).toEqual([true, []]);
  });

  test('says what a wrong notebook should say', () => {
    openDesk(exampleSession('break-g1'), { at: 14 });
    expect(texts('.note.fault')).toEqual([expect.stringMatching(/^should be: #\d/)]);
  });

  test('shows the letters of an act together, and marks one that is captured', () => {
    const { head } = openDesk(crossing, { at: 1 });
    expect(texts('.valley .slip .hidden')).toEqual([1, 2, 3].map((n) => `officer 1 to general ${n}: prepare #1`));
    head.seek(8);
    flushSync();
    expect(texts('.valley .captured .hidden')).toEqual([expect.stringMatching(/general 3.*captured/)]);
  });

  test('keeps letters on one road from covering each other', () => {
    const layout = { far: ['A1', 'A2', 'A3'], near: ['P1'], width: 390, height: 220 } as const;
    const letters = [0, 0, 0].map((progress) => ({ from: 'P1', to: 'A2', progress }) as const);
    const ys = keepApart(layout, letters, { width: 80, height: 38 })
      .map(({ progress }) => pointOn(layout, 'P1', 'A2', progress).y)
      .sort((a, b) => a - b);
    expect(Math.min(ys[1] - ys[0], ys[2] - ys[1])).toBeGreaterThanOrEqual(38);
  });

  test('shows two-phase commit’s notebooks, doubts and raids', () => {
    const session = exampleSession('two-phase-commit/blocked-after-commit');
    openDesk(session, { at: session.index.events.find(({ type }) => type === 'crashed').seq });
    expect(campText('P1')).toMatch(/raided committed$/);
    expect(campText('A2')).toMatch(/prepared in doubt$/);
  });

  test.each([
    ['battle-earned', 1, 2, 0],
    ['battle-defeat', 0, 0, 2],
    ['battle-stalemate', 0, 0, 0],
    ['two-phase-commit/all-ready', 1, 3, 0],
    ['two-phase-commit/one-veto', 0, 0, 0],
  ])('ends %s with the battle, and shows none of it before', (name, ...drawn) => {
    const { head } = openDesk(exampleSession(name), { at: 1 });
    const counts = () => ['.rays', '.arrow:not(.repelled)', '.arrow.repelled'].map((one) => texts(one).length);
    expect(counts()).toEqual([0, 0, 0]);
    head.seek(head.last);
    flushSync();
    expect(counts()).toEqual(drawn);
  });
});

test('players are named on the board, in captions and on lanes, exactly as they wrote their names', async () => {
  const names = new Map([
    ['P2', 'bell <b>hooks</b>'],
    ['A2', 'Ann'],
  ]);
  const { head } = openDesk(crossing, { at: 34, names });
  expect(caption()).toMatch(/^bell <b>hooks<\/b> got the proof that 07:00/);
  expect(campText('A2')).toMatch(/^Ann general 2/);
  head.seek(32);
  flushSync();
  expect(caption()).toContain('Ann and general 3 accepted');
  await fireEvent.click(screen.getByRole('tab', { name: 'Diagram' }));
  expect(texts('.heads text')).toEqual(expect.arrayContaining(['Ann', expect.stringMatching(/^bel.*…$/)]));
});
