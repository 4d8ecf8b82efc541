/** A finished game as dawn tells it, in the reader's language, and the phrases that every protocol's story shares. */
import type { GameHeader, Header } from '../../shared/game/header.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import type { Seat } from '../../shared/game/seats.ts';
import { isClean, type Violation, type Stars, type Verdict } from '../../shared/game/verdict.ts';
import { trailsOf, type Hitch, type Trail } from '../../shared/replay/letter-trails.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import { m } from '../i18n/generated/messages.js';
import type { NamedCast } from '../words/named-cast.ts';
import type { Headline, Words } from '../words/protocol-words.ts';
import { listed, capitalised } from '../words/text.ts';
import { ruleWords } from '../words/by-id.ts';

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
  /** `broken`: the armies' own agreement failed. `lucky`: they attacked together without one. */
  readonly upset: 'broken' | 'lucky' | null;
  /** What the credits are for, by the protocol's names for its deeds. */
  readonly deeds: readonly { readonly seat: Seat; readonly type: string }[];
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
  header: Header | undefined,
  trails: readonly Trail<L>[],
  label: (letter: L) => string,
) {
  const who = (one: Violation['by']): string =>
    one === seat && cast.player(seat) === null ? m.valley_you() : cast.label(one);
  const caught = trails.filter((trail) => trail.caught).map(({ letter }) => letter);
  const about = (letter: L) => ({ from: who(letter.from), to: who(letter.to), letter: label(letter) });
  // A person who commands the red army gets no credit for what the valley did.
  const isCommanded = red !== null || (header as Partial<GameHeader> | undefined)?.campaign?.catches !== undefined;
  const isAstray = (letter: L): boolean => isCommanded && !caught.includes(letter);
  const captor = red ?? m.dawn_red_army();
  const raided = (one: Seat): string => (isCommanded ? m.dawn_raid_hit : m.dawn_raided)({ who: who(one) });
  const charged = ({ by, rule }: Violation) => ({ who: who(by), name: ruleWords(rule) });

  function hitch({ type, letter }: Hitch<L>): string {
    switch (type) {
      case 'captured':
        return isAstray(letter) ? m.dawn_astray(about(letter)) : m.dawn_captured({ ...about(letter), red: captor });
      case 'raided':
        return raided(letter.to);
      case 'unanswered':
        return m.dawn_unanswered(about(letter));
      case 'late':
        return m.dawn_late(about(letter));
    }
  }

  /** The board shows what the letter said. */
  const lost = (letter: L): string =>
    isAstray(letter) ? m.dawn_astray_short(about(letter)) : m.dawn_captured_short({ ...about(letter), red: captor });

  /** One sentence for each rule, with everyone who broke it. */
  function broke(violations: readonly Violation[]): readonly string[] {
    return [...new Set(violations.map(({ rule }) => rule))].map((rule) => {
      const seats = new Set(violations.filter((one) => one.rule === rule).map(({ by }) => by));
      return m.reason_broke({ who: listed([...seats].map(who)), name: ruleWords(rule) });
    });
  }

  /** Names everyone who made an unsafe or unproven move. What only followed from a player's own slip is left out. */
  function slips(violations: readonly Violation[], isAgreed: boolean): string {
    const own = violations.filter((one) => !isClean([one]));
    const named = own.filter(({ root, by }) => root || !own.some((one) => one.root && one.by === by));
    const isLucky = isAgreed && own.some(({ severity }) => severity === 'unsafe');
    return [...broke(named), ...(isLucky ? [m.dawn_slip_lucky()] : [])].map(cast.sentence).join(' ');
  }

  return {
    who,
    /** For a possessive, where "you" wouldn't fit. */
    label: cast.label,
    all: (seats: readonly Seat[]): string => listed(seats.map(who)),
    charged,
    captor,
    raided,
    hitch,
    broke,
    slips,
    catches: caught.map((letter) => m.dawn_quoted({ letter: label(letter) })),
    hitchBeat: (one: Hitch<L>): Pick<Beat, 'words' | 'seats' | 'tone'> => ({
      words: one.type === 'captured' ? lost(one.letter) : hitch(one),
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

/** The story of a protocol that tells none of its own: the verdict, and who broke which rule. */
export function plainStory(
  words: Words,
  verdict: Verdict,
  { agreed }: Stars,
  index: SessionIndex | null,
  reader: Reader,
): Story {
  const voice = voiceOf(reader, index?.header, index === null ? [] : trailsOf(index), words.kind);
  const meaning = words.meaning(verdict);
  return {
    beats: [],
    charge: null,
    headline: { words: capitalised(words.outcome(verdict.outcome)), won: agreed },
    cause: [meaning],
    misses: { agreed: meaning, together: '', clean: voice.slips(verdict.violations, agreed) },
    insight: null,
    credits: [],
    upset: verdict.outcome === 'broken' ? 'broken' : null,
    deeds: [],
    catches: voice.catches,
  };
}

/** The red army's commander wins whenever the armies don't. */
export function asRed(story: Story): Story {
  const { headline, cause, upset, catches } = story;
  const own = catches.length === 0 ? [] : [catchWords(catches)];
  if (headline.won === true) {
    const inVain = own.length === 0 ? [] : [m.dawn_red_in_vain()];
    return { ...story, headline: { words: m.dawn_red_lost(), won: false }, cause: [...own, ...inVain, ...cause] };
  }
  if (upset === 'broken') {
    const why = [...cause, m.dawn_red_not_catches()];
    return { ...story, headline: { words: m.dawn_red_won_broken(), won: true }, cause: why };
  }
  return {
    ...story,
    headline: { words: upset === null && own.length > 0 ? m.dawn_red_won() : m.dawn_red_won_unaided(), won: true },
    cause: [m.dawn_sentence({ words: headline.words }), ...own, ...cause],
  };
}

function catchWords(catches: Story['catches']): string {
  const kinds = [...new Set(catches)];
  const say = catches.length > Math.min(3, kinds.length) ? m.dawn_red_caught_many : m.dawn_red_caught;
  return say({ count: catches.length, letters: listed(kinds.slice(0, 3)) });
}
