/** Why a chosen time can't be replaced: two rows to predict, and four links. Each wrong link has a game that breaks it. */
import { acceptorOf, armiesOf, quorumOf } from '#shared/engine/game/seats.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import type { Cell, Row, Table } from '#shared/protocols/paxos/table/table.ts';
import { m } from '#messages';
import type { BallotRow } from './induction.ts';

export const GENERALS = armiesOf(3);
export const CHOSEN: BallotRow = { n: 2, value: '07:00', asked: [2, 3], accepted: [2, 3] };
const LEFTOVER: BallotRow = { n: 1, value: '09:00', asked: [1, 2], accepted: [1] };
/** The time that the later officers want. */
export const WISH = '08:00';
export const TIMES = [LEFTOVER.value, CHOSEN.value, WISH];

/** The last row overwrites a vote for the chosen number, so the next majority doesn't hear of that number at all. */
const THIRD: BallotRow = { n: 3, value: CHOSEN.value, asked: [1, 3], accepted: [3] };
const FOURTH: BallotRow = { n: 4, value: CHOSEN.value, asked: [1, 3], accepted: [] };

/** The rows so far, and the one whose time the student predicts. */
export const PREDICTIONS = [
  { rows: [LEFTOVER, CHOSEN], next: THIRD, question: m.argument_third },
  { rows: [LEFTOVER, CHOSEN, THIRD], next: FOURTH, question: m.argument_fourth },
] as const;

type Deed = Omit<Cell, 'general'>;

const NONE: Deed = { state: 'unasked' };
const ACCEPTS: Deed = { state: 'accepted' };
const LOST: Deed = { state: 'captured' };
const REFUSES: Deed = { state: 'refused' };
const reportsAndAccepts = (report: Pair | null): Deed => ({ state: 'accepted', promise: { report } });
const cited = (deed: Deed): Deed => ({ ...deed, isCited: true });

/** Lays rounds out as a table, and marks those that a majority has accepted. */
function gameOf(...rounds: readonly (readonly [round: Pick<Row, 'n' | 'value' | 'broke'>, ...Deed[]])[]): Table {
  const isChosen = ([, ...deeds]: (typeof rounds)[number]): boolean =>
    deeds.filter(({ state }) => state === 'accepted').length >= quorumOf(GENERALS.length);
  return rounds.map((round): Row => {
    const [{ n, value, broke }, ...deeds] = round;
    const verdict = round === rounds.find(isChosen) ? 'chosen' : 'clash';
    const cells = deeds.map((deed, i) => ({ general: acceptorOf(i + 1), ...deed }));
    return { n, value, broke, officer: null, cells, ...(isChosen(round) && { verdict }) };
  });
}

const RIVAL = { n: 3, value: WISH };
const WON = [CHOSEN, NONE, ACCEPTS, ACCEPTS] as const;

/** Round 3 follows general 1's report instead of this one from general 3. */
const revivedDespite = (shared: Deed): Table =>
  gameOf([LEFTOVER, ACCEPTS, NONE, NONE], WON, [
    { n: 3, value: LEFTOVER.value },
    cited(reportsAndAccepts(LEFTOVER)),
    NONE,
    shared,
  ]);

export interface Claim {
  readonly id: string;
  readonly words: () => string;
  /** The right claim has none. */
  readonly refutation?: { readonly words: () => string; readonly game: Table };
}

export interface Link {
  readonly question: () => string;
  readonly claims: readonly Claim[];
}

const wrong = (id: string, words: () => string, why: () => string, game: Table): Claim => ({
  id,
  words,
  refutation: { words: why, game },
});

/**
 * The right claims stand in different places, so that no habit of pressing finds them all. The links are asked beside the
 * third round's promises, so the shared general is general 3 in every game.
 */
export const LINKS: readonly Link[] = [
  {
    question: m.argument_meets,
    claims: [
      wrong(
        'everyone',
        m.argument_everyone,
        m.argument_everyone_why,
        gameOf(WON, [RIVAL, cited(reportsAndAccepts(null)), NONE, ACCEPTS]),
      ),
      wrong(
        'announced',
        m.argument_announced,
        m.argument_announced_why,
        gameOf(WON, [{ ...RIVAL, broke: 'O1' }, ACCEPTS, NONE, ACCEPTS]),
      ),
      { id: 'overlap', words: m.argument_overlap },
    ],
  },
  {
    question: m.argument_then,
    claims: [
      wrong(
        'knows',
        m.argument_knows,
        m.argument_knows_why,
        gameOf([CHOSEN, NONE, LOST, cited(ACCEPTS)], [RIVAL, reportsAndAccepts(null), reportsAndAccepts(null), NONE]),
      ),
      { id: 'reports', words: m.argument_reports },
      wrong(
        'blocks',
        m.argument_blocks,
        m.argument_blocks_why,
        gameOf(
          [CHOSEN, NONE, LOST, ACCEPTS],
          [{ n: 3, value: null }, { state: 'promised', promise: { report: null } }, LOST, cited(REFUSES)],
        ),
      ),
    ],
  },
  {
    question: m.argument_late,
    claims: [
      { id: 'promise', words: m.argument_promise },
      wrong(
        'ordered',
        m.argument_ordered,
        m.argument_ordered_why,
        gameOf(
          [CHOSEN, NONE, ACCEPTS, cited({ ...ACCEPTS, blow: 'late' })],
          [RIVAL, reportsAndAccepts(null), NONE, cited(reportsAndAccepts(null))],
        ),
      ),
      wrong(
        'once',
        m.argument_once,
        m.argument_once_why,
        gameOf([LEFTOVER, ACCEPTS, NONE, NONE], [CHOSEN, REFUSES, ACCEPTS, NONE], [RIVAL, REFUSES, REFUSES, ACCEPTS]),
      ),
    ],
  },
  {
    question: m.argument_differ,
    claims: [
      wrong('first', m.argument_first, m.argument_first_why, revivedDespite(reportsAndAccepts(CHOSEN))),
      wrong(
        'commonest',
        m.argument_commonest,
        m.argument_commonest_why,
        revivedDespite(cited(reportsAndAccepts(CHOSEN))),
      ),
      { id: 'highest', words: m.argument_highest },
    ],
  },
];
