/** Picks a recap's moments from a discussion's shortlist, for which it searches only a few promising games. */
import type { Outlined } from '../../engine/game/outline.ts';
import { conceptOfRule, type Concept } from '../../learning/questions/concepts.ts';
import { grouped } from '../collections.ts';
import type { Origin } from '../model/discussion.ts';
import type { PlayedProtocol } from '../protocol.ts';
import { pickBestMoments, type MomentQuestion, type RankedSubject } from '../questions/instructive-moments.ts';
import type { GameDigest, RuleMark } from './game-digest.ts';

export interface WorthShowing extends Pick<RankedSubject, 'upset'> {
  readonly origin: Origin;
  readonly concept: Concept | null;
}

/** One more is a move that was done well. */
const MOST_MISTAKES = 4;
const GAMES_FOR_EACH = 2;

const WEIGHTS = { decisive: 3, made: 2, stopped: 1 } as const;

/** The concepts of the sitting's mistakes: the `needed` ones first, and then those that the most students got wrong. */
export function conceptsToShow(
  protocols: Outlined,
  digests: readonly GameDigest[],
  needed: readonly Concept[],
): readonly Concept[] {
  const marks = digests.flatMap((digest) => digest.marks);
  const byConcept = grouped(marks, ({ rule }) => [conceptOfRule(protocols, rule)]);
  const erring = (concept: Concept): number => new Set(byConcept.get(concept)?.map(({ student }) => student)).size;
  const commonest = [...byConcept.keys()].sort((a, b) => erring(b) - erring(a));
  return [...new Set([...needed.filter((concept) => byConcept.has(concept)), ...commonest])].slice(0, MOST_MISTAKES);
}

/** The games with the gravest mistakes on each concept, and the longest that students won without any. */
export function gamesToSearch(
  protocols: Outlined,
  digests: ReadonlyMap<string, GameDigest>,
  concepts: readonly Concept[],
): readonly string[] {
  const best = (score: (digest: GameDigest) => number): readonly string[] =>
    [...digests]
      .map(([session, digest]) => ({ session, score: score(digest) }))
      .filter((one) => one.score > 0)
      .sort((a, b) => b.score - a.score)
      .slice(0, GAMES_FOR_EACH)
      .map(({ session }) => session);
  const weightOn = (concept: Concept, { rule, kind, student }: RuleMark): number =>
    conceptOfRule(protocols, rule) === concept ? WEIGHTS[kind] + (student === null ? 0 : 0.5) : 0;
  const erring = concepts.flatMap((concept) =>
    best(({ marks }) => Math.max(0, ...marks.map((mark) => weightOn(concept, mark)))),
  );
  const sound = best(({ result, marks, lasted, seats }) =>
    result === 'agreed' && marks.length === 0 ? lasted * Object.keys(seats).length : 0,
  );
  return [...new Set([...erring, ...sound])];
}

/** A mistake on each of these concepts, those that broke agreement first, and then a student's move that was done well. */
export function pickWorthShowing(
  protocol: PlayedProtocol,
  tried: readonly MomentQuestion[],
  concepts: readonly Concept[],
): readonly WorthShowing[] {
  const bestOf = (fits: (one: MomentQuestion) => boolean): readonly WorthShowing[] => {
    const [{ origin, upset, question }] = pickBestMoments(protocol, tried.filter(fits), [], String, 1);
    if (origin === null) return [];
    return [
      { origin, upset, concept: origin.rule === null ? question.concept : conceptOfRule([protocol], origin.rule) },
    ];
  };
  const mistakes = concepts.flatMap((concept) =>
    bestOf(({ origin, upset }) => {
      const isTelling = upset !== null || origin?.what !== 'staged';
      return isTelling && Boolean(origin?.rule) && conceptOfRule([protocol], origin?.rule ?? '') === concept;
    }),
  );
  const doneWell = bestOf(
    ({ origin, upset }) => upset === null && origin?.what === 'correct' && origin.students.length > 0,
  );
  return [...mistakes.toSorted((a, b) => Number(b.upset !== null) - Number(a.upset !== null)), ...doneWell];
}
