/** The sections of a class, and the sittings in which they hold its meetings (ADR 42). */
import type { RecordId } from './people.ts';

export type Section = string;

/** The limit on adding sections by hand. */
export const MAX_SECTIONS = 100;
export const LONGEST_SECTION = 100;

/** Instructors' edits to the roster's sections. They are in the log, so a roster upload can't undo them. Null means no section. */
export interface SectionEdits {
  readonly added: readonly Section[];
  /** By the name on the roster. */
  readonly renamed: ReadonlyMap<string, Section | null>;
  readonly moved: ReadonlyMap<RecordId, Section | null>;
  /** Increases with every edit, so that a page can tell when to fetch the records again. */
  readonly changes: number;
}

export const NO_SECTION_EDITS: SectionEdits = { added: [], renamed: new Map(), moved: new Map(), changes: 0 };

/** What a decision needs to know from the students' records, which are not in the log. */
export interface SectionLookup {
  readonly all: readonly Section[];
  /** Null if nobody has this pseudonym or record id. */
  readonly find: (handle: string) => {
    /** The student's own record, and those merged into it. */
    readonly records: readonly RecordId[];
    readonly section: Section | null;
    /** Where the roster puts them. */
    readonly listed: Section | null;
  } | null;
}

/** One occasion on which a meeting is held. */
export interface Sitting {
  readonly meeting: number;
  /** Null: the whole class. */
  readonly section: Section | null;
}

/** A section's deadline for a homework. It replaces the class's deadline, whether it is earlier or later. */
export interface SectionDeadline {
  readonly section: Section;
  readonly until: number;
}
