/** The plans of two-phase commit's puzzles and what happens in their games, in the reader's language. */
import { decisionIn } from '#shared/protocols/two-phase-commit/letters.ts';
import type { LineId, Types } from '#shared/protocols/two-phase-commit/puzzles/model.ts';
import {
  campIn,
  GAME,
  generalsIn,
  seatOfCamp,
  type Challenge,
  type Move,
  type TwoPhasePosition,
} from '#shared/protocols/two-phase-commit/puzzles/position.ts';
import { m } from '#messages';
import { terms } from '#client/platform/i18n/terms.svelte.ts';
import type { PlanSection } from '#client/ui/parts/plan-sections.ts';
import type { Hint } from '#client/learning/puzzles/kit.ts';
import { capitalised, sentences } from '#client/ui/words/text.ts';
import { cast } from '../cast.ts';
import { kindWords } from '../words.ts';

const COMMIT = {
  majority: m.tpc_puzzle_plan_commit_majority,
  'quiet-majority': m.tpc_puzzle_plan_commit_quiet_majority,
  letters: m.tpc_puzzle_plan_commit_letters,
  all: m.tpc_puzzle_plan_commit_all,
};
const DOUBT = {
  leave: m.tpc_puzzle_plan_doubt_leave,
  'leave-later': m.tpc_puzzle_plan_doubt_leave_later,
  attack: m.tpc_puzzle_plan_doubt_attack,
  wait: m.tpc_puzzle_plan_doubt_wait,
};

/** The plan's pseudocode: the lines that the puzzle is about, and any others that the game has run so far. */
export function planOf(challenge: Challenge, positions: readonly TwoPhasePosition[] = []): readonly PlanSection[] {
  const { plan } = challenge;
  const shown = new Set<LineId>([
    'prepare',
    'commit',
    'vote',
    ...(isAboutDoubt(challenge) ? (['follow', 'ask', 'doubt'] as const) : []),
    ...positions.flatMap((position) => linesRun(position)),
  ]);
  const line = (id: LineId, text: string, term = ''): PlanSection['lines'] =>
    shown.has(id) ? [{ id, text, term }] : [];
  return [
    {
      name: m.tpc_puzzle_plan_officer(),
      term: terms.textbook ? '' : m.tpc_puzzle_plan_term_coordinator(),
      lines: [
        line('prepare', m.tpc_puzzle_plan_prepare(), m.tpc_puzzle_plan_term_first()),
        line('commit', COMMIT[plan.commit](), m.tpc_puzzle_plan_term_second()),
        line('abort', m.tpc_puzzle_plan_abort(), m.tpc_puzzle_plan_term_second()),
        line('give-up', m.tpc_puzzle_plan_give_up()),
      ].flat(),
    },
    {
      name: m.tpc_puzzle_plan_general(),
      term: terms.textbook ? '' : m.tpc_puzzle_plan_term_participant(),
      lines: [
        line('vote', m.tpc_puzzle_plan_vote(), m.tpc_puzzle_plan_term_first()),
        line('follow', m.tpc_puzzle_plan_follow(), m.tpc_puzzle_plan_term_second()),
        line('unvoted', m.tpc_puzzle_plan_unvoted()),
        line('ask', m.tpc_puzzle_plan_ask()),
        line('doubt', DOUBT[plan.doubt](), m.tpc_puzzle_plan_term_doubt()),
      ].flat(),
    },
  ];
}

/** Only a raid can leave a general with nobody to tell it the decision. */
export const isAboutDoubt = ({ powers }: Challenge): boolean => powers.raid > 0;

/** The camp that told a general the decision when it asked around, if one did. */
function informant({ acts }: TwoPhasePosition): string | null {
  const answer = acts.findLast((act) => act.type === 'answered');
  return answer === undefined || answer.reply?.kind === 'unsure' ? null : cast.label(answer.by);
}

function linesRun(position: TwoPhasePosition): readonly LineId[] {
  const { move, acts } = position;
  if (move === null) return ['prepare'];
  if (move.kind === 'raid') return [];
  if (move.kind === 'deliver') return [acts.some(({ type }) => type === 'answered') ? 'vote' : 'follow'];
  const hasAborted = campIn(position, 0).state === 'aborted';
  if (move.kind !== 'time-out') return [hasAborted ? 'abort' : 'commit'];
  if (move.camp === 0) return [hasAborted ? 'give-up' : 'commit'];
  if (!campIn(position, move.camp).hasPromised) return ['unvoted'];
  // A camp that was still free to abort has done so on being asked.
  const asked = acts.flatMap((act) => (act.type === 'wrote' && act.by !== seatOfCamp(move.camp) ? [act.by] : []));
  if (asked.length > 0) return ['ask', asked.includes(seatOfCamp(0)) ? 'give-up' : 'unvoted'];
  return informant(position) === null ? ['ask', 'doubt'] : ['ask'];
}

