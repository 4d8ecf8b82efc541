/** What a night of a campaign asks of a seat, judged by that seat's own view. */
import { isAcceptor } from '../../engine/game/seats.ts';
import { earliestMoveTime } from './back-off.ts';
import { correctAnswerTo, orderForToldTime, unansweredRequests } from '../../protocols/paxos/play/bots/general-bot.ts';
import { officerBot } from '../../protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '../../protocols/paxos/play/commands.ts';
import type { NightPlayerView } from './protocol.ts';

/** The officer gives the army's order. Its announcement may have been caught, so the general steps in after this long. */
const OFFICER_ORDERS_MS = 20_000;

/** The correct move that is due at this game time. A retry is due only after `patience` without progress. */
export function dueInCampaign(view: NightPlayerView, now: number, patience = Infinity): PlayerCommand | null {
  if (view.ended || view.down) return null;
  if (!isAcceptor(view.seat)) {
    const move = officerBot(view, { wish: view.header.wish ?? '06:00', patience }, now);
    return move !== null && earliestMoveTime(view, move) <= now ? move : null;
  }
  const [request] = unansweredRequests(view);
  if (request !== undefined) return correctAnswerTo(view, request);
  const toldAt = [...view.received.values()].find(({ letter }) => letter.kind === 'announce')?.firstAt ?? Infinity;
  return view.ends !== null || now - toldAt >= OFFICER_ORDERS_MS ? orderForToldTime(view) : null;
}
