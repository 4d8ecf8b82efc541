/** Small games that the diagnosis could easily get wrong, and false explanations that the checker must catch. */
import { describe, expect, test } from 'vitest';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import { chosen, NOON, opened, SIX } from '../naive/openings.ts';
import { book, pair, Story } from '../naive/story.ts';
import { faultsIn } from './checker.ts';
import { pagesOf, type Pages } from './pages.ts';

/** The pages of a game, in which the checker must find no fault. */
function explained({ header, events }: Story): Pages {
  const pages = pagesOf({ header: { format: RECORD_FORMAT, ...header }, events });
  expect(faultsIn(pages)).toEqual([]);
  return pages;
}

/** Each move as its player, its rule and its sequels' rules, such as "A1 G8 G4". */
const named = (moves: readonly Mistake[] = []): readonly string[] =>
  moves.map(({ by, rule, sequels }) => [by, rule, ...sequels.map((one) => one.rule)].join(' '));

describe('grades', () => {
  test('a mistake keeps the lesser violations of its move', () => {
    const story = new Story();
    story.answer(story.prepare('P1', 'A1', 1), book(2), { promise: pair(1, SIX) });
    expect(named(explained(story).account.mistakes)).toEqual(['A1 G6 D1']);
  });

  test('a hidden report follows from the unwritten acceptance, not from a later move that only lowered the promise', () => {
    const story = opened();
    story.answer(story.accept('P1', 'A1', 1, SIX), book(1), 'accepted');
    story.write('A1', book(0));
    story.promised('P2', 'A1', 2);
    expect(named(explained(story).account.mistakes)).toEqual(['A1 G8 G4', 'A1 G10']);
  });

  test('rain is no cause of what a general does once the notebook is right again', () => {
    const story = opened();
    story.rain('A1');
    story.answer(story.prepare('P2', 'A1', 2), book(1), { promise: null });
    story.voted('P1', 'A1', 1, SIX);
    const { mistakes, rain } = explained(story).account;
    expect([named(rain), named(mistakes)]).toEqual([['A1 G10'], ['A1 G2 G3']]);
  });

  test('an honest answer after rain is no mistake, although another has changed the notebook in between', () => {
    const story = new Story();
    const older = story.voted('P1', 'A1', 1, SIX);
    story.voted('P2', 'A1', 2, SIX);
    story.rain('A1');
    story.answer(older, book(1, pair(1, SIX)), 'accepted');
    story.promised('P3', 'A1', 3, pair(1, SIX));
    expect(named(explained(story).account.rain)).toEqual(['A1 G10 G5']);
  });

  test('a refusal isn’t told as rain, if the rain erased nothing', () => {
    const story = new Story();
    story.rain('A1');
    story.write('A1', book(2));
    story.answer(story.prepare('P1', 'A1', 1), book(2), { reject: 2 });
    const { slowMoves, rain } = explained(story).account;
    expect([named(rain), named(slowMoves)]).toEqual([[], ['A1 L1 L2']]);
  });
});

