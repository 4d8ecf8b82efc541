/** What decides whose work counts where a student has used several devices: when each try began, and which work came late. */
import { mapped, withEntry, without, withoutEntry } from '../base/collections.ts';
import type { ClassPart } from '../base/part.ts';
import { scopeKey } from './evidence.ts';
import type { Person } from '../base/people.ts';
import { type Overdue, type TryBegun, type TryStart } from './tries.ts';
import { deadlinesAfter } from '../homework/assignments.ts';
import { overdueAfter } from '../homework/overdue.ts';

interface Tries {
  state: {
    /** By meeting or assignment, and then by pseudonym in the order in which they began. Earlier releases logged none. */
    readonly tries?: ReadonlyMap<string, ReadonlyMap<string, TryStart>> | undefined;
    /** By assignment and person. */
    readonly overdue?: ReadonlyMap<number, ReadonlyMap<Person, Overdue>> | undefined;
  };
  events:
    | TryBegun
    /** Without `overdue`, the person works in time again, and all their work counts. */
    | {
        readonly type: 'overdue-set';
        readonly assignment: number;
        readonly person: Person;
        readonly overdue?: Overdue;
      };
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    tries: Tries;
  }
}

export const triesPart: ClassPart<Tries> = {
  state: {},
  events: {
    'try-begun'({ tries }, { scope, who, at, trust, record }) {
      const key = scopeKey(scope);
      return { tries: withEntry(tries, key, withEntry(tries?.get(key), who, { at, trust, record })) };
    },
    'overdue-set'(state, { assignment, person, overdue }) {
      const people = state.overdue?.get(assignment) ?? new Map<Person, Overdue>();
      const changed = overdue ? withEntry(people, person, overdue) : withoutEntry(people, person);
      return { overdue: withEntry(state.overdue, assignment, changed) };
    },
  },
  follows: {
    'assignment-set': (state, { assignment, open, until }) => overdueAfter(state, assignment, { open, until }),
    'section-deadline-set': (state, event) =>
      overdueAfter(state, event.assignment, { deadlines: deadlinesAfter(state, event) }),
    'homework-restarted': ({ tries, overdue }, { assignment, people }) => ({
      tries: tries && mapped(tries, (all, key) => (key === scopeKey({ assignment }) ? without(all, people) : all)),
      overdue: overdue && mapped(overdue, (all, number) => (number === assignment ? without(all, people) : all)),
    }),
    deleted: ({ tries, overdue }, { who }) => ({
      tries: tries && mapped(tries, (all) => without(all, who)),
      overdue: overdue && mapped(overdue, (all) => without(all, who)),
    }),
  },
};
