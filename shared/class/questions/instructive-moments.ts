/** Finds the moments of a class's games that are most worth discussing, and turns each into a question. */
import { personSeated, type GameEvent } from '../../engine/game/events.ts';
import type { GameHeader } from '../../engine/game/header.ts';
import type { Verdict } from '../../engine/game/verdict.ts';
import { conceptsOf, conceptOfRule, type Concept } from '../../learning/questions/concepts.ts';
import { generateQuestion, type Question } from '../../learning/questions/question.ts';
import type { Member } from '../../engine/room/events.ts';
import { memo } from '../collections.ts';
import type { GameFilm, Origin, Subject } from '../model/discussion.ts';
import type { MoveSource } from '../model/evidence.ts';
import type { Student } from '../model/people.ts';
import { isOwn } from '../model/questions.ts';
import type { MoveInGame, AgreementFailure } from '../teaching-part.ts';
import type { ClassProtocol, PlayedProtocol } from '../protocol.ts';

export interface FinishedGame {
  readonly session: string;
  readonly room: string;
  readonly header: GameHeader;
  readonly events: readonly GameEvent[];
  readonly verdict: Verdict;
  readonly students: ReadonlyMap<Member, Student>;
  /** The moves that the referee stopped. They are not among the events. */
  readonly stopped: readonly { readonly student: Student; readonly source: MoveSource }[];
}

export interface CandidateMoment extends MoveInGame {
  readonly game: FinishedGame;
  readonly what: Origin['what'];
  /** Null for a bot. */
  readonly student: Student | null;
  /** Set if this move made the game's agreement fail. */
  readonly upset?: AgreementFailure['kind'];
}

export interface RankedSubject extends Subject {
  readonly upset: AgreementFailure['kind'] | null;
  /** How many students made a mistake on the same concept. */
  readonly erring: number;
}

export function candidateMomentsIn(protocol: PlayedProtocol, game: FinishedGame): readonly CandidateMoment[] {
  const { header, events, verdict, students } = game;
  const { marking, discussing } = protocol.teaching;
  const seatings = events.filter((event) => event.type === 'seated');
  const played = withUpset(discussing.turnsIn(header, events), discussing.upsetIn(header, events, verdict)).map(
    (turn): CandidateMoment => {
      const { seq, seat, rule, alone } = turn;
      const seated = seatings.findLast((event) => event.seat === seat && event.seq <= seq);
      const student = students.get((seated && personSeated(seated)) ?? '') ?? null;
      // A lesson may ask a student to break a rule, and that is not the student's mistake.
      const isTheirs = rule !== null && student !== null && marking.isStaged?.(header, seat, rule) !== true;
      const what = alone ? 'alone' : rule === null ? 'correct' : isTheirs ? 'broken' : 'staged';
      return { ...turn, game, what, student };
    },
  );
  const stopped = game.stopped.flatMap(({ student, source: { seq, seat, command: move, rule } }): CandidateMoment[] =>
    rule === null || !discussing.isMistake(rule)
      ? []
      : [{ game, seq, seat, move, rule, what: 'stopped', student, interest: 2 }],
  );
  return [...played, ...stopped];
}

/** Marks the moves that made agreement fail, and gives each the rule that the referee blames. */
function withUpset(
  turns: readonly MoveInGame[],
  upset: AgreementFailure | null,
): readonly (MoveInGame & Pick<CandidateMoment, 'upset'>)[] {
  if (upset === null) return turns;
  const blamed = new Map(
    upset.causes.map(({ seq, seat, rule }) => {
      const own = turns.filter((turn) => turn.seat === seat);
      // A letter's copies all map to the turn that sent the first. Rain is nobody's move, so it maps to the seat's next turn.
      const turn = rule === null ? own.find((one) => one.seq >= seq - 1) : own.findLast((one) => one.seq < seq);
      return [turn ?? own.at(-1), rule];
    }),
  );
  return turns.map((turn) =>
    blamed.has(turn) ? { ...turn, rule: blamed.get(turn) ?? turn.rule, upset: upset.kind } : turn,
  );
}

export const FEWEST_MOMENTS = 3;
const MAX_MOMENTS = 6;

/** Each try replays a game's log, so only this many moves of one kind are tried. */
const TRIES = 8;

const TIERS = { split: 4, upset: 3, alone: 2, broken: 2, stopped: 2, staged: 1, correct: 0 } as const;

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
 * then students' mistakes, mistakes made on purpose, correct moves and generated positions.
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
    if (rule === null || student === null || what === 'staged') continue;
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
    const { rule, upset = null, game } = candidate;
    const subject = subjectOf(protocol, candidate, seedFor, () =>
      candidates.filter((one) => one.game === game && isFresh(one)),
    );
    const students = rule === null ? 0 : (erring.get(conceptOfRule([protocol], rule))?.size ?? 0);
    if (subject !== null) yield { ...subject, candidate, upset, erring: students };
  }
}

/** The question on a move that the instructor has chosen, which is a generated one if the position makes no fair question. */
export function subjectOfMove(protocol: PlayedProtocol, candidate: CandidateMoment, seedFor: Seeds): RankedSubject {
  const [fallback] = protocol.teaching.discussing.fallbacks;
  const subject = subjectOf(protocol, candidate, seedFor, () => []) ?? {
    question: generateQuestion([protocol], fallback, seedFor(fallback)),
    origin: originOf(candidate, true),
  };
  return {
    ...subject,
    upset: candidate.upset ?? null,
    erring: Number(candidate.rule !== null && candidate.student !== null),
  };
}

/** A mistake or an upset whose own position makes no fair question gets the nearest one that is fair. */
function subjectOf(
  protocol: PlayedProtocol,
  candidate: CandidateMoment,
  seedFor: Seeds,
  sameGame: () => readonly CandidateMoment[],
): Pick<MomentQuestion, 'question' | 'origin'> | null {
  const { game, rule, seq, upset } = candidate;
  const { questionBefore, questionLike, fallbacks } = protocol.teaching.discussing;
  const concept = rule === null ? null : conceptOfRule([protocol], rule);
  const nearby = (upset === undefined ? [] : sameGame())
    .filter((one) => concept === null || (one.rule !== null && conceptOfRule([protocol], one.rule) === concept))
    .sort((a, b) => Math.abs(a.seq - seq) - Math.abs(b.seq - seq))
    .filter((one) => one.seq !== seq || one.seat !== candidate.seat);
  for (const turn of [candidate, ...nearby.slice(0, TRIES)]) {
    const before = game.events.slice(0, turn.seq);
    const question = questionBefore(game.header, before, turn, seedFor(`${turn.seq}`));
    if (question !== null) return { question, origin: originOf(turn, false) };
  }
  if (upset === undefined && (concept === null || tierOf(candidate) < TIERS.broken)) return null;
  const seed = seedFor(`${seq}`);
  const like = questionLike?.(game.header, game.events.slice(0, seq), candidate, seed);
  return {
    question: like ?? generateQuestion([protocol], concept ?? fallbacks[0], seed),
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
