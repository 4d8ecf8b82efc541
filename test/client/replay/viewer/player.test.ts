/** The player: one board, one caption, and controls that step through a game's moves. */
import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { playBattle } from '../../../../tools/bench/support/battle-table.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { generalStanding } from '#client/protocols/paxos/boards/standing.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { campText, caption, exampleSession, openDesk, sessionOf, showDiagram } from '../../support/replays.ts';

const crossing = exampleSession('story-crossing');
const stubborn = exampleSession('story-stubborn');

afterEach(() => {
  cleanup();
  localStorage.clear();
  language.choose('en');
});

const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const texts = (selector: string) => [...document.querySelectorAll(selector)].map((one) => one.textContent.trim());
const seatsWith = (selector: string) =>
  [...document.querySelectorAll(`[data-seat] ${selector}`)].map((one) => one.closest('[data-seat]').dataset.seat);

describe('the controls', () => {
  test('go from one move to the next and back, and stop at the end', async () => {
    const { head } = openDesk(crossing);
    expect(caption()).toContain('2 of the 3 generals');
    for (let i = 0; i < 14; i += 1) await press('Next move');
    expect(head.seq).toBe(32);
    expect(caption()).toMatch(/^General 2 and general 3 accepted #2\s07:00, so it was chosen\.$/);
    expect(screen.getByText(/^The time is now fixed/)).toBeTruthy();
    await press('Previous move');
    expect(head.seq).toBe(31);
    for (let i = 0; i < 15; i += 1) await press('Next move');
    expect(head.seq).toBe(57);
    expect(screen.getByRole('button', { name: 'Next move' }).getAttribute('aria-disabled')).toBe('true');
  });

  test.each([
    ['Next move', 1],
    ['Previous move', -1],
  ])('repeat “%s” while it is held, and go no further when it is let go', async (name, by) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => vi.useRealTimers());
    openDesk(crossing, { at: 32 });
    const button = screen.getByRole('button', { name });
    const moved = () => by * (Number(screen.getByRole('slider').value) - 14);
    async function hold(milliseconds: number) {
      await fireEvent.pointerDown(button, { button: 0 });
      await vi.advanceTimersByTimeAsync(milliseconds);
      await fireEvent.pointerUp(button);
      await fireEvent.click(button, { detail: 1 });
      await vi.advanceTimersByTimeAsync(1000);
    }
    await hold(1000);
    expect(moved()).toBe(4);
    await hold(100);
    expect(moved()).toBe(5);
  });

  test('step through every move of the list, and show each one there, even if it was folded', async () => {
    openDesk(stubborn);
    for (let move = 1; move <= 24; move += 1) {
      await press('Next move');
      expect(screen.getByText(`Move ${move} of 24`)).toBeTruthy();
      expect(texts('.moves [aria-current]')).toHaveLength(1);
    }
  });

  test('go to the first and the last move, in the order that players usually have', async () => {
    openDesk(stubborn, { at: 30 });
    const labels = [...document.querySelectorAll('.controls > button')].map((one) => one.getAttribute('aria-label'));
    expect(labels).toEqual(['First move', 'Previous move', 'Play', 'Next move', 'Last move']);
    await press('Last move');
    expect(screen.getByText('Move 24 of 24')).toBeTruthy();
    await press('First move');
    expect(screen.getByText('Move 0 of 24')).toBeTruthy();
  });

  test('caption an event that lies between two moves', () => {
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
});

describe('the timeline', () => {
  const phases = () => texts('.timeline li');

  test('shows when a time was chosen, when someone first knew, and when agreement broke', () => {
    openDesk(stubborn);
    expect(phases()).toEqual([
      'nothing\u00a0is\u00a0chosen, from move 0',
      '◆ 07:00 chosen, from move 14',
      '◆ 07:00 known, from move 15',
      '✕ 07:00\u00a0and\u00a006:00, from move 22',
    ]);
    expect(texts('.timeline .mistake')).toHaveLength(1);
  });

  test('shows no later events to someone who is following a presenter', () => {
    openDesk(stubborn, { at: 32, presenter: { follows: true, onrejoin: () => undefined } });
    expect([phases().length, texts('.timeline .mistake')]).toEqual([2, []]);
    expect(document.body.textContent).not.toMatch(/broken|2 knows|known,/);
  });

  test.each([
    ['A3', []],
    ['P2', [expect.stringMatching(/^knows 07:00/)]],
  ])('viewed as %s, shows only what that seat knew', (as, shown) => {
    openDesk(stubborn, { as });
    expect(phases()).toEqual(shown);
  });

  test('shows a two-phase commit game going from undecided to “not all or none”', () => {
    openDesk(exampleSession('two-phase-commit/break-t3'));
    expect(phases().join()).toMatch(/^undecided.*not all or none/);
  });
});

describe('the table of each general’s answer to each ballot number', () => {
  const cells = () => [...document.querySelectorAll('button.cell')].map((one) => one.getAttribute('aria-label'));

  test('shows nothing that happens after the current position', () => {
    openDesk(stubborn, { at: 3 });
    expect(cells()).toEqual([1, 2, 3].map((n) => `general ${n}, #1: on its way`));
  });

  test.each([
    ['general 3, #2: accepted', /^General 2 and general 3 accepted #2/],
    ['general 2, #1: refused', /^Officer 2 outbid officer 1/],
    ['general 3, #3: captured', /^Prepare #3 .* is captured/],
  ])('jumps to the matching move when the cell “%s” is clicked', async (name, told) => {
    openDesk(stubborn, { at: 57 });
    await fireEvent.click(screen.getByRole('button', { name: new RegExp(`^${name}`) }));
    expect(caption()).toMatch(told);
  });
});

describe('the board', () => {
  test('shows each notebook and who knows the chosen time, also after seeking backwards', () => {
    const { head } = openDesk(crossing, { at: 46 });
    expect(campText('A2')).toContain('promised #3 accepted #2 07:00');
    expect(campText('P2')).toContain('knows 07:00');
    head.seek(0);
    flushSync();
    expect(['A2', 'P2'].map(campText)).toEqual([
      expect.stringMatching(/nothing yet$/),
      expect.stringMatching(/officer 2$/),
    ]);
  });

  test('marks a time as chosen only for a majority under one number, and a second time as a conflict', () => {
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

  test('keeps an acceptance marked when a later round chooses the same time again', () => {
    const chosen = ['06:00', '06:00', '07:00', '07:00'].map((value, i) => ({ n: i + 1, value }));
    const looks = chosen.map((accepted) => {
      const notebook = { promised: accepted.n, accepted };
      return generalStanding(notebook, notebook, chosen).look;
    });
    expect(looks).toEqual(['chosen', 'chosen', 'conflict', 'conflict']);
  });

  test('doesn’t mark a time as chosen when a majority holds it under different numbers', () => {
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

  test('shows the letters of one move together, and marks one that is captured', () => {
    const { head } = openDesk(crossing, { at: 1 });
    const letters = () => texts('.valley .slip').map((one) => one.replaceAll(/\s+/g, ' '));
    expect(letters()).toEqual([1, 2, 3].map((n) => `prepare #1 from officer 1 ↑ to general ${n}`));
    head.seek(8);
    flushSync();
    expect(letters()).toContain('prepare #1 from officer 1 ↑ to general 3 captured');
  });

  test('shows a promise that never reached its officer as held by the red army', async () => {
    const session = sessionOf(writeRecord(await playBattle({ seed: 'a', seats: ['P1', 'P2', 'A1'], sets: true })));
    const { seq } = session.index.events.find(({ letter }) => letter?.kind === 'accept' && letter.n === 2);
    openDesk(session, { at: seq });
    expect(texts('.slip.held').join()).toMatch(/promise #2 \(#1, 0.:00\).*officer 2\s+held/s);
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
  ])('draws the battle’s outcome at the end of %s, and not before', (name, ...drawn) => {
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
  expect(caption()).toMatch(/^bell <b>hooks<\/b> got proof that 07:00/);
  expect(campText('A2')).toMatch(/^Ann promised/);
  head.seek(32);
  flushSync();
  expect(caption()).toContain('Ann and general 3 accepted');
  await showDiagram();
  expect(texts('.diagram text')).toEqual(expect.arrayContaining(['Ann', expect.stringMatching(/^bel.*…$/)]));
});
