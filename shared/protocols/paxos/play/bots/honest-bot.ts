/** A bot that follows the protocol in either role. It sees only its seat's redacted log. */
import { isAcceptor, isProposer, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { firstKnownAt } from '../../knowledge.ts';
import type { PlayerCommand } from '../commands.ts';
import type { PlayerView } from '../view.ts';
import { generalBot } from './general-bot.ts';
import { officerBot, type OfficerBotOptions } from './officer-bot.ts';

/** The next act, or null while there is nothing to do. `now` is game time. */
export function honestBot(view: PlayerView, temper: OfficerBotOptions, now: number): PlayerCommand | null {
  if (isAcceptor(view.seat)) return generalBot(view);
  return view.header.letters === 'announcements' ? twoGeneralsBot(view, temper.wish) : officerBot(view, temper, now);
}

/** The limit on confirmations. More of them add no certainty. */
const MAX_ECHOES = 50;

/**
 * Plays one of two armies that want to be sure of each other. It confirms every announcement with another one. It
 * attacks once one of its own is confirmed, although its last one may not arrive.
 */
export function twoGeneralsBot(view: PlayerView, wish: string): PlayerCommand | null {
  const { seat, header, received, sent, order } = view;
  const others = seatsOf(header.armies).filter((other): other is Seat => isProposer(other) && other !== seat);
  const heard = [...received.values()].filter(({ letter }) => letter.kind === 'announce');
  const said = sent.filter(({ kind }) => kind === 'announce').length / others.length;
  const value = firstKnownAt(view.knowledge.told)?.value ?? wish;
  const begins = seat === 'P1';
  if (order === undefined && heard.length > (begins ? 0 : 1)) return { type: 'order', value };
  return said < Math.min(MAX_ECHOES, heard.length + (begins ? 1 : 0)) ? { type: 'announce', to: others, value } : null;
}
