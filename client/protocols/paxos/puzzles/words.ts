/** What happens in a puzzle's game, in the reader's language: moves, goals, hints and the reasons for a loss. */
import type { ReplyDraft } from '#shared/protocols/paxos/answer.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import { acceptorOf, proposerOf } from '#shared/engine/game/seats.ts';
import { obstaclesIn, type PuzzleHint, type OfficerObstacle } from '#shared/protocols/paxos/puzzles/advice.ts';
import type { Challenge, RedArmyGoal } from '#shared/protocols/paxos/puzzles/challenge.ts';
import { hasNumbers, hasPromises, type Plan } from '#shared/protocols/paxos/puzzles/plan.ts';
import {
  generalIn,
  officerIn,
  opening,
  type General,
  type Move,
  type PaxosPosition,
  type Setup,
} from '#shared/protocols/paxos/puzzles/position.ts';
import { m } from '#messages';
import { seatLabel } from '#client/ui/words/seats.ts';
import { ballotLabel, kindWords } from '../words/letters.ts';
import { capitalised, listed, sentences } from '#client/ui/words/text.ts';

/** "#1 06:00", or the time alone in a plan without numbers. */
export function proposalLabel(plan: Plan, { n, value }: Pair): string {
  return hasNumbers(plan) ? `${ballotLabel(n)} ${value}` : value;
}

export function reportLabel(plan: Plan, accepted: Pair | null): string {
  return accepted === null ? m.puzzle_vote_none() : proposalLabel(plan, accepted);
}

export function replyLabel(plan: Plan, reply: ReplyDraft): string {
  return reply.kind === 'promise' ? reportLabel(plan, reply.accepted) : kindWords(reply.kind);
}

const generalsWords = (generals: readonly number[]): string =>
  generals.length === 1 ? seatLabel(acceptorOf(generals[0] ?? 0)) : m.puzzle_generals({ list: listed(generals) });
const seatOf = ({ officer, general }: Move): string =>
  seatLabel(general === undefined ? proposerOf(officer) : acceptorOf(general));

export function turnWords(setup: Setup, positions: readonly PaxosPosition[]): string {
  const { plan } = setup;
  const [before = opening(setup), after = before] = positions.slice(-2);
  if (after.last === null) return '';
  const { move, request, reply, chose } = after.last;
  if (move.kind === 'raid') {
    if (move.general === undefined) return m.puzzle_turn_restart({ ...officerIn(after, move.officer), ...move });
    const left = generalIn(after, move.general);
    const { promised, accepted } = generalIn(before, move.general);
    const isIntact = left.promised === promised && left.accepted === accepted;
    return (isIntact ? m.puzzle_turn_raid_intact : m.puzzle_turn_raid)(move);
  }
  if (move.kind === 'cut') return capitalised(m.puzzle_turn_cut({ who: seatOf(move) }));
  const { officer, general } = move as Move & { readonly officer: number };
  const { n, value } = officerIn(after, officer);
  const isPrepare = value === null || request?.value === null;
  const proposal = isPrepare ? ballotLabel(n) : proposalLabel(plan, { n, value });
  if (general === undefined) return (value === null ? m.puzzle_turn_ask : m.puzzle_turn_propose)({ officer, proposal });
  const mind = generalIn(before, general);
  if (reply?.kind === 'reject') return m.puzzle_turn_refuse({ general, proposal, reason: refusalWords(plan, mind) });
  if (reply?.kind === 'promise') {
    const report = reportWords(plan, general, n, reply.accepted);
    const again = move.kind === 'late' ? lateLetterWords(before, move) : m.puzzle_turn_copy({ general });
    if (move.kind === 'late' && request !== undefined) return sentences([again, report]);
    return sentences([request === undefined ? again : report, reactionWords(before, after, officer)]);
  }
  const vote =
    mind.accepted === null
      ? m.puzzle_turn_accept({ general, proposal })
      : m.puzzle_turn_switch({ general, proposal, earlier: proposalLabel(plan, mind.accepted) });
  return sentences([vote, chose && m.puzzle_turn_chosen(chose)]);
}

