/** The one rule for where a student stands on a concept. docs/instructors/battles.md states it for instructors. */
import type { Outlined, Side } from '../../engine/game/outline.ts';
import { sidesOf, type Concept, type Misconception } from '../../learning/questions/concepts.ts';
import { grouped } from '../base/collections.ts';
import { isUnanswered, optionOf, type Evidence, type Trails } from './evidence.ts';
import { attemptOutcomeOf } from './work-marks.ts';

export type Standing = 'not-met' | 'too-little' | 'understood' | 'needs-work';

/** A student's work in one meeting or homework. */
export interface Stage {
  readonly evidence: readonly Evidence[];
  /** Stands in for evidence that is on a shelf. It shows every need, but can't show that a concept is understood. */
  readonly trails?: Trails | undefined;
  /** The concepts that they mastered in it, if it is homework that goes on until then. */
  readonly mastered?: readonly Concept[];
}

/** By concept: the attempts of earlier weeks whose misses no later work has cleared, and the meeting in which those began. */
export type Carried = Readonly<Partial<Record<Concept, { readonly trail: string; readonly since: number }>>>;

export interface ConceptStanding {
  readonly standing: Standing;
  /** The first attempts at which something could go wrong. A hint that the student asked for makes one a miss. */
  readonly right: number;
  readonly missed: number;
  /** The misses that later work hasn't wiped out. */
  readonly uncleared: number;
  /** The earlier meeting from which the attempts are counted. */
  readonly since?: number;
  /** All of the attempts are from earlier weeks. */
  readonly untried?: true;
  /** They have mastered it in homework, and missed nothing since. */
  readonly mastered?: true;
  /** One of this week's uncleared misses broke agreement. */
  readonly harmful?: true;
  /** The latest that a miss suggested. */
  readonly misconception?: Misconception;
}

/** Leaves out the concepts that the student neither met that week nor still needs work on. */
export type Standings = Readonly<Partial<Record<Concept, ConceptStanding>>>;

/** Fewer attempts that point the same way could be a slip, or luck. */
const ENOUGH = 2;
/** This many right answers in a row wipe out earlier misses, as mastering the concept in homework does. */
const RUN = 3;

/** The letters of a trail. An exit ticket's are capitals. */
const LETTER = { missed: 'x', rightMove: 'm', rightAnswer: 'a', mastered: 'M' };
const TICKET_LETTERS = /[XA]/g;

/** `stages` are one week's, in the order of time. */
export function standingsOf(protocols: Outlined, stages: readonly Stage[], carried: Carried = {}): Standings {
  const evidence = stages.flatMap((stage) => stage.evidence).filter((one) => !isUnanswered(one));
  const byConcept = grouped(evidence, ({ concept }) => (concept === null ? [] : [concept]));
  const trails = weekTrails(stages);
  const standings: Record<Concept, ConceptStanding> = {};
  for (const concept of new Set([...byConcept.keys(), ...Object.keys({ ...trails, ...carried })])) {
    const attempts = byConcept.get(concept) ?? [];
    const earlier = carried[concept];
    const { isMastered, ...counts } = tallyOf((earlier?.trail ?? '') + (trails[concept] ?? ''));
    const standing = isMastered ? 'understood' : standingOf(counts, isVaried(protocols, concept, attempts));
    const isUntried = attempts.length === 0 && trails[concept] === undefined;
    if (isUntried && standing !== 'needs-work') continue;
    const missed = attempts.filter(isMissed);
    const { misconception } = missed.findLast((one) => one.misconception) ?? {};
    const isHarmful = counts.uncleared > 0 && missed.slice(-counts.uncleared).some(({ harmful }) => harmful);
    standings[concept] = {
      standing,
      ...counts,
      ...(earlier && { since: earlier.since }),
      ...(isUntried && { untried: true }),
      ...(isMastered && { mastered: true }),
      ...(isHarmful && { harmful: true }),
      ...(misconception && { misconception }),
    };
  }
  return standings;
}

type Counts = Pick<ConceptStanding, 'right' | 'missed' | 'uncleared'>;

function standingOf(counts: Counts, hasVaried: boolean): Standing {
  const { right, uncleared } = counts;
  if (uncleared >= ENOUGH && uncleared > (right + uncleared) / 3) return 'needs-work';
  return isMostlyRight(counts) && hasVaried ? 'understood' : 'too-little';
}

const isMostlyRight = ({ right, uncleared }: Counts): boolean => right - uncleared >= ENOUGH;

