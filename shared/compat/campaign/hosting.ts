/** Hosts a night of Paxos's campaign: its plot, its raid, its bots, and who is holding it up. */
import { armyOf, isAcceptor, isProposer, type Seat } from '../../engine/game/seats.ts';
import type { PlayerCommand } from '../../protocols/paxos/play/commands.ts';
import { isMoveDue } from '../../protocols/paxos/play/mission.ts';
import type { GameState } from '../../protocols/paxos/play/state.ts';
import type { PlayerView } from '../../protocols/paxos/play/view.ts';
import { generalIn, officerIn } from '../../protocols/paxos/referee.ts';
import { botTiming } from '../../protocols/paxos/room/bot-policy.ts';
import type { hosting as paxosHosting } from '../../protocols/paxos/room/hosting.ts';
import type { BotPolicy, BotTable } from '../../engine/room/hosting.ts';
import { backOffIn, nextBallotAt } from './back-off.ts';
import { dueInCampaign } from './due-move.ts';
import { dealNight } from './nights.ts';
import { backOffSenderIn, type NightState, type NightPlayerView } from './protocol.ts';

/** Use it with the `protocol` in this folder, whose states and views it reads. */
export function withNights(hosting: typeof paxosHosting): typeof paxosHosting {
  return {
    ...hosting,
    dealNight,
    forGame(state) {
      const hosted = hosting.forGame(state);
      if (state.header.campaign === undefined) return hosted;
      const raid = state.header['raid'] as Seat | undefined;
      return {
        ...hosted,
        newBot: (view, table) => nightPolicy(view as NightPlayerView, table),
        isMoveDue: (seat, now) => isMoveDueAtNight(state as NightState, seat, now),
        takeRaid: () => (raid !== undefined && isRaidDue(state, raid) ? raid : null),
      };
    },
  };
}

/** A bot leaves the retries to the people who are officers, and only steps in after this long. */
const RESCUE_MS = 120_000;

function nightPolicy(view: NightPlayerView, table: BotTable<PlayerView>): BotPolicy<PlayerCommand> {
  const timing = botTiming(view, table);
  const army = armyOf(view.seat);
  const wait = (): number => (table.people().some(isProposer) ? RESCUE_MS + 20_000 * army : timing.solo().patience);
  const sitsOut = backOffIn(view.header)?.starts[army - 1] === null;
  return {
    hasTimeouts: true,
    next(now) {
      const move = dueInCampaign(view, now, wait());
      return sitsOut && move?.type === 'prepare' && now < wait() ? null : move;
    },
  };
}

/** Unlike in a mission, an officer must also give the army's order, and a ballot is due exactly when it is their turn. */
function isMoveDueAtNight(state: NightState, seat: Seat, now: number): boolean {
  const { referee } = state;
  const isDue = isMoveDue(state, seat);
  if (isAcceptor(seat) || referee.messages.down.has(seat)) return isDue;
  const { knowledge, proposer } = officerIn(referee, seat);
  if (knowledge.told.size + knowledge.known.size > 0) return isDue || !referee.orders.has(armyOf(seat));
  return now >= nextBallotAt(backOffSenderIn(state, seat)) || (proposer.highest > 0 && isDue);
}

/** A general is raided once its notebook holds a vote, and an officer once its proposal has left. */
function isRaidDue({ referee }: GameState, seat: Seat): boolean {
  // Raid only once. A raid leaves burnt letters, so this check also works after a restart.
  if (referee.messages.burnt.size > 0 || referee.messages.down.size > 0) return false;
  if (isAcceptor(seat)) return generalIn(referee, seat).acceptor.accepted !== null;
  return officerIn(referee, seat).proposer.accepts.size > 0 && officerIn(referee, seat).proposer.promises.size > 0;
}
