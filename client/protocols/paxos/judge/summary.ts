/** Puts the account of a game of Paxos into words. Each call reads the current language, so callers redraw. */
import { acceptorOf, armyOf, proposerOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { isContested, modeOf } from '#shared/engine/game/mode.ts';
import type { Winner } from '#shared/engine/game/verdict.ts';
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { Insight } from '#shared/protocols/paxos/account/insight.ts';
import { seatingAt } from '#shared/engine/replay/account.ts';
import type { BattleEnd, DawnBattle } from '#client/ui/board/battle.ts';
import { m } from '#messages';
import { headlineTone, type VerdictFact, type Reader, type GameSummary } from '#client/replay/viewer/summary.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import { listed, sentences } from '#client/ui/words/text.ts';
import { generalsWords } from '../words/letters.ts';
import { armiesWords } from '../words/armies.ts';
import { mistakeWords } from './mistake-words.ts';
import { narrationContextOf, type Narration } from './narration.ts';
import { captionOf, turningPointWords } from './point-words.ts';
import { failureWords } from './proof-words.ts';
import { fortPositionWords } from '../words/forts.ts';

export function summaryOf(account: Account, reader: Reader): GameSummary {
  const { cast, header, seat = null, plain = false } = reader;
  const telling = narrationContextOf(account, reader);
  const { ending, attacked, stars } = account;
  const isStory = account.isStory || (header !== undefined && modeOf(header) === 'story');
  const isStopped = account.isStopped ?? seemsStopped(account, reader);
  const isFought = !isStopped && (isStory ? account.armies.some(({ value }) => value !== null) : ending !== 'chosen');
  const learned = [...account.known, ...account.told].find((one) => one.seat === seat);
  const wasCovered = learned !== undefined && seatingAt(account, learned)?.player === null;
  // Beside a guess, "You knew" would contradict it.
  const hasGuessed = account.mistakes.some(({ by, severity }) => by === seat && severity === 'belief');
  const insight = seat === null || plain || wasCovered || hasGuessed ? null : account.insights[seat];
  // After a mistake, "You couldn't have known" would read as its excuse.
  const isExcuse = !stars.clean && (insight?.type === 'answers' || insight?.type === 'general');
  const isLucky = attacked !== null && !stars.agreed && !account.isParted;
  const orders = sentences(ordersWords(account).map(cast.sentence));
  const headline = plain ? plainHeadline(account) : isStopped ? stoppedHeadline(account) : headlineOf(account, telling);
  const won = plain ? attacked !== null : account.won;
  const winner = isStopped ? null : winnerShown(account, reader, won, isFought);
  const battle = isFought ? battleFromOrders(account, winner === 'blue') : null;
  const unfought = isFought ? null : m.dawn_battle_unfought();
  const miss = {
    broken: m.dawn_miss_broken,
    undecided: m.reason_undecided,
    consensus: account.isParted ? m.dawn_miss_parted : m.dawn_miss_battle,
  };
  const shortfall = sentences(shortfalls(telling).slice(0, 2).map(cast.sentence)) || m.dawn_miss_no_plan();
  return {
    ...telling.common(
      {
        agreed: [m.dawn_star_agreed(), unfought ?? miss[account.outcome]()],
        together: unfought ?? (isLucky && ending !== 'astray' ? m.dawn_miss_luck() : shortfall),
      },
      (mistake: Account['mistakes'][number]) => mistakeWords(mistake, telling),
    ),
    headline,
    won,
    outcome: plain ? headline.words : outcomeWords(account),
    cause: plain
      ? plainCause(telling)
      : isStopped && ending !== 'broken'
        ? [m.dawn_sentence({ words: outcomeWords(account) })]
        : [...failureWords(telling), ...courseWords(telling, isFought)],
    beats: account.points.map((point) => ({ ...point, ...captionOf(point, telling) })),
    charge: isFought ? (luckWords(account) ?? orders) || m.dawn_no_charge() : null,
    battle,
    end: { winner, armies: battle?.orders ?? campedArmiesOf(account) },
    credits: telling.credits(account.deeds, (deed) => messageFor(`dawn_credit_${deed.type}`, deed)),
    facts: factsOf(account, reader),
    insight: insight && !isExcuse ? insightWords(insight, cast) : null,
    upset: ending === 'broken' ? 'broken' : isLucky ? 'lucky' : null,
  };
}

/** The side whose victory the pictures show. That is the side that scored, and in a game without a score, the one that would have. */
function winnerShown(account: Account, { header }: Reader, won: boolean, isFought: boolean): Winner {
  const { winner, outcome, armies, isParted, fort } = account;
  if (winner !== undefined) return winner;
  if (!isFought) return outcome === 'consensus' ? 'blue' : 'red';
  // A lesson may end at the choice, and only its record says whether an attack was due.
  const isUnrecorded = account.isStopped === null && (header === undefined || modeOf(header) === 'lesson');
  if (isUnrecorded && outcome === 'consensus' && armies.every(({ value }) => value === null)) return null;
  // A fort falls to a majority, whatever the other armies do.
  return won && (!isParted || fort !== null) ? 'blue' : 'red';
}

/** The armies of a game that ended before any attack, each with the time that it had proved or been told. */
function campedArmiesOf({ armies, known, told }: Account): BattleEnd['armies'] {
  return armies.map(({ army }) => {
    const heard = [...known, ...told].find(({ seat }) => armyOf(seat) === army);
    return { seat: acceptorOf(army), fate: 'stays', ...(heard && { hour: heard.value }) };
  });
}

const timesOf = ({ chosen }: Account): readonly string[] => [...new Set(chosen.map(({ value }) => value))];

function outcomeWords(account: Account): string {
  const times = timesOf(account);
  const [value] = times;
  if (value === undefined) return m.dawn_head_undecided();
  return times.length === 1
    ? m.dawn_head_chosen({ value })
    : m.dawn_consensus_broken({ values: listed(times), count: times.length });
}

/** Without the record, a battle in which no army attacked is taken to be stopped, unless the red army has scored. */
function seemsStopped({ armies, winner }: Account, { header }: Reader): boolean {
  return header !== undefined && isContested(header) && winner !== 'red' && armies.every(({ value }) => value === null);
}

/** Neither side wins a battle that is stopped. */
function stoppedHeadline({ outcome }: Account): GameSummary['headline'] {
  return { words: outcome === 'broken' ? m.dawn_stopped_broken() : m.dawn_stopped(), won: null };
}

/** The headline depends on what the armies did too, because consensus alone isn't a victory. */
function headlineOf(account: Account, { captor }: Narration): GameSummary['headline'] {
  const { ending, armies, attacked, isParted, mistakes, fort } = account;
  const times = timesOf(account);
  const [value] = times;
  const hours = [...new Set(armies.flatMap((one) => one.value ?? []))].sort();
  const failure = (words: string) => ({ words, won: false, ...headlineTone(account, false, isParted) });
  const flawed = (words: string) => ({ words, won: true, tone: 'flawed' }) as const;
  if (account.isOutOfTime && attacked === null && times.length < 2 && !isParted)
    return failure(m.dawn_head_out_of_time({ red: captor }));
  if (value === undefined) return failure(m.dawn_consensus_none());
  if (times.length > 1) return failure(outcomeWords(account));
  const words = m.dawn_consensus({ value });
  // For a fort, the headline says only what was chosen. The night's result says whether the fort fell.
  if (fort !== null) return { words, won: true };
  if (isParted) return failure(m.dawn_head_parted({ values: listed(hours) }));
  const [hour = value] = hours;
  if (hour !== value) return failure(m.dawn_head_astray({ value, hour }));
  if (hours.length > 0 && attacked === null) return failure(m.dawn_head_too_few({ value }));
  if (account.winner === 'red') return failure(m.set_unfought());
  if (ending === 'most') return flawed(m.dawn_head_most({ value }));
  if (mistakes.length > 0) return flawed(m.dawn_head_lucky({ value, count: mistakes.length }));
  return account.won || ending === 'proved' ? { words, won: true } : flawed(words);
}

/** Adds what a victory owed to luck or to a player. The turning points tell the rest. */
function victoryWords(
  value: string,
  { account: { points, catches, chosen, prelude = 0 }, captor, who }: Narration,
): string {
  const [rescue] = points.flatMap((point) =>
    point.type === 'proposed' && point.ballot.n === chosen[0]?.n ? (point.ballot.report ?? []) : [],
  );
  if (points.some((one) => one.type === 'mistake' && one.mistake.severity === 'unsafe'))
    return m.dawn_battle_slip({ value });
  if (chosen.some(({ seq }) => seq <= prelude)) return m.fort_battle_yesterday({ value });
  if (points.some((one) => one.type === 'stall' && one.stall.type === 'captured' && one.stall.caught))
    return m.dawn_battle_catches({ value, red: captor, count: catches.length });
  return rescue
    ? m.dawn_battle_rescue({ value, who: who(rescue.letter.from, rescue.sent) })
    : m.dawn_battle_all({ value });
}

/** What the armies did with the outcome, and what helped or stalled them. */
function courseWords(telling: Narration, isFought: boolean): readonly string[] {
  const { account, who } = telling;
  const { ending, known, isParted } = account;
  const cause = account.cause.map((point) => turningPointWords(point, telling));
  const [value = ''] = timesOf(account);
  const attacks = account.won && !isParted ? [] : ordersWords(account);
  switch (ending) {
    case 'broken':
      // A fort at which two times were chosen is lost, whatever the armies did there.
      return account.fort === null ? [luckWords(account) ?? attacks].flat() : [];
    case 'undecided':
    case 'guessed':
      return [...attacks, ...(cause.length > 0 ? cause : [m.chosen_none()])];
    case 'chosen':
      return cause;
    case 'proved':
      return [
        ...known.slice(0, 2).map(({ seat, seq }) => m.dawn_proved({ who: who(seat, seq), value })),
        ...(isFought ? [m.dawn_no_charge()] : []),
      ];
    case 'together':
      return [victoryWords(value, telling), ...cause];
    default: {
      if (isParted) return [...attacks, ...cause];
      const battle = messageFor(`dawn_battle_${ending}`, { value });
      // Without the record, only the verdict's facts can explain the result.
      return [battle, ...(cause.length > 0 ? [...cause, ...attacks] : shortfalls(telling).slice(0, 2))];
    }
  }
}

type Orders = Pick<Account, 'armies' | 'attacked'>;

/** Armies that attack without a majority are lost. */
export function lossWords({ armies, attacked }: Orders): readonly string[] {
  return [...new Set(armies.flatMap(({ value }) => (value === null || value === attacked ? [] : value)))].map(
    (value) => {
      const lost = armies.filter((one) => one.value === value);
      return m.outcome_lost({ armies: armiesWords(lost), value, count: lost.length });
    },
  );
}

function ordersWords(orders: Orders): readonly string[] {
  const { armies, attacked: value } = orders;
  const most = armies.filter((one) => one.value === value);
  const losses = lossWords(orders);
  if (value === null) return losses;
  const about = { armies: armiesWords(most), value };
  if (most.every(({ basis }) => basis === 'guess')) return [...losses, m.outcome_guess(about)];
  return [...losses, m.outcome_together(about)];
}

/** Null unless the armies attacked together although agreement broke. */
function luckWords(account: Account): string | null {
  const { ending, attacked: value, armies } = account;
  if (ending !== 'broken' || value === null || account.isParted) return null;
  const together = armiesWords(armies.filter((one) => one.value === value));
  return m.dawn_lucky_charge({ armies: together, value, count: timesOf(account).length });
}

/** For each army, why it didn't knowingly attack at the chosen time. */
function shortfalls({ account: { armies, outcome, chosen }, cast }: Narration): readonly string[] {
  const plan = outcome === 'consensus' ? chosen[0]?.value : undefined;
  const kinds = [
    [m.dawn_army_guessed, armies.filter(({ basis }) => basis === 'guess')],
    [m.dawn_army_astray, armies.filter(({ value, basis }) => basis === 'informed' && value !== null && value !== plan)],
    [m.dawn_army_unheard, armies.filter(({ basis }) => basis === 'unheard')],
    [m.dawn_army_stayed, armies.filter(({ value, basis }) => basis === 'informed' && value === null)],
  ] as const;
  return kinds.slice(0, plan === undefined ? 1 : undefined).flatMap(([say, some]) => {
    if (some.length === 0) return [];
    const names = some.flatMap(({ army }) => [acceptorOf, proposerOf].flatMap((of) => cast.player(of(army)) ?? []));
    const isNamed = some.length === 1 && names.length > 0;
    return [
      say({
        armies: isNamed ? m.dawn_army_named({ army: armiesWords(some), names: listed(names) }) : armiesWords(some),
      }),
    ];
  });
}

/** The sun rises only if the armies won, and not whenever the orders happen to match. */
export function battleFromOrders({ armies, attacked }: Orders, won: boolean): DawnBattle {
  return {
    won,
    orders: armies.map(({ army, value, by }) => ({
      seat: acceptorOf(army),
      by,
      words: value === null ? m.army_holds() : (value === attacked ? m.army_attacks : m.army_lost)({ value }),
      ...(value === null ? {} : { hour: value }),
      fate: value === null ? 'stays' : value === attacked ? 'attacks' : 'repelled',
    })),
  };
}

/** The most rounds to list for one chosen time. */
const SHOWN = 3;

function factsOf(account: Account, { moment = (seq) => m.at_event({ seq }) }: Reader): readonly VerdictFact[] {
  const { fort, chosen, known, told, armies } = account;
  const since = ({ seat, value, seq }: Account['known'][number]) => ({
    who: seat,
    seq,
    words: m.knew_since({ value, moment: moment(seq) }),
  });
  const choices = timesOf(account).flatMap((time) =>
    chosen
      .filter(({ value }) => value === time)
      .slice(0, SHOWN)
      .map(({ n, seq }, i) => ({
        chosen: time,
        seq,
        words: (i === 0 ? m.chosen_first : m.chosen_again)({ n, moment: moment(seq) }),
      })),
  );
  const orders = armies.flatMap(({ army, value, basis }) => {
    const say = basis === 'guess' ? m.army_attacked_guessing : m.army_attacked;
    return value === null ? [] : [{ who: `army ${army}` as const, words: say({ value }) }];
  });
  return [
    ...(fort === null ? [] : [{ label: m.fort_label(), lines: [{ words: fortPositionWords(fort) }] }]),
    { label: m.line_chosen(), lines: choices.length > 0 ? choices : [{ words: m.chosen_none() }] },
    { label: m.line_knew(), lines: known.length > 0 ? known.map(since) : [{ words: m.knew_nobody() }] },
    ...(told.length > 0 ? [{ label: m.line_told(), lines: told.map(since) }] : []),
    { label: m.line_attacked(), lines: orders.length > 0 ? orders : [{ words: m.dawn_no_charge() }] },
  ];
}

function plainHeadline({ attacked, armies }: Account): GameSummary['headline'] {
  if (attacked !== null) return { words: m.dawn_head_together(), won: true };
  return {
    words: armies.some(({ value }) => value !== null) ? m.dawn_head_alone() : m.outcome_stalemate(),
    won: false,
  };
}

function plainCause({ account: { armies, attacked, lastLetter }, who }: Narration): readonly string[] {
  return [
    ...ordersWords({ armies, attacked }),
    ...(attacked === null ? [] : [m.outcome_unsure()]),
    ...(lastLetter === null ? [] : [m.reason_unconfirmed({ who: who(lastLetter.seat, lastLetter.seq) })]),
  ];
}

function insightWords(insight: Insight, cast: NamedCast): string {
  const generals = (some: readonly Acceptor[]): string => generalsWords(some, cast);
  switch (insight.type) {
    case 'knew':
      return insight.by.length === 0 ? m.insight_knew() : m.insight_knew_by({ generals: generals(insight.by) });
    case 'knew-again':
      return m.insight_knew_again({ n: insight.n, generals: generals(insight.by) });
    case 'told':
      return m.insight_told();
    case 'answers':
      return insight.by.length === 0 ? m.insight_no_answers() : m.insight_answers({ generals: generals(insight.by) });
    case 'general':
      return m.insight_general();
  }
}
