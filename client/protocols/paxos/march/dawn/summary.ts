/** Puts the account of a night into words. Each fort is told by Paxos's own story. Each call reads the current language. */
import { armyOf } from '#shared/engine/game/seats.ts';
import type { FortAccount, NightAccount } from '#shared/protocols/paxos/march/account.ts';
import { DEEDS } from '#shared/protocols/paxos/march/deeds.ts';
import { atFort } from '#shared/protocols/paxos/march/header.ts';
import { seatingAt, type MoveRef } from '#shared/engine/replay/account.ts';
import type { Mistake } from '#shared/engine/replay/diagnosis.ts';
import { m } from '#messages';
import type { RuleCharge, PlayerCredit, Reader, GameSummary } from '#client/replay/viewer/summary.ts';
import { moverNameAt } from '#client/replay/viewer/voice.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { summaryOf as paxosSummaryOf } from '../../judge/summary.ts';
import { tileOf, type FortTile } from '../tiles.ts';
import { longLetterWords, type LongLetterWords } from './long-letter-words.ts';
import { nearMissWords, type NearMissWords } from './near-miss-words.ts';
import { nightVoice, type NightVoice } from './night-voice.ts';
import { treasonWords, type TreasonWords } from './treason-words.ts';
import { listed, sentences } from '#client/ui/words/text.ts';

export interface FortSummary {
  readonly tile: FortTile;
  readonly summary: GameSummary;
  /** Who took it. Null if it stands. */
  readonly fall: string | null;
  /** Why it doesn't count, if the armies attacked or could have. */
  readonly ruling: string | null;
  readonly nearMiss: NearMissWords | null;
  readonly hasVanguard: boolean;
}

export interface NightSummary extends GameSummary, Pick<NightAccount, 'taken' | 'goals' | 'armies'> {
  readonly forts: readonly FortSummary[];
  /** Where the army stopped, or that nothing stopped it. */
  readonly halt: string;
  /** The story of the fort at which the army stopped, and of the night's failure if that was further on. */
  readonly why: readonly string[];
  /** A short form of `why`, for the film. */
  readonly gist: readonly string[];
  /** A note that bots made every move. Null otherwise. */
  readonly bots: string | null;
  readonly footnotes: readonly string[];
  readonly nearMiss: NearMissWords | null;
  readonly longLetters: LongLetterWords | null;
  /** True on the first night with long letters. */
  readonly namesMultiPaxos: boolean;
  readonly treason: TreasonWords | null;
}