const nameOf = (letter: { readonly kind: string } | null): string => (letter === null ? '' : kindWords(letter.kind));

export function turnWords(challenge: Challenge, positions: readonly TwoPhasePosition[]): string {
  const [before = GAME.opening(challenge), after = before] = positions.slice(-2);
  if (after.move === null) return '';
  const { kind, camp } = after.move;
  const who = cast.label(seatOfCamp(camp));
  const { letter, vote, state } = campIn(before, camp);
  const both = (first: string, second: string): string => sentences([capitalised(first), second]);
  switch (kind) {
    case 'raid':
      return m.tpc_puzzle_turn_raid({ who });
    case 'copy':
      return both(m.tpc_puzzle_turn_copy({ who }), reactionWords(before, after, 0));
    case 'vote':
      return both(m.tpc_puzzle_turn_vote({ who, letter: nameOf(vote) }), reactionWords(before, after, 0));
    case 'deliver': {
      const arrival = m.tpc_puzzle_turn_deliver({ who, letter: nameOf(letter) });
      if (letter?.kind !== 'prepare') return both(arrival, reactionWords(before, after, camp));
      return both(arrival, campIn(after, camp).hasPromised ? m.tpc_puzzle_then_yes() : m.tpc_puzzle_then_no());
    }
    case 'time-out': {
      const other = informant(after);
      const first =
        state === 'working'
          ? m.tpc_puzzle_turn_time_out({ who })
          : other === null
            ? m.tpc_puzzle_turn_unanswered({ who })
            : m.tpc_puzzle_turn_answered({ who, other });
      return both(first, reactionWords(before, after, camp));
    }
  }
}

function reactionWords(before: TwoPhasePosition, after: TwoPhasePosition, camp: number): string {
  if (decisionIn(campIn(before, camp).state) !== null) return m.tpc_puzzle_then_too_late();
  const decision = decisionIn(campIn(after, camp).state);
  if (decision === null) return camp === 0 ? m.tpc_puzzle_then_needs_more() : m.tpc_puzzle_then_waits();
  if (camp === 0) return m.tpc_puzzle_then_decides({ letter: kindWords(decision) });
  return decision === 'commit' ? m.tpc_puzzle_then_attacks({ army: camp }) : m.tpc_puzzle_then_leaves({ army: camp });
}

export function lossWords(challenge: Challenge, positions: readonly TwoPhasePosition[]): string {
  const { move, camps } = positions.at(-1) ?? GAME.opening(challenge);
  if (move?.kind === 'raid') return m.tpc_puzzle_loss_raid();
  return camps.some(({ state }) => state === 'committed') ? m.tpc_puzzle_loss_commit() : m.tpc_puzzle_loss_abort();
}

/** A move as an instruction, without a capital letter. */
export function moveWords({ kind, camp }: Move, position: TwoPhasePosition): string {
  const who = cast.label(seatOfCamp(camp));
  const { letter, vote } = campIn(position, camp);
  if (kind === 'deliver') return m.tpc_puzzle_move_deliver({ who, letter: nameOf(letter) });
  if (kind === 'vote') return m.tpc_puzzle_move_vote({ who, letter: nameOf(vote) });
  return { copy: m.tpc_puzzle_move_copy, 'time-out': m.tpc_puzzle_move_time_out, raid: m.tpc_puzzle_move_raid }[kind]({
    who,
  });
}

export function hints(
  challenge: Challenge,
  position: TwoPhasePosition,
  solution: readonly Move[],
): readonly Hint<Types>[] {
  const end = GAME.positionsOf(challenge, solution, position).at(-1) ?? position;
  const armyThat = (state: string): number => generalsIn(end).find((army) => campIn(end, army).state === state) ?? 0;
  const ending = m.tpc_puzzle_hint_ending({ attacks: armyThat('committed'), leaves: armyThat('aborted') });
  const later = solution.slice(1).filter(({ kind }) => kind !== 'deliver' && kind !== 'vote');
  return [
    { text: m.puzzle_hint_ending({ count: solution.length, ending }) },
    ...later.slice(0, 1).map((move) => ({ text: m.puzzle_hint_power({ move: moveWords(move, position) }) })),
    ...solution.slice(0, 1).map((move) => ({ text: m.puzzle_hint_move({ move: moveWords(move, position) }), move })),
  ];
}
