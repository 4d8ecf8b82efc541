/** The account of a game in the reader's words. Every page that tells how a game went shows a part of it. */
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { ModeFlags } from '#shared/engine/game/mode.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId, Severity, Stars, Violation } from '#shared/engine/game/verdict.ts';
import type { Account } from '#shared/engine/replay/account.ts';
import type { BattleEnd, DawnBattle } from '../../ui/board/battle.ts';
import { m } from '#messages';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import type { Headline } from '../../ui/words/protocol-words.ts';
import { listed } from '../../ui/words/text.ts';

/** A turning point. The board shows the game as it stood after the event `seq`. */
export interface SummaryBeat {
  readonly seq: number;
  readonly words: string;
  readonly seats: readonly Seat[];
  readonly letters: readonly Letter[];
  /** `captured`: its letters never arrive. */
  readonly tone?: 'chosen' | 'known' | 'warning' | 'captured';
}

export interface PlayerCredit {
  readonly seat: Seat;
  readonly who: string;
  readonly isOwn: boolean;
  /** A phrase that follows the name. */
  readonly words: string;
}

/** One of the verdict's facts, such as what was chosen. */
export interface VerdictFact {
  readonly label: string;
  readonly lines: readonly {
    readonly who?: Violation['by'];
    readonly chosen?: string;
    readonly words: string;
    /** The event that made the fact true. */
    readonly seq?: number;
  }[];
}

/** The moves in which one player departed from one rule in the same way. */
export interface RuleCharge {
  readonly kind: 'mistake' | 'slow' | 'safe' | 'rain';
  readonly words: string;
  readonly who: string;
  readonly isOwn: boolean;
  readonly rule: RuleId;
  readonly severity: Severity;
  /** One for each move. */
  readonly seqs: readonly number[];
  /** The other rules that these moves led to breaking. */
  readonly sequels: readonly RuleId[];
  /** These moves are causes of the game's failure. */
  readonly isBlamed: boolean;
}

export interface Star {
  readonly earned: boolean;
  readonly label: string;
  /** The explanation to show if the star wasn't earned. */
  readonly miss: string;
}

export interface GameSummary {
  /** Whether the armies agreed, and whether all went well. */
  readonly headline: Headline;
  /** The armies succeeded, and so the red army lost. They can reach consensus and still lose. */
  readonly won: boolean;
  /** The outcome in the terms of a puzzle's goal. */
  readonly outcome: string;
  readonly cause: readonly string[];
  /** The reader's own moves that the referee stopped. No record has them, so only the page that they played on adds this. */
  readonly ownMistake?: string;
  readonly beats: readonly SummaryBeat[];
  /** What the armies do at dawn, as a caption and on the board. Both are null if the game stopped before that. */
  readonly charge: string | null;
  readonly battle: DawnBattle | null;
  /** The picture of the result, in a protocol that has one. */
  readonly end?: BattleEnd;
  readonly stars: Readonly<Record<keyof Stars, Star>>;
  readonly credits: readonly PlayerCredit[];
  readonly facts: readonly VerdictFact[];
  readonly charges: readonly RuleCharge[];
  /** What the reader could know. */
  readonly insight: string | null;
  /** `broken`: safety failed. `lucky`: the armies attacked together, but not at a time that was chosen. */
  readonly upset: 'broken' | 'lucky' | null;
  /** The letters that the red army's commander caught. */
  readonly catches: readonly string[];
}

export interface Reader {
  readonly cast: NamedCast;
  readonly seat?: Seat | null;
  /** The reader is “you”, even if they have a name. */
  readonly isAddressed?: boolean;
  /** What to call the person who commanded the red army. */
  readonly red?: string | null;
  /** People's names by pseudonym, for a seat that changed hands. */
  readonly people?: ReadonlyMap<string, string>;
  /** The game had only announcements, so the reader may not know the protocol's terms yet. */
  readonly plain?: boolean;
  /** The reader's own header of the game. It gives the mode, which the verdict alone doesn't show. */
  readonly header?: ModeFlags | undefined;
  /** Names a moment, for a reader who sees numbered moves instead of events. */
  readonly moment?: (seq: number) => string;
}

export function headlineTone(
  { outcome, stars, winner }: Account,
  won: boolean,
  isParted = false,
): Pick<Headline, 'tone'> {
  if (outcome === 'broken' || isParted || winner === 'red') return { tone: 'broken' };
  if (won) return stars.clean && stars.together ? {} : { tone: 'flawed' };
  return stars.clean ? {} : { tone: 'mistaken' };
}

export const countMistakes = (charges: readonly RuleCharge[]): number =>
  charges.reduce((count, { kind, seqs }) => count + (kind === 'mistake' ? seqs.length : 0), 0);

/** The red army's commander wins whenever the armies don't. */
export function summaryForRedArmy(summary: GameSummary): GameSummary {
  const { headline, cause, upset, catches } = summary;
  // A game that was stopped has no winner.
  if (headline.won === null) return summary;
  const theirs = m.dawn_sentence({ words: headline.words });
  const own = catches.length === 0 ? [] : [catchWords(catches)];
  if (summary.won) {
    return { ...summary, headline: { words: m.dawn_red_lost(), won: false }, cause: [theirs, ...own, ...cause] };
  }
  if (upset === 'broken') {
    const why = [theirs, ...cause, m.dawn_red_not_catches()];
    return { ...summary, headline: { words: m.dawn_red_won_broken(), won: true }, cause: why };
  }
  return {
    ...summary,
    headline: { words: upset === null && own.length > 0 ? m.dawn_red_won() : m.dawn_red_won_unaided(), won: true },
    cause: [theirs, ...own, ...cause],
  };
}

function catchWords(catches: GameSummary['catches']): string {
  const kinds = [...new Set(catches)];
  const say = catches.length > Math.min(3, kinds.length) ? m.dawn_red_caught_many : m.dawn_red_caught;
  return say({ count: catches.length, letters: listed(kinds.slice(0, 3)) });
}
