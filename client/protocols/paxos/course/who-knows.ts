/** How the news that a time is chosen spreads: to the officer who proposed it, to one who asks, and to the generals. */
import { acceptorOf, armiesOf, armyOf, isAcceptor, quorumOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Camp, Line, Scene, Stop } from '../../../learning/puzzles/scene.ts';
import { seatLabel } from '../../../ui/words/seats.ts';
import { ballotLabel, kindWords } from '../words/letters.ts';

export const PROPOSAL = { n: 1, value: '06:00' } as const;
const VOTE = `${ballotLabel(PROPOSAL.n)} ${PROPOSAL.value}`;
const GENERALS = armiesOf(3);
const QUORUM = quorumOf(GENERALS.length);

/** The kinds of letter, in the order in which the student lets them through. */
type Kind = 'accept' | 'accepted' | 'prepare' | 'announce';
/** For each kind, the generals whose letters have arrived. */
export type Delivered = Readonly<Record<Kind, readonly number[]>>;
export const NOTHING_DELIVERED: Delivered = { accept: [], accepted: [], prepare: [], announce: [] };

/** The generals of whose acceptance an officer has heard. Officer 1 gets replies, and officer 2 gets reports. */
function witnessesOf({ accept, accepted, prepare }: Delivered, officer: Seat): readonly number[] {
  return officer === 'P1' ? accepted : prepare.filter((general) => accept.includes(general));
}

function knows(delivered: Delivered, seat: Seat): boolean {
  return isAcceptor(seat) ? delivered.announce.includes(armyOf(seat)) : witnessesOf(delivered, seat).length >= QUORUM;
}

/** The kind of letter that waits in the valley. Null once everyone knows. */
export function waitingKind(delivered: Delivered): Kind | null {
  if (delivered.accept.length < QUORUM) return 'accept';
  if (!knows(delivered, 'P1')) return 'accepted';
  if (!knows(delivered, 'P2')) return 'prepare';
  return delivered.announce.length < GENERALS.length ? 'announce' : null;
}

export function deliver(delivered: Delivered, general: number): Delivered {
  const kind = waitingKind(delivered);
  return kind === null ? delivered : { ...delivered, [kind]: [...delivered[kind], general] };
}

/** A letter's move is named after its general. */
export function sceneOf(delivered: Delivered): Scene {
  const kinds = ['accept', 'accepted', 'prepare', 'announce'] as const;
  const arrived = kinds.flatMap((kind) => delivered[kind].map((general) => ({ kind, general })));
  const last = arrived.at(-1);
  const road = last && roadOf(last.kind, last.general);
  const kind = waitingKind(delivered);
  const letters = (kind === 'accepted' ? delivered.accept : GENERALS).flatMap((general) =>
    kind === null || delivered[kind].includes(general) ? [] : [letterOf(kind, general)],
  );
  // The acceptances turn gold in the valley and not in the notebooks, where no general could see it happen.
  const traces = delivered.accept.map((general): Stop => ({
    ...roadOf('accept', general),
    trace: { icon: 'check', isChosen: kind !== 'accept' },
  }));
  return {
    turn: arrived.length,
    far: GENERALS.map(acceptorOf),
    near: ['P1', 'P2'],
    campOf: (seat) => campOf(delivered, seat),
    active: road?.to,
    rows: 2,
    stops: [...traces, ...letters],
    used: road ? [road] : [],
    delivered: road,
    reply:
      road && last.kind === 'prepare'
        ? { from: road.to, to: road.from, text: reportOf(delivered, last.general) }
        : undefined,
  };
}

function roadOf(kind: Kind, general: number): Stop {
  const camp = acceptorOf(general);
  if (kind === 'accepted') return { from: camp, to: 'P1', row: 1 };
  return kind === 'accept' ? { from: 'P1', to: camp, row: 0 } : { from: 'P2', to: camp, row: 1 };
}

function letterOf(kind: Kind, general: number): Stop {
  const road = roadOf(kind, general);
  const title = kind === 'announce' ? m.face_announce() : kindWords(kind);
  const detail = { accept: VOTE, accepted: VOTE, prepare: ballotLabel(PROPOSAL.n + 1), announce: PROPOSAL.value }[kind];
  const label = m.knows_deliver({ letter: `${title} ${detail}`, from: seatLabel(road.from), to: seatLabel(road.to) });
  return { ...road, letter: { id: `${general}`, title, detail, label, look: kind === 'prepare' ? 'ask' : 'tell' } };
}

const reportOf = ({ accept }: Delivered, general: number): string =>
  accept.includes(general) ? VOTE : m.puzzle_vote_none();

function campOf(delivered: Delivered, seat: Seat): Camp {
  const knowledge: Line = knows(delivered, seat)
    ? { entry: m.knows_yes({ value: PROPOSAL.value }), look: 'known' }
    : { entry: m.knows_no(), look: 'note' };
  if (isAcceptor(seat)) {
    const vote = { spoken: m.puzzle_vote(), entry: reportOf(delivered, armyOf(seat)) };
    return { lines: [vote, knowledge], room: 2, kept: 'notebook' };
  }
  const badges = witnessesOf(delivered, seat).map(acceptorOf);
  const heard =
    badges.length === 0 ? { label: m.knows_no_news() } : { spoken: m.puzzle_reported(), badges, entry: VOTE };
  return { lines: [heard, knowledge], room: 2 };
}
