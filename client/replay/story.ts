/** A finished game as dawn tells it, in the reader's language, and the phrases that every protocol's story shares. */
import type { Letter } from '../../shared/game/message-log.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Violation } from '../../shared/game/verdict.ts';
import type { RuleId } from '../../shared/protocols.ts';
import type { Hitch, Trail } from '../../shared/replay/letter-trails.ts';
import { m } from '../i18n/generated/messages.js';
import type { NamedCast } from '../parts/cast.ts';
import type { Headline } from '../words/protocol-words.ts';
import { listed } from '../words/text.ts';

/** A turning point. The board shows the game as it stood after the event `seq`. */
export interface Beat {
  readonly seq: number;
  readonly words: string;
  /** Whom it is about. */
  readonly seats: readonly Seat[];
  readonly letters: readonly Letter[];
  /** `captured`: its letters never arrive. */
  readonly tone?: 'chosen' | 'known' | 'warning' | 'captured';
}

interface Credit {
  readonly seat: Seat;
  /** A phrase that follows the player's name. */
  readonly words: string;
}

export interface Story {
  /** None without the record. */
  readonly beats: readonly Beat[];
  /** What the armies do at dawn. Null if the game stopped before that. */
  readonly charge: string | null;
  /** The armies' result. */
  readonly headline: Headline;
  readonly cause: readonly string[];
  /** Why each star would be missed. */
  readonly misses: { readonly agreed: string; readonly together: string; readonly clean: string };
  /** What the reader could know. */
  readonly insight: string | null;
  readonly credits: readonly (Credit & { readonly isOwn: boolean })[];
  /** The letters that the red army's commander caught. */
  readonly catches: readonly string[];
}

export interface Reader {
  readonly cast: NamedCast;
  readonly seat: Seat | null;
  /** What to call the person who commanded the red army. */
  readonly red: string | null;
  /** The game had only announcements, so the reader may not know the protocol's terms yet. */
  readonly plain?: boolean;
}

/** Sentences are in the past tense, so that "you" fits wherever a name does. */
export function voiceOf<L extends Letter>(
  { cast, seat, red }: Reader,
  trails: readonly Trail<L>[],
  label: (letter: L) => string,
) {
  const who = (one: Violation['by']): string =>
    one === seat && cast.player(seat) === null ? m.valley_you() : cast.label(one);
  const caught = trails.filter((trail) => trail.caught).map(({ letter }) => letter);
  const about = (letter: L) => ({ from: who(letter.from), to: who(letter.to), letter: label(letter) });
  const captor = (letter: L): string => (caught.includes(letter) ? red : null) ?? m.dawn_red_army();
  const charged = ({ by, rule }: Violation) => ({ who: who(by), name: m[`rule_${rule as RuleId}_name`]() });

  function hitch({ type, letter }: Hitch<L>): string {
    switch (type) {
      case 'captured':
        return m.dawn_captured({ ...about(letter), red: captor(letter) });
      case 'raided':
        return m.dawn_raided({ who: who(letter.to) });
      case 'unanswered':
        return m.dawn_unanswered(about(letter));
      case 'late':
        return m.dawn_late(about(letter));
    }
  }

  /** `fatal` are named elsewhere. Of the other slips, the worst is mentioned. */
  function slips(violations: readonly Violation[], fatal: readonly Violation[], isHarmless: boolean): string {
    const own = violations.filter(({ severity, world }) => world !== true && severity !== 'odd' && severity !== 'slow');
    const others = own.filter((one) => one.root && !fatal.some(({ seq }) => seq === one.seq));
    const slip = others.find(({ severity }) => severity === 'unsafe') ?? others[0];
    if (slip === undefined) {
      const first = fatal.find(({ world }) => world !== true) ?? own[0];
      return first === undefined ? '' : m.reason_broke(charged(first));
    }
    if (fatal.length > 0) return m.dawn_slip_besides(charged(slip));
    return (isHarmless ? m.dawn_slip_lucky : m.reason_broke)(charged(slip));
  }

  return {
    who,
    /** For a possessive, where "you" wouldn't fit. */
    label: cast.label,
    all: (seats: readonly Seat[]): string => listed(seats.map(who)),
    charged,
    hitch,
    slips,
    catches: caught.map((letter) => m.dawn_quoted({ letter: label(letter) })),
    hitchBeat: (one: Hitch<L>): Pick<Beat, 'words' | 'seats' | 'tone'> => ({
      // The board shows what the letter said.
      words:
        one.type === 'captured' ? m.dawn_captured_short({ ...about(one.letter), red: captor(one.letter) }) : hitch(one),
      seats: one.type === 'raided' || one.type === 'unanswered' ? [one.letter.to] : [one.letter.from, one.letter.to],
      ...(one.type === 'captured' ? { tone: 'captured' } : one.type === 'raided' ? { tone: 'warning' } : {}),
    }),
  };
}

export type Voice<L extends Letter> = ReturnType<typeof voiceOf<L>>;

/** One line for each seat, with people before bots. */
export function creditsOf(deeds: readonly Credit[], { cast, seat: own }: Reader): Story['credits'] {
  const rank = (seat: Seat): number => (seat === own ? 0 : cast.player(seat) === null ? 2 : 1);
  return [...new Set(deeds.map(({ seat }) => seat))]
    .sort((a, b) => rank(a) - rank(b))
    .map((seat) => ({
      seat,
      isOwn: seat === own,
      words: listed(deeds.filter((deed) => deed.seat === seat).map(({ words }) => words)),
    }));
}

/** The red army's commander wins whenever the armies don't. */
export function asRed(story: Story): Story {
  const { headline, cause, catches } = story;
  const won = headline.won !== true;
  const caught = m.dawn_red_caught({ count: catches.length, letters: listed(catches.slice(0, 3)) });
  const own = catches.length === 0 ? [] : [won ? caught : `${caught} ${m.dawn_red_in_vain()}`];
  return {
    ...story,
    headline: { words: won ? m.dawn_red_won() : m.dawn_red_lost(), won },
    cause: [...(won ? [m.dawn_sentence({ words: headline.words })] : []), ...own, ...cause],
  };
}
