/** One student at homework that goes on until it is mastered. The class decides as on a server, in simulated time. */
import { applyClassEvents, decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';
import { studentMarksIn } from '#shared/class/marks/scope-marks.ts';
import type { ClassState, ClassDecision } from '#shared/class/whole/types.ts';
import { eventsOf } from '#shared/class/base/decision.ts';
import type { PosedClassQuestion, QuizCommand } from '#shared/class/base/questions.ts';
import { isTeachable } from '#shared/class/base/protocol.ts';
import { decideWorksheet, worksheetView } from '#shared/class/homework/worksheets.ts';
import { masterySet } from '#shared/class/homework/task-presets.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';
import { optionFor } from '#shared/simulation/habits.ts';

const protocols = ALL_PROTOCOLS.filter(isTeachable);

export interface Practice {
  readonly mark: number;
  /** The longest time for which the next question was withheld. */
  readonly waitSeconds: number;
}

/**
 * One who `guesses` presses at random as fast as they can, for five minutes. One who `learns` guesses on each concept until they
 * have read two explanations of it, and takes 8 to 25 s for a question and as long for its explanation.
 */
export function practise(way: 'guesses' | 'learns', concepts: readonly Concept[], seed: string): Practice {
  const dice = new Dice(seed);
  const task = masterySet(concepts);
  const sheet = { assignment: 1, person: 'p1', at: 0, tokens: [], solved: [] };
  const explained = new Map<Concept | null, number>();
  let state: ClassState = { ...NO_CLASS, ownerTokenHash: seed };
  let now = 0;
  let waitMs = 0;

  const apply = (decision: ClassDecision): void =>
    void (state = applyClassEvents(protocols, state, eventsOf(decision)));
  const send = (command: QuizCommand): void =>
    apply(decideWorksheet(protocols, state, sheet, command, { student: null, now }));
  const quiz = () => worksheetView(protocols, state, task, sheet, false, now).quiz;
  const think = (): void => void (now += way === 'guesses' ? 500 : 8000 + dice.below(17_000));
  const habitFor = ({ concept }: PosedClassQuestion) =>
    way === 'learns' && (explained.get(concept) ?? 0) >= 2 ? 'correct' : 'guesser';

  const context = { fresh: [], playing: new Set<string>(), now };
  apply(decideClass(protocols, state, { type: 'assign', task, title: null, until: null }, context));
  apply(decideClassInternal(protocols, state, { type: 'begin-worksheet', ...sheet }));
  for (send({ type: 'pose' }); way === 'learns' || now < 5 * 60_000; send({ type: 'pose' })) {
    const current = quiz()?.current;
    if (current?.answer !== null) break;
    const { id, question } = current;
    think();
    send({ type: 'pick', question: id, option: optionFor(protocols, habitFor(question), question, dice) });
    explained.set(question.concept, (explained.get(question.concept) ?? 0) + 1);
    think();
    const wait = quiz()?.mastery?.waitMs ?? 0;
    now = now + wait;
    waitMs = Math.max(waitMs, wait);
  }
  return { mark: studentMarksIn(protocols, state, { assignment: 1 }, 'p1').understanding, waitSeconds: waitMs / 1000 };
}
