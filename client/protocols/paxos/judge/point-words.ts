/** One moment of a game of Paxos, in words. Each call reads the current language, so callers redraw. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { StallReason } from '#shared/protocols/paxos/account/stalls.ts';
import type { TurningPoint } from '#shared/protocols/paxos/account/points.ts';
import { m } from '#messages';
import type { SummaryBeat } from '#client/replay/viewer/summary.ts';
import { letterLabel, pairSign } from '../words/letters.ts';
import { mistakeWords } from './mistake-words.ts';
import type { Narration } from './narration.ts';

/** Describes a turning point for a reader who doesn't see the board. */
export function turningPointWords(point: TurningPoint, telling: Narration): string {
  return point.type === 'stall' ? stallWords(point.stall, telling) : captionOf(point, telling).words;
}

export function captionOf(point: TurningPoint, telling: Narration): Pick<SummaryBeat, 'words' | 'seats' | 'tone'> {
  const { who, all } = telling;
  const { seq } = point;
  switch (point.type) {
    case 'asked': {
      const { officer, n } = point.ballot;
      return { words: m.dawn_asked({ who: who(officer, seq), n }), seats: [officer] };
    }
    case 'proposed': {
      const { value, ballot } = point;
      const { officer, report, gaveUp, n } = ballot;
      const by = who(officer, seq);
      if (report === null)
        return { words: m.dawn_proposed({ who: by, pair: pairSign({ n, value }) }), seats: [officer] };
      const params = { who: by, reporter: who(report.letter.from, report.sent), value };
      const words = gaveUp === null ? m.dawn_adopted(params) : m.dawn_gave_up({ ...params, wish: gaveUp });
      return { words, seats: [report.letter.from, officer] };
    }
    case 'outbid': {
      const { ballot, rival } = point.outbid;
      const names = { who: who(ballot.officer, ballot.seq), rival: who(rival.officer, rival.seq) };
      return {
        words: m.dawn_outbid({ ...names, n: ballot.n, higher: rival.n }),
        seats: [rival.officer, ballot.officer],
      };
    }
    case 'minority':
      return {
        words: m.dawn_minority({ who: all(point.votes), pair: pairSign(point.pair) }),
        seats: point.votes.map(({ seat }) => seat),
      };
    case 'chosen': {
      const params = { who: all(point.votes), pair: pairSign(point.pair) };
      const seats = point.votes.map(({ seat }) => seat);
      const isAgain = telling.account.chosen.some((one) => one.seq < seq);
      return point.before === null
        ? { words: (isAgain ? m.dawn_chosen_again : m.dawn_chosen)(params), seats, tone: 'chosen' }
        : // Those who accepted it may have kept every rule, so they aren't named.
          { words: m.dawn_conflict({ pair: params.pair, before: point.before }), seats: [], tone: 'warning' };
    }
    case 'proved': {
      const { officer, pair } = point.proof;
      // The seat may have changed hands between the proof and the announcement.
      const isBoth = point.announced !== null && who(officer, point.announced) === who(officer, seq);
      const params = { who: who(officer, seq), value: pair.value };
      const words =
        point.reports.length > 0
          ? m.dawn_proved_reports({ ...params, reporters: all(point.reports), pair: pairSign(pair) })
          : (isBoth ? m.dawn_proved_announced : m.dawn_proved)(params);
      return { words, seats: [officer], tone: 'known' };
    }
    case 'mistake':
      return { words: mistakeWords(point.mistake, telling), seats: [point.mistake.by as Seat], tone: 'warning' };
    case 'rain':
      return { words: telling.rained(point.seat), seats: [point.seat], tone: 'warning' };
    case 'sequel': {
      const { slip } = point;
      const words = slip.world ? m.verdict_forgot({ who: who(slip.by, seq) }) : mistakeWords(slip, telling);
      return { words, seats: [slip.by as Seat], tone: 'warning' };
    }
    case 'raid':
      return { words: telling.raided(point.seat, seq), seats: [point.seat], tone: 'warning' };
    case 'stall': {
      const { stall } = point;
      if (stall.type === 'captured' && isStorm(telling.account))
        return { ...telling.hitchBeat(stall), words: stallWords(stall, telling) };
      if ('sent' in stall) return telling.hitchBeat(stall);
      if ('seat' in stall) return { words: stallWords(stall, telling), seats: [stall.seat] };
      const seats = 'officer' in stall ? [stall.officer] : 'letter' in stall ? [stall.letter.from] : [];
      return { words: stallWords(stall, telling), seats };
    }
    case 'copied':
    case 'arrived': {
      const { letter, sent } = point.trail;
      const about = { from: who(letter.from, sent), to: who(letter.to, seq), letter: letterLabel(letter) };
      return {
        words: (point.type === 'copied' ? m.dawn_copied : m.dawn_arrived)(about),
        seats: [letter.from, letter.to],
      };
    }
  }
}

const isStorm = ({ fort }: Account): boolean => fort?.night === 'storm';

function stallWords(stall: StallReason, { account, who, all, hitch, raided }: Narration): string {
  const { seq } = stall;
  switch (stall.type) {
    case 'unasked':
      return account.fort === null ? m.dawn_unasked() : m.fort_unwritten();
    case 'duel':
      return m.dawn_duel({ who: all(stall.officers.map((seat) => ({ seat, seq }))), rounds: stall.rounds });
    case 'refused': {
      const isNeedless = account.slowMoves.some((one) => one.seq === seq && one.rule === 'L1');
      const about = { who: who(stall.letter.from, seq), officer: who(stall.letter.to, seq) };
      return (isNeedless ? m.dawn_refused_needlessly : m.dawn_refused)(about);
    }
    case 'too-few':
      return m.dawn_too_few({ who: who(stall.officer, seq) });
    case 'unproposed':
      return m.dawn_unproposed({ who: who(stall.officer, seq), n: stall.n });
    case 'unannounced':
      return (stall.isReported ? m.dawn_unannounced_reports : m.dawn_unannounced)({
        who: who(stall.officer, seq),
        value: stall.value,
      });
    case 'out-of-time':
      return m.dawn_out_of_time({ who: who(stall.seat, seq) });
    case 'captured': {
      const { letter, sent } = stall;
      if (!isStorm(account)) return hitch(stall);
      return m.fort_storm_took({ from: who(letter.from, sent), to: who(letter.to, seq), letter: letterLabel(letter) });
    }
    case 'cut-off':
      return raided(stall.officer, seq);
    default:
      return hitch(stall);
  }
}
