/** Dawn's story of a game of Paxos, in words. Each call reads the current language, so callers redraw. */
import { acceptorOf, proposerOf, quorumOf, type Seat } from '../../../shared/game/seats.ts';
import type { Violation } from '../../../shared/paxos/finding.ts';
import { starsOf } from '../../../shared/paxos/judge/judge.ts';
import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
import type { Letter } from '../../../shared/paxos/letters.ts';
import { endsOnChoice, insightOf } from '../../../shared/paxos/replay/reasons.ts';
import type { SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
import {
  ballotFor,
  copiedPromise,
  gameOf,
  votesFor,
  type Ballot,
  type Game,
} from '../../../shared/paxos/story/ballots.ts';
import {
  falseNews,
  outbidIn,
  unawareArmies,
  whatIf,
  whyUndecided,
  whyUnheard,
  type Stall,
} from '../../../shared/paxos/story/cause.ts';
import { deedsIn, type Deed } from '../../../shared/paxos/story/credits.ts';
import { highlightOf, type Highlight } from '../../../shared/paxos/story/highlight.ts';
import { pointsIn, type Point } from '../../../shared/paxos/story/points.ts';
import { creditsOf, voiceOf, type Beat, type Reader, type Story, type Voice } from '../../replay/story.ts';
import { m } from '../../i18n/generated/messages.js';
import { listed } from '../../words/text.ts';
import { letterLabel, pairSign } from '../words/letters.ts';
import { armiesWords, insightWords, ordersWords } from '../words/outcome.ts';

interface Telling extends Voice<Letter> {
  readonly verdict: Verdict;
  /** Null without the record. */
  readonly game: Game | null;
  readonly reader: Reader;
}

export function storyOf(verdict: Verdict, index: SessionIndex | null, reader: Reader): Story {
  const game = index && gameOf(index, verdict);
  const telling = { ...voiceOf(reader, index?.header, game?.trails ?? [], letterLabel), verdict, game, reader };
  const { battle, outcome, violations } = verdict;
  const { seat, cast, plain = false } = reader;
  const isFought = index === null || !endsOnChoice(index);
  const won = plain ? battle.outcome === 'victory' : hasWon(verdict) || (outcome === 'consensus' && !isFought);
  const insight = seat === null || plain ? null : insightOf(index, verdict, seat);
  const isLucky = battle.outcome === 'victory' && !hasWon(verdict);
  const deeds = (game === null ? [] : deedsIn(game)).map((deed) => ({ ...deed, words: deedWords(deed) }));
  const orders = ordersWords(battle).map(cast.sentence).join(' ');
  return {
    beats: (game === null ? [] : pointsIn(game)).map((point) => ({ ...point, ...beatOf(point, telling) })),
    charge: isFought ? (luckWords(verdict) ?? orders) || m.dawn_no_charge() : null,
    headline: { words: plain ? plainHeadline(verdict) : headlineWords(telling, isFought), won },
    cause: plain ? plainCause(telling) : causeWords(telling, isFought),
    misses: {
      agreed: { broken: m.dawn_miss_broken, undecided: m.reason_undecided, consensus: m.dawn_miss_battle }[outcome](),
      together:
        isLucky && outcome !== 'consensus'
          ? m.dawn_miss_luck()
          : shortfalls(telling).slice(0, 2).map(cast.sentence).join(' ') || m.dawn_miss_no_plan(),
      clean: telling.slips(index === null ? violations : violations.map((one) => byPlayer(one, index)), won),
    },
    insight: insight && insightWords(insight, cast),
    credits: creditsOf(deeds, reader),
    upset: outcome === 'broken' ? 'broken' : isLucky ? 'lucky' : null,
    deeds,
    catches: telling.catches,
  };
}

/** The referee charges an army with an unproven order. Dawn names the player who gave it. */
function byPlayer(violation: Violation, { events }: SessionIndex): Violation {
  const event = events.find(({ seq }) => seq === violation.seq);
  return violation.rule === 'X1' && event?.type === 'ordered' ? { ...violation, by: event.by } : violation;
}

const hasWon = (verdict: Verdict): boolean => starsOf(verdict).agreed;

function headlineWords(telling: Telling, isFought: boolean): string {
  const { verdict, game } = telling;
  const { battle, outcome, chosen, knows } = verdict;
  const [first] = chosen;
  if (outcome === 'broken') {
    return m.dawn_head_broken({ values: listed([...new Set(chosen.map(({ value }) => value))]) });
  }
  if (battle.value !== null && !hasWon(verdict)) return m.dawn_head_guess({ value: battle.value });
  if (first === undefined) {
    const [stall] = game === null ? [] : whyUndecided(game);
    if (stall?.type === 'duel') return m.dawn_head_duel();
    const isBlockade = stall?.type === 'captured' || stall?.type === 'raided' || stall?.type === 'cut-off';
    return isBlockade ? m.dawn_head_blockade() : m.dawn_head_undecided();
  }
  const { value } = first;
  if (!isFought) return m.headline_agreed({ value });
  if (!hasWon(verdict)) {
    if (Object.values(knows).every((since) => since === null)) return m.dawn_head_unknown({ value });
    const heard = battle.armies.length - unawareArmies(verdict).length;
    return (heard < quorumOf(battle.armies.length) ? m.dawn_head_unheard : m.dawn_head_unused)({ value });
  }
  if (battle.armies.some((army) => army.value !== value)) return m.dawn_head_most({ value });
  if (!battle.earned) return m.dawn_head_unproven({ value });
  const highlight = game && highlightOf(game);
  return highlight === null ? m.dawn_head_all({ value }) : highlightWords(highlight, value, telling);
}

const HIGHLIGHTS = {
  slip: m.dawn_head_slip,
  raid: m.dawn_head_raid,
  copy: m.dawn_head_copy,
  close: m.dawn_head_close,
  duel: m.dawn_head_duel_won,
  late: m.dawn_head_late,
  losses: m.dawn_head_losses,
  rivals: m.dawn_head_rivals,
} as const;

function highlightWords(highlight: Highlight, value: string, { captor, label }: Telling): string {
  if (highlight.type === 'catches') return m.dawn_head_catches({ value, red: captor, count: highlight.count });
  if (highlight.type === 'rescue') return m.dawn_head_rescue({ value, who: label(highlight.by) });
  return HIGHLIGHTS[highlight.type]({ value });
}

/** Null unless the armies won their battle although agreement broke. */
function luckWords({ outcome, battle: { value, armies }, chosen }: Verdict): string | null {
  if (outcome !== 'broken' || value === null) return null;
  const together = armies.filter((one) => one.value === value).map(({ army }) => army);
  const count = new Set(chosen.map((pair) => pair.value)).size;
  return m.dawn_lucky_charge({ armies: armiesWords(together), value, count });
}

function causeWords(telling: Telling, isFought: boolean): readonly string[] {
  const { verdict, game, who } = telling;
  const [first] = verdict.chosen;
  const luck = luckWords(verdict);
  if (verdict.outcome === 'broken') return [...(luck === null ? [] : [luck]), ...blameWords(telling)];
  const lie = game && falseNews(game);
  const misled = lie === null ? [] : [m.dawn_false_news({ who: who(lie.slip.by), value: lie.value })];
  const told = (stalls: readonly Stall[]) => stalls.map((stall) => stallWords(stall, telling));
  if (first === undefined) return game === null ? [m.tour_undecided()] : [...misled, ...told(whyUndecided(game))];
  const by = game === null ? [] : votesFor(game, first).map((vote) => vote.by);
  const chosen =
    by.length === 0 ? m.reason_chosen(first) : m.dawn_chosen({ who: telling.all(by.sort()), pair: pairSign(first) });
  if (game === null) return [chosen];
  const unheard = isFought ? told(whyUnheard(game)) : [];
  if (isFought && !hasWon(verdict)) return misled.length + unheard.length > 0 ? [...misled, ...unheard] : [chosen];
  return [...howAgreed(game, ballotFor(game, first), telling), chosen, ...misled, ...unheard].slice(-2);
}

/** How a rivalry was settled, if there was one. */
function howAgreed(game: Game, deciding: Ballot | undefined, telling: Telling): readonly string[] {
  const carried = [deciding, ...game.ballots].find(
    (one) => one !== undefined && one.gaveUp !== null && one.proposal?.value === deciding?.proposal?.value,
  );
  if (carried?.proposal) return [proposalWords(carried, carried.proposal.value, telling)];
  const beaten = outbidIn(game).find(({ rival }) => rival === deciding);
  return beaten === undefined ? [] : [outbidWords(beaten.ballot, beaten.rival, telling)];
}

function blameWords(telling: Telling): readonly string[] {
  const { verdict, game, who, charged } = telling;
  const { blame } = verdict;
  const [blamed] = blame;
  if (blamed === undefined) return [];
  const charges = [
    ...blame.filter(({ world }) => world === true).map((one) => rainWords(one, telling)),
    ...telling.broke(blame.filter(({ world }) => world !== true)),
  ];
  if (blame.length > 1) return [...charges, m.dawn_blame_many({ count: blame.length })];
  if (game === null || blamed.world === true) return charges;
  const { instead, effect } = whatIf(game, blamed);
  const params = {
    who: who(blamed.by),
    effect:
      effect === null ? m.dawn_then_one() : m.dawn_then_proposed({ who: who(effect.officer), value: effect.value }),
  };
  switch (instead.type) {
    case 'enclose':
      return [m.dawn_if_enclosed({ ...params, pair: pairSign(instead.pair) })];
    case 'write-vote':
      return [m.dawn_if_written({ ...params, entry: pairSign(instead.pair) })];
    case 'write-promise':
      return [m.dawn_if_written({ ...params, entry: `#${instead.n}` })];
    case 'reject':
      return [m.dawn_if_rejected({ ...params, n: instead.n })];
    case 'propose':
      return [m.dawn_if_proposed({ ...params, value: instead.value })];
    case 'wait':
      return [
        slipWords(blamed, game.trails.find(({ sent }) => sent === blamed.seq)?.letter, telling),
        m.dawn_if_waited(params),
      ];
    case 'keep-rule':
      return [m.dawn_if_kept({ ...params, name: charged(blamed).name })];
  }
}

const rainWords = ({ by }: Violation, { reader }: Telling): string =>
  by === reader.seat ? m.reason_rain_own() : m.reason_rain({ who: reader.cast.label(by) });

function stallWords(stall: Stall, { who, all, hitch, raided }: Telling): string {
  switch (stall.type) {
    case 'unasked':
      return m.dawn_unasked();
    case 'duel':
      return m.dawn_duel({ who: all(stall.officers), rounds: stall.rounds });
    case 'refused':
      return m.dawn_refused({ who: who(stall.letter.from), officer: who(stall.letter.to) });
    case 'too-few':
      return m.dawn_too_few({ who: who(stall.officer) });
    case 'unproposed':
      return m.dawn_unproposed({ who: who(stall.officer), n: stall.n });
    case 'unannounced':
      return m.dawn_unannounced({ who: who(stall.officer), value: stall.value });
    case 'cut-off':
      return raided(stall.officer);
    default:
      return hitch(stall);
  }
}

/** What kept each army from attacking at the chosen time, knowing it. */
function shortfalls({ verdict, reader: { cast } }: Telling): readonly string[] {
  const { battle, outcome, chosen } = verdict;
  const unaware = unawareArmies(verdict);
  const plan = outcome === 'consensus' ? chosen[0]?.value : undefined;
  const kinds = [
    [m.dawn_army_guessed, battle.armies.filter(({ justified }) => !justified)],
    [m.dawn_army_astray, battle.armies.filter(({ value, justified }) => justified && value !== null && value !== plan)],
    [m.dawn_army_unheard, battle.armies.filter(({ army, value }) => value === null && unaware.includes(army))],
    [m.dawn_army_stayed, battle.armies.filter(({ army, value }) => value === null && !unaware.includes(army))],
  ] as const;
  return kinds.slice(0, plan === undefined ? 1 : undefined).flatMap(([say, armies]) => {
    if (armies.length === 0) return [];
    const [words, seats] = [armiesWords(armies.map(({ army }) => army)), [acceptorOf, proposerOf]];
    const names = armies.flatMap(({ army }) => seats.flatMap((seatOf) => cast.player(seatOf(army)) ?? []));
    const isNamed = armies.length === 1 && names.length > 0;
    return [say({ armies: isNamed ? m.dawn_army_named({ army: words, names: listed(names) }) : words })];
  });
}

function plainHeadline({ battle }: Verdict): string {
  return { victory: m.dawn_head_together, defeat: m.dawn_head_alone, stalemate: m.outcome_stalemate }[battle.outcome]();
}

function plainCause({ verdict: { battle }, game, who }: Telling): readonly string[] {
  const last = game?.trails.at(-1)?.letter.from;
  return [
    ...ordersWords(battle),
    ...(battle.outcome === 'victory' ? [m.outcome_unsure()] : []),
    ...(last === undefined ? [] : [m.reason_unconfirmed({ who: who(last) })]),
  ];
}

function proposalWords({ officer, report, gaveUp, n }: Ballot, value: string, { who }: Telling): string {
  if (report === null) return m.dawn_proposed({ who: who(officer), pair: pairSign({ n, value }) });
  const params = { who: who(officer), reporter: who(report.from), value };
  return gaveUp === null ? m.dawn_adopted(params) : m.dawn_gave_up({ ...params, wish: gaveUp });
}

const outbidWords = (ballot: Ballot, rival: Ballot, { who }: Telling): string =>
  m.dawn_outbid({ who: who(ballot.officer), n: ballot.n, rival: who(rival.officer), higher: rival.n });

function beatOf(point: Point, telling: Telling): Pick<Beat, 'words' | 'seats' | 'tone'> {
  const { who, all } = telling;
  switch (point.type) {
    case 'asked': {
      const { officer, n } = point.ballot;
      return { words: m.dawn_asked({ who: who(officer), n }), seats: [officer] };
    }
    case 'proposed': {
      const { officer, report } = point.ballot;
      return {
        words: proposalWords(point.ballot, point.value, telling),
        seats: [...(report ? [report.from] : []), officer],
      };
    }
    case 'outbid': {
      const { ballot, rival } = point.outbid;
      return { words: outbidWords(ballot, rival, telling), seats: [rival.officer, ballot.officer] };
    }
    case 'chosen': {
      const params = { who: all(point.by), pair: pairSign(point.pair) };
      return point.before === null
        ? { words: m.dawn_chosen(params), seats: point.by, tone: 'chosen' }
        : { words: m.dawn_conflict({ ...params, before: point.before }), seats: point.by, tone: 'warning' };
    }
    case 'proved': {
      const { officer, pair } = point.proof;
      const say = point.announced ? m.dawn_proved_announced : m.dawn_proved;
      return { words: say({ who: who(officer), value: pair.value }), seats: [officer], tone: 'known' };
    }
    case 'slip': {
      const { slip } = point;
      const words =
        slip.world === true ? m.dawn_rain({ who: telling.label(slip.by) }) : slipWords(slip, point.letters[0], telling);
      return { words, seats: [slip.by as Seat], tone: 'warning' };
    }
    case 'stall': {
      const { stall } = point;
      const words = stallWords(stall, telling);
      if ('officer' in stall) return { words, seats: [stall.officer] };
      if (!('letter' in stall)) return { words, seats: [] };
      return stall.type === 'refused' ? { words, seats: [stall.letter.from] } : telling.hitchBeat(stall);
    }
    case 'arrived': {
      const { from, to } = point.letter;
      return { words: m.dawn_arrived({ from: who(from), to: who(to) }), seats: [from, to] };
    }
  }
}

/** The commonest slips are told as what happened. The others go by their rule's name. */
function slipWords(slip: Violation, letter: Letter | undefined, { game, who, label, charged }: Telling): string {
  const by = who(slip.by);
  if (slip.rule === 'G4') return m.dawn_slip_hid({ who: by });
  if (letter !== undefined && 'value' in letter) {
    const { value } = letter;
    if (letter.kind === 'announce') return m.dawn_false_news({ who: by, value });
    if (slip.rule === 'O3') return m.dawn_slip_own({ who: by, value });
    const copied = slip.rule === 'O1' && game !== null ? copiedPromise(game, letter, slip.seq) : undefined;
    if (copied !== undefined) return m.dawn_slip_copy({ who: by, value, general: label(copied.from) });
    if (slip.rule === 'O1') return m.dawn_slip_early({ who: by, value });
    if (slip.rule === 'G3') return m.dawn_slip_lower({ who: by, n: letter.n });
  }
  return m.reason_broke(charged(slip));
}

function deedWords(deed: Deed): string {
  switch (deed.type) {
    case 'promised':
      return m.dawn_credit_promised();
    case 'reported':
      return m.dawn_credit_reported(deed);
    case 'proposed':
      return m.dawn_credit_proposed(deed);
    case 'adopted':
      return m.dawn_credit_adopted(deed);
    case 'gave-up':
      return m.dawn_credit_gave_up(deed);
    case 'accepted':
      return m.dawn_credit_accepted();
    case 'vouched':
      return m.dawn_credit_vouched();
    case 'proved':
      return m.dawn_credit_proved();
    case 'announced':
      return m.dawn_credit_announced();
  }
}
