/** The account of a game of Paxos. What was chosen, who knew it and what the armies did are three separate facts. */
import { modeOf } from '#shared/engine/game/mode.ts';
import { armyOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { partiesIn, type Account as AnyAccount, type MoveRef } from '#shared/engine/replay/account.ts';
import type { Diagnosis } from '#shared/engine/replay/diagnosis.ts';
import { areArmiesParted, endingOf, isOutOfTime, isStopped, starsShown, type Ending } from '../judge/battle.ts';
import type { ChosenPair, ValueSince, Verdict } from '../judge/verdict.ts';
import type { SessionIndex } from '../replay/session-index.ts';
import { analyseGame } from './ballots.ts';
import { contributionsIn, type PaxosContribution } from './credits.ts';
import { insightOf, type Insight } from './insight.ts';
import { lostArmyIn, type LostArmy } from './lost-army.ts';
import { gradedMovesOf, type Mistake } from './mistakes.ts';
import { keyMomentsIn, storyMomentsIn, type TurningPoint } from './points.ts';
import { splitIn, type Split } from './split.ts';
import { unawareArmies } from './stalls.ts';
import type { FortNote } from '../play/fort-game.ts';

export interface ArmyAttack {
  readonly army: number;
  /** The time at which the army attacked. Null if it stayed in camp. */
  readonly value: string | null;
  /** The player who gave its last order. Undefined if nobody did, or without the record. */
  readonly by: Seat | undefined;
  /** `informed`: it had proof or an announcement. `unheard`: it held because it never heard of a time. */
  readonly basis: 'informed' | 'guess' | 'unheard';
}

export interface Account extends Omit<AnyAccount, keyof Diagnosis>, Diagnosis<Mistake> {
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
  readonly isStory: boolean;
  /** The game is a battle or a scene that was cut short, which neither side wins. Null without the record. */
  readonly isStopped: boolean | null;
  /** A friend commanded the red army, and the game reached its deadline. */
  readonly isOutOfTime: boolean;
  readonly failure: Split | LostArmy | null;
  /** Unless agreement broke, what stalled the armies, or how they succeeded. */
  readonly cause: readonly TurningPoint[];
  readonly points: readonly TurningPoint[];
  readonly deeds: readonly PaxosContribution[];
  readonly insights: Readonly<Record<Seat, Insight | null>>;
  /** The move that sent the last letter. */
  readonly lastLetter: MoveRef | null;
}

/** `index` is null for a reader who may not have the record. The account then has only what the verdict shows. */
export function accountOf(verdict: Verdict, index: SessionIndex | null): Account {
  const { outcome, chosen, knows, told, battle } = verdict;
  const game = index && analyseGame(index, verdict);
  const unaware = unawareArmies(verdict);
  const ending = endingOf(verdict, index, unaware.length);
  const isStory = index !== null && modeOf(index.header) === 'story';
  const stars = starsShown(verdict, index?.header);
  const won = stars.agreed || ending === 'chosen';
  const graded = gradedMovesOf(verdict, game);
  const failure = outcome === 'broken' ? splitIn(verdict, game, graded) : game && lostArmyIn(game, graded);
  const diagnosis = { ...graded, failure };
  const orders = index?.events.filter((event) => event.type === 'ordered') ?? [];
  const last = game?.trails.at(-1);
  return {
    outcome,
    ending,
    won,
    stars,
    chosen,
    isParted: areArmiesParted(battle),
    isStory,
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
    ...diagnosis,
    ...(game ? keyMomentsIn(game, diagnosis, { won, isFought: ending !== 'chosen' }) : { cause: [], points: [] }),
    ...(game && isStory && chosen.length > 0 && storyMomentsIn(game, graded.mistakes)),
    deeds: game && won ? contributionsIn(game) : [],
    insights: Object.fromEntries(seatsOf(battle.armies.length).map((seat) => [seat, insightOf(index, verdict, seat)])),
    lastLetter: last ? { seat: last.letter.from, seq: last.sent } : null,
    ...partiesIn(index, game?.trails ?? []),
  };
}

function inOrder(seats: Verdict['knows']): readonly (ValueSince & MoveRef)[] {
  return Object.entries(seats)
    .flatMap(([seat, since]) => (since === null ? [] : [{ ...since, seat: seat as Seat }]))
    .sort((a, b) => a.seq - b.seq || armyOf(a.seat) - armyOf(b.seat));
}
