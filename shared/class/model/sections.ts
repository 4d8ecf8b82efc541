/** The sections of a class, and the sittings in which they hold its meetings (ADR 42). */
import type { RecordId } from './people.ts';

/** A section is known by its name. */
export type Section = string;

/** What instructors have changed about the roster's sections. It is in the log, so no upload undoes it. Null is no section. */
export interface SectionEdits {
  readonly added: readonly Section[];
  /** By the name on the roster. */
  readonly renamed: ReadonlyMap<string, Section | null>;
  readonly moved: ReadonlyMap<RecordId, Section | null>;
}

export const NO_SECTION_EDITS: SectionEdits = { added: [], renamed: new Map(), moved: new Map() };

/** One occasion on which a meeting is held. */
export interface Sitting {
  /** The meeting's number in the gradebook. */
  readonly meeting: number;
  /** Null: the whole class. */
  readonly section: Section | null;
}
