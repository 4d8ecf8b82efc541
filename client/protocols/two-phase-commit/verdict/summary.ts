/** Puts the account of a game of two-phase commit into words. Each call reads the current language, so callers redraw. */
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { seatingAt, type MoveRef } from '#shared/engine/replay/account.ts';
import type { Account, AccountPoint } from '#shared/protocols/two-phase-commit/account.ts';
import type { Decision, Letter } from '#shared/protocols/two-phase-commit/letters.ts';
import type { Mistake } from '#shared/protocols/two-phase-commit/mistakes.ts';
import { OFFICER } from '#shared/protocols/two-phase-commit/outline.ts';
import type { DawnBattle } from '#client/ui/board/battle.ts';
import { m } from '#messages';
import { headlineTone, type SummaryBeat, type Reader, type GameSummary } from '#client/replay/viewer/summary.ts';
import { summaryPhrases, type SummaryPhrases } from '#client/replay/viewer/voice.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { kindWords } from '../words.ts';
import { breakWords, faultReasonWords, mistakeWords, sequelWords, splitWords } from './mistake-words.ts';

const seatsIn = ({ decided }: Account): readonly Seat[] => Object.keys(decided) as Seat[];

/** The generals who made this decision, each with the event's `seq`. That is Infinity for those who never decided. */
const generalsWho = (account: Account, decision: Decision | undefined): readonly MoveRef[] =>
  seatsIn(account)
    .filter((seat) => isAcceptor(seat) && account.decided[seat]?.value === decision)
    .map((seat) => ({ seat, seq: account.decided[seat]?.seq ?? Infinity }));

/** The armies succeed whenever they all decide alike, even to go home. */
export function summaryOf(account: Account, reader: Reader): GameSummary {
  const { outcome, won, decided } = account;
  const voice = summaryPhrases<Letter>(account, reader, ({ kind }) => kindWords(kind));
  const words = headlineWords(account);
  const waiting = generalsWho(account, undefined);
  const lines = seatsIn(account).map((seat) => {
    const own = decided[seat];
    return { who: seat, words: standingOf(account, seat), ...(own && { seq: own.seq }) };
  });
  return {
    ...voice.common(
      {
        agreed: [m.tpc_dawn_star_agreed(), agreementMissWords(account)],
        together: waiting.length === 0 ? m.dawn_miss_no_plan() : m.tpc_dawn_miss_waiting({ who: voice.all(waiting) }),
      },
      (mistake: Mistake) => mistakeWords(mistake, voice),
    ),
    headline: { words, won, ...headlineTone(account, won) },
    won,
    outcome: words,
    cause: [...causeWords(account, voice), ...luckWords(account, voice)],
    beats: account.points.map((point) => ({ ...point, ...captionOf(point, voice) })),
    charge: chargeWords(account, voice),
    battle: battleOf(account),
    credits: voice.credits(account.deeds, ({ type }) => messageFor(`tpc_dawn_credit_${type}`)),
    facts: [{ label: m.tpc_decisions(), lines }],
    insight: reader.seat ? insightWords(account, reader.seat) : null,
    upset: outcome === 'broken' ? 'broken' : null,
  };
}

function headlineWords({ outcome, won, stars, broken }: Account): string {
  if (won && !stars.together) return m.tpc_dawn_head_most();
  const isOnlyInvalid = outcome === 'broken' && broken.atomicity === null;
  return isOnlyInvalid ? m.tpc_dawn_head_invalid() : messageFor(`tpc_headline_${outcome}`);
}

function agreementMissWords({ outcome, broken }: Account): string {
  if (outcome !== 'broken') return m.tpc_dawn_miss_undecided();
  return broken.atomicity === null ? m.tpc_dawn_miss_invalid() : m.tpc_dawn_miss_split();
}

function chargeWords(account: Account, { all }: SummaryPhrases<Letter>): string {
  const attack = generalsWho(account, 'commit');
  if (account.outcome === 'committed') return m.tpc_dawn_all_attack();
  if (account.outcome === 'aborted') return m.tpc_dawn_all_home();
  return attack.length === 0 ? m.dawn_no_charge() : m.tpc_dawn_some_attack({ who: all(attack) });
}

/** The attack succeeds only if every army takes part. */
function battleOf(account: Account): DawnBattle {
  const won = account.outcome === 'committed';
  const orders = seatsIn(account)
    .filter(isAcceptor)
    .map((seat): DawnBattle['orders'][number] => {
      const decision = account.decided[seat]?.value;
      if (decision === 'commit') return { seat, words: m.tpc_dawn_attacks(), fate: won ? 'attacks' : 'repelled' };
      const undecided = account.inDoubt.includes(seat) ? m.tpc_in_doubt() : m.tpc_stands_unvoted();
      return { seat, words: decision === 'abort' ? m.tpc_dawn_home() : undecided, fate: 'stays' };
    });
  return { won, orders };
}

