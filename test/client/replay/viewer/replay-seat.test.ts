import { cleanup, screen, within } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { Session } from '#client/replay/viewer/open-session.ts';
import type { Viewpoint } from '#client/replay/viewer/track.ts';
import { playBattle } from '../../../../tools/bench/support/battle-table.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { notebook, stamps } from '../../support/desk.ts';
import { castOf } from '../../support/render.ts';
import { exampleSession, gameOf, openDesk, ownSession, sessionOf } from '../../support/replays.ts';
import { isLong } from '../../../support/seeds.ts';

const crossing = exampleSession('story-crossing');

beforeEach(() => localStorage.clear());
afterEach(cleanup);

const open = (session: Session, at: number, as: Viewpoint) => openDesk(session, { at, as }).head;

/** A seat's turning points, other than its moves. */
const marked = (session: Session, as: Viewpoint) =>
  gameOf(session)
    .stops(as)
    .flatMap(({ icon, words }) => (icon === undefined ? [] : [words(castOf({}))]));

describe('as one player saw it', () => {
  test.each(isLong ? seatsOf(3) : (['P1', 'A2'] as const))('%s sees no global information at any position', (seat) => {
    const head = open(crossing, 0, seat);
    for (const seq of [0, 10, 32, 46, 57]) {
      head.seek(seq);
      flushSync();
      expect(screen.queryByRole('heading', { name: 'Space-time diagram' })).toBeNull();
      expect(screen.queryByRole('button', { name: 'Diagram' })).toBeNull();
      expect(document.querySelector('.game, .timeline .chosen, .question')).toBeNull();
      expect(document.body.textContent).not.toMatch(/captured(?!\?)|can still be chosen|since event/i);
      expect(document.querySelector('use[href="#lozenge"]')).toBeNull();
    }
  });

  test('the replay has this player’s own events, at the moments that they have in the record', () => {
    expect(marked(crossing, 'P2')).toEqual([
      expect.stringMatching(/^officer 2 now has the letters to prove that 07:00/),
    ]);
    open(crossing, 46, 'A2');
    expect(document.querySelector('.caption .words').textContent).toContain('#3');
  });

  test('the player’s own mistakes are shown, and nobody else’s', () => {
    const stubborn = exampleSession('story-stubborn');
    expect(marked(stubborn, 'P1').join()).toContain('officer 1 breaks a rule');
    expect(marked(stubborn, 'P2').join()).not.toContain('breaks');
  });

  test('a general sees their notebook with its crossed-out entries, and the current letter', () => {
    const head = open(crossing, 31, 'A2');
    expect(notebook()).toMatch(/crossed out: #1.*#2 07:00/);
    expect(screen.getByRole('article', { name: 'accept, from officer 2' }).textContent).toContain('07:00');
    head.seek(12);
    flushSync();
    expect(notebook()).not.toContain('07:00');
  });

  test('the step before each of a general’s answers shows the letter that it answered', async () => {
    let overtaken = 0;
    for (const seed of ['first', 'second', 'third']) {
      const session = sessionOf(writeRecord(await playBattle({ seed, seats: ['P1', 'P2', 'A1', 'A2'], sets: true })));
      const game = gameOf(session);
      const lines = game.lines('A2');
      const head = open(session, 0, 'A2');
      for (const [i, { events }] of lines.entries()) {
        const letter = events[0]?.type === 'answered' ? game.track('A2').find(events[0].re) : null;
        const before = lines[i - 1];
        if (letter === null || letter.kind === 'announce') continue;
        if (before.events[0].letter !== letter.id) overtaken += 1;
        head.seek(before.last);
        flushSync();
        const name = `${letter.kind}, from officer ${letter.from.slice(1)}`;
        expect(screen.getByRole('article', { name }).textContent).toContain(`#${letter.n}`);
      }
      cleanup();
    }
    expect(overtaken).toBeGreaterThan(0);
  });

  test('an officer sees only the replies that had arrived by then', () => {
    const head = open(crossing, 57, 'P1');
    const cellsOf = (n: number) =>
      [...document.querySelectorAll(`[data-round="${n}"] .cell b`)].map((cell) => cell.textContent.trim());
    expect(cellsOf(3)).toEqual(['accepted', 'accepted', '–']);
    head.seek(12);
    flushSync();
    expect([cellsOf(1).length, cellsOf(2), cellsOf(3)]).toEqual([3, [], []]);
  });

  test.each(['P1', 'A2'] as const)('%s: no move can be made', (seat) => {
    open(crossing, 30, seat);
    expect(document.querySelector('.picture :is(form, textarea, input)')).toBeNull();
    expect(stamps()).toEqual([]);
    const picture = within(document.querySelector('.picture'));
    expect(picture.queryByRole('button', { name: /^(More|Hint)$|, from / })).toBeNull();
  });

  test.each(['P1', 'A2'] as const)('%s: the notes saved for the live game are neither shown nor changed', (seat) => {
    localStorage.setItem(`drafts/${crossing.record.header.id}/${seat}`, '{"notes":{"text":"a secret plan"}}');
    const before = { ...localStorage };
    const head = open(crossing, 30, seat);
    head.seek(57);
    flushSync();
    head.seek(5);
    flushSync();
    expect(document.body.textContent).not.toContain('a secret plan');
    expect({ ...localStorage }).toEqual(before);
  });
});

describe('a player’s own log', () => {
  test('is replayed with its own move numbers, and offers no other viewpoint', () => {
    const own = ownSession('story-crossing', 'A2');
    const head = open(own, 0, 'A2');
    expect(screen.queryByRole('combobox', { name: 'View as' })).toBeNull();
    head.seek(own.log.events.length);
    flushSync();
    expect(screen.getByText(/^Move (\d+) of \1$/)).toBeTruthy();
    expect(screen.getAllByText(/The game is over/).length).toBeGreaterThan(0);
  });

  test('shows the same as the whole record viewed from that player’s seat', () => {
    const own = ownSession('story-crossing', 'A2');
    const table = () => document.querySelector('.picture')?.textContent.replaceAll(/\s+/g, ' ');
    open(own, 10, 'A2');
    const shown = table();
    cleanup();
    open(crossing, 46, 'A2');
    expect(table()).toBe(shown);
  });
});

test.each(['P1', 'P3', 'A3'] as const)('the replay of a finished game shows %s no prompt to act', (seat) => {
  for (const at of [0, 9, 40]) {
    open(crossing, at, seat);
    expect(document.body.textContent).not.toMatch(
      /Ask the generals for a promise|asks for your promise|your army stays in camp/,
    );
    cleanup();
  }
});
