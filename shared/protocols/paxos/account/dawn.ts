/** What the ending shows of a finished game: its table of rounds, the proof of its failure, and how each army got its attack time. */
import type { GameEvent } from '#shared/engine/game/events.ts';
import { acceptorsOf, armyOf, proposerOf, type Seat } from '#shared/engine/game/seats.ts';
import { seatingAt, type MoveRef } from '#shared/engine/replay/account.ts';
import { causesIn } from '#shared/engine/replay/diagnosis.ts';
import { arrivedBy, type Trail } from '#shared/engine/replay/letter-trails.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { valueAt } from '#shared/engine/replay/value-timeline.ts';
import { samePair, type Letter, type Pair } from '../letters.ts';
import type { PlayerHeader } from '../play/header.ts';
import type { PlayerEvent } from '../play/redact.ts';
import { newView, viewEvent, type PlayerView } from '../play/view.ts';
import { mayHaveBeenChosen } from '../table/seen.ts';
import { type Table } from '../table/table.ts';
import { votersOf, wholeGameTable } from './whole-table.ts';
import type { Account, ArmyAttack } from './account.ts';
import type { IndexedGame } from './ballots.ts';
import {
  tableHitOf,
  tableHitsOfTrick,
  commanderMovesIn,
  trickStrikeIn,
  withHits,
  type CommanderMove,
  type Strike,
} from './strike.ts';
import { withGuesses, withOutline, witnessOf, type Witness } from './witness.ts';

/** A general's report that carried the chosen time from one round into a later one. */
export interface CarriedReport {
  readonly general: MoveRef;
  readonly officer: MoveRef;
  readonly from: Pair;
  readonly into: number;
  /**
   * What became of the reported proposal.
   *
   *  chosen    so this general belongs to both majorities
   *  doubtful  it never was chosen, but for all that the officer knew, it might have been
   *  failed    it never was, and the officer's letters gave no reason to think so
   */
  readonly fate: 'chosen' | 'doubtful' | 'failed';
}

export interface ArmyOrderSource extends ArmyAttack {
  /** The basis of the army's order: its officer's own proof, another army's announcement, or a guess. Null if it stayed in camp. */
  readonly source: 'proof' | MoveRef | 'guess' | null;
  /** One of its players claimed, announced or ordered a time without proof. */
  readonly hasErred: boolean;
}

/** What an army knew when a scene of the story ended. */
export interface ArmyKnowledge {
  readonly army: number;
  /** Null if none of its players had proof or an announcement. */
  readonly value: string | null;
  /** Its player who had proof. */
  readonly prover: MoveRef | null;
}

export interface DawnSummary {
  readonly table: Table;
  /** For each of its rows, who accepted the proposal. */
  readonly voters: readonly (readonly MoveRef[])[];
  /** The table with only the red army's marks on it. */
  readonly struck: Table;
  /** Null unless somebody or the rain caused a failure. */
  readonly witness: Witness | null;
  /** Whether the story's script told the player to make the mistakes that caused it. */
  readonly isScripted: boolean;
  readonly strike: Strike | null;
  readonly sorties: readonly CommanderMove[];
  readonly carry: CarriedReport | null;
  /** A lower-numbered proposal of another time, which some generals accepted, but too few. */
  readonly overtaken: Pair | null;
  /** A general who held another time after the choice, without having been told. */
  readonly unaware: (MoveRef & { readonly pair: Pair }) | null;
  readonly armies: readonly ArmyOrderSource[];
  /** Null unless the game is a scene that got as far as a choice and ended, as the story's do, before any order. */
  readonly knowledge: readonly ArmyKnowledge[] | null;
}

export function dawnSummaryOf(game: IndexedGame, account: Account): DawnSummary {
  const { outcome, mistakes } = account;
  const strike = trickStrikeIn(game, account);
  const sorties = commanderMovesIn(game);
  const hits = strike ? tableHitsOfTrick(strike) : sorties.flatMap((one) => tableHitOf(game, one) ?? []);
  const marked = (table: Table): Table => withHits(table, hits);
  const [first] = account.chosen;
  const agreed = outcome === 'consensus' ? first : undefined;
  const causes = causesIn(account);
  const witness = witnessOf(game, account);
  const whole = wholeGameTable(game, mistakes);
  // Next to a cause, the red army's marks would make an innocent move look like a wrong one.
  const plain = witness ? withGuesses(whole, causes) : marked(whole);
  const carry = agreed ? carryIn(game, account, agreed) : null;
  return {
    table: withLink(plain, witness, carry),
    voters: whole.map((row) => votersOf(game, row)),
    struck: marked(wholeGameTable(game, [])),
    witness,
    // The only scene in which this rule can be broken also tells the player to break it.
    isScripted: account.isStory && causes.length > 0 && causes.every(({ by, rule }) => by === 'P1' && rule === 'O4'),
    strike,
    sorties,
    carry,
    overtaken: agreed ? overtakenIn(plain, agreed) : null,
    unaware: agreed ? unawareIn(game, agreed) : null,
    armies: account.armies.map((army) => ({
      ...army,
      source: sourceOf(game, army),
      hasErred: mistakes.some(({ by, severity }) => severity === 'belief' && armyOf(by as Seat) === army.army),
    })),
    knowledge: knowledgeIn(account),
  };
}

