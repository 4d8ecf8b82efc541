/** The phrases that every protocol's story shares. Each call reads the current language, so callers redraw. */
import type { Letter } from '#shared/engine/game/message-log.ts';
import { armyOf, type Seat } from '#shared/engine/game/seats.ts';
import type { Violation } from '#shared/engine/game/verdict.ts';
import { seatingAt, type Account, type MoveRef } from '#shared/engine/replay/account.ts';
import { causesIn, type Mistake } from '#shared/engine/replay/diagnosis.ts';
import type { FailedLetter } from '#shared/engine/replay/letter-trails.ts';
import { m } from '#messages';
import { ruleWords } from '../../ui/words/by-id.ts';
import type { Words } from '../../ui/words/protocol-words.ts';
import { listed, sentences } from '../../ui/words/text.ts';
import type { SummaryBeat, RuleCharge, PlayerCredit, Reader, GameSummary } from './summary.ts';

/** The most kinds of mistake to name when explaining a missed star. The verdict lists them all. */
const NAMED_MISTAKES = 3;

const lastPerson = ({ seatings }: Pick<Account, 'seatings'>, seat: Seat) =>
  seatings.findLast((one) => one.seat === seat && one.player !== null)?.player;

/** Whether a move was made by the person who had its seat last, and not by a bot or by someone before them. */
export function isOwnMove(account: Pick<Account, 'seatings'>, move: MoveRef): boolean {
  return seatingAt(account, move)?.player === lastPerson(account, move.seat);
}

/** Names the player who had a seat at an event. A bot that covered for a person isn't given that person's name. */
export function moverNameAt(
  account: Pick<Account, 'seatings' | 'prelude'>,
  { cast, seat: own, people }: Reader,
  by: Violation['by'],
  seq: number,
): { readonly name: string; readonly isOwn: boolean } {
  if (account.prelude && seq <= account.prelude)
    return { name: m.fort_vanguards({ seat: cast.seat(by) }), isOwn: false };
  const seat = by as Seat;
  const { player } = seatingAt(account, { seat, seq }) ?? {};
  // An army's order counts for both of its players, unless the record says who gave it.
  if (player === undefined)
    return { name: cast.label(by), isOwn: by === own || (!!own && by === `army ${armyOf(own)}`) };
  const last = lastPerson(account, seat);
  if (player === null) {
    const isMistakable = by === own || cast.player(seat) !== null || (!!last && people?.has(last) === true);
    return { name: isMistakable ? m.dawn_bot({ seat: cast.seat(by) }) : cast.seat(by), isOwn: false };
  }
  const name = people?.get(player) ?? (player === last ? cast.label(by) : cast.seat(by));
  return { name, isOwn: by === own && player === last };
}

