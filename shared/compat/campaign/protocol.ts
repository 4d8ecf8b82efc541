/** The rules that a night of Paxos's campaign adds to a mission: back-off, and its own way to end. */
import { defineProtocol } from '../../engine/game/protocol.ts';
import { armiesOf, type Seat } from '../../engine/game/seats.ts';
import type { GameState } from '../../protocols/paxos/play/state.ts';
import type { PlayerView } from '../../protocols/paxos/play/view.ts';
import { definition as today, type Types } from '../../protocols/paxos/protocol.ts';
import { newSendTimes, earliestMoveTime, noteSendTime, type BackOffSender, type SendTimes } from './back-off.ts';

export interface NightState extends GameState {
  readonly sendings: Map<Seat, SendTimes>;
  /** The seats of programs, which back off in their own way. */
  readonly programs: Set<Seat>;
}

export interface NightPlayerView extends PlayerView {
  readonly sendings: SendTimes;
}

export function backOffSenderIn({ header, sendings }: NightState, seat: Seat): BackOffSender {
  return { header, seat, sendings: sendings.get(seat) ?? newSendTimes() };
}

/** The tolerance for a page whose clock runs a little ahead. A move must be accepted as soon as the page offers it. */
const CLOCK_SKEW_MS = 1000;

/** Paxos, which plays as it does today unless the header has a `campaign`. */
export const protocol = defineProtocol<Omit<Types, 'state' | 'view'> & { state: NightState; view: NightPlayerView }>({
  ...today,
  extendState: (state) => Object.assign(today.extendState(state), { sendings: new Map(), programs: new Set<Seat>() }),
  evolve(state, event) {
    today.evolve(state, event);
    if (state.header.campaign === undefined) return;
    if (event.type === 'seated') state.programs[event.program && !event.bot ? 'add' : 'delete'](event.seat);
    if (event.type === 'sent') {
      const { sendings } = backOffSenderIn(state, event.letter.from);
      noteSendTime(sendings, event.letter, event.at);
      state.sendings.set(event.letter.from, sendings);
    }
  },
  decide(state, move, seat, at) {
    const isPaced = state.header.campaign !== undefined && !state.programs.has(seat);
    const wait = isPaced ? earliestMoveTime(backOffSenderIn(state, seat), move) - at : 0;
    if (wait > CLOCK_SKEW_MS) return { code: 'too-soon', params: { seconds: Math.ceil(wait / 1000) } };
    return today.decide(state, move, seat);
  },
  // A night ends once every army has an order, whatever it is.
  endsWith(state, acts) {
    const { header, referee } = state;
    if (header.campaign === undefined) return today.endsWith(state, acts);
    const [act] = acts;
    return (
      act?.type === 'ordered' && armiesOf(header.armies).every((army) => army === act.army || referee.orders.has(army))
    );
  },
  // Calling last orders early would tell everyone that a time is chosen.
  bringsDawn: (state, arrivals) => state.header.campaign === undefined && today.bringsDawn(state, arrivals),
  newView: (header, seat) => Object.assign(today.newView(header, seat), { sendings: newSendTimes() }),
  viewEvent(view, event) {
    if (view.header.campaign !== undefined && event.type === 'sent')
      noteSendTime(view.sendings, event.letter, event.at);
    return today.viewEvent(view, event);
  },
});
