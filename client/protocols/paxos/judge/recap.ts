/** A battle as its dawn tells it to one player: what came of it, and why their own rule exists. */
import { isProposer, type Seat } from '../../../../shared/engine/game/seats.ts';
import { causesIn } from '../../../../shared/engine/replay/account.ts';
import type { Account } from '../../../../shared/protocols/paxos/account/account.ts';
import {
  gameOf,
  votesFor,
  wishOf,
  type Ballot,
  type Game,
} from '../../../../shared/protocols/paxos/account/ballots.ts';
import type { Mistake } from '../../../../shared/protocols/paxos/account/mistakes.ts';
import {
  correctionOf,
  ownMoveIn,
  riskOf,
  type Correction,
  type OwnMove,
} from '../../../../shared/protocols/paxos/account/own-move.ts';
import { revealIn, type Point } from '../../../../shared/protocols/paxos/account/points.ts';
import type { LoneAttack } from '../../../../shared/protocols/paxos/account/lone-attack.ts';
import type { Verdict } from '../../../../shared/protocols/paxos/judge/verdict.ts';
import type { SessionRecord } from '../../../../shared/protocols/paxos/play/record.ts';
import type { SessionIndex } from '../../../../shared/protocols/paxos/replay/session-index.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { PreparedLine } from '../../../replay/viewer/prepared-lines.ts';
import { plainRecap, type Beat, type Recap, type Recapping } from '../../../replay/viewer/story.ts';
import { isOwnMove } from '../../../replay/viewer/voice.ts';
import { ruleWords } from '../../../ui/words/by-id.ts';
import { sentences } from '../../../ui/words/text.ts';
import { pairSign } from '../words/letters.ts';
import { beatOf, mistakeWords, tellingOf, type Telling } from './point-words.ts';
import { lossWords } from './story.ts';

/** The replay has the rest. */
const NAMED_MISTAKES = 3;

export function recapOf(index: SessionIndex, verdict: Verdict, account: Account, seat: Seat | null): Recapping {
  const [record, game] = [index as SessionRecord, gameOf(index, verdict)];
  const isOwn = (seq: number): boolean => seat !== null && isOwnMove(account, { seat, seq });
  const culprits = culpritsIn(account);
  const mistake = [...culprits, ...account.mistakes].find(({ by, seq }) => by === seat && isOwn(seq));
  const hasLoss = account.armies.some(({ value }) => value !== null && value !== account.attacked);
  const risk = seat !== null && mistake && !hasLoss ? riskOf(record, verdict, seat, mistake.seq) : null;
  const correction = mistake ? correctionOf(record, mistake.seq) : null;
  const hasRefusedNeedlessly = verdict.violations.some(
    ({ by, rule, seq }) => rule === 'L1' && by === seat && isOwn(seq),
  );
  const isBroken = account.outcome === 'broken';
  const revealed = account.isScene ? [] : revealIn(game, [...culprits, ...account.mistakes], seat);
  const move = seat === null || mistake ? null : ownMoveIn(record, verdict, seat, isOwn);
  return (story, reader) => {
    const telling = tellingOf(account, reader);
    const why =
      seat === null || !account.won || account.isScene
        ? []
        : [lostTimeWords(game, seat, telling) ?? wonTimeWords(game, seat, telling)].flat();
    const first = isBroken ? firstChoiceWords(revealed, telling) : [];
    const plain = why.length === 0 || account.ending !== 'together' ? story.cause : story.cause.slice(0, 1);
    const harmless = account.won ? account.mistakes.slice(0, 1).filter((one) => one !== mistake) : [];
    const cause =
      culprits.length > 0
        ? [account.isParted ? lossWords(account) : (story.charge ?? []), ...culpritWords(culprits, telling), first]
        : [...plain.slice(0, 1), ...harmless.map((one) => mistakeWords(one, telling)), ...plain.slice(1), why];
    const own = mistake &&
      correction && {
        isMistake: true,
        move: sentences([
          !culprits.includes(mistake) && mistakeWords(mistake, telling),
          rightMoveWords(mistake, correction, game),
        ]),
        claim: isBroken && correction.agrees ? m.own_would_hold() : risk && m.own_risk({ harm: harmWords(risk) }),
        line: isBroken && correction.agrees ? { corrects: mistake.seq } : risk && prepared(risk),
        reason: mistake.rule === 'O7' || mistake.rule === 'O8' ? m.own_unproven_why() : ruleWords(mistake.rule, 'why'),
      };
    return {
      cause: [...new Set(cause.flat()), ...(hasRefusedNeedlessly ? [m.own_needless_refusal()] : [])],
      own: own ?? (move ? moveWords(move, hasLoss) : plainRecap(story).own),
      beats: revealed.map((point) => revealBeat(point, game, telling)),
      red: redWords(index, account),
    };
  };
}