/** Sentences are in the past tense, so that "you" fits wherever a name does. */
export function summaryPhrases<L extends Letter>(account: Account, reader: Reader, label: (letter: L) => string) {
  const { cast, seat, red = null } = reader;
  function who(by: Violation['by'], seq: number): string {
    const { name, isOwn } = moverNameAt(account, reader, by, seq);
    return isOwn && by === seat && (reader.isAddressed === true || name === cast.seat(by)) ? m.valley_you() : name;
  }
  // A person who commands the red army gets no credit for what the valley did.
  const isCommanded = red !== null || account.isCommanded;
  const captor = red ?? m.lesson_role_red();
  const raided = (one: Seat, seq: number): string =>
    (isCommanded ? m.dawn_raid_hit : m.dawn_raided)({ who: who(one, seq) });
  const broke = ({ by, seq, rule }: Violation): string => m.reason_broke({ who: who(by, seq), name: ruleWords(rule) });
  const rained = (by: Violation['by']): string => m.dawn_rain({ who: cast.label(by) });

  /** `isShort`: the board shows what a lost letter said. */
  function hitch({ type, letter, sent, seq, caught }: FailedLetter<L>, isShort = false): string {
    const about = { from: who(letter.from, sent), to: who(letter.to, seq), letter: label(letter), red: captor };
    switch (type) {
      case 'captured':
        if (isCommanded && !caught) return (isShort ? m.dawn_astray_short : m.dawn_astray)(about);
        return (isShort ? m.dawn_captured_short : m.dawn_captured)(about);
      case 'raided':
        return raided(letter.to, seq);
      case 'unanswered':
        return m.dawn_unanswered(about);
      case 'late':
        return m.dawn_late(about);
    }
  }

  function hitchBeat(one: FailedLetter<L>): Pick<SummaryBeat, 'words' | 'seats' | 'tone'> {
    const { type, letter } = one;
    return {
      words: hitch(one, true),
      seats: type === 'raided' || type === 'unanswered' ? [letter.to] : [letter.from, letter.to],
      ...(type === 'captured' ? { tone: 'captured' } : type === 'raided' ? { tone: 'warning' } : {}),
    };
  }

  /** Groups the moves that are described in the same words into one `RuleCharge`. */
  function chargesOf<V extends Violation & Partial<Mistake>>(
    kind: RuleCharge['kind'],
    violations: readonly V[],
    say: (violation: V) => string,
  ): readonly RuleCharge[] {
    const blamed = new Set(causesIn(account).map(({ seq }) => seq));
    const groups = new Map<string, { readonly words: string; readonly first: V; readonly all: V[] }>();
    for (const first of violations) {
      const words = cast.sentence(say(first));
      const key = `${first.by} ${first.rule} ${words} ${blamed.has(first.seq)}`;
      const group = groups.get(key) ?? { words, first, all: [] };
      group.all.push(first);
      groups.set(key, group);
    }
    return [...groups.values()].map(({ words, first: { by, seq, rule, severity }, all }) => ({
      kind,
      words,
      rule,
      severity,
      who: moverNameAt(account, reader, by, seq).name,
      isOwn: kind !== 'rain' && moverNameAt(account, reader, by, seq).isOwn,
      seqs: all.map((one) => one.seq),
      sequels: [...new Set(all.flatMap(({ sequels = [] }) => sequels.map((one) => one.rule)))].filter(
        (id) => id !== rule,
      ),
      isBlamed: blamed.has(seq),
    }));
  }

  /**
   * The parts of a story that are the same for every protocol. `agreed` is the first star's label, and its explanation if
   * missed. `say` describes a mistake in terms of what happened.
   */
  function common<M extends Mistake>(
    misses: { readonly agreed: readonly [label: string, miss: string]; readonly together: string },
    say: (mistake: M) => string = broke,
  ): Pick<GameSummary, 'stars' | 'charges' | 'catches'> {
    const { stars, mistakes, slowMoves, safeMoves, rain, won, catches } = account;
    const wrong = chargesOf('mistake', mistakes as readonly M[], say);
    // The ending tells the causes beside the stars.
    const named = [...new Set(wrong.flatMap(({ words, isBlamed }) => (isBlamed ? [] : words)))];
    const isLucky = won && account.failure === null && mistakes.some(({ severity }) => severity === 'unsafe');
    const unclean = [
      m.dawn_sentence({ words: m.verdict_mistakes({ count: mistakes.length }) }),
      ...named.slice(0, NAMED_MISTAKES),
      ...(isLucky ? [m.dawn_slip_lucky()] : []),
    ];
    return {
      stars: {
        agreed: { earned: stars.agreed, label: misses.agreed[0], miss: misses.agreed[1] },
        together: { earned: stars.together, label: m.dawn_star_together(), miss: misses.together },
        clean: { earned: stars.clean, label: m.dawn_star_clean(), miss: sentences(unclean) },
      },
      charges: [
        ...wrong,
        ...chargesOf('slow', slowMoves as readonly M[], say),
        ...chargesOf(
          'rain',
          rain.flatMap((one) => [{ ...one, sequels: [] }, ...one.sequels.filter(({ world }) => world)]),
          ({ root, by }) => (root ? rained(by) : m.verdict_forgot({ who: cast.label(by) })),
        ),
        ...chargesOf('safe', safeMoves, ({ by, seq }) => m.verdict_safe_move({ who: who(by, seq) })),
      ],
      catches: (catches as readonly L[]).map((letter) => m.dawn_quoted({ letter: label(letter) })),
    };
  }

  /** One line for each player: the reader first, and people before bots. */
  function credits<D extends MoveRef>(deeds: readonly D[], say: (deed: D) => string): readonly PlayerCredit[] {
    const made = deeds.map((deed) => ({ deed, ...moverNameAt(account, reader, deed.seat, deed.seq) }));
    const rank = ({ deed, name, isOwn }: (typeof made)[number]): number =>
      isOwn ? 0 : seatingAt(account, deed)?.player === null || name === cast.seat(deed.seat) ? 2 : 1;
    const players = new Map(made.map((one) => [`${one.deed.seat} ${one.name}`, one]));
    return [...players.values()]
      .sort((a, b) => rank(a) - rank(b))
      .map(({ deed: { seat: doer }, name, isOwn }) => ({
        seat: doer,
        who: name,
        isOwn,
        words: listed(made.flatMap((one) => (one.deed.seat === doer && one.name === name ? [say(one.deed)] : []))),
      }));
  }

  /** One sentence for a cause. `say` describes a mistake, and the rain is nobody's fault. */
  function causeWords<M extends Mistake>(cause: M, say: (mistake: M) => string): string {
    if (!cause.world) return say(cause);
    return cause.by === seat ? m.reason_rain_own() : m.reason_rain({ who: cast.label(cause.by) });
  }

  function causes<M extends Mistake>(say: (mistake: M) => string): readonly string[] {
    return [...new Set((causesIn(account) as readonly M[]).map((cause) => causeWords(cause, say)))];
  }

  const all = (moves: readonly MoveRef[]): string => listed(moves.map((move) => who(move.seat, move.seq)));
  return { who, all, broke, rained, captor, raided, hitch, hitchBeat, common, credits, causeWords, causes };
}

export type SummaryPhrases<L extends Letter> = ReturnType<typeof summaryPhrases<L>>;

/** The story of a protocol that tells none of its own: the outcome, and who broke which rule. */
export function plainSummary(account: Account, reader: Reader, words: Words): GameSummary {
  const voice = summaryPhrases(account, reader, words.kind);
  const { won, outcome } = account;
  const result = won ? m.outcome_decided() : outcome === 'broken' ? m.quadrant_fatal() : m.outcome_undecided();
  const miss = m.dawn_sentence({ words: result });
  return {
    ...voice.common({ agreed: [m.outcome_decided(), miss], together: miss }),
    headline: { words: result, won },
    won,
    outcome: result,
    cause: [],
    beats: [],
    charge: null,
    battle: null,
    credits: [],
    facts: [],
    insight: null,
    upset: outcome === 'broken' ? 'broken' : null,
  };
}