function knowledgeIn({ isStory, chosen, armies, known, told }: Account): DawnSummary['knowledge'] {
  if (!isStory || chosen.length === 0 || armies.some(({ value }) => value !== null)) return null;
  return armies.map(({ army }) => {
    const prover = known.find(({ seat }) => armyOf(seat) === army) ?? null;
    const informed = prover ?? told.find(({ seat }) => armyOf(seat) === army);
    return { army, value: informed?.value ?? null, prover };
  });
}

/**
 * Picks the report to show. Prefers a round whose officer gave up their own time, then one that preserved a chosen time,
 * then one that was chosen, and then one between people.
 */
function carryIn(game: IndexedGame, account: Account, agreed: Pair): CarriedReport | null {
  const { chosen, violations } = game.verdict;
  const isFair = (seq: number): boolean => !violations.some((one) => one.seq === seq && one.severity === 'unsafe');
  const carries = game.ballots.flatMap(({ officer, n, proposal, report, gaveUp }) => {
    const from = report?.letter.accepted;
    if (!report || !from || !proposal || from.value !== agreed.value || from.n >= n) return [];
    if (!isFair(report.sent) || !isFair(proposal.seq)) return [];
    const wasChosen = chosen.some((pair) => samePair(pair, from));
    const general = { seat: report.letter.from, seq: report.sent };
    const people = [general, { seat: officer, seq: proposal.seq }].filter((one) => seatingAt(account, one)?.player);
    const hasWon = chosen.some((pair) => pair.n === n);
    const weight = 12 * Number(gaveUp !== null) + 6 * Number(wasChosen) + 3 * Number(hasWon) + people.length;
    return [{ weight, wasChosen, general, officer: { seat: officer, seq: proposal.seq }, from, into: n }];
  });
  const [best] = carries.toSorted((a, b) => b.weight - a.weight);
  if (best === undefined) return null;
  const { general, officer, from, into, wasChosen } = best;
  const fate = wasChosen ? 'chosen' : mayHaveBeenChosen(viewBefore(game, officer), from) ? 'doubtful' : 'failed';
  return { general, officer, from, into, fate };
}

function viewBefore({ index }: IndexedGame, { seat, seq }: MoveRef): PlayerView {
  const past = index.events.filter((one) => one.seq < seq) as readonly GameEvent[];
  const { header, events } = perspectiveOf({ ...index, events: past }, seat);
  return (events as readonly PlayerEvent[]).reduce(viewEvent, newView(header as PlayerHeader, seat));
}

/** Outlines the generals through whom a link broke, or else the one whose report carried the time. */
function withLink(table: Table, witness: Witness | null, carry: CarriedReport | null): Table {
  const broken = witness?.steps.find(({ type }) => type === 'link');
  if (broken !== undefined) return withOutline(table, broken);
  if (carry === null) return table;
  const focus = { rounds: [carry.from.n, carry.into], generals: [carry.general.seat] };
  // Two officers may have used one number, for different times.
  return table.flatMap((row) => (row.value === carry.from.value ? withOutline([row], focus) : row));
}

function overtakenIn(table: Table, agreed: Pair): Pair | null {
  const lost = table.findLast(
    ({ n, value, cells }) => n < agreed.n && value !== agreed.value && cells.some(({ state }) => state === 'accepted'),
  );
  return lost?.value ? { n: lost.n, value: lost.value } : null;
}

function unawareIn({ index, verdict }: IndexedGame, agreed: Pair & { readonly seq: number }): DawnSummary['unaware'] {
  const stale = acceptorsOf(index.header.armies).flatMap((seat) => {
    const votes = index.seen.flatMap(({ event, vote }) =>
      vote !== null && event.type === 'answered' && event.by === seat ? [{ seat, seq: event.seq, pair: vote }] : [],
    );
    return votes.filter(
      ({ seq, pair }, i) =>
        pair.value !== agreed.value &&
        (votes[i + 1]?.seq ?? Infinity) > agreed.seq &&
        (verdict.told[seat]?.seq ?? Infinity) > Math.max(seq, agreed.seq),
    );
  });
  return stale[0] ?? null;
}

function sourceOf(game: IndexedGame, { army, value }: ArmyAttack): ArmyOrderSource['source'] {
  if (value === null) return null;
  const order = orderedAt(game, army);
  const mind = game.index.minds.get(proposerOf(army));
  if (mind !== undefined && valueAt(mind, order).known.includes(value)) return 'proof';
  const news = newsOf(game, value, order).find(
    ({ letter }) => armyOf(letter.to) === army && armyOf(letter.from) !== army,
  );
  // An announcement from within the same army counts as a guess.
  return news === undefined ? 'guess' : { seat: news.letter.from, seq: news.sent };
}

const orderedAt = ({ index }: IndexedGame, army: number): number =>
  index.events.findLast((event) => event.type === 'ordered' && event.army === army)?.seq ?? 0;

/** The announcements of a time that had arrived by the event `until`, in order of arrival. */
function newsOf({ trails }: IndexedGame, value: string, until: number): readonly Trail<Letter>[] {
  return trails
    .filter((trail) => trail.letter.kind === 'announce' && trail.letter.value === value && arrivedBy(trail, until))
    .sort((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0));
}
