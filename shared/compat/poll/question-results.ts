/** Compares a class's answers to the questions in one game with the ground truth. The results are anonymous. */
import { countGrades } from './guess-grades.ts';
import type { ClassState } from '../../class/model/state.ts';
import type { DebriefAsk } from '../../wire/debrief.ts';
import { tallyOf } from '../wire/views.ts';

/** `all` includes results that the class was not shown. Questions that nobody answered are left out. */
export function questionResults({ asks }: ClassState, session: string, all: boolean): readonly DebriefAsk[] {
  return asks.flatMap((ask, i) => {
    const [room, moment] = Object.entries(ask.moments).find(([, one]) => one.session === session) ?? [];
    const truth = room === undefined ? undefined : ask.truths[room];
    if (moment === undefined || truth === undefined || !(all || ask.shown) || ask.guesses.size === 0) return [];
    const asked = new Map([...ask.asked].filter(([, there]) => there.room === room));
    const guesses = new Map([...ask.guesses].filter(([student]) => asked.has(student)));
    const grades = [...guesses.values()].map((one) => one.grades);
    return [{ ask: i + 1, seq: moment.seq, truth, tally: tallyOf({ guesses, asked }), ...countGrades(grades) }];
  });
}
