/** How the news that a time is chosen spreads: to the officer who proposed it, to one who asks, and to the generals. */
import { acceptorOf, armiesOf, armyOf, isAcceptor, quorumOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Camp, Line, Scene, Stop } from '../../../learning/puzzles/scene.ts';
import { seatLabel } from '../../../ui/words/seats.ts';
import { ballotLabel, kindWords } from '../words/letters.ts';

export const PROPOSAL = { n: 1, value: '06:00' } as const;
const VOTE = `${ballotLabel(PROPOSAL.n)} ${PROPOSAL.value}`;
const SECOND_BALLOT = ballotLabel(PROPOSAL.n + 1);
const SECOND_VOTE = `${SECOND_BALLOT} ${PROPOSAL.value}`;
const GENERALS = armiesOf(3);
const OFFICERS: readonly Seat[] = ['P1', 'P2'];
const QUORUM = quorumOf(GENERALS.length);

/**
 * The kinds of letter, in the order in which the student lets them through. `propose` is officer 2's accept letter, which
 * it needs only if its promises prove nothing (Paxos Made Simple, section 2.3).
 */
const KINDS = ['accept', 'accepted', 'prepare', 'propose', 'announce'] as const;
type Kind = (typeof KINDS)[number];
/** For each kind, the generals whose letters have arrived. */
export type Delivered = Readonly<Record<Kind, readonly number[]>>;
export const NOTHING_DELIVERED: Delivered = { accept: [], accepted: [], prepare: [], propose: [], announce: [] };

/** The replies in an officer's latest phase, each with the acceptance that it shows. */
function repliesTo(
  { accept, accepted, prepare, propose }: Delivered,
  officer: Seat,
): readonly { general: number; vote: string | null }[] {
  if (officer === 'P1') return accepted.map((general) => ({ general, vote: VOTE }));
  if (propose.length > 0) return propose.map((general) => ({ general, vote: SECOND_VOTE }));
  return prepare.map((general) => ({ general, vote: accept.includes(general) ? VOTE : null }));
}

function knows(delivered: Delivered, seat: Seat): boolean {
  if (isAcceptor(seat)) return delivered.announce.includes(armyOf(seat));
  return repliesTo(delivered, seat).filter(({ vote }) => vote !== null).length >= QUORUM;
}

/** The kind of letter that waits in the valley. Null once everyone knows. */
export function waitingKind(delivered: Delivered): Kind | null {
  if (delivered.accept.length < QUORUM) return 'accept';
  if (!knows(delivered, 'P1')) return 'accepted';
  if (!knows(delivered, 'P2')) return delivered.prepare.length < QUORUM ? 'prepare' : 'propose';
  return delivered.announce.length < GENERALS.length ? 'announce' : null;
}

export function deliver(delivered: Delivered, general: number): Delivered {
  const kind = waitingKind(delivered);
  return kind === null ? delivered : { ...delivered, [kind]: [...delivered[kind], general] };
}

/** The student is asked who knows each time that a majority's letters of one of these kinds have just arrived. */
export function questionAt(delivered: Delivered): 'accept' | 'accepted' | 'prepare' | null {
  const last = KINDS.findLast((kind) => delivered[kind].length > 0);
  if (last === undefined || last === 'propose' || last === 'announce') return null;
  return delivered[last].length === QUORUM ? last : null;
}

/** What is wrong with picking these seats as those who know. Null if they are right. */
export function objectionTo(delivered: Delivered, picked: readonly Seat[]): string | null {
  const wrong = picked.find((seat) => !knows(delivered, seat));
  if (wrong === undefined)
    return OFFICERS.some((seat) => knows(delivered, seat) && !picked.includes(seat)) ? m.knows_missed() : null;
  const army = armyOf(wrong);
  if (isAcceptor(wrong)) return m.knows_not_general({ general: army });
  return (repliesTo(delivered, wrong).length === 0 ? m.knows_not_heard : m.knows_not_proven)({ officer: army });
}

