/** What an upload does to a class. It compares the registers before and after, so a preview can't differ from the upload. */
import { grouped } from '../../base/collections.ts';
import type { Section } from '../../base/sections.ts';
import {
  dormantRecords,
  nameIn,
  recordOf,
  recordsIn,
  rosterOf,
  type NameOf,
  type Register,
  type StudentRecord,
} from '../records/records.ts';
import { fingerprint, type RosterEntry } from './roster.ts';
import { listedSection, sectionOf, sectionsIn } from '../sections.ts';
import type { PeopleState } from '../types.ts';

/** `student` is the new entry, or the old one of a student who is removed. */
export type StudentChange = { readonly student: RosterEntry } & (
  | { readonly kind: 'added'; readonly section: Section | null }
  | { readonly kind: 'removed' }
  | { readonly kind: 'changed'; readonly before: RosterEntry }
  | { readonly kind: 'moved'; readonly from: Section | null; readonly to: Section | null }
  /** An instructor has moved them, so the roster's section doesn't apply. */
  | { readonly kind: 'kept'; readonly section: Section | null }
  /**
   * They get the work of the student with this name, who wasn't on the roster or didn't have their LMS account. `before` is
   * that student's entry, if the match is with an account and they had one.
   */
  | { readonly kind: 'matched'; readonly name: string | null; readonly before?: RosterEntry }
);

export interface RosterEffect {
  readonly students: readonly StudentChange[];
  /** The sections that change, with their numbers of students. Null where the section doesn't exist. */
  readonly sections: readonly {
    readonly section: Section;
    readonly before: number | null;
    readonly after: number | null;
  }[];
  /** The size of the new roster. */
  readonly total: number;
}

type Edited = Pick<PeopleState, 'sections'>;

export function rosterEffect(state: Edited, before: Register, after: Register, nameOf: NameOf): RosterEffect {
  const old = sectionSizes(state, before);
  const next = sectionSizes(state, after);
  return {
    students: [...studentChanges(state, before, after, nameOf)],
    sections: [...new Set([...next.keys(), ...old.keys()])]
      .map((section) => ({ section, before: old.get(section) ?? null, after: next.get(section) ?? null }))
      .filter((sizes) => sizes.before !== sizes.after),
    total: rosterOf(after).length,
  };
}

function* studentChanges(state: Edited, before: Register, after: Register, nameOf: NameOf): Generator<StudentChange> {
  for (const { id, listed } of recordsIn(before))
    if (listed && !recordOf(after, id)?.listed) yield { kind: 'removed', student: listed.entry };

  const origins = grouped(recordsIn(before), ({ id }) => [recordOf(after, id)?.id]);
  const dormant = grouped(dormantRecords(before), ({ id }) => [recordOf(after, id)?.id]);
  for (const { id, listed } of recordsIn(after)) {
    if (listed === null) continue;
    const student = listed.entry;
    const section = sectionOf(state, after, id);
    const earlier = origins.get(id) ?? [];
    if (earlier.every((old) => old.listed === null)) yield { kind: 'added', student, section };
    if (section !== listedSection(state, after, id)) yield { kind: 'kept', student, section };
    const isNewAccount = ({ parts: [own] }: StudentRecord): boolean => own.entry?.lmsId !== student.lmsId;
    const matchWith = (old: StudentRecord): StudentChange => {
      const { entry } = old.parts[0];
      return {
        kind: 'matched',
        student,
        name: nameIn(old, nameOf),
        ...(entry && isNewAccount(old) && { before: entry }),
      };
    };
    // A dormant record has no work, but the account would get its personal link.
    yield* (dormant.get(id) ?? []).filter(isNewAccount).map(matchWith);
    for (const old of earlier) {
      if (old.listed === null || isNewAccount(old)) yield matchWith(old);
      else if (fingerprint(old.listed.entry) !== fingerprint(student))
        yield { kind: 'changed', student, before: old.listed.entry };
      const from = sectionOf(state, before, old.id);
      if (from !== section && (old.listed !== null || from !== null))
        yield { kind: 'moved', student, from, to: section };
    }
  }
}

function sectionSizes(state: Edited, register: Register): ReadonlyMap<Section, number> {
  const members = grouped(recordsIn(register), ({ id }) => [sectionOf(state, register, id)]);
  return new Map(sectionsIn(state, register).map((section) => [section, members.get(section)?.length ?? 0]));
}
