/** Reads a running night for its card on the dashboard: how each fort stands, and what each player has left undone. */
import { actingSeatOf } from '#shared/class/marks/games/acts-spreadsheet.ts';
import type { FortStatus } from '#shared/protocols/paxos/judge/battle.ts';
import type { WatchedGame } from '#shared/engine/diagram/watched-game.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { redact } from '#shared/engine/game/redact.ts';
import { isAcceptor, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { paxosMarking } from '#shared/protocols/paxos/class/marking.ts';
import { isPointlessToAnswer, nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { fortOf, type MarchEvent, type MarchPlayerEvent } from '#shared/protocols/paxos/march/events.ts';
import {
  atFort,
  fortNumbers,
  PATIENCE_FACTOR,
  type PlayerHeader,
  type MarchSetup,
} from '#shared/protocols/paxos/march/header.ts';
import { redactMarchEvent, runOf, fortStatuses, type MarchReferee } from '#shared/protocols/paxos/march/referee.ts';
import { isTooLate, newView, viewEvent, type MarchView } from '#shared/protocols/paxos/march/view.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import type { GameReader, GameStatus, SeatTask } from '#client/class/base/protocol-parts.ts';
import { fortName } from '../../words/forts.ts';
import { attackersIn } from '../tiles.ts';
import { outline as paxosOutline } from '#shared/protocols/paxos/outline.ts';
import { decisionOfMove } from '#shared/class/meetings/open-mistake.ts';

export interface MarchReading extends GameStatus, MarchSetup {
  readonly statuses: readonly FortStatus[];
  readonly attackers: readonly number[];
  /** The game time at which the army reached the fort where it waits. */
  readonly since: number;
}

/** At the brisk pace, an army that has waited this long at one fort may need help. */
const STALLED_MS = 120_000;

export function newMarchReader(game: WatchedGame): GameReader {
  const referee = game.referee as MarchReferee;
  const header = game.setting as PlayerHeader;
  const { armies, march } = header;
  // A watcher isn't told the officers' preferred times, and no task depends on them.
  const views = seatsOf(armies).map((seat) => newView({ ...header, wishes: fortNumbers(march).map(() => '') }, seat));
  const orderedAt = fortNumbers(march).map(() => 0);
  /** Whether each seat has moved since the players sat down, which is after the vanguard's moves. */
  const hasMoved = new Map<Seat, boolean>();
  const find = (id: string) => letterOf(referee.messages, id);
  return {
    follow({ event }) {
      const own = event as MarchEvent;
      if (own.type === 'ordered') orderedAt[own.fort - 1] = own.at;
      if (event.type === 'seated' && !hasMoved.has(event.seat)) hasMoved.set(event.seat, false);
      const mover = actingSeatOf(event);
      if (mover !== null && hasMoved.has(mover)) hasMoved.set(mover, true);
      for (const view of views) {
        const seen = redact(event, { role: 'player', seat: view.seat }, find) ?? redactMarchEvent(own, view.seat);
        if (seen !== null) viewEvent(view, seen as MarchPlayerEvent);
      }
    },
    warningsOn({ event }, seat) {
      const fort = fortOf(event as MarchEvent);
      const pages = views.find((one) => one.seat === seat)?.pages;
      if (typeof fort !== 'number' || pages === undefined) return [];
      const { view } = atFort(pages, fort);
      const move = paxosMarking.moveIn(event as GameEvent, view);
      return move === null ? [] : hintsOn(view, move).map((hint) => ({ ...hint, part: fortName(march, fort) }));
    },
    decisionOn({ event }, seat) {
      const fort = fortOf(event as MarchEvent);
      const pages = views.find((one) => one.seat === seat)?.pages;
      if (typeof fort !== 'number' || pages === undefined) return null;
      const { view } = atFort(pages, fort);
      const move = paxosMarking.moveIn(event as GameEvent, view);
      return move && decisionOfMove(paxosOutline, paxosMarking, view, move);
    },
    taskOf(seat, lastAct, now) {
      const view = views.find((one) => one.seat === seat);
      if (view === undefined || view.down || isTooLate(view, now)) return null;
      // Every officer has a first move, whatever raids have struck or friends have taken over since.
      const isYetToBegin = !isAcceptor(seat) && hasMoved.get(seat) === false;
      return isYetToBegin ? { seat, todo: 'first', since: lastAct, begins: false } : taskOf(view, lastAct, now);
    },
    read({ on, now }): MarchReading {
      const statuses = fortStatuses(referee, !on);
      const run = runOf(statuses);
      const since = Math.max(0, ...orderedAt.slice(0, run));
      const waiting = on && now - since >= STALLED_MS * PATIENCE_FACTOR[march.clock] ? 'stuck' : 'undecided';
      const kind = statuses.includes('split') ? 'broken' : run === march.forts ? 'chosen' : waiting;
      return { outcome: { kind }, armies, march, statuses, attackers: attackersIn(referee), since };
    },
  };
}

function taskOf(view: MarchView, lastAct: number, now: number): SeatTask | null {
  const task = (todo: string, from = 0): SeatTask => ({
    seat: view.seat,
    todo,
    since: Math.max(lastAct, from),
    begins: false,
  });
  // The turncoat has no task, since stalling is one of their moves. Nobody has to take over a friend's fort or race for
  // the citadel.
  const move = view.isTurncoat
    ? null
    : nextMarchMove(view, now, { ...DEFAULT_STRATEGY, takeOver: Infinity, people: [view.seat] });
  if (move === null) return null;
  if (isAcceptor(view.seat)) {
    const oldest = view.pending.find((letter) => !isPointlessToAnswer(view, letter));
    return oldest === undefined ? null : task('letter', oldest.at);
  }
  if (move.type === 'long-prepare') return task(view.lastSentAt > 0 ? 'again' : 'first', view.raidedAt ?? 0);
  if (move.type !== 'prepare' && move.type !== 'accept' && move.type !== 'attack') return null;
  const page = atFort(view.pages, move.fort);
  const lastLetter = [...page.view.received.values()].at(-1);
  const asking = page.ballot === null ? 'first' : 'again';
  return task({ prepare: asking, accept: 'accept', attack: 'claim' }[move.type], lastLetter?.firstAt);
}
