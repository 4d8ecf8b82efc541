/** A lesson's seat: its task, the controls that it offers, the camps on its board, and a move that is half made. */
import { cleanup, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { m } from '#messages';
import SeatPicture from '#client/learning/lessons/SeatPicture.svelte';
import { lessonCard } from '#shared/host/class/homework/assignment-views.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { LESSONS } from '../../../../support/built-in-lessons.ts';
import { canTap, control, notebook, settled, stamps, tap } from '../../../support/desk.ts';
import { render } from '../../../support/render.ts';
import { soloLesson, type SoloLesson } from '../../../support/solo-lesson.ts';

beforeEach(() => localStorage.clear());
afterEach(cleanup);

const drawers = () =>
  within(screen.getByRole('navigation', { name: m.table_drawers() }))
    .getAllByRole('button')
    .map(({ textContent }) => textContent.trim());
const task = () => document.querySelector('.task').textContent;
const officers = () => [...document.querySelectorAll('[data-seat^=P]')].map(({ dataset }) => dataset.seat);
const isPressed = (name) => control(name).getAttribute('aria-pressed') === 'true';

/** Makes the move that is asked for, without the page. */
async function moveOn(game: SoloLesson, times = 1): Promise<void> {
  for (let i = 0; i < times; i += 1) {
    expect(await game.model().act(promptedMove(game.view()))).toBeNull();
    await game.wait();
  }
}

describe('the move buttons in a lesson', () => {
  test('of an officer show only the current step’s moves, with every option for its choice', async () => {
    const game = await soloLesson('one-officer', 'P1');
    expect(stamps()).toEqual(['Ask with #1', 'Ask with #2', 'Ask with #3']);
    await moveOn(game, 2);
    expect([stamps(), drawers()]).toEqual([['06:00 is chosen'], ['Goal', 'Rules', 'Notes', 'More']]);
    cleanup();
    await moveOn(await soloLesson('vanished', 'P2'));
    expect(stamps()).toEqual(['Propose 06:00', 'Propose 07:00']);
  });

  test('of the other steps are under More', async () => {
    await moveOn(await soloLesson('one-officer', 'P1'), 2);
    await tap('More');
    expect(['Ask with #2', 'Propose 06:00', 'Stay in camp'].filter(canTap)).toHaveLength(3);
  });

  test('include every kind of move, and Hint from the start, when the step is about choosing the kind of move', async () => {
    await moveOn(await soloLesson('one-after-another', 'P2'));
    expect([stamps(), canTap('Hint')]).toEqual([
      ['Propose 06:00', 'Propose 07:00', '06:00 is chosen', 'Ask again'],
      true,
    ]);
    await tap('Ask again');
    expect(stamps()).toEqual(['Ask with #2', 'Ask with #4', 'Ask with #6', 'Back']);
    await tap('Back');
    expect(stamps()).toContain('06:00 is chosen');
  });

  test('of a general offer both Promise and Refuse', async () => {
    await soloLesson('one-general', 'A2');
    expect(stamps().slice(-2)).toEqual(['Promise', 'Refuse']);
  });

  test('in two-phase commit are only those for voting (a general) or for sending the decision (the officer)', async () => {
    await soloLesson('yes-is-a-promise', 'A2');
    expect(stamps().join()).toMatch(/^Write “prepared”,Write “aborted”,yes[^,]*,no[^,]*$/);
    cleanup();
    const game = await soloLesson('all-or-none', 'P1');
    for (const stamp of [/^prepare/, 'Write “aborted”']) {
      await tap(stamp);
      await game.wait();
    }
    expect(stamps()).toEqual([expect.stringMatching(/^commit/), expect.stringMatching(/^abort/)]);
  });
});

describe('the player’s task in a lesson', () => {
  test('stays on screen from the first move to the last', async () => {
    const game = await soloLesson('one-officer', 'P1');
    for (let i = 0; i < 4; i += 1) {
      expect(task()).toContain(m.task_officer());
      await moveOn(game);
    }
    expect([game.view().cue.task, task()]).toEqual(['obey', expect.stringContaining(m.task_officer())]);
  });

  test.each([
    ['one-general', 'A2', m.task_general_choose],
    ['lost-notebook', 'A2', m.task_general],
    ['two-armies', 'P1', m.task_two_armies],
    ['stubborn-officer', 'P1', () => 'For your eyes only: send 06:00'],
    ['all-or-none', 'P1', m.tpc_task_officer],
    ['one-raid', 'A2', m.tpc_task_general],
  ])('in %s has the right text for seat %s', async (id, seat, words) => {
    await soloLesson(id, seat);
    expect(task()).toContain(words());
  });
});

describe('the officers on the board', () => {
  test.each(LESSONS.map((lesson) => [lesson.id, lesson]))(
    'in the preview picture of the lesson %s are exactly those who take part in it',
    (_, lesson) => {
      for (const setting of [lesson, lessonCard(lesson).lesson]) {
        render(SeatPicture, { setting, role: 'A1' });
        expect(officers()).toEqual(lesson.scene.officers.toSorted());
        cleanup();
      }
    },
  );
});

describe('a notebook entry that is selected but not yet sent', () => {
  const WRITE = 'Write #1 as promised';

  test('survives a reload, and can then be sent with the reply', async () => {
    const game = await soloLesson('one-general', 'A2');
    await tap(WRITE);
    await game.reload();
    expect([notebook(), isPressed(WRITE)]).toEqual([expect.stringContaining('#1'), true]);
    await tap('Promise');
    await game.wait();
    expect([game.view().notebook.promised, isPressed(/^Write/)]).toEqual([1, false]);
  });

  test('survives a reload in two-phase commit', async () => {
    const game = await soloLesson('yes-is-a-promise', 'A2');
    await tap('Write “prepared”');
    await game.reload();
    expect(isPressed('Write “prepared”')).toBe(true);
  });

  test('is synchronised from another tab', async () => {
    await soloLesson('one-general', 'A2');
    await tap(WRITE);
    const written = localStorage.getItem('unsent');
    await tap(WRITE);
    localStorage.setItem('unsent', written);
    dispatchEvent(new StorageEvent('storage', { key: 'unsent' }));
    await settled();
    expect(isPressed(WRITE)).toBe(true);
  });

  test('is not shown in another game in the same seat', async () => {
    const game = await soloLesson('one-general', 'A2');
    await tap(WRITE);
    // Every game of the test's host has the same id.
    localStorage.setItem('unsent', localStorage.getItem('unsent').replace(game.view().header.id, 'an-earlier-game'));
    await game.reload();
    expect(isPressed(WRITE)).toBe(false);
  });

  test.each(['{', '[null]', '[{"values":null}]', '7'])(
    'is cleared if storage holds the invalid value %s',
    async (stored) => {
      localStorage.setItem('unsent', stored);
      await soloLesson('one-general', 'A2');
      expect(isPressed(WRITE)).toBe(false);
    },
  );
});
