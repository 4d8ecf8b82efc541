/**
 * Grades an answer by what this player has read, never by what only others can know. An honest answer is always right
 * (SPEC.md, "Knowledge").
 */
import type { PlayerView } from '../game/view.ts';
import { firstKnownAt } from '../paxos/knowledge.ts';
import type { Seat } from '../paxos/seats.ts';
import type { Reply } from '../room/events.ts';
import type { Ask } from './lesson.ts';

export type Answer = Reply['answer'];

/**
 * What the player's own letters say. `proof`: a quorum accepted one number and time. `trace`: somebody accepted a time,
 * which may be chosen or not. `nothing`: no letter speaks of an accepted time.
 */
export type Evidence = 'proof' | 'trace' | 'nothing';

export interface Grade {
  readonly right: boolean;
  readonly evidence: Evidence;
  /** The time that is proven; empty where none is. */
  readonly value: string;
}

export function gradeAnswer(view: PlayerView, ask: Ask, answer: Answer): Grade {
  const known = firstKnownAt(view.knowledge.known);
  const evidence = known !== null ? 'proof' : hasTrace(view) ? 'trace' : 'nothing';
  return { right: isRight(view.seat, ask, answer, evidence), evidence, value: known?.value ?? '' };
}

function isRight(seat: Seat, ask: Ask, answer: Answer, evidence: Evidence): boolean {
  const proven = evidence === 'proof';
  switch (ask) {
    case 'chosen':
      if (proven) return answer === true;
      return answer === null || (answer === false && evidence === 'nothing');
    case 'open':
      return proven ? answer === false : answer === true || answer === null;
    case 'you-know':
      return (answer ?? false) === proven;
    case 'sure':
      return answer === false || answer === null;
    case 'known':
      // The player cannot know what others have read, so only their own seat is graded.
      return typeof answer === 'boolean' ? false : (answer ?? []).includes(seat) === proven;
  }
}

function hasTrace({ notebook, knowledge, proposer, received }: PlayerView): boolean {
  if (notebook.accepted !== null || proposer.accepts.size > 0 || knowledge.evidence.size > 0) return true;
  return [...received.values()].some(({ letter }) => letter.kind === 'accept' || letter.kind === 'announce');
}
