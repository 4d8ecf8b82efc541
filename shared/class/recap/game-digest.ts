/** The little that a recap's timeline needs of a finished game. It names people by pseudonym. */
import { letterSentBy, personSeated } from '../../engine/game/events.ts';
import { isMistakeIn } from '../../engine/game/outline.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { RuleId } from '../../engine/game/verdict.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';
import { causesIn, type Diagnosis, type Mistake } from '../../engine/replay/diagnosis.ts';
import { actRows } from '../marks/games/acts-spreadsheet.ts';
import type { Student } from '../base/people.ts';
import type { PlayedProtocol } from '../base/protocol.ts';
import type { FinishedGame } from '../meetings/discussion/candidate-moments.ts';
import { gameResultOf, type GameResult } from '../meetings/rooms/game-result.ts';

/** A mistake or a slow move. Its rule says which. */
export interface RuleMark {
  /** In a game of many instances, the one that `seq` counts in. */
  readonly instance?: number;
  /** The move's event, or the last event before a move that was stopped. */
  readonly seq: number;
  /** Game time, in milliseconds. */
  readonly at: number;
  readonly seat: Seat;
  readonly rule: RuleId;
  /** The kind of letter that a wrong reply answered, which may decide its concept. Only for a slow or stopped move. */
  readonly answered?: string;
  /** `decisive`: it is a cause of the game's failure. `stopped`: the referee stopped it, so it isn't in the record. */
  readonly kind: 'made' | 'decisive' | 'stopped';
  /** Null if the mistake is nobody's: a bot made it, or the lesson asked for it. */
  readonly student: Student | null;
}

export interface GameDigest {
  /** Milliseconds of game time. */
  readonly lasted: number;
  readonly result: GameResult;
  /** Everybody who had each seat, in order. */
  readonly seats: Readonly<Partial<Record<Seat, readonly Student[]>>>;
  /** In a game of many instances: those in which somebody moved, each with the time of its first move. */
  readonly instances?: readonly (readonly [instance: number, at: number])[];
  /** In order of time. */
  readonly marks: readonly RuleMark[];
}

interface DiagnosedPart {
  readonly part: FinishedGame;
  readonly diagnosis: Diagnosis;
}

/** `parts` are the game's instances, or else the game itself. `marking` is their protocol. */
export function digestOfGame(
  played: PlayedProtocol,
  marking: PlayedProtocol,
  whole: FinishedGame,
  parts: readonly FinishedGame[],
): GameDigest {
  const { header, events, verdict } = whole;
  const { diagnosisOf } = marking.teaching.discussing;
  const diagnosed = parts.map((part) => ({ part, diagnosis: diagnosisOf(part, part.verdict) }));
  const lost = firstToFail(diagnosed);
  const made = diagnosed.flatMap((one) => wrongMovesIn(marking, one, one === lost ? causesIn(one.diagnosis) : []));
  const marks = [...oncePerEnvelope(marking, made), ...parts.flatMap(stoppedMovesIn)];
  return {
    lasted: events.at(-1)?.at ?? 0,
    result: gameResultOf(played, header, verdict, lost !== undefined),
    seats: seatsIn(whole),
    ...(marking.teaching.splitting && { instances: parts.flatMap(firstMoveIn) }),
    marks: marks.sort((a, b) => a.at - b.at),
  };
}

/** A game of many instances fails at its earliest split, or else at its earliest other failure. */
function firstToFail(parts: readonly DiagnosedPart[]): DiagnosedPart | undefined {
  const timeOf = ({ part, diagnosis }: DiagnosedPart): number =>
    part.events[(diagnosis.failure?.seq ?? 0) - 1]?.at ?? 0;
  const failed = parts.filter(({ diagnosis }) => diagnosis.failure !== null).sort((a, b) => timeOf(a) - timeOf(b));
  return failed.find(({ diagnosis }) => diagnosis.failure?.kind === 'split') ?? failed[0];
}

function seatsIn({ events, students }: FinishedGame): GameDigest['seats'] {
  const seats: Partial<Record<Seat, Student[]>> = {};
  for (const event of events) {
    if (event.type !== 'seated') continue;
    const student = students.get(personSeated(event) ?? '');
    if (student !== undefined) seats[event.seat] = [...new Set(seats[event.seat]).add(student)];
  }
  return seats;
}

function firstMoveIn(game: FinishedGame): NonNullable<GameDigest['instances']> {
  const seated = game.events.findIndex(({ type }) => type === 'seated');
  const first = game.events.slice(seated + 1).find(({ type }) => type === 'sent');
  const { instance } = splitInstanceId(game.session);
  return first === undefined || instance === null ? [] : [[instance, first.at]];
}

function instanceField({ session }: FinishedGame): Pick<RuleMark, 'instance'> {
  const { instance } = splitInstanceId(session);
  return instance === null ? {} : { instance };
}

/** The students' own mistakes and slow moves, and anybody's mistake that is among the `causes`. */
function wrongMovesIn(
  { teaching }: PlayedProtocol,
  { part: game, diagnosis }: DiagnosedPart,
  causes: readonly Mistake[],
): readonly RuleMark[] {
  const { header, students } = game;
  const { isStaged, isUnknowable } = teaching.marking;
  const { mistakes, slowMoves } = diagnosis;
  const slow = new Set(slowMoves.map(({ seq }) => seq));
  return actRows(game, [...mistakes, ...slowMoves]).flatMap(({ seq, at, seat, player, bot, broken }) =>
    broken.flatMap(({ rule }): RuleMark[] => {
      const isNobodys = bot || isStaged?.(header, seat, rule) || isUnknowable?.(rule);
      const student = isNobodys ? null : (students.get(player ?? '') ?? null);
      const kind = causes.some((cause) => cause.seq === seq) ? 'decisive' : 'made';
      if (student === null && kind === 'made') return [];
      const answered = slow.has(seq) ? kindAnsweredAt(game, seq) : undefined;
      return [{ ...instanceField(game), seq, at, seat, rule, ...(answered && { answered }), kind, student }];
    }),
  );
}

function kindAnsweredAt({ events }: FinishedGame, seq: number): string | undefined {
  const answer = events[seq - 1];
  if (answer?.type !== 'answered') return undefined;
  return events.map(letterSentBy).find((letter) => letter?.id === answer.re)?.kind;
}

/** One envelope may carry a move to several instances. It is marked at the one where it was gravest. */
function oncePerEnvelope({ outline }: PlayedProtocol, marks: readonly RuleMark[]): readonly RuleMark[] {
  const gravityOf = ({ kind, rule }: RuleMark): number =>
    Number(kind === 'decisive') + Number(isMistakeIn(outline, rule));
  const gravestFirst = marks.toSorted((a, b) => gravityOf(b) - gravityOf(a));
  return marks.filter(({ instance, at, seat }) => {
    const gravest = gravestFirst.find((one) => one.at === at && one.seat === seat);
    return gravest?.instance === instance;
  });
}

function stoppedMovesIn(game: FinishedGame): readonly RuleMark[] {
  return game.stopped.flatMap(({ student, source: { seq, seat, rule, letter } }): RuleMark[] => {
    if (rule === null) return [];
    const at = game.events[seq - 1]?.at ?? 0;
    const move = { ...instanceField(game), seq, at, seat, rule, ...(letter && { answered: letter.kind }) };
    return [{ ...move, kind: 'stopped', student }];
  });
}
