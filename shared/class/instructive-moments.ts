/** Finds the moment of a class's games that is most worth discussing, and turns it into a question. */
import { personSeated, type GameEvent } from '../game/events.ts';
import type { GameHeader } from '../game/header.ts';
import { partOf, type Named } from '../protocols.ts';
import { conceptOfRule, type Concept } from '../questions/concepts.ts';
import { generateQuestion, type Question } from '../questions/question.ts';
import type { Member } from '../room/events.ts';
import { isOwn } from './class-question.ts';
import type { Origin, Subject } from './discussion.ts';
import type { Student } from './events.ts';
import type { MoveSource } from './evidence.ts';
import type { Turn } from './part.ts';

export interface FinishedGame {
  readonly session: string;
  readonly header: GameHeader;
  readonly events: readonly GameEvent[];
  /** The students of the game's room. */
  readonly students: ReadonlyMap<Member, Student>;
  /** The moves that the referee stopped. They are not among the events. */
  readonly stopped: readonly { readonly student: Student; readonly source: MoveSource }[];
}

export interface Candidate extends Turn {
  readonly game: FinishedGame;
  readonly what: Origin['what'];
  /** Null for a bot. */
  readonly student: Student | null;
}

/** Every decision in the game. */
export function candidatesIn(game: FinishedGame): readonly Candidate[] {
  const { header, events, students } = game;
  const { marking, discussing } = partOf(header, 'teaching');
  const seatings = events.filter((event) => event.type === 'seated');
  const played = discussing.turnsIn(header, events).map((turn): Candidate => {
    const { seq, seat, rule, alone } = turn;
    const seated = seatings.findLast((event) => event.seat === seat && event.seq <= seq);
    const student = students.get((seated && personSeated(seated)) ?? '') ?? null;
    // A lesson may ask a student to break a rule, and that is not the student's mistake.
    const isOwn = rule !== null && student !== null && marking.isStaged?.(header, seat, rule) !== true;
    const what = alone ? 'alone' : rule === null ? 'correct' : isOwn ? 'broken' : 'staged';
    return { ...turn, game, what, student };
  });
  const stopped = game.stopped.flatMap(({ student, source: { seq, seat, command: move, rule } }): Candidate[] =>
    rule === null || !discussing.isMistake(rule)
      ? []
      : [{ game, seq, seat, move, rule, what: 'stopped', student, interest: 2 }],
  );
  return [...played, ...stopped];
}

/** Students' mistakes come first, then the mistakes that a bot or a saboteur made on purpose, then correct moves. */
const TIERS: Readonly<Record<Origin['what'], number>> = { alone: 2, broken: 2, stopped: 2, staged: 1, correct: 0 };

/** Each try folds a game, so the search is bounded. */
const MAX_TRIES = 60;

/**
 * The best moment that has not been discussed. Among mistakes, it prefers a concept that the class has not discussed, and
 * then one that many students got wrong. Without a moment, the position is generated.
 */
export function mostInstructive(
  candidates: readonly Candidate[],
  earlier: readonly Subject[],
  seed: string,
  named: Named = {},
): Subject {
  const { questionBefore, fallbacks } = partOf(named, 'teaching').discussing;
  const erring = new Map<Concept, Set<Student>>();
  for (const { rule, student, what } of candidates) {
    if (rule === null || student === null || what === 'staged') continue;
    erring.set(conceptOfRule(rule), (erring.get(conceptOfRule(rule)) ?? new Set<Student>()).add(student));
  }
  const discussed = new Set(earlier.map(({ question }) => question.concept));
  const asked = new Set(earlier.flatMap(({ question }) => (isOwn(question) ? [] : gistOf(question))));
  const scoreOf = ({ rule, what, interest }: Candidate): number => {
    const concept = rule === null ? null : conceptOfRule(rule);
    const students = concept === null ? 0 : (erring.get(concept)?.size ?? 0);
    const isNew = concept !== null && !discussed.has(concept);
    return TIERS[what] * 1000 + (isNew ? 100 : 0) + Math.min(students, 40) * 2 + interest;
  };
  const ranked = candidates
    .filter(({ game, seq, seat }) =>
      earlier.every(({ origin }) => origin?.session !== game.session || origin.seq !== seq || origin.seat !== seat),
    )
    .toSorted((a, b) => scoreOf(b) - scoreOf(a));

  for (const tier of [2, 1, 0]) {
    const tried = ranked.filter(({ what }) => TIERS[what] === tier).slice(0, MAX_TRIES);
    let repeat: Subject | null = null;
    for (const candidate of tried) {
      const { header, events } = candidate.game;
      const question = questionBefore(header, events.slice(0, candidate.seq), candidate, seed);
      if (question === null || asked.has(gistOf(question))) continue;
      const subject = { question, origin: originOf(candidate, false) };
      if (!discussed.has(question.concept)) return subject;
      repeat ??= subject;
    }
    if (repeat !== null) return repeat;
    // A mistake whose position makes no fair question still says what the class should discuss.
    const mistake = tried.find(({ rule }) => tier === 2 && rule !== null && !discussed.has(conceptOfRule(rule)));
    if (mistake?.rule) {
      return { question: generateQuestion(conceptOfRule(mistake.rule), seed), origin: originOf(mistake, true) };
    }
  }
  const concept = fallbacks.find((one) => !discussed.has(one)) ?? fallbacks[earlier.length % fallbacks.length];
  return { question: generateQuestion(concept ?? fallbacks[0], seed), origin: null };
}

function originOf({ game, seq, seat, what, rule, student }: Candidate, similar: boolean): Origin {
  const at = game.events[seq - 1]?.at ?? 0;
  return { session: game.session, seq, at, seat, what, rule, students: student === null ? [] : [student], similar };
}

/** Equal for questions that read the same, although they come from different games or seats. */
function gistOf({ prompt, options, key, explanation }: Question): string {
  return JSON.stringify([prompt, options.map(({ id }) => id).toSorted(), key, explanation.reason.code]);
}
