import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import AgendaBar from '#client/class/meetings/agenda/AgendaBar.svelte';
import { firstDebriefCursor } from '#client/platform/net/debrief-follow.svelte.ts';
import { AGENDAS, SLIDES, type AgendaView, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { dashboardView, fakeModel, ROOM } from '../../support/dashboard.ts';
import { agenda } from '../../support/agenda.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const MISSIONS = { at: 3, games: 'on', gamesAt: 3 } as const;

function barAt(position: Partial<AgendaView>, steps: readonly MeetingStep[] = AGENDAS[50], phase = 'playing') {
  const view = dashboardView({ agenda: agenda(position, steps) });
  const { model, taught } = fakeModel(view);
  Object.assign(model, { rooms: new Map([[ROOM, { view: { phase } }]]) });
  const props = { model, view, onnext: vi.fn() };
  const { rerender } = render(AgendaBar, props);
  const moveTo = (next: Partial<AgendaView>) => rerender({ view: { ...view, agenda: agenda(next, steps) } });
  return { ...props, taught, moveTo, rerender };
}

const button = (name: RegExp | string) => screen.getByRole('button', { name });
const click = (name: RegExp | string, detail = 1) => fireEvent.click(button(name), { detail });
const key = (name: string, rest = {}) => fireEvent.keyDown(document.activeElement ?? document, { key: name, ...rest });
const wait = (milliseconds: number) => vi.advanceTimersByTimeAsync(milliseconds);
const go = (from: number, to: number) => ({ type: 'go', from, to });

describe('the Back button', () => {
  test('is shown at the very start, but does nothing', async () => {
    const { taught } = barAt({});
    await click('Back');
    expect([button('Back').getAttribute('aria-disabled'), taught]).toEqual(['true', []]);
  });

  test.each([
    [1, 'Arrival'],
    [2, 'Briefing'],
    [3, 'Warm-up'],
    [4, 'Nights'],
    [5, 'Discussion'],
    [6, 'Exit ticket'],
  ])('leads from step %i to "%s"', async (at, name) => {
    const { taught } = barAt({ at });
    await click(`Back ${name}`);
    expect(taught).toEqual([go(at, at - 1)]);
  });

  test('says that it pauses the games, and Next then resumes them without a delay', async () => {
    const { taught, moveTo } = barAt(MISSIONS);
    expect(screen.getByRole('button', { description: /pauses the games/ }).textContent).toContain('Back');
    await moveTo({ at: 2, games: 'paused', gamesAt: 3 });
    await click(/^Next: Resume games/);
    expect(taught).toEqual([{ ...go(2, 3), preview: true }]);
  });
});

test.each([
  ['PageDown', { slide: 2, beat: 0 }, { type: 'slide', slide: 2, beat: 1 }],
  ['PageDown', { slide: 2, beat: 3 }, { type: 'slide', slide: 3 }],
  ['PageDown', { slide: 2, beat: 9 }, { type: 'slide', slide: 3 }],
  ['PageDown', { slide: 5, beat: 0 }, go(1, 2)],
  ['PageUp', { slide: 3, beat: 1 }, { type: 'slide', slide: 3 }],
  ['PageUp', { slide: 3, beat: 0 }, { type: 'slide', slide: 2, beat: 3 }],
])('in the briefing, %s at %j sends %j', async (name, place, command) => {
  const { taught } = barAt({ at: 1, ...place });
  await key(name);
  expect(taught).toEqual([command]);
});

describe('two presses in a row', () => {
  test('a double click takes one step, however slow it is', async () => {
    const { taught, moveTo } = barAt({ at: 5 });
    await click(/^Back/);
    await moveTo({ at: 4 });
    await wait(900);
    await click(/^Back/, 2);
    expect(taught).toEqual([go(5, 4)]);
  });

  test('the second click of a double click is ignored on other buttons too', async () => {
    const { taught } = barAt({ at: 2 });
    await click(/^Next/);
    await click('Join code', 2);
    expect(taught).toEqual([{ ...go(2, 3), preview: true }]);
  });

  test('a key that is pressed twice quickly or held down advances one step only, even after the view updates', async () => {
    const { taught, moveTo } = barAt({ at: 0 });
    await key('PageDown');
    await moveTo({ at: 1 });
    await wait(450);
    await key('PageDown');
    await wait(2000);
    await key('PageDown', { repeat: true });
    expect(taught).toEqual([go(0, 1)]);
  });

  test('a key press just after a slow server reply to the previous one is ignored', async () => {
    const { model, moveTo } = barAt({ at: 0 });
    const teach = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 2000, null)));
    Object.assign(model, { teach });
    await key('PageDown');
    await wait(2100);
    await moveTo({ at: 1 });
    await key('PageDown');
    expect(teach).toHaveBeenCalledOnce();
  });

  test('slides can be turned three times a second, but fast presses stop at the last slide', async () => {
    const { taught, moveTo } = barAt({ at: 1 });
    for (const slide of [1, 5, 5]) {
      await key('PageDown');
      await moveTo({ at: 1, slide });
      await wait(300);
    }
    expect(taught).toEqual([1, 2].map((slide) => ({ type: 'slide', slide })));
  });
});

