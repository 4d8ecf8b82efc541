/** The moves of a finished game that a class might discuss, each as the game's diagnosis grades it. */
import { personSeated, type GameEvent } from '#shared/engine/game/events.ts';
import type { GameHeader } from '#shared/engine/game/header.ts';
import type { RuleId, Verdict } from '#shared/engine/game/verdict.ts';
import { faultsIn, seqsOf, type Failure } from '#shared/engine/replay/diagnosis.ts';
import type { Member } from '#shared/engine/room/events.ts';
import type { Origin } from './discussion.ts';
import type { MoveSource } from '../../evidence/evidence.ts';
import type { Student } from '../../base/people.ts';
import type { PlayedProtocol } from '../../base/protocol.ts';
import type { GradedTurn, MoveInGame } from '../../evidence/teaching.ts';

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

export interface CandidateMoment extends GradedTurn, Pick<MoveInGame, 'seq' | 'interest'> {
  readonly game: FinishedGame;
  readonly what: Origin['what'];
  /** Null for a bot. */
  readonly student: Student | null;
  /** Set if this move explains the game's failure. */
  readonly upset?: Failure['kind'];
  /** For a blameless move after the rain that caused the failure: the rule that the rain broke. */
  readonly rainRule?: RuleId;
}

/** The wrong moves, the correct ones and those that were stopped. A move that only follows from another is left out. */
export function candidateMomentsIn(
  { teaching: { marking, discussing } }: Pick<PlayedProtocol, 'teaching'>,
  game: FinishedGame,
): readonly CandidateMoment[] {
  const { header, events, verdict, students } = game;
  const diagnosis = discussing.diagnosisOf(game, verdict);
  const { mistakes, slowMoves, safeMoves, failure } = diagnosis;
  const turns = discussing.turnsIn(header, events);
  const explaining = failure === null ? new Map<number, Upset>() : turnsExplaining(failure, turns);
  const wrong = new Map([...mistakes, ...slowMoves].map((move) => [move.seq, move]));
  const faulty = seqsOf([...faultsIn(diagnosis), ...slowMoves, ...safeMoves]);
  const seatings = events.filter((event) => event.type === 'seated');

  const played = turns.flatMap(({ isRepeat, ...turn }): CandidateMoment[] => {
    const { seq, seat } = turn;
    const seated = seatings.findLast((event) => event.seat === seat && event.seq <= seq);
    const student = students.get((seated && personSeated(seated)) ?? '') ?? null;
    const explained = explaining.get(seq + 1);
    const moment = { ...turn, ...explained, game, student };
    const move = wrong.get(seq + 1);
    if (move === undefined) {
      const what = explained?.upset === 'alone' ? 'alone' : 'correct';
      return explained || !(isRepeat || faulty.has(seq + 1)) ? [{ ...moment, what, rule: null }] : [];
    }
    const { rule } = move;
    if (slowMoves.includes(move)) return [{ ...moment, what: 'slow', rule }];
    // A lesson may ask a student to break a rule, and that is not the student's mistake.
    const isTheirs = student !== null && marking.isStaged?.(header, seat, rule) !== true;
    return explained || discussing.isMistake(rule) ? [{ ...moment, what: isTheirs ? 'broken' : 'staged', rule }] : [];
  });
  const stopped = game.stopped.flatMap(({ student, source: { seq, seat, command: move, rule } }): CandidateMoment[] =>
    rule === null || !discussing.isMistake(rule)
      ? []
      : [{ game, seq, seat, move, rule, what: 'stopped', student, interest: 2 }],
  );
  return [...played, ...stopped];
}

type Upset = Pick<CandidateMoment, 'upset' | 'rainRule'>;

/** By their events: the failure's causes, or else the move at which it happened. Rain is nobody's move, so the answer that it spoilt stands for it. */
function turnsExplaining({ kind: upset, seq, causes }: Failure, turns: readonly MoveInGame[]): Map<number, Upset> {
  if (causes.length === 0) return new Map([[seq, { upset }]]);
  return new Map(
    causes.flatMap((cause): [number, Upset][] => {
      if (!cause.world) return [[cause.seq, { upset }]];
      const [spoilt] = cause.sequels;
      const next = turns.find((turn) => turn.seat === cause.by && turn.seq + 1 >= (spoilt ?? cause).seq);
      return next === undefined ? [] : [[next.seq + 1, { upset, rainRule: cause.rule }]];
    }),
  );
}
