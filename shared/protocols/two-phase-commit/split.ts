/** Why it wasn't all or none: where the protocol's argument fails (docs/reference/two-phase-commit.md, "The cause of a split"). */
import type { Setting } from '../../engine/game/header.ts';
import { acceptorsOf, type Seat } from '../../engine/game/seats.ts';
import { smallestSubset } from '../../engine/judge/smallest-subset.ts';
import type { MoveRef } from '../../engine/replay/account.ts';
import { faultsIn, inGameOrder, soleSuspect, type Failure, type GradedMoves } from '../../engine/replay/diagnosis.ts';
import { arrivedBy, type Trail } from '../../engine/replay/letter-trails.ts';
import { replayWithRepairs } from './corrected-game.ts';
import type { ProtocolEvent } from './events.ts';
import type { Verdict } from './judge.ts';
import type { Decision, Letter } from './letters.ts';
import type { Mistake, PlayedMove } from './mistakes.ts';
import { OFFICER, type RuleId } from './outline.ts';
import { isBroken } from './referee.ts';

/** A step of the argument that failed, by the rule that states it, and the move at which it did. */
export interface BrokenLink {
  readonly rule: RuleId;
  readonly move: PlayedMove;
  /** That move, or the earlier mistake or rain that it only followed from. */
  readonly cause: Mistake;
}

export interface Split extends Failure<Mistake> {
  readonly kind: 'split';
  /** Atomicity, if both broke at once. */
  readonly property: keyof Verdict['broken'];
  /** The generals who had decided each way by then. Without the record, only each one's first decision is known. */
  readonly decided: Readonly<Record<Decision, readonly MoveRef[]>>;
  /** The generals who had said yes by then, and those who hadn't. Both are empty without the record. */
  readonly promised: readonly Seat[];
  readonly unpromised: readonly Seat[];
  /** The first link that each cause broke. Empty without the record. */
  readonly links: readonly BrokenLink[];
}

export interface PlayedGame {
  readonly header: Setting;
  readonly events: readonly ProtocolEvent[];
  readonly moves: readonly PlayedMove[];
  readonly trails: readonly Trail<Letter>[];
}

/** The budget of events for all replays together. A class's games need far fewer. */
const MAX_EVENTS = 200_000;

/** The first break of atomicity or validity, or null. `game` is null without the record. */
export function splitIn(verdict: Verdict, game: PlayedGame | null, graded: GradedMoves<Mistake>): Split | null {
  const { atomicity, validity } = verdict.broken;
  const seq = Math.min(atomicity ?? Infinity, validity ?? Infinity);
  if (seq === Infinity) return null;
  const generals = acceptorsOf(Object.keys(verdict.decided).length - 1);
  const moves = game?.moves.filter((one) => one.seq <= seq) ?? [];
  const deciders = (value: Decision): readonly MoveRef[] =>
    generals.flatMap((seat) => {
      const first = verdict.decided[seat];
      const move = first?.value === value && first.seq <= seq ? first : moveDeciding(moves, seat, value);
      return move ? { seat, seq: move.seq } : [];
    });
  const decided = { commit: deciders('commit'), abort: deciders('abort') };
  const split = { kind: 'split', seq, property: seq === atomicity ? 'atomicity' : 'validity', decided } as const;
  if (game === null) return { ...split, causes: soleSuspect(graded, seq), promised: [], unpromised: [], links: [] };

  const faults = faultsIn(graded).filter((one) => one.seq <= seq && one.severity === 'unsafe');
  const past = { ...game, moves };
  const linksTo = (value: Decision): readonly BrokenLink[] =>
    decided[value]
      .flatMap(({ seat }) => gapsBehind(past, seat, value))
      .flatMap((gap) => tracedBack(gap, faults))
      .sort((a, b) => a.move.seq - b.move.seq);
  const rightful = rightfulDecision(moves);
  const wrong = (['commit', 'abort'] as const).filter((value) => value !== rightful).flatMap(linksTo);
  const causes = enoughToPrevent(game, seq, inGameOrder(wrong.map(({ cause }) => cause)), faults);
  const broken = [...wrong, ...(rightful === null ? [] : linksTo(rightful))];
  return {
    ...split,
    causes,
    promised: generals.filter((seat) => firstYes(moves, seat) !== undefined),
    unpromised: generals.filter((seat) => firstYes(moves, seat) === undefined),
    links: causes.flatMap((cause) => broken.find((one) => one.cause === cause) ?? []),
  };
}

