/**
 * Who won (SPEC.md, "The attack"). Each rule reads the chosen times and the armies' last orders, and they differ on purpose. For
 * example, of three armies, two attack at the chosen time and the third at another:
 *
 *  battleOutcomeOf  victory   for the verdict, which is a public format
 *  starsOf          agreed    for campaigns and classes
 *  fortStatusOf     taken     for a fort of the march
 *  winnerOf         red       for a room's score, in a set or against a friend
 *  endingOf         most      for the words that explain the game
 *
 * `shared/engine/room/battle-set.ts` adds up a room's winners.
 */
import { isBattle, isVersus, modeOf } from '#shared/engine/game/mode.ts';
import { armiesOf, quorumOf } from '#shared/engine/game/seats.ts';
import { isClean, type Stars, type Winner } from '#shared/engine/game/verdict.ts';
import type { Violation } from '../finding.ts';
import type { Pair } from '../letters.ts';
import type { GameHeader, Header } from '../play/header.ts';
import type { GameEvent } from '../play/events.ts';
import { readFortNote } from '../play/fort-game.ts';
import type { GameState } from '../play/state.ts';
import type { Referee } from '../referee.ts';
import { severityOf } from '../rules.ts';
import type { ArmyOutcome, BattleOutcome, Verdict } from './verdict.ts';

/** A majority that attacks at one time is victorious, whether or not that time was chosen. */
export function battleOutcomeOf({ settings, orders, chosen, quorum }: Referee): BattleOutcome {
  const armies = armiesOf(settings.armies).map((army): ArmyOutcome => {
    const order = orders.get(army);
    return { army, value: order?.value ?? null, justified: order?.justified ?? true };
  });
  const value = hourOfVictory(armies, quorum);
  if (value === null) {
    const outcome = armies.some((army) => army.value !== null) ? 'defeat' : 'stalemate';
    return { outcome, value, earned: false, armies };
  }
  const attackers = armies.filter((army) => army.value === value);
  const earned = chosen.some((pair) => pair.value === value) && attackers.every(({ justified }) => justified);
  return { outcome: 'victory', value, earned, armies };
}

function hourOfVictory(armies: readonly ArmyOutcome[], quorum: number): string | null {
  for (const { value } of armies) {
    if (value !== null && armies.filter((army) => army.value === value).length >= quorum) return value;
  }
  return null;
}

/** The violations of X1. Only an army's last order can break that rule, so it is checked after the last event. */
export function unprovenOrders({ orders }: Referee): readonly Violation[] {
  return [...orders]
    .filter(([, { justified }]) => !justified)
    .map(([army, { seq }]) => ({ seq, by: `army ${army}`, rule: 'X1', severity: severityOf('X1'), root: true }));
}

/** A victory at a time that was never chosen is luck, and earns no star. */
export function starsOf({ outcome, battle, chosen, violations }: Verdict): Stars {
  const agreed = outcome === 'consensus' && chosen.some(({ value }) => value === battle.value);
  const together = agreed && battle.earned && battle.armies.every(({ value }) => value === battle.value);
  return { agreed, together, clean: isClean(violations) };
}

/** Whether armies attacked at different times. */
export const areArmiesParted = ({ armies }: BattleOutcome): boolean =>
  new Set(armies.flatMap(({ value }) => value ?? [])).size > 1;

/** The stars that players are shown. As in `winnerOf`, a battle isn't won if its armies attack at different times. */
export function starsShown(verdict: Verdict, header: Header | undefined): Stars {
  const isLost = header !== undefined && isBattle(header) && areArmiesParted(verdict.battle);
  return { ...starsOf(verdict), ...(isLost && { agreed: false }) };
}

/**
 *  taken   a majority of the armies attacked at the one chosen time
 *  split   different times were chosen
 *  routed  an army attacked, but too few did or the time wasn't chosen
 *  chosen  a time was chosen, and nobody gave the order
 *  open    no time was chosen
 */
export type FortStatus = 'taken' | 'split' | 'routed' | 'chosen' | 'open';

