/** Each move's grade, and whether its player could have done better (SPEC.md, "Grades"). */
import { isDeepStrictEqual as same } from 'node:util';
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { GradedMoves } from '#shared/engine/replay/diagnosis.ts';
import type { Mistake, Slip } from '#shared/protocols/paxos/account/mistakes.ts';
import type { ProtocolEvent } from '#shared/protocols/paxos/events.ts';
import { dutyOf } from '../naive/acceptor-state.ts';
import { arrivalsAt, letterIn, notebookOf, type History } from '../naive/history.ts';
import { violationsOf } from '../naive/referee.ts';
import { isRain, letterOf, moverOf, timeOf, type Facts } from './facts.ts';
import type { Statements } from './statement.ts';

type Grade = keyof GradedMoves;

const GRADES: readonly Grade[] = ['rain', 'mistakes', 'slowMoves', 'safeMoves'];
const GUESSES = new Set(['O7', 'O8', 'X1']);

export const slipsOf = (move: Mistake): readonly Slip[] => [move, ...move.sequels];
export const gradedMovesIn = (graded: GradedMoves<Mistake>): readonly Mistake[] =>
  GRADES.flatMap((grade) => graded[grade]);

export function* gradeStatements(facts: Facts, graded: GradedMoves<Mistake>): Statements {
  const moves = gradedMovesIn(graded);
  const listed = (all: readonly Slip[]): string => String(all.map(({ seq, rule }) => `${seq} ${rule}`).sort());
  yield ['Every violation has exactly one grade', listed(moves.flatMap(slipsOf)) === listed(facts.violations)];
  for (const grade of GRADES) {
    for (const move of graded[grade]) {
      const { seq } = move;
      const event = facts.eventAt(seq);
      const isOnly = moves.every((other) => other === move || !isOneTap(facts.eventAt(other.seq), event));
      yield ['One tap is graded once', isOnly, seq];
      yield ['A move has the grade of its worst violation', grade === gradeOf(facts, move), seq];
      yield ['A move is named after its worst violation', grade === gradeOf(facts, { ...move, sequels: [] }), seq];
      yield ['A wrong move is charged to the player who made it', move.by === moverOf(event), seq];
      if (grade === 'mistakes') yield ['A mistake is no sequel of another', !isSequel(facts, graded, move), seq];
      if (grade === 'mistakes' || grade === 'slowMoves')
        yield ['The player could have known that the move was wrong', isKnowable(facts, move), seq];
      for (const sequel of move.sequels.filter((one) => one.seq !== seq)) yield* sequelStatements(facts, move, sequel);
    }
  }
}

/** A tap sends one letter to several players, or it claims a time, announces it and orders the attack. */
function isOneTap(one: ProtocolEvent, other: ProtocolEvent): boolean {
  if (one === other) return true;
  // A claim always begins a tap.
  if ((one.seq > other.seq ? one : other).type === 'claimed') return false;
  const tapOf = (event: ProtocolEvent): string | null => {
    if (event.type === 'answered' || event.type === 'wrote') return null;
    const letter = letterOf(event);
    const about = letter === undefined || letter.kind === 'announce' ? 'attack' : `${letter.kind} ${letter.n}`;
    return `${event.at} ${moverOf(event)} ${about} ${timeOf(event)}`;
  };
  return tapOf(one) !== null && tapOf(one) === tapOf(other);
}

function gradeOf(facts: Facts, move: Mistake): Grade {
  const own = slipsOf(move).filter(({ seq }) => seq === move.seq);
  if (isRain(facts.eventAt(move.seq))) return 'rain';
  if (own.some(({ severity }) => severity === 'unsafe' || severity === 'belief')) return 'mistakes';
  return own.some(({ rule }) => ['L1', 'L2', 'D3'].includes(rule)) ? 'slowMoves' : 'safeMoves';
}

