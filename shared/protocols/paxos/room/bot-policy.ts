/** When a Paxos bot in a room starts, and how long it waits. All times are game time. */
import { armyOf, isAcceptor } from '#shared/engine/game/seats.ts';
import { isNight } from '#shared/engine/game/mode.ts';
import type { BotPolicy, BotTable } from '#shared/engine/room/hosting.ts';
import { isRequest } from '../letters.ts';
import type { OfficerBotOptions } from '../play/bots/officer-bot.ts';
import { honestBot } from '../play/bots/honest-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import { patienceOf } from '../play/patience.ts';
import type { PlayerView } from '../play/view.ts';

/** After this long, a player is taken to be ignoring a letter. */
export const IGNORED_MS = 120_000;

/** Replaces a bot's usual timing. */
interface Habits extends Partial<Pick<OfficerBotOptions, 'patience' | 'used'>> {
  readonly startsAtOnce?: boolean;
}

export function botPolicy(view: PlayerView, table: BotTable<PlayerView>): BotPolicy<PlayerCommand> {
  const timing = botTiming(view, table);
  return {
    hasTimeouts: !isAcceptor(view.seat),
    next: (now) => (timing.isEarly(now) ? null : honestBot(view, timing.inCompany(), now)),
  };
}

export function botTiming(view: PlayerView, table: BotTable<PlayerView>, habits: Habits = {}) {
  const { seat, header } = view;
  const { valley, pace } = table.settings;
  const army = armyOf(seat);
  const roundTrip = 2 * valley.walk[1] + 2 * pace[1];
  const { patience = 4000 + roundTrip * (1 + 0.4 * army), used = 0, startsAtOnce = false } = habits;
  const temper: OfficerBotOptions = { wish: header.wish ?? '06:00', patience, used };
  // The officers of earlier armies go first.
  const begins = startsAtOnce || isNight(header) ? 0 : roundTrip * (army - 1) * 2;

  function isEarly(now: number): boolean {
    return !isAcceptor(seat) && view.proposer.highest === 0 && view.knowledge.told.size === 0 && now < begins;
  }

  /**
   * An officer's timeout doesn't run while a solo general is answering. A short timeout can then recover quickly from
   * lost letters without burying a slow player in new ballots.
   */
  function solo(): OfficerBotOptions {
    const player = table.soloView();
    if (player === null) return temper;
    return { ...temper, patience: patience + Math.max(0, busyUntil(player) - view.lastSentAt) };
  }

  /** Among several people, a bot waits at least as long as they are told to wait. */
  function inCompany(): OfficerBotOptions {
    return table.people().length > 1 ? { ...temper, patience: Math.max(patience, patienceOf(view)) } : solo();
  }

  return { isEarly, solo, inCompany };
}

/** The game time of a general's last reply or, while its latest request is unanswered, the time to stop waiting. */
function busyUntil({ received, lastSentAt }: PlayerView): number {
  const latest = [...received.values()].filter(({ letter }) => isRequest(letter)).at(-1);
  return latest === undefined || latest.answered ? lastSentAt : latest.firstAt + IGNORED_MS;
}
