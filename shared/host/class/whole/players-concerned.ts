import type { Student } from '#shared/class/base/people.ts';
import { workIn } from '#shared/class/evidence/evidence.ts';
import { gameKindIn } from '#shared/class/meetings/agenda/step-traits.ts';
import type { ClassState } from '#shared/class/whole/types.ts';

/** What changes when a room's game begins or is marked, or its players are seated for the next. */
const GAME_FIELDS: ReadonlySet<keyof ClassState> = new Set([
  'battles',
  'games',
  'gradebook',
  'nights',
  'portfolio',
  'present',
  'results',
  'scores',
  'turnout',
] as const);

/** If a change is only the course of the rooms' games, the students whose seat or work it has changed. Otherwise null. */
export function playersConcerned(before: ClassState, after: ClassState): readonly Student[] | null {
  const fields = Object.keys(after) as (keyof ClassState)[];
  const isOfGames = fields.every((field) => GAME_FIELDS.has(field) || before[field] === after[field]);
  if (!isOfGames || !gameKindIn(after.agenda)) return null;
  const [was, is] = [before, after].map(({ portfolio, sitting }) => workIn(portfolio, { meeting: sitting }));
  return [...after.present.keys()].filter(
    (student) => before.present.get(student) !== after.present.get(student) || was?.get(student) !== is?.get(student),
  );
}