describe('the causes of a split', () => {
  test('leave out an officer whose own number another had taken', () => {
    const story = new Story();
    story.voted('P2', 'A3', 1, NOON);
    for (const general of ['A1', 'A2'] as const) story.promised('P1', general, 1);
    for (const general of ['A1', 'A2'] as const) story.voted('P1', general, 1, SIX);
    story.promised('P3', 'A3', 3, pair(1, NOON));
    story.promised('P3', 'A2', 3, pair(1, SIX));
    for (const general of ['A2', 'A3'] as const) story.voted('P3', general, 3, NOON);
    expect(named(explained(story).account.failure?.causes)).toEqual(['P2 O1']);
  });

  test('include a broken promise that a hasty officer should have waited for', () => {
    const story = new Story();
    story.voted('P1', 'A1', 1, SIX);
    story.promised('P2', 'A3', 2);
    story.voted('P2', 'A3', 2, NOON);
    story.promised('P2', 'A2', 2);
    story.answer(story.accept('P1', 'A2', 1, SIX), book(2, pair(1, SIX)), 'accepted');
    story.voted('P2', 'A2', 2, NOON);
    expect(named(explained(story).account.failure?.causes)).toEqual(['P2 O1', 'A2 G3']);
  });

  test('include a hidden vote that would have misled a hasty officer who had waited', () => {
    const story = chosen();
    story.answer(story.prepare('P2', 'A2', 2), book(2, pair(1, SIX)), { promise: null });
    story.voted('P2', 'A2', 2, NOON);
    const proposal = story.accept('P2', 'A3', 2, NOON);
    story.promised('P2', 'A3', 2);
    story.answer(proposal, book(2, pair(2, NOON)), 'accepted');
    expect(named(explained(story).account.failure?.causes)).toEqual(['A2 G4', 'P2 O1']);
  });

  test('leave out a third proposal under the same number, which nobody accepted', () => {
    const story = chosen();
    story.accept('P3', 'A3', 1, '07:00');
    for (const general of ['A2', 'A3'] as const) story.voted('P2', general, 1, NOON);
    expect(named(explained(story).account.failure?.causes)).toEqual(['P2 O1 O6', 'A2 G7']);
  });

  test('are sought first in the rounds that didn’t keep the chosen time', () => {
    const story = new Story();
    for (const general of ['A1', 'A2'] as const) story.voted('P1', general, 1, SIX);
    story.voted('P2', 'A2', 2, NOON);
    for (const general of ['A2', 'A3'] as const)
      story.answer(story.prepare('P3', general, 3), book(3, general === 'A2' ? pair(2, NOON) : null), {
        promise: null,
      });
    for (const general of ['A2', 'A3'] as const) story.voted('P3', general, 3, NOON);
    expect(named(explained(story).account.failure?.causes)).toEqual(['P2 O1']);
  });
});

describe('a lost army', () => {
  test('is blamed only on the false reports that added up to a proof, which no page calls one', () => {
    const story = new Story();
    for (const general of ['A1', 'A2'] as const)
      story.answer(story.prepare('P1', general, 4), book(4), { promise: pair(1, SIX) });
    story.answer(story.prepare('P1', 'A3', 4), book(4), { promise: pair(2, SIX) });
    story.order(1, SIX);
    const { failure, points } = explained(story).account;
    expect(named(failure?.causes)).toEqual(['A1 G6', 'A2 G6']);
    expect(points.map(({ type }) => type)).not.toContain('proved');
  });

  test('has a proof that points at no round, if its officer claimed one that nobody began', () => {
    const story = new Story();
    story.claim('P1', 1, SIX);
    story.announce('P1', 'A1', SIX);
    story.order(1, SIX);
    expect(explained(story).witness?.steps.flatMap(({ rounds }) => rounds)).toEqual([]);
  });

  test('keeps its earlier guess in the corrected game, and takes it back', () => {
    const story = new Story();
    story.order(3, SIX);
    story.order(3, NOON);
    const [{ game }] = explained(story).corrections;
    expect(game?.record.events.slice(0, 2).map(({ value }) => value)).toEqual([SIX, null]);
  });
});

describe('the checker catches', () => {
  /** General 2 hides 06:00, so 12:00 is chosen too. Officer 3's proposal without promises comes to nothing. */
  function split(): Pages {
    const story = chosen();
    story.accept('P3', 'A1', 3, NOON);
    story.answer(story.prepare('P2', 'A2', 2), book(2, pair(1, SIX)), { promise: null });
    story.promised('P2', 'A3', 2);
    for (const general of ['A2', 'A3'] as const) story.voted('P2', general, 2, NOON);
    return explained(story);
  }

  const LIES: Readonly<Record<string, (pages: Pages) => void>> = {
    'Each cause made a difference': ({ account }) => (account.failure.causes = account.mistakes),
    'Correcting the causes prevents the split': ({ account }) =>
      (account.failure.causes = account.mistakes.slice(0, 1)),
    'The failure is the first one': ({ account }) => (account.failure.seq -= 1),
    'Every violation has exactly one grade': ({ account }) => account.slowMoves.push(account.mistakes[0]),
    'The officer held that many promises': ({ account }) => (account.mistakes[0].promises = 1),
    'The table has the rounds': ({ witness }) => witness.table.shift(),
    'It chooses one time': ({ corrections: [{ game }], record }) => (game.record = record),
  };

  test.each(Object.entries(LIES))('a page that says falsely: %s', (says, lie) => {
    const pages = split();
    lie(pages);
    expect(faultsIn(pages)).toContainEqual(expect.stringContaining(says));
  });
});