/** The mistakes that broke agreement, or else sent an army to its loss or to the wrong time. */
function culpritsIn(account: Account): readonly Mistake[] {
  const { outcome, blame, mistakes, armies, chosen, attacked } = account;
  if (blame.some(({ world }) => world)) return [];
  if (outcome === 'broken') return mistakes.filter(({ seq }) => causesIn(account).some((one) => one.seq === seq));
  const stray = armies.filter(
    ({ value, basis }) => value !== null && (value !== chosen[0]?.value || (attacked === null && basis === 'guess')),
  );
  return [...new Set(stray.map(({ value }) => value))].flatMap(
    (time) => mistakes.find(({ severity, value }) => severity === 'belief' && value === time) ?? [],
  );
}

function culpritWords(culprits: readonly Mistake[], telling: Telling): readonly string[] {
  const [move = '', ...more] = new Set(culprits.map((one) => mistakeWords(one, telling)));
  // The only scene that lets this rule be broken also orders it.
  if (telling.account.isScene && culprits.every(({ by, rule }) => by === 'P1' && rule === 'O4'))
    return [move, m.dawn_as_scripted()];
  return [m.dawn_culprit({ count: culprits.length, move }), ...more].slice(0, NAMED_MISTAKES);
}

/** Why the time that an officer wanted, or that a general accepted, isn't the chosen one. */
function lostTimeWords(game: Game, seat: Seat, { who }: Telling): string | null {
  const { ballots, quorum, verdict, index } = game;
  const [chosen] = verdict.chosen;
  const winner = ballots.find(({ n }) => n === chosen?.n);
  if (chosen === undefined || winner === undefined) return null;
  for (const { officer, n, proposal, report } of ballots.toReversed()) {
    if (proposal === null || proposal.value === chosen.value || n > chosen.n) continue;
    const votes = votesFor(game, { n, value: proposal.value });
    const about = { value: proposal.value, count: votes.length, quorum, n, higher: chosen.n };
    if (officer === seat && report === null) return m.own_time_outbid(about);
    if (votes.some(({ by }) => by === seat)) return m.own_vote_outbid(about);
  }
  const wish = isProposer(seat) ? wishOf(index.header, seat) : null;
  const origin = ballots.find(({ proposal }) => proposal?.value === chosen.value);
  if (wish === null || wish === chosen.value || origin?.officer === seat) return null;
  const report = ballots.find((one) => one.officer === seat && one.proposal?.value === chosen.value)?.report;
  const about = { wish, value: chosen.value };
  return report ? m.own_time_yielded({ ...about, who: who(report.letter.from, report.sent) }) : m.own_time_late(about);
}

const isFree = ({ promises }: Ballot, { quorum }: Game): boolean =>
  promises.filter(({ letter }) => letter.accepted === null).length >= quorum;

/** Why the chosen time could be proposed. A higher number is never the reason. */
function wonTimeWords(game: Game, seat: Seat, { account, who, all }: Telling): readonly string[] {
  const [chosen] = account.chosen;
  if (chosen === undefined || account.mistakes.some(({ severity }) => severity === 'unsafe')) return [];
  const { value } = chosen;
  const rounds = game.ballots.filter(({ n, proposal }) => n <= chosen.n && proposal?.value === value);
  const ballot = rounds.findLast(({ officer }) => officer === seat) ?? rounds.find(({ n }) => n === chosen.n);
  if (!ballot?.proposal) return [];
  if (!isFree(ballot, game)) return ballot.officer === seat ? [m.own_time_reported({ value })] : [];
  const rivals = game.ballots.flatMap(({ n, proposal }) => {
    if (proposal === null || proposal.value === value || n > ballot.n) return [];
    const pair = { n, value: proposal.value };
    const votes = votesFor(game, pair).map(({ by, seq }) => ({ seat: by, seq }));
    return votes.length === 0 ? [] : m.own_time_rival({ who: all(votes), pair: pairSign(pair) });
  });
  return [m.own_time_free({ who: who(ballot.officer, ballot.proposal.seq), value }), ...rivals.slice(-1)];
}