const moveDeciding = (moves: readonly PlayedMove[], seat: Seat, value: Decision): PlayedMove | undefined =>
  moves.find(({ by, decisions }) => by === seat && decisions.includes(value));

const firstYes = (moves: readonly PlayedMove[], seat: Seat): PlayedMove | undefined =>
  moves.find(({ by, letter }) => by === seat && letter?.kind === 'yes');

/** The decision that somebody had the right to make, and made. Null if the outcome was still open. */
function rightfulDecision(moves: readonly PlayedMove[]): Decision | null {
  const firsts = moves.filter(({ duty }) => duty.decision === null);
  if (firsts.some(({ by, decisions, missing }) => by === OFFICER && decisions[0] === 'commit' && missing.length === 0))
    return 'commit';
  return firsts.some(({ duty, decisions }) => decisions[0] === 'abort' && !duty.promised) ? 'abort' : null;
}

type Gap = Omit<BrokenLink, 'cause'>;

/** Follows a seat's decision back through the letters that told it, to the moves that had no such grounds. */
function gapsBehind(game: PlayedGame, seat: Seat, value: Decision): readonly Gap[] {
  const { moves, trails } = game;
  const deciders = new Set([seat]);
  const gaps: Gap[] = [];
  // The set grows as each letter leads back to its writer.
  for (const decider of deciders) {
    const move = moveDeciding(moves, decider, value);
    if (move === undefined) continue;
    const { duty, decisions, missing, seq } = move;
    const news = trails.filter((one) => one.letter.to === decider && one.letter.kind === value && arrivedBy(one, seq));
    const yes = firstYes(moves, decider);
    if ((duty.decision ?? decisions[0]) !== value) gaps.push({ rule: 'T4', move });
    else if (value === 'abort' && !duty.promised) gaps.push(...(yes ? [{ rule: 'T5', move: yes } as const] : []));
    else if (decider === OFFICER) gaps.push(...(missing.length > 0 ? [{ rule: 'T1', move } as const] : []));
    else if (news.length === 0) gaps.push({ rule: value === 'commit' ? 'T2' : 'T3', move });
    else for (const { letter } of news) deciders.add(letter.from);
  }
  return gaps;
}

/** A gap belongs to its player's last unsafe move: the move itself, or the one that spoilt the notebook. */
function tracedBack(gap: Gap, faults: readonly Mistake[]): readonly BrokenLink[] {
  const { by, seq } = gap.move;
  const slips = faults.flatMap((cause) => [cause, ...cause.sequels].map((slip) => ({ ...slip, cause })));
  const last = inGameOrder(slips).findLast((one) => one.by === by && one.seq <= seq && one.severity === 'unsafe');
  return last ? [{ ...gap, cause: last.cause }] : [];
}

/** If safety would still break by the event `seq` with these `causes` corrected, adds the fewest `faults` that it takes. */
function enoughToPrevent(
  { header, events }: PlayedGame,
  seq: number,
  causes: readonly Mistake[],
  faults: readonly Mistake[],
): readonly Mistake[] {
  const past = events.filter((one) => one.seq <= seq);
  const isEnough = (more: readonly Mistake[]): boolean =>
    !isBroken(replayWithRepairs(header, past, [...causes, ...more]).referee);
  if (isEnough([])) return causes;
  return inGameOrder([...causes, ...smallestSubset(faults, isEnough, Math.ceil(MAX_EVENTS / past.length))]);
}
