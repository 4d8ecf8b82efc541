/** Reads a running game for its card on the dashboard: who is in doubt, who is down, and whose move it is. */
import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import { PROTOCOL_RECORD_FORMAT } from '#shared/engine/game/header.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { redact } from '#shared/engine/game/redact.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { GameEvent, PlayerCommand, PlayerEvent } from '#shared/protocols/two-phase-commit/events.ts';
import { hintsOn, nextMove, unansweredLetters } from '#shared/protocols/two-phase-commit/help.ts';
import { isDecision } from '#shared/protocols/two-phase-commit/letters.ts';
import { OFFICER, outline } from '#shared/protocols/two-phase-commit/outline.ts';
import { seatsInDoubt, outcomeOf, type Outcome, type Referee } from '#shared/protocols/two-phase-commit/referee.ts';
import { teaching } from '#shared/protocols/two-phase-commit/teaching.ts';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
import type { GameReader, GameStatus, SeatTask } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { stateWords } from '../words.ts';
import { decisionOfMove } from '#shared/class/meetings/open-mistake.ts';

export interface TwoPhaseReading extends GameStatus {
  readonly result: Outcome;
  readonly inDoubt: readonly Seat[];
  readonly down: readonly Seat[];
  /** How many generals have voted. Null until the officer has asked. */
  readonly votes: number | null;
}

export type PendingAction = 'letter' | 'question' | 'first' | 'decide' | 'tell' | 'ask' | 'write';

const KINDS = {
  broken: 'broken',
  committed: 'chosen',
  aborted: 'chosen',
  blocked: 'stuck',
  undecided: 'undecided',
} as const;

export function newTwoPhaseReader(game: WatchedGame, { scene }: Partial<RoomSettings>): GameReader {
  const referee = game.referee as Referee;
  const { armies, letters, down } = referee.messages;
  // Readiness changes a general's reply, but not whether one is due.
  const header = {
    format: PROTOCOL_RECORD_FORMAT,
    protocol: outline.id,
    id: '',
    level: 'coached',
    armies,
    ready: true,
  } as const;
  const views = new Map(outline.seats(armies).map((seat) => [seat, newView(header, seat)]));
  return {
    follow({ event }) {
      for (const [seat, view] of views) {
        const seen = redact(event, { role: 'player', seat }, (id) => letterOf(referee.messages, id));
        if (seen !== null) viewEvent(view, seen as PlayerEvent);
      }
    },
    warningsOn({ event }, seat) {
      const view = views.get(seat);
      const move = view && teaching.marking.moveIn(event as GameEvent, view);
      return move ? hintsOn(view, move) : [];
    },
    decisionOn({ event }, seat) {
      const view = views.get(seat);
      const move = view && teaching.marking.moveIn(event as GameEvent, view);
      return move ? decisionOfMove(outline, teaching.marking, view, move) : null;
    },
    taskOf(seat, lastAct, now) {
      const view = views.get(seat);
      if (view === undefined || view.down || view.ended) return null;
      const task = taskOf(view, scene !== undefined, lastAct, now);
      // A timeout allows a move, but waiting is equally right while a classmate still has a letter to answer.
      const isTimeOut = taskOf(view, scene !== undefined, lastAct, view.waitingSince) === null;
      const isAwaited = [...views.values()].some((one) => !one.down && unansweredLetters(one).length > 0);
      return task && isTimeOut && isAwaited ? { ...task, mayWait: true } : task;
    },
    holding(seat) {
      const state = views.get(seat)?.notebook.state;
      const doubt = seatsInDoubt(referee).some((one) => one === seat) ? [m.tpc_in_doubt()] : [];
      return { lines: state === undefined ? [] : [stateWords(state), ...doubt] };
    },
    read(): TwoPhaseReading {
      const result = outcomeOf(referee);
      const voters = [...referee.seats.values()].filter(
        ({ seat, duty }) => seat !== OFFICER && (duty.promised || duty.decision !== null),
      );
      const votes = letters.size === 0 ? null : voters.length;
      return {
        outcome: { kind: KINDS[result] },
        result,
        inDoubt: seatsInDoubt(referee),
        down: [...down],
        votes,
      };
    },
  };
}

/** `isDirected`: a scene says whose turn it is. */
function taskOf(view: PlayerView, isDirected: boolean, lastAct: number, now: number): SeatTask | null {
  const task = (todo: PendingAction, since: number): SeatTask => ({ seat: view.seat, todo, since, begins: false });
  const [letter] = unansweredLetters(view);
  if (letter !== undefined) return task('letter', view.received.get(letter.id)?.firstAt ?? view.at);
  if (view.cue?.task === 'ask') return task('question', view.at);
  const move = isDirected && view.cue === null ? null : nextMove(view, isDirected ? Infinity : now);
  const todo = move && todoFor(view, move);
  return todo && task(todo, Math.max(lastAct, view.at));
}

/** Null for sending a decision again, which nobody is waiting for. */
function todoFor({ seat, sent, sentBeforeRaid }: PlayerView, move: PlayerCommand): PendingAction | null {
  if (move.type !== 'send') return seat === OFFICER ? 'decide' : 'write';
  if (move.kind === 'ask') return 'ask';
  if (move.kind === 'prepare') return sent.length === 0 ? 'first' : 'decide';
  return sent.slice(sentBeforeRaid ?? 0).some(({ kind }) => isDecision(kind)) ? null : 'tell';
}
