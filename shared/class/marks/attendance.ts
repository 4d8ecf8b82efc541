/** Who came to a meeting, in any of its sittings, and how they did in its puzzles. */
import type { Outlined } from '../../engine/game/outline.ts';
import { workIn } from '../evidence/evidence.ts';
import type { RecordId } from '../base/people.ts';
import type { Section } from '../base/sections.ts';
import { activityPuzzleOf } from '../meetings/puzzles/puzzle-work.ts';
import { sittingsOf } from '../meetings/sittings.ts';
import { nameIn, recordsIn, type Register, type StudentRecord } from '../people/records/records.ts';
import { sectionOf } from '../people/sections.ts';
import { fullPortfolio } from '../meetings/steps/table.ts';
import { joinedAfterMeeting } from './joining.ts';
import type { MarksState } from './types.ts';

export interface Attendee {
  readonly record: RecordId;
  readonly name: string | null;
  readonly section: Section | null;
  /** They came to one of its sittings, or are in the current one. */
  readonly present: boolean;
  /** They did an activity. Merely opening the class, perhaps from home, makes a student `present`. */
  readonly tookPart: boolean;
  /** The puzzles that they were set, by id. `moves` is a solution, because unfinished attempts aren't stored. */
  readonly puzzles: Readonly<Record<string, { readonly tried: boolean; readonly moves?: readonly string[] }>>;
}

/** Every student who was in the class by then. `state` must include the meeting's shelved work. */
export function attendanceAt(
  protocols: Outlined,
  state: MarksState,
  names: { readonly register: Register; readonly of: (who: string) => string | null },
  meeting: number,
): readonly Attendee[] {
  const portfolio = fullPortfolio(state);
  const sittings = sittingsOf(state, meeting);
  const hadJoined = ({ id, joined }: StudentRecord): boolean =>
    !joinedAfterMeeting(state, joined, meeting, sectionOf(state, names.register, id));
  return recordsIn(names.register).flatMap((record) => {
    const visits = sittings.flatMap((sitting) =>
      record.pseudonyms.map((who) => ({ sitting, who, work: workIn(portfolio, { meeting: sitting }).get(who) })),
    );
    const puzzles: Record<string, Attendee['puzzles'][string]> = {};
    for (const { sitting, work } of visits) {
      for (const [activity, done] of Object.entries(work?.activities ?? {})) {
        const id = activityPuzzleOf(protocols, state, sitting, activity);
        const moves = work?.solutions?.[activity];
        if (id !== undefined)
          puzzles[id] = {
            ...(moves && { moves }),
            ...puzzles[id],
            tried: done === true || puzzles[id]?.tried === true,
          };
      }
    }
    const attendee = {
      record: record.id,
      name: nameIn(record, names.of),
      section: sectionOf(state, names.register, record.id),
      present: visits.some(
        ({ sitting, who, work }) =>
          work !== undefined ||
          (sitting === state.meeting
            ? state.students.has(who)
            : state.term.ended[sitting - 1]?.unmarked?.includes(who)),
      ),
      tookPart: visits.some(({ work }) => Object.values(work?.activities ?? {}).includes(true)),
      puzzles,
    };
    return attendee.present || hadJoined(record) ? attendee : [];
  });
}
