/** A Paxos puzzle's film: its highlighted moves, its prediction questions, and who gave the orders at dawn. */
import type { SessionRecord } from '#shared/engine/game/record.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { isProtocolEvent } from '#shared/protocols/paxos/play/record.ts';
import { moveId } from '#shared/protocols/paxos/puzzles/moves.ts';
import { hasPhaseOne } from '#shared/protocols/paxos/puzzles/plan.ts';
import {
  generalIn,
  officerIn,
  timesChosen,
  type PaxosPosition,
  type Setup,
} from '#shared/protocols/paxos/puzzles/position.ts';
import { m } from '#messages';
import type { MovePrediction } from '#client/learning/puzzles/kit.ts';
import type { ChosenNews } from '#client/learning/puzzles/board-position.ts';
import { ballotLabel } from '../words/letters.ts';
import { lateLetterWords, proposalLabel, turnWords } from './words.ts';

export function highlight(setup: Setup, positions: readonly PaxosPosition[]): string | null {
  const position = positions.at(-1);
  if (!position?.last) return null;
  const { move, request, reply, proposed, chose } = position.last;
  const { officer = 0, general = 0 } = move;
  if (chose) return (timesChosen(position).length > 1 ? m.puzzle_short_chosen_too : m.puzzle_turn_chosen)(chose);
  const before = positions.at(-2) ?? position;
  if (move.kind === 'start')
    return before.powers.timeout === position.powers.timeout ? null : m.puzzle_short_timeout({ officer });
  if (move.kind === 'late') return lateLetterWords(before, move);
  if (move.kind === 'raid' && general > 0) return m.puzzle_short_raid({ general });
  if (move.kind === 'copy') return m.puzzle_turn_copy({ general });
  if (move.kind !== 'deliver') return turnWords(setup, positions);
  // Going back to a lower number is what an unraised promise allows, and it is easy to miss on the board.
  const held = generalIn(before, general).accepted;
  if (reply?.kind === 'accepted' && request && held && request.n < held.n) return turnWords(setup, positions);
  if (reply?.kind === 'reject' && request) {
    const { n, value } = request;
    const proposal = value === null ? ballotLabel(n) : proposalLabel(setup.plan, { n, value });
    return m.puzzle_short_refuse({ general, proposal });
  }
  if (proposed === undefined) return null;
  const { value, from } = proposed;
  if (from !== null) return m.puzzle_short_adopts({ officer, value });
  return position.chosen.some((one) => one.value !== value) ? m.puzzle_short_proposes({ officer, value }) : null;
}

const MAX_OPTIONS = 3;

/**
 * Asks about an accept letter that its general has a reason to refuse or that shows the repair at work, or about a reply
 * that may make an officer propose after some general has accepted a time.
 */
export function predictionOf(
  { plan }: Setup,
  positions: readonly PaxosPosition[],
  isTurningPoint: boolean,
): MovePrediction | null {
  const [before, after] = positions.slice(-2);
  const { move, request, reply, proposed } = after?.last ?? {};
  if (before === undefined || move?.officer === undefined || move.general === undefined) return null;
  const { officer, general } = move;

  if (request?.value) {
    const { n, value } = request;
    const { promised, accepted } = generalIn(before, general);
    const holdsAnother = accepted !== null && accepted.value !== value;
    const isAccepted = reply?.kind === 'accepted';
    if (isAccepted && !isTurningPoint && promised <= n && (hasPhaseOne(plan) || !holdsAnother)) return null;
    const about = { general, proposal: proposalLabel(plan, { n, value }) };
    const accepts = m.puzzle_predict_accept();
    const refuses = m.puzzle_predict_refuse();
    return {
      move: moveId(move),
      question: m.puzzle_predict_general(about),
      options: [accepts, refuses],
      answer: isAccepted ? accepts : refuses,
      outcome: isAccepted ? m.puzzle_turn_accept(about) : m.puzzle_short_refuse(about),
    };
  }

  const held = positions.flatMap(({ generals }) => generals.flatMap(({ accepted }) => accepted?.value ?? []));
  const isRepeat = move.kind !== 'deliver' && request === undefined;
  if (held.length === 0 || (proposed === undefined && !isRepeat)) return null;
  const waits = m.puzzle_predict_nothing();
  const answer = proposed?.value ?? waits;
  const options = [...new Set([answer, officerIn(before, officer).wish, ...held, waits])].slice(0, MAX_OPTIONS);
  return {
    move: moveId(move),
    question: (isRepeat ? m.puzzle_predict_repeat : m.puzzle_predict_officer)({ officer, general }),
    options: [...options.filter((one) => one !== waits).sort(), ...options.filter((one) => one === waits)],
    answer,
    outcome:
      proposed === undefined
        ? m.puzzle_predict_waits({ officer })
        : proposed.from === null
          ? m.puzzle_turn_propose({ officer, proposal: answer })
          : m.puzzle_short_adopts({ officer, value: answer }),
  };
}

/** Explains why an army attacks at a time that its own officer didn't propose, and why another stays behind. */
export function dawnNewsOf(record: SessionRecord, { generals }: PaxosPosition): ChosenNews | null {
  const events = record.events.filter(isProtocolEvent);
  const letters = events.flatMap((one) => (one.type === 'sent' && one.letter.kind === 'announce' ? [one.letter] : []));
  const [first] = letters;
  if (first === undefined) return null;
  const news = m.puzzle_dawn_announced({ officer: armyOf(first.from), value: first.value });
  const army = generals.findIndex(({ isCut }) => isCut) + 1;
  return { reason: army === 0 ? news : m.puzzle_dawn_cut({ news, army }), told: letters.map(({ to }) => to) };
}
