/** Describes a seat's state, from its player's own view. Each call reads the current language. */
import { isAcceptor, quorumOf } from '#shared/engine/game/seats.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import { isRefused } from '#shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { valueSent } from '#shared/protocols/paxos/proposer-state.ts';
import type { SeatSummary } from '#client/class/base/protocol-parts.ts';
import { m } from '#messages';
import { chosenLookOf } from '../boards/standing.ts';
import { pairSign } from '../words/letters.ts';

/** `chosen`: every majority so far, in order. */
export function seatSummaryOf(view: PlayerView, chosen: readonly Pair[]): SeatSummary {
  if (view.header.letters === 'announcements') return { lines: orderLines(view) };
  return isAcceptor(view.seat) ? generalHolding(view, chosen) : officerHolding(view);
}

const orderLines = ({ order }: PlayerView): readonly string[] => (order ? [m.holding_ordered({ value: order })] : []);

function generalHolding({ notebook: { promised, accepted } }: PlayerView, chosen: readonly Pair[]): SeatSummary {
  const promise = promised === 0 ? m.holding_nothing() : m.face_promised({ n: promised });
  if (accepted === null) return { lines: [promise] };
  const lines =
    promised > accepted.n ? [promise, m.holding_accepted_value(accepted)] : [m.holding_accepted(), pairSign(accepted)];
  // A general who accepts a second time may have kept every rule, so that isn't shown as a fault.
  return { lines, look: chosenLookOf(accepted, chosen) && 'chosen' };
}

function officerHolding(view: PlayerView): SeatSummary {
  const { proposer, knowledge, header } = view;
  const n = proposer.highest;
  const value = valueSent(proposer, n);
  const round = n === 0 ? m.holding_unasked() : (value === null ? m.holding_asked : m.holding_proposed)({ n });
  const [known] = knowledge.known.keys();
  if (known !== undefined) return { lines: [round, m.watch_knows({ value: known })], look: 'known' };
  if (n === 0 || view.order) return { lines: [round, ...orderLines(view)] };
  const quorum = quorumOf(header.armies);
  const count = Math.min(quorum, proposer.promises.get(n)?.size ?? 0);
  return { lines: [round, isRefused(view) ? m.holding_outbid() : (value ?? m.holding_promises({ count, quorum }))] };
}
