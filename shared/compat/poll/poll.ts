/** The poll of older clients: the games stop, every student guesses what has been chosen, and the class then sees the truth. */
import { withEntry } from '../../class/collections.ts';
import type { ClassProtocol } from '../../class/protocol.ts';
import { legacyGrades } from './legacy-grades.ts';
import { done, refuse, type ClassDecision, type DecisionContext } from '../../class/model/decision.ts';
import type { Ask, Guess, PollEvent } from '../../class/model/legacy.ts';
import type { Student } from '../../class/model/people.ts';
import type { ClassState } from '../../class/model/state.ts';

/** The active question with its number, or null. */
export function askThatIsOn({ asks }: ClassState): (Ask & { readonly number: number }) | null {
  const last = asks.at(-1);
  return last?.on ? { ...last, number: asks.length } : null;
}

/** Whether this room is paused for a question. */
export function isStill(state: ClassState, room: string): boolean {
  const ask = askThatIsOn(state);
  return ask !== null && !ask.closed && ask.rooms.includes(room);
}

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
  protocol: ClassProtocol,
  state: ClassState,
  rooms: readonly string[],
  { truths, moments }: DecisionContext,
): ClassDecision {
  if (askThatIsOn(state)) return refuse('frozen');
  if (protocol.teaching.pause === undefined) return refuse('not-offered');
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

export function decideGuess(protocol: ClassProtocol, state: ClassState, guess: Guess, by: Student): ClassDecision {
  const ask = askThatIsOn(state);
  // Once time goes on, more can be known than was asked for.
  if (ask === null || ask.closed) return refuse('not-frozen');
  const place = state.students.get(by)?.place ?? null;
  const truth = ask.truths[place?.room ?? ''];
  const { pause } = protocol.teaching;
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

export function evolvePolls(state: ClassState, event: PollEvent): ClassState {
  switch (event.type) {
    case 'frozen':
      return { ...state, asks: [...state.asks, askOf(state, event)] };
    case 'guessed':
      return withAsk(state, event.ask, ({ guesses, asked, truths }) => {
        const { student, guess } = event;
        const place = state.students.get(student)?.place ?? null;
        const truth = truths[place?.room ?? ''];
        if (place === null || truth === undefined) return {};
        const grades = event.grades ?? legacyGrades(guess, truth, place.seat);
        return { guesses: withEntry(guesses, student, { guess, grades }), asked: withEntry(asked, student, place) };
      });
    case 'closed':
      return withAsk(state, event.ask, () => ({ closed: true }));
    case 'shown':
      return withAsk(state, event.ask, () => ({ closed: true, shown: true }));
    case 'thawed':
      return withAsk(state, event.ask, () => ({ on: false }));
  }
}

function askOf({ students }: ClassState, event: Extract<PollEvent, { type: 'frozen' }>): Ask {
  const { rooms, truths, moments = {} } = event;
  const asked = [...students].flatMap(([student, { place }]) =>
    place !== null && rooms.includes(place.room) ? [[student, place] as const] : [],
  );
  return { rooms, truths, moments, asked: new Map(asked), guesses: new Map(), closed: false, shown: false, on: true };
}

function withAsk(state: ClassState, number: number, change: (ask: Ask) => Partial<Ask>): ClassState {
  return { ...state, asks: state.asks.map((ask, i) => (i + 1 === number ? { ...ask, ...change(ask) } : ask)) };
}
