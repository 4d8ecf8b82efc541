/** Counts, per rule and round, the people who broke the rule at least once. */
import type { RuleBreak } from '../../../shared/class/violations-by-person.ts';
import { ALL_RULES, type RuleId } from '../../../shared/protocols.ts';
import type { PlayedGame } from '../../../shared/wire/class-view.ts';

/** By session. */
export type RuleBreaksByGame = ReadonlyMap<string, readonly RuleBreak[]>;

export interface ViolationRow {
  readonly rule: RuleId;
  /** One for each round, in their order. */
  readonly people: readonly number[];
}

export interface ViolationTable {
  readonly rounds: readonly number[];
  readonly rows: readonly ViolationRow[];
  /** The highest count in the table; at least 1. */
  readonly most: number;
}

/** A round with no known game has no column. A rule that nobody broke has no row. */
export function violationsByRound(known: RuleBreaksByGame, played: readonly PlayedGame[]): ViolationTable {
  const games = played.filter(({ session }) => known.has(session));
  const rounds = [...new Set(games.map(({ round }) => round))].sort((a, b) => a - b);
  const count = (rule: RuleId, round: number): number => {
    const by = games
      .filter((game) => game.round === round)
      .flatMap(({ session }) => known.get(session) ?? [])
      .filter((ruleBreak) => ruleBreak.rule === rule)
      .flatMap((ruleBreak) => ruleBreak.by);
    // A student who plays twice in a round counts once. Each unknown player counts separately.
    return new Set(by.filter((one) => one !== null)).size + by.filter((one) => one === null).length;
  };
  const rows = ALL_RULES.map(({ id }) => ({ rule: id, people: rounds.map((round) => count(id, round)) })).filter(
    ({ people }) => people.some((n) => n > 0),
  );
  return { rounds, rows, most: Math.max(1, ...rows.flatMap(({ people }) => people)) };
}
