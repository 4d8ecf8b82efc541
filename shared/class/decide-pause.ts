/** Decides the pause: the games stop, every student guesses what has been chosen, and the class then sees the truth. */
import type { Student, Guess } from './events.ts';
import { askThatIsOn, type ClassState } from './state.ts';
import { done, refuse, type ClassDecision, type DecisionContext } from './decision.ts';
import { partOf } from '../protocols.ts';

/** Shows the ground truth if the games are over. Otherwise closes the question, so the last orders can be given. */
export function show(state: ClassState, { playing }: DecisionContext): ClassDecision {
  const ask = askThatIsOn(state);
  if (ask === null) return refuse('not-frozen');
  if (ask.rooms.every((room) => !playing.has(room))) return done({ type: 'shown', ask: ask.number });
  return done(...(ask.closed ? [] : [{ type: 'closed', ask: ask.number } as const]));
}

/** Ends the question. If it was still open, the plan returns to the play step before it. */
export function thaw(state: ClassState, { now }: DecisionContext): ClassDecision {
  const ask = askThatIsOn(state);
  if (ask === null) return refuse('not-frozen');
  const { steps, at } = state.plan;
  const isBack = !ask.closed && !ask.shown && steps[at]?.kind === 'ask' && steps[at - 1]?.kind === 'play';
  return done(
    { type: 'thawed', ask: ask.number },
    ...(isBack ? [{ type: 'stepped', step: at - 1, at: now } as const] : []),
  );
}

export function freeze(
  state: ClassState,
  rooms: readonly string[],
  { truths, moments }: DecisionContext,
): ClassDecision {
  if (askThatIsOn(state)) return refuse('frozen');
  if (partOf(state.settings.room, 'teaching').pause === undefined) return refuse('not-offered');
  if (rooms.some((room) => !state.rooms.includes(room))) return refuse('not-in-class');
  const asked = [...new Set(rooms)].flatMap((room) => {
    const truth = truths[room]?.();
    return truth === undefined ? [] : [[room, truth] as const];
  });
  if (asked.length === 0) return refuse('nothing-runs');
  return done({
    type: 'frozen',
    ask: state.asks.length + 1,
    rooms: asked.map(([room]) => room),
    truths: Object.fromEntries(asked),
    moments: Object.fromEntries(
      asked.flatMap(([room]) => {
        const moment = moments[room];
        return moment === undefined ? [] : [[room, moment] as const];
      }),
    ),
  });
}

export function decideGuess(state: ClassState, guess: Guess, by: Student): ClassDecision {
  const ask = askThatIsOn(state);
  // Once time goes on, more can be known than was asked for.
  if (ask === null || ask.closed) return refuse('not-frozen');
  const place = state.students.get(by)?.place ?? null;
  const truth = ask.truths[place?.room ?? ''];
  const { pause } = partOf(state.settings.room, 'teaching');
  if (place === null || truth === undefined || pause === undefined) return refuse('not-asked');
  if (JSON.stringify(ask.guesses.get(by)?.guess) === JSON.stringify(guess)) return done();
  return done({
    type: 'guessed',
    ask: ask.number,
    student: by,
    guess,
    grades: pause.gradeGuess(guess, truth, place.seat),
  });
}
