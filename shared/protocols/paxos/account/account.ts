/** The account of a game of Paxos. What was chosen, who knew it and what the armies did are three separate facts. */
import type { RecordEvent } from '#shared/engine/game/record.ts';
import { armyOf, quorumOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { partiesIn, type Account as AnyAccount, type MoveRef } from '#shared/engine/replay/account.ts';
import type { Violation } from '../finding.ts';
import { starsOf } from '../judge/judge.ts';
import { findingsAsPlayed, repairGame } from '../judge/repair.ts';
import { isProtocolEvent } from '../play/record.ts';
import { agreementHolds } from '../referee.ts';
import type { ChosenPair, ValueSince, Verdict } from '../judge/verdict.ts';
import type { Pair } from '../letters.ts';
import type { SessionIndex } from '../replay/session-index.ts';
import type { RuleId } from '../rules.ts';
import { analyseGame, type IndexedGame } from './ballots.ts';
import { taintedProposals, unawareArmies, repairBlamedMove, type BlameRepair } from './cause.ts';
import { contributionsIn, type PaxosContribution } from './credits.ts';
import { insightOf, type Insight } from './insight.ts';
import { mistakeDetailsOf, type Mistake } from './mistakes.ts';
import { keyMomentsIn, sceneMomentsIn, type StoryPoint } from './points.ts';
import type { GameHeader } from '../play/header.ts';
import type { FortNote } from '../play/fort-game.ts';

/**
 * How the game ended. All but the first three have exactly one chosen time.
 *
 *  broken     different times were chosen
 *  undecided  no time was chosen
 *  guessed    no time was chosen, yet a majority of the armies attacked together
 *  chosen     the game stopped at the choice or its proof, before any battle, as the story's scenes do
 *  proved     somebody had proof, and nothing followed. Only the record, which is missing, could say if a battle was due
 *  astray     a majority attacked at another time
 *  unknown    too few attacked, and nobody had proof
 *  unheard    too few attacked, because too few had heard of the time
 *  unused     too few attacked, although enough had heard
 *  most       a majority attacked at the chosen time, but not every army
 *  unproven   every army attacked at the chosen time, but some were guessing
 *  together   every army attacked at the chosen time, having proof or an announcement
 */
export type Ending =
  | ('broken' | 'undecided' | 'guessed')
  | ('chosen' | 'proved' | 'astray' | 'unknown' | 'unheard' | 'unused' | 'most' | 'unproven' | 'together');

export interface ArmyAttack {
  readonly army: number;
  /** The time at which the army attacked. Null if it stayed in camp. */
  readonly value: string | null;
  /** The player who gave its last order. Undefined if nobody did, or without the record. */
  readonly by: Seat | undefined;
  /** `informed`: it had proof or an announcement. `unheard`: it held because it never heard of a time. */
  readonly basis: 'informed' | 'guess' | 'unheard';
}

export interface Account extends AnyAccount<RuleId> {
  readonly outcome: Verdict['outcome'];
  readonly ending: Ending;
  /** Null unless the record is a fort's. */
  readonly fort: FortNote | null;
  readonly chosen: readonly ChosenPair[];
  /** Who had proof, the first one first. */
  readonly known: readonly (ValueSince & MoveRef)[];
  /** Who received an announcement, which is not proof. */
  readonly told: readonly (ValueSince & MoveRef)[];
  readonly armies: readonly ArmyAttack[];
  /** The time at which a majority of the armies attacked. */
  readonly attacked: string | null;
  /** Armies attacked at different times. */
  readonly isParted: boolean;
  /** The game is a scene of the story, which ends before any battle. */
  readonly isScene: boolean;
  /** The game is a battle or a scene that was cut short, which neither side wins. Null without the record. */
  readonly isStopped: boolean | null;
  /** A friend commanded the red army, and the game reached its deadline. */
  readonly isOutOfTime: boolean;
  readonly mistakes: readonly Mistake[];
  readonly alsoBlamed: readonly Mistake[];
  /** The proposals that rest on an unsafe move, each with that move. */
  readonly tainted: readonly { readonly pair: Pair; readonly mistake: Violation }[];
  /** What correcting the one blamed move would have changed. */
  readonly whatIf: BlameRepair | null;
  /** Unless agreement broke, why the armies fell short, or how they succeeded. */
  readonly cause: readonly StoryPoint[];
  readonly points: readonly StoryPoint[];
  readonly deeds: readonly PaxosContribution[];
  readonly insights: Readonly<Record<Seat, Insight | null>>;
  /** The move that sent the last letter. */
  readonly lastLetter: MoveRef | null;
}

/** `index` is null for a reader who may not have the record. The account then has only what the verdict shows. */
export function accountOf(verdict: Verdict, index: SessionIndex | null): Account {
  const { outcome, chosen, knows, told, blame, battle } = verdict;
  const game = index && analyseGame(index, verdict);
  const ending = endingOf(verdict, game);
  const isParted = new Set(battle.armies.flatMap(({ value }) => value ?? [])).size > 1;
  const isScene = index?.header['story'] !== undefined;
  // Campaigns and classes count a majority's attack as a win. A battle isn't won if its armies attack at different times.
  const stars = { ...starsOf(verdict), ...(isParted && index?.header['battle'] === true && { agreed: false }) };
  const won = stars.agreed || ending === 'chosen';
  const faults = mistakeDetailsOf(verdict, game);
  const unaware = unawareArmies(verdict);
  const [blamed, ...others] = blame;
  const orders = index?.events.filter((event) => event.type === 'ordered') ?? [];
  const last = game?.trails.at(-1);
  return {
    outcome,
    ending,
    won,
    stars,
    chosen,
    blame,
    isParted,
    isScene,
    isStopped: index && isStopped(index, verdict),
    isOutOfTime: index !== null && isOutOfTime(index),
    fort: game?.fort ?? null,
    prelude: game?.vanguard ?? 0,
    known: inOrder(knows),
    told: inOrder(told),
    armies: battle.armies.map(({ army, value, justified }) => ({
      army,
      value,
      by: orders.findLast((order) => order.army === army && !order.standing)?.by,
      basis: justified ? (unaware.includes(army) ? 'unheard' : 'informed') : 'guess',
    })),
    attacked: battle.value,
    ...faults,
    alsoBlamed: index === null ? [] : alsoBlamed(index, blame, faults.mistakes),
    tainted: game === null || stars.clean ? [] : taintedProposals(game),
    whatIf: game && blamed && blamed.world !== true && others.length === 0 ? repairBlamedMove(game, blamed) : null,
    ...(game ? keyMomentsIn(game, faults.mistakes, { won, isFought: ending !== 'chosen' }) : { cause: [], points: [] }),
    ...(game && isScene && chosen.length > 0 && sceneMomentsIn(game, faults.mistakes)),
    deeds: game && won ? contributionsIn(game) : [],
    insights: Object.fromEntries(seatsOf(battle.armies.length).map((seat) => [seat, insightOf(index, verdict, seat)])),
    lastLetter: last ? { seat: last.letter.from, seq: last.sent } : null,
    ...partiesIn(index, game?.trails ?? []),
  };
}

export function isStopped({ header, events }: Pick<SessionIndex, 'header' | 'events'>, { outcome }: Verdict): boolean {
  const has = (what: string): boolean => events.some(({ type }) => type === what);
  const { ambush, redLimits } = header as Partial<GameHeader>;
  // Outside a set, calling last orders is a normal way to finish a battle, and doesn't count as stopping it.
  const isInSet = ambush?.trick !== undefined || redLimits !== undefined;
  if (header['battle'] !== true || !has('ended') || (has('dawn') && !isInSet)) return false;
  if (header['scene'] !== undefined) return outcome === 'undecided';
  if (isOutOfTime({ header, events })) return false;
  const ordered = new Set(events.flatMap((event) => (event.type === 'ordered' ? event.army : []))).size;
  // Friends who act out the story by hand stop once a time is chosen, so their game wasn't cut short.
  return ordered < header.armies && (isInSet || ordered > 0 || outcome !== 'consensus');
}

function isOutOfTime({ header, events }: Pick<SessionIndex, 'header' | 'events'>): boolean {
  return (events.at(-1)?.at ?? 0) >= ((header as Partial<GameHeader>).redLimits?.ends ?? Infinity);
}

/** The most mistakes that `alsoBlamed` tests, because each one takes a replay of the game. */
const MAX_SUSPECTS = 5;

/** The later mistakes whose correction alone would also repair the game. The verdict blames only the earliest such move. */
function alsoBlamed(
  { header, events }: SessionIndex,
  [blamed, ...others]: Verdict['blame'],
  mistakes: readonly Mistake[],
): readonly Mistake[] {
  if (blamed === undefined || blamed.world === true || others.length > 0) return [];
  const suspects = mistakes
    .filter(({ seq, severity }) => severity === 'unsafe' && seq > blamed.seq)
    .slice(0, MAX_SUSPECTS);
  if (suspects.length === 0) return [];
  const protocol = (events as readonly RecordEvent[]).filter(isProtocolEvent);
  const played = findingsAsPlayed(header, protocol);
  return suspects.filter(({ seq }) => agreementHolds(repairGame(header, protocol, played, new Set([seq])).referee));
}

function endingOf(verdict: Verdict, game: IndexedGame | null): Ending {
  const { outcome, chosen, battle, knows, told } = verdict;
  if (outcome === 'broken') return 'broken';
  if (outcome === 'undecided') return battle.value === null ? 'undecided' : 'guessed';
  if (game !== null && endsBeforeBattle(game)) return 'chosen';
  if (battle.value === chosen[0]?.value) {
    if (battle.armies.some(({ value }) => value !== battle.value)) return 'most';
    return battle.earned ? 'together' : 'unproven';
  }
  if (battle.value !== null) return 'astray';
  if (inOrder(knows).length === 0) return 'unknown';
  if (game === null && inOrder(told).length === 0 && battle.outcome === 'stalemate') return 'proved';
  const armies = battle.armies.length;
  return armies - unawareArmies(verdict).length < quorumOf(armies) ? 'unheard' : 'unused';
}

/**
 * No order was given, and dawn never came. A scene may stop anywhere after the choice, and any other game at the proof.
 * A fort, a campaign's night and a room's battle are always played to the attack.
 */
function endsBeforeBattle({ index: { header, events }, verdict, trails, fort }: IndexedGame): boolean {
  if (events.some(({ type }) => type === 'ordered' || type === 'dawn')) return false;
  if (header['scene'] !== undefined) return true;
  if (fort !== null || header['campaign'] !== undefined || header['battle'] === true) return false;
  return inOrder(verdict.knows).length > 0 && trails.every(({ letter }) => letter.kind !== 'announce');
}

function inOrder(seats: Verdict['knows']): readonly (ValueSince & MoveRef)[] {
  return Object.entries(seats)
    .flatMap(([seat, since]) => (since === null ? [] : [{ ...since, seat: seat as Seat }]))
    .sort((a, b) => a.seq - b.seq || armyOf(a.seat) - armyOf(b.seat));
}
