/**
 * Decisions are the acts that test a lesson's idea. The player makes them without help, and the first choice counts. A
 * choice is right if the referee finds no fault with it.
 */
import type { RecordEvent, SessionRecord } from '../../engine/game/record.ts';
import type { Verdict } from '../../engine/game/verdict.ts';
import { ownMistakes, type LessonRole } from './goals.ts';
import type { KeyDecision } from './lesson.ts';
import type { DecidableMove, RecordedMove, WithLessons } from './part.ts';

/** The index of the decision that matches this seat's act, or -1. */
export function decisionAt(decisions: readonly KeyDecision[], seat: LessonRole, act: DecidableMove | null): number {
  if (act === null) return -1;
  return decisions.findIndex((one) => one.by === seat && one.act === act.act && (act.n ?? 1) >= (one.n ?? 1));
}

/** Whether the seat made at least one decision and got all right. Version 1 marks only the first of a kind. */
export function hasDecidedRight(
  protocol: WithLessons,
  decisions: readonly KeyDecision[],
  role: LessonRole,
  verdict: Verdict,
  record: SessionRecord,
): boolean {
  const wrong = new Set(ownMistakes(protocol.outline, role, verdict).map(({ seq }) => seq));
  const made = new Map<number, boolean>();
  for (const { seq, act } of movesOf(protocol, role, record)) {
    const decision = decisionAt(decisions, role, act);
    const counts = !made.has(decision) || (record.header['scene'] !== undefined && wrong.has(seq));
    if (decision !== -1 && counts) made.set(decision, !wrong.has(seq));
  }
  return made.size > 0 && [...made.values()].every(Boolean);
}

export function hasActed(protocol: WithLessons, role: LessonRole, record: SessionRecord): boolean {
  if (role !== 'red') return movesOf(protocol, role, record).length > 0;
  const start = startOfPlay(record);
  // A scripted raid has no `due`, which tells it from a raid by the red army's commander.
  const isRed = (event: RecordEvent): boolean =>
    event.type === 'captured' || event.type === 'diverted' || (event.type === 'crashed' && 'due' in event);
  return record.events.some((event) => event.seq > start && isRed(event));
}

/** The `seq` at which the players sit down. A prologue is played before that, so its moves are nobody's. */
export function startOfPlay({ events }: Pick<SessionRecord, 'events'>): number {
  return events.find(({ type }) => type === 'seated')?.seq ?? 0;
}

/** The moves made in a seat after the prologue. */
function movesOf({ lessons }: WithLessons, role: LessonRole, { events }: SessionRecord): readonly RecordedMove[] {
  const start = startOfPlay({ events });
  return lessons?.movesIn(events).filter(({ by, seq }) => by === role && seq > start) ?? [];
}
