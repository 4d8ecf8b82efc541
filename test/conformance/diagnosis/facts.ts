/** What the second referee reads off a record. Nothing here comes from the product's judge or account. */
import { isDeepStrictEqual as same } from 'node:util';
import { acceptorOf, armiesOf, proposerOf, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import type { Ordered, ProtocolEvent } from '#shared/protocols/paxos/events.ts';
import type { ChosenPair } from '#shared/protocols/paxos/judge/verdict.ts';
import type { Letter, Pair } from '#shared/protocols/paxos/letters.ts';
import { isProtocolEvent, type SessionRecord } from '#shared/protocols/paxos/play/record.ts';
import { orderViolations } from '../naive/battle.ts';
import { votesIn, type Ballot, type History } from '../naive/history.ts';
import { chosenIn } from '../naive/knowledge.ts';
import { violationsOf } from '../naive/referee.ts';
import type { Violation } from '../naive/violation.ts';

/** A proposal, and the move that first sent it. */
export interface Proposal extends Pair {
  readonly seat: Seat;
  readonly seq: number;
}

export interface Facts {
  readonly record: SessionRecord;
  readonly header: SessionRecord['header'];
  readonly history: History;
  readonly quorum: number;
  readonly violations: readonly Violation[];
  readonly votes: readonly Ballot[];
  readonly chosen: readonly ChosenPair[];
  readonly proposals: readonly Proposal[];
  /** Each army's last order, if it has one, in the order in which they were given. */
  readonly orders: readonly Ordered[];
  readonly before: (seq: number) => History;
  readonly eventAt: (seq: number) => ProtocolEvent | undefined;
}

export function factsOf(record: SessionRecord): Facts {
  const { header } = record;
  const history = record.events.filter(isProtocolEvent);
  const orders = history.filter((event) => event.type === 'ordered');
  return {
    record,
    header,
    history,
    quorum: quorumOf(header.armies),
    violations: history.flatMap((event, place) =>
      event.type === 'ordered'
        ? orderViolations(header, history, event)
        : violationsOf(header, history.slice(0, place), event),
    ),
    votes: votesIn(history),
    chosen: chosenIn(header, history),
    proposals: proposalsIn(history),
    orders: orders.filter((order) => order === orders.findLast(({ army }) => army === order.army)),
    before: (seq) => history.filter((event) => event.seq < seq),
    eventAt: (seq) => history.find((event) => event.seq === seq),
  };
}

export function proposalsIn(history: History): readonly Proposal[] {
  const proposals: Proposal[] = [];
  for (const event of history) {
    if (event.type !== 'sent' || event.letter.kind !== 'accept') continue;
    const { from: seat, n, value } = event.letter;
    if (!proposals.some((one) => one.seat === seat && isPair(one, { n, value })))
      proposals.push({ seat, n, value, seq: event.seq });
  }
  return proposals;
}

export const isPair = (one: Pair | null | undefined, other: Pair | null | undefined): boolean =>
  one?.n === other?.n && one?.value === other?.value;

export const isSameSet = <T>(some: Iterable<T>, others: Iterable<T>): boolean => same(new Set(some), new Set(others));

export const seqsOf = (moves: readonly { readonly seq: number }[]): readonly number[] =>
  moves.map(({ seq }) => seq).sort((a, b) => a - b);

export const playersOf = (army: number): readonly Seat[] => [proposerOf(army), acceptorOf(army)];

export function moverOf(event: ProtocolEvent | undefined): Seat | undefined {
  if (event?.type === 'sent') return event.letter.from;
  return event !== undefined && 'by' in event ? event.by : undefined;
}

/** The letter that a move sent. */
export function letterOf(event: ProtocolEvent | undefined): Letter | undefined {
  if (event?.type === 'sent') return event.letter;
  return event?.type === 'answered' ? (event.reply ?? undefined) : undefined;
}

/** The time that a move proposed, claimed, announced or ordered. */
export function timeOf(event: ProtocolEvent | undefined): string | undefined {
  if (event?.type === 'sent') return 'value' in event.letter ? event.letter.value : undefined;
  return event?.type === 'claimed' || event?.type === 'ordered' ? (event.value ?? undefined) : undefined;
}

export const isRain = (event: ProtocolEvent | undefined): boolean => event?.type === 'wrote' && event.world === true;

/** Whether the game was ended before its time, and before every army had an order. */
export function isCutShort({ record, header, orders }: Facts): boolean {
  const deadline = record.events.find((event) => event.type === 'dawn')?.ends ?? header.redLimits?.ends ?? Infinity;
  const isEveryArmyOrdered = armiesOf(header.armies).every((army) => orders.some((order) => order.army === army));
  return !isEveryArmyOrdered && (record.events.at(-1)?.at ?? 0) < deadline;
}

export const isStoppedBattle = (facts: Facts): boolean =>
  facts.header.battle === true && facts.history.at(-1)?.type === 'ended' && isCutShort(facts);

/** Whether each of these moves is another general's vote for the pair. */
export function areVotes(
  { votes }: Facts,
  pair: Pair,
  moves: readonly { readonly seat: Seat; readonly seq: number }[],
): boolean {
  const isVote = ({ seat, seq }: (typeof moves)[number]): boolean =>
    votes.some((vote) => vote.general === seat && vote.seq === seq && isPair(vote, pair));
  return moves.every(isVote) && new Set(moves.map(({ seat }) => seat)).size === moves.length;
}