export function nightSummaryOf(account: NightAccount, reader: Reader): NightSummary {
  const { taken, goals, armies, gap, citadel, stars, mistakes, cutShort, failure } = account;
  const { cast } = reader;
  const voice = nightVoice(account, reader);
  const forts = account.forts.map((fort) => fortSummaryOf(fort, account, reader, voice));
  const charges = chargesOf(account, forts, voice);
  const nearMisses = forts.flatMap(({ nearMiss }) => nearMiss ?? []);

  const stop = gap === null ? null : atFort(forts, gap);
  const halt = stop
    ? (account.stopped ? m.march_dawn_stopped : m.march_dawn_halt)({ fort: stop.tile.name })
    : m.march_dawn_through();
  const early = cutShort && (cutShort.isConflict ? m.march_dawn_cut_conflict() : m.march_dawn_cut_reached());
  function tell(number: number): readonly string[] {
    const { summary, ruling, tile } = atFort(forts, number);
    const own = atFort(account.forts, number);
    if (own.status !== 'split') {
      const opening =
        number === gap ? m.dawn_sentence(summary.headline) : m.march_dawn_also_failed({ fort: tile.name });
      return [opening, ...summary.cause, ruling ?? []].flat().map(cast.sentence);
    }
    const times = [...new Set(own.account.chosen.map(({ value }) => value))];
    const say = number === gap ? m.march_dawn_fort_split : m.march_dawn_also_split;
    const sequel = number === cutShort?.fort ? early : ruling;
    return [
      say({ fort: tile.name, values: listed(times), count: times.length }),
      ...summary.cause.map(cast.sentence),
      sequel ?? [],
    ].flat();
  }
  const atGap = gap === null ? [] : tell(gap);
  const furtherOn = account.forts
    .map(({ number }) => number)
    .filter((number) => number !== gap && (number === failure?.fort || number === cutShort?.fort));
  const why = [...atGap, ...furtherOn.flatMap(tell)];
  const bots = account.isBotsOnly ? m.march_dawn_bots() : null;
  const prize = citadel ? [cast.sentence(m.march_dawn_citadel({ who: voice.who(citadel) }))] : [];
  const gist = cutShort
    ? [tell(cutShort.fort).slice(0, 1), early ?? []].flat()
    : stop?.ruling
      ? [stop.ruling]
      : [...atGap.slice(0, 2), ...prize];
  const told = [...why, ...charges.map((charge) => charge.words)].join().toLowerCase();
  const footnotes = [
    ...(told.includes(m.fort_vanguard_name().toLowerCase()) ? [m.fort_vanguard_is()] : []),
    ...(account.wasted.length > 0 ? [m.march_dawn_wasted({ forts: voice.forts(account.wasted) })] : []),
  ];
  const words = m.fort_progress({ taken, of: forts.length });
  const goal = (earned: boolean, count: number) => ({
    earned,
    label: m.march_star_goal({ count }),
    miss: m.march_star_short({ count: count - taken }),
  });
  const [slip, ...more] = charges.filter(({ kind }) => kind === 'mistake');
  const counted = m.dawn_sentence({ words: m.verdict_mistakes({ count: mistakes.length }) });
  const unclean =
    slip === undefined ? m.march_star_idle() : more.length > 0 ? counted : sentences([counted, slip.words]);
  return {
    taken,
    goals,
    armies,
    forts,
    halt,
    why,
    footnotes,
    charges,
    bots,
    gist: [bots ?? [], gist].flat(),
    headline: { words, won: account.won && account.outcome !== 'broken' && !account.treason?.won },
    won: account.won,
    outcome: words,
    cause: [bots ?? [], halt, why, footnotes].flat(),
    stars: {
      agreed: goal(stars.agreed, goals[0]),
      together: goal(stars.together, goals[1]),
      clean: { earned: stars.clean, label: m.dawn_star_clean(), miss: unclean },
    },
    nearMiss: nearMisses.find(({ isOwn }) => isOwn) ?? nearMisses[0] ?? null,
    longLetters: longLetterWords(account, voice),
    namesMultiPaxos: account.isLong && account.night === 'raids',
    treason: treasonWords(account, voice),
    credits: creditsOf(account, reader, voice),
    facts: forts.map(({ tile, summary, fall }) => ({
      label: tile.name,
      lines: [summary.headline.words, ...(fall ? [] : summary.cause.slice(0, 1))].map((line) => ({
        words: cast.sentence(line),
      })),
    })),
    catches: forts.flatMap(({ summary }) => summary.catches),
    upset: account.outcome === 'broken' ? 'broken' : null,
    beats: [],
    charge: null,
    battle: null,
    insight: null,
  };
}

function fortSummaryOf(own: FortAccount, { wasted }: NightAccount, reader: Reader, voice: NightVoice): FortSummary {
  const { number, status, taker, account } = own;
  const fort = voice.fort(number);
  const tile = tileOf(fort, status, taker ? armyOf(taker.seat) : 0);
  const note = m.march_dawn_tile_wasted();
  const isLucky = status !== 'taken' && account.attacked !== null;
  const summary = paxosSummaryOf(account, reader);
  return {
    tile: wasted.includes(number) ? { ...tile, note, label: note } : tile,
    summary,
    fall: taker && voice.sentence(m.march_dawn_fell({ fort, who: voice.who(taker) })),
    ruling: status === 'split' ? m.march_dawn_split() : isLucky ? m.march_dawn_unchosen_won() : null,
    nearMiss: nearMissWords(own, fort, reader),
    hasVanguard: Boolean(account.prelude),
  };
}

/** A fort's charge for one of its moves, whose `seq` is the night's. */
interface Page {
  readonly fort: number;
  readonly seq: number;
  readonly charge: RuleCharge;
}

