/**
 * Decisions are the acts that test a lesson's idea. The player makes them without help, and the first choice counts. A
 * choice is right if the referee finds no fault with it.
 */
import type { PlayerCommand } from '../paxos/play/commands.ts';
import type { Hint } from '../paxos/play/hint.ts';
import type { RecordEvent } from '../game/record.ts';
import type { SessionRecord } from '../paxos/play/record.ts';
import type { PlayerView } from '../paxos/play/view.ts';
import type { Verdict } from '../paxos/judge/verdict.ts';
import type { ProtocolEvent } from '../paxos/events.ts';
import type { LetterKind } from '../paxos/letters.ts';
import { acceptorOf, armiesOf, proposerOf, type Seat } from '../game/seats.ts';
import { ownMistakes, type Role } from './goals.ts';
import type { Decision, DecisionAct } from './lesson.ts';

/** A player's act, in the form that decisions use. Null stands for an act that cannot be a decision. */
export interface Act {
  readonly act: DecisionAct;
  readonly n: number;
}

export function actIn(command: PlayerCommand, { received }: Pick<PlayerView, 'received'>): Act | null {
  switch (command.type) {
    case 'prepare':
    case 'accept':
    case 'claim':
      return { act: command.type, n: command.n };
    case 'answer': {
      const letter = received.get(command.re)?.letter;
      return letter === undefined || letter.kind === 'announce' ? null : answerTo(letter);
    }
    case 'announce':
    case 'order':
    case 'write':
      return null;
  }
}

/** The index of the decision that matches this seat's act, or -1. */
export function decisionAt(decisions: readonly Decision[], seat: Role, act: Act | null): number {
  if (act === null) return -1;
  return decisions.findIndex((one) => one.by === seat && one.act === act.act && act.n >= (one.n ?? 1));
}

/** The decisions in a class game without a lesson: which time to propose, and whether to promise. */
export function classDecisions(armies: number): readonly Decision[] {
  return armiesOf(armies).flatMap((army): readonly Decision[] => [
    { by: proposerOf(army), act: 'accept' },
    { by: acceptorOf(army), act: 'answer-prepare' },
  ]);
}

/** In a mission, every move of the protocol is a decision. */
export function missionDecisions(armies: number): readonly Decision[] {
  return armiesOf(armies).flatMap((army): readonly Decision[] => [
    ...(['prepare', 'accept', 'claim'] as const).map((act) => ({ by: proposerOf(army), act })),
    ...(['answer-prepare', 'answer-accept'] as const).map((act) => ({ by: acceptorOf(army), act })),
  ]);
}

/** Whether the referee has nothing to hold against the move. An odd move, or one that only may be wrong, passes. */
export function isSound(hints: readonly Pick<Hint, 'severity' | 'certain'>[]): boolean {
  return hints.every(({ severity, certain }) => severity === 'odd' || !certain);
}

/**
 * Whether the seat made at least one decision, and got them right. A version-1 lesson marks only the first of
 * each kind.
 */
export function hasDecided(
  decisions: readonly Decision[],
  role: Role,
  verdict: Verdict,
  record: Pick<SessionRecord, 'header' | 'events'>,
): boolean {
  const wrong = new Set(ownMistakes(role, verdict).map(({ seq }) => seq));
  const made = new Map<number, boolean>();
  for (const { seq, act } of movesOf(role, record)) {
    const decision = decisionAt(decisions, role, act);
    const counts = !made.has(decision) || (record.header['scene'] !== undefined && wrong.has(seq));
    if (decision !== -1 && counts) made.set(decision, !wrong.has(seq));
  }
  return made.size > 0 && [...made.values()].every(Boolean);
}

/** Whether a player did anything at all, by its own view. */
export function hasPlayed({ sent, received, claims, order, notebook }: PlayerView): boolean {
  const answered = [...received.values()].some((one) => one.answered);
  return answered || sent.length + claims.length + notebook.promised > 0 || order !== undefined;
}

/** Whether the seat did anything at all, by the record. */
export function hasActed(role: Role, record: Pick<SessionRecord, 'events'>): boolean {
  if (role !== 'red') return movesOf(role, record).length > 0;
  const start = startOfPlay(record);
  return record.events.some(({ type, seq }) => seq > start && (type === 'captured' || type === 'diverted'));
}

/** The `seq` at which the players sit down. A prologue is played before that, so its moves are nobody's. */
export function startOfPlay({ events }: Pick<SessionRecord, 'events'>): number {
  return events.find(({ type }) => type === 'seated')?.seq ?? 0;
}

/** The moves made in a seat after the prologue. */
function movesOf(role: Role, { events }: Pick<SessionRecord, 'events'>): readonly { seq: number; act: Act | null }[] {
  const start = startOfPlay({ events });
  const letters: Requests = new Map();
  return events.flatMap((event) => {
    const { by, act } = actOf(event, letters);
    return by === role && event.seq > start ? [{ seq: event.seq, act }] : [];
  });
}

/** By the id of the letter. */
type Requests = Map<string, { readonly kind: LetterKind; readonly n: number }>;

/** `letters`: the requests so far, by id; a new one is added. */
function actOf(event: RecordEvent, letters: Requests): { readonly by: Seat | null; readonly act: Act | null } {
  const one = event as RecordEvent & ProtocolEvent;
  switch (one.type) {
    case 'sent': {
      const { letter } = one;
      if (letter.kind === 'announce') return { by: letter.from, act: null };
      letters.set(letter.id, letter);
      return { by: letter.from, act: { act: letter.kind, n: letter.n } };
    }
    case 'answered': {
      const letter = letters.get(one.re);
      return { by: one.by, act: letter === undefined ? null : answerTo(letter) };
    }
    case 'claimed':
      return { by: one.by, act: { act: 'claim', n: one.n } };
    case 'wrote':
      return { by: one.world === true ? null : one.by, act: null };
    case 'ordered':
      return { by: one.by, act: null };
    default:
      return { by: null, act: null };
  }
}

function answerTo({ kind, n }: { readonly kind: LetterKind; readonly n: number }): Act | null {
  if (kind === 'prepare') return { act: 'answer-prepare', n };
  return kind === 'accept' ? { act: 'answer-accept', n } : null;
}
