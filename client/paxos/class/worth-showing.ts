/** Says what is notable about a finished game, and where its debrief should begin. */
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { GoalState, Mistake, Review } from '../../class/protocol-parts.ts';
import { BEGINNING } from '../../../shared/wire/debrief.ts';
import type { GameFacts, Turn } from './game-facts.ts';

export interface Showable {
  readonly verdict: Pick<Verdict, 'outcome' | 'chosen'>;
  readonly facts: GameFacts;
  /** The state of the lesson's goal; null if there is none. */
  readonly goal: GoalState | null;
  readonly armies: number;
}

export type Reason =
  | { readonly kind: 'broken'; readonly mistake: Mistake | null }
  /** Nobody made a mistake, and yet no time was chosen. */
  | { readonly kind: 'undecided' }
  /** missed: the lesson wants something else. stranger: every officer had proposed another time at first. */
  | { readonly kind: 'missed' | 'stranger'; readonly value: string }
  /** Many ballot numbers were tried. In a deadlock, no time was chosen. */
  | { readonly kind: 'duel' | 'deadlock'; readonly numbers: number }
  /** Somebody broke a rule, and agreement was kept. */
  | { readonly kind: 'harmless'; readonly mistake: Mistake; readonly value: string | null }
  /** Two officers used the same ballot number, and agreement was kept. */
  | { readonly kind: 'reused' }
  /** Several officers tried, and one time was chosen. */
  | { readonly kind: 'contested'; readonly numbers: number; readonly value: string }
  /** One ballot number was enough. */
  | { readonly kind: 'clean'; readonly value: string }
  /** No time was chosen, and the lesson wants none. */
  | { readonly kind: 'planned' }
  /** Nobody did anything. */
  | { readonly kind: 'silent' };

/** The turning points to show for each reason. The first one that the game has is used. */
const TURNS: Readonly<Record<Reason['kind'], readonly Turn[]>> = {
  broken: ['mistake', 'second'],
  harmless: ['mistake'],
  reused: ['reuse'],
  missed: ['chosen'],
  stranger: ['chosen'],
  contested: ['chosen'],
  clean: ['chosen'],
  duel: ['number'],
  deadlock: ['number'],
  undecided: ['number', 'end'],
  planned: ['number', 'end'],
  silent: [],
};

export function worthOf(game: Showable): Pick<Review, 'from'> & { readonly reason: Reason } {
  const reason = reasonFor(game);
  const places = TURNS[reason.kind].map((turn) => game.facts.before[turn]);
  return { reason, from: places.find((place) => place !== null) ?? BEGINNING };
}

function reasonFor({ verdict: { outcome, chosen }, facts, goal, armies }: Showable): Reason {
  const { mistake, firsts, numbers, silent } = facts;
  if (silent) return { kind: 'silent' };
  if (outcome === 'broken') return { kind: 'broken', mistake };
  const value = chosen[0]?.value;
  if (mistake !== null) return { kind: 'harmless', mistake, value: value ?? null };
  if (facts.before.reuse !== null) return { kind: 'reused' };
  // A duel has more ballot numbers than officers.
  const isDuel = numbers > armies;
  if (value === undefined) {
    if (goal === 'reached') return { kind: 'planned' };
    return isDuel ? { kind: 'deadlock', numbers } : { kind: 'undecided' };
  }
  if (goal === 'missed') return { kind: 'missed', value };
  if (!firsts.includes(value)) return { kind: 'stranger', value };
  if (isDuel) return { kind: 'duel', numbers };
  return numbers > 1 ? { kind: 'contested', numbers, value } : { kind: 'clean', value };
}
