/** How Paxos appears in the space-time diagram: promises, votes, chosen values, and who knows of them. */
import * as Diagram from '../../engine/diagram/space-time.ts';
import { addMark, markCommitted, markNow, earliestAfter, type MarkPosition } from '../../engine/diagram/space-time.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { JudgedEvent } from './judged-event.ts';
import { isRequest, type Letter, type LetterKind, type Pair } from './letters.ts';
import type { GameEvent } from './play/events.ts';
import { isVanguardEvent } from './play/fort-game.ts';

export interface VoteMark extends MarkPosition, Pair {
  readonly type: 'vote';
  readonly shape: 'stamp';
  /** The event since which this vote belongs to a quorum that chose its time. Null if it belongs to none. */
  golden: number | null;
}

export interface ChosenMark extends MarkPosition, Pair {
  readonly type: 'chosen';
  readonly shape: 'diamond';
  readonly quorum: readonly VoteMark[];
}

export type Mark =
  | VoteMark
  | ChosenMark
  | (MarkPosition & { readonly type: 'promise'; readonly shape: 'bracket'; readonly n: number })
  | (MarkPosition & { readonly type: 'refusal'; readonly shape: 'ring'; readonly n: number })
  | (MarkPosition & Pair & { readonly type: 'claim'; readonly shape: 'lozenge' })
  | (MarkPosition & { readonly type: 'announcement'; readonly shape: 'dot'; readonly value: string })
  | (MarkPosition & { readonly type: 'order'; readonly shape: 'pennant'; readonly value: string | null })
  | (MarkPosition & { readonly type: 'knows'; readonly shape: 'eye'; readonly value: string });

export interface SpaceTime extends Diagram.SpaceTime {
  readonly marks: (Mark | Exclude<Diagram.Mark, Diagram.ProtocolMark>)[];
  readonly chosen: ChosenMark[];
  readonly posted: Map<string, Diagram.PostedLetter & { readonly letter: Letter }>;
  /** The first votes for each number and time. */
  readonly votes: Map<string, VoteMark[]>;
  readonly announced: Set<string>;
  /** For each officer: when a promise last reported a time. */
  readonly reported: Map<Seat, number>;
}

/** Minimum gaps, in milliseconds on the diagram's time axis. */
const ROOM = {
  /** From an answer to the general's next acceptance, whose stamp is wide. */
  stamp: 5500,
  /** From a promise that reports a time to the officer's next letter. The report's label goes between them. */
  report: 8000,
};

const LINES: Readonly<Record<LetterKind, Diagram.LineStyle>> = {
  prepare: 'thin',
  promise: 'thin',
  accept: 'thick',
  accepted: 'thick',
  reject: 'dashed',
  announce: 'dotted',
};

const isReport = (letter: Letter): boolean => letter.kind === 'promise' && letter.accepted !== null;

export const notation = {
  lines: LINES,
  awaitsAnswer: isRequest,
  isCrucial: isReport,
  extend: (state: Diagram.SpaceTime) => ({ ...state, votes: new Map(), announced: new Set(), reported: new Map() }),
  earliest,
  draw,
} as unknown as Diagram.DiagramNotation;

function earliest({ folds, reported, replied }: SpaceTime, { event }: JudgedEvent): number {
  // Make room for a report's label only if the diagram is already not to scale.
  if (event.type === 'sent' && folds.length > 0) return earliestAfter(reported.get(event.letter.from), ROOM.report);
  if (event.type !== 'answered' || event.reply?.kind !== 'accepted') return 0;
  return earliestAfter(replied.get(event.by), ROOM.stamp);
}

function draw(state: SpaceTime, { event, chosen, vote, learned }: JudgedEvent): void {
  if (isVanguardEvent(event)) state.prelude = event.seq;
  const mark = markOf(state, event);
  if (mark !== null) addMark(state, mark);
  if (mark?.type === 'promise') markCommitted(state, mark.seat);
  if (event.type === 'answered' && vote !== null) castVote(state, event.seq, event.by, vote, chosen);
  for (const { seat, value } of learned)
    addMark(state, { ...markNow(state, event.seq, seat), type: 'knows', shape: 'eye', value });
  if (event.type !== 'delivered') return;
  const letter = state.posted.get(event.letter)?.letter;
  if (letter !== undefined && isReport(letter)) state.reported.set(letter.to, state.time);
  const landed = state.flights.done.at(-1);
  if (landed !== undefined && learned.length > 0) landed.eye = true;
}

function markOf(state: SpaceTime, event: GameEvent): Mark | null {
  const on = (seat: Seat): MarkPosition => markNow(state, event.seq, seat);
  switch (event.type) {
    case 'sent': {
      const { letter } = event;
      if (letter.kind !== 'announce') return null;
      // Draw one mark for an announcement, though each addressee gets a separate letter.
      const key = `${letter.from} ${letter.value}`;
      if (state.announced.has(key)) return null;
      state.announced.add(key);
      return { ...on(letter.from), type: 'announcement', shape: 'dot', value: letter.value };
    }
    case 'answered': {
      const { by, reply } = event;
      if (reply?.kind === 'promise') return { ...on(by), type: 'promise', shape: 'bracket', n: reply.n };
      return reply?.kind === 'reject' ? { ...on(by), type: 'refusal', shape: 'ring', n: reply.n } : null;
    }
    case 'claimed':
      return { ...on(event.by), type: 'claim', shape: 'lozenge', n: event.n, value: event.value };
    case 'ordered':
      return { ...on(event.by), type: 'order', shape: 'pennant', value: event.value };
    default:
      return null;
  }
}

function castVote(state: SpaceTime, seq: number, by: Seat, { n, value }: Pair, chosen: boolean): void {
  markCommitted(state, by);
  const key = `${n} ${value}`;
  const votes = state.votes.get(key) ?? [];
  if (votes.length === 0) state.votes.set(key, votes);
  // Don't draw a repeated vote. After a higher promise, a second stamp would look like a broken rule.
  if (votes.some(({ seat }) => seat === by)) return;
  const vote: VoteMark = { ...markNow(state, seq, by), type: 'vote', shape: 'stamp', n, value, golden: null };
  addMark(state, vote);
  votes.push(vote);
  if (!chosen) return;
  for (const each of votes) each.golden ??= seq;
  addMark(state, { ...markNow(state, seq, by), type: 'chosen', shape: 'diamond', n, value, quorum: [...votes] });
}