describe('ending the games', () => {
  test('Next warns that it ends the games, waits for five seconds, and can be undone until then', async () => {
    const { taught } = barAt(MISSIONS);
    await click(/^Next: Start discussion Ends the/);
    await wait(4000);
    await key('PageDown');
    await click('Undo');
    await key('PageUp');
    await wait(9000);
    expect(taught).toEqual([]);
    await key('PageDown');
    await wait(5000);
    expect(taught).toEqual([go(3, 4)]);
  });

  test('the pending Next is cancelled if another page moves the class to another step during the countdown', async () => {
    const { taught, moveTo } = barAt(MISSIONS);
    await click(/^Next/);
    await moveTo({ at: 4 });
    await wait(9000);
    expect(taught).toEqual([]);
  });

  test('there is no warning or delay once the games are over', async () => {
    const { taught } = barAt(MISSIONS, AGENDAS[50], 'over');
    expect(button(/^Next/).textContent).not.toContain('Ends');
    await click(/^Next/);
    expect(taught).toEqual([go(3, 4)]);
  });

  test('a jump past paused games has the same warning and delay', async () => {
    const { taught } = barAt({ at: 1, games: 'paused', gamesAt: 3 });
    await click(/Exit ticket$/);
    expect(screen.getByText(/^Ends the games/)).toBeTruthy();
    await click('Go to this step');
    expect(taught).toEqual([]);
    await wait(5000);
    expect(taught).toEqual([go(1, 5)]);
  });
});

describe('while a finished game is replayed to the class in a debrief', () => {
  async function presenting(halts: unknown) {
    const { model, taught, moveTo } = barAt({ at: 2 });
    const debrief = {
      cursor: firstDebriefCursor('a'),
      goesOn: true,
      leading: false,
      halts,
      step: vi.fn(),
      finish: vi.fn(),
    };
    Object.assign(model, { debrief });
    await moveTo({ at: 2 });
    return { debrief, taught };
  }

  test('Next goes to the game’s next turning point, and Back from the first one ends the debrief', async () => {
    const { debrief, taught } = await presenting({ session: 'a', positions: [{ seq: 9, at: 0 }] });
    await click(/^Next: Next turning point/);
    expect(debrief.step).toHaveBeenCalledExactlyOnceWith(1);
    await wait(1000);
    await click('Back End debrief');
    expect([debrief.finish.mock.calls.length, taught]).toEqual([1, []]);
  });

  test('a page that hasn’t loaded the game warns that Next skips the rest of the debrief', async () => {
    const { debrief, taught } = await presenting(null);
    await click(/Skips the rest of the debrief/);
    expect([debrief.finish.mock.calls.length, taught]).toEqual([1, [{ ...go(2, 3), preview: true }]]);
  });
});

test('Page Down doesn’t advance the class while a text field has the focus', async () => {
  const { taught } = barAt({});
  const field = document.body.appendChild(document.createElement('textarea'));
  field.focus();
  await key('PageDown');
  field.remove();
  expect(taught).toEqual([]);
});

test('after the last step, Next becomes “End the meeting”, which can be undone and ignores Page Down', async () => {
  const { moveTo, taught } = barAt({ at: 5 }, AGENDAS[50], 'over');
  const next = button(/^Next/);
  await moveTo({ at: 6 });
  expect(button(/End the meeting/)).toBe(next);
  await key('PageDown');
  await wait(6000);
  await click(/End the meeting/);
  await click('Undo');
  await wait(6000);
  expect(taught).toEqual([]);
  await click(/End the meeting/);
  await wait(6000);
  expect(taught).toEqual([{ type: 'next-meeting', from: 1, recess: true }]);
});

