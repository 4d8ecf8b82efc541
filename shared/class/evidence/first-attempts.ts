/** Reduces evidence to what a standing needs, and writes that as the *trail* which stays in the state when the work is shelved. */
import type { Outlined, Side } from '../../engine/game/outline.ts';
import { sidesOf, type Concept } from '../../learning/questions/concepts.ts';
import { isUnanswered, optionOf, type Evidence, type Trails } from './evidence.ts';
import { attemptOutcomeOf } from './work-marks.ts';

export interface FirstAttempt {
  /** `routine`: a right move where nothing could go wrong. `harmful`: a miss that broke agreement. */
  readonly outcome: 'right' | 'routine' | 'missed' | 'harmful';
  /** It answers a question or a vote. Otherwise it is a move. */
  readonly isAnswer: boolean;
  readonly isInTicket: boolean;
  /** The side that was right. */
  readonly side: Side | null;
  /** The option of a right answer, the misconception behind a wrong one, or the rule that a move broke. It may be empty. */
  readonly detail: string;
}

export type AttemptsByConcept = ReadonlyMap<Concept, readonly FirstAttempt[]>;

export const isMissed = (one: Evidence): boolean => ['wrong', 'helped'].includes(attemptOutcomeOf(one));

/** The side that a move or an answer took. */
export function sideOf(protocols: Outlined, { concept, source }: Evidence): Side | null {
  const sides = concept === null ? undefined : sidesOf(protocols, concept);
  if (concept === null || sides === undefined) return null;
  if (source.kind === 'move') return sides.ofMove(concept, source.command, source.held?.letters ?? []);
  return source.option === null ? null : sides.ofOption(concept, source.option);
}

export function attemptsIn(protocols: Outlined, evidence: readonly Evidence[]): AttemptsByConcept {
  const attempts = new Map<Concept, FirstAttempt[]>();
  for (const one of evidence) {
    if (one.concept === null || isUnanswered(one)) continue;
    attempts.set(one.concept, [...(attempts.get(one.concept) ?? []), attemptOf(protocols, one.concept, one)]);
  }
  return attempts;
}

function attemptOf(protocols: Outlined, concept: Concept, one: Evidence): FirstAttempt {
  const isMiss = isMissed(one);
  const fault = (one.source.kind === 'move' ? one.source.rule : one.misconception) ?? '';
  const sides = sidesOf(protocols, concept);
  const taken = sideOf(protocols, one);
  const isWrongSide = taken !== null && !one.right && !sides?.isFaultWithin(concept, fault, optionOf(one));
  const side = isWrongSide ? OPPOSITE[taken] : taken;
  return {
    outcome: isMiss ? (one.harmful ? 'harmful' : 'missed') : one.routine ? 'routine' : 'right',
    isAnswer: one.source.kind !== 'move',
    isInTicket: one.ticket === true,
    side: sides?.needed[concept]?.find((needed) => needed === side) ?? null,
    detail: isMiss ? fault : (optionOf(one) ?? ''),
  };
}

const OPPOSITE = { yes: 'no', no: 'yes' } as const;

/** A trail has a word for each attempt: a letter each for its outcome, its source and its side, and then its detail. */
const OUTCOME_OF_LETTER = { r: 'right', o: 'routine', x: 'missed', h: 'harmful' } as const;
const LETTER_OF_OUTCOME = { right: 'r', routine: 'o', missed: 'x', harmful: 'h' } as const;

export function withAttempts(earlier: Trails, attempts: AttemptsByConcept): Trails {
  const added = [...attempts].map(
    ([concept, all]) => [concept, [earlier[concept] ?? [], all.map(wordOf)].flat().join(' ')] as const,
  );
  return { ...earlier, ...Object.fromEntries(added) };
}

function wordOf({ outcome, isAnswer, isInTicket, side, detail }: FirstAttempt): string {
  const source = isInTicket ? 't' : isAnswer ? 'a' : 'm';
  return LETTER_OF_OUTCOME[outcome] + source + (side?.[0] ?? '-') + detail;
}

export function attemptsOfTrails(trails: Trails): AttemptsByConcept {
  return new Map(Object.entries(trails).map(([concept, trail]) => [concept, trail.split(' ').map(attemptOfWord)]));
}

function attemptOfWord(word: string): FirstAttempt {
  return {
    outcome: OUTCOME_OF_LETTER[word[0] as keyof typeof OUTCOME_OF_LETTER],
    isAnswer: word[1] !== 'm',
    isInTicket: word[1] === 't',
    side: word[2] === '-' ? null : word[2] === 'y' ? 'yes' : 'no',
    detail: word.slice(3),
  };
}