function firstChoiceWords(points: readonly Point[], { all }: Telling): readonly string[] {
  const first = points.find((point) => point.type === 'chosen');
  return first ? [m.dawn_chosen_first({ ...first.pair, who: all(first.votes) })] : [];
}

function revealBeat(point: Point, game: Game, telling: Telling): Beat {
  const { account, who, all } = telling;
  const beat = { ...point, ...beatOf(point, telling) };
  if (point.type === 'proposed' && isFree(point.ballot, game))
    return { ...beat, words: m.dawn_free({ who: who(point.ballot.officer, point.seq), value: point.value }) };
  if (point.type === 'chosen' && point.before === null && account.known.every(({ seq }) => seq > point.seq))
    return { ...beat, words: m.dawn_chosen_unseen({ who: all(point.votes), pair: pairSign(point.pair) }) };
  return beat;
}

/** The rarer mistakes get their rule's general advice. */
function rightMoveWords({ rule, letter, value, ignored }: Mistake, { move }: Correction, { quorum }: Game): string {
  const reply = move?.type === 'answered' ? move.reply : null;
  if (reply?.kind === 'reject' && reply.promised > reply.n) return m.own_right_refuse(reply);
  if (reply?.kind === 'promise' && reply.accepted && ['G4', 'G5', 'G6'].includes(rule))
    return m.own_right_report({ n: reply.n, pair: pairSign(reply.accepted) });
  if (ignored) return m.own_right_propose(ignored.pair);
  if ((rule === 'O1' || rule === 'O2') && letter?.kind === 'accept') return m.own_right_wait({ n: letter.n, quorum });
  if ((rule === 'O7' || rule === 'O8') && value !== undefined) return m.own_right_prove({ value, quorum });
  return ruleWords(rule, 'right');
}

const prepared = ({ from, record }: LoneAttack): PreparedLine => ({
  after: from - 1,
  events: record.events.filter(({ seq }) => seq >= from),
});

const harmWords = ({ army, value }: LoneAttack): string => m.own_harm({ army, value });

function moveWords({ kind, n, value, instead = '', sideLine }: OwnMove, hasLoss: boolean): Recap['own'] {
  const [move, reason, claim] = (
    {
      refused: [m.own_refused, m.own_refused_why, m.own_if_accepted],
      reported: [m.own_reported, m.own_reported_why, m.own_if_hidden],
      highest: [m.own_highest, m.own_highest_why, m.own_if_proposed],
      adopted: [m.own_adopted, m.own_adopted_why, m.own_if_kept],
      copy: [m.own_copy, m.own_waited_why, m.own_if_hurried],
      stale: [m.own_stale, m.own_stale_why, m.own_if_hurried],
      waited: [m.own_waited, m.own_waited_why, m.own_if_hurried],
      unproven: [m.own_unproven, m.own_unproven_why, m.own_if_announced],
      accepted: [m.own_accepted, m.own_accepted_why, null],
      promised: [m.own_promised, m.own_refused_why, null],
      asked: [m.own_asked, m.own_waited_why, null],
    } as const
  )[kind];
  const about = { n, value, instead };
  return {
    isMistake: false,
    move: move(about),
    claim: sideLine && claim ? claim({ ...about, harm: hasLoss ? m.own_harm_too() : harmWords(sideLine) }) : null,
    line: sideLine && claim && prepared(sideLine),
    reason: reason(),
  };
}

/** A letter that was stopped and let go in the same instant doesn't count. */
function countHeld(events: SessionIndex['events']): number {
  const stopped = new Map<string, number>();
  for (const event of events) {
    if (event.type !== 'departed' && event.type !== 'diverted') continue;
    if (event.due === null) stopped.set(event.letter, event.at);
    else if (stopped.get(event.letter) === event.at) stopped.delete(event.letter);
  }
  return stopped.size;
}

function redWords({ header, events }: SessionIndex, { stars, outcome, isParted }: Account): string | null {
  const count = countHeld(events);
  if (header['ambush'] === undefined || count === 0) return null;
  if (stars.agreed && stars.clean) return m.dawn_cunning_lost({ count });
  return (outcome === 'broken' || isParted ? m.dawn_cunning_won : m.dawn_cunning_tried)({ count });
}
