/** Every honest mistake can be made by tapping the board, as easily as the right move, and the referee names it. */
import { cleanup } from '@testing-library/svelte';
import { afterEach, describe, expect, test } from 'vitest';
import { m } from '#messages';
import { hintWords } from '#client/ui/words/explanations.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { hintsOn as commitHintsOn } from '#shared/protocols/two-phase-commit/help.ts';
import { canTap, page, tap, warning } from '../../../support/desk.ts';
import {
  accept,
  chosen,
  crossing,
  GENERALS,
  paxos,
  prepare,
  promised,
  proposedTo,
  twoPhaseCommit,
  type SeatedGame,
} from '../../../support/seated-game.ts';

afterEach(cleanup);

interface Mistake {
  readonly rule: string;
  readonly what: string;
  readonly seat: string;
  /** Plays up to the moment of the mistake. */
  readonly after: (game: SeatedGame) => unknown;
  readonly wrong: readonly (string | RegExp)[];
  readonly right: readonly (string | RegExp)[];
  /** The mistake may be made at the guided level too. */
  readonly unblocked?: true;
}

const write = (n: number) => `Write #${n} as promised`;
const RESEND = ['More', /^Resend/];
const VOTE = 'Write #1 06:00 as accepted';

const asked = (game: SeatedGame) => game.by('P1', prepare(1)).wait();
const outbid = (game: SeatedGame) => game.by('P2', prepare(2, ['A2'])).answer('A2');
/** General 2 has accepted 07:00, which officer 1's promises for #4 report. */
function reported(game: SeatedGame): SeatedGame {
  game.by('P2', prepare(2)).answer(...GENERALS);
  return game
    .by('P2', accept(2, '07:00', ['A2']))
    .answer('A2')
    .by('P1', prepare(4))
    .answer('A1', 'A2');
}
const halfChosen = (game: SeatedGame) => promised(game).by('P1', accept(1, '06:00')).answer('A1');

const GENERAL = { seat: 'A2' };
const OFFICER = { seat: 'P1' };
/** A mistake is a promise, an acceptance or a proposal that shouldn't be made so. A right one takes this many taps. */
const MAX_TAPS = 3;

const PAXOS: readonly Mistake[] = [
  {
    rule: 'G2',
    what: 'promising without writing',
    ...GENERAL,
    after: asked,
    wrong: ['Promise'],
    right: [write(1), 'Promise'],
  },
  {
    rule: 'G8',
    what: 'accepting without writing',
    ...GENERAL,
    after: proposedTo,
    wrong: [write(1), 'Accept'],
    right: [write(1), VOTE, 'Accept'],
  },
  {
    rule: 'G9',
    what: 'not raising the promise',
    ...GENERAL,
    after: proposedTo,
    wrong: [VOTE, 'Accept'],
    right: [write(1), VOTE, 'Accept'],
  },
  {
    rule: 'G4',
    what: 'not reporting',
    ...GENERAL,
    after: (game) => chosen(game).by('P2', prepare(2)).wait(),
    wrong: [write(2), 'Report nothing', 'Promise'],
    right: [write(2), 'Report #1 06:00', 'Promise'],
  },
  {
    rule: 'G1',
    what: 'promising a lower number',
    ...GENERAL,
    after: (game) => asked(outbid(game)),
    wrong: [write(1), 'Promise'],
    right: ['Refuse'],
  },
  {
    rule: 'G3',
    what: 'accepting a lower number',
    ...GENERAL,
    after: (game) => proposedTo(outbid(game)),
    wrong: [VOTE, 'Accept'],
    right: ['Refuse'],
  },
  {
    rule: 'L1',
    what: 'refusing without cause',
    ...GENERAL,
    after: asked,
    wrong: ['Refuse'],
    right: [write(1), 'Promise'],
  },
  {
    rule: 'O1',
    what: 'proposing too early',
    ...OFFICER,
    after: (game) => asked(game).answer('A1'),
    wrong: ['Propose 06:00'],
    right: RESEND,
  },
  {
    rule: 'O1',
    what: 'counting a copy of a promise',
    ...OFFICER,
    after: (game) => copied(asked(game), 'A1'),
    wrong: ['Propose 06:00'],
    right: RESEND,
  },
  {
    rule: 'O2',
    what: 'counting an old reply',
    ...OFFICER,
    after: (game) => asked(game).answer('A1').by('P1', prepare(4)).answer('A2'),
    wrong: ['Propose 06:00 with #4'],
    right: RESEND,
  },
  {
    rule: 'O3',
    what: 'keeping one’s own time',
    ...OFFICER,
    after: reported,
    wrong: ['Propose 06:00'],
    right: ['Propose 07:00'],
  },
  {
    rule: 'O4',
    what: 'taking the lower report',
    ...OFFICER,
    after: crossing,
    wrong: ['Propose 06:00'],
    right: ['Propose 07:00'],
  },
  {
    rule: 'O5',
    what: 'two times under one number',
    ...OFFICER,
    after: (game) => reported(game).answer('A3').by('P1', accept(4, '07:00')),
    wrong: ['More', 'Propose 06:00'],
    right: RESEND,
  },
  {
    rule: 'O7',
    what: 'announcing after one acceptance',
    ...OFFICER,
    after: halfChosen,
    wrong: ['Announce 06:00'],
    right: RESEND,
  },
  {
    rule: 'O7',
    what: 'counting a copy of an acceptance',
    ...OFFICER,
    after: (game) => copied(promised(game).by('P1', accept(1, '06:00')).wait(), 'A1'),
    wrong: ['Announce 06:00'],
    right: RESEND,
  },
  {
    rule: 'X1',
    what: 'ordering without proof',
    ...GENERAL,
    after: (game) => proposedTo(game).answer('A2'),
    wrong: ['More', 'Attack at 06:00'],
    right: ['More', 'Stay in camp'],
    unblocked: true,
  },
];

