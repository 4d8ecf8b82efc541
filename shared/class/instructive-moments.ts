/** Finds the moment of a class's games that is most worth discussing, and turns it into a question. */
import { personSeated, isRain } from '../game/events.ts';
import type { GameEvent } from '../paxos/play/events.ts';
import type { GameHeader } from '../paxos/play/header.ts';
import { evolve, newGame } from '../paxos/play/game.ts';
import { isProtocolEvent } from '../paxos/play/record.ts';
import { battleOf } from '../paxos/judge/battle.ts';
import { findings, generalIn, officerIn, type Referee } from '../paxos/referee.ts';
import { causeOf, severityOf, type RuleId } from '../paxos/rules.ts';
import type { Seat } from '../game/seats.ts';
import { conceptOfRule, type Concept } from '../paxos/questions/concepts.ts';
import { questionBefore, type Move, type Turn } from '../paxos/questions/from-game.ts';
import { generateQuestion } from '../paxos/questions/generate.ts';
import type { Question } from '../paxos/questions/question.ts';
import type { Member } from '../room/events.ts';
import type { Origin, Subject } from './discussion.ts';
import type { Student } from './events.ts';
import type { MoveSource } from './evidence.ts';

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
  /** The last event before the move. */
  readonly seq: number;
  readonly what: Origin['what'];
  /** Null for a bot. */
  readonly student: Student | null;
  /** Orders the candidates of one tier. */
  readonly interest: number;
}

/** Every decision in the game. */
export function candidatesIn(game: FinishedGame): readonly Candidate[] {
  const state = newGame(game.header);
  const players = new Map<Seat, Student | null>();
  const bySeq = new Map<number, Candidate>();
  const broadcasts = new Set<string>();
  for (const event of game.events) {
    if (event.type === 'seated') players.set(event.seat, game.students.get(personSeated(event) ?? '') ?? null);
    const turn = turnOf(state.referee, event);
    // A letter to several seats is one decision.
    const broadcast = event.type === 'sent' ? JSON.stringify([turn?.seat, turn?.move]) : String(event.seq);
    if (turn !== null && !broadcasts.has(broadcast)) {
      broadcasts.add(broadcast);
      // A lesson may ask a student to break a rule, and that is not the student's mistake.
      const isStaged = turn.rule !== null && game.header.stage?.[turn.seat]?.breaks === turn.rule;
      const student = players.get(turn.seat) ?? null;
      const what = turn.rule === null ? 'correct' : isStaged || student === null ? 'staged' : 'broken';
      bySeq.set(event.seq, {
        ...turn,
        game,
        seq: event.seq - 1,
        what,
        student,
        interest: interestOf(state.referee, event),
      });
    }
    evolve(state, event);
  }

  const { armies } = battleOf(state.referee);
  for (const { army, value, justified } of armies) {
    const seq = state.referee.orders.get(army)?.seq ?? 0;
    const order = bySeq.get(seq);
    const isAlone = value !== null && armies.filter((other) => other.value === value).length === 1;
    if (order === undefined || (justified && !isAlone)) continue;
    const what = isAlone ? 'alone' : order.student === null ? 'staged' : 'broken';
    bySeq.set(seq, { ...order, what, rule: justified ? null : 'X1', interest: isAlone && !justified ? 6 : 2 });
  }

  const stopped = game.stopped.flatMap(({ student, source: { seq, seat, command: move, rule } }): Candidate[] =>
    rule === null || !isMistake(rule) ? [] : [{ game, seq, seat, move, rule, what: 'stopped', student, interest: 2 }],
  );
  return [...bySeq.values(), ...stopped];
}

function isMistake(rule: RuleId): boolean {
  return severityOf(rule) !== 'odd' && causeOf(rule) !== 'hidden';
}

function turnOf(referee: Referee, event: GameEvent): Turn | null {
  if (!isProtocolEvent(event) || isRain(event)) return null;
  const by = (seat: Seat, move: Move): Turn => {
    const mistake = findings(referee, event).find(({ rule, root }) => root && isMistake(rule));
    return { seat, move, rule: mistake?.rule ?? null };
  };
  if (event.type === 'answered') return by(event.by, { type: 'answer', re: event.re });
  if (event.type === 'wrote') return by(event.by, { type: 'write' });
  if (event.type === 'claimed') return by(event.by, { type: 'claim', n: event.n, value: event.value });
  if (event.type === 'ordered') return by(event.by, { type: 'order' });
  if (event.type !== 'sent') return null;
  const { letter } = event;
  return by(
    letter.from,
    letter.kind === 'accept' ? { type: 'accept', n: letter.n, value: letter.value } : { type: letter.kind },
  );
}

/** A decision is interesting if an earlier proposal has a bearing on it. */
function interestOf(referee: Referee, event: GameEvent): number {
  if (event.type === 'sent' && event.letter.kind === 'accept') {
    const reports = officerIn(referee, event.letter.from).proposer.promises.get(event.letter.n)?.values() ?? [];
    const values = new Set([...reports].flatMap((report) => report?.value ?? []));
    return values.size === 0 ? 1 : 3 + Math.min(2, values.size);
  }
  if (event.type !== 'answered') return event.type === 'claimed' ? 1 : 0;
  if (event.reply?.kind === 'reject') return 3;
  return generalIn(referee, event.by).acceptor.accepted === null ? 0 : 3;
}

/** Students' mistakes come first, then the mistakes that a bot or a saboteur made on purpose, then correct moves. */
const TIERS: Readonly<Record<Origin['what'], number>> = { alone: 2, broken: 2, stopped: 2, staged: 1, correct: 0 };

/** Each try folds a game, so the search is bounded. */
const MAX_TRIES = 60;

/** The concepts of generated positions, the most instructive first. */
const FALLBACKS: readonly Concept[] = ['choosing', 'knowing', 'chosen', 'accepting', 'majorities', 'reporting'];

/**
 * The best moment that has not been discussed. Among mistakes, it prefers a concept that the class has not discussed, and
 * then one that many students got wrong. Without a moment, the position is generated.
 */
export function mostInstructive(candidates: readonly Candidate[], earlier: readonly Subject[], seed: string): Subject {
  const erring = new Map<Concept, Set<Student>>();
  for (const { rule, student, what } of candidates) {
    if (rule === null || student === null || what === 'staged') continue;
    erring.set(conceptOfRule(rule), (erring.get(conceptOfRule(rule)) ?? new Set<Student>()).add(student));
  }
  const discussed = new Set(earlier.map(({ question }) => question.concept));
  const asked = new Set(earlier.map(({ question }) => gistOf(question)));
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
  const concept = FALLBACKS.find((one) => !discussed.has(one)) ?? FALLBACKS[earlier.length % FALLBACKS.length];
  return { question: generateQuestion(concept ?? 'choosing', seed), origin: null };
}

function originOf({ game, seq, seat, what, rule, student }: Candidate, similar: boolean): Origin {
  const at = game.events[seq - 1]?.at ?? 0;
  return { session: game.session, seq, at, seat, what, rule, students: student === null ? [] : [student], similar };
}

/** Equal for questions that read the same, although they come from different games or seats. */
function gistOf({ prompt, options, key, explanation }: Question): string {
  return JSON.stringify([prompt, options.map(({ id }) => id).toSorted(), key, explanation.reason.code]);
}