function causeWords(account: Account, voice: SummaryPhrases<Letter>): readonly string[] {
  const { who, all } = voice;
  const { outcome, decided, inDoubt, failure, veto } = account;
  const [hitch] = account.hitches;
  const hitches = hitch === undefined ? [] : [voice.hitch(hitch)];
  switch (outcome) {
    case 'committed':
      return [m.tpc_story_committed()];
    case 'aborted': {
      const seqOf = (seat: Seat): number => decided[seat]?.seq ?? Infinity;
      const [first = OFFICER] = seatsIn(account).toSorted((a, b) => seqOf(a) - seqOf(b));
      const isCutOff = hitch?.type === 'raided' && hitch.letter.to === OFFICER;
      const missing = isCutOff ? [m.tpc_dawn_votes_lost({ who: who(OFFICER, hitch.seq) })] : hitches;
      const why = veto ? [m.tpc_dawn_veto({ who: all([veto]) })] : missing;
      const [reason = m.tpc_story_first_abort({ who: who(first, seqOf(first)) })] = why;
      return [reason, m.tpc_story_aborted()];
    }
    case 'blocked':
      return [m.tpc_story_blocked(), m.tpc_story_blocked_why(), ...conductWords(account, voice)];
    case 'undecided': {
      const waiting = generalsWho(account, undefined);
      const doubting = waiting.filter(({ seat }) => inDoubt.includes(seat));
      const idle = waiting.filter((one) => !doubting.includes(one));
      const left = [
        ...(doubting.length === 0 ? [] : [m.tpc_story_doubt({ who: all(doubting) })]),
        ...(idle.length === 0 ? [] : [m.tpc_story_unvoted({ who: all(idle) })]),
      ];
      return [
        decided[OFFICER] ? m.tpc_story_untold() : m.tpc_story_no_decision(),
        ...(hitch ? hitches : [...raidWords(account, voice), ...left]),
        ...conductWords(account, voice),
      ];
    }
    case 'broken':
      return failure === null ? [] : splitWords(failure, voice);
  }
}

/** The first raid on the officer and on each general who never decided. */
function raidWords({ points, decided }: Account, { raided }: SummaryPhrases<Letter>): readonly string[] {
  const raids = points.flatMap((point) =>
    point.type === 'raid' && (point.seat === OFFICER || !decided[point.seat]) ? raided(point.seat, point.seq) : [],
  );
  return [...new Set(raids)];
}

/** A mistake that split nobody, and why its rule exists. */
function luckWords({ mistakes: [first], failure }: Account, voice: SummaryPhrases<Letter>): readonly string[] {
  if (first === undefined || failure !== null) return [];
  return [mistakeWords(first, voice), m.tpc_story_lucky(), faultReasonWords(first, null)];
}

/** What the players' own moves had to do with a game that has no result. */
function conductWords(account: Account, voice: SummaryPhrases<Letter>): readonly string[] {
  const { outcome, decided, mistakes, slowMoves } = account;
  const decision = decided[OFFICER]?.value;
  const atOdds = decision ? generalsWho(account, decision === 'commit' ? 'abort' : 'commit') : [];
  if (atOdds.length > 0) return [m.tpc_story_at_odds({ who: voice.all(atOdds) })];
  if (mistakes.length + slowMoves.length === 0)
    return [outcome === 'blocked' ? m.tpc_story_blocked_blameless() : m.tpc_story_blameless()];
  const leftWaiting = slowMoves.filter(({ move }) => move?.letter && decided[move.letter.to] === null);
  return leftWaiting.map((one) => mistakeWords(one, voice));
}

export function captionOf(
  point: AccountPoint,
  voice: SummaryPhrases<Letter>,
): Pick<SummaryBeat, 'words' | 'seats' | 'tone'> {
  const who = (seat: Seat): string => voice.who(seat, point.seq);
  switch (point.type) {
    case 'asked':
      return { words: m.tpc_dawn_asked({ who: who(OFFICER) }), seats: [OFFICER] };
    case 'yes': {
      const votes = point.votes.toSorted((a, b) => a.seat.localeCompare(b.seat));
      return { words: m.tpc_dawn_yes({ who: voice.all(votes) }), seats: votes.map(({ seat }) => seat) };
    }
    case 'veto':
      return { words: m.tpc_dawn_veto({ who: who(point.seat) }), seats: [point.seat] };
    case 'raid':
      return { words: voice.raided(point.seat, point.seq), seats: [point.seat], tone: 'warning' };
    case 'decided': {
      const say = point.value === 'commit' ? m.tpc_dawn_commit : m.tpc_dawn_abort;
      return { words: say({ who: who(OFFICER) }), seats: [OFFICER], tone: 'chosen' };
    }
    case 'relayed': {
      const { from, to } = point.letter;
      return { words: m.tpc_dawn_relayed({ from: who(from), to: who(to) }), seats: [from, to], tone: 'known' };
    }
    case 'fault': {
      const { fault } = point;
      const words = fault.world === true ? voice.rained(fault.by) : mistakeWords(fault, voice);
      return { words, seats: [fault.by], tone: 'warning' };
    }
    case 'sequel':
      return { words: sequelWords(point.link, voice), seats: [point.link.move.by], tone: 'warning' };
    case 'split': {
      const seats = Object.values(point.split.decided).flatMap((some) => some.map(({ seat }) => seat));
      return { words: breakWords(point.split, voice), seats: [...new Set(seats)], tone: 'warning' };
    }
    case 'hitch':
      return voice.hitchBeat(point.hitch);
  }
}

/** What a seat decided first. */
function standingOf({ decided, inDoubt }: Account, seat: Seat): string {
  const value = decided[seat]?.value;
  if (!isAcceptor(seat)) {
    if (value === undefined) return m.tpc_stands_undecided();
    return value === 'commit' ? m.tpc_stands_decided_commit() : m.tpc_stands_decided_abort();
  }
  if (value === undefined) return inDoubt.includes(seat) ? m.tpc_stands_doubt() : m.tpc_stands_unvoted();
  return value === 'commit' ? m.tpc_stands_attacked() : m.tpc_stands_home();
}

/** Null if a bot decided for the reader. */
function insightWords(account: Account, seat: Seat): string | null {
  const own = account.decided[seat] ?? null;
  if (own === null) return account.inDoubt.includes(seat) ? m.tpc_you_doubted() : m.tpc_you_undecided();
  if (seatingAt(account, { seat, seq: own.seq })?.player === null) return null;
  return own.value === 'commit' ? m.tpc_you_committed() : m.tpc_you_aborted();
}
