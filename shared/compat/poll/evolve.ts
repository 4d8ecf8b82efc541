import { withEntry } from '../../class/collections.ts';
import { legacyGrades } from './legacy-grades.ts';
import type { Poll, ClassWithPolls, PollEvent } from './model.ts';

export function evolvePolls(state: ClassWithPolls, event: PollEvent): ClassWithPolls {
  switch (event.type) {
    case 'frozen':
      return { ...state, asks: [...(state.asks ?? []), askOf(state, event)] };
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

function askOf({ students }: ClassWithPolls, event: Extract<PollEvent, { type: 'frozen' }>): Poll {
  const { rooms, truths, moments = {} } = event;
  const asked = [...students].flatMap(([student, { place }]) =>
    place !== null && rooms.includes(place.room) ? [[student, place] as const] : [],
  );
  return { rooms, truths, moments, asked: new Map(asked), guesses: new Map(), closed: false, shown: false, on: true };
}

function withAsk(state: ClassWithPolls, number: number, change: (ask: Poll) => Partial<Poll>): ClassWithPolls {
  return { ...state, asks: (state.asks ?? []).map((ask, i) => (i + 1 === number ? { ...ask, ...change(ask) } : ask)) };
}

export function withoutGuessesOf(asks: readonly Poll[], who: readonly string[]): readonly Poll[] {
  const others = <Value>(all: ReadonlyMap<string, Value>) => new Map([...all].filter(([one]) => !who.includes(one)));
  return asks.map((ask) => ({ ...ask, asked: others(ask.asked), guesses: others(ask.guesses) }));
}
