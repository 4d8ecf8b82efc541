/** A finished game, round by round: who asked, whose promises were relied on, what was proposed, and who accepted. */
import { quorumOf, type Acceptor, type Proposer } from '#shared/engine/game/seats.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { arrivedBy, trailsOf, type Trail } from '#shared/engine/replay/letter-trails.ts';
import type { Verdict } from '../judge/verdict.ts';
import { isRequest, samePair, voteIn, type Letter, type Pair, type PromiseLetter } from '../letters.ts';
import type { SessionIndex } from '../replay/session-index.ts';
import { readFortNote, lastVanguardSeq, type FortNote } from '../play/fort-game.ts';
import { wantedTimeOf } from '../play/header.ts';

export interface Ballot {
  readonly officer: Proposer;
  readonly n: number;
  /** The seq of its first letter. */
  readonly seq: number;
  /** Every letter to or from the officer under this number. */
  readonly trails: readonly Trail<Letter>[];
  /** The first majority of promises to arrive before the proposal, or all of them if they are fewer. */
  readonly promises: readonly Trail<PromiseLetter>[];
  readonly proposal: { readonly value: string; readonly seq: number } | null;
  /** The promise that reported the time which the officer then proposed. */
  readonly report: Trail<PromiseLetter> | null;
  /** The time that the officer wanted, and gave up for the reported one. */
  readonly gaveUp: string | null;
}

export interface IndexedGame {
  readonly index: SessionIndex;
  readonly verdict: Verdict;
  readonly quorum: number;
  readonly trails: readonly Trail<Letter>[];
  /** Every answer that counts as an acceptance, in order. */
  readonly votes: readonly (MoveRef & Pair)[];
  /** In the order in which they began. */
  readonly ballots: readonly Ballot[];
  readonly fort: FortNote | null;
  /** The seq of the last event by the vanguard, whose pre-played ballots open a fort's record in the march. 0 without one. */
  readonly vanguard: number;
  /** The ballots that aren't the vanguard's. */
  readonly tonight: readonly Ballot[];
}

