/** Computes the summary on a room's card from the room's view and a `SummaryFold`, which follows the game's log. */
import { actingSeatOf } from '#shared/class/marks/games/acts-spreadsheet.ts';
import { isWaitingItsTurn } from '#shared/engine/diagram/messenger-progress.ts';
import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import type { BaseHeader } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { protocolField, type Named } from '#shared/engine/game/protocol-id.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { MoveWarning } from '#client/game/seat/desk-props.ts';
import { replayPartOf } from '#client/replay/viewer/replay-part.ts';
import type { WrongMove } from '#client/ui/words/wrong-move.ts';
import type { DashboardProtocol } from '../../base/class-protocols.ts';
import type { GameReader, GameSnapshot, GameStatus, SeatTask } from '../../base/protocol-parts.ts';
import type { TakenSide } from '#shared/class/meetings/open-mistake.ts';
import { personSeated } from '#shared/engine/game/events.ts';

/** The instructor is told of an overdue move after this long, which is well before a bot takes over. */
export const MOVE_OVERDUE_MS = 40_000;

export type RoomPhase = 'lobby' | 'playing' | 'paused' | 'over';

/** A mistake, and the seat of the person who made it. `seat` is null if a bot did. */
export interface SeatMistake {
  readonly rule: RuleId;
  readonly seat: Seat | null;
  readonly seq: number;
  /** The move with its numbers. Missing if the player's own letters didn't show that it was wrong. */
  readonly move?: WrongMove | undefined;
}

export interface SeatDecision extends TakenSide {
  readonly seat: Seat;
  /** The first event of its move. */
  readonly seq: number;
}

export interface RoomSummary extends GameStatus, Named {
  readonly phase: RoomPhase;
  readonly session: string | null;
  readonly slips: readonly SeatMistake[];
  /** The last event that has been read, and the moves of the people who now hold the seats. */
  readonly seq: number;
  readonly decisions: readonly SeatDecision[];
  /** The current tasks of human players. Seats that should wait are omitted. They stay through a pause. */
  readonly tasks: readonly SeatTask[];
  /** The tasks that a present player has left undone for too long and should do now. */
  readonly idle: readonly SeatTask[];
  /** The seats that have moved since their players sat down. */
  readonly moved: readonly Seat[];
  /** Seats whose player does not have the room open, and that no bot has taken over. */
  readonly away: readonly Seat[];
  /** Seats in which a bot stands in for a person, each since this game time. */
  readonly covered: readonly { readonly seat: Seat; readonly since: number }[];
}

/** Mutated in place by its single owner. */
export interface SummaryFold {
  /** The number of events processed. */
  read: number;
  /** Game time of the last act of any seat, and of each. */
  lastAct: number;
  readonly acts: Map<Seat, number>;
  /** By seq, the events at which a rule was broken since the players sat down. `seat` is null for a bot. */
  readonly faults: Map<number, { readonly seat: Seat | null; readonly warnings: readonly MoveWarning[] }>;
  slips: readonly SeatMistake[];
  decisions: readonly SeatDecision[];
  /** The person who last played each seat. */
  readonly players: Map<Seat, string>;
  readonly bots: Set<Seat>;
  /** Game time at which each seat last changed hands. */
  readonly takenAt: Map<Seat, number>;
  /** Game time at which the players sat down, which is after the prologue. Null until then. */
  seatedAt: number | null;
  readonly settings: Partial<RoomSettings>;
  /** Null until the game's log has arrived. */
  reader: GameReader | null;
}

export function newSummaryFold(settings: Partial<RoomSettings> = {}): SummaryFold {
  return {
    read: 0,
    lastAct: 0,
    acts: new Map(),
    faults: new Map(),
    slips: [],
    decisions: [],
    players: new Map(),
    bots: new Set(),
    takenAt: new Map(),
    seatedAt: null,
    settings,
    reader: null,
  };
}

/** Adds the watched game's new events to the trace. */
export function updateSummary(protocol: DashboardProtocol, trace: SummaryFold, game: WatchedGame): void {
  trace.reader ??= protocol.dashboard.rooms.newReader(game, trace.settings);
  let hasNewFault = false;
  for (const seen of game.seen.slice(trace.read)) {
    const { event, broken } = seen;
    const by = actingSeatOf(event);
    const warnings = by === null || broken.length === 0 ? [] : trace.reader.warningsOn(seen, by);
    const decision = by === null || trace.bots.has(by) ? null : trace.reader.decisionOn(seen, by);
    trace.reader.follow(seen);
    if (event.type === 'seated') {
      begin(trace, event.at);
      trace.bots[event.bot ? 'add' : 'delete'](event.seat);
      trace.takenAt.set(event.seat, event.at);
      seatPlayer(trace, event.seat, personSeated(event));
    }
    if (by === null) continue;
    const { seq } = event;
    if (decision !== null) trace.decisions = [...trace.decisions, { ...decision, seat: by, seq }];
    trace.lastAct = event.at;
    trace.acts.set(by, event.at);
    if (broken.length === 0) continue;
    trace.faults.set(seq, { seat: trace.bots.has(by) ? null : by, warnings });
    hasNewFault = true;
  }
  trace.read = game.seen.length;
  if (hasNewFault) trace.slips = mistakesSoFar(protocol, trace, game);
}