export function fortStatusOf({
  chosen,
  battle,
}: {
  readonly chosen: readonly Pair[];
  readonly battle: BattleOutcome;
}): FortStatus {
  const time = chosen[0]?.value;
  if (chosen.some(({ value }) => value !== time)) return 'split';
  if (battle.value === time) return 'taken';
  if (battle.outcome !== 'stalemate') return 'routed';
  return time === undefined ? 'open' : 'chosen';
}

/** Who scores for a battle in a set or against a friend. If it was stopped before its end or its deadline, nobody does. */
export function winnerOf({ header, referee, decidedAt, at }: GameState): Winner {
  if (decidedAt === undefined && at < (header.redLimits?.ends ?? Infinity)) return null;
  return haveArmiesWon(referee) ? 'blue' : 'red';
}

/** The armies win if a majority attacks at the one chosen time, and none at another. This also stops a match's clock. */
export function haveArmiesWon({ orders, chosen, quorum }: Referee): boolean {
  const attacks = [...orders.values()].filter(({ value }) => value !== null);
  const isOneTime = [...chosen, ...attacks].every(({ value }) => value === chosen[0]?.value);
  return isOneTime && attacks.length >= quorum;
}

interface FinishedGame {
  readonly header: Header;
  readonly events: readonly GameEvent[];
}

/** Whether a battle's record shows that it was cut short, so that neither side wins. */
export function isStopped(game: FinishedGame, { outcome }: Verdict): boolean {
  const { header, events } = game;
  const has = (what: string): boolean => events.some(({ type }) => type === what);
  // Without a score, calling last orders is a normal way to finish a battle, and doesn't count as stopping it.
  const isScored = isVersus(header) || (header as Partial<GameHeader>).ambush?.trick !== undefined;
  if (!isBattle(header) || !has('ended') || (has('dawn') && !isScored)) return false;
  if (modeOf(header) === 'story') return outcome === 'undecided';
  if (isOutOfTime(game)) return false;
  const ordered = new Set(events.flatMap((event) => (event.type === 'ordered' ? event.army : []))).size;
  // Friends who act out the story by hand stop once a time is chosen, so their game wasn't cut short.
  return ordered < header.armies && (isScored || ordered > 0 || outcome !== 'consensus');
}

export function isOutOfTime({ header, events }: FinishedGame): boolean {
  return (events.at(-1)?.at ?? 0) >= ((header as Partial<GameHeader>).redLimits?.ends ?? Infinity);
}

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

/** `game` is null without the record. `unaware` counts the armies that never heard of a time. */
export function endingOf(verdict: Verdict, game: FinishedGame | null, unaware: number): Ending {
  const { outcome, chosen, battle, knows, told } = verdict;
  if (outcome === 'broken') return 'broken';
  if (outcome === 'undecided') return battle.value === null ? 'undecided' : 'guessed';
  if (game !== null && endsBeforeAttack(game, verdict)) return 'chosen';
  if (battle.value === chosen[0]?.value) {
    if (battle.armies.some(({ value }) => value !== battle.value)) return 'most';
    return battle.earned ? 'together' : 'unproven';
  }
  if (battle.value !== null) return 'astray';
  if (!hasAnybody(knows)) return 'unknown';
  if (game === null && !hasAnybody(told) && battle.outcome === 'stalemate') return 'proved';
  const armies = battle.armies.length;
  return armies - unaware < quorumOf(armies) ? 'unheard' : 'unused';
}

const hasAnybody = (seats: Verdict['knows']): boolean => Object.values(seats).some((since) => since !== null);

/**
 * No order was given, and dawn never came. A scene may stop anywhere after the choice, and any other game at the proof.
 * A fort, a campaign's night and a room's battle are always played to the attack.
 */
function endsBeforeAttack({ header, events }: FinishedGame, { knows }: Verdict): boolean {
  if (events.some(({ type }) => type === 'ordered' || type === 'dawn')) return false;
  if (header['scene'] !== undefined) return true;
  if (readFortNote(header) !== null || modeOf(header) === 'campaign' || isBattle(header)) return false;
  return hasAnybody(knows) && events.every((event) => event.type !== 'sent' || event.letter.kind !== 'announce');
}