export function analyseGame(index: SessionIndex, verdict: Verdict): IndexedGame {
  const trails = trailsOf<Letter>(index);
  const groups = new Map<string, Trail<Letter>[]>();
  for (const trail of trails) {
    const { letter } = trail;
    if (letter.kind === 'announce') continue;
    const key = `${isRequest(letter) ? letter.from : letter.to} ${letter.n}`;
    if (isRequest(letter) && !groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(trail);
  }
  const vanguard = lastVanguardSeq(index.events);
  const ballots = [...groups.values()].flatMap((group) => ballotOf(index, group, vanguard));
  const tonight = ballots.filter(({ seq, proposal }) => (proposal?.seq ?? seq) > vanguard);
  return {
    index,
    verdict,
    quorum: quorumOf(index.header.armies),
    trails,
    votes: index.seen.flatMap(({ event, vote }) =>
      vote && event.type === 'answered' ? { ...vote, seat: event.by, seq: event.seq } : [],
    ),
    ballots,
    fort: readFortNote(index.header),
    vanguard,
    tonight,
  };
}

function ballotOf({ header }: SessionIndex, trails: readonly Trail<Letter>[], vanguard: number): readonly Ballot[] {
  const [first] = trails;
  if (first === undefined || !isRequest(first.letter)) return [];
  const { from: officer, n } = first.letter;
  const [proposal = null] = trails.flatMap(({ letter, sent }) =>
    letter.kind === 'accept' ? [{ value: letter.value, seq: sent }] : [],
  );
  const held = trails
    .filter((trail) => arrivedBy(trail, proposal?.seq ?? Infinity))
    .sort((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0))
    .filter((trail): trail is Trail<PromiseLetter> => trail.letter.kind === 'promise')
    .filter(({ letter }, i, all) => all.findIndex((one) => one.letter.from === letter.from) === i);
  const [report = null] = held
    .filter(({ letter: { accepted } }) => accepted !== null && accepted.value === proposal?.value)
    .sort((a, b) => (b.letter.accepted?.n ?? 0) - (a.letter.accepted?.n ?? 0));
  const relied = report === null ? held : [report, ...held.filter((one) => one !== report)];
  // The header's wishes belong to tonight's officers, so they don't apply to the vanguard's ballots.
  const wish = first.sent > vanguard ? wantedTimeOf(header, officer) : null;
  const gaveUp = report !== null && wish !== proposal?.value ? wish : null;
  const promises = relied.slice(0, quorumOf(header.armies));
  return [{ officer, n, seq: first.sent, trails, promises, proposal, report, gaveUp }];
}

export function ballotFor({ ballots }: IndexedGame, pair: Pair): Ballot | undefined {
  return ballots.find(({ trails }) => trails.some(({ letter }) => letter.kind === 'accept' && samePair(letter, pair)));
}

/** The promises for the number `n` that an officer held at a move: of each general, the last to arrive. */
export function promisesHeld(
  { ballots }: IndexedGame,
  { seat, seq }: MoveRef,
  n: number,
): readonly Trail<PromiseLetter>[] {
  const { trails = [] } = ballots.find((one) => one.n === n && one.officer === seat) ?? {};
  const lastArrival = ({ arrived = 0, again = Infinity }: Trail): number => (again < seq ? again : arrived);
  const held = trails
    .filter((trail): trail is Trail<PromiseLetter> => trail.letter.kind === 'promise' && arrivedBy(trail, seq))
    .sort((a, b) => lastArrival(a) - lastArrival(b));
  return [...new Map(held.map((trail) => [trail.letter.from, trail])).values()];
}

/** A promise that reported an acceptance. */
export interface Report extends MoveRef {
  readonly pair: Pair;
}

/** The highest-numbered first. */
export function reportsIn(promises: readonly Trail<PromiseLetter>[]): readonly Report[] {
  return promises
    .flatMap(({ letter: { from, accepted }, sent }) => (accepted ? { seat: from, seq: sent, pair: accepted } : []))
    .sort((a, b) => b.pair.n - a.pair.n);
}

/** The generals who accepted a pair, in order, up to the one who made it chosen. */
export function votesFor(
  { index, quorum }: Pick<IndexedGame, 'index' | 'quorum'>,
  pair: Pair,
): readonly { by: Acceptor; seq: number }[] {
  return index.seen
    .flatMap(({ event, vote }) => (event.type === 'answered' && samePair(vote, pair) ? [event] : []))
    .filter(({ by }, i, all) => all.findIndex((one) => one.by === by) === i)
    .slice(0, quorum);
}

/** A seat that could prove the choice, and the letters that made up its proof. */
export interface Proof {
  readonly officer: Proposer;
  readonly seq: number;
  readonly pair: Pair;
  readonly letters: readonly Letter[];
}

export const firstProof = (game: IndexedGame): Proof | null => nthProof(game, 0);

/** The proof of the `nth` officer to learn the chosen time, counted from 0. */
export function nthProof({ verdict, trails }: IndexedGame, nth: number): Proof | null {
  const known = Object.entries(verdict.knows)
    .flatMap(([seat, since]) => (since === null ? [] : [{ officer: seat as Proposer, ...since }]))
    .sort((a, b) => a.seq - b.seq)[nth];
  if (known === undefined) return null;
  const { officer, seq, value } = known;
  const held = trails.filter((trail) => trail.letter.to === officer && arrivedBy(trail, seq));
  const last = held.find(({ arrived }) => arrived === seq);
  // If an officer shares a tent with their general, seeing that general's vote can complete the proof.
  const pair = (last && voteIn(last.letter)) ?? verdict.chosen.findLast((one) => one.value === value && one.seq <= seq);
  if (pair === undefined) return null;
  const letters = held
    .map(({ letter }) => letter)
    .filter((letter) => samePair(voteIn(letter), pair))
    .filter(({ from }, i, all) => all.findIndex((one) => one.from === from) === i);
  return { officer, seq, pair: { n: pair.n, value: pair.value }, letters };
}
