/** The little that a recap's timeline needs of a finished game. It names people by pseudonym. */
import { personSeated } from '../../engine/game/events.ts';
import type { Seat } from '../../engine/game/seats.ts';
import { isMistake, type RuleId } from '../../engine/game/verdict.ts';
import { splitInstanceId } from '../../engine/judge/instances.ts';
import type { Member } from '../../engine/room/events.ts';
import { actRows } from '../marks/acts-spreadsheet.ts';
import type { Student } from '../model/people.ts';
import type { PlayedProtocol } from '../protocol.ts';
import type { FinishedGame } from '../questions/instructive-moments.ts';
import { isMistakeIn } from '../../engine/game/outline.ts';

/** `agreed`: the armies won. `broken`: agreement broke. `failed`: it held, but the armies didn't win. */
export type GameResult = 'agreed' | 'broken' | 'failed';

/** A move that broke a rule. */
export interface RuleMark {
  /** In a game of many instances, the one that `seq` counts in. */
  readonly instance?: number;
  /** The move's event, or the last event before a move that was stopped. */
  readonly seq: number;
  /** Game time, in milliseconds. */
  readonly at: number;
  readonly seat: Seat;
  readonly rule: RuleId;
  /** The kind of letter that a wrong reply answered, which may decide its concept. Missing for a mistake that was made. */
  readonly answered?: string;
  /** `decisive`: agreement failed because of it. `stopped`: the referee stopped it, so it isn't in the record. */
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

interface MarkedGame extends FinishedGame {
  /** The wrong moves in the students' evidence. */
  readonly wrong: FinishedGame['stopped'];
}

/** `parts` are the game's instances, or else the game itself. `marking` is their protocol. */
export function digestOfGame(
  played: PlayedProtocol,
  marking: PlayedProtocol,
  whole: FinishedGame,
  parts: readonly MarkedGame[],
): GameDigest {
  const { events, verdict } = whole;
  const result = verdict.outcome === 'broken' ? 'broken' : played.stars(verdict).agreed ? 'agreed' : 'failed';
  const marks = parts.flatMap((part) => [...mistakesIn(marking, part), ...otherWrongMoves(marking, part)]);
  return {
    lasted: events.at(-1)?.at ?? 0,
    result,
    seats: seatsIn(whole),
    ...(marking.teaching.splitting && { instances: parts.flatMap(firstMoveIn) }),
    marks: marks.sort((a, b) => a.at - b.at),
  };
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

/** The students' own mistakes, and anybody's that made agreement fail. Moves that only follow from one are left out. */
function mistakesIn({ teaching }: PlayedProtocol, game: FinishedGame): readonly RuleMark[] {
  const { header, events, verdict, students } = game;
  const { isStaged, isUnknowable } = teaching.marking;
  const causes = new Set(teaching.discussing.upsetIn(header, events, verdict)?.causes.map(({ seq }) => seq));
  const violations = verdict.violations.filter((one) => isMistake(one) && (one.root || causes.has(one.seq)));
  const marks = new Map<string, RuleMark>();
  const studentOf = (player: Member | null, seat: Seat, rule: RuleId): Student | null =>
    isStaged?.(header, seat, rule) || isUnknowable?.(rule) ? null : (students.get(player ?? '') ?? null);
  for (const { seq, at, seat, player, bot, broken } of actRows(game, violations)) {
    for (const { rule } of broken) {
      const student = bot ? null : studentOf(player, seat, rule);
      const kind = causes.has(seq) ? 'decisive' : 'made';
      // A letter to several seats is one move.
      const move = [at, seat, rule].join();
      const first = marks.get(move);
      if (kind === 'decisive' || (student !== null && first === undefined))
        marks.set(move, { ...instanceField(game), seq, at, seat, rule, student, ...first, kind });
    }
  }
  return [...marks.values()];
}

/** The moves that the referee stopped, and those that were safe, but count as wrong, such as a refusal without a reason. */
function otherWrongMoves({ outline }: PlayedProtocol, game: MarkedGame): readonly RuleMark[] {
  return game.wrong.flatMap(({ student, source: { seq, seat, rule, stopped, letter } }): RuleMark[] => {
    if (rule === null || (!stopped && isMistakeIn(outline, rule))) return [];
    const at = game.events[seq - 1]?.at ?? 0;
    const move = { ...instanceField(game), seq, at, seat, rule, ...(letter && { answered: letter.kind }) };
    return [{ ...move, kind: stopped ? 'stopped' : 'made', student }];
  });
}
