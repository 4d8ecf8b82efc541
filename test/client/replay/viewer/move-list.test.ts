/** The move list: its rounds, what it folds, and what it must not give away. */
import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import { flushSync } from 'svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { playBattle } from '../../../../tools/bench/support/battle-table.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { randomGame } from '../../../support/random-game.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { exampleSession, gameOf, openDesk, pressButton, sessionOf } from '../../support/replays.ts';

beforeEach(() => localStorage.clear());
afterEach(cleanup);

/** An element's text as it is seen, without what only a screen reader gets. */
function seen(element) {
  const copy = element.cloneNode(true);
  for (const hidden of copy.querySelectorAll('.hidden, .seq')) hidden.remove();
  return copy.textContent.replaceAll(/\s+/g, ' ').trim();
}
const all = (selector) => [...document.querySelectorAll(`.moves ${selector}`)].map(seen);
const groups = () =>
  [...document.querySelectorAll('.moves li')].map((group) =>
    [...group.querySelectorAll('.number, button')].map(seen).join(' | '),
  );

function sloppySession(seed, length = Infinity) {
  const { header, events } = randomGame(seed, { slips: 0.12, length: 160 });
  return sessionOf(writeRecord({ header: { format: RECORD_FORMAT, ...header }, events: events.slice(0, length) }));
}

async function hideFuture() {
  await fireEvent.click(screen.getByLabelText('Hide what comes next'));
}

test('overlapping rounds stay in the order of time, and each one’s first move says how it ended', () => {
  openDesk(exampleSession('story-crossing'));
  expect(groups().slice(0, 5)).toEqual([
    'The game begins',
    expect.stringMatching(
      /^#1 \| Officer 1 asks for promises 06:00, 1 acceptance \| General 1 promises \| General 2 promises \| Prepare #1 .* captured$/,
    ),
    expect.stringMatching(
      /^#2 \| Officer 2 asks for promises 07:00 chosen \| General 2 promises \| General 3 promises \| Prepare #2 /,
    ),
    '#1 | Officer 1 proposes 06:00 | General 1 accepts | General 2 refuses',
    expect.stringMatching(
      /^#2 \| Officer 2 proposes 07:00 \| General 2 accepts \| General 3 accepts \| Officer 2 got proof/,
    ),
  ]);
  expect([...document.querySelectorAll('.moves .seq')].slice(1, 4).map(seen)).toEqual(['1', '2', '3']);
});

test('a screen reader gets each move as a whole sentence', () => {
  openDesk(exampleSession('story-crossing'));
  expect(screen.getByRole('button', { name: 'General 2 refuses #1, having promised #2' })).toBeTruthy();
});