/** Whether pressing the same button every time couldn't have earned the right attempts. A routine move shows its side too. */
function isVaried(protocols: Outlined, concept: Concept, attempts: readonly Evidence[]): boolean {
  const right = attempts.filter((one) => !isMissed(one));
  const [first = null, ...others] = right.map(optionOf);
  if (first !== null && others.length > 0 && others.every((option) => option === first)) return false;
  const shown = new Set(right.map((one) => sideOf(protocols, one)));
  return (sidesOf(protocols, concept)?.needed[concept] ?? []).every((side) => shown.has(side));
}

export function sideOf(protocols: Outlined, { concept, source }: Evidence): Side | null {
  const sides = concept === null ? undefined : sidesOf(protocols, concept);
  if (concept === null || sides === undefined) return null;
  if (source.kind === 'move') return sides.ofMove(concept, source.command, source.held?.letters ?? []);
  return source.option === null ? null : sides.ofOption(concept, source.option);
}

/** What a student brings to the next week, after the `stages` of this `meeting`'s. */
export function carriedAfter(stages: readonly Stage[], carried: Carried, meeting: number): Carried {
  const trails = weekTrails(stages);
  const open = Object.keys({ ...carried, ...trails }).flatMap((concept) => {
    const { trail: earlier = '', since = meeting } = carried[concept] ?? {};
    const trail = earlier + (trails[concept] ?? '');
    const counts = tallyOf(trail);
    const isSettled = counts.uncleared === 0 || standingOf(counts, true) === 'understood';
    return isSettled ? [] : [[concept, { trail, since }] as const];
  });
  return Object.fromEntries(open);
}

export const isMissed = (one: Evidence): boolean => ['wrong', 'helped'].includes(attemptOutcomeOf(one));

/** Adds the attempts at which something could go wrong to the trails. */
export function trailsOf(evidence: readonly Evidence[], earlier: Trails = {}): Trails {
  const trails = { ...earlier };
  for (const one of evidence) {
    if (one.concept === null || one.routine || isUnanswered(one)) continue;
    const right = one.source.kind === 'move' ? LETTER.rightMove : LETTER.rightAnswer;
    const letter = isMissed(one) ? LETTER.missed : right;
    trails[one.concept] = (trails[one.concept] ?? '') + (one.ticket ? letter.toUpperCase() : letter);
  }
  return trails;
}

export function withoutTicket({ evidence, trails = {} }: Stage): Stage {
  const rest = Object.entries(trails).map(
    ([concept, trail]) => [concept, trail.replaceAll(TICKET_LETTERS, '')] as const,
  );
  return {
    evidence: evidence.filter(({ ticket }) => !ticket),
    trails: Object.fromEntries(rest.filter(([, trail]) => trail !== '')),
  };
}

function weekTrails(stages: readonly Stage[]): Trails {
  const all: Record<Concept, string> = {};
  for (const { evidence, trails, mastered = [] } of stages) {
    for (const [concept, trail] of Object.entries(trailsOf(evidence, trails)))
      all[concept] = (all[concept] ?? '') + trail;
    for (const concept of mastered) all[concept] = (all[concept] ?? '') + LETTER.mastered;
  }
  return all;
}

function tallyOf(trail: string): Counts & { readonly isMastered: boolean } {
  const tally = { right: 0, missed: 0, uncleared: 0, isMastered: false };
  let run = 0;
  for (const letter of trail.replaceAll(TICKET_LETTERS, (capital) => capital.toLowerCase())) {
    if (letter === LETTER.missed) {
      tally.missed += 1;
      tally.uncleared += 1;
      tally.isMastered = false;
      run = 0;
    } else if (letter === LETTER.mastered) tally.isMastered = true;
    else tally.right += 1;
    if (letter === LETTER.rightAnswer) run += 1;
    if (run >= RUN || tally.isMastered) tally.uncleared = 0;
  }
  return tally;
}

/** The concepts on which a student needs work, beginning with the one that has the most uncleared misses. */
export function conceptsNeedingWork(standings: Standings = {}): readonly Concept[] {
  const uncleared = (concept: Concept): number => standings[concept]?.uncleared ?? 0;
  return Object.keys(standings)
    .filter((concept) => standings[concept]?.standing === 'needs-work')
    .sort((a, b) => uncleared(b) - uncleared(a) || (a < b ? -1 : 1));
}

/** Whether to propose practice: the student needs work on the concept, has shown nothing on it, or has a miss to make up for. */
export function needsPractice(own: ConceptStanding | undefined): boolean {
  return own === undefined || (own.standing !== 'understood' && (own.uncleared > 0 || own.right === 0));
}