/** This general's reply arrives twice. */
function copied(game: SeatedGame, general: string): SeatedGame {
  return game.reply(general).copy().wait(60_000);
}

const send = (kind: string, to = GENERALS) => ({ type: 'send', kind, to });
const entry = (state: string) => `Write “${state}”`;
const polled = (game: SeatedGame) => game.by('P1', send('prepare')).wait();
const voted = (game: SeatedGame) => polled(game).answer(...GENERALS);

const TWO_PHASE_COMMIT: readonly Mistake[] = [
  {
    rule: 'T1',
    what: 'committing on a majority',
    ...OFFICER,
    after: (game) => polled(game).answer('A1', 'A2'),
    wrong: [entry('committed')],
    right: [entry('aborted')],
  },
  { rule: 'T2', what: 'committing untold', ...GENERAL, after: voted, wrong: [entry('committed')], right: [/^ask/] },
  { rule: 'T3', what: 'leaving after yes', ...GENERAL, after: voted, wrong: [entry('aborted')], right: [/^ask/] },
  {
    rule: 'T4',
    what: 'changing a decision',
    ...OFFICER,
    after: (game) => voted(game).by('P1', { type: 'write', entry: { state: 'committed' } }),
    wrong: [entry('aborted')],
    right: [/^commit/],
  },
  {
    rule: 'T5',
    what: 'saying yes after leaving',
    ...GENERAL,
    after: (game) => polled(game.by('A2', { type: 'write', entry: { state: 'aborted' } })),
    wrong: [/^yes/],
    right: [/^no/],
  },
  {
    rule: 'T6',
    what: 'saying yes without writing',
    ...GENERAL,
    after: polled,
    wrong: [/^yes/],
    right: [entry('prepared'), /^yes/],
  },
  {
    rule: 'T7',
    what: 'sending an unwritten decision',
    ...OFFICER,
    after: voted,
    wrong: [/^commit/],
    right: [entry('committed'), /^commit/],
  },
];

/** Expects the desk to show the referee's sentence for the move that was stopped. */
function expectWarning(game: SeatedGame, rule: string): void {
  const { view } = game.play;
  const [hint] = (view.header.protocol === undefined ? hintsOn : commitHintsOn)(view, game.aids.at(-1).command);
  expect([hint.rule, warning()]).toEqual([rule, hintWords(hint)]);
}

