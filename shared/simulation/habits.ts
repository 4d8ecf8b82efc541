/** How a simulated student decides: which option they pick, and which move they try first. */
import { testOf } from '../class/game-evidence.ts';
import type { PlayerCommand } from '../paxos/play/commands.ts';
import { hintsOn } from '../paxos/play/help.ts';
import type { PlayerView } from '../paxos/play/view.ts';
import { isRequest } from '../paxos/letters.ts';
import { conceptOfRule, type Concept } from '../paxos/questions/concepts.ts';
import { TIMES, type PosedQuestion } from '../paxos/questions/question.ts';
import type { Dice } from '../game/dice.ts';
import { solve } from '../paxos/class/solve.ts';

/**
 * `cannot-tell` and `help-only` answer "I can't tell" wherever it is offered, and guess otherwise. `help-only` asks for
 * help before every move, and the other two guess their moves. A concept stands for a student who misunderstands it.
 */
export type Habit = 'correct' | 'guesser' | 'cannot-tell' | 'help-only' | 'idle' | Concept;

/** How often a student with a misconception errs on that concept, and on any other, in percent. */
const ERRS = { misunderstood: 80, other: 5 };

const isGuessing = (habit: Habit): boolean => habit === 'guesser' || habit === 'cannot-tell';

function errs(habit: Habit, concept: Concept, dice: Dice): boolean {
  return habit !== 'correct' && dice.below(100) < (habit === concept ? ERRS.misunderstood : ERRS.other);
}

export function optionFor(habit: Habit, question: PosedQuestion, dice: Dice): string {
  const ids = question.options.map(({ id }) => id);
  if ((habit === 'cannot-tell' || habit === 'help-only') && ids.includes('unknown')) return 'unknown';
  const right = solve(question)?.id;
  if (right === undefined || isGuessing(habit) || habit === 'help-only') return dice.pick(ids);
  return errs(habit, question.concept, dice) ? dice.pick(ids.filter((id) => id !== right)) : right;
}

/** The first attempt at a move whose correct form is `right`. */
export function moveFor(habit: Habit, view: PlayerView, right: PlayerCommand, dice: Dice): PlayerCommand {
  const concept = testOf(view, right)?.concept;
  if (concept === undefined || habit === 'help-only') return right;
  const wrong = variantsOf(view, right).filter((move) => hintsOn(view, move).length > 0);
  if (isGuessing(habit)) return dice.pick([right, ...wrong]);
  const typical = wrong.filter((move) =>
    hintsOn(view, move).some(({ rule }, i) => i === 0 && conceptOfRule(rule) === concept),
  );
  return typical.length > 0 && errs(habit, concept, dice) ? dice.pick(typical) : right;
}

/** Other ways to fill in the same form. Some of them are correct too. */
function variantsOf(view: PlayerView, move: PlayerCommand): readonly PlayerCommand[] {
  if (move.type === 'accept') return TIMES.slice(2, 5).map((value) => ({ ...move, value }));
  if (move.type === 'prepare') return [{ ...move, n: Math.max(1, view.proposer.highest - view.header.armies) }];
  const request = move.type === 'answer' ? view.received.get(move.re)?.letter : undefined;
  if (move.type !== 'answer' || request === undefined || !isRequest(request)) return [];
  const { promised, accepted } = view.notebook;
  const rejection: PlayerCommand = { ...move, entry: {}, reply: { kind: 'reject', promised } };
  const entry = { promised: request.n };
  if (request.kind === 'prepare') {
    const reports = accepted === null ? [null] : [accepted, null];
    return [
      rejection,
      ...reports.map((one): PlayerCommand => ({ ...move, entry, reply: { kind: 'promise', accepted: one } })),
    ];
  }
  const vote = { ...entry, accepted: { n: request.n, value: request.value } };
  return [rejection, ...[vote, {}].map((one): PlayerCommand => ({ ...move, entry: one, reply: { kind: 'accepted' } }))];
}
