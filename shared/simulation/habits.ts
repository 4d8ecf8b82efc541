/** How a simulated student decides: which option they pick, and which move they try first. */
import { isOwn, type PosedClassQuestion, type PosedOwnQuestion } from '../class/base/questions.ts';
import { playedIn, type ClassProtocols } from '../class/base/protocol.ts';
import type { Move } from '../engine/game/commands.ts';
import type { Dice } from '../engine/game/dice.ts';
import type { PlayerView } from '../engine/game/view.ts';
import { protocolOfTopic, conceptOfRule, sidesOf, type Concept } from '../learning/questions/concepts.ts';
import type { Side } from '../engine/game/outline.ts';
import { answeredLetterId } from '../class/evidence/evidence.ts';

/**
 * `cannot-tell` and `help-only` answer "I can't tell" wherever it is offered, and guess otherwise. `help-only` asks for
 * help before every move, and guesses where there is none. The other two guess their moves. A concept stands for a
 * student who misunderstands it. One who `slips` understands everything, but is careless. One who is `stubborn` breaks every
 * rule that they can, whatever the coach says, and one who is `stuck` keeps trying a wrong move until they are sent a hint.
 * The `ONE_BUTTON` habits are right about everything else, and correct a move when the referee stops it.
 */
export type Habit =
  | 'correct'
  | 'guesser'
  | 'cannot-tell'
  | 'help-only'
  | 'idle'
  | 'slips'
  | 'stubborn'
  | 'stuck'
  | keyof typeof ONE_BUTTON
  | (Concept & {});

/** The side that each of these habits always takes, and the concepts on which it does so. */
export const ONE_BUTTON = {
  'says-yes': { side: 'yes', concepts: ['promising', 'accepting'] },
  refuses: { side: 'no', concepts: ['promising', 'accepting'] },
  'keeps-own': { side: 'yes', concepts: ['choosing'] },
} as const satisfies Record<string, { side: Side; concepts: readonly Concept[] }>;

export const isOneButton = (habit: Habit): habit is keyof typeof ONE_BUTTON => Object.hasOwn(ONE_BUTTON, habit);

/** How often a student with a misconception errs on that concept, and on any other, in percent. */
const ERRS = { misunderstood: 80, other: 5 };

/** How often a careless student errs, in percent. */
const SLIPS = { moves: 15, answers: 5 };

/** How often a student picks the favourite option of an instructor's question on purpose, in percent. */
const DRAWN = { correct: 70, other: 30 };

const isGuessing = (habit: Habit): boolean => habit === 'guesser' || habit === 'cannot-tell';

export const asksForHelp = (habit: Habit, { header }: PlayerView): boolean =>
  habit === 'help-only' && header.level !== 'exam';

function errs(habit: Habit, concept: Concept, dice: Dice): boolean {
  return habit !== 'correct' && dice.below(100) < (habit === concept ? ERRS.misunderstood : ERRS.other);
}

export function optionFor(protocols: ClassProtocols, habit: Habit, question: PosedClassQuestion, dice: Dice): string {
  if (isOwn(question)) return guessAt(question, habit, dice);
  const ids = question.options.map(({ id }) => id);
  if ((habit === 'cannot-tell' || habit === 'help-only') && ids.includes('unknown')) return 'unknown';
  const right = protocolOfTopic(protocols, question.concept).questions.solve(question);
  if (right === undefined || isGuessing(habit) || habit === 'help-only') return dice.pick(ids);
  if (isOneButton(habit)) {
    const { concept } = question;
    const sides = sidesOf(protocols, concept);
    return habitual(habit, concept, [right, ...ids], (id) => sides?.ofOption(concept, id)) ?? right;
  }
  const isWrong = habit === 'slips' ? dice.below(100) < SLIPS.answers : errs(habit, question.concept, dice);
  return isWrong ? dice.pick(ids.filter((id) => id !== right)) : right;
}

/** The first of these choices that takes the habit's side, if the habit has one on this concept. */
function habitual<Choice>(
  habit: keyof typeof ONE_BUTTON,
  concept: Concept,
  choices: readonly Choice[],
  sideOf: (choice: Choice) => Side | null | undefined,
): Choice | undefined {
  const { side, concepts } = ONE_BUTTON[habit];
  return concepts.some((one) => one === concept) ? choices.find((one) => sideOf(one) === side) : undefined;
}

/** Only the instructor knows the key. Most of the class is drawn to the longest option, so a vote has a favourite. */
function guessAt({ options }: PosedOwnQuestion, habit: Habit, dice: Dice): string {
  const longest = Math.max(...options.map(({ text }) => text.length));
  const favourite = options.find(({ text }) => text.length === longest);
  const isDrawn = !isGuessing(habit) && dice.below(100) < (habit === 'correct' ? DRAWN.correct : DRAWN.other);
  return (isDrawn && favourite ? favourite : dice.pick(options)).id;
}

export function firstAttemptAt(
  protocols: ClassProtocols,
  habit: Habit,
  view: PlayerView,
  right: Move,
  dice: Dice,
): Move {
  const { marking, playing, splitting } = playedIn(protocols, view.header).teaching;
  const tested = splitting ? splitting.within(view, right) : { view, move: right };
  const concept = tested === null ? undefined : marking.testOf(tested.view, tested.move)?.concept;
  if (concept === undefined || asksForHelp(habit, view)) return right;
  const wrong = playing.variantsOf(view, right).filter((move) => playing.warningOn(view, move) !== null);
  if (habit === 'stuck') return wrong[0] ?? right;
  // Only a reported time can make a proposal wrong.
  if (habit === 'keeps-own') return (concept === 'choosing' ? wrong[0] : undefined) ?? right;
  if (isOneButton(habit)) {
    const replies = ONE_BUTTON[habit].concepts.map((one) =>
      habitual(habit, one, [right, ...wrong], (move) => sidesOf(protocols, one)?.ofMove(one, move, [])),
    );
    return (answeredLetterId(right) === null ? undefined : replies.find(Boolean)) ?? right;
  }
  if (habit === 'stubborn') {
    const { rules } = playedIn(protocols, view.header).outline;
    const isUnsafe = (move: Move) =>
      rules.find(({ id }) => id === playing.warningOn(view, move))?.severity === 'unsafe';
    return wrong.find(isUnsafe) ?? right;
  }
  if (isGuessing(habit) || habit === 'help-only') return dice.pick([right, ...wrong]);
  if (habit === 'slips') return wrong.length > 0 && dice.below(100) < SLIPS.moves ? dice.pick(wrong) : right;
  const answered = view.received.get(answeredLetterId(right) ?? '')?.letter.kind;
  const typical = wrong.filter((move) => {
    const rule = playing.warningOn(view, move);
    return rule !== null && conceptOfRule(protocols, rule, answered) === concept;
  });
  return typical.length > 0 && errs(habit, concept, dice) ? dice.pick(typical) : right;
}