test('a round that chose a second time says so, and the move to blame is named', () => {
  openDesk(exampleSession('story-stubborn'));
  expect(all('.outcome').slice(1)).toEqual(['07:00 chosen', '06:00 chosen too']);
  expect(all('.wrong')).toEqual([expect.stringMatching(/^Officer 1 proposes #3 06:00.*This broke agreement\.$/)]);
});

test('the result of a broken game leads back to the move that broke it, and so does a cell that shows a mistake', async () => {
  const session = exampleSession('break-g4');
  const { head } = openDesk(session, { at: Infinity });
  const current = () => document.querySelector('.moves [aria-current]');
  await fireEvent.click(document.querySelector('.result h2 button'));
  expect(seen(current())).toContain('This broke agreement.');
  head.go(Infinity);
  flushSync();
  await fireEvent.click(document.querySelector('.cell.broke'));
  expect(seen(current())).toContain('This broke agreement.');
});

describe('routine moves', () => {
  const battle = async () =>
    sessionOf(writeRecord(await playBattle({ seed: 'fold', seats: ['P2', 'A1'], sets: true })));

  test('are folded until the playhead reaches them, and fold again behind it', async () => {
    const { head } = openDesk(await battle());
    const before = all('.fold');
    expect(before.join()).toMatch(/\d routine moves/);
    await fireEvent.click([...document.querySelectorAll('.fold')].at(-1));
    expect(all('.fold')).toHaveLength(before.length - 1);
    expect(all('.move').join()).toContain('orders their army');
    head.go(0);
    flushSync();
    expect(all('.fold')).toEqual(before);
  });

  test('include copies and the replies that they repeat', () => {
    openDesk(exampleSession('copies'));
    expect(all('.fold').join()).toMatch(/\d repeats?/);
  });

  test('never include a mistake', () => {
    let mistakes = 0;
    for (const seed of seedsFrom(1, 16)) {
      const session = sloppySession(seed);
      const faults = gameOf(session)
        .lines('all')
        .filter(({ fault }) => fault);
      openDesk(session);
      expect(all('.wrong'), `seed ${seed}`).toHaveLength(faults.length);
      mistakes += faults.length;
      cleanup();
    }
    expect(mistakes).toBeGreaterThan(0);
  });

  test('are not folded in a side line', async () => {
    const stubborn = exampleSession('story-stubborn');
    openDesk(stubborn, { at: gameOf(stubborn).opening('all') });
    expect(all('.fold').length).toBeGreaterThan(1);
    await pressButton(/^What if officer 1 had proposed/);
    await expect.poll(() => all('.side .move').join()).toContain('was chosen under');
    expect(all('.side .fold')).toEqual([]);
  });
});

describe('under “Hide what comes next”', () => {
  test('a round shows its time and its result only once they have happened', async () => {
    const { head } = openDesk(exampleSession('story-crossing'), { at: 12 });
    await hideFuture();
    expect(all('.outcome')).toEqual([]);
    head.go(34);
    flushSync();
    expect(all('.outcome')).toEqual(['06:00, 1 acceptance', '07:00 chosen']);
  });

  test('the move to blame isn’t named before agreement has broken', async () => {
    const stubborn = exampleSession('story-stubborn');
    openDesk(stubborn, { at: gameOf(stubborn).opening('all') });
    await hideFuture();
    expect(all('li').join()).not.toMatch(/broke agreement|chosen too/);
  });

  test('the results are those of a game that stops at the playhead', () => {
    let rounds = 0;
    const resultsOf = (session, until) => {
      const game = gameOf(session);
      const whole = { index: session.index, verdict: game.verdict };
      const resultOf = game.part.rounds.results({ track: game.track('all'), whole, until, isOver: false });
      return ['P1', 'P2', 'P3'].flatMap((officer) => [1, 2, 3, 4, 5, 6].map((n) => resultOf({ officer, n })));
    };
    for (const seed of seedsFrom(1, 30)) {
      const session = sloppySession(seed);
      const length = Math.ceil(session.record.events.length / 2);
      const shorter = resultsOf(sloppySession(seed, length), Infinity);
      expect(resultsOf(session, session.record.events[length - 1].seq), `seed ${seed}`).toEqual(shorter);
      rounds += shorter.filter(Boolean).length;
    }
    expect(rounds).toBeGreaterThan(0);
  });
});

describe('as one seat saw it', () => {
  test('a round’s result is known only to an officer who could prove it', () => {
    const outcomes = (as) => {
      cleanup();
      openDesk(exampleSession('story-crossing'), { as });
      return all('.outcome');
    };
    expect(outcomes('P1')).toEqual(['06:00, result unknown', '07:00 chosen']);
    expect(outcomes('A2')).toEqual(['06:00, result unknown', '07:00, result unknown', '07:00, result unknown']);
  });

  test('the rounds are the same from the whole record as from that seat’s own log', () => {
    const rounds = () => [...all('.number'), ...all('.outcome')];
    for (const seed of seedsFrom(1, 6)) {
      const session = sloppySession(seed);
      const as = ['P1', 'A2'][seed % 2];
      openDesk(session, { as });
      const fromRecord = rounds();
      cleanup();
      const { header, events } = perspectiveOf(session.index, as);
      openDesk({ kind: 'own', protocol: session.protocol, log: { header, seat: as, events } }, { as });
      expect(rounds(), `seed ${seed}`).toEqual(fromRecord);
      cleanup();
    }
  });
});
