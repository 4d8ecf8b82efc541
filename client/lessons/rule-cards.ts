/** Decides which rules a player needs so far. A rule appears on the card when its situation first occurs. */
import type { PlayerView } from '../../shared/game/view.ts';
import { RULES, type RuleId } from '../../shared/paxos/rules.ts';
import { isAcceptor } from '../../shared/paxos/seats.ts';

type Need = (view: PlayerView) => boolean;

const has =
  (kind: string): Need =>
  ({ received }) =>
    [...received.values()].some(({ letter }) => letter.kind === kind);
const sent =
  (kind: string): Need =>
  (view) =>
    view.sent.some((letter) => letter.kind === kind);
/** A received request has a ballot number below the current promise. */
const low =
  (kind: 'prepare' | 'accept'): Need =>
  ({ received, acceptor }) =>
    [...received.values()].some(({ letter }) => letter.kind === kind && letter.n < acceptor.promised);
const laterPrepare: Need = ({ received, acceptor }) =>
  [...received.values()].some(
    ({ letter }) => letter.kind === 'prepare' && acceptor.accepted !== null && letter.n > acceptor.accepted.n,
  );
const secondOfficer: Need = ({ received }) =>
  new Set([...received.values()].flatMap(({ letter }) => (letter.kind === 'prepare' ? [letter.from] : []))).size > 1;
const report: Need = ({ received }) =>
  [...received.values()].some(({ letter }) => letter.kind === 'promise' && letter.accepted !== null);
const secondAccept: Need = ({ received, acceptor }) =>
  acceptor.accepted !== null && [...received.values()].filter(({ letter }) => letter.kind === 'accept').length > 1;
/** The player knows or was told a time, or the last orders are near. */
const orders: Need = (view) => view.ends !== null || view.knowledge.known.size > 0 || view.knowledge.told.size > 0;

const OF_GENERALS: Readonly<Partial<Record<RuleId, Need>>> = {
  G2: has('prepare'),
  G6: has('prepare'),
  G10: ({ notebook }) => notebook.promised > 0 || notebook.accepted !== null,
  G1: low('prepare'),
  L1: secondOfficer,
  L2: (view) => low('prepare')(view) || low('accept')(view),
  G11: secondOfficer,
  G8: has('accept'),
  G9: has('accept'),
  G3: low('accept'),
  G7: secondAccept,
  G4: laterPrepare,
  G5: laterPrepare,
};

const OF_OFFICERS: Readonly<Partial<Record<RuleId, Need>>> = {
  O6: () => true,
  O1: sent('prepare'),
  O3: has('promise'),
  O4: report,
  O5: sent('accept'),
  O2: has('reject'),
  O7: has('accepted'),
};

const OF_ALL: Readonly<Partial<Record<RuleId, Need>>> = { O8: orders, X1: orders };

type Table = Pick<PlayerView, 'seat' | 'header'>;

function needsOf({ seat, header }: Table): Readonly<Partial<Record<RuleId, Need>>> {
  if (header.letters === 'announcements') return { X1: orders };
  return { ...(isAcceptor(seat) ? OF_GENERALS : OF_OFFICERS), ...OF_ALL };
}

/** All rules that this seat's card can show. */
export function rulesOf(table: Table): readonly RuleId[] {
  const needs = needsOf(table);
  return RULES.map(({ id }) => id).filter((id) => needs[id] !== undefined);
}

export function neededRules(view: PlayerView): readonly RuleId[] {
  const needs = needsOf(view);
  return RULES.map(({ id }) => id).filter((id) => needs[id]?.(view) === true);
}