/** The game as far as it has been watched. A watcher's header leaves out the scene. */
export function recordSoFar({ settings }: SummaryFold, { setting, seen }: WatchedGame): SessionRecord {
  const header = { scene: settings.scene, ...(setting as BaseHeader) };
  return { header, events: seen.map(({ event }) => event) };
}

/** The diagnosis says which broken rules make one mistake. That takes judging the game, but not indexing it. */
function mistakesSoFar(protocol: DashboardProtocol, trace: SummaryFold, game: WatchedGame): readonly SeatMistake[] {
  const { mistakes } = replayPartOf(protocol).account(protocol.judge(recordSoFar(trace, game)), null);
  return mistakes.flatMap(({ rule, seq }) => {
    const fault = trace.faults.get(seq);
    return fault ? { rule, seq, seat: fault.seat, move: fault.warnings.find((one) => one.rule === rule) } : [];
  });
}

/** Resets the trace when the players sit down, because they aren't responsible for a prologue's moves or duration. */
function begin(trace: SummaryFold, at: number): void {
  if (trace.seatedAt !== null) return;
  trace.seatedAt = at;
  trace.lastAct = at;
  trace.faults.clear();
  trace.slips = [];
  trace.decisions = [];
}

/** Somebody who takes over a seat doesn't inherit its earlier decisions. */
function seatPlayer(trace: SummaryFold, seat: Seat, player: string | null): void {
  if (player === null || trace.players.get(seat) === player) return;
  trace.players.set(seat, player);
  trace.decisions = trace.decisions.filter((one) => one.seat !== seat);
}

/** `watched` is null if no game has begun, or none of its data has arrived yet. */
export function roomSummaryOf(
  view: RoomView,
  watched: Pick<WatchedGame, 'walkers'> | null,
  trace: SummaryFold,
  now: number,
): RoomSummary {
  const phase = phaseOf(view);
  const away = view.seats.flatMap(({ seat, member, bot, here }) => (member !== null && !bot && !here ? [seat] : []));
  const covered = view.seats.flatMap(({ seat, member, bot }) =>
    member !== null && bot ? [{ seat, since: trace.takenAt.get(seat) ?? now }] : [],
  );
  const session = view.game?.session ?? null;
  const room = { ...protocolField(view.game?.header ?? view), phase, session, away, covered };
  if (watched === null || trace.reader === null) return { ...NOTHING, ...room };
  const walkers = [...watched.walkers.values()];
  const still = walkers.filter(({ messenger }) => messenger.due === null);
  const moment: GameSnapshot = {
    view,
    on: phase === 'playing' || phase === 'paused',
    moving: walkers.length > still.length,
    held: still.filter((walker) => !isWaitingItsTurn(walker, trace.settings)).length,
    now,
    lastAct: trace.lastAct,
  };
  const tasks = moment.on ? tasksIn(view, trace, now) : [];
  const moved = [...trace.acts].flatMap(([seat, at]) => (at > (trace.seatedAt ?? 0) ? [seat] : []));
  const idle = tasks.filter(
    ({ seat, since, mayWait }) => now - since >= MOVE_OVERDUE_MS && !mayWait && !away.includes(seat),
  );
  const { slips, decisions, read: seq } = trace;
  return { ...trace.reader.read(moment), ...room, slips, seq, decisions, tasks, idle, moved };
}

const NOTHING = { outcome: null, slips: [], seq: 0, decisions: [], tasks: [], idle: [], moved: [] } as const;

function phaseOf({ phase, game }: RoomView): RoomPhase {
  return phase === 'playing' && game?.running === false ? 'paused' : phase;
}

/** The tasks of human players only, as their own pages show them. Time counts only since a player sat down or last moved. */
function tasksIn(view: RoomView, { reader, acts, takenAt, seatedAt }: SummaryFold, now: number): readonly SeatTask[] {
  return view.seats.flatMap(({ seat, member, bot }) => {
    const from = Math.max(acts.get(seat) ?? 0, takenAt.get(seat) ?? seatedAt ?? 0);
    const task = member === null || bot ? null : reader?.taskOf(seat, from, now);
    return task && task.since <= now ? [{ ...task, since: Math.max(task.since, from) }] : [];
  });
}
