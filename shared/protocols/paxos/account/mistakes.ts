/** Lists each mistake in a game of Paxos once, with details from the record. */
import { armyOf, proposersOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import {
  sortViolations,
  type SortedViolations,
  type Mistake as AnyMistake,
  type MoveRef,
} from '#shared/engine/replay/account.ts';
import { arrivedBy } from '#shared/engine/replay/letter-trails.ts';
import { countUpTo } from '#shared/engine/replay/value-timeline.ts';
import type { Verdict } from '../judge/verdict.ts';
import type { Claimed } from '../events.ts';
import { samePair, voteIn, type Letter, type Pair } from '../letters.ts';
import { isOwnNumber } from '../own-numbers.ts';
import type { SessionIndex } from '../replay/session-index.ts';
import type { RuleId } from '../rules.ts';
import type { IndexedGame } from './ballots.ts';

/** The second officer to use a ballot number violates O6, even if that officer owns the number. */
interface Reuse {
  readonly n: number;
  readonly first: MoveRef;
  readonly meantFor: Proposer;
}

/** The two values that an officer sent under one number (O5). */
interface Switch {
  readonly n: number;
  readonly before: string;
  readonly value: string;
}

/** An order to attack a fort, based on letters that didn't prove a choice (O7). */
interface UnprovenOrder {
  readonly pair: Pair;
  /** How many generals the officer's letters showed to have accepted that pair. */
  readonly shown: number;
  /** The different numbers under which they showed its value, in ascending order. */
  readonly numbers: readonly number[];
  /** The armies checked the proof, and didn't attack. */
  readonly isRefused: boolean;
}

/** The optional fields need the record. */
export interface Mistake extends AnyMistake<RuleId> {
  readonly letter?: Letter | undefined;
  /** The time that the move proposed, claimed, announced or ordered. */
  readonly value?: string | undefined;
  /** A general's reply had arrived twice when the officer counted a majority. */
  readonly hasCopy?: boolean;
  /** The highest-numbered report that the officer held, and didn't follow. */
  readonly ignored?: (MoveRef & { readonly pair: Pair }) | undefined;
  readonly order?: UnprovenOrder;
  readonly reuse?: Reuse;
  readonly switched?: Switch;
}

/** Breaking one of these rules corrupts a general's notebook, and so makes the later answers wrong too. */
const SPOIL_NOTEBOOK: readonly RuleId[] = ['G2', 'G3', 'G7', 'G8', 'G9', 'G10'];

export function mistakeDetailsOf(
  { violations, blame, battle }: Verdict,
  game: IndexedGame | null,
): SortedViolations<RuleId> & { readonly mistakes: readonly Mistake[] } {
  const blamed = new Set(blame.map(({ seq }) => seq));
  const faults = sortViolations(violations, ({ seq, rule, root }) => {
    // A move that the verdict blames is a separate mistake, because it needs its own correction.
    if (blamed.has(seq)) return [];
    // One tap both claims and announces, so an unproven announcement (O8) belongs to the unproven claim (O7).
    if (rule === 'O8') return ['O7'];
    return root ? [] : SPOIL_NOTEBOOK;
  });
  const mistakes = withOrders(faults.mistakes, battle.armies.length);
  return { ...faults, mistakes: game === null ? mistakes : mistakes.map((one) => detailed(game, one)) };
}

/** At a fort, one tap is a claim, an announcement to each other seat and an order, with no event between them. */
function withOrders(mistakes: readonly Mistake[], armies: number): readonly Mistake[] {
  const orders = mistakes.filter(({ rule }) => rule === 'X1');
  const ordersOf = ({ rule, by, seq }: Mistake): readonly Mistake[] =>
    orders.filter((one) => rule === 'O7' && one.seq === seq + 2 * armies && one.by === `army ${armyOf(by as Seat)}`);
  const joined = new Set(mistakes.flatMap(ordersOf));
  return mistakes
    .filter((one) => !joined.has(one))
    .map((one) => ({ ...one, sequels: [...one.sequels, ...ordersOf(one)] }));
}

function detailed(game: IndexedGame, mistake: Mistake): Mistake {
  const { events, seqs } = game.index;
  const event = events[countUpTo(seqs, mistake.seq - 1)];
  switch (event?.type) {
    case 'ordered':
      // The referee charges the army, but one of its players gave the order.
      return { ...mistake, by: event.by, value: event.value ?? undefined };
    case 'claimed':
      return {
        ...mistake,
        value: event.value,
        hasCopy: repliedTwice(game, mistake, 'accepted', event),
        ...(game.fort && { order: unprovenOrder(game, event) }),
      };
    case 'answered':
      return { ...mistake, letter: event.reply ?? undefined };
    case 'sent': {
      const { letter } = event;
      if (letter.kind === 'prepare') return { ...mistake, letter, ...clashOf(game, mistake, letter) };
      const { value } = letter;
      const hasCopy =
        letter.kind === 'announce'
          ? repliedTwice(game, mistake, 'accepted', { value })
          : repliedTwice(game, mistake, 'promise', { n: letter.n });
      if (letter.kind === 'accept' && (mistake.rule === 'O3' || mistake.rule === 'O4'))
        return { ...mistake, letter, value, ignored: highestReport(game, mistake, letter.n) };
      return { ...mistake, letter, value, hasCopy, ...clashOf(game, mistake, letter) };
    }
    default:
      return mistake;
  }
}

function unprovenOrder({ trails }: IndexedGame, { by, seq, n, value }: Claimed): UnprovenOrder {
  const held = trails
    .filter((trail) => trail.letter.to === by && arrivedBy(trail, seq) && voteIn(trail.letter)?.value === value)
    .map(({ letter }) => letter);
  const pair = { n, value };
  return {
    pair,
    shown: new Set(held.filter((letter) => samePair(voteIn(letter), pair)).map(({ from }) => from)).size,
    numbers: [...new Set(held.flatMap((letter) => voteIn(letter)?.n ?? []))].sort((a, b) => a - b),
    isRefused: !trails.some(({ letter, sent }) => letter.kind === 'announce' && sent === seq + 1),
  };
}

function highestReport({ ballots }: IndexedGame, { by, seq }: Mistake, n: number): Mistake['ignored'] {
  return ballots
    .find((one) => one.n === n && one.officer === by)
    ?.trails.filter((trail) => arrivedBy(trail, seq))
    .flatMap(({ letter, sent }) =>
      letter.kind === 'promise' && letter.accepted ? { seat: letter.from, seq: sent, pair: letter.accepted } : [],
    )
    .sort((a, b) => b.pair.n - a.pair.n)[0];
}

/** It takes two letters under one number to break O5 or O6. This finds what the first one said. */
function clashOf(
  { ballots, tonight, index: { header } }: IndexedGame,
  { rule }: Mistake,
  letter: Letter,
): Pick<Mistake, 'reuse' | 'switched'> {
  if (letter.kind === 'announce') return {};
  const { n, from } = letter;
  if (rule === 'O5' && letter.kind === 'accept') {
    const before = tonight.find((one) => one.n === n && one.officer === from)?.proposal?.value;
    return before === undefined ? {} : { switched: { n, before, value: letter.value } };
  }
  const first = rule === 'O6' ? ballots.find((one) => one.n === n && one.officer !== from) : undefined;
  if (first === undefined) return {};
  const officers = officersIn(header);
  const meantFor = officers.find((seat) => isOwnNumber(seat, { ...header, officers }, n)) ?? first.officer;
  return { reuse: { n, first: { seat: first.officer, seq: first.seq }, meantFor } };
}

/** The officers who share out the ballot numbers. A record from elsewhere may hold anything under `scene`. */
function officersIn(header: SessionIndex['header']): readonly Proposer[] {
  const all = proposersOf(header.armies);
  const named: unknown = (header['scene'] as { readonly officers?: unknown } | null | undefined)?.officers;
  return Array.isArray(named) ? named.flatMap((seat) => all.filter((one) => one === seat)) : all;
}

/** Whether one general's reply reached the officer twice before the mistake: as a copy, or as the answer to one. */
function repliedTwice(
  { index }: IndexedGame,
  { by, seq }: Mistake,
  kind: 'promise' | 'accepted',
  about: { readonly n?: number; readonly value?: string },
): boolean {
  const arrived = new Set<string>();
  for (const event of index.events) {
    if (event.seq >= seq) break;
    const letter = event.type === 'delivered' ? index.drawing.posted.get(event.letter)?.letter : undefined;
    if (letter?.kind !== kind || letter.to !== by || letter.n !== (about.n ?? letter.n)) continue;
    if (letter.kind === 'accepted' && letter.value !== about.value) continue;
    const reply = `${letter.from} ${letter.n}`;
    if (arrived.has(reply)) return true;
    arrived.add(reply);
  }
  return false;
}
