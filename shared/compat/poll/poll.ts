/** The poll of older clients: the games stop, every student guesses what has been chosen, and the class then sees the truth. */
import { protocolIdOf } from '../../engine/game/protocol-id.ts';
import { outline as paxos } from '../../protocols/paxos/outline.ts';
import { acceptStored, refuse, type StoredDecision } from '../class/log.ts';
import { gradeGuess } from './grade-guess.ts';
import { type DecisionContext } from '../../class/model/decision.ts';
import type { Student } from '../../class/model/people.ts';
import type { Poll, PollGuess, ClassWithPolls, PolledGames, PollEvent } from './model.ts';

/** The active question with its number, or null. */
export function activePoll({ asks = [] }: ClassWithPolls): (Poll & { readonly number: number }) | null {
  const last = asks.at(-1);
  return last?.on ? { ...last, number: asks.length } : null;
}

/** Shows the ground truth if the games are over. Otherwise closes the question, so the last orders can be given. */
export function showPollResults(state: ClassWithPolls, { playing }: DecisionContext): StoredDecision {
  const ask = activePoll(state);
  if (ask === null) return refuse('not-frozen');
  if (ask.rooms.every((room) => !playing.has(room))) return acceptStored({ type: 'shown', ask: ask.number });
  return acceptStored(...(ask.closed ? [] : [{ type: 'closed', ask: ask.number } as const]));
}

/** Ends the question. If it was still open, the agenda returns to the play step before it. */
export function endPoll(state: ClassWithPolls, { now }: DecisionContext): StoredDecision {
  const ask = activePoll(state);
  if (ask === null) return refuse('not-frozen');
  const { steps, at } = state.plan;
  const isBack = !ask.closed && !ask.shown && steps[at]?.kind === 'ask' && steps[at - 1]?.kind === 'play';
  return acceptStored(
    { type: 'thawed', ask: ask.number },
    ...(isBack ? [{ type: 'stepped', step: at - 1, at: now } as const] : []),
  );
}

export function startPoll(
  state: ClassWithPolls,
  rooms: readonly string[],
  { truths, moments }: PolledGames,
): StoredDecision {
  if (activePoll(state)) return refuse('frozen');
  if (protocolIdOf(state.settings.room) !== paxos.id) return refuse('not-offered');
  if (rooms.some((room) => !state.rooms.includes(room))) return refuse('not-in-class');
  const asked = [...new Set(rooms)].flatMap((room) => {
    const truth = truths[room]?.();
    return truth === undefined ? [] : [[room, truth] as const];
  });
  if (asked.length === 0) return refuse('nothing-runs');
  return acceptStored({
    type: 'frozen',
    ask: (state.asks?.length ?? 0) + 1,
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

export function decideGuess(state: ClassWithPolls, guess: PollGuess, by: Student): StoredDecision {
  const ask = activePoll(state);
  // Once the games resume, students can learn more than they knew at the pause, so no more answers are accepted.
  if (ask === null || ask.closed) return refuse('not-frozen');
  const place = state.students.get(by)?.place ?? null;
  const truth = ask.truths[place?.room ?? ''];
  if (place === null || truth === undefined) return refuse('not-asked');
  if (JSON.stringify(ask.guesses.get(by)?.guess) === JSON.stringify(guess)) return acceptStored();
  return acceptStored({
    type: 'guessed',
    ask: ask.number,
    student: by,
    guess,
    grades: gradeGuess(guess, truth, place.seat),
  });
}

/** Shows the answers of a closed poll, once its games are over. */
export function revealClosedPoll({ asks = [] }: ClassWithPolls): readonly PollEvent[] {
  const ask = asks.at(-1);
  return ask?.closed === true && !ask.shown ? [{ type: 'shown', ask: asks.length }] : [];
}
