/** How the news that a time is chosen spreads: to the officer who proposed it, to one who asks, and to the generals. */
import { acceptorOf, armiesOf, armyOf, isAcceptor, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import { m } from '#messages';
import type { BoardCamp, CampLabel, BoardPosition, RoadSpot } from '#client/learning/puzzles/board-position.ts';
import { seatLabel } from '#client/ui/words/seats.ts';
import { ballotLabel, kindWords } from '../words/letters.ts';

export const PROPOSAL = { n: 1, value: '06:00' } as const;
const VOTE = `${ballotLabel(PROPOSAL.n)} ${PROPOSAL.value}`;
const SECOND_BALLOT = ballotLabel(PROPOSAL.n + 1);
const GENERALS = armiesOf(3);
const OFFICERS: readonly Seat[] = ['P1', 'P2'];
const QUORUM = quorumOf(GENERALS.length);

/** The kinds of letter, in the order in which they arrive. */
const KINDS = ['accept', 'accepted', 'prepare', 'announce'] as const;
type Kind = (typeof KINDS)[number];
/** For each kind, the generals whose letters have arrived. */
export type DeliveredLetters = Readonly<Record<Kind, readonly number[]>>;

const MAJORITY = [3, 2];
const CHOSEN: DeliveredLetters = { accept: MAJORITY, accepted: [], prepare: [], announce: [] };
const REPLIED = { ...CHOSEN, accepted: MAJORITY };
const ASKED = { ...REPLIED, prepare: MAJORITY };
/** The student is asked who knows at each moment but the last, when everyone does. */
export const MOMENTS = [CHOSEN, REPLIED, ASKED, { ...ASKED, announce: GENERALS }] as const;

/** The replies in an officer's latest phase, each with the acceptance that it shows. */
function repliesTo(
  { accept, accepted, prepare }: DeliveredLetters,
  officer: Seat,
): readonly { general: number; vote: string | null }[] {
  if (officer === 'P1') return accepted.map((general) => ({ general, vote: VOTE }));
  return prepare.map((general) => ({ general, vote: accept.includes(general) ? VOTE : null }));
}

function knows(delivered: DeliveredLetters, seat: Seat): boolean {
  if (isAcceptor(seat)) return delivered.announce.includes(armyOf(seat));
  return repliesTo(delivered, seat).filter(({ vote }) => vote !== null).length >= QUORUM;
}

export function firstWrongPick(delivered: DeliveredLetters, picked: readonly Seat[]): Seat | undefined {
  return picked.find((seat) => !knows(delivered, seat));
}

/** What is wrong with picking these seats as those who know. Null if they are right. */
export function objectionTo(delivered: DeliveredLetters, picked: readonly Seat[]): string | null {
  const wrong = firstWrongPick(delivered, picked);
  if (wrong === undefined)
    return OFFICERS.some((seat) => knows(delivered, seat) && !picked.includes(seat)) ? m.knows_missed() : null;
  const army = armyOf(wrong);
  if (isAcceptor(wrong)) return m.knows_not_general({ general: army });
  return m.knows_not_heard({ officer: army });
}

/** A student's answer so far. The cards reveal who knows only for the seats in `settled`. */
export interface WhoKnowsGuess {
  readonly picked: readonly Seat[];
  readonly settled: readonly Seat[];
}

/** Builds the board's scene. `guess` is passed during a question. */
export function whoKnowsBoardPosition(delivered: DeliveredLetters, guess?: WhoKnowsGuess): BoardPosition {
  const arrived = KINDS.flatMap((kind) => delivered[kind].map((general) => ({ kind, general })));
  const last = arrived.at(-1);
  const road = last && roadOf(last.kind, last.general);
  const kind = KINDS.find((one) => delivered[one].length === 0) ?? null;
  const isAsking = guess !== undefined;
  // A reply is sent as soon as its general accepts, so it is already in the valley during the question.
  const replies = delivered.accept
    .filter((general) => !delivered.accepted.includes(general))
    .map((general) => letterOf('accepted', general, isAsking));
  const letters =
    kind === null || kind === 'accepted' || isAsking ? [] : GENERALS.map((general) => letterOf(kind, general));
  // The gold "chosen" marks go in the valley rather than the notebooks, because no general can see that a time is chosen.
  const traces = delivered.accept.map((general): RoadSpot => ({
    ...roadOf('accept', general),
    trace: { icon: 'check', isChosen: true },
  }));
  return {
    turn: arrived.length,
    far: GENERALS.map(acceptorOf),
    near: OFFICERS,
    campOf: (seat) => campOf(delivered, seat, guess),
    active: isAsking ? undefined : road?.to,
    rows: 2,
    stops: [...traces, ...replies, ...letters],
    used: road && !isAsking ? [road] : [],
    delivered: road,
    reply: road && last.kind === 'prepare' ? { from: road.to, to: road.from, text: kindWords('promise') } : undefined,
  };
}

function roadOf(kind: Kind, general: number): RoadSpot {
  const camp = acceptorOf(general);
  if (kind === 'accepted') return { from: camp, to: 'P1', row: 1 };
  return kind === 'accept' ? { from: 'P1', to: camp, row: 0 } : { from: 'P2', to: camp, row: 1 };
}

function letterOf(kind: Kind, general: number, isHeld = false): RoadSpot {
  const road = roadOf(kind, general);
  const title = kind === 'announce' ? m.face_announce() : kindWords(kind);
  const detail = {
    accept: VOTE,
    accepted: VOTE,
    prepare: SECOND_BALLOT,
    announce: PROPOSAL.value,
  }[kind];
  const label = m.knows_deliver({ letter: `${title} ${detail}`, from: seatLabel(road.from), to: seatLabel(road.to) });
  const look = kind === 'prepare' ? 'ask' : 'tell';
  return { ...road, letter: { id: `${general}`, title, detail, label, look, isHeld } };
}

function knowledgeOf(delivered: DeliveredLetters, seat: Seat, guess: WhoKnowsGuess | undefined): readonly CampLabel[] {
  const isSettled = guess?.settled.includes(seat) ?? true;
  if (isSettled && knows(delivered, seat)) return [{ entry: m.knows_yes(PROPOSAL), look: 'known' }];
  if (guess?.picked.includes(seat) === true) return [{ entry: m.knows_guess() }];
  return [{ entry: isSettled ? m.knows_no() : '?', look: 'note' }];
}

/** Every general promised #1 before the page begins. */
function notebookOf({ accept, prepare }: DeliveredLetters, general: number): readonly CampLabel[] {
  const promised = prepare.includes(general) ? SECOND_BALLOT : ballotLabel(PROPOSAL.n);
  const vote = accept.includes(general) ? VOTE : null;
  return [
    { label: m.puzzle_promised(), entry: promised },
    vote === null ? { label: m.puzzle_no_vote() } : { label: m.puzzle_vote(), entry: vote },
  ];
}

/** What an officer has proposed or been promised, and each reply. */
function newsOf(delivered: DeliveredLetters, officer: Seat): readonly CampLabel[] {
  const replies = repliesTo(delivered, officer);
  if (officer === 'P1') {
    return [
      { label: m.puzzle_proposes(), entry: VOTE },
      ...replies.map(({ general }) => ({ badges: [acceptorOf(general)], entry: m.puzzle_vote() })),
    ];
  }
  if (replies.length === 0) return [{ label: m.knows_no_news() }];
  return [
    { badges: delivered.prepare.map(acceptorOf), entry: m.face_promised({ n: PROPOSAL.n + 1 }) },
    ...replies.map(({ general, vote }): CampLabel => ({
      badges: [acceptorOf(general)],
      entry: vote === null ? m.face_no_report() : m.face_report({ pair: vote }),
      look: 'note',
    })),
  ];
}

function campOf(delivered: DeliveredLetters, seat: Seat, guess: WhoKnowsGuess | undefined): BoardCamp {
  const knowledge = knowledgeOf(delivered, seat, guess);
  // Knowledge is never lost, so a seat that is shown to know can't be unpicked.
  const isPicked = knowledge[0]?.look === 'known' ? undefined : guess?.picked.includes(seat);
  return isAcceptor(seat)
    ? { lines: [...notebookOf(delivered, armyOf(seat)), ...knowledge], room: 3, kept: 'notebook', isPicked }
    : { lines: [...newsOf(delivered, seat), ...knowledge], room: QUORUM + 2, isPicked };
}
