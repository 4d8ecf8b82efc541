import { cleanup, fireEvent, screen, within } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { FormDrafts } from '../../client/letters/form-drafts.svelte.ts';
import type { Session } from '../../client/replay/open-session.ts';
import type { Viewpoint } from '../../client/replay/track.ts';
import { castOf } from '../../client/protocols.ts';
import { seatsOf } from '../../shared/game/seats.ts';
import { exampleSession, gameOf, openDesk, ownSession } from './support/replays.ts';
import { isLong } from '../support/seeds.ts';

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
  test.each(isLong ? seatsOf(3) : (['P1', 'A2'] as const))('%s: nothing that is global, at no event', (seat) => {
    const head = open(crossing, 0, seat);
    for (const seq of [0, 10, 32, 46, 57]) {
      head.seek(seq);
      flushSync();
      expect(screen.queryByRole('heading', { name: 'Space-time diagram' })).toBeNull();
      expect(screen.queryByRole('button', { name: 'Diagram' })).toBeNull();
      expect(document.querySelector('.game, .slider .diamond')).toBeNull();
      expect(document.body.textContent).not.toMatch(/captured(?!\?)|can still be chosen|since event/i);
      expect(document.querySelector('use[href="#lozenge"]')).toBeNull();
    }
  });

  test('the replay has this player’s own events, under the numbers that they have in the record', () => {
    expect(marked(crossing, 'P2')).toEqual([expect.stringMatching(/^officer 2 now knows that 07:00/)]);
    open(crossing, 46, 'A2');
    expect(screen.getByText(/^Event 4\d of 57$/)).toBeTruthy();
  });

  test('its own mistakes are told, and nobody else’s', () => {
    const stubborn = exampleSession('story-stubborn');
    expect(marked(stubborn, 'P1').join()).toContain('officer 1 breaks a rule');
    expect(marked(stubborn, 'P2').join()).not.toContain('breaks');
  });

  test('a general: its letters opened, its notebook with what it struck out, the letter of the moment', () => {
    const head = open(crossing, 31, 'A2');
    expect(screen.queryByRole('button', { name: /^Open the letter/ })).toBeNull();
    const notebook = () => within(screen.getByRole('region', { name: 'Your notebook' }));
    expect(notebook().getByText('#2, 07:00')).toBeTruthy();
    expect(notebook().getByText('struck out: #1')).toBeTruthy();
    expect(screen.getByRole('heading', { name: 'accept #2, 07:00' })).toBeTruthy();
    head.seek(12);
    flushSync();
    expect(notebook().queryByText('#2, 07:00')).toBeNull();
  });

  test('an officer: what it wrote, and what came in answer', async () => {
    open(crossing, 57, 'P1');
    expect(screen.getByRole('list', { name: 'Replies to accept #3, 07:00' })).toBeTruthy();
    await fireEvent.click(screen.getByRole('button', { name: 'Letters' }));
    const letters = within(screen.getByRole('dialog', { name: 'Letters' }));
    expect(letters.getByRole('rowheader', { name: /^prepare #1/ })).toBeTruthy();
    expect(letters.getByRole('rowheader', { name: /^accept #3, 07:00/ })).toBeTruthy();
    expect(letters.getByText('#2, 07:00')).toBeTruthy();
  });

  test.each(['P1', 'A2'] as const)('%s: nothing can be written, sealed or sent', (seat) => {
    open(crossing, 30, seat);
    expect(document.querySelector('.picture :is(form, textarea, input)')).toBeNull();
    expect(screen.queryByRole('button', { name: /^(Seal|Submit|Write|Edit|Give|Reply)/ })).toBeNull();
  });

  test.each(['P1', 'A2'] as const)('%s: drafts of the game that is on are neither read nor touched', (seat) => {
    const drafts = new FormDrafts(crossing.record.header.id, seat);
    drafts.write('notes', { text: 'a secret plan' });
    drafts.write('compose', { n: '3' });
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

describe('what a player kept of its own', () => {
  test('is replayed by the numbers of its own log, with its own eyes only', () => {
    const own = ownSession('story-crossing', 'A2');
    const head = open(own, 0, 'A2');
    expect(screen.queryByRole('combobox', { name: 'View as' })).toBeNull();
    head.seek(own.log.events.length);
    flushSync();
    expect(screen.getByText('Event 13 of 13')).toBeTruthy();
    expect(screen.getAllByText('The game is over').length).toBeGreaterThan(0);
  });

  test('shows at each place what the whole record shows with that player’s eyes', () => {
    const own = ownSession('story-crossing', 'A2');
    const table = () => document.querySelector('.picture')?.textContent.replaceAll(/\s+/g, ' ');
    open(own, 10, 'A2');
    const shown = table();
    cleanup();
    open(crossing, 46, 'A2');
    expect(table()).toBe(shown);
  });
});

test.each(['P1', 'P3', 'A3'] as const)('a finished game tells %s nothing to do', (seat) => {
  for (const at of [0, 9, 40]) {
    open(crossing, at, seat);
    expect(document.body.textContent).not.toMatch(
      /Ask the generals for a promise|Open (the|your new) letter|your army will hold/,
    );
    cleanup();
  }
});
