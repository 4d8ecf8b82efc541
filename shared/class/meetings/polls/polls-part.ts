/** The polls that earlier releases stored. This part has no commands. */
import { withEntry } from '../../base/collections.ts';
import { legacyGrades } from './guess-grades.ts';
import type { Student } from '../../base/people.ts';
import type { Poll } from './polls.ts';
import type { MeetingsPart, PollsDeclaration, MeetingsState } from '../types.ts';

export const pollsPart: MeetingsPart<PollsDeclaration> = {
  state: {},
  events: {
    frozen({ asks = [], students }, { rooms, truths, moments = {} }) {
      const asked = [...students].flatMap(([student, { place }]) =>
        place !== null && rooms.includes(place.room) ? [[student, place] as const] : [],
      );
      return { asks: [...asks, { truths, moments, asked: new Map(asked), guesses: new Map(), on: true }] };
    },
    guessed: (state, event) =>
      withPoll(state, event.ask, ({ guesses, asked, truths }) => {
        const { student, guess } = event;
        const place = state.students.get(student)?.place ?? null;
        const truth = truths[place?.room ?? ''];
        if (place === null || truth === undefined) return {};
        const grades = event.grades ?? legacyGrades(guess, truth, place.seat);
        return { guesses: withEntry(guesses, student, { grades }), asked: withEntry(asked, student, place) };
      }),
    closed: () => ({}),
    shown: () => ({}),
    thawed: (state, { ask }) => withPoll(state, ask, () => ({ on: false })),
  },
  follows: {
    'meeting-ended': ({ asks }) => (asks ? { asks: [] } : {}),
    deleted: ({ asks }, { who }) => (asks ? { asks: asks.map((poll) => withoutStudents(poll, who)) } : {}),
  },
};

function withPoll(
  { asks = [] }: MeetingsState,
  number: number,
  change: (poll: Poll) => Partial<Poll>,
): PollsDeclaration['state'] {
  return { asks: asks.map((poll, i) => (i + 1 === number ? { ...poll, ...change(poll) } : poll)) };
}

function withoutStudents(poll: Poll, who: readonly Student[]): Poll {
  const others = <Value>(all: ReadonlyMap<Student, Value>) => new Map([...all].filter(([one]) => !who.includes(one)));
  return { ...poll, asked: others(poll.asked), guesses: others(poll.guesses) };
}
