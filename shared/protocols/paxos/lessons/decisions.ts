/** The moves of Paxos that a lesson or a class can leave to the player as decisions. */
import type { RecordEvent } from '#shared/engine/game/record.ts';
import { acceptorOf, armiesOf, proposerOf, type Seat } from '#shared/engine/game/seats.ts';
import type { RecordedMove } from '#shared/learning/lessons/part.ts';
import type { ProtocolEvent } from '../events.ts';
import type { LetterKind } from '../letters.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { Hint } from '../play/hint.ts';
import type { PlayerView } from '../play/view.ts';
import type { KeyDecision, DecisionAct } from './lesson.ts';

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

/** The decisions in a class game without a lesson: which time to propose, and whether to promise. */
export function classDecisions(armies: number): readonly KeyDecision[] {
  return armiesOf(armies).flatMap((army): readonly KeyDecision[] => [
    { by: proposerOf(army), act: 'accept' },
    { by: acceptorOf(army), act: 'answer-prepare' },
  ]);
}

/** In a night, every move of the protocol is a decision. */
export function nightDecisions(armies: number): readonly KeyDecision[] {
  return armiesOf(armies).flatMap((army): readonly KeyDecision[] => [
    ...(['prepare', 'accept', 'claim'] as const).map((act) => ({ by: proposerOf(army), act })),
    ...(['answer-prepare', 'answer-accept'] as const).map((act) => ({ by: acceptorOf(army), act })),
  ]);
}

/** Whether the move counts as correct, given its hints. An odd move passes, and so does one that is not certainly wrong. */
export function isCorrectMove(hints: readonly Pick<Hint, 'severity' | 'certain'>[]): boolean {
  return hints.every(({ severity, certain }) => severity === 'odd' || !certain);
}

export function hasPlayed({ sent, received, claims, order, notebook }: PlayerView): boolean {
  const answered = [...received.values()].some((one) => one.answered);
  return answered || sent.length + claims.length + notebook.promised > 0 || order !== undefined;
}

export function movesIn(events: readonly RecordEvent[]): readonly RecordedMove[] {
  const letters: Requests = new Map();
  return events.flatMap((event) => {
    const { by, act } = actOf(event, letters);
    return by === null ? [] : [{ seq: event.seq, by, act }];
  });
}

type Requests = Map<string, { readonly kind: LetterKind; readonly n: number }>;

/** `letters` holds the requests so far, by id. If the event sends a request, it is added to them. */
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
