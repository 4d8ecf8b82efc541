/** The steps in which the rooms play: Nights and Everyone plays. */
import { paxos } from '../../support/class-protocols.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import Nights from '#client/class/meetings/steps/missions.svelte';
import PlayEditor from '#client/class/meetings/steps/PlayEditor.svelte';
import Play from '#client/class/meetings/steps/play.svelte';
import { stepViewsOf } from '#client/class/meetings/steps/table.ts';
import type { GamesStatus, PlayStep } from '#shared/class/meetings/agenda/agenda.ts';
import { dashboardRoom, fakeClass, type DashboardRoom } from '../../support/board.ts';
import { settled } from '../../support/fake-socket.ts';
import { agenda } from '../../support/agenda.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';

let rooms: readonly DashboardRoom[] = [];
afterEach(() => {
  cleanup();
  for (const { model } of rooms) model.close();
});

const PLAY = { kind: 'play', minutes: 10, lesson: null } as const;
const NIGHTS = { kind: 'missions', minutes: 10 } as const;
const AGAIN = { type: 'go', from: 3, to: 3 };
const button = (name: string) => screen.queryByRole('button', { name });

async function classWith(games: GamesStatus, ...phases: readonly ('playing' | 'over')[]) {
  rooms = await Promise.all(phases.map((phase, i) => dashboardRoom(`ROOM0${i}`, { phase })));
  const { model, view, teach } = fakeClass(rooms, { agenda: agenda({ at: 3, elapsed: 0, games }) });
  return { at: { model, view, protocol: paxos }, teach, onroom: vi.fn() };
}

describe('the dashboard', () => {
  test('offers “Play again” only once every room’s game is over', async () => {
    const running = await classWith('on', 'playing', 'over');
    render(Play, { ...running.at, onroom: running.onroom });
    expect(screen.getByText('1 playing')).toBeTruthy();
    expect(button('Play again')).toBeNull();
    cleanup();
    const { at, teach, onroom } = await classWith('on', 'over', 'over');
    render(Play, { ...at, onroom });
    await fireEvent.click(button('Play again'));
    expect(teach).toHaveBeenCalledExactlyOnceWith(AGAIN);
  });

  test('says that a step is finished, and offers “Play on”', async () => {
    const { at, teach, onroom } = await classWith('none', 'over');
    render(Nights, { ...at, step: NIGHTS, onroom });
    expect(screen.getByText(/This step is finished/)).toBeTruthy();
    await fireEvent.click(button('Play on'));
    expect(teach).toHaveBeenCalledExactlyOnceWith({ ...AGAIN, preview: true });
  });

  test('offers nothing that would end or resume the paused games of a later step', async () => {
    const { at, onroom } = await classWith('paused', 'playing');
    render(Play, { ...at, onroom });
    expect(screen.getByText(/A later step’s games are paused/)).toBeTruthy();
    expect(['Play on', 'Play again', 'Pause all', 'Resume all'].filter(button)).toEqual([]);
  });
});

test.each([PLAY, NIGHTS])('leaving a $kind step warns only while its games are under way', async (step) => {
  const { nextWarning, backWarning } = stepViewsOf(step);
  const running = { ...(await classWith('on', 'playing')).at, step };
  expect(nextWarning(running)).toContain('for good');
  expect(backWarning(running)).toContain('pauses the games');
  const over = { ...(await classWith('on', 'over')).at, step };
  expect([nextWarning(over), backWarning(over)]).toEqual(['', '']);
});

describe('choosing what everyone plays', () => {
  async function edit(step: PlayStep) {
    const { model, view } = fakeClass([], { lessons: [{ id: 'our-own', title: { en: 'Our own' } }] });
    const onchange = vi.fn();
    render(PlayEditor, { model, view, protocol: paxos, step, onchange });
    await settled();
    return onchange;
  }
  const choice = () => screen.getByLabelText<HTMLSelectElement>('What everyone plays');
  const choose = (name: string) =>
    fireEvent.change(choice(), { target: { value: screen.getByRole<HTMLOptionElement>('option', { name }).value } });
  const BASE = { kind: 'play', minutes: 7, notes: 'Mine' } as const;

  test.each([
    ['Two officers at the same time', 'crossing'],
    ['Our own', 'our-own'],
    ['A game without a lesson', null],
  ])(
    'choosing “%s” sets the step’s lesson and drops its custom settings, but keeps its other fields',
    async (name, lesson) => {
      const onchange = await edit({ ...BASE, settings: ROOM_DEFAULTS });
      await choose(name);
      expect(onchange.mock.lastCall).toStrictEqual([{ ...BASE, lesson }]);
    },
  );

  test('the instructor’s settings replace the lesson, and are stored in the step', async () => {
    const chosen = await edit({ ...BASE, lesson: 'crossing' });
    await choose('A game with your settings');
    expect(chosen.mock.lastCall).toStrictEqual([{ ...BASE, settings: ROOM_DEFAULTS }]);
    cleanup();
    const changed = await edit({ ...BASE, settings: ROOM_DEFAULTS });
    await fireEvent.click(screen.getByLabelText('Silent'));
    expect(changed.mock.lastCall).toEqual([{ ...BASE, settings: { ...ROOM_DEFAULTS, level: 'exam' } }]);
  });

  test('a lesson that the class doesn’t have is named, with a warning', async () => {
    await edit({ ...BASE, lesson: 'a-colleagues' });
    expect(choice().selectedOptions[0]?.textContent).toBe('a-colleagues');
    expect(screen.getByText(/This lesson isn’t available/)).toBeTruthy();
  });
});
