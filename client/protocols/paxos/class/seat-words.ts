/** What a seat holds and sees, from its player's own view. Each call reads the current language. */
import { isAcceptor, quorumOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import type { Pair } from '../../../../shared/protocols/paxos/letters.ts';
import { unanswered } from '../../../../shared/protocols/paxos/play/bots/general-bot.ts';
import { isRefused } from '../../../../shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { valueSent } from '../../../../shared/protocols/paxos/proposer-state.ts';
import type { Holding, Sight } from '../../../class/model/protocol-parts.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { lookOf } from '../boards/standing.ts';
import { letterLabel, pairSign } from '../words/letters.ts';

/** `chosen`: every majority so far, in order. */
export function holdingOf(view: PlayerView, chosen: readonly Pair[]): Holding {
  if (view.header.letters === 'announcements') return { lines: orderLines(view) };
  return isAcceptor(view.seat) ? generalHolding(view, chosen) : officerHolding(view);
}

const orderLines = ({ order }: PlayerView): readonly string[] => (order ? [m.holding_ordered({ value: order })] : []);

function generalHolding({ notebook: { promised, accepted } }: PlayerView, chosen: readonly Pair[]): Holding {
  const promise = promised === 0 ? m.holding_nothing() : m.face_promised({ n: promised });
  if (accepted === null) return { lines: [promise] };
  const lines =
    promised > accepted.n ? [promise, m.holding_accepted_value(accepted)] : [m.holding_accepted(), pairSign(accepted)];
  return { lines, look: lookOf(accepted, chosen) };
}

function officerHolding(view: PlayerView): Holding {
  const { proposer, knowledge, header } = view;
  const n = proposer.highest;
  const value = valueSent(proposer, n);
  const round = n === 0 ? m.holding_unasked() : (value === null ? m.holding_asked : m.holding_proposed)({ n });
  const [known] = knowledge.known.keys();
  if (known !== undefined) return { lines: [round, m.holding_knows({ value: known })], look: 'known' };
  if (n === 0 || view.order) return { lines: [round, ...orderLines(view)] };
  const quorum = quorumOf(header.armies);
  const count = Math.min(quorum, proposer.promises.get(n)?.size ?? 0);
  return { lines: [round, isRefused(view) ? m.holding_outbid() : (value ?? m.holding_promises({ count, quorum }))] };
}

export function sightsOf(view: PlayerView, who: (seat: Seat) => string): readonly Sight[] {
  const told = [...view.knowledge.told.keys()];
  return [
    ...(isAcceptor(view.seat) ? generalSights(view, who) : officerSights(view, who)),
    ...(told.length > 0 ? [{ label: m.sight_told(), lines: told }] : []),
  ];
}

function generalSights(view: PlayerView, who: (seat: Seat) => string): readonly Sight[] {
  const { promised, accepted } = view.notebook;
  const [letter, ...others] = unanswered(view);
  const more = others.length > 0 ? [m.sight_more({ count: others.length })] : [];
  return [
    letter === undefined
      ? { label: m.sight_letters(), lines: [m.sight_none()] }
      : { label: m.sight_from({ who: who(letter.from) }), lines: [letterLabel(letter), ...more] },
    {
      label: m.sight_notebook(),
      lines: [
        promised === 0 ? m.holding_nothing() : m.face_promised({ n: promised }),
        accepted === null ? m.sight_nothing_accepted() : m.holding_accepted_value({ value: pairSign(accepted) }),
      ],
    },
  ];
}

/** The officer's last letter, and each general's latest reply under its number. */
function officerSights({ sent, received, proposer }: PlayerView, who: (seat: Seat) => string): readonly Sight[] {
  const last = sent.at(-1);
  const replies = new Map(
    [...received.values()].flatMap(({ letter }) =>
      're' in letter && letter.n === proposer.highest ? [[letter.from, letterLabel(letter)] as const] : [],
    ),
  );
  const lines = [...replies].map(([from, letter]) => m.sight_reply({ who: who(from), letter }));
  return [
    { label: m.sight_sent(), lines: [last === undefined ? m.sight_none() : letterLabel(last)] },
    { label: m.sight_replies(), lines: lines.length > 0 ? lines : [m.sight_none()] },
  ];
}