/** A letter's move is named after its general. During a question, the seats that are `picked` replace the truth. */
export function sceneOf(delivered: Delivered, picked?: readonly Seat[]): Scene {
  const arrived = KINDS.flatMap((kind) => delivered[kind].map((general) => ({ kind, general })));
  const last = arrived.at(-1);
  const road = last && roadOf(last.kind, last.general);
  const kind = waitingKind(delivered);
  const isAsking = picked !== undefined;
  // A reply sets out with its acceptance, so a question about it finds it in the valley.
  const replies = delivered.accept
    .filter((general) => !delivered.accepted.includes(general))
    .map((general) => letterOf('accepted', general, isAsking || kind !== 'accepted'));
  const letters =
    kind === null || kind === 'accepted' || isAsking
      ? []
      : GENERALS.filter((general) => !delivered[kind].includes(general)).map((general) => letterOf(kind, general));
  // The acceptances turn gold in the valley and not in the notebooks, where no general could see it happen.
  const traces = delivered.accept.map((general): Stop => ({
    ...roadOf('accept', general),
    trace: { icon: 'check', isChosen: kind !== 'accept' },
  }));
  return {
    turn: arrived.length,
    far: GENERALS.map(acceptorOf),
    near: OFFICERS,
    campOf: (seat) => campOf(delivered, seat, picked?.includes(seat)),
    active: isAsking ? undefined : road?.to,
    rows: 2,
    stops: [...traces, ...replies, ...letters],
    used: road && !isAsking ? [road] : [],
    delivered: road,
    reply:
      road && (last.kind === 'prepare' || last.kind === 'propose')
        ? { from: road.to, to: road.from, text: reportOf(delivered, last.general) }
        : undefined,
  };
}

function roadOf(kind: Kind, general: number): Stop {
  const camp = acceptorOf(general);
  if (kind === 'accepted') return { from: camp, to: 'P1', row: 1 };
  return kind === 'accept' ? { from: 'P1', to: camp, row: 0 } : { from: 'P2', to: camp, row: 1 };
}

function letterOf(kind: Kind, general: number, isHeld = false): Stop {
  const road = roadOf(kind, general);
  const title = kind === 'announce' ? m.face_announce() : kindWords(kind === 'propose' ? 'accept' : kind);
  const detail = {
    accept: VOTE,
    accepted: VOTE,
    prepare: SECOND_BALLOT,
    propose: SECOND_VOTE,
    announce: PROPOSAL.value,
  }[kind];
  const label = m.knows_deliver({ letter: `${title} ${detail}`, from: seatLabel(road.from), to: seatLabel(road.to) });
  const look = kind === 'prepare' ? 'ask' : 'tell';
  return { ...road, letter: { id: `${general}`, title, detail, label, look, isHeld } };
}

function reportOf({ accept, propose }: Delivered, general: number): string {
  if (propose.includes(general)) return SECOND_VOTE;
  return accept.includes(general) ? VOTE : m.puzzle_vote_none();
}

function knowledgeOf(delivered: Delivered, seat: Seat, isPicked: boolean | undefined): readonly Line[] {
  // Before the first question, a card would give its answer away.
  if (delivered.accept.length < QUORUM) return [];
  const unknown = isPicked === undefined ? m.knows_no() : '?';
  if (isPicked ?? knows(delivered, seat)) return [{ entry: m.knows_yes(PROPOSAL), look: 'known' }];
  return [{ entry: unknown, look: 'note' }];
}

function campOf(delivered: Delivered, seat: Seat, isPicked: boolean | undefined): Camp {
  const knowledge = knowledgeOf(delivered, seat, isPicked);
  if (isAcceptor(seat)) {
    const entry = reportOf(delivered, armyOf(seat));
    const vote = entry === m.puzzle_vote_none() ? { label: m.puzzle_no_vote() } : { label: m.puzzle_vote(), entry };
    return { lines: [vote, ...knowledge], room: 2, kept: 'notebook', isPicked };
  }
  const heard = repliesTo(delivered, seat).map(({ general, vote }) => ({
    spoken: m.puzzle_reported(),
    badges: [acceptorOf(general)],
    entry: vote ?? m.puzzle_vote_none(),
  }));
  return {
    lines: [...(heard.length > 0 ? heard : [{ label: m.knows_no_news() }]), ...knowledge],
    room: QUORUM + 1,
    isPicked,
  };
}
