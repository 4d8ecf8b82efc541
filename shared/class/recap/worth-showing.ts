/** Picks a recap's moments from a discussion's shortlist, for which it searches only a few promising games. */
import { conceptOfRule, type Concept } from '../../learning/questions/concepts.ts';
import { grouped } from '../base/collections.ts';
import type { Origin } from '../meetings/discussion/discussion.ts';
import type { PlayedProtocol } from '../base/protocol.ts';
import {
  pickBestMoments,
  type MomentQuestion,
  type RankedSubject,
} from '../meetings/discussion/instructive-moments.ts';
import type { GameDigest, RuleMark } from './game-digest.ts';

export interface WorthShowing extends Pick<RankedSubject, 'upset'> {
  readonly origin: Origin;
  readonly concept: Concept | null;
}

/** One more is a move that was done well. */
const MAX_MISTAKES = 4;
const GAMES_FOR_EACH = 2;

const WEIGHTS = { decisive: 3, made: 2, stopped: 1 } as const;

const isToDiscuss = ({ teaching }: PlayedProtocol, { rule }: Pick<RuleMark, 'rule'>): boolean =>
  teaching.discussing.isMistake(rule);

/** The concepts of the sitting's mistakes: the `needed` ones first, and then those that the most students got wrong. */
export function conceptsToShow(
  protocol: PlayedProtocol,
  digests: readonly GameDigest[],
  needed: readonly Concept[],
): readonly Concept[] {
  const marks = digests.flatMap((digest) => digest.marks).filter((mark) => isToDiscuss(protocol, mark));
  const byConcept = grouped(marks, ({ rule }) => [conceptOfRule([protocol], rule)]);
  const erring = (concept: Concept): number => new Set(byConcept.get(concept)?.map(({ student }) => student)).size;
  const commonest = [...byConcept.keys()].sort((a, b) => erring(b) - erring(a));
  return [...new Set([...needed.filter((concept) => byConcept.has(concept)), ...commonest])].slice(0, MAX_MISTAKES);
}

/** The games with the gravest mistakes on each concept, and the longest without any, of which won games come first. */
export function gamesToSearch(
  protocol: PlayedProtocol,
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
    conceptOfRule([protocol], rule) === concept && isToDiscuss(protocol, { rule })
      ? WEIGHTS[kind] + (student === null ? 0 : 0.5)
      : 0;
  const erring = concepts.flatMap((concept) =>
    best(({ marks }) => Math.max(0, ...marks.map((mark) => weightOn(concept, mark)))),
  );
  const sound = best(({ result, marks, lasted, seats }) =>
    result !== 'broken' && marks.length === 0 ? lasted * Object.keys(seats).length * (result === 'agreed' ? 10 : 1) : 0,
  );
  return [...new Set([...erring, ...sound])];
}

/** A mistake on each of these concepts, those that broke agreement first, and then a student's move that was done well. */
export function pickWorthShowing(
  protocol: PlayedProtocol,
  tried: readonly MomentQuestion[],
  concepts: readonly Concept[],
): readonly WorthShowing[] {
  const picked: WorthShowing[] = [];
  const conceptOf = ({ origin, question }: RankedSubject): Concept | null =>
    origin?.rule ? conceptOfRule([protocol], origin.rule) : question.concept;
  const bestOf = (some: readonly MomentQuestion[]): RankedSubject => pickBestMoments(protocol, some, [], String, 1)[0];

  /** Of two moments that are equally grave, the one from a game that isn't shown yet is better. */
  function pick(fitting: readonly MomentQuestion[]): void {
    const best = bestOf(fitting);
    const fresh = bestOf(fitting.filter((one) => picked.every(({ origin }) => origin.session !== one.origin?.session)));
    const isAsGrave = fresh.origin?.what === best.origin?.what && fresh.upset === best.upset;
    const subject = isAsGrave ? fresh : best;
    if (subject.origin !== null)
      picked.push({ origin: subject.origin, upset: subject.upset, concept: conceptOf(subject) });
  }

  const mistakes = tried.filter(
    ({ origin, upset }) => origin?.rule && (upset !== null || origin.what === 'broken' || origin.what === 'stopped'),
  );
  for (const concept of concepts) pick(mistakes.filter((one) => conceptOf(one) === concept));
  picked.sort((a, b) => Number(b.upset !== null) - Number(a.upset !== null));
  pick(tried.filter(({ origin, upset }) => upset === null && origin?.what === 'correct' && origin.students.length > 0));
  return picked;
}
