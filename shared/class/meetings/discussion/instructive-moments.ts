/** Finds the moments of a class's games that are most worth discussing, and turns each into a question. */
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Failure } from '#shared/engine/replay/diagnosis.ts';
import { conceptsOf, conceptOfRule, type Concept } from '#shared/learning/questions/concepts.ts';
import {
  generateQuestion,
  NEWEST_GENERATOR,
  versionedSeed,
  type Question,
  type QuestionSources,
} from '#shared/learning/questions/question.ts';
import { memo } from '../../base/collections.ts';
import type { GameFilm, Origin, Subject } from './discussion.ts';
import type { Student } from '../../base/people.ts';
import { isOwn } from '../../base/questions.ts';
import type { ClassProtocol, PlayedProtocol } from '../../base/protocol.ts';
import type { CandidateMoment } from './candidate-moments.ts';

export interface RankedSubject extends Subject {
  readonly upset: Failure['kind'] | null;
  /** How many students made a mistake on the same concept. */
  readonly erring: number;
}

export const FEWEST_MOMENTS = 3;
const MAX_MOMENTS = 6;

/** Each try replays a game's log, so only this many moves of one kind are tried. */
const TRIES = 8;

const TIERS = { split: 4, upset: 3, alone: 2, broken: 2, stopped: 2, staged: 1, slow: 1, correct: 0 } as const;

function tierOf({ upset, what }: CandidateMoment): number {
  return TIERS[upset === undefined ? what : upset === 'split' ? upset : 'upset'];
}

/** Gives each question its own seed, so that a shortlist's correct answers aren't all at the same option letter. */
type Seeds = (name: string) => string;

export interface MomentQuestion extends RankedSubject {
  readonly question: Question;
  readonly candidate: CandidateMoment;
}

/**
 * The best moments that have not been discussed, at least `fewest` of them. Games whose agreement failed come first,
 * then students' mistakes, mistakes made on purpose and slow moves, correct moves and generated positions.
 */
export function pickBestMoments(
  protocol: ClassProtocol,
  tried: readonly MomentQuestion[],
  earlier: readonly Subject[],
  seedFor: Seeds,

  fewest = FEWEST_MOMENTS,
  /** The concepts that later votes will be about. */
  reserved: readonly Concept[] = [],
  /** The list begins with one moment on each of these. */
  leading: readonly Concept[] = [],
): readonly [RankedSubject, ...RankedSubject[]] {
  const discussed = new Set(earlier.map(({ question }) => question.concept));
  const asked = new Set(earlier.flatMap(({ question }) => (isOwn(question) ? [] : gistOf(question))));
  const found = tried.filter(
    ({ question, origin, upset }) =>
      upset !== null || (origin?.similar ? !discussed.has(question.concept) : !asked.has(gistOf(question))),
  );

  const list: MomentQuestion[] = [];
  const isNewConcept = ({ question }: Subject) => list.every((one) => one.question.concept !== question.concept);
  const isNewRoom = ({ candidate }: MomentQuestion) =>
    list.every((one) => one.candidate.game.room !== candidate.game.room);
  const isMistake = ({ candidate }: MomentQuestion) => tierOf(candidate) > TIERS.correct;
  const isRepeat = (one: MomentQuestion) =>
    list.some(({ question, candidate }) =>
      one.upset === null ? gistOf(question) === gistOf(one.question) : candidate.game === one.candidate.game,
    ) ||
    (one.upset === null && one.origin?.similar === true && !isNewConcept(one));
  const meritsOf = (one: MomentQuestion): readonly number[] => [
    tierOf(one.candidate),
    Number(one.upset !== null && one.candidate.rule !== null),
    Number(one.upset !== null && one.candidate.student !== null),
    Number(!discussed.has(one.question.concept)),
    one.erring,
    Number(one.origin?.similar === false),
    Math.min(one.candidate.interest, 3),
    Number(isNewRoom(one)),
    one.candidate.interest,
  ];
  const fill = (size: number, fits: (one: MomentQuestion) => boolean): void => {
    while (list.length < size) {
      const [best] = found
        .filter((one) => fits(one) && !isRepeat(one))
        .sort((a, b) => descending(meritsOf(a), meritsOf(b)));
      if (best === undefined) return;
      list.push(best);
    }
  };
  const most = Math.max(MAX_MOMENTS, fewest);
  for (const concept of leading) fill(list.length + 1, ({ question }) => question.concept === concept);
  const leaders = list.length;
  fill(most, (one) => isMistake(one) && isNewConcept(one));
  fill(most, (one) => one.upset !== null && isNewRoom(one));
  fill(most, isNewConcept);
  fill(most, (one) => isMistake(one) && isNewRoom(one));
  fill(fewest, () => true);

  const invented = (concept: Concept): RankedSubject => ({
    question: generateQuestion([protocol], concept, seedFor(concept)),
    origin: null,
    upset: null,
    erring: 0,
  });
  const moments = [
    ...leading.map((concept) => list.find(({ question }) => question.concept === concept) ?? invented(concept)),
    ...list.slice(leaders).sort((a, b) => tierOf(b.candidate) - tierOf(a.candidate)),
  ].map(({ question, origin, upset, erring }) => ({ question, origin, upset, erring }));
  const used = [...[...earlier, ...moments].map(({ question }) => question.concept), ...reserved];
  const uses = (concept: Concept): number => used.filter((one) => one === concept).length;
  const coreFirst = new Set([...(protocol.outline.syllabus?.core ?? []), ...conceptsOf(protocol.outline)]);
  const generated = (protocol.teaching?.discussing.fallbacks ?? [...coreFirst])
    .toSorted((a, b) => uses(a) - uses(b))
    .slice(0, Math.max(0, fewest - moments.length))
    .map(invented);
  // A protocol has at least one fallback.
  return [...moments, ...generated] as [RankedSubject, ...RankedSubject[]];
}