/** Describes the arrival of a delayed letter, given the position in which it was still on its road. */
export function lateLetterWords(before: PaxosPosition, { officer = 0, general = 0 }: Move): string {
  const { kind, n = 0 } = officerIn(before, officer).stragglers.find((one) => one.general === general) ?? {};
  return (kind === 'prepare' ? m.puzzle_turn_late_prepare : m.puzzle_turn_late_promise)({ general, n });
}

function refusalWords(plan: Plan, { promised, accepted, hasSwitched }: General): string {
  if (plan.accept === 'first' && accepted !== null)
    return m.puzzle_because_holds({ proposal: proposalLabel(plan, accepted) });
  if (promised === 0 && plan.accept === 'promised') return m.puzzle_because_unpromised();
  if (hasSwitched) return m.puzzle_because_switched();
  if (hasPromises(plan) || accepted === null) return m.puzzle_because_promised({ n: promised });
  return m.puzzle_because_holds({ proposal: proposalLabel(plan, accepted) });
}

function reportWords(plan: Plan, general: number, n: number, accepted: Pair | null): string {
  if (accepted === null)
    return (hasPromises(plan) ? m.puzzle_turn_promise_none : m.puzzle_turn_report_none)({ general, n });
  const report = proposalLabel(plan, accepted);
  return (hasPromises(plan) ? m.puzzle_turn_promise : m.puzzle_turn_report)({ general, n, report });
}

/** Describes how an officer reacts to a reply. Null if it only counts the reply, which the board shows. */
function reactionWords(before: PaxosPosition, after: PaxosPosition, officer: number): string | null {
  const { heard } = officerIn(after, officer);
  if (after.last?.proposed === undefined)
    return heard.length === officerIn(before, officer).heard.length ? m.puzzle_turn_ignored({ officer }) : null;
  const { value, from } = after.last.proposed;
  if (from !== null) return m.puzzle_turn_adopts({ officer, value, general: from });
  const hasReport = heard.some(({ accepted }) => accepted !== null);
  return (hasReport ? m.puzzle_turn_own_anyway : m.puzzle_turn_own)({ officer, value });
}

export function puzzleGoalWords(goal: RedArmyGoal, position?: PaxosPosition): string {
  switch (goal.kind) {
    case 'split':
      return m.puzzle_goal_split();
    case 'deadlock':
    case 'outage':
      return m.puzzle_goal_deadlock();
    case 'stall':
      return m.puzzle_goal_stall({ count: goal.rounds, done: position?.spoiled ?? 0 });
    case 'choose':
      return m.puzzle_goal_choose(goal);
  }
}

/** The goal and the powers of an attack on a repair, which may differ from the puzzle's. */
export function powerWords({ goal, cast: { powers = {} } }: Challenge): string {
  if (powers.cut !== undefined) return m.puzzle_power_cut();
  if (powers.copy !== undefined) return m.puzzle_power_copy({ count: powers.copy });
  return goal.kind === 'split' ? m.puzzle_power_split() : '';
}

export function obstacleWords(plan: Plan, obstacle: OfficerObstacle): string {
  if (obstacle.kind === 'heard') return m.puzzle_must_adopt(obstacle);
  if (obstacle.kind !== 'refused')
    return (obstacle.kind === 'adopted' ? m.puzzle_adopted : m.puzzle_will_adopt)(obstacle);
  const { officer, n, value, generals } = obstacle;
  const proposal = value === null ? ballotLabel(n) : proposalLabel(plan, { n, value });
  const params = { officer, proposal, generals: generalsWords(generals) };
  if (hasPromises(plan)) return m.puzzle_refused_promise(params);
  return (plan.accept === 'higher' ? m.puzzle_refused_higher : m.puzzle_refused)(params);
}

