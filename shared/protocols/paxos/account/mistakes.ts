/** Grades each wrong move in a game of Paxos once, with details from the record. */
import { acceptorOf, armyOf, proposersOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { gradeMoves, type GradedMoves, type Grading, type WithSequels } from '#shared/engine/replay/diagnosis.ts';
import { arrivedBy } from '#shared/engine/replay/letter-trails.ts';
import { countUpTo, valueAt, type ValueTimeline } from '#shared/engine/replay/value-timeline.ts';
import type { Verdict } from '../judge/verdict.ts';
import type { Claimed } from '../events.ts';
import type { Violation } from '../finding.ts';
import { isRequest, samePair, voteIn, type AcceptLetter, type Letter, type Pair, type Request } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import { isOwnNumber } from '../own-numbers.ts';
import type { GeneralSnapshot } from '../replay/seat-at.ts';
import type { SessionIndex } from '../replay/session-index.ts';
import { MISREPORTS, type RuleId } from '../rules.ts';
import { promisesHeld, reportsIn, type IndexedGame, type Report } from './ballots.ts';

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

/** A claim whose letters didn't prove a choice (O7). */
interface UnprovenClaim {
  readonly pair: Pair;
  /** How many generals the officer's letters showed to have accepted that pair. */
  readonly shown: number;
  /** The different numbers under which they showed its value, in ascending order. */
  readonly numbers: readonly number[];
  /** At a fort: the armies checked the proof, and didn't attack. */
  readonly isRefused: boolean;
}

/** A violation, with the facts of its move. The optional fields need the record. */
export interface Slip extends Violation {
  readonly letter?: Letter | undefined;
  /** The time that the move proposed, claimed, announced or ordered. */
  readonly value?: string | undefined;
  /** What a general had really promised and accepted before the move. */
  readonly owed?: Notebook;
  /** For a consequence: the seq of the move that had put the notebook wrong. Null if none had. */
  readonly spoiltAt?: number | null;
  /** The request that a general answered. */
  readonly request?: Request;
  /** How many generals' promises an officer held for the number that they proposed under. */
  readonly promises?: number;
  /** A general's reply had arrived twice when the officer counted a majority. */
  readonly hasCopy?: boolean;
  /** A promise for another number had arrived during the round, from a general who hadn't promised this one. */
  readonly hasStale?: boolean;
  /** The highest-numbered report that the officer held, and didn't follow. */
  readonly ignored?: Report | undefined;
  readonly claim?: UnprovenClaim;
  readonly reuse?: Reuse;
  readonly switched?: Switch;
}

export type Mistake = WithSequels<Slip>;

type Field = keyof Notebook;

/** The fields of a general's notebook that breaking each rule may leave wrong. Without the record, that is all there is to go by. */
const SPOILS: Readonly<Partial<Record<RuleId, readonly Field[]>>> = {
  G1: ['promised'],
  G2: ['promised'],
  G3: ['promised', 'accepted'],
  G7: ['accepted'],
  G8: ['accepted'],
  G9: ['promised'],
  G10: ['promised', 'accepted'],
};

/** The rules that a general breaks in good faith if the notebook's accepted pair is wrong. The others follow from its promise. */
const FROM_ACCEPTED: readonly RuleId[] = [...MISREPORTS, 'G7', 'G8'];

const fieldBehind = (rule: RuleId): Field => (FROM_ACCEPTED.includes(rule) ? 'accepted' : 'promised');

/** One tap claims a time, announces it and orders the attack. Without the record, only the army is known of each part. */
const guessOf = ({ by, value }: Slip): string =>
  value === undefined ? `army ${by.replace(/\D+/, '')}` : `${by} ${value}`;

const GRADING: Grading<Slip> = {
  spoils(slip) {
    const { seq, by, rule, root, severity, world } = slip;
    if (severity === 'belief') return [guessOf(slip)];
    return [seq, ...(SPOILS[rule] ?? []), ...(world && root ? ['memory'] : [])].map((what) => `${by} ${what}`);
  },
  follows(slip) {
    const { by, rule, root, severity, spoiltAt = fieldBehind(rule) } = slip;
    if (severity === 'belief') return rule === 'O7' ? null : guessOf(slip);
    // Rain also makes a general forget what no notebook holds, such as an older vote.
    return root ? null : `${by} ${spoiltAt ?? 'memory'}`;
  },
  isSlow: ({ severity, rule }) => severity === 'slow' || rule === 'D3',
};

export function gradedMovesOf({ violations }: Verdict, game: IndexedGame | null): GradedMoves<Mistake> {
  return gradeMoves<Slip>(game === null ? violations : violations.map((one) => detailed(game, one)), GRADING);
}

function detailed(game: IndexedGame, violation: Violation): Slip {
  const { events, seqs, generals, drawing } = game.index;
  const event = events[countUpTo(seqs, violation.seq - 1)];
  switch (event?.type) {
    case 'ordered':
      // The referee charges the army, but one of its players gave the order.
      return { ...violation, by: event.by, value: event.value ?? undefined };
    case 'claimed': {
      const hasCopy = repliedTwice(game, violation, 'accepted', event);
      return { ...violation, value: event.value, hasCopy, claim: unprovenClaim(game, event) };
    }
    case 'answered': {
      const pages = generals.get(event.by);
      const request = drawing.posted.get(event.re)?.letter;
      return {
        ...violation,
        letter: event.reply ?? undefined,
        ...(pages && { owed: valueAt(pages, event.seq - 1).owed }),
        ...(pages && !violation.root && { spoiltAt: lastSpoiling(game.verdict, pages, violation) }),
        ...(request && isRequest(request) && { request }),
      };
    }
    case 'sent': {
      const { letter } = event;
      const sent = { ...violation, letter, ...clashOf(game, violation, letter) };
      if (letter.kind === 'prepare') return sent;
      const { value } = letter;
      if (letter.kind === 'accept') return { ...sent, value, ...groundsOf(game, violation, letter) };
      return { ...sent, value, hasCopy: repliedTwice(game, violation, 'accepted', { value }) };
    }
    default:
      return violation;
  }
}

/** The last mistake or rain that changed what was written or owed in the field behind a consequence, since it was last right. */
function lastSpoiling(
  { violations }: Verdict,
  pages: ValueTimeline<GeneralSnapshot>,
  { seq, by, rule }: Violation,
): number | null {
  const differs = (one: Notebook, other: Notebook): boolean =>
    fieldBehind(rule) === 'promised' ? one.promised !== other.promised : !samePair(one.accepted, other.accepted);
  const isRightAt = (at: number): boolean => !differs(valueAt(pages, at).notebook, valueAt(pages, at).owed);
  const isChangedAt = (at: number): boolean =>
    (['notebook', 'owed'] as const).some((side) => differs(valueAt(pages, at - 1)[side], valueAt(pages, at)[side]));
  const since = pages.seqs.findLast((at) => at < seq && isRightAt(at)) ?? 0;
  const suspects = violations.filter((one) => one.by === by && one.seq > since && one.seq < seq);
  return suspects.findLast((one) => one.severity === 'unsafe' && isChangedAt(one.seq))?.seq ?? null;
}

/** What an officer had to go on when they proposed. */
function groundsOf(game: IndexedGame, violation: Violation, { from, n }: AcceptLetter): Partial<Slip> {
  const { rule, seq } = violation;
  const held = promisesHeld(game, { seat: from, seq }, n);
  if (rule === 'O3' || rule === 'O4') return { ignored: reportsIn(held)[0] };
  if (rule !== 'O1' && rule !== 'O2') return {};
  const began = game.ballots.find((one) => one.n === n && one.officer === from)?.seq ?? seq;
  const hasStale = game.trails.some(
    ({ letter, arrived = 0 }) =>
      letter.kind === 'promise' &&
      letter.to === from &&
      began < arrived &&
      arrived < seq &&
      held.every((one) => one.letter.from !== letter.from),
  );
  return { promises: held.length, hasStale, hasCopy: repliedTwice(game, violation, 'promise', { n }) };
}

function unprovenClaim(game: IndexedGame, { by, seq, n, value }: Claimed): UnprovenClaim {
  const { trails, fort } = game;
  const held = trails.flatMap(
    (trail) => (trail.letter.to === by && arrivedBy(trail, seq) && voteIn(trail.letter)) || [],
  );
  const pair = { n, value };
  return {
    pair,
    shown: knownVoters(game, { seat: by, seq }, pair).length,
    numbers: [...new Set(held.flatMap((vote) => (vote.value === value ? vote.n : [])))].sort((a, b) => a - b),
    isRefused: fort !== null && !trails.some(({ letter, sent }) => letter.kind === 'announce' && sent === seq + 1),
  };
}

/** The generals who had accepted a pair, going by what an officer had read or seen before a move. */
export function knownVoters(
  { trails, votes, index }: IndexedGame,
  { seat, seq }: MoveRef,
  pair: Pair,
): readonly Seat[] {
  const held = trails.filter((trail) => trail.letter.to === seat && arrivedBy(trail, seq));
  const written = held.flatMap(({ letter }) => (samePair(voteIn(letter), pair) ? letter.from : []));
  const tentmate = index.header.tent === 'shared' ? acceptorOf(armyOf(seat)) : null;
  const watched = votes.filter((vote) => vote.seat === tentmate && vote.seq < seq && samePair(vote, pair));
  return [...new Set([...written, ...watched.map((vote) => vote.seat)])];
}

/** It takes two letters under one number to break O5 or O6. This finds what the first one said. */
function clashOf(
  { ballots, tonight, index: { header } }: IndexedGame,
  { rule }: Violation,
  letter: Letter,
): Pick<Slip, 'reuse' | 'switched'> {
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
  { by, seq }: Violation,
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
