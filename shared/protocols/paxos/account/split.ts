/** Why two times were chosen: the place at which the proof of Paxos's safety first fails (SPEC.md, "The cause of a split"). */
import type { RecordEvent } from '#shared/engine/game/record.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { smallestSubset } from '#shared/engine/judge/smallest-subset.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import { inGameOrder, seqsOf, soleSuspect, type Failure, type GradedMoves } from '#shared/engine/replay/diagnosis.ts';
import { findingsAsPlayed, repairGame } from '../judge/repair.ts';
import type { ChosenPair, Verdict } from '../judge/verdict.ts';
import { samePair, type Pair } from '../letters.ts';
import { isProtocolEvent } from '../play/record.ts';
import type { Referee } from '../referee.ts';
import { allowsValue, valuesAllowedBy } from '../safe-values.ts';
import { promisesHeld, reportsIn, type IndexedGame } from './ballots.ts';
import { brokenLinksIn, tracedTo, type BrokenLink } from './links.ts';
import type { Mistake } from './mistakes.ts';

/** A proposal, and the move that first sent it. */
export interface Proposal extends Pair, MoveRef {}

export interface Split extends Failure<Mistake> {
  readonly kind: 'split';
  /** Of the proposals that were chosen by then, the lowest-numbered, which every later round had to keep. */
  readonly kept: ChosenPair;
  /** The lowest-numbered of them with another time. */
  readonly rival: ChosenPair;
  /** Where the proof fails: `rival`, or the earlier proposal that reports carried into it. Null without the record. */
  readonly stray: Proposal | null;
  readonly links: readonly BrokenLink[];
}

/** The budget of events for all replays together. A class's games need far fewer. */
const MAX_EVENTS = 200_000;

/** `game` is null without the record. Null if agreement held. */
export function splitIn({ chosen }: Verdict, game: IndexedGame | null, graded: GradedMoves<Mistake>): Split | null {
  const seq = chosen.find(({ value }) => value !== chosen[0]?.value)?.seq ?? 0;
  const choices = chosen.filter((one) => one.seq <= seq).sort((a, b) => a.n - b.n);
  const [kept] = choices;
  const rival = choices.find(({ value }) => value !== kept?.value);
  if (kept === undefined || rival === undefined) return null;
  // An officer who used their own number couldn't know that another had taken it.
  const broken = brokenLinksIn(graded).filter(
    ({ slip }) => slip.seq <= seq && slip.severity === 'unsafe' && slip.reuse?.meantFor !== slip.by,
  );
  const split = { kind: 'split', seq, kept, rival } as const;
  const lineage = game === null ? [] : lineageOf(game, rival, kept);
  const stray = lineage.at(-1);
  if (game === null || stray === undefined)
    return { ...split, stray: null, ...tracedTo(soleSuspect(graded, seq), broken) };

  const linksOf = (proposal: Proposal): readonly BrokenLink[] =>
    broken
      .filter(isLinkOf(game, proposal, kept))
      .map((one) => (one.link === 'promises-kept' ? { ...one, promised: proposal.n } : one));
  const causesOf = (links: readonly BrokenLink[]) => inGameOrder(links.map(({ cause }) => cause));
  const between = game.ballots.flatMap(({ n, proposal }) =>
    proposal !== null && n >= kept.n && n <= rival.n && proposal.value !== kept.value
      ? (proposalOf(game, { n, value: proposal.value }) ?? [])
      : [],
  );
  const rivals = [...lineage.toReversed(), ...between];
  const suspects = {
    hidden: causesOf(linksOf(stray).filter((one) => isHiddenFromHasty(game, one, { ...split, stray }))),
    stray: causesOf(linksOf(stray)),
    rivals: causesOf(rivals.flatMap(linksOf)),
    all: causesOf(broken),
  };
  const causes = causesAmong(suspects, game, { ...split, choices, stray });
  return { ...split, stray, ...tracedTo(causes, [...rivals.flatMap(linksOf), ...broken]) };
}

/** The proposal of a pair, followed by the one whose report led its officer away from the `kept` time, and so on. */
function lineageOf(game: IndexedGame, pair: Pair, kept: Pair): readonly Proposal[] {
  const lineage: Proposal[] = [];
  let next = proposalOf(game, pair);
  while (next !== undefined) {
    const { n, value, seq } = next;
    lineage.push(next);
    const reports = n === kept.n ? [] : reportsIn(promisesHeld(game, next, n)).filter((one) => one.pair.n >= kept.n);
    const report = reports.find((one) => one.pair.value === value) ?? reports[0];
    const source = report && report.pair.value !== kept.value ? proposalOf(game, report.pair) : undefined;
    // An invented report may name a proposal that was made only later.
    next = source && source.seq < seq ? source : undefined;
  }
  return lineage;
}

