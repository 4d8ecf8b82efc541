import { countGrades, type GradeCounts } from './guess-grades.ts';
import { tallyPoll, type PollTally } from '../wire/views.ts';
import type { ClassWithPolls, GroundTruth } from './model.ts';

/** A question asked during a pause in this game, with the answers and the ground truth. */
export interface PollResult extends GradeCounts {
  /** Counted from 1, in the class. */
  readonly ask: number;
  /** The game's last event before the question. */
  readonly seq: number;
  readonly truth: GroundTruth;
  readonly tally: PollTally;
}

/** `all` includes results that the class was not shown. Questions that nobody answered are left out. */
export function questionResults({ asks = [] }: ClassWithPolls, session: string, all: boolean): readonly PollResult[] {
  return asks.flatMap((ask, i) => {
    const [room, moment] = Object.entries(ask.moments).find(([, one]) => one.session === session) ?? [];
    const truth = room === undefined ? undefined : ask.truths[room];
    if (moment === undefined || truth === undefined || !(all || ask.shown) || ask.guesses.size === 0) return [];
    const asked = new Map([...ask.asked].filter(([, there]) => there.room === room));
    const guesses = new Map([...ask.guesses].filter(([student]) => asked.has(student)));
    const grades = [...guesses.values()].map((one) => one.grades);
    return [{ ask: i + 1, seq: moment.seq, truth, tally: tallyPoll({ guesses, asked }), ...countGrades(grades) }];
  });
}