/** Compares two lists of scores by the first that differs, highest first. */
function descending(a: readonly number[], b: readonly number[]): number {
  return a.map((merit, i) => (b[i] ?? 0) - merit).find((difference) => difference !== 0) ?? 0;
}

/** Tries a few moves of every kind, from as many rooms as possible. It is lazy, so the caller can pause between tries. */
export function* momentQuestions(
  protocol: PlayedProtocol,
  candidates: readonly CandidateMoment[],
  earlier: readonly Subject[],
  seedFor: Seeds,
): Generator<MomentQuestion> {
  const erring = new Map<Concept, Set<Student>>();
  for (const { rule, student, what } of candidates) {
    if (rule === null || student === null || what === 'staged' || what === 'slow') continue;
    const concept = conceptOfRule([protocol], rule);
    erring.set(concept, (erring.get(concept) ?? new Set<Student>()).add(student));
  }
  const isFresh = ({ game, seq, seat }: CandidateMoment): boolean =>
    earlier.every(({ origin }) => origin?.session !== game.session || origin.seq !== seq || origin.seat !== seat);
  // A game's failed agreement puts it at the top of the shortlist only until it has been discussed.
  const shown = new Set(earlier.map(({ origin }) => origin?.session));
  const counts = new Map<string, number>();
  const count = (key: string): number => counts.set(key, (counts.get(key) ?? 0) + 1).get(key) ?? 0;
  const kindOf = ({ upset, what, rule, move, interest, student }: CandidateMoment): string =>
    [upset, what, rule, move.type, interest, student === null].join();
  const toTry = candidates
    .filter(isFresh)
    .map(({ upset, ...rest }): CandidateMoment =>
      upset === undefined || shown.has(rest.game.session) ? rest : { ...rest, upset },
    )
    .map((candidate) => ({ candidate, nth: count(`${kindOf(candidate)} ${candidate.game.room}`) }))
    .sort((a, b) => a.nth - b.nth)
    .filter(({ candidate }) => count(kindOf(candidate)) <= TRIES);
  for (const { candidate } of toTry) {
    const { rule, upset = null } = candidate;
    const subject = subjectOf(protocol, candidate, seedFor);
    const students = rule === null ? 0 : (erring.get(conceptOfRule([protocol], rule))?.size ?? 0);
    // An imagined position is worth suggesting only for a student's mistake or a failure's cause.
    if (subject === null || (subject.origin?.similar && tierOf(candidate) < TIERS.broken)) continue;
    yield { ...subject, candidate, upset, erring: students };
  }
}