/** Why a game can't be won. Its last position is the first lost one, and the words are also true of `now`, which may be later. */
export function lossWords(challenge: Challenge, positions: readonly PaxosPosition[], now: PaxosPosition): string {
  const [before = opening(challenge), after = before] = positions.slice(-2);
  const [choice] = after.chosen;
  if (challenge.goal.kind !== 'split' && choice !== undefined) return m.puzzle_loss_chosen(choice);
  const move = after.last?.move;
  if (move?.kind === 'raid' && move.general === undefined) return m.puzzle_loss_restart();
  if (move?.kind === 'raid' || move?.kind === 'copy')
    return (move.kind === 'raid' ? m.puzzle_loss_raid : m.puzzle_loss_copy)();
  if (move?.kind === 'cut') return m.puzzle_loss_cut({ who: seatOf(move) });
  const describe = (obstacle: OfficerObstacle): string => obstacleWords(challenge.plan, obstacle);
  const known = obstaclesIn(challenge, before).map(describe);
  const obstacles = obstaclesIn(challenge, after);
  // If no obstacle is new, blame an older one, which became decisive when another time was chosen.
  const decisive = obstacles.find((one) => !known.includes(describe(one))) ?? (after.last?.chose && obstacles[0]);
  const standing = obstaclesIn(challenge, now).find(({ officer }) => officer === decisive?.officer);
  return standing === undefined ? tooEarlyWords(challenge, after) : describe(standing);
}

/** The move hasn't stopped any officer yet, but a win needs it to come at another moment. */
function tooEarlyWords({ plan }: Setup, { last }: PaxosPosition): string {
  const { officer = 0, general = 0 } = last?.move ?? {};
  if (last?.reply?.kind === 'accepted') return m.puzzle_loss_accepted({ general });
  if (last?.reply?.kind !== 'promise') return m.puzzle_loss_spent();
  return m.puzzle_loss_heard({ officer, general, report: reportLabel(plan, last.reply.accepted) });
}

export function puzzleHintWords(plan: Plan, hint: PuzzleHint): string {
  switch (hint.kind) {
    case 'choices': {
      const choices = hint.choices.map((choice) =>
        m.puzzle_hint_choice({ proposal: proposalLabel(plan, choice), generals: generalsWords(choice.by) }),
      );
      return m.puzzle_hint_ending({ count: hint.moves, ending: choices.join(m.puzzle_hint_then()) });
    }
    case 'stuck': {
      const votes = hint.votes.map(({ general, accepted }) =>
        m.puzzle_hint_holds({ general, report: reportLabel(plan, accepted) }),
      );
      if (votes.length === 0) return m.puzzle_hint_cut({ count: hint.moves });
      return m.puzzle_hint_ending({ count: hint.moves, ending: listed(votes) });
    }
    case 'refusal':
      return m.puzzle_hint_refusal({ count: hint.moves, officer: hint.officer, general: hint.general });
    case 'hears': {
      const reports = hint.heard.map(({ general, accepted }) =>
        m.puzzle_hint_report({ general, report: reportLabel(plan, accepted) }),
      );
      return m.puzzle_hint_hears({ officer: hint.officer, reports: reports.join(m.puzzle_hint_then()) });
    }
    case 'power':
      return m.puzzle_hint_power({ move: moveWords(hint.move) });
    case 'move':
      return m.puzzle_hint_move({ move: moveWords(hint.move) });
  }
}

function moveWords(move: Move): string {
  switch (move.kind) {
    case 'start':
      return m.puzzle_move_start(move);
    case 'deliver':
      return m.puzzle_move_deliver(move);
    case 'copy':
      return m.puzzle_move_copy(move);
    case 'late':
      return m.puzzle_move_late(move);
    case 'raid':
      return m.puzzle_move_raid({ who: seatOf(move) });
    case 'cut':
      return m.puzzle_move_cut({ who: seatOf(move) });
  }
}