function* sequelStatements(facts: Facts, move: Mistake, sequel: Slip): Statements {
  const { seq } = sequel;
  const isOwn = moverOf(facts.eventAt(seq)) === moverOf(facts.eventAt(move.seq));
  yield ['A sequel is a later move of the same player', isOwn && seq > move.seq, seq];
  if (GUESSES.has(sequel.rule)) {
    yield ['A repeated guess is of the same time', isSameGuess(facts, move, sequel), seq];
    return;
  }
  // Whatever else was wrong with an honest answer was less grave, and goes with it.
  if (sequel.root) {
    const isLesser = sequel.severity === 'odd' || sequel.severity === 'slow';
    yield [
      'Only a lesser fault goes with an honest answer',
      isLesser && move.sequels.some((one) => one.seq === seq && !one.root),
      seq,
    ];
    return;
  }
  const isConsequence = facts.violations.some((one) => one.seq === seq && one.rule === sequel.rule && !one.root);
  yield ['An answer that only followed from a move was right by the notebook', isConsequence, seq];
  // A notebook holds one vote, so only memory tells a general of another under the same number.
  const isForgotten = sequel.rule === 'G7' && isRain(facts.eventAt(move.seq));
  if (sequel.severity === 'unsafe')
    yield ['That move had spoilt what the answer relied on', hasSpoilt(facts, move, sequel) || isForgotten, seq];
}

const isSameGuess = (facts: Facts, one: Slip, other: Slip): boolean =>
  GUESSES.has(one.rule) && timeOf(facts.eventAt(one.seq)) === timeOf(facts.eventAt(other.seq));

/** Whether a move, or a sequel of it, put wrong the field on which a consequence relied, and that field was still wrong then. */
function hasSpoilt(facts: Facts, move: Mistake, { by, seq, rule }: Slip): boolean {
  if (!isAcceptor(by)) return false;
  const field = /^G[4-8]$/.test(rule) ? 'accepted' : 'promised';
  const stateBefore = (at: number): unknown[] => [notebookOf, dutyOf].map((of) => of(facts.before(at), by)[field]);
  const isWrongAfter = ({ seq: at }: ProtocolEvent): boolean => !same(...stateBefore(at + 1));
  const own = facts.history.filter((event) => moverOf(event) === by && event.seq < seq);
  return slipsOf(move).some(
    ({ seq: at }) =>
      at < seq &&
      !same(stateBefore(at), stateBefore(at + 1)) &&
      own.filter((event) => event.seq >= at).every(isWrongAfter),
  );
}

function isSequel(facts: Facts, { mistakes, rain }: GradedMoves<Mistake>, move: Mistake): boolean {
  const earlier = [...mistakes, ...rain].filter(({ by, seq }) => by === move.by && seq < move.seq);
  if (move.rule === 'O8' || move.rule === 'X1') return earlier.some((one) => isSameGuess(facts, one, move));
  return !move.root && earlier.some((one) => hasSpoilt(facts, one, move));
}

/** Asks the second referee again, and shows it only the player's own moves and letters. */
function isKnowable(facts: Facts, { seq, rule }: Mistake): boolean {
  const event = facts.eventAt(seq);
  const seat = moverOf(event);
  if (event === undefined || seat === undefined) return false;
  // If neither player of an army had grounds for its order, then nor had the one who gave it.
  if (event.type === 'ordered') return true;
  // Nobody can see who else has used a number. An officer does know whose number it is, which `causeStatements` checks.
  if (rule === 'O6') return true;
  // The second referee calls a general's violation a root if the notebook alone shows it.
  if (isAcceptor(seat) && facts.violations.some((one) => one.seq === seq && one.rule === rule && one.root)) return true;
  return violationsOf(facts.header, seenBy(facts.before(seq), seat), event).length > 0;
}

/** A general forgets the moves before the last rain. */
function seenBy(history: History, seat: Seat): History {
  const since = history.findLast((event) => isRain(event) && moverOf(event) === seat)?.seq ?? 0;
  const received = new Set(arrivalsAt(history, seat).map(({ id }) => id));
  return history.filter((event) => {
    if (event.type === 'delivered') return letterIn(history, event.letter)?.to === seat;
    return moverOf(event) === seat ? event.seq >= since : received.has(letterOf(event)?.id ?? '');
  });
}