describe.each(
  [
    ...PAXOS.map((mistake) => ({ ...mistake, newGame: paxos })),
    ...TWO_PHASE_COMMIT.map((mistake) => ({ ...mistake, newGame: twoPhaseCommit })),
  ].map((one) => [one.rule, one.what, one]),
)('a move that breaks rule %s (%s)', (_rule, _what, { rule, seat, after, wrong, right, unblocked, newGame }) => {
  async function tapped(level: string, taps: Mistake['wrong']): Promise<SeatedGame> {
    const game = newGame(seat, { level });
    after(game);
    await game.sit();
    await tap(...taps);
    return game;
  }

  test('gets no warning at the exam level, and is in the verdict', async () => {
    const game = await tapped('exam', wrong);
    expect([warning(), game.aids]).toEqual(['', []]);
    expect(game.broken()).toContain(rule);
    expect(wrong.length).toBeLessThanOrEqual(MAX_TAPS);
  });

  test.each(['coached', 'guided'])('is explained in words at the %s level', async (level) => {
    const game = await tapped(level, wrong);
    const blocks = level === 'guided' && unblocked === undefined;
    expectWarning(game, rule);
    expect(page()).not.toMatch(/\b[GOLXTD]\d{1,2}\b|[Cc]laim/);
    expect([game.moves, game.objections, game.aids]).toMatchObject([[], [rule], [{ type: 'stopped' }]]);
    expect(canTap(m.letter_anyway())).toBe(!blocks);
    if (blocks) return;
    await tap(m.letter_anyway());
    expect(game.broken()).toContain(rule);
  });

  test('has a correct alternative that gets no warning', async () => {
    const game = await tapped('guided', right);
    expect(right.length).toBeLessThanOrEqual(MAX_TAPS);
    expect([warning(), game.objections.at(-1), game.broken()]).toEqual(['', null, []]);
  });
});

test('announcing a time without proof counts as a separate mistake, with its own warning', async () => {
  const game = await halfChosen(paxos('P1')).sit();
  await tap('Announce 06:00');
  expect(game.broken()).toEqual(['O7', 'O8']);
  cleanup();
  const claim = { type: 'claim', n: 1, value: '06:00', evidence: [] };
  await halfChosen(paxos('P1', { level: 'coached' }))
    .by('P1', claim)
    .sit();
  await tap('Announce 06:00');
  expect(warning()).toBe(m.remark_O8({ time: '06:00' }));
});

test('a general can still refuse a low prepare after their attempt to promise it was blocked', async () => {
  const game = await asked(outbid(paxos('A2', { level: 'guided' }))).sit();
  await tap(write(1), 'Promise');
  expectWarning(game, 'G1');
  await tap('Refuse');
  expect([warning(), game.moves]).toMatchObject(['', [{ entry: {}, reply: { kind: 'reject', promised: 2 } }]]);
  expect(game.broken()).toEqual([]);
});

test.each([
  ['G1', paxos, 'A2', (game) => asked(outbid(game)), ['Promise']],
  ['D1', paxos, 'A2', asked, [write(1), 'More', 'No reply']],
  ['D2', paxos, 'A2', proposedTo, [write(1), VOTE, 'More', 'No reply']],
  [
    'T11',
    twoPhaseCommit,
    'P1',
    (game) => voted(game).by('P1', { type: 'write', entry: { state: 'aborted' } }),
    [/^prepare/],
  ],
])(
  'a harmless but unusual move (rule %s) gets a warning, but is never blocked',
  async (rule, newGame, seat, after, taps) => {
    const game = await after(newGame(seat, { level: 'guided' })).sit();
    await tap(...taps);
    expectWarning(game, rule);
    await tap(m.letter_anyway());
    expect([warning(), game.broken()]).toEqual(['', [rule]]);
  },
);

test('proposing a time that two empty promises allow, though a third reports another, is sent at once with a note', async () => {
  const game = await reported(paxos('P1', { level: 'guided' }))
    .answer('A3')
    .sit();
  await tap('Propose 06:00');
  expect(game.broken()).toEqual(['D4']);
  expect(warning()).toMatch(/safe only because .*generals 1 and 3 /);
});
