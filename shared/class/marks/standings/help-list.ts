/** Who needs help now, judging by their work in the meeting so far. */
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Concept, Misconception } from '#shared/learning/questions/concepts.ts';
import { grouped } from '../../base/collections.ts';
import {
  isUnanswered,
  countedActivities,
  type Evidence,
  type Work,
  type StepActivity,
} from '../../evidence/evidence.ts';
import { conceptsNeedingWork, type Standings } from '../../evidence/standing.ts';
import { isMissed } from '../../evidence/first-attempts.ts';
import { currentTraits } from '../../meetings/agenda/step-traits.ts';
import type { MarksState } from '../types.ts';

/** Every student is credited with this many right attempts, so that two misses in two rank below nine in ten. */
const BENEFIT_OF_DOUBT = 3;
/** The `weakness` at which a student needs help. A single miss never reaches it. */
const WEAK = 30;
/** A student also needs help after missing most attempts at one concept, if there are at least this many misses. */
const REPEATED = 3;

type Skippable = 'warm-up' | 'game' | 'vote' | 'ticket';

const SKIPPED_AS: Readonly<Record<StepActivity | 'game', Skippable>> = {
  'warm-up': 'warm-up',
  game: 'game',
  play: 'game',
  vote: 'vote',
  ticket: 'ticket',
};

export interface Struggle {
  /** From 0 to 100: roughly the share of their attempts and activities that they missed. */
  readonly weakness: number;
  /** Each kind of attempt at which they were wrong or needed a hint. */
  readonly attempts: readonly {
    readonly kind: 'move' | 'question' | 'vote' | 'ticket';
    readonly missed: number;
    readonly made: number;
  }[];
  readonly skipped: readonly Skippable[];
  /** Set if they have missed at least half of the exit ticket, however well the rest of the meeting went. */
  readonly failedTicket?: { readonly right: number; readonly answered: number; readonly size: number };
  /** The concept on which they most need work, with the rule that they last broke and the misconception that they last showed there. */
  readonly concept: Concept | null;
  readonly rule: RuleId | null;
  readonly misconception: Misconception | null;
}

/** The current meeting's exit ticket. Once it `isDue`, a missing answer counts as a wrong one. */
export interface TicketStatus {
  readonly size: number;
  readonly isDue: boolean;
}

export function ticketStatusOf({ term, sitting, agenda }: MarksState): TicketStatus {
  const counted = term.counted?.[sitting];
  const counts = counted === undefined || counted.ticket === true;
  return { size: term.ticketSizes[sitting] ?? 0, isDue: counts && currentTraits(agenda).ticket !== 'open' };
}

function failedTicketIn({ evidence, activities }: Work, { size, isDue }: TicketStatus): Struggle['failedTicket'] {
  const answers = evidence.filter((one) => one.ticket && !isUnanswered(one));
  const right = answers.filter((one) => one.right).length;
  // A student who arrived after the exit ticket was never offered it.
  const asked = isDue && (answers.length > 0 || 'ticket' in activities) ? size : answers.length;
  return size > 0 && asked - right >= size / 2 ? { right, answered: answers.length, size } : undefined;
}

/** Sorts students by need for help: failed exit tickets first, lowest score first, and then the rest by weakness. */
export function compareStruggles(a: Struggle | null, b: Struggle | null): number {
  const score = (one: Struggle | null) => (one?.failedTicket ? one.failedTicket.right / one.failedTicket.size : 1);
  return score(a) - score(b) || (b?.weakness ?? 0) - (a?.weakness ?? 0);
}

/** Null if this work in a meeting gives no cause for concern. */
export function struggleReportOf(work: Work, standings: Standings, ticket: TicketStatus): Struggle | null {
  const made = work.evidence.filter((one) => !isUnanswered(one));
  const missed = made.filter(isMissed);
  const skipped = countedActivities(work).flatMap(([activity, done]) => (done ? [] : [activity]));
  const weakness = Math.round(
    (100 * (missed.length + skipped.length)) / (made.length + skipped.length + BENEFIT_OF_DOUBT),
  );
  const [concept = null] = conceptsNeedingWork(standings);
  const atConcept = made.filter((one) => one.concept === concept);
  const errors = concept === null ? [] : atConcept.filter(isMissed);
  const misunderstands = errors.length >= REPEATED && errors.length > atConcept.length / 2;
  const failedTicket = failedTicketIn(work, ticket);
  if (weakness < WEAK && !misunderstands && !failedTicket) return null;
  return {
    weakness,
    ...(failedTicket && { failedTicket }),
    attempts: [...grouped(made, (one) => [kindOf(one)])]
      .map(([kind, all]) => ({ kind, missed: all.filter(isMissed).length, made: all.length }))
      .filter((count) => count.missed > 0),
    skipped: [
      ...new Set(
        Object.entries(SKIPPED_AS).flatMap(([kind, as]) => (skipped.some((one) => one.startsWith(kind)) ? as : [])),
      ),
    ],
    concept,
    rule: errors.flatMap(({ source }) => (source.kind === 'move' ? (source.rule ?? []) : [])).at(-1) ?? null,
    misconception: errors.findLast((one) => one.misconception)?.misconception ?? null,
  };
}

function kindOf({ ticket, source }: Evidence): Struggle['attempts'][number]['kind'] {
  return ticket || source.kind === 'own' ? 'ticket' : source.kind;
}