function proposalOf({ trails }: IndexedGame, pair: Pair): Proposal | undefined {
  const first = trails.find(({ letter }) => letter.kind === 'accept' && samePair(letter, pair));
  return first && { n: pair.n, value: pair.value, seat: first.letter.from, seq: first.sent };
}

/** Selects the links that should have kept this proposal from having another time than `kept`. */
function isLinkOf(game: IndexedGame, proposal: Proposal, kept: Pair): (link: BrokenLink) => boolean {
  const promises = promisesHeld(game, proposal, proposal.n);
  // A hasty officer's round would have relied on whichever promises came next.
  const reliedOn =
    promises.length >= game.quorum
      ? promises
      : game.trails.filter(({ letter }) => letter.kind === 'promise' && letter.n === proposal.n);
  return ({ link, slip: { seq, by, letter, request } }) => {
    if (proposal.n === kept.n) {
      const about = request ?? letter;
      const isEither =
        about?.kind === 'accept'
          ? samePair(about, kept) || samePair(about, proposal)
          : about?.kind === 'prepare' && about.n === kept.n;
      return isEither && ['one-time', 'enough-promises'].includes(link);
    }
    if (link === 'true-reports') return promises.some(({ sent }) => sent === seq);
    if (link !== 'promises-kept') return seq === proposal.seq;
    const isKept = request?.kind === 'accept' && samePair(request, kept);
    return isKept && reliedOn.some((promise) => promise.letter.from === by && promise.sent < seq);
  };
}

/** Whether a general hid the kept time from a hasty officer, whom waiting for a majority then wouldn't have saved. */
function isHiddenFromHasty(
  game: IndexedGame,
  { link, slip }: BrokenLink,
  { seq, kept, stray }: Pick<Split, 'seq' | 'kept'> & { readonly stray: Proposal },
): boolean {
  if (link !== 'true-reports' || slip.owed?.accepted?.value !== kept.value) return false;
  const awaited = promisesHeld(game, { ...stray, seq }, stray.n);
  const reports = new Map(awaited.map(({ letter }) => [armyOf(letter.from), letter.accepted]));
  const isHasty = promisesHeld(game, stray, stray.n).length < game.quorum;
  return isHasty && allowsValue(valuesAllowedBy(reports, game.quorum), stray.value);
}

/**
 * Of the stray proposal's broken links, takes those that made a difference. If correcting them still leaves the split, it adds the
 * fewest others that it takes, preferably from the other rounds that didn't keep the time.
 */
function causesAmong(
  suspects: Readonly<Record<'hidden' | 'stray' | 'rivals' | 'all', readonly Mistake[]>>,
  { index: { header, events } }: IndexedGame,
  split: Pick<Split, 'seq' | 'kept'> & { readonly choices: readonly Pair[]; readonly stray: Pair },
): readonly Mistake[] {
  const { seq, kept, choices, stray } = split;
  const past = (events as readonly RecordEvent[]).filter(isProtocolEvent).filter((one) => one.seq <= seq);
  const played = findingsAsPlayed(header, past);
  const tries = Math.ceil(MAX_EVENTS / past.length);
  const without = (moves: readonly Mistake[]): Referee => repairGame(header, past, played, seqsOf(moves)).referee;

  function preventsSplit(moves: readonly Mistake[]): boolean {
    const chosen = without(moves).chosen.filter(({ n }) => choices.some((one) => one.n === n));
    return chosen.every(({ value }) => value === chosen[0]?.value);
  }
  function preventsStraying(moves: readonly Mistake[]): boolean {
    const { chosen, proposed } = without(moves);
    const times = [...(proposed.get(stray.n) ?? [])];
    return chosen.every(({ n, value }) => n !== kept.n || times.every((time) => time === value));
  }

  const first = [
    ...suspects.hidden,
    ...(preventsStraying(suspects.stray) ? smallestSubset(suspects.stray, preventsStraying, tries) : []),
    ...suspects.stray.slice(0, tries).filter((one) => preventsStraying([one]) || preventsSplit([one])),
  ];
  if (preventsSplit(first)) return inGameOrder(first);
  const isEnough = (more: readonly Mistake[]): boolean => preventsSplit([...first, ...more]);
  const others = isEnough(suspects.rivals) ? suspects.rivals : suspects.all;
  return inGameOrder([...first, ...smallestSubset(others, isEnough, tries)]);
}