/** The night's moves in their forts' words, the reader's first. Moves that read the same are listed once. */
function chargesOf(account: NightAccount, stories: readonly FortSummary[], voice: NightVoice): readonly RuleCharge[] {
  const pages = account.forts.flatMap((fort) =>
    atFort(stories, fort.number).summary.charges.flatMap((charge) => {
      const words = sentences([charge.words, ...rescueWords(fort, charge, voice)]);
      return charge.seqs.map((seq): Page => ({
        fort: fort.number,
        seq: fort.seqs.get(seq) ?? 0,
        charge: { ...charge, words },
      }));
    }),
  );
  const charges = new Map<string, RuleCharge>();
  for (const move of [...account.mistakes, ...account.slowMoves, ...account.safeMoves]) {
    const charge = chargeFor(move, pages, voice);
    if (charge === null) continue;
    const key = `${charge.words} ${charge.isBlamed}`;
    charges.set(key, { ...charge, seqs: [...(charges.get(key)?.seqs ?? []), move.seq] });
  }
  return [...charges.values()].sort((a, b) => Number(b.isOwn) - Number(a.isOwn));
}

/** A long letter is told by the page that did harm, or else by its first. Its other wrong pages are only named. */
function chargeFor(move: Mistake, pages: readonly Page[], voice: NightVoice): RuleCharge | null {
  const own = pages.filter((page) => [move, ...move.sequels].some(({ seq }) => seq === page.seq));
  const { charge } = own.find((page) => page.charge.isBlamed) ?? own[0] ?? {};
  if (charge === undefined) return null;
  const alike = own.filter((page) => page.charge.words === charge.words).map(({ fort }) => fort);
  const others = own.map(({ fort }) => fort).filter((fort) => !alike.includes(fort));
  const words = sentences([
    m.march_at({ fort: voice.forts(alike), what: charge.words }),
    others.length > 0 && m.march_dawn_same_letter({ forts: voice.forts(others) }),
  ]);
  return { ...charge, words };
}

/** What became of a fort after the armies had refused an order. */
function rescueWords({ account, taker, seqs }: FortAccount, charge: RuleCharge, voice: NightVoice): readonly string[] {
  const refused = account.mistakes.find(({ seq, claim }) => seq === charge.seqs[0] && claim?.isRefused);
  if (refused === undefined || taker === null || taker.seq < (seqs.get(refused.seq) ?? 0)) return [];
  const say = taker.seat === refused.by ? m.march_dawn_retook : m.march_dawn_rescued;
  return [voice.sentence(say({ who: voice.who(taker) }))];
}

/** The most phrases in another player's credit. The reader's own has no limit. */
const PHRASES = 3;

/** One for each person, the reader's first. Bots are credited only on a night that they played by themselves. */
function creditsOf(account: NightAccount, reader: Reader, voice: NightVoice): readonly PlayerCredit[] {
  const playerOf = (move: MoveRef): string => `${move.seat} ${seatingAt(account, move)?.player}`;
  const hasPeople = account.seatings.some(({ player }) => player !== null);
  return [...new Map(account.deeds.map((deed) => [playerOf(deed), deed]))]
    .filter(([, deed]) => !hasPeople || seatingAt(account, deed)?.player !== null)
    .sort(([, a], [, b]) => armyOf(a.seat) - armyOf(b.seat))
    .map(([player, { seat, seq }]): PlayerCredit => {
      const { name, isOwn } = moverNameAt(account, reader, seat, seq);
      const own = account.deeds.filter((deed) => playerOf(deed) === player);
      const notable = own.filter(({ type }) => type !== 'served');
      const phrases = DEEDS.flatMap((type) => {
        const deeds = (notable.length > 0 ? notable : own).filter((deed) => deed.type === type);
        const forts = voice.forts(deeds.flatMap(({ fort }) => fort ?? []));
        return deeds.length === 0 ? [] : [messageFor(`march_deed_${type}`, { forts, count: deeds.length })];
      });
      return {
        seat,
        who: name,
        isOwn,
        words: phrases.slice(0, isOwn ? undefined : PHRASES).join(m.march_deed_joint()),
      };
    })
    .sort((a, b) => Number(b.isOwn) - Number(a.isOwn));
}