describe.each([
  ['the meeting', { at: 6 }, /End the meeting/, { type: 'next-meeting', from: 1, recess: true }],
  ['the games', MISSIONS, /^Next/, go(3, 4)],
])('during the countdown that ends %s', (_, position, name, command) => {
  const asksFirst = () => !dispatchEvent(new Event('beforeunload', { cancelable: true }));
  function hide() {
    vi.spyOn(document, 'hidden', 'get').mockReturnValueOnce(true);
    document.dispatchEvent(new Event('visibilitychange'));
  }

  test.each([
    ['is hidden', hide],
    ['is closed', () => dispatchEvent(new Event('pagehide'))],
    ['gives way to another', cleanup],
  ])('a page that %s sends the delayed command at once, and only once', async (_, leave) => {
    const { taught } = barAt(position);
    await click(name);
    leave();
    expect(taught).toEqual([command]);
    dispatchEvent(new Event('pagehide'));
    await wait(9000);
    expect(taught).toEqual([command]);
  });

  test('an instructor who goes to another page is not brought back to the dashboard', async () => {
    const { taught, onnext } = barAt(position);
    await click(name);
    cleanup();
    await wait(9000);
    expect([taught, onnext.mock.calls]).toEqual([[command], []]);
  });

  test('the browser asks before leaving, until the server has answered', async () => {
    const { model } = barAt(position);
    Object.assign(model, { teach: () => new Promise((resolve) => setTimeout(resolve, 60_000, null)) });
    const asked = [asksFirst()];
    await click(name);
    for (const milliseconds of [1000, 30_000, 60_000]) {
      await wait(milliseconds);
      asked.push(asksFirst());
    }
    expect(asked).toEqual([false, true, true, false]);
  });

  test('after Undo, leaving asks nothing and sends nothing', async () => {
    const { taught } = barAt(position);
    await click(name);
    await click('Undo');
    expect(asksFirst()).toBe(false);
    cleanup();
    expect(taught).toEqual([]);
  });

  test.each([true, false])(
    'the prompt for which section is meeting comes first, and decides whether to send (answered: %s)',
    async (answers) => {
      const { model, taught } = barAt(position);
      const askSitting = vi.fn(() => Promise.resolve(answers));
      Object.assign(model, { needsSittingFor: () => true, askSitting });
      await click(name);
      await wait(0);
      expect(askSitting).toHaveBeenCalledOnce();
      cleanup();
      expect(taught).toEqual(answers ? [command] : []);
    },
  );
});

test('between two meetings, Page Down from a presentation clicker sends no command', async () => {
  const { view, rerender, taught } = barAt({});
  await rerender({ view: { ...view, recess: { meeting: 1, section: null } } });
  await key('PageDown');
  expect(taught).toEqual([]);
});

describe('the agenda bar’s list of steps', () => {
  test('Escape closes the “Go to this step” prompt without sending a command', async () => {
    const { taught } = barAt({ at: 1 });
    await click('Exit ticket');
    button('Go to this step').focus();
    await key('Escape');
    expect(screen.queryByRole('button', { name: 'Go to this step' })).toBeNull();
    expect([document.activeElement, taught]).toEqual([button('Exit ticket'), []]);
  });

  test('a step with a limit counts down, and one without counts up', () => {
    barAt({ at: 1, elapsed: 60_000 });
    expect(screen.getByRole('button', { name: /^Briefing 6:00$/ })).toBeTruthy();
    cleanup();
    barAt({ at: 2, elapsed: 60_000 }, AGENDAS.free);
    expect(screen.getByRole('button', { name: /^Discussion 1:0[01]$/ })).toBeTruthy();
  });

  test('HTML in a step’s title is shown as plain text', () => {
    barAt({}, [...AGENDAS[20], { kind: 'slides', minutes: 2, title: '<b>Raft</b>', slides: ['Hi'] }]);
    expect(within(screen.getByRole('list')).getByText('<b>Raft</b>')).toBeTruthy();
  });
});

test('a hidden bar still handles a clicker’s keys, and appears only while it offers Undo', async () => {
  const { rerender } = barAt(MISSIONS);
  await rerender({ isHidden: true });
  expect(screen.queryByRole('region')).toBeNull();
  await key('PageDown');
  await click('Undo');
  expect(screen.queryByRole('region')).toBeNull();
});

test('“Notes” opens the full speaker notes of the current slide', async () => {
  barAt({ at: 1, slide: SLIDES.indexOf('failure') });
  await click(/^Notes/);
  expect(screen.getByRole('group', { name: 'Your notes' }).textContent).toMatch(/why a later officer can’t change/);
});