/** The question on a move that the instructor has chosen. Null if there is none about that move. */
export function subjectOfMove(
  protocol: PlayedProtocol,
  candidate: CandidateMoment,
  seedFor: Seeds,
): RankedSubject | null {
  const subject = subjectOf(protocol, candidate, seedFor);
  const { upset = null, rule, student } = candidate;
  return subject && { ...subject, upset, erring: Number(rule !== null && student !== null) };
}

/** Whether `subjectOfMove` finds a question. It doesn't depend on who made the move. */
export function hasQuestion(
  protocol: QuestionSources[number] & Pick<PlayedProtocol, 'teaching'>,
  candidate: CandidateMoment,
): boolean {
  const { game, seq } = candidate;
  if (ruleToImagine(candidate) !== undefined) return true;
  const seed = versionedSeed(protocol, '', NEWEST_GENERATOR);
  return protocol.teaching.discussing.questionBefore(game.header, game.events.slice(0, seq), candidate, seed) !== null;
}

/** If its own position makes no fair question, a mistake or a rain gets an imagined one on the same rule. */
function ruleToImagine({ what, rule, rainRule }: CandidateMoment): RuleId | undefined {
  return what === 'slow' ? undefined : (rule ?? rainRule);
}

function subjectOf(
  protocol: PlayedProtocol,
  candidate: CandidateMoment,
  seedFor: Seeds,
): Pick<MomentQuestion, 'question' | 'origin'> | null {
  const { game, seq } = candidate;
  const { questionBefore, questionLike } = protocol.teaching.discussing;
  const before = game.events.slice(0, seq);
  const seed = seedFor(`${seq}`);
  const question = questionBefore(game.header, before, candidate, seed);
  if (question !== null) return { question, origin: originOf(candidate, false) };
  const rule = ruleToImagine(candidate);
  if (rule === undefined) return null;
  const like = questionLike?.(game.header, before, candidate, seed);
  return {
    question: like ?? generateQuestion([protocol], conceptOfRule([protocol], rule), seed),
    origin: originOf(candidate, true),
  };
}

function originOf({ game, seq, seat, what, rule, student }: CandidateMoment, similar: boolean): Origin {
  const at = game.events[seq - 1]?.at ?? 0;
  return { session: game.session, seq, at, seat, what, rule, students: student === null ? [] : [student], similar };
}

/** A key that is equal for questions that read the same, even if they come from different games or seats. */
function gistOf(question: Question): string {
  const { prompt, options, key, explanation } = question;
  return GISTS([question], () =>
    JSON.stringify([prompt, options.map(({ id }) => id).toSorted(), key, explanation.reason.code]),
  );
}

const GISTS = memo<string>();

interface Point {
  readonly seq: number;
  readonly letters: readonly unknown[];
}

/** Splits the turning points at the move. Only letters are shown before the reveal, so earlier points without any are left out. */
export function filmAround({ seq, what }: Pick<Origin, 'seq' | 'what'>, points: readonly Point[]): GameFilm {
  const where = (fits: (point: Point) => boolean) => points.flatMap((point, i) => (fits(point) ? [i] : []));
  const isTurningPoint = what !== 'stopped' && points.some((point) => point.seq === seq + 1);
  return {
    before: ['opening', ...where((point) => point.seq <= seq && point.letters.length > 0), 'pause'],
    after: [...(isTurningPoint ? [] : (['move'] as const)), ...where((point) => point.seq > seq), 'charge'],
  };
}
