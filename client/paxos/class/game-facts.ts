/** Extracts the facts from a game's record that, with its verdict, make it worth discussing. */
import { actRows } from '../../../shared/class/marks/acts-spreadsheet.ts';
import type { RecordEvent } from '../../../shared/game/record.ts';
import type { SessionRecord } from '../../../shared/paxos/play/record.ts';
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import { causeOf } from '../../../shared/paxos/rules.ts';
import { isProposer, type Seat } from '../../../shared/game/seats.ts';
import { firstOfEachValue } from '../../../shared/paxos/replay/causes.ts';
import { BEGINNING, type DebriefPlace } from '../../../shared/wire/debrief.ts';
import type { Mistake } from '../../class/protocol-parts.ts';
import { letterSentBy, type GameEvent } from '../../../shared/paxos/play/events.ts';

/**
 * A game's turning points. `second`: another time is chosen. `number`: the last of several ballot numbers. `end`: the
 * last letter is written.
 */
export type Turn = 'mistake' | 'reuse' | 'chosen' | 'second' | 'number' | 'end';

export interface GameFacts {
  /** Nobody did anything. */
  readonly silent: boolean;
  /** How many ballot numbers the officers tried. */
  readonly numbers: number;
  /** The time that each officer proposed first. */
  readonly firsts: readonly string[];
  /** Game time at which the first time was chosen; null where none was. */
  readonly chosenAt: number | null;
  /** Null where nobody broke a rule that protects agreement. */
  readonly mistake: Mistake | null;
  /** The moment right before each turning point; null if the game has no such point. */
  readonly before: Readonly<Record<Turn, DebriefPlace | null>>;
}

export function factsOf(record: SessionRecord, { blame, violations, chosen }: Verdict): GameFacts {
  const rows = actRows(record, violations).map((row) => ({ ...row, letter: letterSentBy(row.event as GameEvent) }));
  const asks = rows.flatMap(({ letter, ...row }) =>
    letter?.kind === 'prepare' || letter?.kind === 'accept' ? [{ ...row, letter, n: letter.n }] : [],
  );
  const firsts = new Map<Seat, string>();
  for (const { seat, letter } of asks) {
    if (letter.kind === 'accept' && isProposer(seat) && !firsts.has(seat)) firsts.set(seat, letter.value);
  }
  // A player is not blamed for something they could not know, or for the rain.
  const unsafe = [
    ...blame,
    ...violations.filter(({ severity, root, rule }) => severity === 'unsafe' && root && causeOf(rule) !== 'hidden'),
  ].find(({ world }) => world !== true);
  const row = rows.find(({ seq }) => seq === unsafe?.seq);
  const numbers = [...new Set(asks.map(({ n }) => n))];
  const [first, second] = firstOfEachValue(chosen);
  const before = (seq: number | undefined): DebriefPlace | null =>
    seq === undefined ? null : placeIn(record, (event) => event.seq < seq);
  const last = rows.findLast(({ letter }) => letter !== null);
  return {
    silent: rows.length === 0,
    numbers: numbers.length,
    firsts: [...firsts.values()],
    chosenAt: record.events.find(({ seq }) => seq === chosen[0]?.seq)?.at ?? null,
    mistake:
      unsafe === undefined
        ? null
        : { rule: unsafe.rule, by: unsafe.by, player: row === undefined || row.bot ? null : row.player },
    before: {
      mistake: before(unsafe?.seq),
      reuse: before(violations.find(({ rule }) => rule === 'O6')?.seq),
      chosen: before(first?.seq),
      second: before(second?.seq),
      number: numbers.length < 2 ? null : before(asks.find(({ n }) => n === numbers.at(-1))?.seq),
      end: last === undefined ? null : placeIn(record, (event) => event.seq <= last.seq),
    },
  };
}

/** The position right after the last event that satisfies `isBefore`. */
function placeIn({ events }: SessionRecord, isBefore: (event: RecordEvent) => boolean): DebriefPlace {
  const { seq, at } = events.findLast(isBefore) ?? BEGINNING;
  return { seq, at };
}
